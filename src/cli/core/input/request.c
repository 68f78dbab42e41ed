// SPDX-License-Identifier: Apache-2.0
#include "cli/core/input/request.h"

#include <ctype.h>
#include <glib.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/buf.h"
#include "base/limits.h"
#include "base/text/bom.h"
#include "base/text/utf8.h"
#include "base/text/value.h"
#include "base/text/weekly.h"
#include "base/file_write.h"
#include "cli/core/commands/empty_values.h"
#include "cli/core/input/form.h"
#include "cli/core/input/moment.h"
#include "cli/core/input/zone_scope.h"
#include "google/protobuf/duration.pb-c.h"
#include "google/protobuf/field_mask.pb-c.h"
#include "google/protobuf/timestamp.pb-c.h"
#include "domain/pager/normalize.h"
#include "proto/fields.h"
#include "proto/names.h"
#include "proto/time.h"
#include "watchfire/v1/schedule.pb-c.h"

static void *member(ProtobufCMessage *msg, const ProtobufCFieldDescriptor *f)
{
    return (char *)msg + f->offset;
}

static int no_memory(struct wf_err *err)
{
    return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
}

// --- texts into values ---------------------------------------------------------------------------

static int set_number(void *at, const ProtobufCFieldDescriptor *f, const char *text,
                      struct wf_err *err)
{
    bool wide = wf_field_width(f) == 8;
    bool has_sign = f->type == PROTOBUF_C_TYPE_INT32 || f->type == PROTOBUF_C_TYPE_INT64;
    WF_ASSERT(has_sign || f->type == PROTOBUF_C_TYPE_UINT32 || f->type == PROTOBUF_C_TYPE_UINT64);
    uint64_t n, max = (wide ? UINT64_MAX : UINT32_MAX) >> has_sign;
    bool negative = has_sign && *text == '-';
    if (!wf_parse_uint(text + negative, max, &n))
        return has_sign ? wf_fail(err, WF_INVALID_ARGUMENT,
                                  "\"%s\" is not a whole number such as 2 or -1", text)
                        : wf_fail(err, WF_INVALID_ARGUMENT,
                                  "\"%s\" is not a number from 0 to %" PRIu64, text, max);
    n = negative ? -n : n;
    if (wide)
        *(uint64_t *)at = n;
    else
        *(uint32_t *)at = (uint32_t)n;
    return WF_OK;
}

int wf_cli_duration(const char *text, uint64_t bare, uint64_t max, uint64_t *out,
                    struct wf_err *err)
{
    uint64_t count;
    int64_t ms;
    if (wf_parse_uint(text, UINT32_MAX, &count))
        ms = (int64_t)(count * bare * 1000);
    else if (!wf_parse_duration(text, &ms))
        return wf_fail(err, WF_INVALID_ARGUMENT, "\"%s\" is not a time such as %s", text,
                       bare == 60 ? "45m, 2h or 1d" : "90s, 10m, 8h or 30d");
    if (ms == 0)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "\"%s\" is too short: give a longer time, or omit it", text);
    if (ms % 1000 != 0 || (uint64_t)ms / 1000 > max)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "\"%s\" must be a whole number of seconds, from 1 to %" PRIu64, text, max);
    *out = (uint64_t)ms / 1000;
    return WF_OK;
}

static int enum_value(const ProtobufCEnumDescriptor *e, const char *text, int *out,
                      struct wf_err *err)
{
    *out = wf_parse_enum(e, text);
    if (*out > 0)
        return WF_OK;
    char known[200] = "";
    for (unsigned i = 0; i < e->n_values; i++) {
        size_t used = strlen(known);
        if (e->values[i].value == 0)
            continue; // UNSPECIFIED
        snprintf(known + used, sizeof known - used, "%s%s", used ? ", " : "",
                 wf_enum_name(e, e->values[i].value));
    }
    for (char *p = known; *p; p++)
        *p = *p == '_' ? '-' : (char)tolower((unsigned char)*p);
    return wf_fail(err, WF_INVALID_ARGUMENT, "\"%s\" is not one of: %s", text, known);
}

