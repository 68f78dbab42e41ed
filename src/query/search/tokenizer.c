// SPDX-License-Identifier: Apache-2.0
#include "query/search/tokenizer.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include "base/text/utf8.h"
#include "query/search/excerpt.h"

typedef int on_token(void *ctx, int flags, const char *token, int len, int start, int end);

enum { WORD_MIN = 4, WORD_MAX = 32 }; // of an English word that may have a plural

struct range {
    uint32_t first, last;
};

static const struct range without_spaces[] = {
    {0x0e00, 0x0eff},   // Thai, Lao
    {0x1000, 0x109f},   // Burmese
    {0x1100, 0x11ff},   // Korean, in parts
    {0x1780, 0x17ff},   // Khmer
    {0x2e80, 0x2fdf},   // Chinese radicals
    {0x3005, 0x3007},   // repetition, closing mark, zero
    {0x3040, 0x30ff},   // Japanese syllables
    {0x3100, 0x31ff},   // Bopomofo, Korean in parts, more Japanese syllables
    {0x3400, 0x4dbf},   // Chinese
    {0x4e00, 0x9fff},   // Chinese
    {0xac00, 0xd7ff},   // Korean
    {0xf900, 0xfaff},   // Chinese
    {0xff66, 0xffdc},   // Japanese and Korean of half width
    {0x20000, 0x3ffff}, // Chinese
};

// Vowels and tones that belong to the character before them. An excerpt must not begin with one.
static const struct range marks[] = {
    {0x0e31, 0x0e31}, {0x0e34, 0x0e3a}, {0x0e47, 0x0e4e}, {0x0eb1, 0x0eb1},
    {0x0eb4, 0x0ebc}, {0x0ec8, 0x0ece}, {0x102b, 0x103e}, {0x1056, 0x1059},
    {0x17b4, 0x17d3}, {0x17dd, 0x17dd}, {0x3099, 0x309a}, {0xff9e, 0xff9f},
};

static bool among(const struct range *ranges, size_t n, uint32_t c)
{
    size_t i = 0;

    while (i < n && ranges[i].last < c)
        i++;
    return i < n && ranges[i].first <= c;
}

#define AMONG(ranges, c) among(ranges, sizeof(ranges) / sizeof(ranges)[0], c)

// Returns the length of the character at s, with its marks, if it is a word by itself; else 0.
static int alone(const char *s, size_t n)
{
    uint32_t c;

    if ((uint8_t)s[0] < 0xe0) // nothing before U+0800
        return 0;
    size_t len = wf_utf8_next(s, n, &c);
    if (!AMONG(without_spaces, c))
        return 0;
    while (len < n && (uint8_t)s[len] >= 0xe0) {
        size_t more = wf_utf8_next(s + len, n - len, &c);
        if (!AMONG(marks, c))
            break;
        len += more;
    }
    return (int)len;
}

// --- as FTS5 wants it ---------------------------------------------------------------------------

struct tokenizer {
    fts5_tokenizer words; // unicode61
    Fts5Tokenizer *instance;
};

// A part of the text. The positions of its words are reported relative to the whole text.
struct part {
    on_token *told;
    void *ctx;
    int at;
    bool sought; // whole words that somebody looks for
};

static bool has_plural(const char *token, int len)
{
    for (int i = 0; i < len; i++)
        if (token[i] < 'a' || token[i] > 'z')
            return false;
    return len >= WORD_MIN && len < WORD_MAX;
}

// Who looks for "database" finds "databases", too, and the other way round.
static int tell(void *ctx, int flags, const char *token, int len, int start, int end)
{
    const struct part *p = ctx;
    char other[WORD_MAX];
    int rc = p->told(p->ctx, flags, token, len, p->at + start, p->at + end);

    if (rc != SQLITE_OK || !p->sought || !has_plural(token, len))
        return rc;
    memcpy(other, token, (size_t)len);
    other[len] = 's';
    return p->told(p->ctx, flags | FTS5_TOKEN_COLOCATED, other,
                   token[len - 1] == 's' ? len - 1 : len + 1, p->at + start, p->at + end);
}

// Reports the words from the start of the part to end.
static int tell_words(const struct tokenizer *t, struct part *p, int flags, const char *text,
                      int end)
{
    if (end == p->at)
        return SQLITE_OK;
    return t->words.xTokenize(t->instance, p, flags, text + p->at, end - p->at, tell);
}

static int tokenize(Fts5Tokenizer *self, void *ctx, int flags, const char *text, int n,
                    on_token *told)
{
    const struct tokenizer *t = (const struct tokenizer *)self;
    bool sought = (flags & FTS5_TOKENIZE_QUERY) && !(flags & FTS5_TOKENIZE_PREFIX);
    struct part part = {told, ctx, 0, sought};

    for (int i = 0; i < n;) {
        int len = alone(text + i, (size_t)(n - i));
        if (len == 0) {
            i++;
            continue;
        }
        int rc = tell_words(t, &part, flags, text, i);
        if (rc == SQLITE_OK)
            rc = told(ctx, 0, text + i, len, i, i + len);
        if (rc != SQLITE_OK)
            return rc;
        i += len;
        part.at = i;
    }
    return tell_words(t, &part, flags, text, n);
}

static void delete (Fts5Tokenizer *self)
{
    struct tokenizer *t = (struct tokenizer *)self;

    if (t->instance)
        t->words.xDelete(t->instance);
    sqlite3_free(t);
}

static int create(void *ctx, const char **args, int n, Fts5Tokenizer **out)
{
    fts5_api *api = ctx;
    struct tokenizer *t = sqlite3_malloc(sizeof *t);
    void *unicode;

    if (!t)
        return SQLITE_NOMEM;
    t->instance = NULL;
    int rc = api->xFindTokenizer(api, "unicode61", &unicode, &t->words);
    if (rc == SQLITE_OK)
        rc = t->words.xCreate(unicode, args, n, &t->instance);
    if (rc != SQLITE_OK) {
        delete ((Fts5Tokenizer *)t);
        return rc;
    }
    *out = (Fts5Tokenizer *)t;
    return SQLITE_OK;
}

int wf_tokenizer_register(sqlite3 *conn)
{
    static fts5_tokenizer tokenizer = {create, delete, tokenize};
    fts5_api *api = NULL;
    sqlite3_stmt *q = NULL;
    int rc = sqlite3_prepare_v2(conn, "SELECT fts5(?)", -1, &q, NULL);

    if (rc == SQLITE_OK) {
        sqlite3_bind_pointer(q, 1, &api, "fts5_api_ptr", NULL);
        sqlite3_step(q);
    }
    rc = sqlite3_finalize(q);
    if (rc != SQLITE_OK || !api)
        return rc != SQLITE_OK ? rc : SQLITE_ERROR;
    rc = api->xCreateTokenizer(api, WF_TOKENIZER, api, &tokenizer, NULL);
    return rc == SQLITE_OK ? api->xCreateFunction(api, "excerpt", NULL, wf_excerpt, NULL) : rc;
}
