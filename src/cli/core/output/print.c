// SPDX-License-Identifier: Apache-2.0
#include "cli/core/output/print.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "cli/core/output/columns.h"
#include "cli/core/output/table.h"
#include "cli/core/output/text.h"
#include "cli/core/output/wrap.h"
#include "cli/core/output/yaml.h"
#include "google/protobuf/timestamp.pb-c.h"
#include "proto/fields.h"
#include "proto/names.h"
#include "proto/time.h"
#include "net/rpc/json.h"
#include "watchfire/v1/common.pb-c.h"

enum { OUTPUT_MAX = 64 * 1024 * 1024, LABEL_WIDTH = 20 };

// --- tables --------------------------------------------------------------------------------------

// Returns true if the value is not worth showing: a small number, or a short time.
static bool is_everyday(const struct wf_column *col, const ProtobufCMessage *owner,
                        const ProtobufCFieldDescriptor *f, const char *cell)
{
    if (!col->beyond || !*cell)
        return false;
    bool time = f->type == PROTOBUF_C_TYPE_MESSAGE &&
                f->descriptor == &google__protobuf__duration__descriptor;
    int64_t n = time ? wf_duration_ms((const void *)wf_text_sub(owner, f)) : atoll(cell);
    return llabs(n) <= col->beyond;
}

// "team:db", or "team:db, ada".
static void put_owners(struct wf_buf *out, const ProtobufCMessage *resource)
{
    const char *team = wf_field_text(resource, "owner_team");
    const char *person = wf_field_text(resource, "manager");

    wf_buf_puts(out, "team:");
    wf_text_clean(out, team, strlen(team), true);
    wf_buf_puts(out, *person ? ", " : "");
    wf_text_clean(out, person, strlen(person), true);
}

static void put_cell(struct wf_table *t, const struct wf_column *col, const ProtobufCMessage *item,
                     wf_unix_ms now)
{
    WF_SCOPED_BUF(text, OUTPUT_MAX);
    const ProtobufCMessage *owner;
    const ProtobufCFieldDescriptor *f;
    const char *const paths[] = {col->path, col->otherwise[0], col->otherwise[1],
                                 col->otherwise[2]};
    if (strcmp(col->path, "manager") == 0 && *wf_field_text(item, "owner_team"))
        put_owners(&text, item);
    for (size_t i = 0; i < sizeof paths / sizeof *paths && paths[i] && text.len == 0; i++)
        if (wf_text_find(item, paths[i], 0, &owner, &f) && !wf_text_is_default(owner, f))
            wf_text_field(&text, owner, f, now, col->time);
    const char *cell = wf_buf_text(&text);
    if (col->code && *cell)
        cell = wf_code_name(atoi(cell));
    if (strcmp(col->path, "actor_name") == 0 && wf_id_number("key-", cell) != 0)
        cell = "An integration"; // as in the console and in exported post-mortems
    if (col->instead && col->instead(item))
        cell = col->instead(item);
    if (!*cell && col->empty)
        cell = col->empty;
    if (col->method && strrchr(cell, '/'))
        cell = strrchr(cell, '/') + 1;
    wf_table_cell(t, is_everyday(col, owner, f, cell) ? "" : cell);
}

void wf_print_list(const struct wf_printer *p, const ProtobufCMessage *msg,
                   const ProtobufCFieldDescriptor *list, unsigned indent)
{
    ProtobufCMessage *const *items;
    size_t n = wf_text_list(msg, list, &items);
    const struct wf_column *columns = wf_columns_of(list->descriptor);
    if (n == 0) {
        fprintf(p->out, "%*snone\n", (int)indent, "");
        return;
    }
    if (!columns) {
        for (size_t i = 0; i < n; i++) {
            fputs(i > 0 ? "\n" : "", p->out);
            wf_print_card(p, items[i], indent);
        }
        return;
    }
    struct wf_table t;
    wf_table_init(&t);
    for (const struct wf_column *c = columns; c->header; c++)
        wf_table_column(&t, c->header, c->right);
    for (size_t i = 0; i < n; i++)
        for (const struct wf_column *c = columns; c->header; c++)
            put_cell(&t, c, items[i], p->now);
    if (!wf_table_print(&t, p->out, indent, p->width, p->color))
        fprintf(p->out, "%*sout of memory\n", (int)indent, "");
    wf_table_free(&t);
}

