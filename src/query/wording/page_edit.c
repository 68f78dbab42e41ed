// SPDX-License-Identifier: Apache-2.0
#include "query/wording/page_edit.h"

#include "domain/pager/alert_kind.h"
#include "domain/pager/outage_text.h"
#include "domain/pager/alert_status.h"
#include "query/outages/alert_samples.h"
#include "state/contact_methods/contacts.h"
#include "state/core/queries/reader.h"
#include "state/core/resources/display_names.h"
#include "state/paging.h"
#include "state/chat/messages/chat_pages.h"
#include "state/chat/messages/cover_messages.h"
#include "state/outbox/outbox.h"
#include "query/alerts/alert_glance.h"
#include "query/wording/extent.h"

static const struct {
    const char *text;
    Wf__ChatTone tone;
    bool answered;
} forms[] = {
    [WF_PAGE_OPEN] = {"Not acknowledged", WF__CHAT_TONE__URGENT, false},
    [WF_PAGE_RESOLVED] = {"Resolved", WF__CHAT_TONE__HEALTHY, true},
    [WF_PAGE_MERGED] = {"Merged", WF__CHAT_TONE__UNSPECIFIED, true},
    [WF_PAGE_ACKNOWLEDGED] = {"Acknowledged", WF__CHAT_TONE__AT_RISK, true},
    [WF_PAGE_SNOOZED] = {"Snoozed", WF__CHAT_TONE__AT_RISK, true},
    [WF_PAGE_REASSIGNED] = {"Reassigned to somebody else", WF__CHAT_TONE__UNSPECIFIED, true},
    [WF_PAGE_SUPPRESSED] = {"Silenced, so it no longer pages you", WF__CHAT_TONE__UNSPECIFIED,
                            false},
    [WF_PAGE_ESCALATED] = {"You escalated it", WF__CHAT_TONE__AT_RISK, false},
    [WF_PAGE_ACCEPTED] = {"You accepted", WF__CHAT_TONE__HEALTHY, true},
    [WF_PAGE_DECLINED] = {"You declined", WF__CHAT_TONE__UNSPECIFIED, true},
    [WF_PAGE_POSTPONED] = {"You will join later", WF__CHAT_TONE__AT_RISK, false},
};

static void word_alert(struct wf_state_reader *r, const Wf__Alert *m, const char *user,
                       Wf__PageEdit *e)
{
    struct wf_arena *a = &r->arena;
    const struct wf_page_status s = wf_page_status_of(m, user);
    const char *text = forms[s.state].text;

    e->tone = wf_alert_end_is_in_doubt(m) ? WF__CHAT_TONE__UNSPECIFIED : forms[s.state].tone;
    e->answered = forms[s.state].answered;
    if (wf_alert_is_request(m) && s.state == WF_PAGE_ACKNOWLEDGED)
        text = "Accepted";
    if (s.state == WF_PAGE_SUPPRESSED && wf_alert_status(m) == WF_ALERT_WAITING)
        text = "Waiting, so it no longer pages you";
    if ((wf_alert_is_request(m) || wf_alert_is_incident_duty(m) || wf_alert_question(m)) &&
        s.state == WF_PAGE_RESOLVED)
        e->status = "Closed: it needs no answer any more";
    else if (wf_alert_end_is_in_doubt(m))
        e->status = m->expired ? "Expired: its source stopped repeating it"
                               : wf_arena_printf(a, "Closed. %s", m->unknown_because);
    else if (s.state == WF_PAGE_MERGED)
        e->status = wf_arena_printf(a, "Merged into %s", s.name);
    else if (wf_user_responds(r->db, s.name))
        e->status =
            wf_arena_printf(a, "%s by %s", text, wf_display_name_of(r->db, a, "user", s.name));
    else
        e->status = text;
}

