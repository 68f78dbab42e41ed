// SPDX-License-Identifier: Apache-2.0
#include "domain/wording/rules.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/assert.h"
#include "base/buf.h"
#include "base/limits.h"
#include "base/result.h"
#include "base/text/utf8.h"
#include "proto/fields.h"
#include "proto/kinds.h"
#include "proto/names.h"
#include "proto/time.h"
#include "domain/wording/times.h"

enum {
    CAPTURES = 6,              // capture 0 is the @
    MATCH_STEPS = 20000,       // for one sentence, so that no user's text makes matching slow
    NESTING_MAX = 32,          // of phrase lists; a list of people takes one level for each person
    SENTENCE_MAX = 128 * 1024, // an emailed report is one text
};

static const char ADMIN[] = " (admin)"; // follows an admin who acts in another's place

struct slice {
    const char *p;
    size_t n;
};

struct writer {
    struct wf_audience *to;
    const struct wf_wording_input *in;
    struct wf_buf *out;
    int steps, nesting;
    const char *actor; // the current display name of the event's actor, or NULL
    bool any_name;     // the actor had another name then, which may contain any punctuation
};

static struct slice slice_of(const char *s)
{
    return (struct slice){s, strlen(s)};
}

static bool equals(struct slice s, const char *text)
{
    return strlen(text) == s.n && (s.n == 0 || memcmp(s.p, text, s.n) == 0);
}

// False if the text does not fit.
static bool copy(char *out, size_t size, struct slice s)
{
    return (size_t)snprintf(out, size, "%.*s", (int)s.n, s.p) < size;
}

// Returns the length of the actor's current name if s begins with it, or else 0.
static size_t known_length(const struct writer *w, struct slice s)
{
    size_t n = w->actor ? strlen(w->actor) : 0;
    return n > 0 && n < s.n && memcmp(s.p, w->actor, n) == 0 && strchr(" :", s.p[n]) ? n : 0;
}

// Outside that name, quoted text follows one of these signs, so the search for the sentence's verb ends there.
static size_t actor_length_max(const struct writer *w, struct slice s)
{
    if (w->any_name)
        return MIN(s.n, WF_NAME_MAX + strlen(ADMIN));
    size_t n = known_length(w, s);
    while (n < s.n && !strchr(":\"(", s.p[n]))
        n++;
    size_t marked = n - (n > 0) + strlen(ADMIN);
    return n > 0 && marked <= s.n && memcmp(s.p + n - 1, ADMIN, strlen(ADMIN)) == 0 ? marked : n;
}

// NOLINTBEGIN(misc-no-recursion): bounded by CAPTURES and NESTING_MAX

// --- reading a stored sentence -------------------------------------------------------------------

// Each wildcard takes as little as it can.
static bool match(struct writer *w, const char *format, struct slice s, struct slice *captures,
                  int next)
{
    for (; *format && !strchr("$*@", *format); format++, s.p++, s.n--)
        if (s.n == 0 || *s.p != *format)
            return false;
    if (!*format)
        return s.n == 0;
    int own = *format == '@' ? 0 : next++;
    size_t max = s.n;
    WF_ASSERT(own < CAPTURES);
    const char *space = *format == '$' ? memchr(s.p, ' ', s.n) : NULL;
    if (space)
        max = (size_t)(space - s.p);
    if (*format == '@')
        max = actor_length_max(w, s);
    for (size_t n = !format[1] ? s.n : *format == '@' ? known_length(w, s) : 0; n <= max; n++) {
        if (n < s.n && s.p[n] != format[1])
            continue;
        if (--w->steps < 0)
            return false;
        captures[own] = (struct slice){s.p, n};
        if (match(w, format + 1, (struct slice){s.p + n, s.n - n}, captures, next))
            return true;
    }
    return false;
}

// --- filters -------------------------------------------------------------------------------------

static bool apply(struct writer *w, const struct wf_phrase *phrases, struct slice stored);

// Returns the kind of resource that a filter names, or NULL.
static const char *kind_of(struct slice filter)
{
#define KIND(Kind, Kinds, kind, ...) #kind,
    static const char *const kinds[] = {"user", "integration", WF_KINDS(KIND, )};
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
        if (equals(filter, kinds[i]))
            return kinds[i];
    return NULL;
}

// Without a display name, the ID stays as it is. If `needed`, nothing is written and the result is false.
static bool put_name(struct writer *w, const char *kind, struct slice value, bool needed)
{
    const struct wf_audience *to = w->to;
    char id[WF_USER_NAME_MAX + 1];
    const char *shown = NULL;
    bool fits = copy(id, sizeof id, value), is_user = strcmp(kind, "user") == 0;
    if (fits && is_user && to->display_name)
        shown = to->display_name(to->ctx, id);
    else if (fits && !is_user && to->resource_name)
        shown = to->resource_name(to->ctx, kind, id);
    if (needed && (!shown || equals(value, shown)))
        return false;
    value = shown ? slice_of(shown) : value;
    wf_buf_append(w->out, value.p, value.n);
    return true;
}

