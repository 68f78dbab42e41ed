// SPDX-License-Identifier: Apache-2.0
#include "state/alerts/alerts.h"

#include <string.h>

#include "base/limits/state.h"
#include "domain/pager/match/signal.h"
#include "proto/names.h"
#include "proto/time.h"
#include "state/auth/grants.h"
#include "state/core/actors.h"
#include "state/core/db/batch.h"
#include "state/core/due.h"
#include "state/core/hooks.h"
#include "state/core/near.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/queries/read_time.h"
#include "state/core/resources/things.h"
#include "state/integrations/sources.h"
#include "state/responders/command_handover.h"
#include "state/alerts/decoys.h"
#include "state/alerts/ledger.h"
#include "state/escalation/person_state.h"
#include "state/chat/messages/chat.h"
#include "state/outbox/held_review.h"
#include "state/outbox/not_notified.h"
#include "state/outbox/notified.h"
#include "state/outbox/overrun.h"
#include "state/outbox/slices.h"
#include "state/forecast/next_step.h"
#include "state/integrations/late.h"
#include "state/integrations/routing_keys.h"
#include "state/outages/cause_tables.h"
#include "state/alert_rules/holds.h"
#include "state/services/memo.h"
#include "state/services/service.h"
#include "state/services/service_names.h"
#include "state/alert_rules/silence.h"
#include "state/degraded/alone.h"
#include "state/degraded/positions.h"
#include "state/degraded/spooled.h"
#include "state/outages/symptoms.h"

#define NO_SUCH_ALERT "there is no alert \"%s\": see watchfire alert list"

int64_t wf_alert_number(const char *id)
{
    return (int64_t)wf_id_number("ALT-", id);
}

const char *wf_alert_id(struct wf_arena *a, int64_t number)
{
    char id[WF_ID_SIZE];

    return wf_arena_text(a, wf_id_text("ALT-", (uint64_t)number, id));
}

int64_t wf_alert_open(struct wf_db *db, const char *service, const char *key)
{
    if (key[0] == '\0')
        return 0;
    return wf_db_int(db, 0, "SELECT id FROM open_alerts WHERE owner = ? AND key = ?", "ss", service,
                     key);
}

bool wf_need_alert_room(struct wf_op *op, const char *owner, int64_t more)
{
    if (more <= 0)
        return true;
    int64_t open = wf_mark(&op->s->db, WF_MARK_OPEN, owner, "");
    wf_near(op, owner, open, open + more, WF_ALERTS_OPEN_MAX, "open alerts");
    return open + more <= WF_ALERTS_OPEN_MAX ||
           wf_refuse_at(op, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY, "service", WF_ALERTS_OPEN_MAX,
                        "%s would have more than %d open alerts: resolve some first", owner,
                        WF_ALERTS_OPEN_MAX);
}

static const struct wf_shared_key last_alert = {WF_SHARED_LAST_ALERT, WF_TABLE_ALERTS, "", 0};

static int64_t next_number(struct wf_db *db)
{
    struct wf_shared_read unshared = {0}, *last = wf_db_shared(db, &last_alert);

    if (!last)
        last = &unshared;
    if (!last->known)
        last->number = wf_db_int(db, 0, "SELECT max(id) FROM alerts", "");
    last->known = true;
    return last->number + 1;
}

// Returns true if the row is new, but only if it may be: finding that out costs an old row a statement.
static bool write_row(struct wf_db *db, const struct wf_alert *a, struct wf_bytes doc,
                      bool may_be_new)
{
    static const struct wf_insert row =
        WF_INSERT(WF_TABLE_ALERTS, "isib", "INSERT OR FAIL INTO alerts VALUES", "(?, ?, ?, ?)", "");
    struct wf_shared_read *last = wf_db_shared(db, &last_alert);

    if (last && last->known && a->number > last->number) {
        last->number = a->number;
        wf_db_insert(db, &row, a->number, a->owner, a->print, doc.data, doc.len);
        return may_be_new;
    }
    if (may_be_new) {
        wf_db_run(db, "INSERT OR IGNORE INTO alerts VALUES(?, ?, ?, ?)", "isib", a->number,
                  a->owner, a->print, doc.data, doc.len);
        if (sqlite3_changes(db->conn) > 0)
            return true;
    }
    wf_db_run(db,
              "INSERT INTO alerts VALUES(?1, ?2, ?3, ?4) ON CONFLICT DO UPDATE SET print = ?3,"
              " doc = ?4",
              "isib", a->number, a->owner, a->print, doc.data, doc.len);
    return false;
}

