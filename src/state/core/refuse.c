// SPDX-License-Identifier: Apache-2.0
#include "state/core/refuse.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/limits.h"
#include "base/limits/state.h"
#include "base/text/span.h"
#include "domain/pager/match/signal.h"
#include "domain/pager/redactor.h"
#include "proto/time.h"
#include "state/core/methods.h"
#include "state/core/private_texts.h"
#include "state/core/released_wording.h"

static char *sentence(struct wf_op *op, const char *fmt, va_list ap)
{
    char text[1024];
    bool migrated = wf_has_schema(op, WF_SCHEMA_3);

    vsnprintf(text, sizeof text, migrated ? fmt : wf_released_format(fmt), ap);
    if (!migrated)
        wf_released_ending(text, sizeof text);
    return wf_arena_cut(op->arena, text, sizeof text);
}

static bool put(struct wf_op *op, enum wf_code code, enum wf_reason reason, const char *fmt,
                va_list ap)
{
    Wf__Result *r = &op->result;

    WF_ASSERT(code != WF_OK);
    if (r->code != WF_OK) // an abort would stop every server that applies this command
        return false;
    r->code = code;
    r->messages = wf_arena_grow(op->arena, NULL, 0, sentence(op, fmt, ap));
    r->n_messages = 1;
    op->detail.reason = wf_reason_name(reason);
    r->detail = &op->detail;
    return false;
}

bool wf_refuse(struct wf_op *op, enum wf_code code, enum wf_reason reason, const char *fmt, ...)
{
    va_list ap;

    va_start(ap, fmt);
    put(op, code, reason, fmt, ap);
    va_end(ap);
    return false;
}

const char *wf_named(struct wf_op *op, const char *kind, const char *id)
{
    Wf__ErrorDetail *d = &op->detail;

    if (!*id || !wf_has_schema(op, WF_SCHEMA_5))
        return id;
    char *resource = wf_arena_printf(op->arena, "%s/%s", kind, id);
    size_t i = d->n_resources++;
    d->resources = wf_arena_grow(op->arena, d->resources, i, resource);
    // Sorted, because compilers evaluate arguments in different orders.
    for (; i > 0 && strcmp(d->resources[i - 1], resource) > 0; i--)
        d->resources[i] = d->resources[i - 1];
    d->resources[i] = resource;
    return id;
}

bool wf_fits(const struct wf_op *op)
{
    return op->result.code == WF_OK;
}

// True if the field is already reported, or if no more fields fit.
static bool is_told(const struct wf_op *op, const char *field)
{
    const Wf__ErrorDetail *d = &op->detail;

    for (size_t i = 0; i < d->n_violations; i++)
        if (strcmp(d->violations[i]->field, field) == 0)
            return true;
    return d->n_violations == WF_VIOLATIONS_MAX;
}

static bool put_at(struct wf_op *op, enum wf_code code, enum wf_reason reason, const char *field,
                   int64_t limit, const char *fmt, va_list ap)
{
    Wf__Result *r = &op->result;
    Wf__ErrorDetail *d = &op->detail;
    char *path = wf_arena_printf(op->arena, "%s%s", op->within, field);

    if (r->code == WF_OK) {
        put(op, code, reason, fmt, ap);
    } else {
        bool only_fields_so_far = d->n_violations == r->n_messages;
        if (!only_fields_so_far || is_told(op, path))
            return false;
        r->messages = wf_arena_grow(op->arena, r->messages, r->n_messages, sentence(op, fmt, ap));
        r->n_messages++;
    }
    Wf__Violation *v = WF_NEW(op->arena, Wf__Violation, wf__violation__init);
    v->field = path;
    v->reason = wf_reason_name(reason);
    v->limit = limit;
    d->violations = wf_arena_grow(op->arena, d->violations, d->n_violations, v);
    d->n_violations++;
    return false;
}

bool wf_refuse_at(struct wf_op *op, enum wf_code code, enum wf_reason reason, const char *field,
                  int64_t limit, const char *fmt, ...)
{
    va_list ap;

    va_start(ap, fmt);
    put_at(op, code, reason, field, limit, fmt, ap);
    va_end(ap);
    return false;
}

bool wf_refuse_field(struct wf_op *op, enum wf_reason reason, const char *field, int64_t limit,
                     const char *fmt, ...)
{
    va_list ap;

    va_start(ap, fmt);
    put_at(op, WF_INVALID_ARGUMENT, reason, field, limit, fmt, ap);
    va_end(ap);
    return false;
}

bool wf_refuse_holder(struct wf_op *op, enum wf_code code, enum wf_reason reason,
                      const char *holder, uint64_t epoch, const char *fmt, ...)
{
    va_list ap;

    va_start(ap, fmt);
    put(op, code, reason, fmt, ap);
    va_end(ap);
    op->detail.holder = wf_arena_text(op->arena, holder);
    op->detail.epoch = epoch;
    return false;
}

bool wf_refuse_err(struct wf_op *op, const struct wf_err *why)
{
    return wf_refuse(op, why->code, wf_reason_of(why->reason), "%s", why->msg);
}

