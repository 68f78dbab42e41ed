// SPDX-License-Identifier: Apache-2.0
#include "inbound/intake/reading.h"

#include <glib.h>
#include <string.h>
#include <strings.h>

#include "base/assert.h"
#include "base/limits.h"
#include "base/limits/intake.h"
#include "base/text/base64.h"
#include "base/text/utf8.h"
#include "inbound/intake/body.h"
#include "domain/pager/match/signal.h"
#include "net/rpc/json.h"
#include "net/rpc/json_tree.h"

// --- the routing key ---

static const char *key_of(struct wf_arena *a, const char *authorization)
{
    size_t n = strcspn(authorization, " ");
    const char *scheme = wf_arena_copy(a, authorization, n);
    const char *value = authorization + n + strspn(authorization + n, " ");
    if (wf_word_among(scheme, "bearer geniekey"))
        return value;
    char *pair = wf_arena_calloc(a, WF_BASE64_DECODED_MAX(strlen(value)) + 1, 1);
    if (!wf_word_among(scheme, "basic") ||
        wf_base64_decode(value, strlen(value), (uint8_t *)pair) < 0)
        return "";
    char *colon = strchr(pair, ':');
    if (!colon)
        return "";
    *colon = '\0';
    return wf_text_or(colon + 1, pair);
}

int wf_intake_admit(struct wf_intake *in, const char *routing_key, struct wf_err *err)
{
    if (!routing_key)
        routing_key = in->authorization ? key_of(in->arena, in->authorization) : "";
    if (!*routing_key)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_UNKNOWN_KEY,
                              "the request has no integration key");
    in->routing_key = wf_arena_text(in->arena, routing_key);
    return in->admit(in->ctx, routing_key, err);
}

const char *wf_intake_param(struct wf_intake *in, const char *name)
{
    const char *rest = in->query, *found, *value;
    struct wf_arena_mark mark = wf_arena_here(in->arena);
    for (; wf_body_next_field(in->arena, &rest, &found, &value); wf_arena_back(in->arena, mark))
        if (strcmp(found, name) == 0)
            return value;
    return NULL;
}

// --- JSON ---

// True for "\ud" and one of these digits, with two more bytes.
static bool is_surrogate(const char *s, const char *digits)
{
    return strnlen(s, 6) == 6 && strncasecmp(s, "\\ud", 3) == 0 && strchr(digits, s[3]);
}

// Replaces the escapes that jansson refuses: NUL, and half a pair, which a sender has cut.
static void mend_escapes(char *s)
{
    while ((s = strchr(s, '\\')) && s[1]) {
        if (is_surrogate(s, "89abAB") && is_surrogate(s + 6, "cdefCDEF"))
            s += 6;
        else if (is_surrogate(s, "89abcdefABCDEF") || strncmp(s, "\\u0000", 6) == 0)
            memcpy(s + 2, "003f", 4);
        s += 2;
    }
}

int wf_intake_json(struct wf_intake *in, size_t memory,
                   int (*read)(struct wf_intake *in, json_t *root, struct wf_err *err),
                   struct wf_err *err)
{
    char *text = wf_text_of_bytes(in->arena, in->body.data, in->body.len);
    struct wf_arena tree;
    json_error_t e;
    json_t *root;
    mend_escapes(text);
    wf_arena_init(&tree, memory);
    int rc = wf_json_tree(text, in->body.len, JSON_DECODE_ANY, &tree, &root, &e);
    if (rc == WF_INVALID_ARGUMENT && json_error_code(&e) == json_error_numeric_overflow) {
        wf_arena_reset(&tree);
        rc = wf_json_tree(text, in->body.len, JSON_DECODE_ANY | JSON_DECODE_INT_AS_REAL, &tree,
                          &root, &e);
    }
    if (rc == WF_OK)
        rc = read(in, root, err);
    else if (rc == WF_INVALID_ARGUMENT) // e.text may quote the routing key, and senders log answers
        wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_MALFORMED,
                       "JSON parse error in line %d, column %d", e.line, e.column);
    else
        rc = wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_TOO_LONG,
                            "the JSON takes more than %zu bytes to parse", memory);
    wf_arena_reset(&tree);
    return rc;
}

static bool is_malformed(int rc, const struct wf_err *err)
{
    return rc != WF_OK && wf_reason_is(err->reason, WF_WHY_MALFORMED);
}

static struct wf_bytes bytes_of(const char *text)
{
    return (struct wf_bytes){(const uint8_t *)text, strlen(text)};
}