// --- fields --------------------------------------------------------------------------------------

static int set_string(char **at, const char *text, struct wf_err *err)
{
    char *copy = strdup(text);
    if (!copy)
        return no_memory(err);
    if (*at != (char *)protobuf_c_empty_string)
        free(*at);
    *at = copy;
    return WF_OK;
}

static int set_id(char **at, const char *what, const char *prefix, const char *text,
                  struct wf_err *err)
{
    const char *digits = strncasecmp(text, prefix, 3) == 0 ? text + 3 + (text[3] == '-') : text;
    size_t len = strspn(digits, "0123456789");
    if (len == 0 || len > 19 || digits[len])
        return wf_fail(err, WF_INVALID_ARGUMENT, "\"%s\" is not an %s such as %s-42", text, what,
                       prefix);
    char id[32];
    snprintf(id, sizeof id, "%s-%s", prefix, digits);
    return set_string(at, id, err);
}

static ProtobufCMessage *new_message(const ProtobufCMessageDescriptor *d)
{
    ProtobufCMessage *msg = malloc(d->sizeof_message);
    if (msg)
        protobuf_c_message_init(d, msg);
    return msg;
}

static int seconds_until(const char *text, uint64_t *seconds, struct wf_err *err)
{
    wf_unix_ms now = wf_clock_unix_ms(), end;
    int weekday;
    struct wf_datetime date;
    // A snooze until a day without a time must not wake anybody at midnight.
    g_autofree char *morning = g_strconcat(text, " 09:00", NULL);
    bool only_day = strcasecmp(text, "tomorrow") == 0 || wf_parse_weekday(text, &weekday) ||
                    wf_parse_datetime(morning, &date);
    if (!wf_cli_parse_moment(only_day ? morning : text, now, &end))
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "\"%s\" is not a duration such as 20m or 8h, or a time such as 18:00, "
                       "'tomorrow 9am' or 'mon 9am'",
                       text);
    if (end <= now)
        return wf_fail(err, WF_INVALID_ARGUMENT, "\"%s\" is not in the future", text);
    *seconds = (uint64_t)(end - now + 999) / 1000;
    return WF_OK;
}

static int set_duration(ProtobufCMessage **at, enum wf_cli_kind kind, const char *text,
                        struct wf_err *err)
{
    uint64_t seconds = 0;
    int rc = wf_cli_duration(text, kind == WF_PARAM_MINUTES || kind == WF_PARAM_UNTIL ? 60 : 1,
                             UINT32_MAX, &seconds, err);
    if (rc != WF_OK && kind == WF_PARAM_UNTIL)
        rc = seconds_until(text, &seconds, err);
    if (rc == WF_OK && !*at && !(*at = new_message(&google__protobuf__duration__descriptor)))
        return no_memory(err);
    if (rc == WF_OK)
        ((Google__Protobuf__Duration *)*at)->seconds = (int64_t)seconds;
    return rc;
}

static int set_time(ProtobufCMessage **at, enum wf_cli_kind kind, const char *text,
                    struct wf_err *err)
{
    wf_unix_ms t;
    bool past = kind == WF_PARAM_PAST;
    if (!(past ? wf_cli_parse_past : wf_cli_parse_moment)(text, wf_clock_unix_ms(), &t))
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "\"%s\" is not a time such as 18:00, %s or 2026-12-24T18:00Z%s", text,
                       past ? "\"8h ago\"" : "8h",
                       strpbrk(text, "-/") ? "; the date must exist, and begin with the year" : "");
    if (!*at && !(*at = new_message(&google__protobuf__timestamp__descriptor)))
        return no_memory(err);
    wf_timestamp_init((Google__Protobuf__Timestamp *)*at, t);
    return WF_OK;
}

