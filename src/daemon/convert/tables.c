// SPDX-License-Identifier: Apache-2.0
#include "daemon/convert/tables.h"

#include <inttypes.h>
#include <string.h>

#include "daemon/convert/messages.h"
#include "proto/names.h"
#include "proto/time.h"
#include "state/core/db/schema.h"

// Numbers in the SQL are those of schema version 2.
static const char *const copies[] = {
    // The old release let only the role COMMANDER (3) and admins declare and command incidents.
    "UPDATE main.meta SET (applied, term, time, digest, incidents, tokens, audits, refusals,"
    " cluster_id, cluster_name, command_role) = (SELECT applied, term, time, digest, incidents,"
    " tokens, audits, refusals, cluster_id, cluster_name, 3 FROM old.meta)",
    "INSERT INTO main.incidents SELECT id, title, severity, state, commander, epoch, declared_at,"
    " resolved_at, 0, x'' FROM old.incidents",
    // Timers of pending role offers and claims.
    "INSERT INTO main.due(kind, id, at) SELECT 1, 'INC-' || id, due_at FROM old.incidents"
    " WHERE due_at NOT NULL",
    "INSERT INTO main.lapsed SELECT * FROM old.lapsed",
    "INSERT INTO main.sitreps SELECT * FROM old.sitreps",
    "INSERT INTO main.status_posts SELECT * FROM old.status_posts",
    "INSERT INTO main.links SELECT * FROM old.links",
    "INSERT INTO main.vendor_tickets SELECT * FROM old.vendor_tickets",
    "INSERT INTO main.tasks SELECT *, '' FROM old.tasks",
    "INSERT INTO main.audit SELECT *, 0 FROM old.audit",
    "INSERT INTO main.users SELECT *, 0, 0, 0, 0, '', 0, x'' FROM old.users",
    "INSERT INTO main.tokens SELECT *, 0, 0 FROM old.tokens",
    "INSERT INTO main.token_makers SELECT * FROM old.token_makers",
    // Some methods have moved to new services, and scoped tokens must still reach them.
    "UPDATE main.tokens SET scopes = scopes || ' StatusService'"
    " WHERE instr(' ' || scopes, ' IncidentService')",
    "UPDATE main.tokens SET scopes = scopes || ' UserService'"
    " WHERE instr(' ' || scopes, ' AccessService')",
    // Each token is a grant of kind 5. Creating one for another user needs the role ADMIN (4).
    "INSERT INTO main.grants SELECT NULL, 'tok-' || id, 5, 'token of ' || owner || ': ' || name,"
    " owner, created_by, iif(owner = created_by, 0, 4), coalesce('tok-' || maker, ''), '', revoked,"
    " revoked, 0, 0 FROM old.tokens LEFT JOIN old.token_makers USING(id) ORDER BY id",
    "CREATE TEMP TABLE spares(name TEXT PRIMARY KEY)",
};

struct conversion {
    struct wf_db *db;
    struct wf_convert_report *report;
    uint8_t head[WF_HASH_SIZE]; // of the new chain
    struct wf_arena arena;
};

static struct wf_bytes column_bytes(sqlite3_stmt *q, int column)
{
    const uint8_t *data = sqlite3_column_blob(q, column);
    return (struct wf_bytes){data, (size_t)sqlite3_column_bytes(q, column)};
}

// --- events --------------------------------------------------------------------------------------

static void append_event(struct conversion *c, int64_t incident, const Wf__Event *e)
{
    struct wf_bytes bytes = wf_arena_pack(&c->arena, &e->base);

    wf_hash_pair(c->head, WF_HASH_SIZE, bytes.data, bytes.len, c->head);
    wf_db_run(c->db, "INSERT INTO main.events VALUES(?, ?, ?, ?, ?, ?)", "iiiibb", (int64_t)e->seq,
              incident, wf_timestamp_ms(e->at), (int64_t)e->what_case, bytes.data, bytes.len,
              c->head, sizeof c->head);
}

// The old release had one word for becoming a standby. For a spare that is a promotion.
static void track_spares(struct wf_db *db, Wf__ClusterChanged *change)
{
    if (change->action == WF__CLUSTER_ACTION__MEMBER_ADDED) {
        wf_db_run(db, "REPLACE INTO spares VALUES(?)", "s", change->node);
        return;
    }
    wf_db_run(db, "DELETE FROM spares WHERE name = ?", "s", change->node);
    if (change->action == WF__CLUSTER_ACTION__MEMBER_DEMOTED && sqlite3_changes(db->conn) > 0)
        change->action = WF__CLUSTER_ACTION__MEMBER_PROMOTED;
}

