// SPDX-License-Identifier: Apache-2.0
#include "state/incident/visibility.h"

#include "proto/names.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/core/events/audit.h"
#include "state/core/events/event_rewrite.h"
#include "state/core/events/events.h"
#include "state/core/hooks.h"
#include "state/core/private_texts.h"
#include "state/core/refuse.h"
#include "state/incident/incident.h"
#include "state/incident/membership.h"
#include "state/incident/private_writes.h"

enum { BATCH_EVENTS = 200, BATCH_PAUSE_MS = 10 };
_Static_assert((int)BATCH_EVENTS < (int)WF_EVENT_REWRITE_MAX, "one event pins a batch");

static bool need_declaration(struct wf_op *op, const Wf__DeclareRestrictedCommand *c)
{
    if (c->visibility == WF__INCIDENT_VISIBILITY__PRIVATE && !*wf_member_name(op->who))
        return wf_refuse(op, WF_PERMISSION_DENIED, WF_WHY_NOT_INCIDENT_MEMBER,
                         "an assistant's token cannot declare a private incident");
    if (c->visibility != WF__INCIDENT_VISIBILITY__QUIET &&
        c->visibility != WF__INCIDENT_VISIBILITY__PRIVATE)
        return wf_refuse_field(op, WF_WHY_REQUIRED, "visibility", 0,
                               "visibility must be QUIET or PRIVATE");
    return wf_need_message(op, "request", c->request) &&
           wf_need_range(op, "salt", c->salt.len, WF_HASH_SIZE, WF_HASH_SIZE);
}

void wf_incident_declare_restricted(struct wf_op *op, const Wf__DeclareRestrictedCommand *c)
{
    struct wf_db *db = &op->s->db;
    uint64_t incident = op->s->meta.incidents + 1;

    if (!need_declaration(op, c))
        return;
    wf_db_run(db, "INSERT INTO restricted_incidents VALUES(?, ?, ?, 0)", "iib", (int64_t)incident,
              (int64_t)c->visibility, c->salt.data, c->salt.len);
    if (c->visibility == WF__INCIDENT_VISIBILITY__PRIVATE) {
        op->private_incident = incident;
        wf_db_run(db, "INSERT INTO incident_members VALUES(?, ?)", "is", (int64_t)incident,
                  op->actor->name);
        wf_hide_request(op, &c->request->base);
    }
    if (wf_fits(op))
        wf_incident_declare(op, c->request); // its response has the same fields
}

// Recipients get this event as the declaration.
static void append_announcement(struct wf_op *op, Wf__Incident *inc)
{
    Wf__Event *e = wf_event_new(op, WF__EVENT__WHAT_ANNOUNCED, "%s announced %s: %s (%s)",
                                op->display, inc->id, inc->title,
                                wf_enum_name(&wf__severity__descriptor, (int)inc->severity));

    e->announced = inc;
    wf_event_append(op, wf_incident_number(inc->id), e);
}

static Wf__Event *disclosure_event(struct wf_op *op, const Wf__Incident *inc)
{
    return wf_privacy_event(
        op, WF__PRIVACY_ACTION__DISCLOSED,
        wf_arena_printf(op->arena, "%s opened %s to everyone", op->display, inc->id));
}

static void drop_restriction(struct wf_db *db, uint64_t incident)
{
    wf_db_run(db, "DELETE FROM private_texts WHERE incident = ?", "i", (int64_t)incident);
    wf_db_run(db, "DELETE FROM restricted_incidents WHERE incident = ?", "i", (int64_t)incident);
}

bool wf_check_incident_announce(struct wf_op *op, const Wf__Incident *inc, uint64_t epoch)
{
    return wf_need_command(op, inc, epoch) &&
           (inc->visibility == WF__INCIDENT_VISIBILITY__QUIET ||
            wf_refuse(op, WF_INVALID_ARGUMENT, WF_WHY_NOTHING_TO_CHANGE, "%s is already announced",
                      inc->id));
}

void wf_incident_announce(struct wf_op *op, const Wf__AnnounceIncidentRequest *r)
{
    Wf__Incident *inc = wf_incident_load(op, r->incident_id);

    if (!inc || !wf_check_incident_announce(op, inc, r->command_epoch))
        return;
    inc->visibility = WF__INCIDENT_VISIBILITY__UNSPECIFIED;
    drop_restriction(&op->s->db, wf_incident_number(inc->id));
    wf_incident_store(op, inc);
    if (inc->resolved_at)
        wf_event_append(op, wf_incident_number(inc->id), disclosure_event(op, inc));
    else
        append_announcement(op, inc);
    WF_ANSWER_INCIDENT(op, inc, Wf__AnnounceIncidentResponse, wf__announce_incident_response__init);
}

// --- opening a private incident -----------------------------------------------------------------

#define REVEAL(column)                                                                             \
    column " = coalesce((SELECT text FROM private_texts p WHERE p.incident = ?1 AND placeholder "  \
           "= " column "), " column ")"