// Alerts can also wait behind a place hold, for which its incident may stand.
static bool is_place_hold(const char *id)
{
    return strncasecmp(id, "HOLD-", strlen("HOLD-")) == 0 ||
           strncasecmp(id, "INC-", strlen("INC-")) == 0;
}

static int set_upper_case(char **at, const char *text, struct wf_err *err)
{
    g_autofree char *upper = g_ascii_strup(text, -1);

    return set_string(at, upper, err);
}

static int set_scalar(void *at, const ProtobufCFieldDescriptor *f, enum wf_cli_kind kind,
                      const char *text, struct wf_err *err)
{
    switch (f->type) {
    case PROTOBUF_C_TYPE_STRING:
        if (kind == WF_PARAM_ALERT && strcmp(f->name, "behind") == 0 && is_place_hold(text))
            return set_upper_case(at, text, err);
        if (kind == WF_PARAM_ALERT)
            return set_id(at, "alert", "ALT", text, err);
        return kind == WF_PARAM_INCIDENT ? set_id(at, "incident", "INC", text, err)
                                         : set_string(at, text, err);
    case PROTOBUF_C_TYPE_BOOL:
        *(protobuf_c_boolean *)at = strcmp(text, "true") == 0;
        return WF_OK;
    case PROTOBUF_C_TYPE_ENUM:
        if (kind == WF_PARAM_BOOL) { // a switch chooses the enum's first value
            *(int *)at = strcmp(text, "true") == 0;
            return WF_OK;
        }
        return enum_value(f->descriptor, text, at, err);
    case PROTOBUF_C_TYPE_MESSAGE:
        if (kind == WF_PARAM_WHEN || kind == WF_PARAM_PAST)
            return set_time(at, kind, text, err);
        WF_ASSERT(f->descriptor == &google__protobuf__duration__descriptor);
        return set_duration(at, kind, text, err);
    default:
        return set_number(at, f, text, err);
    }
}

// Set the role, and the group if there is one: "ic", "ops", "ops/database", ...
static int set_role(ProtobufCMessage *msg, const ProtobufCFieldDescriptor *f, const char *text,
                    struct wf_err *err)
{
    static const struct {
        const char *name, *value;
    } names[] = {{"ic", "COMMANDER"}, {"ops", "OPS_LEAD"}, {"comms", "COMMUNICATIONS"}};
    size_t len = strcspn(text, "/:");
    char word[32];
    snprintf(word, sizeof word, "%.*s", (int)(len < 31 ? len : 31), text);
    const char *role = word;
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        if (strcasecmp(word, names[i].name) == 0)
            role = names[i].value;
    int value = wf_enum_value(f->descriptor, role);
    if (value <= 0)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "\"%s\" is not one of: ic, ops, ops/GROUP, comms, scribe, liaison", text);
    *(int *)member(msg, f) = value;
    if (!text[len])
        return WF_OK;
    return wf_cli_request_set(msg, "group", WF_PARAM_STRING, text + len + 1, err);
}

// Adds a zeroed item to the list f and returns its place, or NULL if memory runs out.
static void *append(ProtobufCMessage *msg, const ProtobufCFieldDescriptor *f)
{
    size_t *n = (size_t *)((char *)msg + f->quantifier_offset), width = wf_field_width(f);
    char **list = member(msg, f), *grown = realloc(*list, (*n + 1) * width);
    if (!grown)
        return NULL;
    *list = grown;
    return memset(grown + (*n)++ * width, 0, width);
}

// Returns the place of the first message of the list f. An empty list gets one.
static ProtobufCMessage **first(ProtobufCMessage *msg, const ProtobufCFieldDescriptor *f)
{
    return wf_field_is_set(f, msg) ? *(void **)member(msg, f) : append(msg, f);
}

