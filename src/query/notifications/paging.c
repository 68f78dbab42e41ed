// SPDX-License-Identifier: Apache-2.0
#include "query/outages/outage_summary.h"
#include "state/chat/commands/chat_outage.h"
#include "state/integrations/sources.h"
#include "state/paging.h"

#include <string.h>

#include "base/text/utf8.h"
#include "base/text/words.h"
#include "domain/pager/alert_kind.h"
#include "domain/pager/beside.h"
#include "domain/pager/delivery/readers.h"
#include "domain/pager/delivery/way.h"
#include "domain/pager/match/signal.h"
#include "proto/time.h"
#include "query/chat/outage_cards.h"
#include "state/auth/access.h"
#include "state/auth/users.h"
#include "state/chat/commands/chat_brief.h"
#include "state/core/queries/audience.h"
#include "state/core/due.h"
#include "state/core/queries/reader.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/incident/incident.h"
#include "state/oncall/shifts.h"
#include "state/alerts/alerts.h"
#include "state/responders/commanders.h"
#include "query/wording/request_title.h"
#include "state/chat/messages/chat.h"
#include "state/contact_methods/contacts.h"
#include "state/contact_methods/devices.h"
#include "state/outbox/not_notified.h"
#include "state/outbox/outbox.h"
#include "state/providers/provider.h"
#include "state/outbox/slices.h"
#include "state/integrations/routing_keys.h"
#include "state/policies/policy.h"
#include "state/services/runbook.h"
#include "state/services/service.h"
#include "state/degraded/spooled.h"
#include "state/services/service_changes.h"
#include "query/notifications/briefing.h"
#include "state/status_page/news.h"
#include "domain/wording/alerts.h"
#include "domain/wording/pages.h"
#include "state/alerts/answers.h"
#include "state/responders/command_handover.h"
#include "state/forecast/next_step.h"

bool wf_state_node_is_down(struct wf_state_reader *r, const char *name)
{
    struct wf_err err;
    bool down = wf_liveness_is_down(r->db, name);

    return wf_reader_finish(r, WF_OK, &err) == WF_OK && down;
}

int wf_state_outbox(struct wf_state_reader *r, const char *node, wf_attempt_fn *each, void *ctx,
                    struct wf_err *err)
{
    sqlite3_stmt *q = wf_db_query(
        r->db,
        "SELECT page, attempt, awaits FROM outbox WHERE node = ? AND awaits = ? OR awaits = ?"
        " ORDER BY page",
        "sii", node, (int64_t)WF_AWAITS_OUTCOME, (int64_t)WF_AWAITS_RECEIPT);

    while (wf_db_next(r->db, q))
        each(ctx, (uint64_t)sqlite3_column_int64(q, 0), (uint32_t)sqlite3_column_int64(q, 1),
             sqlite3_column_int64(q, 2) == WF_AWAITS_RECEIPT);
    return wf_reader_finish(r, WF_OK, err);
}

// A request for a commander shows the runbook, details and deploys of the alert that it is about.
static const Wf__Alert *subject_of(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m)
{
    const Wf__Alert *subject = wf_commander_subject(db, a, m);

    return subject ? subject : m;
}

static void add_guidance(struct wf_db *db, struct wf_arena *a, Wf__Delivery *d)
{
    const Wf__Alert *m = subject_of(db, a, d->alert);
    Wf__ServiceChange **changes;

    d->alert->signal->runbook_url = m->signal->runbook_url;
    d->alert->signal->runbook_text = m->signal->runbook_text;
    d->alert->signal->details = wf_alert_details(m);
    d->alert->commander_status = wf_commander_status(db, a, d->alert);
    if (!(d->service = (Wf__Service *)wf_thing_find(db, a, &wf_kind_service, m->service)))
        return;
    const Wf__Runbook *runbook = wf_runbook_of_alert(db, a, m);
    if (runbook)
        d->runbook_title = wf_text_or(runbook->display_name, runbook->name);
    if (wf_changes_of_alert(db, a, m, &changes) > 0)
        d->last_change = changes[0];
}

