// SPDX-License-Identifier: Apache-2.0
#include "state/cluster/requests.h"

#include <string.h>

#include "base/assert.h"
#include "base/limits.h"
#include "base/limits/state.h"
#include "state/auth/access.h"
#include "state/core/allowance.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/incident/incident.h"
#include "state/alerts/alerts.h"
#include "state/postmortems/postmortem.h"

static const wf_unix_ms hour = 3600 * 1000;
// The most rows deleted to make room for a new one. More than one, so that a full memory shrinks.
enum { ROOM_STEP = 4 };
enum { STEP_BYTES = 1024 * 1024 }; // of one caller, deleted at once: a row may have 32 KiB
// Size of a row without its id (which is also in the index) and its result.
enum { ROW_BYTES = 80 };

static bool memorable(const struct wf_op *op)
{
    return !op->dry && !op->cmd->request_id_assigned && op->cmd->request_id[0] != '\0';
}

// Refuses the retry of a request that created a token, because only the first answer had the
// secret.
static bool secret_is_gone(struct wf_op *op, struct wf_bytes known)
{
    if (op->cmd->request_case != WF__COMMAND__REQUEST_CREATE_TOKEN)
        return false;
    const Wf__Result *r =
        wf_arena_unpack(op->arena, &wf__result__descriptor, known.len, known.data);
    if (!r || r->code != WF_OK)
        return false;
    const Wf__CreateTokenResponse *made = wf_arena_unpack(
        op->arena, &wf__create_token_response__descriptor, r->response.len, r->response.data);
    const char *id = made && made->token ? made->token->id : "a token";
    wf_refuse_at(op, WF_ALREADY_EXISTS, WF_WHY_SECRET_GONE, "request_id", 0,
                 "%s was created with request id \"%s\", and its secret cannot be shown again: "
                 "revoke it (watchfire token revoke %s) and create another with a new request id",
                 id, wf_arena_cut(op->arena, op->cmd->request_id, WF_REQUEST_ID_MAX), id);
    return true;
}

// --- answers ------------------------------------------------------------------------------------

// An answer that only shows one of these is stored without it: it may take 64 KiB for a request of
// 50 bytes. The column "shown" has its number * KINDS + its kind, or 0.
enum { INCIDENT, ALERT, POSTMORTEM, KINDS };

// A retry gets only the first field of these responses. List a released response here when it gains
// a second field, or this version would store other rows than the release.
static bool retry_omits_other_fields(const ProtobufCMessageDescriptor *d)
{
    return d == &wf__trigger_alert_response__descriptor ||
           d == &wf__call_people_response__descriptor ||
           d == &wf__publish_postmortem_response__descriptor;
}

static int64_t shown_by(const ProtobufCMessage *response)
{
    const ProtobufCMessageDescriptor *d = response ? response->descriptor : NULL;

    if (!d || (d->n_fields != 1 && !retry_omits_other_fields(d)) || d->fields[0].id != 1 ||
        d->fields[0].type != PROTOBUF_C_TYPE_MESSAGE ||
        d->fields[0].label == PROTOBUF_C_LABEL_REPEATED)
        return 0;
    const ProtobufCMessage *m =
        *(ProtobufCMessage *const *)((const char *)response + d->fields[0].offset);
    if (m && m->descriptor == &wf__incident__descriptor)
        return (int64_t)wf_incident_number(((const Wf__Incident *)m)->id) * KINDS + INCIDENT;
    if (m && m->descriptor == &wf__alert__descriptor)
        return wf_alert_number(((const Wf__Alert *)m)->id) * KINDS + ALERT;
    if (m && m->descriptor == &wf__postmortem__descriptor)
        return (int64_t)wf_incident_number(((const Wf__Postmortem *)m)->incident_id) * KINDS +
               POSTMORTEM;
    return 0;
}

static struct wf_bytes without_response(struct wf_op *op)
{
    Wf__Result r = op->result;

    r.response = (ProtobufCBinaryData){0, NULL};
    return wf_arena_pack(op->arena, &r.base);
}