// f: a list of weekdays.
static int append_days(ProtobufCMessage *msg, const ProtobufCFieldDescriptor *f,
                       const struct wf_daily_window *w, struct wf_err *err)
{
    for (size_t i = 0; i < w->n_days; i++) {
        int *day = append(msg, f);
        if (!day)
            return no_memory(err);
        *day = w->days[i];
    }
    return WF_OK;
}

// A span of several days becomes several items.
static int append_hours(ProtobufCMessage *msg, const ProtobufCFieldDescriptor *f, const char *text,
                        struct wf_err *err)
{
    const ProtobufCFieldDescriptor *weekdays =
        protobuf_c_message_descriptor_get_field_by_name(f->descriptor, "weekdays");
    struct wf_daily_window windows[WF_WINDOWS_MAX];
    size_t n = wf_parse_weekly(text, windows);
    if (n == 0)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "\"%s\" is invalid or ambiguous: write hours like " WF_WEEKLY_EXAMPLES,
                       text);
    for (const struct wf_daily_window *w = windows; w < windows + n; w++) {
        ProtobufCMessage **at = append(msg, f);
        if (!at || !(*at = new_message(f->descriptor)) ||
            append_days(*at, weekdays, w, err) != WF_OK ||
            set_string(wf_field_at(*at, "starts"), w->starts, err) != WF_OK ||
            set_string(wf_field_at(*at, "ends"), w->ends, err) != WF_OK)
            return no_memory(err);
    }
    return WF_OK;
}

// Sets a rotation's unit and length from "2 weeks" or "12h".
static int set_shift_length(Wf__Layer *layer, const char *text, struct wf_err *err)
{
    char *word;
    unsigned long length = strtoul(text, &word, 10);
    int unit = wf_parse_enum(&wf__turn_unit__descriptor, word);
    if (unit <= 0 || length == 0 || length > UINT32_MAX)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "\"%s\" must be a whole number of hours, days, weeks or months", text);
    layer->unit = (Wf__TurnUnit)unit;
    layer->length = (uint32_t)length;
    return WF_OK;
}

static char *trim(char *text)
{
    for (size_t n = strlen(text); n > 0 && isspace((unsigned char)text[n - 1]);)
        text[--n] = '\0';
    return text + strspn(text, " \t");
}

// Append one value, or several with commas between them.
static int append_list(ProtobufCMessage *msg, const ProtobufCFieldDescriptor *f,
                       enum wf_cli_kind kind, const char *text, struct wf_err *err)
{
    struct wf_daily_window days;
    if (f->descriptor == &wf__weekday__descriptor && wf_parse_weekdays(text, &days))
        return append_days(msg, f, &days, err);
    char *copy = strdup(text), *rest = copy;
    int rc = copy ? WF_OK : no_memory(err);
    for (char *item; rc == WF_OK && (item = strsep(&rest, ","));) {
        item = trim(item);
        if (!*item)
            continue;
        if (msg->descriptor == &wf__layer__descriptor && strcmp(item, "-") == 0)
            *item = '\0'; // an empty turn
        void *at = append(msg, f);
        rc = at ? set_scalar(at, f, kind == WF_PARAM_ALERT ? kind : WF_PARAM_STRING, item, err)
                : no_memory(err);
    }
    free(copy);
    return rc;
}

static int append_form(ProtobufCMessage *msg, const ProtobufCFieldDescriptor *f, const char *text,
                       struct wf_err *err)
{
    if (f->descriptor == &wf__hours__descriptor)
        return append_hours(msg, f, text, err);
    ProtobufCMessage **at = append(msg, f);
    if (at && f->type == PROTOBUF_C_TYPE_STRING) // as it is, with its commas
        return set_string((char **)at, text, err);
    if (!at || !(*at = new_message(f->descriptor)))
        return no_memory(err);
    return wf_cli_form_read(*at, text, err);
}