// Once there is an incident, which may be private, a request for a commander gets no subject.
static void describe_own_alert(struct wf_db *db, struct wf_audience *to, Wf__Alert *m)
{
    Wf__Alert *about = *m->incident_id ? NULL : wf_commander_subject(db, to->arena, m);

    wf_describe_alert(to, m);
    if (!about)
        return;
    wf_describe_alert(to, about);
    m->subject = about->subject;
}

// True if no earlier message is known to have reached the contact method. An imported number gets no
// verification code, so its first message may be a page.
static bool is_first_message(struct wf_db *db, struct wf_arena *a, const Wf__Page *p)
{
    enum { EARLIER_MAX = 8 };
    int64_t earlier[EARLIER_MAX];

    if (p->kind == WF__PAGE_KIND__CODE)
        return true;
    if (p->n_attempts == 0 || *p->attempts[p->n_attempts - 1]->no_quorum)
        return false; // degraded mode lacks the earlier messages
    size_t n = wf_rows_numbers(db,
                               wf_db_query(db, "SELECT id FROM pages WHERE contact = ? AND +id < ?",
                                           "ii", (int64_t)p->contact, (int64_t)p->number),
                               earlier, EARLIER_MAX);
    if (n == EARLIER_MAX)
        return false;
    for (size_t i = 0; i < n; i++) {
        const Wf__Page *other = wf_outbox_read(db, a, earlier[i]);
        if (other && (other->kind == WF__PAGE_KIND__CODE || !wf_way_lost(other)))
            return false;
    }
    return true;
}

static Wf__Delivery *envelope_of(struct wf_db *db, struct wf_arena *a, Wf__Page *p)
{
    Wf__Delivery *d = WF_NEW(a, Wf__Delivery, wf__delivery__init);
    const Wf__Contact *c = wf_contact_read(db, a, (int64_t)p->contact);
    const char *provider = p->n_attempts > 0 ? p->attempts[p->n_attempts - 1]->provider : "";
    struct wf_bytes sealed = wf_provider_secret(db, a, provider);

    d->page = p;
    d->under_way = wf_db_int(db, 0, "SELECT 1 FROM outbox WHERE page = ?", "i", (int64_t)p->number);
    d->address = c ? c->address : p->post ? p->post->address : p->login_email;
    if (p->channel == WF__CHANNEL__WEB_PUSH)
        d->subscription = wf_device_read(db, a, (int64_t)p->contact);
    if (p->kind == WF__PAGE_KIND__CODE)
        d->verification_code = (uint32_t)wf_db_int(db, 0, "SELECT code FROM contacts WHERE id = ?",
                                                   "i", (int64_t)p->contact);
    d->provider = (Wf__Provider *)wf_thing_find(db, a, &wf_kind_provider, provider);
    d->sealed_secret = (ProtobufCBinaryData){sealed.len, (uint8_t *)(uintptr_t)sealed.data};
    d->answerable_ms = c && !c->disabled ? wf_outbox_answerable(db, p) : 0;
    if (d->provider && d->provider->one_way)
        p->reply_code = 0;
    wf_chat_locate(db, a, d);
    return d;
}

// The news of a resolve says so if the alert's source is silent.
static void add_doubt(struct wf_db *db, struct wf_arena *a, Wf__Delivery *d)
{
    static const char resolved[] = "Its source resolved ";
    Wf__Page *p = d->page;

    wf_alert_fill_unknown(db, a, d->alert);
    const char *news = wf_arena_printf(a, "%s%s", resolved, d->alert->id),
               *at = strstr(p->text, news);
    if (at && p->kind != WF__PAGE_KIND__ALERT && d->alert->resolved_at &&
        *d->alert->unknown_because)
        p->text = wf_arena_printf(a, "%.*s%s was closed while its source is silent%s",
                                  (int)(at - p->text), p->text, d->alert->id, at + strlen(news));
}