static const struct wf_phrase *list_named(const struct wf_phrase_list *list, struct slice name)
{
    while (list->name && !equals(name, list->name))
        list++;
    return list->phrases;
}

// Turns "2026-12-30T13:05:00Z" into "2026-12-30 14:05 CET".
static void put_time(struct writer *w, struct slice rfc3339)
{
    char text[WF_RFC3339_SIZE];
    wf_unix_ms at;
    if (!copy(text, sizeof text, rfc3339) || wf_rfc3339_parse(text, &at) != WF_OK) {
        wf_buf_append(w->out, rfc3339.p, rfc3339.n);
        return;
    }
    struct wf_zoned_time t = wf_time_in_zone(&w->to->zone, at);
    wf_rfc3339(t.shifted, text);
    wf_buf_printf(w->out, "%.10s %.*s %s", text, t.shifted / 1000 % 60 ? 8 : 5,
                  text + sizeof "2026-12-30", t.abbreviation);
    w->to->has_time = true;
}

// Turns it into "30 Dec", "14:05 CET" or "Wed 30 Dec, 14:05 CET".
static void put_day(struct writer *w, struct slice rfc3339, enum wf_time_style style)
{
    char text[WF_RFC3339_SIZE];
    wf_unix_ms at;
    const char *day = copy(text, sizeof text, rfc3339) && wf_rfc3339_parse(text, &at) == WF_OK
                          ? wf_describe_time(w->to, at, style)
                          : NULL;
    struct slice shown = day ? slice_of(day) : rfc3339;
    wf_buf_append(w->out, shown.p, shown.n);
}

static bool put_filtered(struct writer *w, struct slice value, struct slice filter)
{
    bool needed = filter.n > 0 && filter.p[filter.n - 1] == '!';
    const char *kind = kind_of((struct slice){filter.p, filter.n - needed});
    if (kind)
        return put_name(w, kind, value, needed);
    if (filter.n == 0) {
        wf_buf_append(w->out, value.p, value.n);
    } else if (equals(filter, "time")) {
        put_time(w, value);
    } else if (equals(filter, "day") || equals(filter, "moment") || equals(filter, "clock")) {
        put_day(w, value,
                equals(filter, "day")     ? WF_TIME_DAY
                : equals(filter, "clock") ? WF_TIME_CLOCK
                                          : WF_TIME_FULL);
    } else if (equals(filter, "reason")) {
        const char *sentence = wf_arena_copy(w->to->arena, value.p, value.n);
        if (!sentence)
            return false;
        wf_buf_puts(w->out, wf_describe_reason(w->to, sentence));
    } else if (equals(filter, "lower")) {
        for (const char *c = value.p; c < value.p + value.n; c++)
            wf_buf_putc(w->out, (char)(*c >= 'A' && *c <= 'Z' ? *c - 'A' + 'a' : *c));
    } else {
        const struct wf_phrase *list = list_named(wf_resource_phrase_lists, filter);
        if (!list)
            list = list_named(wf_phrase_lists, filter);
        WF_ASSERT(list);
        if (!apply(w, list, value))
            wf_buf_append(w->out, value.p, value.n);
    }
    return true;
}

// --- values --------------------------------------------------------------------------------------

const char *wf_actor_name(struct wf_audience *to, const Wf__Event *e)
{
    const Wf__Actor *a = e ? e->actor : NULL;
    if (!a || a->kind == WF__ACTOR_KIND__NODE || a->role == WF__ROLE__INGEST || !to->display_name)
        return NULL;
    return to->display_name(to->ctx, a->name);
}

// The stored name stands in for somebody who has left, and for what is not a person.
static bool put_actor(struct writer *w, struct slice stored)
{
    static const struct wf_phrase others[] = {
        {"Its source", "The integration"}, {"The time-out", "The idle timeout"}, {0}};
    const Wf__Event *e = w->in->event;
    const char *name = wf_actor_name(w->to, e);
    if (!name) {
        if (stored.n > 0 && !apply(w, others, stored))
            wf_buf_append(w->out, stored.p, stored.n);
        return stored.n > 0;
    }
    wf_buf_puts(w->out, name);
    size_t known = known_length(w, slice_of(e->text));
    size_t subject_len = stored.n > 0 ? stored.n : known + strcspn(e->text + known, ":\"");
    if (e->actor->role == WF__ROLE__ADMIN && !strstr(name, ADMIN) &&
        memmem(e->text, subject_len, ADMIN, strlen(ADMIN)))
        wf_buf_puts(w->out, ADMIN);
    return true;
}