int wf_intake_alert_body(struct wf_intake *in, size_t memory,
                         int (*read)(struct wf_intake *in, json_t *root, struct wf_err *err),
                         struct wf_err *err)
{
    int rc = wf_body_decode(in, err);
    if (rc != WF_OK)
        return rc;
    rc = wf_intake_json(in, memory, read, err);
    if (!is_malformed(rc, err))
        return rc;
    struct wf_err original = *err;
    const char *text = wf_text_of_bytes(in->arena, in->body.data, in->body.len);
    const char *form = wf_body_form(in->arena, text, in->content_type);
    text = form ? form : text;
    in->body = bytes_of(wf_body_repair_json(in->arena, text));
    in->damaged = strcmp((const char *)in->body.data, text) != 0;
    if (!form)
        wf_intake_warn(in, "the body was not valid JSON");
    rc = wf_intake_json(in, memory, read, err);
    in->body = bytes_of(text);
    if (is_malformed(rc, err))
        *err = original; // its line and column are those of the sender's text
    return rc;
}

int wf_intake_each(struct wf_intake *in, json_t *root,
                   int (*read)(struct wf_intake *in, json_t *root, struct wf_err *err),
                   struct wf_err *err)
{
    const char *fresh = in->fresh, *warning = in->warning;
    size_t n = json_array_size(root), first = 0;
    int rc = WF_OK;
    while (first < n && !json_is_object(json_array_get(root, first)))
        first++;
    if (first == n)
        return read(in, root, err);
    // The query is read again for each element.
    size_t most =
        MIN((size_t)WF_ALERTS_OPEN_MAX, (size_t)WF_HOOK_BYTES_MAX / (strlen(in->query) + 1));
    if (n > most)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_TOO_LONG,
                              "the list has more than %zu alerts", most);
    for (size_t i = 0; i < n && rc == WF_OK; i++) {
        in->fresh = i > 0 ? wf_arena_printf(in->arena, "%s-%zu", fresh, i) : fresh;
        in->warning = warning;
        rc = read(in, json_array_get(root, i), err);
    }
    return rc;
}

char *wf_intake_dump(struct wf_arena *a, const json_t *value)
{
    const size_t flags = JSON_ENCODE_ANY | JSON_REAL_PRECISION(15);
    size_t len = json_dumpb(value, NULL, 0, flags);
    char *text = wf_arena_calloc(a, len + 1, 1);
    json_dumpb(value, text, len, flags);
    return text;
}

const char *wf_intake_text(struct wf_intake *in, const json_t *value)
{
    if (!value || json_is_null(value))
        return "";
    return json_is_string(value) ? json_string_value(value) : wf_intake_dump(in->arena, value);
}

const char *wf_intake_member(struct wf_intake *in, const json_t *object, const char *name)
{
    return wf_intake_text(in, json_object_get(object, name));
}

const char *wf_intake_first(struct wf_intake *in, const json_t *object, const char *const *names)
{
    const char *text = "";
    while (*names && !*text)
        text = wf_intake_member(in, object, *names++);
    return text;
}

const char *wf_intake_lines(struct wf_intake *in, json_t *value)
{
    char lines[WF_BODY_MAX + 8] = ""; // a character more than fits, so that the cut is recorded
    size_t len = 0;
    if (!json_is_object(value))
        return wf_intake_text(in, value);
    for (void *i = json_object_iter(value); i && len < sizeof lines;
         i = json_object_iter_next(value, i)) {
        const json_t *v = json_object_iter_value(i);
        len += (size_t)snprintf(lines + len, sizeof lines - len, "%s%s: %s", len > 0 ? "\n" : "",
                                json_object_iter_key(i),
                                json_is_null(v) ? "null" : wf_intake_text(in, v));
    }
    return wf_arena_copy(in->arena, lines, wf_utf8_valid_prefix(lines, strlen(lines)));
}

// --- signals ---

Wf__AlertSeverity wf_intake_severity(const char *word)
{
    static const char *const words[] = {
        [WF__ALERT_SEVERITY__CRITICAL] =
            "critical crit fatal emergency emerg disaster page urgent p0 p1 sev0 sev1",
        [WF__ALERT_SEVERITY__ERROR] = "error high major err p2 sev2",
        [WF__ALERT_SEVERITY__WARNING] = "warning warn medium minor p3 sev3",
        [WF__ALERT_SEVERITY__INFO] = "info information informational low none p4 p5 sev4 sev5"};
    for (int i = WF__ALERT_SEVERITY__CRITICAL; i <= WF__ALERT_SEVERITY__INFO; i++)
        if (wf_word_among(word, words[i]))
            return (Wf__AlertSeverity)i;
    return WF__ALERT_SEVERITY__UNSPECIFIED;
}