static void disclose_rows(struct wf_db *db, uint64_t incident)
{
    static const char *const statements[] = {
        "UPDATE restricted_incidents SET visibility = 0 WHERE incident = ?1",
        "DELETE FROM incident_members WHERE incident = ?1",
        "DELETE FROM lapsed WHERE incident = ?1 AND ops_group <> ''",
        "UPDATE tasks SET " REVEAL("title") " WHERE incident = ?1",
        "UPDATE OR REPLACE links SET " REVEAL("url") ", " REVEAL("title") " WHERE incident = ?1",
        "UPDATE vendor_tickets SET " REVEAL("state") ", " REVEAL("url") " WHERE incident = ?1",
        "UPDATE OR REPLACE vendor_tickets SET " REVEAL("vendor") ", " REVEAL(
            "ticket") " WHERE incident = ?1",
    };

    for (size_t i = 0; i < sizeof statements / sizeof *statements; i++)
        wf_db_run(db, statements[i], "i", (int64_t)incident);
}

// Adds the next batch of events to the rewrite. Until the last batch, the API reveals the rest to everyone.
static void disclose_events(struct wf_op *op, const char *id, struct wf_event_rewrite *rewrite)
{
    struct wf_db *db = &op->s->db;
    uint64_t incident = wf_incident_number(id);
    int64_t seqs[BATCH_EVENTS];
    size_t n = wf_rows_numbers(
        db,
        wf_db_query(
            db,
            "SELECT seq FROM events WHERE incident = ?1 AND seq >"
            " (SELECT disclosed_seq FROM restricted_incidents WHERE incident = ?1) ORDER BY seq",
            "i", (int64_t)incident),
        seqs, BATCH_EVENTS);

    for (size_t i = 0; i < n; i++) {
        Wf__Event *e = wf_event_read(db, op->arena, (uint64_t)seqs[i]);
        if (!e || !wf_private_reveal(db, op->arena, "", incident, &e->base))
            continue;
        e->disclosed = e->redacted_by == 0;
        wf_event_rewrite_add(rewrite, e);
    }
    op->work += (unsigned)n;
    if (n < BATCH_EVENTS) {
        drop_restriction(db, incident);
        return;
    }
    wf_db_run(db, "UPDATE restricted_incidents SET disclosed_seq = ? WHERE incident = ?", "ii",
              seqs[n - 1], (int64_t)incident);
    wf_due_set(op, WF_DUE_DISCLOSURE, id, op->time + BATCH_PAUSE_MS);
}

void wf_disclosure_fall_due(struct wf_op *op, const char *id)
{
    struct wf_event_rewrite rewrite = {0};

    if (op->s->alone) // the copy has neither the texts nor the events
        return;
    disclose_events(op, id, &rewrite);
    if (rewrite.n > 0)
        wf_event_rewrite_commit(
            op, &rewrite, 0,
            wf_privacy_event(
                op, WF__PRIVACY_ACTION__HISTORY_DISCLOSED,
                wf_arena_printf(op->arena, "More events of %s were opened to everyone", id)));
}

// The announcement could send a text that the redaction has yet to reach.
static bool need_finished_redactions(struct wf_op *op)
{
    return !wf_db_int(&op->s->db, 0,
                      "SELECT length(sweep) FROM redaction_jobs"
                      " WHERE id = (SELECT max(id) FROM redaction_jobs)",
                      "") ||
           wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_REDACTION_RUNNING,
                     "a redaction is running: open the incident when it has finished");
}

bool wf_check_disclose(struct wf_op *op, const Wf__Incident *inc, uint64_t epoch)
{
    return wf_need_private(op, inc) && wf_need_command(op, inc, epoch) &&
           need_finished_redactions(op);
}

void wf_incident_disclose(struct wf_op *op, const Wf__DiscloseIncidentRequest *r)
{
    Wf__Incident *inc = wf_incident_load(op, r->incident_id);
    uint64_t incident = op->private_incident;
    struct wf_event_rewrite rewrite = {0};

    if (!inc || !wf_check_disclose(op, inc, r->command_epoch))
        return;
    disclose_rows(&op->s->db, incident);
    wf_private_reveal(&op->s->db, op->arena, "", incident, &inc->base);
    inc->visibility = WF__INCIDENT_VISIBILITY__UNSPECIFIED;
    wf_incident_store(op, inc);
    disclose_events(op, inc->id, &rewrite);
    Wf__Event *e = disclosure_event(op, inc);
    wf_audit_change(op, inc->id, e->text, wf_event_rewrite_commit(op, &rewrite, incident, e));
    if (inc->resolved_at)
        op->s->hooks->postmortem_begin(op, inc);
    else
        append_announcement(op, inc);
    WF_ANSWER_INCIDENT(op, inc, Wf__DiscloseIncidentResponse, wf__disclose_incident_response__init);
}
