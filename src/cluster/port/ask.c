// SPDX-License-Identifier: Apache-2.0
#include "cluster/port/ask.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "proto/pack.h"

// Replaces an error for which there is no memory.
static struct wf_err no_memory;

static void make_no_memory(void)
{
    wf_fail_reason(&no_memory, WF_UNAVAILABLE, WF_WHY_UNKNOWN_OUTCOME,
                   "the server is out of memory and cannot report the outcome: the command may or "
                   "may not have been written; repeat it with the same request id");
}

static struct wf_ask *new_ask(enum wf_ask_kind kind, size_t n, void (*done)(struct wf_ask *),
                              void *user)
{
    WF_ASSERT(done);
    struct wf_ask *ask = malloc(sizeof *ask + n);
    if (!ask)
        return NULL;
    memset(ask, 0, offsetof(struct wf_ask, inline_result));
    ask->kind = kind;
    ask->done = done;
    ask->user = user;
    return ask;
}

struct wf_ask *wf_ask_command(const struct wf_command *c, void (*done)(struct wf_ask *), void *user)
{
    uint8_t usual[WF_PACK_USUAL];
    size_t n = wf_pack(&c->m.base, usual, sizeof usual);
    struct wf_ask *ask = new_ask(WF_ASK_COMMAND, n, done, user);
    if (!ask)
        return NULL;
    uint8_t *packed = (uint8_t *)(ask + 1);
    if (n <= sizeof usual)
        memcpy(packed, usual, n);
    else
        wf_pack(&c->m.base, packed, n);
    ask->command = (struct wf_bytes){packed, n};
    return ask;
}

struct wf_ask *wf_ask_read(void (*done)(struct wf_ask *), void *user)
{
    return new_ask(WF_ASK_READ, 0, done, user);
}

void wf_ask_free(struct wf_ask *ask)
{
    if (!ask)
        return;
    wf_ask_clear(ask);
    free(ask);
}

void wf_ask_clear(struct wf_ask *ask)
{
    if (ask->err != &no_memory)
        free((void *)ask->err);
    ask->err = NULL;
    if (ask->result.data != ask->inline_result)
        free((void *)ask->result.data);
    ask->result = (struct wf_bytes){NULL, 0};
}

void wf_ask_set_err(struct wf_ask *ask, const struct wf_err *err)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    WF_ASSERT(err->code != WF_OK);
    WF_ASSERT(!ask->err); // an ask has only one answer
    struct wf_err *copy = malloc(sizeof *copy);
    if (copy)
        *copy = *err;
    else
        pthread_once(&once, make_no_memory);
    ask->err = copy ? copy : &no_memory;
}

void wf_ask_set_result(struct wf_ask *ask, struct wf_bytes result)
{
    uint8_t *copy = result.len <= WF_ASK_INLINE ? ask->inline_result : malloc(result.len);
    if (!copy) {
        struct wf_err err;
        wf_fail_reason(&err, WF_RESOURCE_EXHAUSTED, WF_WHY_UNKNOWN_OUTCOME,
                       "it was done, but there is no memory for the answer");
        wf_ask_set_err(ask, &err);
        return;
    }
    if (result.len)
        memcpy(copy, result.data, result.len);
    ask->result = (struct wf_bytes){copy, result.len};
}
