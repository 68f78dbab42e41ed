// SPDX-License-Identifier: Apache-2.0
#include "state/core/private_texts.h"

#include <inttypes.h>

#include "domain/pager/match/signal.h"
#include "proto/fields.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/mcp_scopes.h"
#include "state/core/queries/reader.h"

enum { QUOTED_MAX = 300 }; // bytes of a text within a sentence, as for ordinary incidents
enum { NO_ROW = -1 };

// An incident that is being opened still has a row, with the visibility 0.
static int64_t read_visibility(struct wf_db *db, uint64_t incident)
{
    return wf_db_int(db, NO_ROW, "SELECT visibility FROM restricted_incidents WHERE incident = ?",
                     "i", (int64_t)incident);
}

static int64_t stored_visibility(struct wf_db *db, uint64_t incident)
{
    return incident == 0 || wf_schema_version(db) < WF_SCHEMA_6 ? NO_ROW
                                                                : read_visibility(db, incident);
}

Wf__IncidentVisibility wf_incident_visibility(struct wf_db *db, uint64_t incident)
{
    int64_t stored = stored_visibility(db, incident);

    return stored == NO_ROW ? WF__INCIDENT_VISIBILITY__UNSPECIFIED : (Wf__IncidentVisibility)stored;
}

bool wf_incident_is_quiet(struct wf_db *db, uint64_t incident)
{
    return wf_incident_visibility(db, incident) != WF__INCIDENT_VISIBILITY__UNSPECIFIED;
}

bool wf_incident_is_private(struct wf_db *db, uint64_t incident)
{
    return wf_incident_visibility(db, incident) == WF__INCIDENT_VISIBILITY__PRIVATE;
}

bool wf_state_incident_is_private(struct wf_state *s, uint64_t incident)
{
    return incident != 0 && s->schema >= WF_SCHEMA_6 &&
           read_visibility(&s->db, incident) == WF__INCIDENT_VISIBILITY__PRIVATE;
}

const char *wf_member_name(const struct wf_principal *who)
{
    for (int i = 0; who && i < who->n_scopes; i++)
        if (wf_is_mcp_scope(who->scopes[i]))
            return "";
    return who ? who->name : "";
}

bool wf_incident_has_member(struct wf_db *db, uint64_t incident, const char *user)
{
    return wf_db_int(db, 0, "SELECT 1 FROM incident_members WHERE incident = ? AND user = ?", "is",
                     (int64_t)incident, user);
}

int wf_check_incident_member(struct wf_db *db, uint64_t incident, const struct wf_principal *who,
                             struct wf_err *err)
{
    const char *user = wf_member_name(who);

    if (!wf_incident_is_private(db, incident) || wf_incident_has_member(db, incident, user))
        return WF_OK;
    const char *advice = "assistants cannot be members";
    if (who && *user)
        advice = who->role == WF__ROLE__ADMIN ? "add yourself first, which notifies its members"
                                              : "ask one of its members to add you";
    return wf_fail_reason(err, WF_PERMISSION_DENIED, WF_WHY_NOT_INCIDENT_MEMBER,
                          "INC-%" PRIu64 " is private: %s", incident, advice);
}

// --- hiding -------------------------------------------------------------------------------------

static void salted_hash(struct wf_op *op, const void *data, size_t len, uint8_t out[WF_HASH_SIZE])
{
    uint8_t salt[WF_HASH_SIZE] = {0};
    sqlite3_stmt *q =
        wf_db_query(&op->s->db, "SELECT salt FROM restricted_incidents WHERE incident = ?", "i",
                    (int64_t)op->private_incident);

    if (wf_db_next(&op->s->db, q))
        wf_db_blob(q, 0, salt, sizeof salt);
    wf_db_done(q);
    wf_hash_pair(salt, sizeof salt, data, len, out);
}

void wf_private_salt_digest(struct wf_op *op)
{
    salted_hash(op, op->s->meta.digest, WF_HASH_SIZE, op->s->meta.digest);
}

const char *wf_private_hide(struct wf_op *op, const char *text)
{
    struct wf_db *db = &op->s->db;
    int64_t incident = (int64_t)op->private_incident;
    uint8_t hash[WF_HASH_SIZE];
    char digits[WF_PLACEHOLDER_DIGITS + 1];
    const char *placeholder = wf_rows_text(
        db, op->arena,
        wf_db_query(db,
                    "SELECT placeholder FROM private_texts INDEXED BY private_texts_text"
                    " WHERE incident = ? AND text = ? ORDER BY placeholder",
                    "is", incident, text));

    if (placeholder)
        return placeholder;
    // With the event's number, a text that is written again after its redaction gets a new row.
    const char *hashed = wf_arena_printf(op->arena, "%" PRIu64 " %s", op->s->meta.last_seq, text);
    salted_hash(op, hashed, strlen(hashed), hash);
    placeholder = wf_arena_printf(op->arena, WF_PLACEHOLDER_PREFIX "%s",
                                  wf_hex(hash, WF_PLACEHOLDER_DIGITS / 2, digits));
    wf_db_run(db, "REPLACE INTO private_texts VALUES(?, ?, ?)", "iss", incident, placeholder, text);
    return placeholder;
}