static Wf__Delivery *delivery_of(struct wf_db *db, struct wf_arena *a, Wf__Page *p)
{
    Wf__Delivery *d = envelope_of(db, a, p);
    struct wf_state_audience audience;

    d->first_sms = p->channel == WF__CHANNEL__SMS && is_first_message(db, a, p);
    if (p->post && p->post->group)
        d->members = wf_chat_members(db, a, p->channel, p->text);
    d->alert = wf_alert_read(db, a, (int64_t)p->alert);
    if (d->alert && d->alert->latest) // pages show the source's latest text
        *d->alert->signal = wf_signal_current(d->alert);
    if (d->alert) {
        add_guidance(db, a, d);
        add_doubt(db, a, d);
    }
    d->commander_callable = d->alert && wf_commander_callable(db, a, d->alert, p->user, 0);
    if (p->news)
        wf_news_complete(db, a, d);
    if (p->alias != 0) // the number that holds on every node
        p->number = p->alias;
    struct wf_audience *to = wf_state_audience_init(&audience, db, a);
    to->medium = wf_medium_of(p);
    if (d->alert) {
        describe_own_alert(db, to, d->alert);
        wf_request_name_incident(db, a, d->alert,
                                 !p->post && !wf_others_may_read(p->channel, d->address));
    }
    wf_chat_complete(db, a, d);
    if (d->card && p->post && p->post->action == WF__CHAT_ACTION__BRIEF)
        wf_chat_add_summary(db, a, d->card, wf_outage_summary_lasting(db, a, p->post->incident),
                            true);
    wf_outage_cards_complete(db, a, d);
    d->stored_text = p->text;
    const Wf__PagedPerson *who =
        d->alert && p->kind == WF__PAGE_KIND__ALERT ? wf_alert_person(d->alert, p->user) : NULL;
    // The alert may have come to the person again since, for another reason.
    bool typed = who && who->reason && strcmp(who->why, p->text) == 0;
    p->text = typed ? wf_describe_page_reason(to, who->reason) : wf_describe_page(to, p);
    if (d->alert && p->kind != WF__PAGE_KIND__ALERT)
        p->text = wf_news_without_number(a, d->alert, p->text);
    return d;
}

int wf_state_delivery(struct wf_state_reader *r, uint64_t page, const Wf__Delivery **out,
                      struct wf_err *err)
{
    bool begun = wf_reader_begin(r);
    Wf__Page *p = wf_outbox_read(r->db, &r->arena, (int64_t)page);

    *out = p ? delivery_of(r->db, &r->arena, p) : NULL;
    return wf_reader_end(
        r, begun,
        p ? WF_OK
          : wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_UNKNOWN_ALERT, "there is no such page"),
        err);
}

const Wf__Delivery *wf_state_delivery_of(struct wf_state_reader *r, Wf__Page *page)
{
    return delivery_of(r->db, &r->arena, page);
}

int wf_state_envelope(struct wf_state_reader *r, uint64_t page, const Wf__Delivery **out,
                      struct wf_err *err)
{
    struct wf_arena *a = &r->arena;
    bool begun = wf_reader_begin(r);
    Wf__Page *p = wf_outbox_read(r->db, a, (int64_t)page);

    if (!p)
        return wf_reader_end(r, begun, wf_fail(err, WF_NOT_FOUND, "there is no such page"), err);
    Wf__Delivery *d = envelope_of(r->db, a, p);
    const char *owner = wf_rows_text(
        r->db, a,
        wf_db_query(r->db, "SELECT owner FROM alerts WHERE id = ?", "i", (int64_t)p->alert));
    if (owner) {
        d->alert = WF_NEW(a, Wf__Alert, wf__alert__init);
        d->alert->signal = WF_NEW(a, Wf__Signal, wf__signal__init);
        d->alert->id = wf_alert_id(a, (int64_t)p->alert);
        d->alert->service = *owner == '@' ? "" : owner;
        d->alert->state = WF__ALERT_STATE__TRIGGERED; // when in doubt, page
        d->alert->urgency = WF__URGENCY__HIGH;
    }
    p->number = p->alias != 0 ? p->alias : p->number;
    *out = d;
    return wf_reader_end(r, begun, WF_OK, err);
}

static const Wf__Policy *policy_of(struct wf_db *db, struct wf_arena *a, const Wf__Delivery *d)
{
    return wf_policy_of(db, a, wf_service_with_policy(db, a, d->service, d->alert->policy));
}

static const char *user_name(struct wf_state_reader *r, const char *user)
{
    return wf_display_name_of(r->db, &r->arena, "user", user);
}

