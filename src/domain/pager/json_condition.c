// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/json_condition.h"

#include <string.h>

static bool take(const char **at, const char *word)
{
    bool found = strncmp(*at, word, strlen(word)) == 0;
    *at += found ? strlen(word) : 0;
    return found;
}

static bool skip(const char **at, const char *characters)
{
    size_t n = strspn(*at, characters);
    *at += n;
    return n > 0;
}

bool wf_json_is_number(const char *text, size_t len)
{
    static const char digits[] = "0123456789";
    const char *at = text + (*text == '-');

    if (!skip(&at, digits) || (take(&at, ".") && !skip(&at, digits)))
        return false;
    if (take(&at, "e") || take(&at, "E")) {
        at += *at == '-' || *at == '+';
        if (!skip(&at, digits))
            return false;
    }
    return at == text + len;
}

// Reads a text in quotes, or a word up to one of the delimiters.
static bool read_token(const char **at, const char *delimiters, struct wf_json_token *out)
{
    bool quoted = **at == '"' || **at == '\'';
    const char *start = *at + quoted;
    const char *end = quoted ? strchr(start, **at) : start + strcspn(start, delimiters);

    if (!end)
        return false;
    *out = (struct wf_json_token){start, (size_t)(end - start), quoted};
    *at = end + quoted;
    return quoted || end > start;
}

static bool read_path(const char **at, struct wf_json_condition *c)
{
    static const char delimiters[] = " .[]()=!<>*?";
    bool root = **at == '$' && strchr(delimiters, (*at)[1]) && take(at, "$");

    for (;; c->depth++) {
        bool dot = take(at, "."), bracket = take(at, "[");
        if (!dot && !bracket && (root || c->depth > 0))
            return true;
        if (c->depth == WF_JSON_PATH_MAX || !read_token(at, delimiters, &c->path[c->depth]) ||
            (bracket && !take(at, "]")))
            return false;
    }
}

static unsigned read_operator(const char **at)
{
    if (take(at, "==") || take(at, "="))
        return WF_JSON_EQUAL;
    if (take(at, "!="))
        return WF_JSON_LESS | WF_JSON_GREATER | WF_JSON_DIFFERENT;
    unsigned order = take(at, "<") ? WF_JSON_LESS : take(at, ">") ? WF_JSON_GREATER : 0;
    return order && take(at, "=") ? order | WF_JSON_EQUAL : order;
}

const char *wf_json_condition_parse(const char *text, struct wf_json_condition *out)
{
    const char *at = text + strspn(text, " ");

    *out = (struct wf_json_condition){.length = take(&at, "len(")};
    if (!read_path(&at, out) || (out->length && !take(&at, ")")))
        return "expected a path such as db.status, items[0].id or len(items)";
    skip(&at, " ");
    bool needs_number = out->length || *at == '<' || *at == '>';
    out->accepted = read_operator(&at);
    if (!out->accepted)
        return "expected ==, !=, <, <=, > or >= after the path";
    skip(&at, " ");
    if (*at == '~' || !read_token(&at, " =<>", &out->operand) || at[strspn(at, " ")])
        return "expected one value after the operator; put text with spaces in quotes";
    if (needs_number &&
        (out->operand.quoted || !wf_json_is_number(out->operand.text, out->operand.len)))
        return "expected a number after the operator";
    return NULL;
}

// Returns what replaces a placeholder at the start of the text, or NULL.
static const char *placeholder_advice(const char *at)
{
    static const char *const advice[][2] = {
        {"[BODY]", "a condition compares one JSON path with a fixed value, as in status == UP; "
                   "expect and pattern search the whole body"},
        {"[STATUS]", "set the probe's statuses"},
        {"[RESPONSE_TIME]", "set the probe's max_latency_ms"},
        {"[CERTIFICATE_EXPIRATION]", "set the probe's warn_days or fail_days"},
        {"[CONNECTED]", "leave it out, because every probe must connect"},
        {"[DNS_RCODE]", "leave it out, because a dns:// probe fails on an error"},
        {"[IP]", "use a dns:// probe with expect"},
        {"[DOMAIN_EXPIRATION]", "probes do not check domain registrations"},
    };

    for (size_t i = 0; i < sizeof advice / sizeof *advice; i++)
        if (take(&at, advice[i][0]))
            return advice[i][1];
    return NULL;
}

const char *wf_json_condition_gatus_advice(struct wf_arena *a, const char *text)
{
    const char *left = text + strspn(text, " "), *right = left;
    struct wf_json_token quoted;
    struct wf_json_condition parsed;

    while (*right && !strchr("=!<>", *right))
        if (!strchr("\"'", *right) || !read_token(&right, "", &quoted))
            right++;
    skip(&right, "=!<> ");
    if (take(&right, "pat(") || take(&right, "any("))
        return placeholder_advice(left) && strncmp(left, "[BODY]", strlen("[BODY]")) != 0
                   ? placeholder_advice(left)
                   : "pat() and any() are not supported: set the probe's pattern";
    if (placeholder_advice(right))
        return placeholder_advice(right);
    bool length = take(&left, "len(");
    if (take(&left, "has("))
        return "has() is not supported: a missing path fails every condition, as in id != null";
    const char *rest = left;
    if (!take(&rest, "[BODY]") || !*rest || !strchr(".[)", *rest))
        return placeholder_advice(left);
    const char *ours = wf_arena_printf(a, "%s%s%s", length ? "len(" : "", *rest == '.' ? "" : "$",
                                       rest + (*rest == '.'));
    return wf_json_condition_parse(ours, &parsed) ? placeholder_advice(left)
                                                  : wf_arena_printf(a, "write %s", ours);
}
