// SPDX-License-Identifier: Apache-2.0
#include "state/hotlines/hotline.h"

#include <string.h>

#include "base/limits/state.h"
#include "domain/pager/delivery/contact.h"
#include "state/auth/grants.h"
#include "state/core/queries/read_time.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/streaks.h"
#include "state/core/resources/things.h"
#include "state/contact_methods/contacts.h"
#include "state/providers/provider.h"
#include "state/hotlines/calls.h"
#include "state/alert_rules/monitor_labels.h"
#include "state/policies/policy.h"

struct ring_order {
    struct wf_chosen rings, skips;
    const Wf__Contact *phones[WF_HOTLINE_RINGS_MAX]; // of rings
};

// Prefers a phone that takes urgent pages. A suspended contact method may be an attacker's.
static const Wf__Contact *phone_of(struct wf_state_reader *r, const char *user)
{
    Wf__Contact *all[WF_CONTACTS_MAX];
    size_t n = wf_contacts_of(r->db, &r->arena, user, all);
    const Wf__Contact *other = NULL;

    for (size_t i = 0; i < n; i++) {
        const Wf__Contact *c = all[i];
        if (c->channel != WF__CHANNEL__VOICE || c->address[0] != '+' || wf_orphaned(r->db, c->id))
            continue;
        if (wf_contacts_have_rule(&c, 1, WF__URGENCY__HIGH))
            return c;
        other = other ? other : c;
    }
    return other;
}

static void add_people(struct wf_state_reader *r, const struct wf_chosen *people,
                       struct ring_order *order)
{
    for (size_t i = 0; i < people->n && order->rings.n < WF_HOTLINE_RINGS_MAX; i++) {
        const Wf__Contact *phone = phone_of(r, people->user[i]);
        struct wf_chosen *list = phone ? &order->rings : &order->skips;
        order->phones[order->rings.n] = phone;
        if (list->n < WF_HOTLINE_RINGS_MAX)
            wf_choose(&r->arena, list, &people->user[i], 1, NULL);
    }
}

static struct ring_order ring_order_of(struct wf_state_reader *r, const Wf__Hotline *h,
                                       wf_unix_ms now)
{
    const Wf__Service *service = wf_hotline_service(r->db, &r->arena, h, now);
    const Wf__Policy *policy = wf_policy_of(r->db, &r->arena, service);
    struct ring_order order = {0};

    for (size_t i = 0; i < policy->n_steps; i++) {
        struct wf_chosen first = {0}, all = {0};
        if (policy->steps[i]->round_robin)
            wf_policy_people(r->db, &r->arena, policy, i, now, WF__URGENCY__HIGH, &first);
        wf_step_people(r->db, &r->arena, policy->steps[i], now, &all);
        add_people(r, &first, &order);
        add_people(r, &all, &order);
    }
    return order;
}

int wf_state_hotline(struct wf_state_reader *r, const char *name, const char *call, wf_unix_ms now,
                     struct wf_hotline_view *out, struct wf_err *err)
{
    bool begun = wf_reader_begin(r);
    ProtobufCMessage *hotline = NULL, *provider = NULL;
    int rc = wf_thing_get(r, &wf_kind_hotline, name, &hotline, err);

    *out = (struct wf_hotline_view){.hotline = (Wf__Hotline *)hotline};
    if (rc == WF_OK)
        rc = wf_thing_get(r, &wf_kind_provider, out->hotline->provider, &provider, err);
    out->provider = (Wf__Provider *)provider;
    if (rc == WF_OK && *call) {
        const Wf__HotlineCall *known = wf_hotline_call_find(r->db, &r->arena, call);
        struct ring_order order = ring_order_of(r, out->hotline, now);
        out->answered = known && known->state == WF__HOTLINE_CALL_STATE__ANSWERED;
        for (; out->n < order.rings.n && order.phones[out->n]; out->n++) {
            out->contacts[out->n] = wf_contact_number(order.phones[out->n]->id);
            out->phones[out->n] = order.phones[out->n]->address;
        }
    }
    return wf_reader_end(r, begun, rc, err);
}

int wf_state_hotline_call(struct wf_state_reader *r, const char *id, const Wf__HotlineCall **out,
                          struct wf_err *err)
{
    bool begun = wf_reader_begin(r);

