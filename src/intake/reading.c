// SPDX-License-Identifier: Apache-2.0
#include "intake/reading.h"

#include <string.h>
#include <strings.h>

#include "base/assert.h"
#include "base/name.h"
#include "base/utf8.h"
#include "pager/signal.h"
#include "rpc/base64.h"
#include "rpc/json.h"
#include "rpc/json_tree.h"

// --- the routing key ---

static const char *key_of(struct wf_arena *a, const char *authorization)
{
    size_t n = strcspn(authorization, " ");
    const char *scheme = wf_arena_copy(a, authorization, n);
    const char *value = authorization + n + strspn(authorization + n, " ");
    if (wf_intake_among(scheme, "bearer geniekey"))
        return value;
    char *pair = wf_arena_calloc(a, WF_BASE64_DECODED_MAX(strlen(value)) + 1, 1);
    if (!wf_intake_among(scheme, "basic") ||
        wf_base64_decode(value, strlen(value), (uint8_t *)pair) < 0)
        return "";
    const char *colon = strchr(pair, ':');
    return colon ? colon + 1 : "";
}

int wf_intake_admit(struct wf_intake *in, const char *routing_key, struct wf_err *err)
{
    if (!routing_key)
        routing_key = in->authorization ? key_of(in->arena, in->authorization) : "";
    if (!*routing_key)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_UNKNOWN_KEY,
                              "the request has no routing key");
    return in->admit(in->ctx, routing_key, err);
}

// --- JSON ---

char *wf_intake_mend(struct wf_arena *a, const void *data, size_t len)
{
    char *s = wf_arena_copy(a, len ? data : "", len);
    for (size_t i = 0; (i += wf_utf8_valid_prefix(s + i, len - i)) < len;)
        s[i] = '?';
    return s;
}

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
    char *text = wf_intake_mend(in->arena, in->body.data, in->body.len);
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

// The beginning of a text, as much as an alert can keep.
struct excerpt {
    size_t len;
    char text[WF_BODY_MAX + 1];
};

static int put(const char *s, size_t n, void *excerpt)
{
    struct excerpt *x = excerpt;
    size_t room = WF_BODY_MAX - x->len, fit = n < room ? n : room;
    memcpy(x->text + x->len, s, fit);
    x->len += fit;
    return fit == n ? 0 : -1;
}

static void put_value(struct excerpt *x, const json_t *value)
{
    if (json_is_string(value))
        put(json_string_value(value), json_string_length(value), x);
    else
        json_dump_callback(value, put, x, JSON_ENCODE_ANY | JSON_REAL_PRECISION(15));
}

static const char *keep(struct wf_intake *in, const struct excerpt *x)
{
    return x->len ? wf_arena_copy(in->arena, x->text, wf_utf8_valid_prefix(x->text, x->len)) : "";
}

const char *wf_intake_text(struct wf_intake *in, const json_t *value)
{
    struct excerpt x;
    if (!value || json_is_null(value))
        return "";
    if (json_is_string(value))
        return json_string_value(value);
    x.len = 0;
    put_value(&x, value);
    return keep(in, &x);
}

const char *wf_intake_member(struct wf_intake *in, const json_t *object, const char *name)
{
    return wf_intake_text(in, json_object_get(object, name));
}

const char *wf_intake_lines(struct wf_intake *in, json_t *value)
{
    struct excerpt x;
    if (!json_is_object(value))
        return wf_intake_text(in, value);
    x.len = 0;
    for (void *i = json_object_iter(value); i && x.len < WF_BODY_MAX;
         i = json_object_iter_next(value, i)) {
        put("\n", x.len > 0, &x);
        put(json_object_iter_key(i), strlen(json_object_iter_key(i)), &x);
        put(": ", 2, &x);
        put_value(&x, json_object_iter_value(i));
    }
    return keep(in, &x);
}

// --- signals ---

int wf_intake_among(const char *word, const char *words)
{
    size_t len = strlen(word), n;
    for (int place = 1; *words; place++, words += n + (words[n] == ' ')) {
        n = strcspn(words, " ");
        if (n == len && strncasecmp(word, words, n) == 0)
            return place;
    }
    return 0;
}

Wf__AlertSeverity wf_intake_severity(const char *word)
{
    static const char *const words[] = {
        [WF__ALERT_SEVERITY__CRITICAL] = "critical crit fatal emergency disaster page p1",
        [WF__ALERT_SEVERITY__ERROR] = "error high major p2",
        [WF__ALERT_SEVERITY__WARNING] = "warning warn medium minor p3",
        [WF__ALERT_SEVERITY__INFO] = "info information low none p4 p5"};
    for (int i = WF__ALERT_SEVERITY__CRITICAL; i <= WF__ALERT_SEVERITY__INFO; i++)
        if (wf_intake_among(word, words[i]))
            return (Wf__AlertSeverity)i;
    return WF__ALERT_SEVERITY__UNSPECIFIED;
}

void wf_intake_label(struct wf_intake *in, Wf__Signal *s, const char *name, const char *value)
{
    if (!*value || s->n_labels == WF_LABELS_MAX)
        return;
    if (!s->labels)
        s->labels = wf_arena_calloc(in->arena, WF_LABELS_MAX, sizeof *s->labels);
    Wf__Label *l = s->labels[s->n_labels++] = wf_arena_alloc(in->arena, sizeof *l);
    wf__label__init(l);
    l->name = name;
    l->value = value;
}

void wf_intake_labels(struct wf_intake *in, Wf__Signal *s, json_t *object)
{
    for (void *i = json_object_iter(object); i && s->n_labels < WF_LABELS_MAX;
         i = json_object_iter_next(object, i))
        wf_intake_label(in, s, json_object_iter_key(i),
                        wf_intake_text(in, json_object_iter_value(i)));
}

void wf_intake_add(struct wf_intake *in, Wf__IntakeAction action, const Wf__Signal *s)
{
    Wf__IntakeItem *item = wf_arena_alloc(in->arena, sizeof *item);
    size_t n = in->n_items++;
    WF_ASSERT(strlen(s->key) <= WF_ALERT_KEY_MAX);
    wf__intake_item__init(item);
    item->action = action;
    item->signal = wf_signal_fit(in->arena, s);
    if (!*s->summary)
        item->signal->summary = ""; // the state has the words for that
    if ((n & (n - 1)) == 0) {       // the list doubles
        Wf__IntakeItem **more = wf_arena_calloc(in->arena, n ? 2 * n : 1, sizeof *more);
        in->items = n ? memcpy(more, in->items, n * sizeof *more) : more;
    }
    in->items[n] = item;
    in->key = n == 0 ? item->signal->key : NULL;
}

int wf_intake_beat(struct wf_intake *in, Wf__IntakeAction action, const Wf__Signal *s,
                   struct wf_err *err)
{
    if (!wf_name_ok(s->key))
        return wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_UNKNOWN_NAME,
                              "there is no such heartbeat: a name has " WF_NAME_RULE);
    wf_intake_add(in, action, s);
    return WF_OK;
}

// --- answers ---

int wf_intake_status(const struct wf_err *err, struct wf_intake_statuses of)
{
    if (wf_reason_is(err->reason, WF_WHY_UNKNOWN_KEY))
        return of.unknown_key;
    if (wf_reason_is(err->reason, WF_WHY_UNKNOWN_NAME))
        return 404;
    if (wf_reason_is(err->reason, WF_WHY_TOO_LONG))
        return 413;
    if (wf_reason_is(err->reason, WF_WHY_MALFORMED))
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