int wf_cli_request_set(ProtobufCMessage *msg, const char *path, enum wf_cli_kind kind,
                       const char *text, struct wf_err *err)
{
    char name[64];
    size_t len = strcspn(path, ".");
    WF_ASSERT(len < sizeof name);
    memcpy(name, path, len);
    name[len] = '\0';
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field_by_name(msg->descriptor, name);
    WF_ASSERT(f); // otherwise the command table is wrong
    if (path[len] == '.') {
        ProtobufCMessage **sub =
            f->label == PROTOBUF_C_LABEL_REPEATED ? first(msg, f) : member(msg, f);
        if (!sub || (!*sub && !(*sub = new_message(f->descriptor))))
            return no_memory(err);
        return wf_cli_request_set(*sub, path + len + 1, kind, text, err);
    }
    if (!wf_utf8_valid(text, strlen(text)))
        return wf_fail(err, WF_INVALID_ARGUMENT, "the text is not UTF-8");
    if (f->label == PROTOBUF_C_LABEL_REPEATED)
        return kind == WF_PARAM_FORM ? append_form(msg, f, text, err)
                                     : append_list(msg, f, kind, text, err);
    if (msg->descriptor == &wf__layer__descriptor && f->descriptor == &wf__turn_unit__descriptor &&
        isdigit((unsigned char)*text))
        return set_shift_length((Wf__Layer *)msg, text, err);
    return kind == WF_PARAM_ROLE ? set_role(msg, f, text, err)
                                 : set_scalar(member(msg, f), f, kind, text, err);
}

// --- the whole request ---------------------------------------------------------------------------

// Add a field that was given to the update_mask, if the request has one: "task.owner" becomes
// "owner", "schedule.layers.users" "layers".
static int put_mask(ProtobufCMessage *msg, const char *path, struct wf_err *err)
{
    const char *dot = strchr(path, '.');
    if (!dot || strncmp(path, "update_mask.", 12) == 0 ||
        !protobuf_c_message_descriptor_get_field_by_name(msg->descriptor, "update_mask"))
        return WF_OK;
    const ProtobufCMessage *mask = wf_field_message(msg, "update_mask");
    const Google__Protobuf__FieldMask *m = (const void *)mask;
    char field[64];
    snprintf(field, sizeof field, "%.*s", (int)strcspn(dot + 1, "."), dot + 1);
    for (size_t i = 0; m && i < m->n_paths; i++)
        if (strcmp(m->paths[i], field) == 0)
            return WF_OK; // a list, given item by item
    return wf_cli_request_set(msg, "update_mask.paths", WF_PARAM_STRING, field, err);
}

static bool is_clearing_word(const ProtobufCMessage *msg, const struct wf_cli_param *p,
                             const char *text)
{
    const char *none = wf_cli_clearing_words(msg->descriptor, p);
    g_auto(GStrv) words = g_strsplit(none ? none : "", " ", 0);
    return g_strv_contains((const char *const *)words, text);
}

static int set_param(ProtobufCMessage *msg, const struct wf_cli_param *p, const char *text,
                     struct wf_err *err)
{
    bool clears = is_clearing_word(msg, p, text);
    int rc =
        clears ? WF_OK : wf_cli_request_set(msg, p->field, p->kind, p->off ? "false" : text, err);
    return rc == WF_OK && !p->key ? put_mask(msg, p->field, err) : rc;
}

// Set a text from a file or standard input, without the newlines at its end.
static int set_text(ProtobufCMessage *msg, const struct wf_cli_param *p, const char *path, FILE *in,
                    struct wf_err *err)
{
    WF_SCOPED_BUF(text, WF_LONG_COMMAND_MAX);
    int rc = wf_text_file_read(path, in, &text, err);
    while (text.len > 0 && text.data[text.len - 1] == '\n')
        text.len--;
    const char *s = rc == WF_OK ? wf_buf_cstr(&text) : NULL;
    if (rc == WF_OK && (!s || strlen(s) != text.len))
        rc = wf_fail(err, WF_INVALID_ARGUMENT, "the text contains a NUL byte");
    if (rc == WF_OK)
        rc = set_param(msg, p, s, err);
    return rc;
}