static void word_bundle(struct wf_state_reader *r, const Wf__Page *p, Wf__PageEdit *e)
{
    WF_SCOPED_SAMPLER(sampler, r->db, &r->arena);
    const struct wf_source_gaps gaps = wf_source_gaps_since(r->db, &r->arena, WF_SOURCES_NOW);
    unsigned acknowledged = 0, resolved = 0, unknown = 0;
    sqlite3_stmt *q = wf_db_query(
        r->db, "SELECT doc, id FROM told CROSS JOIN alerts ON id = alert WHERE page = ?", "i",
        (int64_t)p->number);

    while (wf_db_next(r->db, q)) {
        const uint8_t *doc = sqlite3_column_blob(q, 0);
        Wf__AlertState state = wf_alert_glance_at(doc, (size_t)sqlite3_column_bytes(q, 0)).state;
        acknowledged += state == WF__ALERT_STATE__ACKNOWLEDGED;
        if (state == WF__ALERT_STATE__RESOLVED)
            ++*(wf_sample_end_is_in_doubt(r->db, &gaps,
                                          wf_sample(&sampler, sqlite3_column_int64(q, 1)))
                    ? &unknown
                    : &resolved);
    }
    e->answered = acknowledged + resolved + unknown >= p->alerts;
    e->tone = resolved >= p->alerts ? WF__CHAT_TONE__HEALTHY
              : e->answered         ? WF__CHAT_TONE__AT_RISK
                                    : WF__CHAT_TONE__URGENT;
    if (resolved >= p->alerts || acknowledged >= p->alerts)
        e->status = wf_arena_printf(&r->arena, "All %u are %s", p->alerts,
                                    resolved > 0 ? "resolved" : "acknowledged");
    else
        e->status = wf_arena_printf(&r->arena, "Of %u alerts: %u acknowledged, %u resolved",
                                    p->alerts, acknowledged, resolved);
    if (unknown > 0)
        e->status = wf_arena_printf(&r->arena, "%s, %u ended without a sign of recovery", e->status,
                                    unknown);
}

// The edit's text is the request's outcome (state/chat/messages/cover_messages.h).
static const Wf__Delivery *settled_request(struct wf_arena *a, const Wf__Delivery *sent,
                                           const Wf__Delivery *edit)
{
    Wf__Delivery *out = wf_arena_alloc(a, sizeof *out);
    Wf__ChatFact *outcome = WF_NEW(a, Wf__ChatFact, wf__chat_fact__init);

    *out = *sent;
    out->page->n_attempts = 0;
    out->provider = edit->provider;
    out->edit = WF_NEW(a, Wf__PageEdit, wf__page_edit__init);
    out->edit->message = edit->page->post->message;
    out->edit->answered = true;
    outcome->name = "Request";
    outcome->value = edit->stored_text;
    out->card = WF_NEW(a, Wf__ChatCard, wf__chat_card__init);
    out->card->facts = wf_arena_grow(a, NULL, out->card->n_facts++, outcome);
    return out;
}

const Wf__Delivery *wf_state_edited_page(struct wf_state_reader *r, const Wf__Delivery *d)
{
    const Wf__ChatPost *post = d->page->post;
    Wf__Page *p = post && post->action == WF__CHAT_ACTION__EDIT_PAGE
                      ? wf_outbox_read(r->db, &r->arena, (int64_t)post->page)
                      : NULL;
    const Wf__Delivery *sent = p ? wf_state_delivery_of(r, p) : NULL;

    if (sent && wf_page_may_ask_for_cover(p))
        return settled_request(&r->arena, sent, d);
    if (!sent || !sent->alert)
        return d;
    Wf__PageEdit *e = WF_NEW(&r->arena, Wf__PageEdit, wf__page_edit__init);
    Wf__Page *current = wf_state_current_bundle(r, sent);
    if (current)
        word_bundle(r, p, e);
    else
        word_alert(r, sent->alert, p->user, e);
    e->message = post->message;
    e->answered |=
        (p->answers & 1U << WF__ANSWER__ACKNOWLEDGE) != 0; // a page acknowledges only once
    Wf__Delivery *out = wf_arena_alloc(&r->arena, sizeof *out);
    *out = current ? *wf_state_delivery_of(r, current) : *sent;
    out->page->n_attempts = 0; // an edit is no repeat
    out->provider = d->provider;
    out->edit = e;
    return out;
}
