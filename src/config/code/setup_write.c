// SPDX-License-Identifier: Apache-2.0
#include <inttypes.h>
#include <string.h>

#include "base/text/span.h"
#include "base/text/utf8.h"
#include "config/code/defaults.h"
#include "config/code/runbook_files.h"
#include "config/code/setup.h"
#include "proto/fields.h"
#include "proto/names.h"
#include "proto/time.h"
#include "proto/traits.h"
#include "net/rpc/json_time.h"

enum { LINE_COLUMNS = 72 }; // a longer list has a line for each value, and a diff fits a terminal

struct writing {
    const struct wf_setup *s;
    GString *out;
    bool carried; // also writes the fields with WF_IN_FILES, and zeros that are not the default
};

// True if every reader of YAML takes it for this text.
static bool needs_no_quotes(const char *s)
{
    static const char *const taken[] = {"true", "false", "null", "yes", "no",
                                        "on",   "off",   "y",    "n"};
    for (size_t i = 0; i < G_N_ELEMENTS(taken); i++)
        if (g_ascii_strcasecmp(s, taken[i]) == 0)
            return false;
    for (const char *p = s; *p; p++)
        if (!g_ascii_isalnum(*p) && !strchr(p[1] ? "-_./ " : "-_./", *p))
            return false;
    return g_ascii_isalpha(*s);
}

static void put_text(GString *out, const char *s)
{
    const char *quote = needs_no_quotes(s) ? "" : "\"";
    g_string_append(out, quote);
    for (size_t i = 0, n = strlen(s); i < n;) {
        uint32_t c;
        i += wf_utf8_next(s + i, n - i, &c);
        if (wf_utf8_is_control(c) || c == 0xFEFF || c == 0xFFFE || c == 0xFFFF)
            g_string_append_printf(out, "\\u%04" PRIX32, c);
        else if (c == '"' || c == '\\')
            g_string_append_printf(out, "\\%c", (char)c);
        else
            g_string_append_unichar(out, c);
    }
    g_string_append(out, quote);
}

static void put_duration(GString *out, const Google__Protobuf__Duration *d)
{
    char text[WF_JSON_TIME_SIZE];
    if (d->nanos == 0 && d->seconds > 0)
        g_string_append(out, WF_SPAN_AS(wf_duration_ms(d), WF_SPAN_ONE_UNIT));
    else if (wf_json_duration((struct wf_json_time){d->seconds, d->nanos}, text))
        g_string_append(out, text);
    else // its parts have different signs
        g_string_append_printf(out, "%" PRId64 "s", wf_duration_ms(d) / 1000);
}

static void put_scalar(GString *out, const ProtobufCFieldDescriptor *f, const void *at)
{
    bool wide = wf_field_width(f) == 8;
    char time[WF_RFC3339_SIZE];
    if (f->type == PROTOBUF_C_TYPE_STRING) {
        put_text(out, *(const char *const *)at);
    } else if (f->type == PROTOBUF_C_TYPE_BOOL) {
        g_string_append(out, *(const protobuf_c_boolean *)at ? "true" : "false");
    } else if (f->type == PROTOBUF_C_TYPE_ENUM) {
        for (const char *p = wf_enum_name(f->descriptor, *(const int *)at); *p; p++)
            g_string_append_c(out, g_ascii_tolower(*p));
    } else if (f->type == PROTOBUF_C_TYPE_BYTES) {
        const ProtobufCBinaryData *bytes = at;
        for (size_t i = 0; i < bytes->len; i++)
            g_string_append_printf(out, "%02x", bytes->data[i]);
    } else if (f->type == PROTOBUF_C_TYPE_MESSAGE && !*(void *const *)at) {
        g_string_append(out, WF_NO_VALUE);
    } else if (f->descriptor == &google__protobuf__duration__descriptor) {
        put_duration(out, *(void *const *)at);
    } else if (f->type == PROTOBUF_C_TYPE_MESSAGE) {
        g_string_append(out, wf_rfc3339(wf_timestamp_ms(*(void *const *)at), time));
    } else if (f->type <= PROTOBUF_C_TYPE_SFIXED64) { // the signed types
        g_string_append_printf(out, "%" PRId64, wide ? *(const int64_t *)at : *(const int32_t *)at);
    } else {
        g_string_append_printf(out, "%" PRIu64,
                               wide ? *(const uint64_t *)at : *(const uint32_t *)at);
    }
}

static bool has_fields(const ProtobufCFieldDescriptor *f)
{
    return f->type == PROTOBUF_C_TYPE_MESSAGE &&
           f->descriptor != &google__protobuf__duration__descriptor &&
           f->descriptor != &google__protobuf__timestamp__descriptor;
}

static void put_message(const struct writing *w, const ProtobufCMessage *m, int indent);

static void put_in_list(const struct writing *w, const ProtobufCMessage *m, int indent)
{
    size_t start = w->out->len;
    put_message(w, m, indent + 2);
    w->out->str[start + (size_t)indent] = '-';
}

