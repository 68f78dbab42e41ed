// SPDX-License-Identifier: Apache-2.0
#include "inbound/intake/opsgenie/query.h"

#include <glib.h>
#include <string.h>
#include <strings.h>

#include "base/text/words.h"
#include "inbound/intake/opsgenie/output.h"
#include "domain/pager/match/labels.h"
#include "domain/pager/match/signal.h"
#include "proto/time.h"

enum { TERMS_MAX = 64, DEPTH_MAX = 16, TEXT_MAX = 4096 };
#define SPACES " \t\r\n"

// In the order of enum field.
#define FIELDS                                                                                     \
    "status acknowledged snoozed priority tinyId count createdAt updatedAt lastOccurredAt "        \
    "alertId alias message description source entity owner acknowledgedBy closedBy tag tags "      \
    "teams responders details.key details.value"
// clang-format off
enum field {
    ANY_TEXT,
    STATUS, ACKNOWLEDGED, SNOOZED, PRIORITY, TINY_ID, COUNT, CREATED_AT, UPDATED_AT, LAST_OCCURRED_AT,
    ALERT_ID, ALIAS, MESSAGE, DESCRIPTION, SOURCE, ENTITY, OWNER, ACKNOWLEDGED_BY, CLOSED_BY, TAG, TAGS,
    TEAMS, RESPONDERS, DETAILS_KEY, DETAILS_VALUE, DETAILS_PAIR,
};
// clang-format on

struct wf_og_query {
    enum { TERM, AND, OR, NOT } kind;
    const struct wf_og_query *left, *right;
    enum field field;
    const char *sign; // ":", "=", "<", "<=", ">" or ">="
    int64_t number;
    const char *text, *label;
    bool any_start, any_end; // text may have more before or after it
};

static bool is_numeric(enum field f)
{
    return f >= STATUS && f <= ALERT_ID;
}

// --- parsing ------------------------------------------------------------------------------------

// Each parsing function returns NULL after an error.
struct parser {
    struct wf_arena *arena;
    const char *at;
    unsigned terms, depth;
    const struct wf_og_query *field; // inside "tag: (a OR b)", the term without a value
    struct wf_err *err;
};

static void *expected(struct parser *p, const char *what)
{
    wf_fail(p->err, WF_INVALID_ARGUMENT, "query: expected %s before \"%s\"", what,
            *p->at ? wf_arena_cut(p->arena, p->at, 30) : "the end");
    return NULL;
}

static bool take(struct parser *p, const char *token)
{
    size_t n = strlen(token);
    p->at += strspn(p->at, SPACES);
    if (strncasecmp(p->at, token, n) != 0 ||
        (g_ascii_isalpha(*token) && !strchr(SPACES "(", p->at[n])))
        return false;
    p->at += n;
    return true;
}

static struct wf_og_query *node(struct parser *p, struct wf_og_query q)
{
    if (q.kind != TERM && (!q.left || (q.kind != NOT && !q.right)))
        return NULL;
    return memcpy(wf_arena_alloc(p->arena, sizeof q), &q, sizeof q);
}

static char *take_word(struct parser *p, const char *ends)
{
    const char *quote = take(p, "\"") ? "\"" : take(p, "'") ? "'" : NULL;
    char *word = wf_arena_calloc(p->arena, strlen(p->at) + 1, 1), *end = word;
    for (; !strchr(quote ? quote : ends, *p->at); *end++ = *p->at++)
        p->at += *p->at == '\\' && p->at[1];
    if (quote)
        return take(p, quote) ? word : expected(p, "a closing quote");
    return *word ? word : expected(p, "a value");
}

static bool read_number(struct parser *p, struct wf_og_query *q, const char *word)
{
    if (q->field <= SNOOZED) {
        q->number = wf_word_among(word, q->field == STATUS ? "closed open" : "false true") - 1;
        return q->number >= 0 && strchr(":=", *q->sign);
    }
    if (q->field == PRIORITY) {
        q->number = wf_og_severity(word);
        return q->number != 0;
    }
    if (q->field == ALERT_ID) {
        q->number = wf_og_alert_number(word);
        return q->number != 0;
    }
    if (g_ascii_string_to_signed(word, 10, 0, INT64_MAX, &q->number, NULL))
        return true;
    if (strlen(word) >= 10 && word[2] == '-' &&
        word[5] == '-') // 24-12-2026, or 24-12-2026T18:00:00
        word = wf_arena_printf(p->arena, "%.4s-%.2s-%.2s%sZ", word + 6, word + 3, word,
                               wf_text_or(word + 10, "T00:00:00"));
    return q->field >= CREATED_AT && wf_rfc3339_parse(word, &q->number) == WF_OK;
}

