// SPDX-License-Identifier: Apache-2.0
#include <stdarg.h>
#include <string.h>
#include <yaml.h>

#include "base/hash.h"
#include "base/limits/state.h"
#include "base/text/utf8.h"
#include "base/text/value.h"
#include "base/text/weekly.h"
#include "base/text/yaml_error.h"
#include "config/code/defaults.h"
#include "config/code/runbook_files.h"
#include "config/code/setup.h"
#include "config/code/yaml_limits.h"
#include "domain/pager/normalize.h"
#include "proto/fields.h"
#include "proto/names.h"
#include "proto/time.h"
#include "proto/traits.h"
#include "net/rpc/json_time.h"

struct reading {
    struct wf_setup *s;
    struct wf_arena *a;
    const char *file;
    yaml_document_t doc;
    struct wf_spot **spots;                 // where the next one of this item goes
    const ProtobufCMessageDescriptor *type; // of the one message that the file has; NULL: sections
    void *message;
};

static unsigned line_of(const yaml_node_t *n)
{
    return (unsigned)n->start_mark.line + 1;
}

__attribute__((format(printf, 3, 4))) static bool fault(struct reading *r, unsigned line,
                                                        const char *fmt, ...)
{
    va_list ap;
    va_start(ap, fmt);
    g_autofree char *text = g_strdup_vprintf(fmt, ap);
    va_end(ap);
    g_ptr_array_add(r->s->remarks, g_strdup_printf("%s:%u: %s", r->file, line, text));
    r->s->values += (WF_CODE_VALUES_MAX + r->s->bytes) / 1000; // nobody reads more faults
    return false;
}

static const char *text_of(const yaml_node_t *n)
{
    return n->type == YAML_SCALAR_NODE ? (const char *)n->data.scalar.value : "";
}

// Returns NULL once too much was read. Aliases can multiply a small file.
static yaml_node_t *node_at(struct reading *r, int index)
{
    yaml_node_t *n = yaml_document_get_node(&r->doc, index);
    if (r->s->values > WF_CODE_VALUES_MAX + r->s->bytes)
        return NULL;
    r->s->values += 1 + strlen(text_of(n)) / 64;
    if (r->s->values > WF_CODE_VALUES_MAX + r->s->bytes)
        fault(r, line_of(n), "the files have more than %d values", WF_CODE_VALUES_MAX);
    return n;
}

static bool is_null(const yaml_node_t *n)
{
    const char *t = text_of(n);
    return n->type == YAML_SCALAR_NODE && n->data.scalar.style == YAML_PLAIN_SCALAR_STYLE &&
           (!*t || strcmp(t, "~") == 0 || strcmp(t, "null") == 0);
}

static void note_spot(struct reading *r, const char *path, const yaml_node_t *n)
{
    struct wf_spot *spot = *r->spots = wf_arena_alloc(r->a, sizeof *spot);
    *spot = (struct wf_spot){path, wf_arena_text(r->a, text_of(n)), line_of(n), NULL};
    r->spots = &spot->next;
}

// --- single values: each function returns NULL, or what the value should be ------------------------

static const char *read_duration(struct wf_arena *a, const char *text, void **at)
{
    Google__Protobuf__Duration *d = *at =
        wf_arena_message(a, &google__protobuf__duration__descriptor);
    struct wf_json_time t;
    if (wf_json_duration_parse(text, &t) != WF_OK)
        return "a time such as 90s, 10m, 8h or 30d";
    d->seconds = t.seconds;
    d->nanos = t.nanos;
    return NULL;
}

static const char *read_time(struct wf_arena *a, const char *text, void **at)
{
    struct wf_datetime t;
    if (!wf_parse_datetime(text, &t))
        return "a time such as 2026-12-24T18:00:00Z, on a date that exists";
    if (!t.has_offset) // a file must mean the same on every machine
        return "a time with Z or a UTC offset, such as 2026-12-24T18:00+01:00";
    *at = wf_arena_time(a, t.local_ms - t.offset_ms);
    return NULL;
}

