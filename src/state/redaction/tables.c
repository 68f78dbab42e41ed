// SPDX-License-Identifier: Apache-2.0
// The columns that can hold users' text, and the sweep through them.
#include <string.h>

#include "state/core/rows.h"
#include "state/paging/alerts/alerts.h"
#include "state/paging/delivery/chat.h"
#include "state/redaction/batch.h"
#include "state/site/post_edit.h"

enum { KEYS = 3 };
enum { VALUE, INCIDENT, ALERT, SEQ, USER, PLACE, FIRST_KEY }; // of a selected row

enum treatment {
    REPLACE,
    RESOURCE, // its type is in the first key, and its settings stay
    RESULT,   // a remembered Result, whose response has an unknown type
    BROWSER,  // cleared for an erased user
    REPORT,   // in use, so it stays
};

struct column {
    const char *select, *update;
    const ProtobufCMessageDescriptor *type; // NULL: text
    enum treatment treatment;
};

// What a row belongs to, as SQL for INCIDENT, ALERT, SEQ and USER.
#define OF_INCIDENT(sql) sql ", 0, 0, ''"
#define OF_ALERT(sql)    "0, " sql ", 0, ''"
#define OF_USER(sql)     "0, 0, 0, " sql
#define OF_NOTHING       OF_USER("''")
#define COPY_OF(user)    "-1, 0, 0, " user // a message or a response, which every job covers
#define COPY             COPY_OF("''")

// place: SQL for the row's name in RedactionJob.remaining.
#define SQL(table, column, keys, marks, owner, place)                                              \
    .select = "SELECT " column ", " owner ", " place ", " keys " FROM " table " WHERE (" keys      \
              ") > (" marks ") ORDER BY " keys " LIMIT ?4",                                        \
    .update = "UPDATE OR REPLACE " table " SET " column " = ?4 WHERE (" keys ") = (" marks ")"
#define BY1(table, column, keys, owner, place) SQL(table, column, keys, "?1", owner, place)
#define BY2(table, column, keys, owner, place) SQL(table, column, keys, "?1, ?2", owner, place)
#define BY3(table, column, keys, owner, place) SQL(table, column, keys, "?1, ?2, ?3", owner, place)
#define INCIDENT_PART(by, table, column, keys)                                                     \
    by(table, column, "incident" keys, OF_INCIDENT("incident"), "'INC-' || incident")

