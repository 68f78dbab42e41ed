// SPDX-License-Identifier: Apache-2.0
// links: wf_intake
// The first line of an input is the URL's query, and the rest is the body of a helpdesk's request.
#include <jansson.h>
#include <string.h>

#include "base/assert.h"
#include "base/limits.h"
#include "inbound/intake/helpdesk.h"
#include "domain/pager/match/signal.h"
#include "proto/arena.h"
#include "proto/validate.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static int admit(void *ctx, const char *key, struct wf_err *err)
{
    (void)ctx, (void)key, (void)err;
    return WF_OK;
}

static void check_command(struct wf_arena *a, const Wf__HelpdeskCommand *c)
{
    struct wf_bytes packed = wf_arena_pack(a, &c->base);
    struct wf_err err;

    WF_ASSERT(wf_proto_check(c->base.descriptor, packed.data, packed.len, WF_COMMAND_MAX, &err) ==
              WF_OK);
    WF_ASSERT(*c->ticket->id && strlen(c->ticket->id) <= WF_NAME_MAX);
    WF_ASSERT(strlen(c->ticket->subject) <= WF_TITLE_MAX && !strchr(c->ticket->subject, '\n'));
    WF_ASSERT(!*c->ticket->url || wf_is_web_url(c->ticket->url));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const char *parts[3] = {"0123456789abcdef0123456789abcdef"};
    WF_SCOPED_BUF(out, WF_COMMAND_MAX);
    Wf__HelpdeskCommand c;
    struct wf_arena arena;
    struct wf_err err;

    wf_arena_init_sure(&arena);
    char *line = wf_arena_copy(&arena, data, size);
    size_t n = strcspn(line, "\n");
    line[n] = '\0';
    struct wf_intake in = {.arena = &arena,
                           .parts = parts,
                           .query = line,
                           .body = {data + n, size - n},
                           .admit = admit};
    if (wf_helpdesk_read(&in, &c, &err) == WF_OK) {
        check_command(&arena, &c);
    } else {
        WF_ASSERT(wf_helpdesk_answer(NULL, &err, &out) / 100 == 4);
        json_t *parsed = json_loadb((const char *)out.data, out.len, 0, NULL);
        WF_ASSERT(parsed);
        json_decref(parsed);
    }
    wf_arena_free(&arena);
    return 0;
}