static const struct wf_og_query *parse_value(struct parser *p, struct wf_og_query q)
{
    char *word = take_word(p, SPACES "()");
    if (!word)
        return NULL;
    if (++p->terms > TERMS_MAX)
        return expected(p, "at most 64 conditions");
    if (is_numeric(q.field))
        return read_number(p, &q, word) ? node(p, q)
                                        : expected(p, "open, closed, true, false, P1 to P5, a "
                                                      "number or a date, as the field requires,");
    if (!strchr(":=", *q.sign))
        return expected(p, "\":\" or \"=\" for a text field");
    if (q.field >= OWNER && q.field <= CLOSED_BY) // users are named after their addresses
        word[strcspn(word, "@")] = '\0';
    bool partial =
        *q.sign == ':' && (q.field == ANY_TEXT || q.field == MESSAGE || q.field == DESCRIPTION);
    q.any_start = partial || *word == '*';
    word += *word == '*';
    char *star = strchr(word, '*');
    if (star && star[1])
        return expected(p, "\"*\" only at the start or end of the value");
    if (star)
        *star = '\0';
    q.any_end = partial || star;
    q.text = word;
    return node(p, q);
}

static const struct wf_og_query *parse_or(struct parser *p);
static const struct wf_og_query *parse_unary(struct parser *p);

static const struct wf_og_query *closed(struct parser *p, const struct wf_og_query *q)
{
    return !q || take(p, ")") ? q : expected(p, "\")\"");
}

static const struct wf_og_query *parse_pair(struct parser *p)
{
    struct wf_og_query q = {.field = DETAILS_PAIR, .sign = "="};
    q.label = take(p, "(") ? take_word(p, SPACES ":=()") : expected(p, "\"(\"");
    if (!q.label)
        return NULL;
    return take(p, ":") || take(p, "=") ? closed(p, parse_value(p, q)) : expected(p, "\":\"");
}

// NOLINTBEGIN(misc-no-recursion): DEPTH_MAX and TERMS_MAX bound the depth
static const struct wf_og_query *parse_term(struct parser *p)
{
    static const char *const signs[] = {"<=", ">=", "<", ">", ":", "="};
    const char *start = p->at;
    size_t n = strcspn(start, SPACES "()\"':=<>!");
    struct wf_og_query q = {0};
    p->at += n;
    bool negated = take(p, "!");
    for (size_t i = 0; i < G_N_ELEMENTS(signs) && !q.sign; i++)
        q.sign = take(p, signs[i]) ? signs[i] : NULL;
    if (!q.sign) {
        p->at = start;
        return parse_value(p, (struct wf_og_query){.field = ANY_TEXT, .sign = ":"});
    }
    const char *name = wf_arena_cut(p->arena, start, MIN(n, (size_t)40));
    q.field = (enum field)wf_word_among(name, FIELDS);
    if (q.field == ANY_TEXT) {
        wf_fail(p->err, WF_INVALID_ARGUMENT,
                "query: the field \"%s\" is not supported. Use: " FIELDS, name);
        return NULL;
    }
    p->field = &q;
    const struct wf_og_query *value = parse_unary(p);
    p->field = NULL;
    return negated ? node(p, (struct wf_og_query){.kind = NOT, .left = value}) : value;
}

static const struct wf_og_query *parse_unary(struct parser *p)
{
    const struct wf_og_query *q;
    if (++p->depth > DEPTH_MAX)
        return expected(p, "less nesting");
    if (take(p, "AND") || take(p, "OR") || take(p, "IS") || take(p, "IN"))
        return expected(p, "a condition in place of the operator");
    if (take(p, "NOT") || (!p->field && (take(p, "-") || take(p, "!"))))
        q = node(p, (struct wf_og_query){.kind = NOT, .left = parse_unary(p)});
    else if (take(p, "("))
        q = closed(p, parse_or(p));
    else if (p->field)
        q = parse_value(p, *p->field);
    else
        q = take(p, "detailsPair") ? parse_pair(p) : parse_term(p);
    p->depth--;
    return q;
}

// AND binds tighter than OR, and may be left out.
static const struct wf_og_query *parse_or(struct parser *p)
{
    const struct wf_og_query *q = parse_unary(p);
    while (q) {
        if (take(p, "OR") || take(p, "||"))
            return node(p, (struct wf_og_query){.kind = OR, .left = q, .right = parse_or(p)});
        if (!take(p, "AND") && !take(p, "&&") && strchr(")", *p->at))
            break;
        q = node(p, (struct wf_og_query){.kind = AND, .left = q, .right = parse_unary(p)});
    }
    return q;
}

