// SPDX-License-Identifier: Apache-2.0
#include "state/core/queries/list_search.h"

#include <glib.h>
#include <string.h>

#include "proto/fields.h"

int wf_list_search_begin(struct wf_list_search *s, struct wf_arena *a,
                         const ProtobufCMessage *request, struct wf_err *err)
{
    const char *text = wf_field_text(request, "search");
    size_t len = strlen(text);

    *s = (struct wf_list_search){.exact = len > 2 && text[0] == '"' && text[len - 1] == '"',
                                 .ascii = g_str_is_ascii(text)};
    if (len > WF_LIST_SEARCH_MAX || !g_utf8_validate(text, -1, NULL))
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                              "search: use at most %d bytes of UTF-8", WF_LIST_SEARCH_MAX);
    g_autofree char *lower = g_utf8_casefold(text + s->exact, (gssize)len - (s->exact ? 2 : 0));
    g_auto(GStrv) words = g_strsplit(lower, " ", s->exact ? 1 : 0);
    for (char **word = words; *word; word++)
        if (**word)
            s->words = wf_arena_grow(a, s->words, s->n_words++, wf_arena_text(a, *word));
    return WF_OK;
}

static bool text_matches(struct wf_list_search *s, const char *text, const char *word)
{
    if (!text || !*text)
        return false;
    g_autofree char *folded = s->ascii || g_str_is_ascii(text) ? NULL : g_utf8_casefold(text, -1);
    const char *subject = folded ? folded : text;

    s->bytes += strlen(text);
    return s->exact ? g_ascii_strcasecmp(subject, word) == 0 : strcasestr(subject, word) != NULL;
}

static bool contains_word(struct wf_list_search *s, const ProtobufCMessage *row, const char *word)
{
    for (struct wf_field_iter it = wf_fields_of(row); wf_field_next(&it);)
        if (it.text && text_matches(s, *it.text, word))
            return true;
    return false;
}

bool wf_list_search_matches(struct wf_list_search *s, const ProtobufCMessage *row)
{
    if (s->n_words == 0)
        return true;
    s->rows++;
    s->bytes += protobuf_c_message_get_packed_size(row);
    if (s->exact)
        return text_matches(s, wf_field_text(row, "name"), s->words[0]) ||
               text_matches(s, wf_field_text(row, "display_name"), s->words[0]);
    for (size_t i = 0; i < s->n_words; i++)
        if (!contains_word(s, row, s->words[i]))
            return false;
    return true;
}

bool wf_list_search_exhausted(const struct wf_list_search *s)
{
    return s->rows >= WF_LIST_SEARCH_ROWS || s->bytes >= WF_LIST_SEARCH_BYTES;
}