static void index_user(struct wf_db *db, const Wf__Event *e)
{
    const Wf__AccessChanged *change = e->access;

    wf_db_run(db, "UPDATE main.users SET revision = ?, updated_at = ? WHERE name = ?", "iis",
              (int64_t)e->seq, wf_timestamp_ms(e->at), change->name);
    // A role that an admin has assigned is a grant of kind 8.
    wf_db_run(db, "DELETE FROM grants WHERE id = 'role/' || ?", "s", change->name);
    if (change->action != WF__ACCESS_ACTION__REVOKED && e->actor->kind != WF__ACTOR_KIND__NODE)
        wf_db_run(
            db, "INSERT INTO grants VALUES(NULL, 'role/' || ?, 8, ?, '', ?, 4, '', '', 0, 0, 0, 0)",
            "sss", change->name, wf_enum_name(&wf__role__descriptor, (int)change->role),
            e->actor->name);
}

// Fills the columns and tables that the old release did not have.
static void index_event(struct wf_db *db, int64_t incident, const Wf__Event *e)
{
    if (e->what_case == WF__EVENT__WHAT_CORRECTION)
        wf_db_run(db, "REPLACE INTO corrections VALUES(?, ?)", "ii", (int64_t)e->correction->seq,
                  (int64_t)e->seq);
    else if (e->what_case == WF__EVENT__WHAT_TASK)
        wf_db_run(db,
                  "UPDATE main.tasks SET added_by = ? WHERE incident = ? AND number = ?"
                  " AND added_by = ''",
                  "sii", e->actor->name, incident, (int64_t)e->task->number);
    else if (e->what_case == WF__EVENT__WHAT_ACCESS && e->access->object == WF__ACCESS_OBJECT__USER)
        index_user(db, e);
}

static bool convert_event(struct conversion *c, sqlite3_stmt *row)
{
    struct wf_convert_report *r = c->report;
    int64_t incident = sqlite3_column_int64(row, 0);
    struct wf_bytes old = column_bytes(row, 1), hash = column_bytes(row, 2);

    wf_hash_pair(r->old_head, WF_HASH_SIZE, old.data, old.len, r->old_head);
    if (hash.len != WF_HASH_SIZE || memcmp(hash.data, r->old_head, WF_HASH_SIZE) != 0)
        return false;
    wf_arena_reset(&c->arena);
    Wf__Event *e = wf_convert_event(&c->arena, old);
    if (!e || !e->actor || e->seq != r->events + 1)
        return false;
    if (e->what_case == WF__EVENT__WHAT_CLUSTER)
        track_spares(c->db, e->cluster);
    append_event(c, incident, e);
    index_event(c->db, incident, e);
    r->events++;
    return true;
}

// Re-encoding changes the hashes. This event ties the new chain to exports of the old one.
static void record_conversion(struct conversion *c)
{
    char hex[WF_HASH_HEX_SIZE];
    Wf__Actor actor = WF__ACTOR__INIT;
    Wf__ClusterChanged change = WF__CLUSTER_CHANGED__INIT;
    Wf__Event e = WF__EVENT__INIT;

    actor.name = "watchfire";
    actor.kind = WF__ACTOR_KIND__NODE;
    change.action = WF__CLUSTER_ACTION__MIGRATED;
    change.detail = "2";
    e.seq = c->report->events + 1;
    e.at = wf_arena_time(&c->arena, wf_db_int(c->db, 0, "SELECT time FROM old.meta", ""));
    e.actor = &actor;
    e.text = wf_arena_printf(&c->arena,
                             "Converted from before 0.1.0. The original event log has %" PRIu64
                             " events and head %s",
                             c->report->events, wf_hex(c->report->old_head, WF_HASH_SIZE, hex));
    e.what_case = WF__EVENT__WHAT_CLUSTER;
    e.cluster = &change;
    append_event(c, 0, &e);
    wf_db_run(c->db, "UPDATE main.meta SET last_seq = ?, head = ?", "ib", (int64_t)e.seq, c->head,
              sizeof c->head);
}