static int check_values(const struct wf_cli_param *p, const char *text, struct wf_err *err)
{
    size_t n = strlen(text), len;
    for (const char *v = p->values; v && *v; v += len + strspn(v + len, ", ")) {
        len = strcspn(v, ",");
        if (len == n && strncasecmp(v, text, n) == 0)
            return WF_OK;
    }
    return p->values
               ? wf_fail(err, WF_INVALID_ARGUMENT, "\"%s\" is not one of: %s", text, p->values)
               : WF_OK;
}

// Returns the text of the value. The end of a period whose start is given too, such as --until with
// --from, is converted to a date and time in buffer.
static const char *resolve_end(const struct wf_cli_args *args, const struct wf_cli_value *v,
                               char buffer[WF_RFC3339_SIZE])
{
    const char *field = v->param->field, *suffix = strstr(field, "ends_at"), *from = NULL;
    wf_unix_ms now = wf_clock_unix_ms(), start, end, plain;
    for (size_t i = 0; suffix && v->param->kind == WF_PARAM_WHEN && i < args->n; i++) {
        const char *other = args->values[i].param->field;
        size_t n = (size_t)(suffix - field);
        if (other && strncmp(other, field, n) == 0 && strcmp(other + n, "starts_at") == 0)
            from = args->values[i].text;
    }
    bool moves = from && wf_cli_parse_moment(from, now, &start) &&
                 wf_cli_parse_moment(v->text, now, &plain) &&
                 wf_cli_parse_end(v->text, now, start, &end) && end != plain;
    return moves ? wf_rfc3339(end, buffer) : v->text;
}

// Returns the time zone that the command line gives, or NULL. A layer's comes before its schedule's.
static const char *given_zone(const struct wf_cli_args *args)
{
    const struct wf_cli_value *zone = NULL;
    for (const struct wf_cli_value *v = args->values; v < args->values + args->n; v++)
        if (v->param->field && g_str_has_suffix(v->param->field, "time_zone") && *v->text &&
            strcmp(v->text, "none") != 0 &&
            (!zone || strlen(v->param->field) >= strlen(zone->param->field)))
            zone = v;
    return zone ? zone->text : NULL;
}

// A time is read in the zone that is given beside it.
static int enter_zone(struct wf_zone_scope *scope, const struct wf_cli_args *args,
                      const struct wf_cli_value *v, struct wf_err *err)
{
    bool is_time = v->param->kind == WF_PARAM_WHEN || v->param->kind == WF_PARAM_PAST;
    const char *zone = is_time ? given_zone(args) : NULL;
    if (!zone || wf_zone_scope_enter(scope, zone) || !wf_cli_moment_is_local(v->text))
        return WF_OK;
    return wf_fail(
        err, WF_INVALID_ARGUMENT,
        "cannot read \"%s\", because this machine has no time zone \"%s\": write it like "
        "\"Europe/Prague\", install tzdata, or give the time with an offset",
        v->text, zone);
}

static int set_value(ProtobufCMessage *msg, const struct wf_cli_args *args,
                     const struct wf_cli_value *v, FILE *in, struct wf_err *err)
{
    const struct wf_cli_param *p = v->param;
    char end[WF_RFC3339_SIZE];
    WF_ZONE_SCOPE(scope);
    int rc = check_values(p, v->text, err);
    if (rc == WF_OK)
        rc = enter_zone(&scope, args, v, err);
    if (rc == WF_OK)
        rc = p->kind == WF_PARAM_TEXT && strcmp(v->text, "-") == 0
                 ? set_text(msg, p, "-", in, err)
                 : set_param(msg, p, resolve_end(args, v, end), err);
    return rc == WF_OK ? rc : wf_wrap(err, rc, "%s%s", p->flag ? "--" : "", p->name);
}