// Only the id is left of an alert that was deleted for its age.
static Wf__Alert *alert_now(struct wf_op *op, int64_t number)
{
    Wf__Alert *m = wf_alert_read(&op->s->db, op->arena, number);

    if (m)
        return m;
    m = WF_NEW(op->arena, Wf__Alert, wf__alert__init);
    m->id = wf_alert_id(op->arena, number);
    m->state = WF__ALERT_STATE__RESOLVED;
    m->signal = WF_NEW(op->arena, Wf__Signal, wf__signal__init);
    return m;
}

// All responses that show one kind have the same bytes, so any of them serves.
static struct wf_bytes response_now(struct wf_op *op, int64_t shown)
{
    Wf__ChangeIncidentStateResponse incident = WF__CHANGE_INCIDENT_STATE_RESPONSE__INIT;
    Wf__ResolveAlertResponse alert = WF__RESOLVE_ALERT_RESPONSE__INIT;
    Wf__WaivePostmortemResponse postmortem = WF__WAIVE_POSTMORTEM_RESPONSE__INIT;
    struct wf_arena *a = op->arena;

    if (shown % KINDS == ALERT) {
        alert.alert = alert_now(op, shown / KINDS);
        return wf_arena_pack(a, &alert.base);
    }
    incident.incident = wf_incident_read(&op->s->db, a, (uint64_t)(shown / KINDS), true);
    if (shown % KINDS == INCIDENT)
        return wf_arena_pack(a, &incident.base);
    postmortem.postmortem = wf_postmortem_read(&op->s->db, a, incident.incident);
    return wf_arena_pack(a, &postmortem.base);
}

static struct wf_bytes with_response(struct wf_op *op, struct wf_bytes kept, int64_t shown)
{
    Wf__Result *r = wf_arena_unpack(op->arena, &wf__result__descriptor, kept.len, kept.data);

    if (!r)
        return kept; // the database has failed, which the end of the batch reports
    struct wf_bytes response = response_now(op, shown);
    r->response = (ProtobufCBinaryData){response.len, (uint8_t *)response.data};
    return wf_arena_pack(op->arena, &r->base);
}

// Compares the command with the stored request of the same id (fingerprint, shown, result):
// either a retry or a different request.
static void compare(struct wf_op *op, sqlite3_stmt *q, int at, struct wf_bytes *known)
{
    const ProtobufCBinaryData *print = &op->cmd->fingerprint;
    size_t n = (size_t)sqlite3_column_bytes(q, at);

    if (n != print->len || (n > 0 && memcmp(sqlite3_column_blob(q, at), print->data, n) != 0)) {
        wf_refuse_at(op, WF_ALREADY_EXISTS, WF_WHY_REQUEST_ID_REUSED, "request_id", 0,
                     "request id \"%s\" was used for another request, which was applied. If this "
                     "is a retry, check the result before you choose a new id",
                     wf_arena_cut(op->arena, op->cmd->request_id, WF_REQUEST_ID_MAX));
        return;
    }
    int64_t shown = sqlite3_column_int64(q, at + 1);
    known->len = (size_t)sqlite3_column_bytes(q, at + 2);
    known->data = wf_arena_copy(op->arena, sqlite3_column_blob(q, at + 2), known->len);
    if (shown != 0)
        *known = with_response(op, *known, shown);
    if (secret_is_gone(op, *known))
        *known = (struct wf_bytes){NULL, 0};
}

// --- forgetting ---------------------------------------------------------------------------------

// Returns the newest request that may be deleted by age; 0 or less: none.
static int64_t last_to_expire(const struct wf_state *s)
{
    return (int64_t)s->meta.requests - s->dedup.kept;
}

