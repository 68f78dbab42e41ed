// SPDX-License-Identifier: Apache-2.0
#include "rpc/json_tree.h"

#include <pthread.h>
#include <setjmp.h>
#include <stdlib.h>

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

int wf_json_tree(const char *text, size_t len, size_t flags, struct wf_arena *a, json_t **out,
                 json_error_t *e)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    pthread_once(&once, set_allocator);
    *out = NULL;
    if (setjmp(full)) {
        parsing = NULL;
        return WF_RESOURCE_EXHAUSTED;
    }
    parsing = a;
    *out = json_loadb(text, len, flags, e);
    parsing = NULL;
    return *out ? WF_OK : WF_INVALID_ARGUMENT;
}