// Returns a field as text, which may be in buffer. "" if it is not set; a count of 0 is "0".
// index selects a value of a repeated string field.
static const char *field_text(const struct writer *w, struct slice path, size_t index,
                              char buffer[WF_RFC3339_SIZE])
{
    bool of_event = *path.p == '/';
    const ProtobufCMessage *m = of_event ? &w->in->event->base : w->in->subject;
    char names[64], *rest = names + of_event;
    bool fits = copy(names, sizeof names, path);
    WF_ASSERT(fits);
    const char *name = strsep(&rest, ".");
    for (; m && rest; name = strsep(&rest, "."))
        m = wf_field_message(m, name);
    const ProtobufCFieldDescriptor *f =
        m ? protobuf_c_message_descriptor_get_field_by_name(m->descriptor, name) : NULL;
    if (!f)
        return "";
    const void *value = (const char *)m + f->offset;
    if (f->label == PROTOBUF_C_LABEL_REPEATED) {
        WF_ASSERT(f->type == PROTOBUF_C_TYPE_STRING);
        size_t n = *(const size_t *)((const char *)m + f->quantifier_offset);
        return index < n ? (*(const char *const *const *)value)[index] : "";
    }
    if (index > 0)
        return "";
    if (f->type == PROTOBUF_C_TYPE_UINT32 || f->type == PROTOBUF_C_TYPE_UINT64) {
        snprintf(buffer, WF_RFC3339_SIZE, "%" PRIu64,
                 f->type == PROTOBUF_C_TYPE_UINT32 ? *(const uint32_t *)value
                                                   : *(const uint64_t *)value);
        return buffer;
    }
    if (!wf_field_is_set(f, m))
        return "";
    if (f->type == PROTOBUF_C_TYPE_STRING)
        return *(const char *const *)value;
    if (f->type == PROTOBUF_C_TYPE_INT32) {
        snprintf(buffer, WF_RFC3339_SIZE, "%" PRId32, *(const int32_t *)value);
        return buffer;
    }
    if (f->type == PROTOBUF_C_TYPE_ENUM)
        return wf_enum_name(f->descriptor, *(const int *)value);
    if (f->descriptor == &google__protobuf__timestamp__descriptor)
        return wf_rfc3339(wf_timestamp_ms(*(const void *const *)value), buffer);
    return "true";
}

// The subject is the resource as it was at the event, so a deleted resource keeps its name.
static bool put_resource(struct writer *w)
{
    const ProtobufCMessage *subject = w->in->subject;
    const char *shown = subject ? wf_field_text(subject, "display_name") : "";
    const char *id = subject ? wf_field_text(subject, "name") : "";
    if (*shown || !*id) {
        wf_buf_puts(w->out, shown);
        return *shown;
    }
    const ProtobufCFieldDescriptor *kind = protobuf_c_message_descriptor_get_field(
        &wf__config_changed__descriptor, w->in->event->config->thing_case);
    return put_name(w, kind->name, slice_of(id), false);
}

static bool put_days(struct writer *w)
{
    const Wf__MessageFacts *f = (const void *)w->in->subject;
    const char *days =
        wf_describe_days(w->to, wf_timestamp_ms(f->starts_at), wf_timestamp_ms(f->ends_at));
    wf_buf_puts(w->out, days ? days : "");
    return days != NULL;
}

static bool put_shifts(struct writer *w, bool other)
{
    const Wf__MessageFacts *f = (const void *)w->in->subject;
    const Wf__ShiftSeries *series = other ? f->other_shifts : f->shifts;
    const char *text = series ? wf_describe_shifts(w->to, series) : NULL;
    wf_buf_puts(w->out, text ? text : "");
    return text != NULL;
}

// Writes "Ada (step 1, on call in Operations), Bob (…) and 3 more" from a PagerRecord with typed reasons.
static bool put_people(struct writer *w)
{
    const Wf__PagerRecord *r = (const void *)w->in->subject;
    size_t n = MIN(r->n_reasons, r->n_users);

    for (size_t i = 0; i < n; i++) {
        wf_buf_puts(w->out, i > 0 ? ", " : "");
        put_name(w, "user", slice_of(r->users[i]), false);
        wf_buf_printf(w->out, " (%s)", wf_describe_page_reason(w->to, r->reasons[i]));
    }
    if (r->n_users > n)
        wf_buf_printf(w->out, " and %zu more", r->n_users - n);
    return n > 0;
}

