// SPDX-License-Identifier: Apache-2.0
#include "state/degraded/posts.h"

#include <string.h>

#include "base/limits/alerts.h"
#include "base/limits/posts.h"
#include "domain/pager/match/signal.h"
#include "proto/time.h"
#include "state/core/events/events.h"
#include "state/core/hooks.h"
#include "state/core/incident_ids.h"
#include "state/core/db/rows.h"
#include "state/core/methods.h"
#include "state/incident/acting.h"
#include "state/incident/incident.h"
#include "state/incident/spooled_post.h"
#include "state/alerts/alerts.h"
#include "state/alerts/ledger.h"
#include "state/self_monitoring/owners.h"
#include "state/notices/notices.h"
#include "state/degraded/acting_pages.h"
#include "state/degraded/lost_time.h"
#include "state/degraded/spooled.h"
#include "state/degraded/updates.h"

bool wf_is_post(int request_case)
{
    return wf_command_is(request_case, WF_TRAIT_POST) || wf_is_command_change(request_case);
}

bool wf_is_post_at(int request_case, int schema)
{
    return wf_is_post(request_case) &&
           schema >= (wf_is_command_change(request_case) ? WF_SCHEMA_7 : WF_SCHEMA_6);
}

static const char *text_of(const Wf__SpooledPost *post, const Wf__Command *c)
{
    switch (c ? c->request_case : WF__COMMAND__REQUEST__NOT_SET) {
    case WF__COMMAND__REQUEST_ADD_NOTE:
        return c->add_note->text;
    case WF__COMMAND__REQUEST_POST_SITREP:
        return c->post_sitrep->what_is_broken;
    case WF__COMMAND__REQUEST_POST_STATUS:
        return c->post_status->request ? c->post_status->request->body : "";
    case WF__COMMAND__REQUEST_CHAT:
        return c->chat->text;
    default:
        return post->title;
    }
}

// Returns the post's incident; NULL if there is none, or if a restore gave its number to another.
static const Wf__Incident *incident_of(struct wf_op *op, const Wf__SpooledPost *post)
{
    struct wf_db *db = &op->s->db;
    const Wf__Incident *inc =
        wf_incident_read(db, op->arena, wf_incident_resolve(db, post->incident), false);
    bool replaced = inc && post->incident < WF_PROVISIONAL && wf_lost_time_exists(db) &&
                    wf_timestamp_ms(inc->declared_at) != post->declared_ms;

    return replaced ? NULL : inc;
}

// For a post that its node has sent, and that the cluster does not apply now.
static void resend_current_state(struct wf_op *op, const Wf__Command *c)
{
    const Wf__SpooledPost *post = op->spooled->post;
    const Wf__Incident *inc = incident_of(op, post);
    const char *story = wf_due_id(op, post->story);

    if (inc && (!c || c->request_case != WF__COMMAND__REQUEST_ADD_NOTE))
        wf_resend_later(op, WF_DUE_RESEND, inc->id, WF_RESEND_ALWAYS);
    if (post->story == 0)
        return;
    wf_resend_later(op, WF_DUE_RESEND_STORY, story, WF_RESEND_ALWAYS);
    wf_mark_set(&op->s->db, WF_MARK_RESEND, story, WF_RESEND_INCIDENT,
                inc ? (int64_t)wf_incident_number(inc->id) : 0);
}

// Each post that had recipients gets an alert of its own, up to a limit. The others share one.
// reason: why it was rejected; NULL if only its recipients are lost.
static void page_operators(struct wf_op *op, const Wf__SpoolItem *item, const char *reason)
{
    enum { MINUTE_MS = 60000, ALERTS_A_MINUTE = 20 };
    struct wf_arena *a = op->arena;
    // The operators may have acknowledged an earlier alert.
    const char *key = wf_arena_printf(a, "spool/post/%lld", (long long)op->time / MINUTE_MS);
    const char *summary =
        reason ? wf_arena_printf(a, "A post that %s sent without a quorum was rejected (%s)",
                                 item->person, reason)
               : wf_arena_printf(a,
                                 "After the restore, some recipients of a post by %s may get no "
                                 "more updates. Tell them how the incident ends",
                                 item->person);
    Wf__MessageFacts facts = *WF_FACTS(.user = item->person, .other_id = reason);

    for (int i = 1; *item->post->audience && !facts.text && i <= ALERTS_A_MINUTE; i++) {
        const char *own = wf_arena_printf(a, "%s/%d", key, i);
        if (wf_owners_find(&op->s->db, own) != 0)
            continue;
        key = own;
        facts.text = wf_signal_line(a, item->post->summary, WF_POST_LINE_MAX);
        facts.detail = wf_signal_line(a, item->post->audience, WF_POST_LINE_MAX);
        summary =
            wf_arena_printf(a, "%s: \"%s\". It went to: %s", summary, facts.text, facts.detail);
    }
    wf_owners_raise(op, key, true, summary, &facts);
}