void wf_alert_new(struct wf_op *op, const char *owner, const Wf__Service *service, Wf__Signal *s,
                  struct wf_alert *out)
{
    struct wf_db *db = &op->s->db;
    Wf__Alert *m = WF_NEW(op->arena, Wf__Alert, wf__alert__init);

    *out = (struct wf_alert){.number = next_number(db), .m = m, .owner = owner, .service = service};
    if (op->s->alone)
        out->number = wf_alone_alert_number(op);
    m->id = wf_alert_id(op->arena, out->number);
    m->service = service ? service->name : "";
    m->signal = s;
    m->shadow = service && service->shadow;
    m->policy = wf_service_routed_policy(op, service);
    wf_service_keep_wait(op, service, m);
    m->state = WF__ALERT_STATE__TRIGGERED;
    m->urgency = WF__URGENCY__HIGH;
    m->count = 1;
    m->triggered_at = m->repeated_at = wf_arena_time(op->arena, wf_taken(op));
    wf_db_run(db, "INSERT INTO open_alerts VALUES(?, ?, ?, 0)", "iss", out->number, owner, s->key);
    if (wf_near_count(db, owner, 1) && service && wf_due_at(db, WF_DUE_FULL, owner) == 0)
        wf_due_set(op, WF_DUE_FULL, owner, op->time);
}

static void move_back(Google__Protobuf__Timestamp *t, int64_t by)
{
    if (t)
        wf_timestamp_init(t, wf_timestamp_ms(t) - by);
}

// The document's times are ahead by what the cluster's time was set back since it was stored.
static void set_back(Wf__Alert *m, int64_t by)
{
    move_back(m->repeated_at, by);
    move_back(m->held_at, by);
    move_back(m->escalates_at, by);
    move_back(m->ack_ends_at, by);
    for (size_t i = 0; i < m->n_people; i++)
        wf_person_set_back(m->people[i], by);
}

static bool read_row(struct wf_db *db, struct wf_arena *a, int64_t number, struct wf_alert *out)
{
    number = wf_spooled_alert(db, number);
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT doc, a.owner, print, ahead FROM alerts a"
                                  " LEFT JOIN open_alerts USING(id) WHERE id = ?",
                                  "i", number);

    *out = (struct wf_alert){.number = number};
    if (wf_db_next(db, q) && (out->m = wf_row_doc(db, a, &wf__alert__descriptor, q))) {
        out->owner = wf_arena_text(a, wf_db_text(q, 1));
        out->print = sqlite3_column_int64(q, 2);
        out->moved = sqlite3_column_int64(q, 3) != 0;
        set_back(out->m, sqlite3_column_int64(q, 3));
    }
    wf_db_done(q);
    return out->m != NULL;
}

bool wf_alert_load(struct wf_op *op, int64_t number, struct wf_alert *out)
{
    if (number == 0 || !read_row(&op->s->db, op->arena, number, out))
        return false;
    wf_slices_before_alert(op, out->number);
    wf_service_refresh_wait(op, out->m);
    out->service = wf_service_as_routed(op, wf_memo_service(op, out->m->service), out->m);
    return true;
}

bool wf_need_alert(struct wf_op *op, const char *id, struct wf_alert *out)
{
    if (wf_alert_load(op, wf_alert_number(id), out))
        return true;
    wf_refuse_at(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_ALERT, "alert_id", 0, NO_SUCH_ALERT,
                 wf_arena_cut(op->arena, id, WF_USER_NAME_MAX));
    return false;
}