// Originals come before their copies. A running job stores an index, so append new columns.
// clang-format off
static const struct column columns[] = {
    {BY1("bulletins", "doc", "id", OF_INCIDENT("(SELECT substr(owner, 5) FROM stories s WHERE s.id = story)"),
         "'status page'"), &wf__bulletin__descriptor},
    {BY1("incidents", "doc", "id", OF_INCIDENT("id"), "'INC-' || id"), &wf__incident__descriptor},
    {BY1("incidents", "title", "id", OF_INCIDENT("id"), "''")},
    {INCIDENT_PART(BY2, "tasks", "title", ", number")},
    {INCIDENT_PART(BY2, "links", "title", ", url")},
    {INCIDENT_PART(BY2, "links", "url", ", url")},
    {INCIDENT_PART(BY3, "vendor_tickets", "state", ", vendor, ticket")},
    {INCIDENT_PART(BY3, "vendor_tickets", "url", ", vendor, ticket")},
    {INCIDENT_PART(BY3, "vendor_tickets", "ticket", ", vendor, ticket")},
    {INCIDENT_PART(BY3, "vendor_tickets", "vendor", ", vendor, ticket")},
    {INCIDENT_PART(BY1, "postmortems", "doc", ""), &wf__postmortem__descriptor},
    {INCIDENT_PART(BY2, "cues", "doc", ", number"), &wf__cue__descriptor},
    {BY1("actions", "doc", "id", OF_INCIDENT("id / 1000"), "'INC-' || (id / 1000)"), &wf__action__descriptor},
    {BY2("things", "doc", "kind, name", "0, 0, revision, ''", "name"), .treatment = RESOURCE},
    {BY1("overrides", "doc", "id", "0, 0, id, ''", "'ovr-' || id"), &wf__override__descriptor},
    {BY1("probes", "doc", "name", OF_NOTHING, "'probe ' || name"), &wf__probe_condition__descriptor},
    {BY1("routing_keys", "doc", "id", OF_NOTHING, "'key-' || id"), &wf__routing_key__descriptor},
    {BY1("conditions", "failure", "provider", COPY, "''")},
    {BY2("soundings", "failure", "provider, node", COPY, "''")},
    {BY2("outbound_status", "doc", "kind, name", OF_NOTHING, "'recipients of ' || name"),
     &wf__outbound_status__descriptor},
    {BY1("alert_notes", "doc", "seq", OF_ALERT("alert"), "'ALT-' || alert"), &wf__alert_note__descriptor},
    {BY1("alerts", "doc", "id", OF_ALERT("id"), "'ALT-' || id"), &wf__alert__descriptor},
    {BY3("waiting", "text", "alert, contact, kind", OF_ALERT("alert"), "''")},
    {BY1("chat_queue", "text", "id", COPY, "''")},
    {BY1("pages", "doc", "id", COPY, "'notification log'"), &wf__page__descriptor},
    {BY1("tokens", "name", "id", OF_USER("iif(method <> 0, owner, '')"), "''"), .treatment = BROWSER},
    {BY1("grants", "what", "n", OF_NOTHING, "''")},
    {BY1("revoked", "reason", "id", OF_NOTHING, "''")},
    {BY1("audit", "message", "id", "0, 0, iif(method GLOB '*.RedactionService/*', -1, seq), actor", "''")},
    {BY2("requests", "result", "caller, n", COPY_OF("(SELECT name FROM request_callers WHERE id = caller)"),
         "''"), .treatment = RESULT},
    {BY1("users", "display_name", "name", OF_NOTHING, "'user ' || name"), .treatment = REPORT},
    {BY1("contacts", "address", "id", OF_NOTHING, "'contact method of ' || user"), .treatment = REPORT},
    {BY1("login_emails", "email", "id", OF_NOTHING, "'login email of ' || user"), .treatment = REPORT},
    {BY1("proposed_contacts", "doc", "user", OF_NOTHING, "'contact method of ' || user"), .treatment = REPORT},
    {BY1("subscribers", "address", "id", OF_NOTHING, "'status page subscribers'"), .treatment = REPORT},
    {BY1("staged", "doc", "id", OF_NOTHING, "'unfinished apply of ' || owner"), .treatment = REPORT},
};
// clang-format on

struct row {
    char *value; // ends with NUL
    size_t len;
    const char *place;
};

static bool edit_document(struct wf_sweep_batch *b, const ProtobufCMessageDescriptor *type,
                          enum wf_text_class least, struct row *row)
{
    struct wf_arena *a = b->op->arena;
    ProtobufCMessage *m = wf_arena_unpack(a, type, row->len, (const uint8_t *)row->value);
    bool changed = m && wf_sweep_message(b, m, least);

    if (m && type == &wf__alert__descriptor && ((Wf__Alert *)m)->redact_key)
        row->place = wf_arena_printf(a, "the key of %s, until it is resolved", row->place);
    if (changed) {
        struct wf_bytes doc = wf_row_pack(a, m);
        row->value = wf_arena_copy(a, doc.data, doc.len);
        row->len = doc.len;
    }
    return changed;
}

static bool edit_resource(struct wf_sweep_batch *b, int kind, struct row *row)
{
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field(&wf__config_changed__descriptor, (unsigned)kind);

    if (!f || f->type != PROTOBUF_C_TYPE_MESSAGE)
        return false;
    row->place = wf_arena_printf(b->op->arena, "%s %s", f->name, row->place);
    return edit_document(b, f->descriptor, WF_TEXT_PROSE, row);
}

// True if the row has changed.
static bool edit_row(struct wf_sweep_batch *b, const struct column *c, sqlite3_stmt *q,
                     struct row *row)
{
    struct wf_arena *a = b->op->arena;
    bool own = *b->sweep->user && strcmp(wf_db_text(q, USER), b->sweep->user) == 0;

    if (own && (c->treatment == BROWSER || c->treatment == RESULT)) {
        row->value[row->len = 0] = '\0';
        return true;
    }
    if (c->treatment == RESULT || c->treatment == REPORT) {
        bool found = wf_redactor_mask_message(&b->redactor, a, (uint8_t *)row->value, row->len);
        b->kept = found && c->treatment == REPORT;
        return found && !b->kept;
    }
    if (c->treatment == RESOURCE)
        return edit_resource(b, sqlite3_column_int(q, FIRST_KEY), row);
    if (c->type)
        return edit_document(b, c->type, WF_TEXT_SETTING, row);
    b->redactor.name = own ? b->sweep->user : WF_REDACTED;
    const char *text = wf_redactor_replace(&b->redactor, a, row->value);
    b->redactor.name = WF_REDACTED;
    if (text)
        row->value = wf_arena_text(a, text);
    return text != NULL;
}

