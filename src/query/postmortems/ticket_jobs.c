// SPDX-License-Identifier: Apache-2.0
#include "query/postmortems/ticket_jobs.h"

#include <string.h>
#include <strings.h>

#include "base/hash.h"
#include "base/limits/trackers.h"
#include "base/limits/delivery.h"
#include "proto/time.h"
#include "query/wording/filtered.h"
#include "state/auth/login_email.h"
#include "state/contact_methods/contacts.h"
#include "state/core/db/rows.h"
#include "state/core/queries/reader.h"
#include "state/core/resources/display_names.h"
#include "state/core/resources/things.h"
#include "state/incident/incident.h"
#include "state/postmortems/actions.h"
#include "state/trackers/tracker.h"

enum { MARKER_BYTES = 10, TITLE_MAX = 255 }; // Jira's limit; hiding a value can lengthen a title

static bool end_reading(struct wf_state_reader *r, bool begun)
{
    struct wf_err err;

    return wf_reader_end(r, begun, WF_OK, &err) == WF_OK;
}

static struct wf_tracker_view view_of(struct wf_db *db, struct wf_arena *a, const Wf__Tracker *t,
                                      wf_unix_ms now)
{
    struct wf_tracker_view v = {.tracker = t};

    if (!t)
        return v;
    v.status = wf_outbound_status(db, a, wf_tracker_subscription(t->name));
    v.has_tickets = wf_db_int(db, 0, "SELECT 1 FROM tickets WHERE tracker = ?", "s", t->name) != 0;
    v.tickets_fail = v.status->failure && wf_tickets_are_failing(db, t->name);
    v.due_action = wf_db_int(db, 0,
                             "SELECT action FROM tickets WHERE tracker = ? AND next_at > 0"
                             " AND next_at <= ? ORDER BY next_at",
                             "si", t->name, now);
    if (v.due_action == 0) // a time beyond the longest pause means that the clock was set back
        v.due_action = wf_db_int(
            db, 0, "SELECT action FROM tickets WHERE tracker = ? AND next_at > 0 AND next_at > ?",
            "si", t->name, now + (int64_t)2 * WF_TRACKER_PAUSE_MAX_MS);
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT sealed FROM tracker_secrets WHERE tracker = ?", "s", t->name);
    if (wf_db_next(db, q)) {
        v.sealed.len = (size_t)sqlite3_column_bytes(q, 0);
        v.sealed.data = wf_arena_copy(a, sqlite3_column_blob(q, 0), v.sealed.len);
    }
    wf_db_done(q);
    return v;
}

bool wf_state_next_tracker(struct wf_state_reader *r, struct wf_arena *a, const char *after,
                           wf_unix_ms now, struct wf_tracker_view *out)
{
    bool begun = wf_reader_begin(r);

    *out = view_of(r->db, a, wf_tracker_after(r->db, a, after), now);
    return end_reading(r, begun) && out->tracker;
}

bool wf_state_tracker(struct wf_state_reader *r, struct wf_arena *a, const char *name,
                      wf_unix_ms now, struct wf_tracker_view *out)
{
    bool begun = wf_reader_begin(r);

    *out = view_of(r->db, a, (void *)wf_thing_find(r->db, a, &wf_kind_tracker, name), now);
    return end_reading(r, begun) && out->tracker;
}

// The times tell apart the action items that other clusters, or this one before a restore, have with the same numbers.
static const char *marker_of(struct wf_arena *a, const struct wf_ticket_job *job,
                             const Wf__Incident *inc)
{
    const Wf__Action *x = job->action;
    const char *text =
        wf_arena_printf(a, "%s %lld %lld %lld", job->row.tracker, (long long)job->row.action,
                        (long long)wf_timestamp_ms(inc->declared_at),
                        (long long)(x->created_at ? wf_timestamp_ms(x->created_at) : 0));
    uint8_t hash[WF_HASH_SIZE];
    char hex[WF_HASH_HEX_SIZE];

    wf_hash_pair(text, strlen(text), "", 0, hash);
    return wf_arena_printf(a, "wf%s", wf_hex(hash, MARKER_BYTES, hex));
}