static const char *find_text(struct wf_db *db, struct wf_arena *a, uint64_t incident,
                             const char *placeholder)
{
    return wf_rows_text(
        db, a,
        wf_db_query(db, "SELECT text FROM private_texts WHERE incident = ? AND placeholder = ?",
                    "is", (int64_t)incident, placeholder));
}

const char *wf_private_original(struct wf_op *op, const char *s)
{
    const char *text = op->private_incident != 0 && wf_starts_with_placeholder(s)
                           ? find_text(&op->s->db, op->arena, op->private_incident, s)
                           : NULL;

    return text ? text : s;
}

// --- revealing ----------------------------------------------------------------------------------

struct reveal {
    struct wf_db *db;
    struct wf_arena *arena;
    const char *user;
    uint64_t incident; // that the next two fields are about
    bool has_texts, may_read;
    bool changed;
};

static void look_up_access(struct reveal *r, uint64_t incident)
{
    if (incident == r->incident)
        return;
    int64_t visibility = stored_visibility(r->db, incident);
    bool opening = visibility == WF__INCIDENT_VISIBILITY__UNSPECIFIED;
    r->incident = incident;
    r->has_texts = opening || visibility == WF__INCIDENT_VISIBILITY__PRIVATE;
    r->may_read = opening || (r->has_texts && wf_incident_has_member(r->db, incident, r->user));
}

static const char *reveal_string(struct reveal *r, uint64_t incident, const char *s)
{
    enum {
        PLACEHOLDERS_MAX = 64
    }; // more than any sentence has; an alert's details could be full of them
    const char *done = "", *rest = s, *at = s;

    for (int i = 0; i < PLACEHOLDERS_MAX && (at = strstr(at, WF_PLACEHOLDER_PREFIX)); i++, at++) {
        look_up_access(r, incident);
        if (!r->has_texts || !wf_starts_with_placeholder(at))
            continue;
        const char *placeholder = wf_arena_copy(r->arena, at, WF_PLACEHOLDER_LEN);
        const char *text = r->may_read ? find_text(r->db, r->arena, incident, placeholder) : NULL;
        if (text && strcmp(s, placeholder) != 0)
            text = wf_arena_cut(r->arena, text, QUOTED_MAX);
        done = wf_arena_printf(r->arena, "%s%.*s%s", done, (int)(at - rest), rest,
                               text ? text : WF_PRIVATE_TEXT);
        rest = at + WF_PLACEHOLDER_LEN;
        r->changed = true;
    }
    return rest == s ? s : wf_arena_printf(r->arena, "%s%s", done, rest);
}

// Follows the replacement of the incident's strings.
static void finish_incident(struct reveal *r, Wf__Incident *inc)
{
    if (!*inc->title_placeholder)
        return;
    inc->title = inc->title_placeholder;
    inc->title_placeholder = "";
    inc->caller_is_member = r->may_read && *r->user;
    if (!wf_is_web_url(inc->call_url)) // hidden or redacted
        inc->call_url = "";
    if (!r->may_read)
        inc->n_services = inc->n_component_groups = 0;
}

static uint64_t incident_named_by(const ProtobufCMessage *m)
{
    const ProtobufCMessage *inc =
        m->descriptor == &wf__incident__descriptor ? m : wf_field_message(m, "incident");

    return wf_incident_number(inc ? wf_field_text(inc, "id") : wf_field_text(m, "incident_id"));
}

// NOLINTNEXTLINE(misc-no-recursion): the API's messages do not contain themselves
static void reveal_message(struct reveal *r, uint64_t outer, ProtobufCMessage *m)
{
    uint64_t named = incident_named_by(m), incident = named != 0 ? named : outer;

    // Non-members write alerts, and a member's edit of a status post is published.
    if (m->descriptor == &wf__alert__descriptor || m->descriptor == &wf__status_post__descriptor)
        return;
    for (struct wf_field_iter it = wf_fields_of(m); wf_field_next(&it);)
        if (it.text)
            *it.text = reveal_string(r, incident, *it.text);
        else
            reveal_message(r, incident, it.nested);
    if (m->descriptor == &wf__incident__descriptor)
        finish_incident(r, (Wf__Incident *)m);
}

bool wf_private_reveal(struct wf_db *db, struct wf_arena *a, const char *user, uint64_t incident,
                       ProtobufCMessage *m)
{
    struct reveal r = {.db = db, .arena = a, .user = user};

    reveal_message(&r, incident, m);
    return r.changed;
}

bool wf_state_reveal(struct wf_state_reader *r, struct wf_arena *a, const char *user,
                     const char *incident_id, ProtobufCMessage *m)
{
    wf_private_reveal(r->db, a, user, wf_incident_number(incident_id), m);
    return wf_reader_finish(r, WF_OK, NULL) == WF_OK;
}

bool wf_state_is_private(struct wf_state_reader *r, const char *incident_id)
{
    bool is_private = wf_incident_is_private(r->db, wf_incident_number(incident_id));

    return wf_reader_finish(r, WF_OK, NULL) == WF_OK && is_private;
}