static bool covers_row(struct wf_sweep_batch *b, sqlite3_stmt *q)
{
    int64_t incident = sqlite3_column_int64(q, INCIDENT), seq = sqlite3_column_int64(q, SEQ);

    if (seq < 0) // a redaction's own audit entry
        return false;
    return incident < 0 || (seq > 0 && (uint64_t)seq == b->sweep->seq) ||
           wf_sweep_covers(b, incident, sqlite3_column_int64(q, ALERT));
}

static void refresh_chat(struct wf_op *op, int64_t number)
{
    struct wf_alert alert;

    wf_db_run(&op->s->db, "UPDATE chat_cards SET shows = '' WHERE alert = ?", "i", number);
    if (sqlite3_changes(op->s->db.conn) > 0 && wf_alert_load(op, number, &alert))
        wf_chat_follow(op, &alert);
}

// Writes the row at the cursor.
static void store(struct wf_sweep_batch *b, const struct column *c, const struct row *row,
                  int64_t alert)
{
    struct wf_db *db = &b->op->s->db;
    const char **key = b->sweep->after_key;

    if (c->type || c->treatment == RESOURCE || c->treatment == RESULT)
        wf_db_run(db, c->update, "sssb", key[0], key[1], key[2], row->value, row->len);
    else
        wf_db_run(db, c->update, "ssss", key[0], key[1], key[2], row->value);
    if (c->type == &wf__alert__descriptor)
        refresh_chat(b->op, alert);
    if (c->type == &wf__bulletin__descriptor)
        wf_story_revised(b->op,
                         wf_db_int(db, 0, "SELECT story FROM bulletins WHERE id = ?", "s", key[0]));
    b->redactor.steps += WF_SWEEP_WRITE;
    b->job->records++;
}

// Advances to the next match, or until time is up. False at the end of the table.
static bool advance(struct wf_sweep_batch *b, const struct column *c)
{
    struct wf_db *db = &b->op->s->db;
    struct wf_arena *a = b->op->arena;
    struct wf_arena_mark mark = wf_arena_here(a);
    const char **key = b->sweep->after_key;
    sqlite3_stmt *q = wf_db_query(db, c->select, "sssi", key[0], key[1], key[2], INT64_MAX);

    for (; wf_db_next(db, q); wf_arena_back(a, mark)) {
        struct row row = {.len = (size_t)sqlite3_column_bytes(q, VALUE),
                          .place = wf_db_text(q, PLACE)};
        row.value = wf_arena_copy(a, row.len > 0 ? sqlite3_column_blob(q, VALUE) : "", row.len);
        b->redactor.steps += WF_SWEEP_READ + row.len;
        b->kept = false;
        bool changed = row.len > 0 && edit_row(b, c, q, &row) && covers_row(b, q);
        bool reported = b->kept && covers_row(b, q) && wf_sweep_report(b, row.place);
        if (!changed && !reported && wf_sweep_has_time(b))
            continue;
        int64_t alert = sqlite3_column_int64(q, ALERT);
        for (int i = FIRST_KEY; i < sqlite3_column_count(q); i++)
            key[i - FIRST_KEY] = wf_arena_text(a, wf_db_text(q, i));
        wf_db_done(q);
        if (changed)
            store(b, c, &row, alert);
        return true;
    }
    return false;
}

bool wf_sweep_tables(struct wf_sweep_batch *b)
{
    Wf__Sweep *w = b->sweep;

    while (w->column < sizeof columns / sizeof *columns) {
        if (!wf_sweep_has_time(b))
            return false;
        if (w->n_after_key != KEYS) {
            w->after_key = wf_arena_calloc(b->op->arena, KEYS, sizeof *w->after_key);
            for (w->n_after_key = 0; w->n_after_key < KEYS; w->n_after_key++)
                w->after_key[w->n_after_key] = "-1"; // before every number and every name
        }
        if (!advance(b, &columns[w->column])) {
            w->column++;
            w->n_after_key = 0;
        }
    }
    w->column = 0;
    return true;
}