static int convert_events(struct conversion *c, struct wf_err *err)
{
    const struct wf_convert_report *r = c->report;
    sqlite3_stmt *q =
        wf_db_query(c->db, "SELECT incident, canonical, hash FROM old.events ORDER BY seq", "");
    bool intact = true;

    while (intact && wf_db_next(c->db, q))
        intact = convert_event(c, q);
    wf_db_done(q);
    intact = intact && wf_db_int(c->db, 0, "SELECT last_seq = ? AND head = ? FROM old.meta", "ib",
                                 (int64_t)r->events, r->old_head, sizeof r->old_head);
    if (!intact && !c->db->broken)
        return wf_fail_reason(err, WF_DATA_LOSS, WF_WHY_STATE_DAMAGED,
                              "event %" PRIu64 " is damaged or missing", r->events + 1);
    record_conversion(c);
    return wf_db_fault(c->db, err);
}

// --- incidents -----------------------------------------------------------------------------------

// Every resolved incident has a postmortem. A waived one can still be written, but is not due.
static void waive_postmortem(struct conversion *c, int64_t number, const Wf__Incident *incident)
{
    Wf__Postmortem p = WF__POSTMORTEM__INIT;
    uint64_t timeline[] = {
        (uint64_t)wf_db_int(c->db, 0, "SELECT min(seq) FROM old.events WHERE incident = ?", "i",
                            number),
        (uint64_t)wf_db_int(c->db, 0,
                            "SELECT max(seq) FROM old.events WHERE incident = ? AND kind = ?", "ii",
                            number, (int64_t)WF__EVENT__WHAT_STATE_CHANGED)};

    p.incident_id = incident->id;
    p.owner = incident->commander;
    p.declared_at = incident->declared_at;
    p.resolved_at = incident->resolved_at;
    p.timeline_seqs = timeline;
    p.n_timeline_seqs = sizeof timeline / sizeof *timeline;
    p.state = WF__POSTMORTEM_STATE__WAIVED;
    p.waived_because = "the incident was resolved before the data was converted";
    p.revision = 1;
    struct wf_bytes doc = wf_arena_pack(&c->arena, &p.base);
    wf_db_run(c->db, "INSERT INTO postmortems VALUES(?, ?, ?)", "iib", number, (int64_t)p.state,
              doc.data, doc.len);
}

static int convert_incidents(struct conversion *c, struct wf_err *err)
{
    sqlite3_stmt *q = wf_db_query(c->db, "SELECT id, doc FROM old.incidents ORDER BY id", "");

    while (wf_db_next(c->db, q)) {
        int64_t number = sqlite3_column_int64(q, 0);
        bool claimed = false;
        wf_arena_reset(&c->arena);
        const Wf__Incident *incident = wf_convert_incident(&c->arena, column_bytes(q, 1));
        if (!incident) {
            wf_db_done(q);
            return wf_fail_reason(err, WF_DATA_LOSS, WF_WHY_STATE_DAMAGED,
                                  "INC-%" PRId64 " is damaged", number);
        }
        for (size_t i = 0; i < incident->n_roles; i++)
            claimed = claimed || incident->roles[i]->claim;
        struct wf_bytes doc = wf_arena_pack(&c->arena, &incident->base);
        wf_db_run(c->db, "UPDATE main.incidents SET contested = ?, doc = ? WHERE id = ?", "ibi",
                  (int64_t)claimed, doc.data, doc.len, number);
        if (incident->state == WF__INCIDENT_STATE__RESOLVED)
            waive_postmortem(c, number, incident);
        c->report->incidents++;
    }
    return wf_db_fault(c->db, err);
}

int wf_convert_tables(struct wf_db *db, struct wf_convert_report *report, struct wf_err *err)
{
    struct conversion c = {.db = db, .report = report};

    wf_arena_init_sure(&c.arena);
    wf_db_exec(db, "BEGIN");
    wf_schema_raise(db, 2);
    for (size_t i = 0; i < sizeof copies / sizeof *copies; i++)
        wf_db_exec(db, copies[i]);
    report->users = (uint64_t)wf_db_int(db, 0, "SELECT count(*) FROM main.users", "");
    report->tokens = (uint64_t)wf_db_int(db, 0, "SELECT count(*) FROM main.tokens", "");
    int rc = convert_events(&c, err);
    if (rc == WF_OK)
        rc = convert_incidents(&c, err);
    wf_arena_free(&c.arena);
    if (rc != WF_OK)
        return rc;
    wf_db_exec(db, "COMMIT");
    return wf_db_fault(db, err);
}