void wf_print_named_list(const struct wf_printer *p, const ProtobufCMessage *msg, const char *list,
                         unsigned indent)
{
    wf_print_list(p, msg, protobuf_c_message_descriptor_get_field_by_name(msg->descriptor, list),
                  indent);
}

// --- cards ---------------------------------------------------------------------------------------

// Print "declared_at" as "Declared at:". Returns the number of columns.
static unsigned put_label(const struct wf_printer *p, const char *name, unsigned indent)
{
    char label[64];
    snprintf(label, sizeof label, "%s:",
             strcmp(name, "id") == 0        ? "ID"
             : strcmp(name, "manager") == 0 ? "owner"
                                            : name);
    for (char *c = label; *c; c++)
        *c = *c == '_' ? ' ' : *c;
    label[0] = (char)toupper((unsigned char)label[0]);
    fprintf(p->out, "%*s%s%s%s", (int)indent, "", p->color ? "\033[2m" : "", label,
            p->color ? "\033[0m" : "");
    return (unsigned)strlen(label);
}

static bool is_plain(const ProtobufCFieldDescriptor *f)
{
    return f->type != PROTOBUF_C_TYPE_MESSAGE ||
           f->descriptor == &google__protobuf__timestamp__descriptor ||
           f->descriptor == &google__protobuf__duration__descriptor ||
           f->descriptor == &wf__actor__descriptor;
}

static void put_field(const struct wf_printer *p, const ProtobufCMessage *msg,
                      const ProtobufCFieldDescriptor *f, unsigned indent)
{
    if (is_plain(f)) {
        WF_SCOPED_BUF(text, OUTPUT_MAX);
        wf_text_field(&text, msg, f, p->now, WF_TIME_BOTH);
        unsigned label = put_label(p, f->name, indent);
        fprintf(p->out, "%*s", label < LABEL_WIDTH ? (int)(LABEL_WIDTH - label) : 1, "");
        wf_wrap_print(p->out, wf_buf_text(&text), indent + LABEL_WIDTH, p->width);
        return;
    }
    put_label(p, f->name, indent);
    fputc('\n', p->out);
    if (f->label == PROTOBUF_C_LABEL_REPEATED)
        wf_print_list(p, msg, f, indent + 2);
    else
        wf_print_card(p, wf_text_sub(msg, f), indent + 2);
}

void wf_print_card(const struct wf_printer *p, const ProtobufCMessage *msg, unsigned indent)
{
    for (unsigned i = 0; i < msg->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *f = &msg->descriptor->fields[i];
        if (!wf_text_is_default(msg, f) && strcmp(f->name, "read") != 0)
            put_field(p, msg, f, indent);
    }
}

void wf_print_heading(const struct wf_printer *p, const char *title)
{
    fprintf(p->out, "\n%s%s%s\n", p->color ? "\033[1m" : "", title, p->color ? "\033[0m" : "");
}

void wf_print_section(const struct wf_printer *p, const char *label, const char *text)
{
    WF_SCOPED_BUF(clean, OUTPUT_MAX);
    wf_text_clean(&clean, text, strlen(text), false);
    if (label)
        fprintf(p->out, "  %-15s ", label);
    else
        fputs("  ", p->out);
    wf_wrap_print(p->out, wf_buf_text(&clean), label ? 18 : 2, p->width);
}

// --- all formats ---------------------------------------------------------------------------------