static const char *read_enum(struct wf_arena *a, const ProtobufCEnumDescriptor *e, const char *text,
                             int *at)
{
    const char *all = "one of";
    if ((*at = wf_parse_enum(e, text)) >= 0)
        return NULL;
    for (unsigned i = 1; i < e->n_values; i++) {
        g_autofree char *name = g_ascii_strdown(wf_enum_name(e, e->values[i].value), -1);
        all = wf_arena_printf(a, "%s%s %s", all, i > 1 ? "," : "", name);
    }
    return all;
}

static const char *read_number(const ProtobufCFieldDescriptor *f, const char *text, void *at)
{
    bool wide = wf_field_width(f) == 8;
    bool is_signed = f->type <= PROTOBUF_C_TYPE_SFIXED64, negative = is_signed && *text == '-';
    uint64_t u, max = ((wide ? UINT64_MAX : UINT32_MAX) >> is_signed) + negative;
    if (!wf_parse_uint(text + (negative || *text == '+'), max, &u))
        return is_signed ? "a whole number" : "a whole number from 0 on";
    u = negative ? 0 - u : u;
    if (wide)
        *(uint64_t *)at = u;
    else
        *(uint32_t *)at = (uint32_t)u;
    return NULL;
}

static const char *read_scalar(struct wf_arena *a, const ProtobufCFieldDescriptor *f,
                               const char *text, void *at)
{
    ProtobufCBinaryData *bytes;
    bool flag;
    switch (f->type) {
    case PROTOBUF_C_TYPE_STRING:
        *(const char **)at = wf_arena_text(a, text);
        return NULL;
    case PROTOBUF_C_TYPE_BOOL:
        if (!wf_parse_bool(text, &flag))
            return "true or false";
        *(protobuf_c_boolean *)at = flag;
        return NULL;
    case PROTOBUF_C_TYPE_ENUM:
        return read_enum(a, f->descriptor, text, at);
    case PROTOBUF_C_TYPE_BYTES:
        bytes = at;
        bytes->len = strlen(text) / 2;
        bytes->data = wf_arena_alloc(a, bytes->len + 1);
        return wf_unhex(text, bytes->data, bytes->len) == WF_OK ? NULL : "hexadecimal digits";
    case PROTOBUF_C_TYPE_MESSAGE:
        if (f->label != PROTOBUF_C_LABEL_REPEATED && !(f->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) &&
            strcmp(text, WF_NO_VALUE) == 0)
            return NULL;
        return f->descriptor == &google__protobuf__duration__descriptor ? read_duration(a, text, at)
                                                                        : read_time(a, text, at);
    default: // the state has no floating point
        return read_number(f, text, at);
    }
}

// --- messages --------------------------------------------------------------------------------------

static void *read_message(struct reading *r, const ProtobufCMessageDescriptor *d, yaml_node_t *n,
                          const char *path);

static void read_value(struct reading *r, const ProtobufCFieldDescriptor *f, yaml_node_t *n,
                       const char *path, void *at)
{
    const char *wanted;
    note_spot(r, path, n);
    if (f->type == PROTOBUF_C_TYPE_MESSAGE &&
        f->descriptor != &google__protobuf__duration__descriptor &&
        f->descriptor != &google__protobuf__timestamp__descriptor)
        *(void **)at = read_message(r, f->descriptor, n, wf_arena_printf(r->a, "%s.", path));
    else if (n->type != YAML_SCALAR_NODE)
        fault(r, line_of(n), "%s takes a single value", path);
    else if (!wf_utf8_valid(text_of(n), n->data.scalar.length))
        fault(r, line_of(n), "%s has a NUL, or is no UTF-8", path);
    else if ((wanted = read_scalar(r->a, f, text_of(n), at)))
        fault(r, line_of(n), "%s is \"%.60s\", and must be %s", path, text_of(n), wanted);
}

