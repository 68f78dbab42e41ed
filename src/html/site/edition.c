// SPDX-License-Identifier: Apache-2.0
#include "html/site/edition.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/assert.h"
#include "base/hash.h"

struct wf_edition *wf_edition_new(size_t room)
{
    struct wf_edition *e = calloc(1, sizeof *e);
    if (!e)
        return NULL;
    e->refs = 1;
    e->room = room;
    wf_arena_init_sure(&e->arena);
    e->files = wf_arena_calloc(&e->arena, room, sizeof *e->files);
    return e;
}

void wf_edition_add(struct wf_edition *e, const char *path, const char *type, struct wf_buf *body)
{
    uint8_t hash[WF_HASH_SIZE];
    char hex[WF_HASH_HEX_SIZE];
    const char *text = wf_buf_text(body);
    WF_ASSERT(e->n < e->room);
    struct wf_site_file *f = &e->files[e->n++];
    e->failed |= body->failed;
    f->path = wf_arena_text(&e->arena, path);
    f->type = type;
    f->body.len = body->failed ? 0 : body->len;
    f->body.data = wf_arena_copy(&e->arena, text, f->body.len);
    wf_hash_pair(text, f->body.len, "", 0, hash);
    snprintf(f->etag, sizeof f->etag, "\"%.16s\"", wf_hex(hash, sizeof hash, hex));
    wf_buf_reset(body);
}

static int by_path(const void *a, const void *b)
{
    return strcmp(((const struct wf_site_file *)a)->path, ((const struct wf_site_file *)b)->path);
}

void wf_edition_close(struct wf_edition *e)
{
    qsort(e->files, e->n, sizeof *e->files, by_path);
}

const struct wf_site_file *wf_edition_find(const struct wf_edition *e, const char *path)
{
    return bsearch(&(struct wf_site_file){.path = path}, e->files, e->n, sizeof *e->files, by_path);
}

bool wf_edition_is_for(const struct wf_edition *e, const char *authority)
{
    size_t n = strlen(e->host);
    return strncasecmp(authority, e->host, n) == 0 && (!authority[n] || authority[n] == ':');
}

struct wf_edition *wf_edition_ref(struct wf_edition *e)
{
    e->refs++;
    return e;
}

void wf_edition_unref(struct wf_edition *e)
{
    if (!e || --e->refs > 0)
        return;
    wf_arena_free(&e->arena);
    free(e);
}

void wf_stand_put(struct wf_stand *s, struct wf_edition *e)
{
    pthread_mutex_lock(&s->lock);
    struct wf_edition *old = s->edition;
    s->edition = e;
    pthread_mutex_unlock(&s->lock);
    wf_edition_unref(old);
}

struct wf_edition *wf_stand_take(struct wf_stand *s)
{
    pthread_mutex_lock(&s->lock);
    struct wf_edition *e = s->edition ? wf_edition_ref(s->edition) : NULL;
    pthread_mutex_unlock(&s->lock);
    return e;
}

bool wf_stand_serves(struct wf_stand *s, const char *authority)
{
    struct wf_edition *edition = s ? wf_stand_take(s) : NULL;
    bool matches = edition && wf_edition_is_for(edition, authority);
    wf_edition_unref(edition);
    return matches;
}
