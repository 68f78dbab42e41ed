// SPDX-License-Identifier: Apache-2.0
#include "query/search/excerpt.h"

#include <stdbool.h>
#include <string.h>
#include <sys/param.h>

enum { WORDS = 24, BEFORE = 8 }; // of an excerpt, and of those before the word found

struct excerpt {
    int from; // the number of its first word in the text
    struct {
        bool found;
        bool joined; // one phrase has this word and the next
    } words[WORDS];
    const char *text;
    int word, copied; // the next word's number; bytes of the text
    bool marking, cut;
    sqlite3_str *out;
};

static int find_start(const Fts5ExtensionApi *api, Fts5Context *fts, struct excerpt *e)
{
    Fts5PhraseIter places;
    int column = -1, at = 0, words = 0;
    int rc = api->xColumnSize(fts, 0, &words);

    if (rc == SQLITE_OK)
        rc = api->xPhraseFirst(fts, 0, &places, &column, &at);
    e->from = column == 0 ? MAX(MIN(at - BEFORE, words - WORDS), 0) : 0;
    return rc;
}

static int mark(const Fts5ExtensionApi *api, Fts5Context *fts, int phrase, struct excerpt *e)
{
    Fts5PhraseIter places;
    int column = -1, at = 0, size = api->xPhraseSize(fts, phrase), end = e->from + WORDS;
    int rc = api->xPhraseFirst(fts, phrase, &places, &column, &at);

    for (; rc == SQLITE_OK && column == 0 && at < end; api->xPhraseNext(fts, &places, &column, &at))
        for (int i = MAX(at, e->from); i < MIN(at + size, end); i++) {
            e->words[i - e->from].found = true;
            e->words[i - e->from].joined |= i + 1 < MIN(at + size, end);
        }
    return rc;
}

static void copy_until(struct excerpt *e, int byte)
{
    sqlite3_str_append(e->out, e->text + e->copied, byte - e->copied);
    e->copied = byte;
}

static int on_word(void *excerpt, int flags, const char *word, int len, int start, int end)
{
    struct excerpt *e = excerpt;
    int i = e->word++ - e->from;

    (void)flags, (void)word, (void)len;
    if (i < 0)
        return SQLITE_OK;
    if ((e->cut = i == WORDS))
        return SQLITE_DONE;
    if (i == 0 && e->from > 0) {
        sqlite3_str_appendall(e->out, "…");
        e->copied = start;
    }
    copy_until(e, start);
    if (e->words[i].found && !e->marking)
        sqlite3_str_appendall(e->out, "«");
    copy_until(e, end);
    e->marking = e->words[i].joined;
    if (e->words[i].found && !e->marking)
        sqlite3_str_appendall(e->out, "»");
    return SQLITE_OK;
}

void wf_excerpt(const Fts5ExtensionApi *api, Fts5Context *fts, sqlite3_context *result, int n,
                sqlite3_value **arguments)
{
    struct wf_excerpt_source *source =
        n == 1 ? sqlite3_value_pointer(arguments[0], WF_EXCERPT_SOURCE) : NULL;
    struct excerpt e = {.text = source ? source->text(source, api->xRowid(fts)) : "",
                        .out = sqlite3_str_new(NULL)};
    int len = (int)strlen(e.text), rc = find_start(api, fts, &e);

    for (int i = 0; rc == SQLITE_OK && i < api->xPhraseCount(fts); i++)
        rc = mark(api, fts, i, &e);
    if (rc == SQLITE_OK && len > 0)
        rc = api->xTokenize(fts, e.text, len, &e, on_word);
    if (e.cut)
        sqlite3_str_appendall(e.out, "…");
    else if (rc == SQLITE_OK && len > 0)
        copy_until(&e, len);
    if (rc == SQLITE_OK || rc == SQLITE_DONE)
        rc = sqlite3_str_errcode(e.out);
    sqlite3_result_text(result, sqlite3_str_finish(e.out), -1, sqlite3_free);
    if (rc != SQLITE_OK)
        sqlite3_result_error_code(result, rc);
}
