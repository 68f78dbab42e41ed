// SPDX-License-Identifier: Apache-2.0
#include "late_refusal.h"

#include <glib.h>
#include <inttypes.h>
#include <string.h>

#include "check.h"
#include "proto/wire.h"
#include "state/core/db/marks.h"
#include "state/core/db/undo.h"
#include "state/core/refuse.h"

enum { PAGES_MAX = 1000, TRIES = 3 }; // of a state that is copied; to find a command that succeeds

static bool is_ignored(const char *table, const char *column)
{
    static const char *const columns[] = {"applied", "digest", "time", nullptr};

    return (strcmp(table, "meta") == 0 && g_strv_contains(columns, column)) ||
           (strcmp(table, "users") == 0 && g_str_has_prefix(column, "written"));
}

static char *hash_table(sqlite3 *conn, const char *table)
{
    g_autoptr(GChecksum) sum = g_checksum_new(G_CHECKSUM_MD5);
    g_autofree char *sql = strcmp(table, "marks") == 0
                               ? g_strdup_printf("SELECT * FROM marks WHERE kind NOT IN (%d, %d)",
                                                 WF_MARK_WRITTEN, WF_MARK_CHANGES)
                               : g_strdup_printf("SELECT * FROM %s", table);
    sqlite3_stmt *q;

    assert_int_equal(sqlite3_prepare_v2(conn, sql, -1, &q, nullptr), SQLITE_OK);
    while (sqlite3_step(q) == SQLITE_ROW)
        for (int i = 0; i < sqlite3_column_count(q); i++) {
            const void *value = sqlite3_column_blob(q, i);
            if (value && !is_ignored(table, sqlite3_column_name(q, i)))
                g_checksum_update(sum, value, sqlite3_column_bytes(q, i));
            g_checksum_update(sum, (const guchar *)"|", 1);
        }
    sqlite3_finalize(q);
    return g_strdup_printf("%s %s", table, g_checksum_get_string(sum));
}

static char *hash_memory(const struct wf_state *s)
{
    g_autofree char *flags =
        g_compute_checksum_for_data(G_CHECKSUM_MD5, (const void *)&s->may_have, sizeof s->may_have);

    return g_strdup_printf("memory %s %d %d %u %" PRIu64 " %" PRIu64 " %" PRIu64, flags, s->chat,
                           s->schema, s->db.held.n, s->pages, s->moves, s->revocations);
}

char **state_contents(struct wf_state *s)
{
    GPtrArray *all = g_ptr_array_new();
    sqlite3_stmt *q = wf_db_query(
        &s->db, "SELECT name FROM sqlite_schema WHERE type = 'table' ORDER BY name", "");

    g_ptr_array_add(all, hash_memory(s));
    while (wf_db_next(&s->db, q))
        g_ptr_array_add(all, hash_table(s->db.conn, wf_db_text(q, 0)));
    g_ptr_array_add(all, nullptr);
    return (char **)g_ptr_array_free(all, false);
}

char *state_changes(struct wf_state *s, char **before)
{
    g_auto(GStrv) after = state_contents(s);
    GString *names = g_string_new("");

    for (char **line = after; *line; line++)
        if (!g_strv_contains((const char *const *)before, *line))
            g_string_append_len(names, *line, (gssize)strcspn(*line, " ") + 1);
    return g_string_free(names, false);
}

void refuse_late(struct wf_op *op)
{
    wf_refuse(op, WF_ABORTED, WF_WHY_STALE_REVISION, "the test refuses this command");
}

// --- every write of every test ---

static bool rule_succeeded;

// The parts of a command succeed, so that there is much to take back.
static void refuse_whole_command(struct wf_op *op)
{
    if (op->spooled || op->undo->outer)
        return;
    rule_succeeded = wf_fits(op) && !op->dry;
    refuse_late(op);
}

// The tables in which the rows with KEEPS record a refusal. NULL: any.
static const char *kept_tables(unsigned type)
{
    switch (type) {
    case WF__COMMAND__REQUEST_INTAKE:
    case WF__COMMAND__REQUEST_HELPDESK:
    case WF__COMMAND__REQUEST_ALERT_EDIT:
        return "routing_keys ";
    case WF__COMMAND__REQUEST_CHAT:
        return "replies ";
    case WF__COMMAND__REQUEST_OIDC_SESSION: // its rule takes a refused login back
        return nullptr;
    default:
        return "";
    }
}

static const ProtobufCFieldDescriptor *type_of(struct wf_bytes command)
{
    struct wf_wire w = wf_wire_of(command.data, command.len);

    for (struct wf_wire_field f; wf_wire_next(&w, &f);) {
        const ProtobufCFieldDescriptor *field =
            protobuf_c_message_descriptor_get_field(&wf__command__descriptor, f.number);
        if (field && field->flags & PROTOBUF_C_FIELD_FLAG_ONEOF)
            return field;
    }
    return nullptr;
}

static struct wf_state *copy_of(struct wf_state *s)
{
    struct wf_state *copy;

    assert_int_equal(wf_state_open(&copy, nullptr, nullptr), WF_OK);
    sqlite3_backup *backup = sqlite3_backup_init(copy->db.conn, "main", s->db.conn, "main");
    assert_int_equal(sqlite3_backup_step(backup, -1), SQLITE_DONE);
    sqlite3_backup_finish(backup);
    wf_state_load(copy);
    return copy;
}

static int apply(struct wf_state *s, const struct wf_bytes *command, wf_unix_ms now)
{
    const struct wf_state_batch batch = {.index = wf_state_applied(s) + 1,
                                         .term = 1,
                                         .time = now,
                                         .commands = command,
                                         .n = command != nullptr};

    return wf_state_apply(s, &batch, &(struct wf_bytes){}, nullptr);
}

void check_late_refusal(struct wf_state *s, struct wf_bytes command, wf_unix_ms now)
{
    static unsigned char tries[1024];
    const ProtobufCFieldDescriptor *type = type_of(command);

    if (!type || s->schema < WF_SCHEMA_10 || !kept_tables(type->id))
        return;
    assert_true(wf__command__descriptor.n_fields <= sizeof tries);
    unsigned char *tried = &tries[type - wf__command__descriptor.fields];
    if (*tried == TRIES || !sqlite3_get_autocommit(s->db.conn) ||
        wf_db_int(&s->db, INT64_MAX, "PRAGMA page_count", "") > PAGES_MAX)
        return;
    struct wf_state *copy = copy_of(s);
    assert_int_equal(apply(copy, nullptr, now), WF_OK); // a new time has its own effects
    g_auto(GStrv) before = state_contents(copy);
    copy->after_rule = refuse_whole_command;
    rule_succeeded = false;
    bool is_refused_late = apply(copy, &command, now) == WF_OK && rule_succeeded;
    g_autofree char *changes = state_changes(copy, before);
    wf_state_close(copy);
    *tried = is_refused_late ? TRIES : *tried + 1;
    if (is_refused_late && *changes && strcmp(changes, kept_tables(type->id)) != 0)
        fail_msg("a refused %s has changed: %s", type->name, changes);
}
