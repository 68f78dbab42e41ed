// SPDX-License-Identifier: Apache-2.0
#include "query/wording/delivery_wording.h"

#include <string.h>

#include "domain/pager/alert_kind.h"
#include "proto/time.h"
#include "state/auth/users.h"
#include "state/core/db/rows.h"
#include "state/core/queries/audience.h"
#include "state/core/queries/reader.h"
#include "state/core/resources/things.h"
#include "query/wording/extent.h"
#include "query/wording/filtered.h"
#include "query/wording/handoff_wording.h"
#include "query/wording/page_edit.h"
#include "query/wording/situation.h"
#include "state/incident/incident.h"
#include "domain/wording/notices.h"
#include "domain/wording/pages.h"
#include "domain/wording/rules.h"
#include "domain/wording/times.h"
#include "state/forecast/next_step.h"

enum { CARD_NAMES = 21 };

struct context {
    struct wf_db *db;
    struct wf_arena *a;
    struct wf_audience *to;
    Wf__Page *page;
    Wf__Notice *n;
    wf_unix_ms now;
};

static const char *name_of(const struct context *c, const char *kind, const char *id)
{
    return *id ? wf_display_name_of(c->db, c->a, kind, id) : "";
}

static const char *time_of(const struct context *c, const Google__Protobuf__Timestamp *t)
{
    enum { SOON_MS = 12 * 3600 * 1000 };
    wf_unix_ms at = wf_timestamp_ms(t);

    return wf_describe_time(c->to, at, at - c->now < SOON_MS ? WF_TIME_CLOCK : WF_TIME_FULL);
}

// --- alerts -------------------------------------------------------------------------------------

static const char *next_step(const struct context *c, const Wf__Alert *m)
{
    if (!m->escalates_at || m->state != WF__ALERT_STATE__TRIGGERED)
        return "";
    // A step that is due by its time skips nobody, so it may be the reader's again.
    struct wf_chosen next =
        wf_forecast_next_step(c->db, c->a, m, NULL, wf_timestamp_ms(m->escalates_at)).paged;
    if (next.n == 0 || (next.n == 1 && strcmp(next.user[0], c->page->user) == 0))
        return "";
    return wf_arena_printf(c->a, "Escalates to %s%s at %s.", name_of(c, "user", next.user[0]),
                           next.n > 1 ? wf_arena_printf(c->a, " and %zu more", next.n - 1) : "",
                           time_of(c, m->escalates_at));
}

// Says how long the recipient has to respond to a handoff or a takeover.
static const char *deadline(const struct context *c, const Wf__Alert *m, const Wf__Incident *inc)
{
    for (size_t i = 0; i < inc->n_roles; i++) {
        const Wf__RoleAssignment *r = inc->roles[i];
        if (m->kind == WF__ALERT_KIND__HANDOFF && r->offer &&
            strcmp(r->offer->to, c->page->user) == 0)
            return wf_arena_printf(
                c->a, "The role is yours only when you accept it. The offer expires at %s.",
                time_of(c, r->offer->expires_at));
        if (m->kind == WF__ALERT_KIND__TAKEOVER && r->claim &&
            strcmp(r->holder, c->page->user) == 0)
            return wf_arena_printf(c->a, "To keep the role, refuse before %s.",
                                   time_of(c, r->claim->valid_at));
    }
    if (m->kind == WF__ALERT_KIND__SITREP_DUE && inc->next_sitrep_due_at)
        return wf_arena_printf(c->a, "It was due at %s.", time_of(c, inc->next_sitrep_due_at));
    if (m->kind == WF__ALERT_KIND__UPDATE_OVERDUE)
        return "Customers were promised an update by now. Post one, even if little has changed.";
    return "";
}

static void link_alert(const struct context *c, const Wf__Alert *m)
{
    Wf__Notice *n = c->n;

    if (c->page->alerts > 1) {
        n->button = "Open alerts";
        n->path = "/alerts";
    } else if (wf_alert_is_incident_duty(m) && c->page->kind == WF__PAGE_KIND__ALERT) {
        n->button = wf_alert_duty_label(m);
        n->path = wf_arena_printf(c->a, "/i/%s", m->incident_id);
    } else {
        n->button =
            wf_arena_printf(c->a, "Open the %s", wf_alert_asks(m) ? wf_alert_noun(m) : "alert");
        n->path = wf_arena_printf(c->a, "/alerts/%s", m->id);
    }
}