// Writes what is between { and }. False if the value is empty, or the condition does not hold.
static bool put_value(struct writer *w, struct slice name, const struct slice *captures)
{
    bool negated = *name.p == '!', condition = negated || *name.p == '?';
    struct slice argument = {"", 0};
    const char *mark = memchr(name.p, condition ? '=' : ':', name.n);
    char buffer[WF_RFC3339_SIZE];
    if (mark)
        argument = (struct slice){mark + 1, (size_t)(name.p + name.n - mark - 1)};
    name =
        (struct slice){name.p + condition, (mark ? (size_t)(mark - name.p) : name.n) - condition};
    if (equals(name, "actor"))
        return put_actor(w, captures[0]);
    if (equals(name, "resource"))
        return put_resource(w);
    if (equals(name, "it") || equals(name, "its")) {
        wf_buf_puts(w->out, w->in->name ? w->in->name : "it");
        wf_buf_puts(w->out, equals(name, "it") ? "" : w->in->name ? "’s" : "s");
        return true;
    }
    if (equals(name, "days"))
        return put_days(w);
    if (!condition && (equals(name, "shifts") || equals(name, "other_shifts")))
        return put_shifts(w, *name.p == 'o');
    if (equals(name, "people"))
        return put_people(w);
    if (equals(name, "to_person"))
        return (w->to->medium == WF_MEDIUM_PERSON) != negated;
    bool captured = *name.p >= '1' && *name.p < '0' + CAPTURES;
    struct slice value =
        captured ? captures[*name.p - '0'] : slice_of(field_text(w, name, 0, buffer));
    if (value.n == 0)
        return negated;
    if (condition)
        return negated !=
               (!mark || (value.n == argument.n && memcmp(value.p, argument.p, value.n) == 0));
    size_t whole = value.n;
    if (w->in->event && !captured && whole > WF_FIELD_SHOWN)
        value.n = wf_utf8_valid_prefix(value.p, WF_FIELD_SHOWN);
    if (!put_filtered(w, value, argument))
        return false;
    wf_buf_puts(w->out, value.n < whole ? "…" : "");
    for (size_t i = 1; !captured && (value = slice_of(field_text(w, name, i, buffer))).n > 0; i++) {
        wf_buf_puts(w->out, ", ");
        put_filtered(w, value, argument);
    }
    return true;
}

// Writes a template, or nothing if one of its values is empty.
static bool expand(struct writer *w, struct slice shown, const struct slice *captures)
{
    size_t start = w->out->len;
    for (const char *p = shown.p; p < shown.p + shown.n; p++) {
        if (*p != '{' && *p != '<') {
            wf_buf_putc(w->out, *p);
            continue;
        }
        const char *end = strchr(p, *p == '{' ? '}' : '>');
        WF_ASSERT(end);
        struct slice inside = {p + 1, (size_t)(end - p - 1)};
        if (*p == '<') {
            expand(w, inside, captures);
        } else if (!put_value(w, inside, captures)) {
            w->out->len = start;
            return false;
        }
        p = end;
    }
    return true;
}

static bool apply(struct writer *w, const struct wf_phrase *phrases, struct slice stored)
{
    bool done = false;
    w->nesting++;
    for (const struct wf_phrase *p = phrases; p->shown && !done && w->nesting < NESTING_MAX; p++) {
        struct slice captures[CAPTURES] = {{0}};
        done = (!p->stored || match(w, p->stored, stored, captures, 1)) &&
               expand(w, slice_of(p->shown), captures);
    }
    w->nesting--;
    return done;
}

// NOLINTEND(misc-no-recursion)

const char *wf_phrases_apply(struct wf_audience *to, const struct wf_phrase *phrases,
                             const struct wf_wording_input *in)
{
    WF_SCOPED_BUF(out, SENTENCE_MAX);
    struct writer w = {.to = to, .in = in, .out = &out, .steps = MATCH_STEPS};
    const Wf__Actor *actor = in->event ? in->event->actor : NULL;
    const char *name = wf_actor_name(to, in->event);

    if (!phrases)
        return NULL;
    w.actor = name ? wf_arena_copy(to->arena, name, strlen(name)) : NULL;
    bool done = apply(&w, phrases, slice_of(in->stored));
    // Unless a verb follows today's name, the user may have been renamed or removed since.
    size_t n = known_length(&w, slice_of(in->stored));
    bool same_name = n > 0 && in->stored[n + 1] >= 'a' && in->stored[n + 1] <= 'z';
    if (!done && !same_name && actor && actor->kind != WF__ACTOR_KIND__NODE &&
        actor->role != WF__ROLE__INGEST) {
        w.any_name = true;
        done = apply(&w, phrases, slice_of(in->stored));
    }
    return done && !out.failed && w.steps >= 0 ? wf_arena_copy(to->arena, out.data, out.len) : NULL;
}

const char *wf_phrases_reword(struct wf_audience *to, const struct wf_phrase *phrases,
                              const char *stored)
{
    const char *text = wf_phrases_apply(to, phrases, &(struct wf_wording_input){.stored = stored});
    return text ? text : stored;
}
