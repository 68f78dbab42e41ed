// SPDX-License-Identifier: Apache-2.0
#include "state/outbox/reroute.h"

#include "domain/pager/delivery/channel.h"
#include "state/contact_methods/contacts.h"
#include "state/outbox/low_urgency.h"
#include "state/outbox/outbox.h"
#include "state/providers/provider.h"
#include "state/outbox/waiting.h"

bool wf_channel_has_provider(struct wf_op *op, Wf__Channel channel)
{
    struct wf_way_provider all[WF_PROVIDERS_MAX];

    return wf_providers_of(op, channel, all) > 0;
}

bool wf_channel_is_failing(struct wf_op *op, Wf__Channel channel)
{
    struct wf_way_provider all[WF_PROVIDERS_MAX];

    for (size_t i = 0, n = wf_providers_of(op, channel, all); i < n; i++)
        if (!all[i].failed)
            return false;
    return true;
}

int64_t wf_reroute_own_alert(struct wf_db *db, struct wf_arena *a, const Wf__Page *page)
{
    const Wf__Alert *m = wf_alert_read(db, a, (int64_t)page->alert);

    return m && m->kind == WF__ALERT_KIND__SELF_MONITORING ? (int64_t)page->alert : 0;
}

bool wf_reroute_at_once(struct wf_op *op, const Wf__Page *page)
{
    return wf_has_schema(op, WF_SCHEMA_5) && wf_channel_is_failing(op, page->channel) &&
           (wf_reroute_own_alert(&op->s->db, op->arena, page) != 0 ||
            wf_db_int(&op->s->db, 0, "SELECT 1 FROM told WHERE page = ? AND " WF_TOLD_OPERATORS,
                      "i", (int64_t)page->number));
}

size_t wf_reroute_urgent(Wf__Contact *const *all, size_t n, int64_t contact, struct wf_ways ways,
                         size_t out[WF_CONTACTS_MAX])
{
    size_t i = 0, found = 0;

    while (i < n && wf_contact_number(all[i]->id) <= contact)
        i++;
    for (; found < n && wf_contact_number(all[i % n]->id) != contact; i++) {
        out[found++] = i % n;
        if (wf_ways_wake(ways, all[i % n]->channel))
            break;
    }
    return found;
}

void wf_reroute_lost_contact(struct wf_op *op, const Wf__Contact *c)
{
    // An alert that a rate limit has passed on before may have gone to a contact method that is lost too.
    if (wf_has_schema(op, WF_SCHEMA_7) && !op->dry)
        wf_db_run(&op->s->db,
                  "UPDATE waiting SET may_pass = 1 WHERE contact = ? AND kind = 1 AND may_pass = 0"
                  " AND rank < ?" WF_UNCLAIMED,
                  "ii", wf_contact_number(c->id), (int64_t)WF_RANK_LOW);
    wf_waiting_pass_on_held(op, c);
}

// True if the contact method's latest page for the same alert has failed too.
static bool has_failed(struct wf_op *op, const Wf__Page *page, int64_t contact)
{
    struct wf_db *db = &op->s->db;
    const Wf__Page *latest = wf_outbox_read(
        db, op->arena,
        wf_db_int(db, 0,
                  "SELECT page FROM told INDEXED BY told_to WHERE alert = ?1 AND contact = ?2"
                  " AND at >= (SELECT since FROM told WHERE alert = ?1 AND page = ?3)"
                  " ORDER BY at DESC",
                  "iii", (int64_t)page->alert, contact, (int64_t)page->number));

    return latest && latest->passed_on;
}

// Higher is better; 0: the contact method must not be used.
static int preference(struct wf_op *op, const Wf__Contact *c, bool fallback, bool last_resort)
{
    enum { SMS = 1, OTHER = 2, QUIET = 10, HAS_RULE = 20, HEALTHY = 100 };
    const struct wf_channel_info *channel = wf_channel_of(c->channel);
    bool has_rule = wf_contacts_have_rule(&c, 1, WF__URGENCY__LOW);

    if (channel->spoken || !(has_rule || fallback))
        return 0;
    if (has_rule || channel->low_urgency > WF_LOW_PROGRAM)
        return (wf_channel_is_failing(op, c->channel) ? 0 : HEALTHY) +
               (has_rule ? HAS_RULE : QUIET) + (int)channel->low_urgency;
    if (!last_resort)
        return 0;
    return channel->reply_codes ? SMS : OTHER;
}

int64_t wf_reroute_low_urgency(struct wf_op *op, const Wf__Page *page, bool last_resort)
{
    bool fallback = wf_low_fallback_enabled(&op->s->db, op->arena, page->user);
    Wf__Contact *all[WF_CONTACTS_MAX];
    int64_t chosen = 0;
    int best = 0;

    for (size_t i = 0, n = wf_contacts_of(&op->s->db, op->arena, page->user, all); i < n; i++) {
        int64_t contact = wf_contact_number(all[i]->id);
        int score = preference(op, all[i], fallback, last_resort);
        if (score > best && contact != (int64_t)page->contact && !has_failed(op, page, contact)) {
            best = score;
            chosen = contact;
        }
    }
    return chosen;
}

int64_t wf_reroute_ignored_channels(struct wf_db *db, struct wf_arena *a, int64_t alert,
                                    const char *user)
{
    int64_t channels = wf_low_only_channels(db, a, user);
    bool applies = channels != 0 && wf_db_int(db, 0,
                                              "SELECT rank < ? AND NOT " WF_TOLD_OPERATORS
                                              " FROM told WHERE alert = ? ORDER BY page DESC",
                                              "ii", (int64_t)WF_RANK_LOW, alert);
    return applies ? channels : 0;
}