static void put_scalars(GString *out, const ProtobufCFieldDescriptor *f, const char *list, size_t n,
                        int indent)
{
    size_t start = out->len;
    for (size_t i = 0; i < n; i++)
        put_scalar(g_string_append(out, i ? ", " : " ["), f, list + i * wf_field_width(f));
    g_string_append(out, "]\n");
    if ((size_t)indent + strlen(f->name) + out->len - start <= LINE_COLUMNS)
        return;
    g_string_truncate(out, start);
    for (size_t i = 0; i < n; i++) {
        g_string_append_printf(out, "\n%*s- ", indent + 2, "");
        put_scalar(out, f, list + i * wf_field_width(f));
    }
    g_string_append_c(out, '\n');
}

// True if a literal block gives exactly this text.
static bool fits_block(const char *s)
{
    size_t n = strlen(s);
    for (size_t i = 0; i < n;) {
        uint32_t c;
        i += wf_utf8_next(s + i, n - i, &c);
        if ((wf_utf8_is_control(c) && c != '\n' && c != '\t') || c == 0xFEFF || c == 0xFFFE ||
            c == 0xFFFF)
            return false;
    }
    return n > 0 && !g_ascii_isspace(s[n - 1]);
}

// A runbook keeps its lines, so that a diff shows those that have changed.
static void put_body(const struct writing *w, const Wf__Runbook *r, int indent)
{
    if (w->s->body_files) {
        g_autofree char *path = g_strconcat(WF_RUNBOOK_FOLDER "/", r->name, ".md", NULL);
        g_string_append_printf(w->out, "%*s" WF_BODY_FILE ": ", indent, "");
        put_text(w->out, path);
    } else if (fits_block(r->body)) {
        g_auto(GStrv) lines = g_strsplit(r->body, "\n", -1);
        g_string_append_printf(w->out, "%*sbody: |%s-", indent, "",
                               g_ascii_isspace(*r->body) ? "2" : "");
        for (char **line = lines; *line; line++)
            g_string_append_printf(w->out, "\n%*s%s", **line ? indent + 2 : 0, "", *line);
    } else {
        g_string_append_printf(w->out, "%*sbody: ", indent, "");
        put_text(w->out, r->body);
    }
    g_string_append_c(w->out, '\n');
}

static void put_field(const struct writing *w, const ProtobufCFieldDescriptor *f, const char *m,
                      int indent)
{
    const void *at = m + f->offset;
    bool many = f->label == PROTOBUF_C_LABEL_REPEATED;
    size_t n = many ? *(const size_t *)(m + f->quantifier_offset) : 1;
    if (((const ProtobufCMessage *)m)->descriptor == &wf__runbook__descriptor &&
        strcmp(f->name, "body") == 0) {
        put_body(w, (const void *)m, indent);
        return;
    }
    g_string_append_printf(w->out, "%*s%s:%s", indent, "", f->name, has_fields(f) ? "\n" : "");
    if (has_fields(f) && many) {
        for (size_t i = 0; i < n; i++)
            put_in_list(w, (*(ProtobufCMessage * *const *)at)[i], indent + 2);
    } else if (has_fields(f)) {
        put_message(w, *(void *const *)at, indent + 2);
    } else if (many) {
        put_scalars(w->out, f, *(void *const *)at, n, indent);
    } else {
        put_scalar(g_string_append(w->out, " "), f, at);
        g_string_append_c(w->out, '\n');
    }
}

static bool is_written(const struct writing *w, const ProtobufCMessage *m,
                       const ProtobufCFieldDescriptor *f)
{
    if (!wf_field_is_set(f, m))
        return w->carried && wf_default_of(m, f);
    return !wf_field_has(m->descriptor, f, WF_SET_BY_CLUSTER) ||
           (w->carried && wf_field_has(m->descriptor, f, WF_IN_FILES));
}

static void put_message(const struct writing *w, const ProtobufCMessage *m, int indent)
{
    const ProtobufCMessageDescriptor *d = m->descriptor;
    size_t start = w->out->len;
    for (const ProtobufCFieldDescriptor *f = d->fields; f < d->fields + d->n_fields; f++)
        if (is_written(w, m, f))
            put_field(w, f, (const char *)m, indent);
    if (w->out->len == start)
        g_string_append_printf(w->out, "%*s{}\n", indent, "");
}

static int by_name(const void *a, const void *b)
{
    return strcmp((*(struct wf_item *const *)a)->name, (*(struct wf_item *const *)b)->name);
}

void wf_setup_write(const struct wf_setup *s, const struct wf_section *section, GString *out)
{
    if (section->single) {
        if (section->items->len > 0) {
            g_string_append_printf(out, "%s:\n", section->name);
            put_message(&(struct writing){s, out, true},
                        ((struct wf_item *)section->items->pdata[0])->m, 2);
        }
        return;
    }
    if (section->list_method) // overrides count in their order
        g_ptr_array_sort(section->items, by_name);
    g_string_append_printf(out, "%s:%s", section->name, section->items->len ? "" : " []\n");
    for (unsigned i = 0; i < section->items->len; i++) {
        const struct wf_item *item = section->items->pdata[i];
        g_string_append_c(out, '\n');
        put_in_list(&(struct writing){s, out, true}, item->m, 2);
    }
}

char *wf_setup_text(const struct wf_setup *s, const ProtobufCMessage *m)
{
    GString *out = g_string_new("");
    if (m)
        put_message(&(struct writing){s, out, false}, m, 0);
    return g_string_free(out, false);
}