// Deletes at most most of a caller's oldest requests, if they are from until or earlier. Returns
// their number.
static int forget(struct wf_state *s, int64_t caller, wf_unix_ms until, int64_t most)
{
    int64_t last = 0, bytes = 0;
    int n = 0;
    sqlite3_stmt *q = wf_db_query(
        &s->db, "SELECT n, at, bytes FROM requests WHERE caller = ? AND n <= ? ORDER BY n", "ii",
        caller, last_to_expire(s));

    // Each tick comes here for each caller, so the first row that stays is the last that is read.
    while (n < most && bytes < STEP_BYTES && wf_db_next(&s->db, q) &&
           sqlite3_column_int64(q, 1) <= until) {
        n++;
        last = sqlite3_column_int64(q, 0);
        bytes += sqlite3_column_int64(q, 2);
    }
    wf_db_done(q);
    if (n == 0)
        return 0;
    wf_db_run(&s->db, "DELETE FROM requests WHERE caller = ? AND n <= ?", "ii", caller, last);
    wf_db_run(&s->db, "UPDATE request_callers SET bytes = bytes - ? WHERE id = ?", "ii", bytes,
              caller);
    return n;
}

// Returns the time from which the next id's day counts; 0: none may expire.
static wf_unix_ms oldest(struct wf_state *s)
{
    wf_unix_ms spared = wf_mark(&s->db, WF_MARK_SPARED, "", "") - WF_DEDUP_MS;
    wf_unix_ms at =
        wf_db_int(&s->db, 0,
                  "SELECT min(r.at) FROM request_callers c CROSS JOIN requests r"
                  " ON r.caller = c.id AND r.n = (SELECT min(n) FROM requests WHERE caller = c.id)"
                  " WHERE r.n <= ?",
                  "i", last_to_expire(s));

    return at != 0 && at < spared ? spared : at;
}

// The tick that comes for spared ids is at most 70 minutes later, so it does not spare them again.
void wf_requests_after_step(struct wf_state *s, int64_t step)
{
    if (s->meta.requests == 0 || (step >= 0 && step < 2 * hour))
        return;
    wf_mark_set(&s->db, WF_MARK_SPARED, "", "", s->meta.time + WF_DEDUP_KEPT_MS);
    s->oldest_request = oldest(s);
}

void wf_requests_expire(struct wf_state *s, wf_unix_ms now)
{
    int64_t caller = 0;

    if (now < wf_mark(&s->db, WF_MARK_SPARED, "", ""))
        return;
    for (int left = WF_EXPIRE_STEP; left > 0;) {
        caller =
            wf_db_int(&s->db, 0, "SELECT min(id) FROM request_callers WHERE id > ?", "i", caller);
        if (caller == 0)
            break;
        left -= forget(s, caller, now - WF_DEDUP_MS, left);
    }
    wf_db_run(&s->db, "DELETE FROM request_callers WHERE bytes = 0", "");
    s->oldest_request = oldest(s);
}

wf_unix_ms wf_requests_due(const struct wf_state *s)
{
    if (s->oldest_request == 0)
        return INT64_MAX;
    return (s->oldest_request + WF_DEDUP_MS + hour - 1) / hour * hour;
}

void wf_requests_load(struct wf_state *s)
{
    s->oldest_request = oldest(s);
}

// --- the command at hand ------------------------------------------------------------------------

static bool need_room(struct wf_op *op, int64_t bytes)
{
    const struct wf_dedup *d = &op->s->dedup;
    int64_t most = wf_places(op, d->bytes);

    if (bytes < d->day_bytes ||
        forget(op->s, op->request_caller, op->time - d->kept_ms, ROOM_STEP) > 0 || bytes < most)
        return true;
    if (bytes < most + wf_allowance_grace((int)op->cmd->request_case))
        return true;
    return wf_refuse_at(
        op, WF_RESOURCE_EXHAUSTED, WF_WHY_REQUEST_IDS_FULL, "request_id", most,
        "%s has sent so many requests in %d minutes that their ids take %lld MB: nothing was "
        "done; write more slowly, or spread the work over several users",
        op->actor->name, (int)(d->kept_ms / 60000), (long long)(bytes / 1000000));
}

