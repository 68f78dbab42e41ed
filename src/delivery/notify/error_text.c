// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/error_text.h"

#include <string.h>

#include "delivery/notify/provider_internal.h"
#include "domain/pager/match/signal.h"

enum { TEXT_MAX = 300, SECRET_PART_MIN = 8 };

static const char *find_message(const json_t *j)
{
    static const char *const names[] = {"description", "message", "detail",
                                        "title",       "error",   "errors"};
    while (j && !json_is_string(j)) {
        const json_t *inner = json_array_get(j, 0);
        for (size_t i = 0; !inner && i < sizeof names / sizeof *names; i++)
            inner = json_object_get(j, names[i]);
        j = inner;
    }
    return j ? json_string_value(j) : "";
}

// Masks each word of the secret that has at least min bytes.
static void mask(struct wf_arena *a, char *text, const char *secret, const char *separators,
                 size_t min)
{
    for (char *rest = wf_arena_text(a, secret), *word; (word = strsep(&rest, separators));) {
        size_t n = strlen(word);
        for (char *at = text; n >= min && (at = strstr(at, word)); at += n)
            memset(at, '*', n);
    }
}

const char *wf_provider_error_text(struct wf_arena *a, struct wf_bytes body, const char *secret)
{
    json_t *j = wf_dispatch_end_json(&(struct wf_dispatch_end){.body = body});
    char *text = wf_arena_text(a, find_message(j));
    json_decref(j);
    mask(a, text, secret, " \t\r\n", 1);
    mask(a, text, secret, " \t\r\n/?&=:%+", SECRET_PART_MIN); // a token within a URL
    return wf_signal_line(a, text, TEXT_MAX);
}