// Both titles pass the filter together, so that it also hides what one of them, or an alert, reveals as a secret.
static void filter_titles(struct wf_state_reader *r, struct wf_arena *a, Wf__Action *x,
                          const Wf__Incident *inc, struct wf_ticket_job *job)
{
    Wf__Postmortem texts = WF__POSTMORTEM__INIT;

    texts.incident_id = inc->id;
    texts.title = inc->title;
    texts.actions = &x;
    texts.n_actions = 1;
    const Wf__Postmortem *filtered = wf_state_filtered(r, a, &texts.base);
    x->title = wf_arena_cut(a, filtered->actions[0]->title, TITLE_MAX);
    job->incident_title = inc->visibility ? "" : filtered->title;
}

// The login address comes first.
static void read_emails(struct wf_db *db, struct wf_arena *a, const char *user, const char **out)
{
    const char *login = wf_login_email_of(db, a, user).address;
    Wf__Contact *all[WF_CONTACTS_MAX];
    size_t n_all = wf_contacts_of(db, a, user, all), n = 0;

    if (*login)
        out[n++] = login;
    for (size_t i = 0; i < n_all && n < WF_OWNER_EMAILS; i++)
        if (all[i]->channel == WF__CHANNEL__EMAIL && strcasecmp(all[i]->address, login) != 0)
            out[n++] = all[i]->address;
}

// The last of the action items that share a ticket closes it, as done if any of them is done.
static Wf__ActionState wanted_state(struct wf_db *db, struct wf_arena *a,
                                    const struct wf_ticket_job *job)
{
    const Wf__Action *x = job->action;

    if (x->state == WF__ACTION_STATE__OPEN || !x->ticket)
        return x->state;
    struct wf_ticket_sharing others = wf_ticket_sharing(db, a, &job->row, x->ticket->key);
    return others.any_open   ? WF__ACTION_STATE__UNSPECIFIED
           : others.any_done ? WF__ACTION_STATE__DONE
                             : x->state;
}

static bool read_job(struct wf_state_reader *r, struct wf_arena *a, int64_t action,
                     struct wf_ticket_job *job)
{
    struct wf_db *db = r->db;
    Wf__Action *x = wf_action_read(db, a, action);
    const Wf__Incident *inc =
        x ? wf_incident_read(db, a, wf_incident_number(x->incident_id), false) : NULL;

    *job = (struct wf_ticket_job){.action = x};
    if (!inc || !wf_ticket_read(db, a, action, &job->row))
        return false;
    filter_titles(r, a, x, inc, job);
    job->drill = inc->drill;
    job->owner = *x->owner ? wf_display_name_of(db, a, "user", x->owner) : "";
    job->team = *x->team ? wf_display_name_of(db, a, "team", x->team) : "";
    if (*x->owner)
        read_emails(db, a, x->owner, job->emails);
    job->state = wanted_state(db, a, job);
    job->marker = marker_of(a, job, inc);
    return true;
}

bool wf_state_ticket_job(struct wf_state_reader *r, struct wf_arena *a, int64_t action,
                         struct wf_ticket_job *out)
{
    bool begun = wf_reader_begin(r);
    bool found = read_job(r, a, action, out);

    return end_reading(r, begun) && found;
}

size_t wf_state_polled_tickets(struct wf_state_reader *r, struct wf_arena *a, const char *tracker,
                               bool urgent, int64_t after, struct wf_known_ticket *out, size_t max)
{
    bool begun = wf_reader_begin(r);
    sqlite3_stmt *q = wf_db_query(r->db,
                                  "SELECT action, remote, snapshot FROM tickets WHERE tracker = ?"
                                  " AND urgent = ? AND action > ? AND next_at = 0"
                                  " AND remote <> '' ORDER BY action",
                                  "sii", tracker, (int64_t)urgent, after);
    size_t n = 0;

    while (n < max && wf_db_next(r->db, q))
        out[n++] =
            (struct wf_known_ticket){sqlite3_column_int64(q, 0), wf_arena_text(a, wf_db_text(q, 1)),
                                     wf_arena_text(a, wf_db_text(q, 2))};
    wf_db_done(q);
    return end_reading(r, begun) ? n : 0;
}

int64_t wf_state_changed_ticket(struct wf_state_reader *r, const char *tracker, const char *remote,
                                const char *snapshot, int64_t after)
{
    bool begun = wf_reader_begin(r);
    int64_t action = wf_db_int(r->db, 0,
                               "SELECT action FROM tickets WHERE remote = ? AND tracker = ?"
                               " AND action > ? AND next_at = 0 AND snapshot <> ? ORDER BY action",
                               "ssis", remote, tracker, after, snapshot);

    return end_reading(r, begun) ? action : 0;
}