// Returns "Sam and 2 more" for those of c who are not the page's person, or NULL.
static const char *name_chosen(struct wf_state_reader *r, const Wf__Delivery *d,
                               const struct wf_chosen *c)
{
    const char *first = NULL;
    size_t n = 0;

    for (size_t i = 0; i < c->n; i++)
        if (strcmp(c->user[i], d->page->user) != 0 && n++ == 0)
            first = user_name(r, c->user[i]);
    return n > 1 ? wf_arena_printf(&r->arena, "%s and %zu more", first, n - 1) : first;
}

static void find_people(struct wf_state_reader *r, const Wf__Delivery *d, wf_unix_ms now,
                        struct wf_beside *out)
{
    const Wf__Alert *m = d->alert;
    struct wf_next_step next = {0};
    struct wf_next_step escalated = wf_forecast_next_step(r->db, &r->arena, m, d->page->user, now);

    if (m->escalates_at)
        next = wf_forecast_next_step(r->db, &r->arena, m, NULL, wf_timestamp_ms(m->escalates_at));
    out->next = name_chosen(r, d, &next.paged);
    out->unreachable = name_chosen(r, d, &next.skipped);
    out->cannot_escalate = !wf_page_may_escalate(m, d->page->user);
    out->escalates_to = out->cannot_escalate ? NULL : name_chosen(r, d, &escalated.paged);
    out->responder = strcmp(m->resolved_by, "watchfire") == 0
                         ? "Watchfire"
                         : user_name(r, *m->resolved_by ? m->resolved_by : m->acknowledged_by);
    for (size_t i = 0; i < m->n_people && i < WF_PAGED_MAX; i++)
        out->people[i] = user_name(r, m->people[i]->user);
    out->incident = wf_incident_read(r->db, &r->arena, wf_incident_number(m->incident_id), false);
    if (out->incident)
        out->commander = user_name(r, out->incident->commander);
}

// Returns "Runtime: disk full: db-3".
static const char *alert_line(struct wf_state_reader *r, Wf__Alert *m)
{
    struct wf_state_audience audience;

    wf_describe_alert(wf_state_audience_init(&audience, r->db, &r->arena), m);
    return wf_arena_printf(
        &r->arena, "%s%s%s%s%s", wf_display_name_of(r->db, &r->arena, "service", m->service),
        *m->service ? ": " : "", wf_alert_title(m), *m->subject ? ": " : "", m->subject);
}

// Names the schedule and the end of the user's turn, if they are on call in it.
static void find_turn(struct wf_state_reader *r, const char *schedule, const char *user,
                      wf_unix_ms now, struct wf_beside *out)
{
    enum { DAYS_AHEAD = 35 }; // more than a turn of a month
    const struct wf_shifts_asked on = {now, now + 1, 1, WF_SHIFTS_WITH, user};
    const struct wf_shifts_asked off = {now, now + DAYS_AHEAD * 86400000LL, 1, WF_SHIFTS_WITHOUT,
                                        user};
    Wf__Shift **shifts;

    if (wf_shifts_find(r->db, &r->arena, schedule, &on, &shifts) == 0)
        return;
    const Wf__Schedule *s = (void *)wf_thing_find(r->db, &r->arena, &wf_kind_schedule, schedule);
    out->pager = s && s->display_name[0] != '\0' ? s->display_name : schedule;
    if (wf_shifts_find(r->db, &r->arena, schedule, &off, &shifts) > 0)
        out->pager_until = wf_timestamp_ms(shifts[0]->starts_at);
}

static void find_uncovered(struct wf_state_reader *r, const Wf__Page *page, struct wf_beside *out)
{
    int64_t alerts[WF_BESIDE_UNCOVERED + 1];
    size_t n = wf_rows_numbers(
        r->db,
        wf_db_query(
            r->db,
            "SELECT alert FROM " WF_PAGED_TO " AND alert <> ? AND NOT EXISTS(SELECT 1"
            " FROM told t WHERE t.alert = paged.alert AND t.page = ?3)"
            " AND NOT EXISTS(SELECT 1 FROM waiting w WHERE w.alert = paged.alert" WF_CLAIMED_BY(
                "?3") ")"
                      " ORDER BY alert >> 12 DESC, alert DESC",
            "sii", page->user, (int64_t)page->alert, wf_spooled_page(r->db, (int64_t)page->number)),
        alerts, WF_BESIDE_UNCOVERED + 1);
    struct wf_arena_mark mark = wf_arena_here(&r->arena);

    out->more_uncovered = n > WF_BESIDE_UNCOVERED;
    for (size_t i = 0; i < n && i < WF_BESIDE_UNCOVERED; i++) {
        Wf__Alert *m = wf_alert_read(r->db, &r->arena, alerts[i]);
        const Wf__PagedPerson *p = m ? wf_alert_person(m, page->user) : NULL;
        if (p && p->rules_done_at) {
            struct wf_uncovered_alert *u = &out->uncovered[out->n_uncovered++];
            u->number = alerts[i];
            u->asks = wf_alert_asks(m);
            wf_utf8_copy(u->text, sizeof u->text, alert_line(r, m));
        }
        wf_arena_back(&r->arena, mark);
    }
}