static Wf__Hours *new_hours(struct wf_arena *a, const struct wf_daily_window *w)
{
    Wf__Hours *h = wf_arena_message(a, &wf__hours__descriptor);
    h->starts = wf_arena_text(a, w->starts);
    h->ends = wf_arena_text(a, w->ends);
    h->weekdays = wf_arena_calloc(a, WF_WEEK_DAYS, sizeof *h->weekdays);
    for (; h->n_weekdays < w->n_days; h->n_weekdays++)
        h->weekdays[h->n_weekdays] = (Wf__Weekday)w->days[h->n_weekdays];
    return h;
}

// True if one text such as "mon-fri" can stand for several items of the list, at most WF_WEEK_DAYS.
static bool has_ranges(const ProtobufCFieldDescriptor *f)
{
    return f->descriptor == &wf__hours__descriptor || f->descriptor == &wf__weekday__descriptor;
}

// Returns the number of items that it has stored.
static size_t read_list_item(struct reading *r, const ProtobufCFieldDescriptor *f, yaml_node_t *n,
                             const char *path, void *at)
{
    struct wf_daily_window w[WF_WINDOWS_MAX];
    if (f->descriptor == &wf__weekday__descriptor && wf_parse_weekdays(text_of(n), w)) {
        memcpy(at, w->days, w->n_days * sizeof *w->days);
        return w->n_days;
    }
    if (f->descriptor != &wf__hours__descriptor || n->type != YAML_SCALAR_NODE) {
        read_value(r, f, n, path, at);
        return 1;
    }
    size_t count = wf_parse_weekly(text_of(n), w);
    if (count == 0)
        fault(r, line_of(n), "%s is \"%.60s\", and must be hours such as " WF_WEEKLY_EXAMPLES, path,
              text_of(n));
    for (size_t i = 0; i < count; i++)
        ((Wf__Hours **)at)[i] = new_hours(r->a, &w[i]);
    return count;
}

// YAML splits [sat,sun 09:00-17:00] at the comma, which would make Saturday a whole day.
static bool is_split_hours(const yaml_node_t *list, const yaml_node_t *item)
{
    struct wf_daily_window days;
    return list->data.sequence.style == YAML_FLOW_SEQUENCE_STYLE &&
           wf_parse_weekdays(text_of(item), &days) &&
           item->data.scalar.style == YAML_PLAIN_SCALAR_STYLE;
}

static void read_list(struct reading *r, const ProtobufCFieldDescriptor *f, yaml_node_t *n,
                      const char *path, char *m)
{
    bool single = has_ranges(f) && n->type == YAML_SCALAR_NODE;
    if (n->type != YAML_SEQUENCE_NODE && !single) {
        fault(r, line_of(n), "%s takes a list: [a, b]", path);
        return;
    }
    size_t count = single ? 1 : (size_t)(n->data.sequence.items.top - n->data.sequence.items.start);
    size_t width = wf_field_width(f), *used = (size_t *)(m + f->quantifier_offset);
    char *list = *(char **)(m + f->offset) =
        wf_arena_calloc(r->a, count * (has_ranges(f) ? WF_WEEK_DAYS : 1) + 1, width);
    note_spot(r, path, n);
    for (size_t i = 0; i < count; i++) {
        yaml_node_t *item = single ? n : node_at(r, n->data.sequence.items.start[i]);
        if (!item)
            break;
        if (f->descriptor == &wf__hours__descriptor && i + 1 < count && is_split_hours(n, item))
            fault(r, line_of(item), "%s is ambiguous at a comma: put each item in quotes", path);
        *used += read_list_item(r, f, item, wf_arena_printf(r->a, "%s[%zu]", path, *used),
                                list + *used * width);
    }
}

static void read_field(struct reading *r, const ProtobufCFieldDescriptor *f, yaml_node_t *n,
                       const char *path, char *m)
{
    if (is_null(n)) { // "chat_channel: #ops" is a comment
        fault(r, line_of(n), "%s has no value: leave it out, or put the value in quotes", path);
    } else if (f->label == PROTOBUF_C_LABEL_REPEATED) {
        read_list(r, f, n, path, m);
    } else if (f->flags & PROTOBUF_C_FIELD_FLAG_ONEOF && *(uint32_t *)(m + f->quantifier_offset)) {
        fault(r, line_of(n), "%s excludes a field before it", path);
    } else {
        read_value(r, f, n, path, m + f->offset);
        if (f->flags & PROTOBUF_C_FIELD_FLAG_ONEOF)
            *(uint32_t *)(m + f->quantifier_offset) = f->id;
    }
}