int wf_og_query_parse(struct wf_arena *a, const char *text, const struct wf_og_query **out,
                      struct wf_err *err)
{
    struct parser p = {.arena = a, .at = text + strspn(text, SPACES), .err = err};
    *out = NULL;
    if (strlen(text) > TEXT_MAX)
        return wf_fail(err, WF_INVALID_ARGUMENT, "query: longer than %d bytes", TEXT_MAX);
    if (!*p.at)
        return WF_OK;
    *out = parse_or(&p);
    if (*out && *p.at)
        *out = expected(&p, "\"(\"");
    return *out ? WF_OK : WF_INVALID_ARGUMENT;
}

// --- matching -----------------------------------------------------------------------------------

static bool number_matches(const struct wf_og_query *q, const Wf__Alert *m)
{
    const int64_t values[] = {[STATUS] = m->state != WF__ALERT_STATE__RESOLVED,
                              [ACKNOWLEDGED] = *m->acknowledged_by != '\0',
                              [SNOOZED] = wf_og_is_snoozed(m),
                              [PRIORITY] = m->signal->severity,
                              [TINY_ID] = wf_og_tiny_id(m),
                              [COUNT] = (int64_t)m->count,
                              [CREATED_AT] = wf_timestamp_ms(m->triggered_at),
                              [UPDATED_AT] = wf_og_updated_at(m),
                              [LAST_OCCURRED_AT] = wf_timestamp_ms(m->repeated_at),
                              [ALERT_ID] = wf_og_tiny_id(m)};
    if (values[q->field] == q->number)
        return strpbrk(q->sign, ":=") != NULL;
    return *q->sign == (values[q->field] < q->number ? '<' : '>');
}

static bool text_matches(const struct wf_og_query *q, const char *text)
{
    size_t wanted = strlen(q->text), len = strlen(text);
    if (len < wanted || (len == 0 && q->any_start))
        return false;
    if (q->any_start)
        return strcasestr(q->any_end ? text : text + len - wanted, q->text) != NULL;
    return strncasecmp(text, q->text, wanted) == 0 && (q->any_end || len == wanted);
}

static bool label_matches(const struct wf_og_query *q, const Wf__Label *l)
{
    for (size_t i = l ? wf_tags_start(l) : 0; l && i <= l->n_more_values; i++)
        if (text_matches(q, wf_label_value(l, i)))
            return true;
    return false;
}

static bool term_matches(const struct wf_og_query *q, const Wf__Alert *m)
{
    const Wf__Signal s = wf_signal_current(m);
    const char *texts[] = {[ALIAS] = s.key,
                           [MESSAGE] = s.summary,
                           [DESCRIPTION] = s.details,
                           [SOURCE] = s.source,
                           [ENTITY] = s.source,
                           [OWNER] = wf_og_owner(m),
                           [ACKNOWLEDGED_BY] = m->acknowledged_by,
                           [CLOSED_BY] = m->resolved_by};
    switch (q->field) {
    case ANY_TEXT:
        return text_matches(q, s.summary) || text_matches(q, s.details) || text_matches(q, s.key) ||
               text_matches(q, s.source) || label_matches(q, wf_label_find(&s, "tags"));
    case TAG:
    case TAGS:
        return label_matches(q, wf_label_find(&s, "tags"));
    case TEAMS:
    case RESPONDERS: // the importer creates a service for each team
        return text_matches(q, m->service) || label_matches(q, wf_label_find(&s, "responder"));
    case DETAILS_PAIR:
        return label_matches(q, wf_label_find(&s, q->label));
    case DETAILS_KEY:
    case DETAILS_VALUE:
        for (size_t i = 0; i < s.n_labels; i++)
            if (wf_og_is_detail(s.labels[i]) &&
                text_matches(q, q->field == DETAILS_KEY ? s.labels[i]->name : s.labels[i]->value))
                return true;
        return false;
    default:
        return is_numeric(q->field) ? number_matches(q, m) : text_matches(q, texts[q->field]);
    }
}

bool wf_og_query_matches(const struct wf_og_query *q, const Wf__Alert *alert)
{
    if (!q || q->kind == TERM)
        return !q || term_matches(q, alert);
    bool left = wf_og_query_matches(q->left, alert);
    if (q->kind == NOT)
        return !left;
    return left == (q->kind == OR) ? left : wf_og_query_matches(q->right, alert);
}

bool wf_og_query_is_open(const struct wf_og_query *q)
{
    if (!q || q->kind == TERM)
        return q && q->field == STATUS && q->number == 1;
    if (q->kind == NOT)
        return q->left->field == STATUS && q->left->number == 0;
    bool left = wf_og_query_is_open(q->left), right = wf_og_query_is_open(q->right);
    return q->kind == AND ? left || right : left && right;
}
// NOLINTEND(misc-no-recursion)