void wf_post_reject(struct wf_op *op, const Wf__Command *c, const char *reason)
{
    const Wf__SpoolItem *item = op->spooled;
    Google__Protobuf__Timestamp *at = wf_arena_time(op->arena, wf_when(op));
    struct wf_arena *a = op->arena;

    if (op->s->alone)
        return;
    const Wf__CommandChange *change = item->post->change;
    bool changes = change && wf_acting_is_valid(change);
    const char *text = changes ? wf_acting_describe(a, change) : text_of(item->post, c);
    wf_ledger_put(op, &wf_the_pager, 0, wf_ledger_record(op, WF__PAGER_ACTION__NOBODY, 0),
                  wf_arena_printf(a, "A post by %s to INC-%llu was rejected (%s): %s", item->person,
                                  (unsigned long long)item->post->incident, reason,
                                  wf_signal_line(a, text, WF_SUMMARY_MAX)));
    resend_current_state(op, c);
    op->spooled = NULL; // the messages below are the cluster's own
    wf_notices_warn(
        op, item->person,
        WF_NOTICE(POST_REJECTED, "Your post without a quorum was rejected", .starts_at = at));
    page_operators(op, item, reason);
    const Wf__Incident *inc =
        changes && wf_has_schema(op, WF_SCHEMA_7) ? incident_of(op, item->post) : NULL;
    if (inc)
        wf_acting_reject(op, inc, item, reason);
}

// An earlier attempt with the same request ID has reached the log. The node's numbers name that post.
static void record_retry(struct wf_op *op, const Wf__Command *c, const Wf__Result *first)
{
    uint64_t incident = wf_incident_resolve(&op->s->db, op->spooled->post->incident);
    uint64_t seq = first->seq;

    if (c->request_case == WF__COMMAND__REQUEST_DECLARE_INCIDENT) {
        const Wf__DeclareIncidentResponse *r =
            wf_arena_unpack(op->arena, &wf__declare_incident_response__descriptor,
                            first->response.len, first->response.data);
        if (!r || !r->incident)
            return;
        incident = wf_incident_number(r->incident->id);
        seq = r->incident->last_seq;
    }
    wf_post_record(op, incident, seq);
    resend_current_state(op, c);
}

// Likewise for a chat form that was submitted again. Its reply names no incident, so the title finds a declaration's.
static void record_chat_retry(struct wf_op *op, const Wf__Command *c)
{
    const Wf__SpooledPost *post = op->spooled->post;
    struct wf_db *db = &op->s->db;
    uint64_t incident = wf_incident_resolve(db, post->incident);

    if (incident == 0)
        incident =
            (uint64_t)wf_db_int(db, 0, "SELECT max(id) FROM incidents WHERE id > ? AND title = ?",
                                "is", (int64_t)post->known_incidents, post->title);
    const Wf__Incident *inc = wf_incident_read(db, op->arena, incident, true);
    if (!inc) {
        wf_post_reject(op, c, "it was already submitted");
        return;
    }
    wf_post_record(op, incident, inc->last_seq);
    resend_current_state(op, c);
}

// True if a restore may have undone what gave the merged post its recipients, such as an announcement or a merge.
static bool has_lost_recipients(struct wf_op *op)
{
    struct wf_db *db = &op->s->db;
    const Wf__SpooledPost *sent = op->spooled->post;
    Wf__SpooledPost now = *sent;

    if (op->s->alone || !*sent->audience || !wf_lost_time_ended_after(op, wf_when(op)))
        return false;
    // A superseded declaration or change has become a note, and has passed its recipients on.
    int64_t seq = wf_db_int(db, 0,
                            "SELECT seq FROM spooled_posts p CROSS JOIN events USING(seq)"
                            " WHERE p.id = ? AND kind <> ?",
                            "ii", (int64_t)op->spooled->id, (int64_t)WF__EVENT__WHAT_NOTE);
    if (seq != 0)
        op->s->hooks->audience_record(op, (uint64_t)seq, &now);
    return strcmp(now.audience, sent->audience) != 0;
}

static void finish_merged(struct wf_op *op)
{
    const Wf__SpoolItem *item = op->spooled;

    if (item->post->change)
        wf_acting_page(op, item->post->change);
    if (!has_lost_recipients(op))
        return;
    op->spooled = NULL; // this alert is the cluster's own
    page_operators(op, item, NULL);
    op->spooled = item;
}

const Wf__Result *wf_post_merge(struct wf_op *op, const Wf__Command *c)
{
    const Wf__SpooledPost *post = op->spooled->post;
    bool declares = post->incident == op->spooled->id;

    wf_updates_expect_receipts(op);
    if (post->change && !wf_acting_is_valid(post->change))
        c = NULL;
    if (!c || (!declares && !incident_of(op, post))) {
        wf_post_reject(op, c, c ? "its incident does not exist" : "malformed");
        return NULL;
    }
    const Wf__Result *r = op->s->hooks->apply_spooled(op, c);
    if (!r || r->code != WF_OK)
        wf_post_reject(op, c, r && r->detail ? r->detail->reason : "malformed");
    else if (r->repeated)
        record_retry(op, c, r);
    else if (wf_incident_resolve(&op->s->db, op->spooled->id) == 0) // nothing was recorded
        record_chat_retry(op, c);
    else
        finish_merged(op);
    return r;
}

int64_t wf_post_declared_alert(struct wf_op *op, const char *alert, uint64_t *incident)
{
    struct wf_db *db = &op->s->db;
    int64_t number = wf_alert_number(alert);

    if (number == 0 ||
        (number < WF_PROVISIONAL && wf_lost_time_gave(op, "alert", (uint64_t)number, wf_when(op))))
        return 0;
    number = wf_spooled_alert(db, number);
    const Wf__Alert *m = wf_alert_read(db, op->arena, number);
    // An alert that was resolved before the merge cannot be attached.
    *incident =
        m && *m->incident_id
            ? wf_incident_number(m->incident_id)
            : (uint64_t)wf_db_int(db, 0, "SELECT max(incident) FROM spooled_posts WHERE alert = ?",
                                  "i", number);
    return number;
}