bool wf_requests_recall(struct wf_op *op, struct wf_bytes *known)
{
    const Wf__Command *c = op->cmd;
    int64_t bytes = 0;
    bool found = false;

    if (!wf_need_text(op, "request_id", c->request_id, 0, WF_REQUEST_ID_MAX))
        return true;
    if (!memorable(op))
        return false;
    sqlite3_stmt *q = wf_db_query(&op->s->db,
                                  "SELECT c.id, c.bytes, r.fingerprint, r.shown, r.result"
                                  " FROM request_callers c LEFT JOIN requests r"
                                  " ON r.caller = c.id AND r.request_id = ? WHERE c.name = ?",
                                  "bs", c->request_id, strlen(c->request_id), op->actor->name);
    if (wf_db_next(&op->s->db, q)) {
        op->request_caller = sqlite3_column_int64(q, 0);
        bytes = sqlite3_column_int64(q, 1);
        found = sqlite3_column_type(q, 2) != SQLITE_NULL;
        if (found)
            compare(op, q, 2, known);
        wf_db_done(q);
    }
    return found || !need_room(op, bytes);
}

bool wf_state_request_fingerprint(struct wf_state_reader *r, const char *caller, const char *id,
                                  uint8_t out[WF_HASH_SIZE])
{
    sqlite3_stmt *q = wf_db_query(r->db,
                                  "SELECT r.fingerprint FROM request_callers c JOIN requests r"
                                  " ON r.caller = c.id AND r.request_id = ? WHERE c.name = ?",
                                  "bs", id, strlen(id), caller);
    bool found = wf_db_next(r->db, q) && sqlite3_column_bytes(q, 0) == WF_HASH_SIZE;

    if (found)
        wf_db_blob(q, 0, out, WF_HASH_SIZE);
    wf_db_done(q);
    return wf_reader_finish(r, WF_OK, NULL) == WF_OK && found;
}

int wf_state_request_outcome(struct wf_state_reader *r, const char *caller, const char *id,
                             bool *applied, uint64_t *incident, struct wf_err *err)
{
    int64_t shown = wf_db_int(r->db, -1,
                              "SELECT r.shown FROM request_callers c JOIN requests r"
                              " ON r.caller = c.id AND r.request_id = ? WHERE c.name = ?",
                              "bs", id, strlen(id), caller);

    *applied = shown >= 0;
    *incident = shown > 0 && shown % KINDS == INCIDENT ? (uint64_t)(shown / KINDS) : 0;
    return wf_reader_finish(r, WF_OK, err);
}

static void add_caller(struct wf_op *op)
{
    struct wf_db *db = &op->s->db;

    op->request_caller = wf_db_int(db, 0, "SELECT max(id) FROM request_callers", "") + 1;
    wf_db_run(db, "INSERT INTO request_callers VALUES(?, ?, 0)", "is", op->request_caller,
              op->actor->name);
}

size_t wf_requests_remember(struct wf_op *op, const uint8_t *result, size_t len)
{
    struct wf_state *s = op->s;
    const Wf__Command *c = op->cmd;
    struct wf_bytes kept = {result, len};

    if (!memorable(op) || op->result.code != WF_OK)
        return 0;
    int64_t shown = shown_by(op->response);
    if (shown != 0)
        kept = without_response(op);
    if (op->request_caller == 0)
        add_caller(op);
    size_t id_len = strlen(c->request_id);
    int64_t bytes = ROW_BYTES + 2 * (int64_t)id_len + (int64_t)kept.len;
    wf_db_run(&s->db, "INSERT INTO requests VALUES(?, ?, ?, ?, ?, ?, ?, ?)", "iibbiiib",
              op->request_caller, (int64_t)++s->meta.requests, c->request_id, id_len,
              c->fingerprint.data ? c->fingerprint.data : (uint8_t *)"", c->fingerprint.len,
              op->time, bytes, shown, kept.data, kept.len);
    wf_db_run(&s->db, "UPDATE request_callers SET bytes = bytes + ? WHERE id = ?", "ii", bytes,
              op->request_caller);
    if (s->oldest_request == 0 && last_to_expire(s) > 0)
        s->oldest_request = oldest(s);
    return (size_t)bytes;
}