void wf_print_stale(const struct wf_printer *p, const Wf__ReadInfo *read,
                    char line[WF_PRINT_STALE_MAX])
{
    line[0] = '\0';
    if (!read || !read->stale)
        return;
    WF_SCOPED_BUF(ago, 64);
    if (read->age)
        wf_text_relative(&ago, p->now - wf_duration_ms(read->age), p->now);
    else
        wf_buf_puts(&ago, "at an unknown time");
    snprintf(line, WF_PRINT_STALE_MAX, "(stale: as %s had it %s)\n", read->node, wf_buf_text(&ago));
}

void wf_print_staleness(const struct wf_printer *p, const ProtobufCMessage *msg)
{
    char line[WF_PRINT_STALE_MAX];
    const Wf__ReadInfo *read = (const void *)wf_field_message(msg, "read");
    wf_print_stale(p, read, line);
    fputs(line, p->out);
    if (read && read->lacks_spool)
        fputs("(spooled alerts may be missing: ask with --open, or again in ten seconds)\n",
              p->out);
}

static void put_human(const struct wf_printer *p, const ProtobufCMessage *msg, const char *view)
{
    const ProtobufCMessage *owner = msg;
    const ProtobufCFieldDescriptor *f = NULL;
    if (!view)
        wf_print_card(p, msg, 0);
    else if (!wf_text_find(msg, view, 0, &owner, &f))
        fputs("none\n", p->out);
    else if (f->label == PROTOBUF_C_LABEL_REPEATED)
        wf_print_list(p, owner, f, 0);
    else if (wf_text_sub(owner, f))
        wf_print_card(p, wf_text_sub(owner, f), 0);
    wf_print_staleness(p, msg);
}

// Prints the message as JSON with these flags, or as the YAML that is made of it.
static int put_data(const struct wf_printer *p, const ProtobufCMessage *msg, unsigned flags,
                    bool yaml, struct wf_err *err)
{
    WF_SCOPED_BUF(json, OUTPUT_MAX);
    int rc = wf_json_write(p->schema, msg, flags, &json);
    if (rc != WF_OK)
        wf_fail(err, rc, "the response does not fit into memory");
    else if (yaml)
        rc = wf_yaml_from_json((const char *)json.data, json.len, p->out, err);
    else
        fprintf(p->out, "%s\n", wf_buf_text(&json));
    return rc;
}

int wf_print_json_line(const struct wf_printer *p, const ProtobufCMessage *msg, struct wf_err *err)
{
    return put_data(p, msg, 0, false, err);
}

int wf_print(const struct wf_printer *p, const ProtobufCMessage *msg, const char *view,
             struct wf_err *err)
{
    if (p->format != WF_PRINT_HUMAN)
        return put_data(p, msg, WF_JSON_PRETTY, p->format == WF_PRINT_YAML, err);
    put_human(p, msg, view);
    return WF_OK;
}

void wf_print_id(const struct wf_printer *p, const ProtobufCMessage *msg, const char *path)
{
    const ProtobufCMessage *owner;
    const ProtobufCFieldDescriptor *f, *head;
    char first[64];
    snprintf(first, sizeof first, "%.*s", (int)strcspn(path, "."), path);
    head = protobuf_c_message_descriptor_get_field_by_name(msg->descriptor, first);
    WF_ASSERT(head);
    bool many = head->label == PROTOBUF_C_LABEL_REPEATED;
    if (many && head->type == PROTOBUF_C_TYPE_STRING) {
        const char *const *ids = *(const char *const *const *)((const char *)msg + head->offset);
        size_t n = *(const size_t *)((const char *)msg + head->quantifier_offset);
        for (size_t i = 0; i < n; i++)
            fprintf(p->out, "%s\n", ids[i]);
        return;
    }
    for (size_t i = 0; (many || i == 0) && wf_text_find(msg, path, i, &owner, &f); i++) {
        WF_SCOPED_BUF(text, OUTPUT_MAX);
        wf_text_field(&text, owner, f, p->now, WF_TIME_UTC);
        fprintf(p->out, "%s\n", wf_buf_text(&text));
    }
}