void wf_alert_store(struct wf_op *op, const struct wf_alert *a, wf_unix_ms due)
{
    struct wf_db *db = &op->s->db;
    bool may_be_new = a->m->count == 1 && wf_timestamp_ms(a->m->triggered_at) == wf_taken(op);

    if (op->s->alone)
        a->m->no_quorum = op->s->alone->region;
    if (a->m->state != WF__ALERT_STATE__ACKNOWLEDGED || *a->m->merged_into)
        a->m->snoozed = false;
    wf_position_stored(op, a);
    wf_holds_store(op, a);
    bool is_new = write_row(db, a, wf_row_pack(op->arena, &a->m->base), may_be_new);
    wf_chat_follow(op, a);
    if (*a->m->requested_by)
        wf_due_by(op, WF_DUE_REQUEST, a->m->id, op->time);
    op->s->hooks->auto_post_follow(op, a);
    op->s->hooks->primary_follow(op, a);
    op->s->people += a->m->n_people;
    op->work += (unsigned)(a->m->n_people * WF_DUE_STEP / WF_ENTRY_PEOPLE);
    wf_due_set(op, WF_DUE_ALERT, wf_due_id(op, a->number), due == INT64_MAX ? 0 : due);
    if (a->m->state != WF__ALERT_STATE__RESOLVED) {
        if (!is_new) // its rows have just got its deadline
            wf_held_review_alert(op, a);
        if (a->moved)
            wf_db_run(db, "UPDATE open_alerts SET ahead = 0 WHERE id = ?", "i", a->number);
        return;
    }
    wf_db_run(db, "DELETE FROM open_alerts WHERE id = ?", "i", a->number);
    wf_db_run(db, "DELETE FROM paged WHERE alert = ?", "i", a->number);
    (void)wf_near_count(db, a->owner, -1);
    if (a->m->redact_key)
        wf_due_set(op, WF_DUE_REDACTION, a->m->id, op->time);
}

void wf_alert_change_owner(struct wf_op *op, int64_t number, const char *from, const char *to)
{
    static const char *const statements[] = {
        "UPDATE open_alerts SET owner = ?3 WHERE id = ?1 AND owner = ?2",
        "UPDATE alerts SET owner = ?3 WHERE id = ?1 AND owner = ?2",
        "UPDATE waiting SET owner = ?3 WHERE alert = ?1 AND owner = ?2",
        ("UPDATE told INDEXED BY told_alive SET owner = ?3"
         " WHERE alert = ?1 AND owner = ?2 AND live")};

    for (size_t i = 0; i < sizeof statements / sizeof *statements; i++)
        wf_db_run(&op->s->db, statements[i], "iss", number, from, to);
}

Wf__PagedPerson *wf_alert_person(const Wf__Alert *m, const char *user)
{
    for (size_t i = 0; i < m->n_people; i++)
        if (strcmp(m->people[i]->user, user) == 0)
            return m->people[i];
    return NULL;
}

Wf__PagedPerson *wf_alert_add_person(struct wf_op *op, Wf__Alert *m, const char *user)
{
    const Wf__PagedPerson *old = wf_alert_person(m, user);
    Wf__PagedPerson *p = wf_person_new(op->arena, user, old);
    size_t n = 0;

    for (size_t i = !old && m->n_people == wf_alert_people_max(op->s->schema); i < m->n_people; i++)
        if (m->people[i] != old)
            m->people[n++] = m->people[i];
    if (n < m->n_people)
        m->people[n] = p;
    else
        m->people = wf_arena_grow(op->arena, m->people, n, p);
    m->n_people = n + 1;
    return p;
}

wf_unix_ms wf_person_rules_from(const Wf__PagedPerson *p)
{
    return wf_timestamp_ms(p->rules_from ? p->rules_from : p->paged_at);
}

void wf_alert_follows(struct wf_op *op, const struct wf_alert *a, const char *user)
{
    if (wf_has_schema(op, WF_SCHEMA_4))
        wf_notified_assign(op, a, wf_alert_person(a->m, user));
    else
        wf_db_run(&op->s->db, "INSERT OR IGNORE INTO paged VALUES(?, ?)", "is", a->number, user);
}

// --- looking again ------------------------------------------------------------------------------

// Thousands of alerts may be concerned, so the command itself sets only one row.
void wf_alerts_look(struct wf_op *op, const char *service)
{
    wf_due_by(op, WF_DUE_ALERTS, service, op->time);
}

