// SPDX-License-Identifier: Apache-2.0
#include "net/rpc/json_tree.h"

#include <pthread.h>
#include <setjmp.h>
#include <stdlib.h>
#include <string.h>

#include "base/text/utf8.h"

// The memory of the parse that runs on this thread; NULL if none runs.
static _Thread_local struct wf_arena *parsing;
static _Thread_local jmp_buf full;

// jansson must not see an allocation fail. Its lexer goes on without the bytes that it could not
// keep, and then runs past the end of a string, or aborts in a number. All that it holds is in the
// arena, so a jump leaves nothing behind.
static void *tree_alloc(size_t n)
{
    if (!parsing)
        return malloc(n);
    void *p = wf_arena_alloc(parsing, n);
    if (!p)
        longjmp(full, 1);
    return p;
}

static void tree_free(void *p)
{
    if (!parsing)
        free(p);
}

static void set_allocator(void)
{
    json_set_alloc_funcs(tree_alloc, tree_free);
}

// --- alert bodies ---
// jansson's lexer reads byte by byte, which is a third of the cost of a repeated alert. The functions below
// read only the structure and the strings without escapes. jansson reads every other value. They return
// NULL for an error and for anything unusual, and jansson then reads the whole text.

enum { FAST_DEPTH = 32 };

struct cursor {
    const char *p, *end;
};

static bool accept(struct cursor *c, char wanted)
{
    while (c->p < c->end && (*c->p == ' ' || *c->p == '\n' || *c->p == '\r' || *c->p == '\t'))
        c->p++;
    bool found = c->p < c->end && *c->p == wanted;
    c->p += found;
    return found;
}

// Reads the rest of a string, if its bytes are its value.
static bool plain_string(struct cursor *c, size_t *len)
{
    const char *quote = memchr(c->p, '"', (size_t)(c->end - c->p));
    unsigned special = 0, bits = 0;

    *len = quote ? (size_t)(quote - c->p) : 0;
    for (size_t i = 0; i < *len; i++) {
        uint8_t b = (uint8_t)c->p[i];
        special |= (b < ' ') | (b == '\\');
        bits |= b;
    }
    if (!quote || special || (bits >= 0x80 && !wf_utf8_valid(c->p, *len)))
        return false;
    c->p = quote + 1;
    return true;
}

static json_t *scalar(struct cursor *c)
{
    bool quoted = accept(c, '"');
    const char *start = c->p - quoted;
    size_t len;

    if (quoted && plain_string(c, &len))
        return json_stringn_nocheck(start + 1, len);
    while (c->p < c->end && (quoted ? *c->p != '"' : *c->p != ',' && *c->p != ']' && *c->p != '}'))
        c->p += 1 + (quoted && *c->p == '\\' && c->p + 1 < c->end);
    c->p += quoted && c->p < c->end;
    len = (size_t)(c->p - start);
    return memchr(start, '\0', len) ? NULL : json_loadb(start, len, JSON_DECODE_ANY, NULL);
}

// NOLINTNEXTLINE(misc-no-recursion): at most FAST_DEPTH levels
static json_t *value(struct cursor *c, int depth)
{
    bool object = accept(c, '{');

    if (!object && !accept(c, '['))
        return scalar(c);
    json_t *all = object ? json_object() : json_array();
    char last = object ? '}' : ']';
    if (accept(c, last))
        return all;
    do {
        const char *key = object && accept(c, '"') ? c->p : NULL;
        size_t len = 0;
        if (depth == FAST_DEPTH || (object && !(key && plain_string(c, &len) && accept(c, ':'))))
            return NULL;
        json_t *item = value(c, depth + 1);
        if (!item || (object ? json_object_setn_new_nocheck(all, key, len, item)
                             : json_array_append_new(all, item)) != 0)
            return NULL;
    } while (accept(c, ','));
    return accept(c, last) ? all : NULL;
}

static json_t *parse_fast(const char *text, size_t len)
{
    struct cursor c = {text, text + len};
    json_t *root = value(&c, 0);

    return accept(&c, '\0') || c.p < c.end ? NULL : root;
}

// --- the tree ---

// e is NULL for parse_fast().
static int parse(const char *text, size_t len, size_t flags, struct wf_arena *a, json_t **out,
                 json_error_t *e)
{
    *out = NULL;
    if (setjmp(full)) {
        parsing = NULL;
        return WF_RESOURCE_EXHAUSTED;
    }
    parsing = a;
    *out = e ? json_loadb(text, len, flags, e) : parse_fast(text, len);
    parsing = NULL;
    return *out ? WF_OK : WF_INVALID_ARGUMENT;
}

int wf_json_tree(const char *text, size_t len, size_t flags, struct wf_arena *a, json_t **out,
                 json_error_t *e)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    pthread_once(&once, set_allocator);
    struct wf_arena_mark mark = wf_arena_here(a);
    if (flags == JSON_DECODE_ANY && len > 0 && parse(text, len, flags, a, out, NULL) == WF_OK)
        return WF_OK;
    wf_arena_back(a, mark);
    return parse(text, len, flags, a, out, e);
}