void wf_intake_warn(struct wf_intake *in, const char *text)
{
    in->warning = wf_arena_printf(in->arena, "%s%s[Watchfire: %s]", in->warning ? in->warning : "",
                                  in->warning ? "\n" : "", text);
}

void wf_intake_set_severity(struct wf_intake *in, Wf__Signal *s, const char *word)
{
    word = g_strstrip(wf_signal_line(in->arena, word, WF_NAME_MAX));
    s->severity = wf_intake_severity(word);
    if (*word && !s->severity)
        wf_intake_warn(
            in, wf_arena_printf(in->arena, "unknown severity \"%s\", treated as error", word));
}

// Makes room for one more pointer in a list of n that doubles.
static void *grow(struct wf_arena *a, void *list, size_t n)
{
    enum { FIRST = 8 };
    if (n == 0)
        return wf_arena_calloc(a, FIRST, sizeof(void *));
    if (n < FIRST || (n & (n - 1)) != 0)
        return list;
    return memcpy(wf_arena_calloc(a, 2 * n, sizeof(void *)), list, n * sizeof(void *));
}

void wf_intake_label(struct wf_intake *in, Wf__Signal *s, const char *name, const char *value)
{
    if (!*value)
        return;
    s->labels = grow(in->arena, s->labels, s->n_labels);
    Wf__Label *l = s->labels[s->n_labels++] = wf_arena_alloc(in->arena, sizeof *l);
    wf__label__init(l);
    l->name = name;
    l->value = value;
}

void wf_intake_label_values(struct wf_intake *in, Wf__Signal *s, const char *name,
                            const json_t *value)
{
    wf_intake_label(in, s, name, wf_intake_text(in, value));
    for (size_t i = 0; i < json_array_size(value); i++)
        wf_intake_label(in, s, name, wf_intake_text(in, json_array_get(value, i)));
}

// Appends a line to the details, or puts it first if the end will be cut.
static void add_line(struct wf_arena *a, Wf__Signal *s, const char *line)
{
    bool fits = strlen(s->details) + strlen(line) < WF_BODY_MAX;
    s->details = wf_arena_printf(a, "%s%s%s", fits ? s->details : line, *s->details ? "\n" : "",
                                 fits ? line : s->details);
}

static Wf__Signal *fit(struct wf_intake *in, Wf__Signal s)
{
    if (in->damaged)
        wf_intake_labels_unread(&s);
    if (in->warning)
        add_line(in->arena, &s, in->warning);
    if (*s.url && !wf_is_web_url(s.url)) // it may be no link, but the reader can still use it
        s.details =
            wf_arena_printf(in->arena, "%s%sLink: %s", s.details, *s.details ? "\n" : "", s.url);
    return wf_signal_fit(in->arena, &s);
}

void wf_intake_add(struct wf_intake *in, Wf__IntakeAction action, const Wf__Signal *s)
{
    Wf__IntakeItem *item = wf_arena_alloc(in->arena, sizeof *item);
    size_t n = in->n_items++;
    WF_ASSERT(strlen(s->key) <= WF_ALERT_KEY_MAX);
    wf__intake_item__init(item);
    item->action = action;
    item->signal = action == WF__INTAKE_ACTION__TRIGGER ? fit(in, *s) : wf_signal_fit(in->arena, s);
    if (!*s->summary)
        item->signal->summary = ""; // the state has the words for that
    in->items = grow(in->arena, in->items, n);
    in->items[n] = item;
    in->key = n == 0 ? item->signal->key : NULL;
}

// --- answers ---

int wf_intake_status(const struct wf_err *err, struct wf_intake_statuses of)
{
    if (wf_reason_is(err->reason, WF_WHY_UNKNOWN_KEY))
        return of.unknown_key;
    if (wf_reason_is(err->reason, WF_WHY_OUT_OF_SCOPE))
        return 403;
    if (wf_reason_is(err->reason, WF_WHY_UNKNOWN_NAME))
        return 404;
    if (wf_reason_is(err->reason, WF_WHY_TOO_LONG))
        return 413;
    if (wf_reason_is(err->reason, WF_WHY_MALFORMED) || wf_reason_is(err->reason, WF_WHY_SKIPPED))
        return 400;
    if (wf_reason_is(err->reason, WF_WHY_TOO_MANY) || err->code == WF_RESOURCE_EXHAUSTED)
        return of.busy;
    return err->code == WF_INVALID_ARGUMENT ? of.wrong_field : 503;
}

void wf_intake_quote(struct wf_buf *out, const char *before, const char *text, const char *after)
{
    wf_buf_puts(out, before);
    wf_json_put_string(out, text, strlen(text));
    wf_buf_puts(out, after);
}