// Only an email has room for these.
static void add_alert_facts(const struct context *c, const Wf__Alert *m, const char *stored)
{
    const Wf__Incident *inc =
        *m->incident_id ? wf_incident_read(c->db, c->a, wf_incident_number(m->incident_id), false)
                        : NULL;
    bool pages = c->page->kind == WF__PAGE_KIND__ALERT;
    const char *summary, *update = wf_describe_update(c->to, stored, &summary);

    if (pages)
        c->n->lead = inc && wf_alert_is_incident_duty(m) ? deadline(c, m, inc) : next_step(c, m);
    else if (summary) // which is the heading
        c->n->lead = wf_arena_printf(c->a, "%s.", wf_news_without_number(c->a, m, update));
    wf_notice_add(c->a, c->n, "Service", name_of(c, "service", m->service));
    if (inc)
        wf_notice_add(c->a, c->n, "Incident", wf_arena_printf(c->a, "%s: %s", inc->id, inc->title));
    if (!wf_alert_is_incident_duty(m))
        wf_notice_add(c->a, c->n, wf_alert_is_request(m) ? "Requested" : "Triggered",
                      wf_describe_time(c->to, wf_timestamp_ms(m->triggered_at), WF_TIME_FULL));
}

// The heading of a notice about a service's alert says what has happened, and the facts say to what.
static void add_news(const struct context *c, const Wf__Alert *m, const char *stored)
{
    const char *summary, *news = wf_describe_update(c->to, stored, &summary);

    if (c->page->kind == WF__PAGE_KIND__UPDATE && *m->service && !m->kind &&
        (summary || c->page->reminder))
        c->n->heading = news;
}

static void name_people(const struct context *c, Wf__Alert *m)
{
    m->acknowledged_by = name_of(c, "user", m->acknowledged_by);
    m->resolved_by = name_of(c, "user", m->resolved_by);
    for (size_t i = 0; i < m->n_people && i < CARD_NAMES; i++)
        m->people[i]->user = name_of(c, "user", m->people[i]->user);
    const char *cause = m->hold ? wf_phrase_apply(c->to, "*", "{1:hold}", m->hold->cause) : NULL;
    if (cause)
        m->hold->cause = cause;
}

const Wf__Delivery *wf_state_word_delivery(struct wf_state_reader *r, const Wf__Delivery *d,
                                           struct wf_time_zone zone, wf_unix_ms now)
{
    struct wf_state_audience audience;
    struct wf_arena *a = &r->arena;

    d = wf_state_edited_page(r, d);
    Wf__Delivery *out = wf_state_with_extent(r, d);
    const struct context c = {.db = r->db,
                              .a = a,
                              .to = wf_state_audience_init(&audience, r->db, a),
                              .page = d->page,
                              .n = WF_NEW(a, Wf__Notice, wf__notice__init),
                              .now = now};
    bool email = d->page->channel == WF__CHANNEL__EMAIL;

    out->notice = c.n;
    if (d->page->news)
        return out;
    c.to->medium = wf_medium_of(d->page);
    c.to->zone.lookup = zone.lookup;
    if (*d->page->user && (email || !d->alert))
        c.to->zone.name = wf_user_zone(r->db, a, d->page->user);
    if (d->alert) {
        link_alert(&c, d->alert);
        add_news(&c, d->alert, d->stored_text);
        if (email)
            add_alert_facts(&c, d->alert, d->stored_text);
        if (d->page->post && d->page->post->card)
            name_people(&c, d->alert);
        if (!d->edit || !d->edit->answered)
            wf_word_situation(r->db, a, now, out);
    } else {
        c.page->text = d->stored_text;
        c.page->text = wf_describe_notice(c.to, c.page, c.n);
        wf_word_handoff(r->db, c.to, now, d, c.n);
    }
    if (c.to->has_time)
        c.n->time_zone = wf_zone_in_use(c.to);
    return wf_channel_is_filtered(d->page->channel) ? wf_state_filtered(r, a, &out->base) : out;
}

const char *wf_state_word_chat_reply(struct wf_state_reader *r, struct wf_arena *a,
                                     struct wf_time_zone zone, const char *text)
{
    struct wf_state_audience audience;
    struct wf_audience *to = wf_state_audience_init(&audience, r->db, a);

    to->zone = zone;
    return wf_describe_chat_reply(to, wf_describe_reply(to, text));
}