    *out = wf_hotline_call_find(r->db, &r->arena, id);
    return wf_reader_end(r, begun,
                         *out ? WF_OK : wf_fail(err, WF_NOT_FOUND, "there is no such call"), err);
}

bool wf_hotline_takes_calls(const Wf__Provider *p)
{
    return p->channel == WF__CHANNEL__VOICE &&
           (p->vendor == WF__VENDOR__UNSPECIFIED || p->vendor == WF__VENDOR__TWILIO ||
            p->vendor == WF__VENDOR__TELNYX);
}

static void check(struct wf_op *op, ProtobufCMessage *thing)
{
    const Wf__Hotline *h = (Wf__Hotline *)thing;
    const Wf__Provider *p =
        (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_provider, h->provider);
    int64_t ms;

    wf_need_line(op, "service", h->service, 1, WF_USER_NAME_MAX);
    wf_need_line(op, "provider", h->provider, 1, WF_USER_NAME_MAX);
    if (p && !wf_hotline_takes_calls(p))
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "provider", 0,
                        "provider %s cannot take calls: choose a Twilio or Telnyx voice provider",
                        wf_named(op, "provider", p->name));
    if (*h->phone_number && wf_contact_fault(WF__CHANNEL__SMS, h->phone_number))
        wf_refuse_field(op, WF_WHY_BAD_CONTACT, "phone_number", 0,
                        "phone_number must have a country code and no spaces, like +14155550100");
    wf_need_line(op, "greeting", h->greeting, 0, WF_REASON_MAX);
    wf_need_line(op, "voicemail_greeting", h->voicemail_greeting, 0, WF_REASON_MAX);
    wf_need_duration(op, "ring_time", h->ring_time, WF_HOTLINE_RING_S, WF_HOTLINE_RING_MIN_S,
                     WF_HOTLINE_RING_MAX_S, &ms);
    wf_need_monitor_labels(op, "hotline", h->labels, h->n_labels);
}

static void changed(struct wf_op *op, const void *before, const void *after)
{
    const Wf__Hotline *old = before;

    if (after)
        return;
    wf_hotline_calls_abandon(op, before);
    wf_streak_forget(op, WF_STREAK_HOTLINE, old->name);
    wf_streak_forget(op, WF_STREAK_HOTLINE_URL, old->name);
}

static const char *problem_of(struct wf_state_reader *r, const Wf__Provider *p)
{
    if (!p || !wf_hotline_takes_calls(p))
        return "its provider is not a Twilio or Telnyx voice provider";
    if (p->disabled)
        return "its provider is disabled";
    return wf_provider_secret(r->db, &r->arena, p->name).len ? "" : "its provider has no secret";
}

static void complete(struct wf_state_reader *r, ProtobufCMessage *thing)
{
    Wf__Hotline *h = (Wf__Hotline *)thing;
    Wf__HotlineCondition *c = WF_NEW(&r->arena, Wf__HotlineCondition, wf__hotline_condition__init);
    const Wf__Provider *p = (void *)wf_thing_find(r->db, &r->arena, &wf_kind_provider, h->provider);
    struct ring_order order = ring_order_of(r, h, wf_reader_now(r));
    const Wf__HotlineCall *last = wf_hotline_call_last(r->db, &r->arena, h->name);

    h->condition = c;
    c->rings = order.rings.user;
    c->n_rings = order.rings.n;
    c->skips = order.skips.user;
    c->n_skips = order.skips.n;
    c->problem = problem_of(r, p);
    c->webhook_path =
        wf_arena_printf(&r->arena, "/%s/hotline/%s",
                        p && p->vendor == WF__VENDOR__TELNYX ? "telnyx" : "twilio", h->name);
    c->last_call_at = last ? last->called_at : NULL;
}

const struct wf_kind wf_kind_hotline = {
    .service = &wf__hotline_service__descriptor,
    .type = &wf__hotline__descriptor,
    .names = {{.field = "manager"},
              {.field = "owner_team", .kind = &wf_kind_team},
              {.field = "service", .kind = &wf_kind_service},
              {.field = "provider", .kind = &wf_kind_provider}},
    .check = check,
    .changed = changed,
    .complete = complete,
};