static void check_filter(struct reading *r, const ProtobufCFieldDescriptor *f, const yaml_node_t *n,
                         const ProtobufCMessage *m)
{
    bool empty =
        !is_null(n) && !*text_of(n) && n->type != YAML_MAPPING_NODE && !wf_field_is_set(f, m);
    const char *all = empty ? wf_empty_selects(m->descriptor, f->name) : NULL;
    if (all)
        fault(r, line_of(n), "%s is empty: give a value, or leave it out to select %s", f->name,
              all);
}

static const char *fields_of(struct reading *r, const ProtobufCMessageDescriptor *d)
{
    const char *all = "";
    for (unsigned i = 0; i < d->n_fields; i++)
        if (!wf_field_has(d, &d->fields[i], WF_SET_BY_CLUSTER))
            all = wf_arena_printf(r->a, "%s%s%s", all, *all ? ", " : "", d->fields[i].name);
    return d == &wf__runbook__descriptor ? wf_arena_printf(r->a, "%s, " WF_BODY_FILE, all) : all;
}

static void unknown_key(struct reading *r, const ProtobufCMessageDescriptor *d,
                        const yaml_node_t *key)
{
    const char *advice = r->s->advise ? r->s->advise(r->a, d, text_of(key)) : NULL;
    fault(r, line_of(key), "there is no field \"%.60s\"%s %s", text_of(key),
          advice ? ":" : ", only", advice ? advice : fields_of(r, d));
}

// Only notes the name: wf_runbook_files_load() reads the file.
static void read_body_file(struct reading *r, const yaml_node_t *n, bool *seen)
{
    if (*seen)
        fault(r, line_of(n), WF_BODY_FILE " is given twice");
    else if (is_null(n) || !*text_of(n))
        fault(r, line_of(n), WF_BODY_FILE " takes the path of a .md file");
    else
        note_spot(r, WF_BODY_FILE, n);
    *seen = true;
}

// path is "", or ends in a dot. After a fault the message is incomplete.
static void *read_message(struct reading *r, const ProtobufCMessageDescriptor *d, yaml_node_t *n,
                          const char *path)
{
    void *m = wf_arena_message(r->a, d);
    bool *seen = wf_arena_calloc(r->a, d->n_fields + 1, sizeof *seen);
    yaml_node_t *key, *value;
    if (n->type != YAML_MAPPING_NODE) {
        fault(r, line_of(n), "fields belong here: %s", fields_of(r, d));
        return m;
    }
    for (yaml_node_pair_t *p = n->data.mapping.pairs.start; p < n->data.mapping.pairs.top; p++) {
        if (!(key = node_at(r, p->key)) || !(value = node_at(r, p->value)))
            break;
        const ProtobufCFieldDescriptor *f =
            protobuf_c_message_descriptor_get_field_by_name(d, text_of(key));
        if (d == &wf__runbook__descriptor && strcmp(text_of(key), WF_BODY_FILE) == 0) {
            read_body_file(r, value, &seen[d->n_fields]);
        } else if (!f) {
            unknown_key(r, d, key);
        } else if (wf_field_has(d, f, WF_SET_BY_CLUSTER) && !wf_field_has(d, f, WF_IN_FILES)) {
            fault(r, line_of(key), "%s is set by the cluster: leave it out", f->name);
        } else if (seen[f - d->fields]) {
            fault(r, line_of(key), "%s is given twice", f->name);
        } else {
            seen[f - d->fields] = true;
            read_field(r, f, value, wf_arena_printf(r->a, "%s%s", path, f->name), m);
            check_filter(r, f, value, m);
        }
    }
    return m;
}

// --- files -----------------------------------------------------------------------------------------