int wf_state_beside(struct wf_state_reader *r, const Wf__Delivery *d, wf_unix_ms now,
                    struct wf_beside *out, struct wf_err *err)
{
    unsigned left = WF_STEPS_MAX; // schedules to read: whoever has the link can ask again and again

    *out = (struct wf_beside){.time_zone = wf_user_zone(r->db, &r->arena, d->page->user),
                              .reader = user_name(r, d->page->user)};
    if (!d->alert)
        return wf_reader_finish(r, WF_OK, err);
    const Wf__Policy *p = policy_of(r->db, &r->arena, d);
    find_people(r, d, now, out);
    const Wf__Alert *subject = subject_of(r->db, &r->arena, d->alert);
    out->runbook = wf_runbook_of_alert(r->db, &r->arena, subject);
    out->n_changes = wf_changes_of_alert(r->db, &r->arena, subject, &out->changes);
    for (size_t i = 0; i < p->n_steps; i++)
        for (size_t k = 0; k < p->steps[i]->n_schedules && !out->pager && left > 0; k++, left--)
            find_turn(r, p->steps[i]->schedules[k], d->page->user, now, out);
    if (d->page->kind == WF__PAGE_KIND__ALERT)
        find_uncovered(r, d->page, out);
    wf_not_notified_fill(r->db, &r->arena, d->alert, &(int){WF_NOT_NOTIFIED_ROWS});
    return wf_reader_finish(r, WF_OK, err);
}

int wf_state_provider(struct wf_state_reader *r, const char *name, const Wf__Provider **out,
                      struct wf_bytes *sealed, struct wf_err *err)
{
    bool begun = wf_reader_begin(r);
    ProtobufCMessage *found;
    int rc = wf_thing_get(r, &wf_kind_provider, name, &found, err);

    *out = (Wf__Provider *)found;
    *sealed = wf_provider_secret(r->db, &r->arena, name);
    return wf_reader_end(r, begun, rc, err);
}

bool wf_state_settled(struct wf_state_reader *r, wf_unix_ms before)
{
    struct wf_err err;
    bool late = wf_db_int(r->db, 0, "SELECT 1 FROM " WF_DUE_FIRST " WHERE at < ?", "i", before);

    return wf_reader_finish(r, WF_OK, &err) == WF_OK && !late;
}

const char *wf_state_key_maker(struct wf_state_reader *r, const uint8_t hash[WF_HASH_SIZE],
                               struct wf_arena *a)
{
    struct wf_err err; // the key has just been found, and an alert does not wait for this
    const char *maker = wf_rows_text(
        r->db, a,
        wf_db_query(r->db,
                    "SELECT maker FROM routing_keys k JOIN grants g ON g.id = 'key-' || k.id"
                    " WHERE secret_hash = ? AND NOT EXISTS (SELECT 1 FROM users"
                    " WHERE name = maker AND role = 4)",
                    "b", hash, (size_t)WF_HASH_SIZE));

    return wf_reader_finish(r, WF_OK, &err) == WF_OK && maker ? maker : "";
}

int wf_state_routing_key(struct wf_state_reader *r, const uint8_t hash[WF_HASH_SIZE],
                         wf_unix_ms now, bool *spent, struct wf_err *err)
{
    struct wf_routing_key key;

    wf_arena_reset(&r->arena);
    int rc = wf_routing_key_find(r->db, &r->arena, (struct wf_bytes){hash, WF_HASH_SIZE}, now, &key,
                                 err);
    *spent = key.spent;
    return wf_reader_finish(r, rc, err);
}