void wf_alerts_look_for(struct wf_op *op, const char *user)
{
    wf_mark_set(&op->s->db, WF_MARK_ERA, user, "", 0);
    wf_due_by(op, WF_DUE_ALERTS, wf_arena_printf(op->arena, "@%s", user), op->time);
}

// A person may have the alerts of all services, so this goes era by era. True if it has come to the end.
static bool look_for(struct wf_op *op, const char *user)
{
    struct wf_db *db = &op->s->db;
    int64_t era = wf_mark(db, WF_MARK_ERA, user, "");

    while ((era = wf_db_int(db, -1, "SELECT min(alert) >> 12 FROM paged WHERE alert >= ? << 12",
                            "i", era)) >= 0) {
        wf_db_run(db,
                  WF_DUE_INSERT
                  "SELECT ?, alert, ? FROM paged WHERE alert >> 12 = ? AND user = ?" WF_DUE_SOONER,
                  "iiis", (int64_t)WF_DUE_ALERT, op->time, era++, user);
        wf_due_count_rows(op);
        if (op->work++ >= WF_DUE_STEP)
            break;
    }
    wf_mark_set(db, WF_MARK_ERA, user, "", era < 0 ? 0 : era);
    return era < 0;
}

// Each alert that still depends on an incident marks itself again.
static void look_in_incident(struct wf_op *op, const char *id)
{
    const char *last = *id ? id : "~";

    wf_db_run(&op->s->db,
              WF_DUE_INSERT
              "SELECT ?, n, ? FROM marks WHERE kind = ? AND name BETWEEN ? AND ?" WF_DUE_SOONER,
              "iiiss", (int64_t)WF_DUE_ALERT, op->time, (int64_t)WF_MARK_COMMANDED, id, last);
    wf_db_run(&op->s->db, "DELETE FROM marks WHERE kind = ? AND name BETWEEN ? AND ?", "iss",
              (int64_t)WF_MARK_COMMANDED, id, last);
    wf_due_count_rows(op);
}

void wf_alerts_fall_due(struct wf_op *op, const char *whose)
{
    struct wf_db *db = &op->s->db;

    if (whose[0] == '#') {
        look_in_incident(op, whose + 1);
        return;
    }
    if (whose[0] == '@') {
        if (!look_for(op, whose + 1))
            wf_due_by(op, WF_DUE_ALERTS, whose, op->time);
        return;
    }
    if (whose[0] == '*')
        wf_db_run(
            db,
            WF_DUE_INSERT
            "SELECT ?, name, ? FROM marks WHERE kind = ? AND name NOT GLOB '@*'" WF_DUE_SOONER,
            "iii", (int64_t)WF_DUE_ALERTS, op->time, (int64_t)WF_MARK_OPEN);
    else
        wf_db_run(db,
                  WF_DUE_INSERT "SELECT ?, id, ? FROM open_alerts WHERE owner = ?" WF_DUE_SOONER,
                  "iis", (int64_t)WF_DUE_ALERT, op->time, whose);
    wf_due_count_rows(op);
}

Wf__Alert *wf_alert_last(struct wf_db *db, struct wf_arena *a, const char *service, const char *key)
{
    enum { LOOKED_BACK = 200 };
    int64_t number = wf_db_int(
        db, 0,
        "SELECT max(id) FROM alerts WHERE id IN (SELECT id FROM " WF_ALERTS_OF WF_NEWEST_FIRST
        " LIMIT ?) AND instr(doc, ?)",
        "sib", service, (int64_t)LOOKED_BACK, key, strlen(key));
    Wf__Alert *m = wf_alert_read(db, a, number);

    return m && strcmp(m->signal->key, key) == 0 ? m : NULL;
}

static bool is_source(struct wf_op *op, const char *name)
{
    return wf_routing_key_service(&op->s->db, op->arena, name) && !wf_orphaned(&op->s->db, name);
}

bool wf_alert_settles(struct wf_op *op, const Wf__Alert *resolved, const Wf__Signal *s)
{
    s = wf_signal_fit(op->arena, s);
    return strcmp(resolved->resolved_by, wf_the_pager.name) != 0 &&
           s->severity >= resolved->signal->severity && !wf_may_be_decoy(op, resolved) &&
           (strcmp(s->summary, resolved->signal->summary) == 0 ||
            is_source(op, resolved->resolved_by));
}