static void read_item(struct reading *r, const struct wf_section *section, yaml_node_t *n)
{
    struct wf_spot *start = wf_arena_calloc(r->a, 1, sizeof *start);
    unsigned faults = r->s->remarks->len;
    r->spots = &start->next;
    ProtobufCMessage *m = read_message(r, section->type, n, "");
    if (r->s->remarks->len > faults)
        return;
    struct wf_item *item = wf_setup_add(r->s, m);
    if (!*item->name) {
        fault(r, line_of(n), "this %s has no name", section->word);
    } else if (item->m != m) {
        fault(r, line_of(n), "%s %.200s is in %s:%u already", section->word, item->name, item->file,
              item->line);
    } else {
        item->file = r->file;
        item->line = line_of(n);
        item->spots = start->next;
    }
}

static void read_section(struct reading *r, const yaml_node_t *key, yaml_node_t *list)
{
    struct wf_section *section = r->s->sections, *end = section + r->s->n;
    g_autoptr(GString) all = g_string_new("");
    yaml_node_t *n;
    for (; section < end && strcmp(section->name, text_of(key)) != 0; section++)
        g_string_append_printf(all, "%s%s", all->len ? ", " : "", section->name);
    if (section == end) {
        fault(r, line_of(key), "there is no section \"%.60s\", only %s", text_of(key), all->str);
    } else if (section->single) {
        section->given = true;
        read_item(r, section, list);
    } else if (list->type != YAML_SEQUENCE_NODE) {
        fault(r, line_of(key), "%s takes a list: \"- name: ...\", or []", section->name);
    } else {
        section->given = true;
        for (yaml_node_item_t *i = list->data.sequence.items.start;
             i < list->data.sequence.items.top && (n = node_at(r, *i)); i++)
            read_item(r, section, n);
    }
}

// False: the text is at its end.
static bool read_document(struct reading *r)
{
    yaml_node_t *root = yaml_document_get_root_node(&r->doc), *key, *list;
    if (!root || is_null(root))
        return root != NULL;
    if (r->type && r->message)
        return fault(r, line_of(root), "a second document begins here");
    if (r->type)
        return (r->message = read_message(r, r->type, root, "")) != NULL;
    if (root->type != YAML_MAPPING_NODE)
        return fault(r, line_of(root), "a file has sections, such as \"teams:\"");
    for (yaml_node_pair_t *p = root->data.mapping.pairs.start; p < root->data.mapping.pairs.top;
         p++)
        if ((key = node_at(r, p->key)) && (list = node_at(r, p->value)))
            read_section(r, key, list);
    return true;
}

void *wf_setup_read_one(struct wf_setup *s, const char *file, const uint8_t *text, size_t len,
                        const ProtobufCMessageDescriptor *type)
{
    struct reading r = {
        .s = s, .a = &s->arena, .file = wf_arena_text(&s->arena, file), .type = type};
    struct wf_spot *spots;
    r.spots = &spots;
    unsigned line;
    const char *problem = wf_yaml_check_limits(text, len, &line);
    if (problem) {
        fault(&r, line, "%s", problem);
        return NULL;
    }
    yaml_parser_t p;
    bool more = yaml_parser_initialize(&p) && len > 0;
    s->bytes += len;
    if (more)
        yaml_parser_set_input_string(&p, text, len);
    while (more && yaml_parser_load(&p, &r.doc)) {
        more = read_document(&r);
        yaml_document_delete(&r.doc);
    }
    line = (unsigned)p.problem_mark.line + 1;
    for (size_t i = 0; p.error == YAML_READER_ERROR && i < p.problem_offset && i < len; i++)
        line += text[i] == '\n';
    char hint[WF_YAML_HINT_SIZE];
    if (p.error != YAML_NO_ERROR)
        fault(&r, line, "invalid YAML: %s%s", p.problem ? p.problem : "out of memory",
              wf_yaml_hint(text, len, hint));
    yaml_parser_delete(&p);
    return r.message;
}

void wf_setup_read(struct wf_setup *s, const char *file, const uint8_t *text, size_t len)
{
    wf_setup_read_one(s, file, text, len, NULL);
}