bool wf_need_role(struct wf_op *op, int role)
{
    struct wf_err why;

    return wf_check_role(op->actor->name, (int)op->actor->role, role, &why) == WF_OK ||
           wf_refuse_err(op, &why);
}

bool wf_need_message(struct wf_op *op, const char *field, const void *message)
{
    return message || wf_refuse_field(op, WF_WHY_REQUIRED, field, 0, "%s is missing", field);
}

bool wf_need_text(struct wf_op *op, const char *field, const char *s, size_t min, size_t max)
{
    size_t n = strlen(wf_private_original(op, s));

    if (n < min)
        return wf_refuse_field(op, WF_WHY_REQUIRED, field, 0, "%s is missing", field);
    if (n > max)
        return wf_refuse_field(op, WF_WHY_TOO_LONG, field, (int64_t)max,
                               "%s has %zu bytes, at most %zu: shorten it", field, n, max);
    return true;
}

bool wf_need_line(struct wf_op *op, const char *field, const char *s, size_t min, size_t max)
{
    if (!wf_need_text(op, field, s, min, max))
        return false;
    s = wf_private_original(op, s);
    for (const char *p = s; *p != '\0'; p++)
        if ((unsigned char)*p < 0x20 || *p == 0x7f)
            return wf_refuse_field(op, WF_WHY_NOT_ONE_LINE, field, 0,
                                   "%s has a control character at byte %zu: write it on one line",
                                   field, (size_t)(p - s));
    return true;
}

bool wf_need_url(struct wf_op *op, const char *field, const char *url, size_t min)
{
    const char *text = wf_private_original(op, url);
    bool redacted = text != url && strcmp(text, WF_REDACTED) == 0;

    return wf_need_line(op, field, url, min, WF_URL_MAX) &&
           (url[0] == '\0' || wf_is_web_url(text) || redacted ||
            wf_refuse_field(op, WF_WHY_BAD_URL, field, 0,
                            "%s must begin with https:// or http://, and have no spaces", field));
}

bool wf_need_names(struct wf_op *op, const char *field, const char **names, size_t n)
{
    return wf_need_names_up_to(op, field, names, n, WF_LIST_MAX);
}

// Refusals are remembered and may be audited, so they cannot quote a private incident's text.
static const char *name_to_quote(struct wf_op *op, const char *name)
{
    bool hidden = op->private_incident != 0 && wf_starts_with_placeholder(name);

    return hidden && wf_has_schema(op, WF_SCHEMA_7) ? "the same item" : name;
}

bool wf_need_names_up_to(struct wf_op *op, const char *field, const char **names, size_t n, int max)
{
    bool good = true;
    char item[64];

    if (n > (size_t)max)
        return wf_refuse_field(op, WF_WHY_TOO_MANY, field, max, "%s has %zu names, at most %d",
                               field, n, max);
    for (size_t i = 0; i < n; i++) {
        snprintf(item, sizeof item, "%s[%zu]", field, i);
        good = wf_need_line(op, item, names[i], 1, WF_NAME_MAX) && good;
        for (size_t j = 0; j < i && (good || n <= WF_LIST_MAX); j++)
            if (strcmp(names[i], names[j]) == 0)
                good = wf_refuse_field(op, WF_WHY_TWICE, item, 0, "%s names %s twice", field,
                                       name_to_quote(op, names[i]));
    }
    return good;
}

bool wf_need_range(struct wf_op *op, const char *field, uint64_t value, uint64_t min, uint64_t max)
{
    if (value >= min && value <= max)
        return true;
    return wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, field, (int64_t)(value < min ? min : max),
                           "%s is %" PRIu64 ", but must be %" PRIu64 " to %" PRIu64, field, value,
                           min, max);
}

bool wf_need_duration(struct wf_op *op, const char *field, const Google__Protobuf__Duration *d,
                      int64_t absent, int64_t min, int64_t max, int64_t *ms)
{
    *ms = d ? wf_duration_ms(d) : absent * 1000;
    if (*ms >= min * 1000 && *ms <= max * 1000)
        return true;
    if (!wf_has_schema(op, WF_SCHEMA_3))
        return wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, field, *ms < min * 1000 ? min : max,
                               "%s is %" PRId64 ".%03d s, but must be %" PRId64 " to %" PRId64 " s",
                               field, *ms / 1000, abs((int)(*ms % 1000)), min, max);
    return wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, field, *ms < min * 1000 ? min : max,
                           "%s is %s, but must be %s to %s", field, WF_SPAN(*ms),
                           WF_SPAN(min * 1000), WF_SPAN(max * 1000));
}

bool wf_need_room(struct wf_op *op, const char *field, int64_t rows, int64_t own, int max)
{
    if (rows < max && own < WF_ADDED_BY_ONE_MAX)
        return true;
    if (rows >= max)
        return wf_refuse_at(op, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY, field, max,
                            "the incident has %d of these, at most %d", (int)rows, max);
    return wf_refuse_at(op, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY, field, WF_ADDED_BY_ONE_MAX,
                        "%s has added %d of these to the incident, which is the limit per user",
                        op->actor->name, (int)own);
}