void wf_alerts_set_back(struct wf_op *op, int64_t by)
{
    struct wf_db *db = &op->s->db;

    wf_slices_drain(op);
    wf_db_run(db, "UPDATE open_alerts SET ahead = ahead + ?", "i", by);
    wf_db_run(db, "UPDATE leaders SET at = at - ?", "i", by);
    wf_causes_set_back(op, by);
    wf_db_run(db, "UPDATE waiting SET since = since - ?1, meant_at = meant_at - ?1", "i", by);
    wf_db_run(db, "UPDATE told SET since = since - ?1, at = at - ?1 WHERE live", "i", by);
    wf_db_run(db, "UPDATE pages SET made_at = made_at - ? WHERE made_at > ?", "ii", by, op->time);
    wf_db_run(db, "DELETE FROM marks WHERE kind = ?", "i", (int64_t)WF_MARK_RESTS);
    wf_notified_set_back(op, by);
    wf_overrun_set_back(op, by);
    // Hours, and silences that are to come, go by the calendar.
    wf_db_run(db, "UPDATE due SET at = ? WHERE kind = ?", "ii", op->time, (int64_t)WF_DUE_SILENCE);
    if (wf_db_int(db, 0, "SELECT 1 FROM open_alerts", ""))
        wf_holds_look(op, "");
}

// --- reading ------------------------------------------------------------------------------------

Wf__Alert *wf_alert_read(struct wf_db *db, struct wf_arena *a, int64_t number)
{
    struct wf_alert found;

    if (!read_row(db, a, number, &found))
        return NULL;
    if (found.m->state == WF__ALERT_STATE__RESOLVED) // a rename rewrites only open alerts
        found.m->service = wf_service_current_name(db, a, found.m->service);
    return found.m;
}

int wf_alert_get(struct wf_state_reader *r, const char *id, Wf__Alert **out, struct wf_err *err)
{
    *out = wf_alert_read(r->db, &r->arena, wf_alert_number(id));
    return *out ? WF_OK
                : wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_UNKNOWN_ALERT, NO_SUCH_ALERT,
                                 wf_arena_cut(&r->arena, id, WF_USER_NAME_MAX));
}

// Adds what the alert's service and its pages know.
static void complete(struct wf_state_reader *r, Wf__Alert *a)
{
    const Wf__Service *s = (void *)wf_thing_find(r->db, &r->arena, &wf_kind_service, a->service);

    if (s && a->signal && !*a->signal->runbook_url && !*a->signal->runbook_text)
        a->signal->runbook_url = s->runbook_url;
    wf_not_notified_fill(r->db, &r->arena, a, &(int){WF_NOT_NOTIFIED_ROWS});
    a->commander_status = wf_commander_status(r->db, &r->arena, a);
    wf_symptoms_fill(r->db, &r->arena, a);
    wf_alert_fill_unknown(r->db, &r->arena, a);
    wf_silence_fill(r->db, &r->arena, a, &(int64_t){WF_SILENCE_STEPS});
    for (size_t i = 0; i < a->n_people; i++)
        if (wf_alert_fate(r->db, &r->arena, a, a->people[i], 0) == WF_FATE_FAILED)
            wf_person_apply(a->people[i], WF_PERSON_ON_UNREACHABLE);
}

int wf_query_alert(struct wf_state_reader *r, const Wf__GetAlertRequest *q, ProtobufCMessage **out,
                   struct wf_err *err)
{
    Wf__GetAlertResponse *answer =
        WF_NEW(&r->arena, Wf__GetAlertResponse, wf__get_alert_response__init);
    int rc = wf_alert_get(r, q->alert_id, &answer->alert, err);

    *out = &answer->base;
    if (rc != WF_OK)
        return rc;
    complete(r, answer->alert);
    if (!*q->escalated_by)
        return WF_OK;
    struct wf_next_step next =
        wf_forecast_next_step(r->db, &r->arena, answer->alert, q->escalated_by, wf_reader_now(r));
    answer->escalates_to = next.paged.user;
    answer->n_escalates_to = next.paged.n;
    answer->escalation_skips = next.skipped.user;
    answer->n_escalation_skips = next.skipped.n;
    return WF_OK;
}