// All values that are wrong are told at once, a line each.
static int set_values(ProtobufCMessage *msg, const struct wf_cli_args *args, FILE *in,
                      struct wf_err *err)
{
    struct wf_err first = {0}, next;
    int rc = WF_OK;
    for (size_t i = 0; i < args->n; i++) {
        if (!args->values[i].param->field ||
            set_value(msg, args, &args->values[i], in, &next) == WF_OK)
            continue;
        size_t used = strlen(first.msg);
        if (rc == WF_OK)
            first = next;
        else
            snprintf(first.msg + used, sizeof first.msg - used, "\n%s", next.msg);
        rc = first.code;
    }
    if (rc != WF_OK && err)
        *err = first;
    return rc;
}

static int set_from_file(ProtobufCMessage *msg, const struct wf_cli_args *args, FILE *in,
                         struct wf_err *err)
{
    const char *file = wf_cli_args_get(args, "file");
    for (const struct wf_cli_param *p = args->command->params; file && p->name; p++) {
        if (p->kind != WF_PARAM_TEXT)
            continue;
        if (wf_cli_args_get(args, p->name))
            return wf_fail(err, WF_INVALID_ARGUMENT, "give %s or --file, not both", p->name);
        return set_text(msg, p, file, in, err);
    }
    return WF_OK;
}

// Refuse an Update that names no field. The server would only say that nothing changes.
static int check_change(const ProtobufCMessage *msg, const struct wf_cli_args *args,
                        struct wf_err *err)
{
    char flags[400] = "";
    if (!protobuf_c_message_descriptor_get_field_by_name(msg->descriptor, "update_mask") ||
        wf_field_message(msg, "update_mask") ||
        wf_cli_args_get(args, "now")) // alone, it applies an edit of a schedule that waits
        return WF_OK;
    for (const struct wf_cli_param *p = args->command->params; p->name; p++) {
        size_t used = strlen(flags);
        if (p->flag && p->field && strchr(p->field, '.'))
            snprintf(flags + used, sizeof flags - used, "%s--%s", used ? ", " : "", p->name);
    }
    if (!*flags) // the command makes the change itself, as `runbook edit` does
        return WF_OK;
    return wf_fail(err, WF_INVALID_ARGUMENT, "nothing to change: give %s", flags);
}

int wf_cli_request_build(const struct wf_cli_args *args, FILE *in, ProtobufCMessage **out,
                         struct wf_err *err)
{
    const char *every = wf_cli_args_get(args, "every");
    if (every && isdigit((unsigned char)*every) && wf_cli_args_get(args, "turn"))
        return wf_fail(err, WF_INVALID_ARGUMENT, "--every already has a number: leave out --turn");
    ProtobufCMessage *msg = new_message(wf_cli_request_type(args->command));
    if (!msg)
        return no_memory(err);
    int rc = WF_OK;
    const struct wf_cli_preset *preset = args->command->presets;
    for (; rc == WF_OK && preset && preset->field; preset++) {
        rc = wf_cli_request_set(msg, preset->field, WF_PARAM_STRING, preset->value, err);
        if (rc == WF_OK)
            rc = put_mask(msg, preset->field, err);
    }
    if (rc == WF_OK)
        rc = set_values(msg, args, in, err);
    if (rc == WF_OK)
        rc = set_from_file(msg, args, in, err);
    if (rc == WF_OK)
        rc = check_change(msg, args, err);
    const char *id = wf_cli_args_get(args, "request-id");
    if (rc == WF_OK && id &&
        protobuf_c_message_descriptor_get_field_by_name(msg->descriptor, "request_id"))
        rc = wf_cli_request_set(msg, "request_id", WF_PARAM_STRING, id, err);
    if (rc != WF_OK) {
        protobuf_c_message_free_unpacked(msg, NULL);
        return rc;
    }
    *out = msg;
    return WF_OK;
}
