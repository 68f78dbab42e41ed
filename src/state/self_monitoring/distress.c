// SPDX-License-Identifier: Apache-2.0
#include "state/self_monitoring/distress.h"

#include "base/limits/alerts.h"
#include "base/limits/spool.h"
#include "state/core/refuse.h"
#include "state/self_monitoring/owners.h"
#include "state/self_monitoring/all_clear.h"
#include "state/contact_methods/contacts.h"
#include "state/outbox/outbox.h"
#include "state/outbox/reroute.h"

static bool is_urgent(const Wf__Contact *c)
{
    for (size_t i = 0; i < c->n_rules; i++)
        if (c->rules[i]->urgency == WF__URGENCY__HIGH)
            return true;
    return false;
}

static wf_unix_ms last_page_at(struct wf_op *op, const char *subject, const Wf__Contact *to)
{
    return wf_db_int(&op->s->db, 0,
                     "SELECT max(made_at) FROM pages INDEXED BY pages_about"
                     " WHERE subject = ? AND contact = ? AND kind",
                     "si", subject, wf_contact_number(to->id));
}

static void tell(struct wf_op *op, const Wf__Contact *to, const Wf__DistressCommand *c)
{
    const char *subject = c->poison ? WF_SUBJECT_POISON : "the cluster"; // no service is called so
    wf_unix_ms last = last_page_at(op, subject, to);

    if (last > op->time - WF_DISTRESS_MS && (last > c->since_ms || !op->s->alone || op->spooled))
        return;
    Wf__Page *p = wf_outbox_new(op, to, WF__PAGE_KIND__CLUSTER);
    p->text = c->text;
    wf_outbox_send(op, p, subject, op->time);
    wf_all_clear_expect(op, p, op->time, c->poison ? op->actor->name : "");
}

// True if the person has contact methods for urgent alerts, and all of their channels are failing.
static bool needs_rerouting(struct wf_op *op, Wf__Contact *const *all, size_t n)
{
    bool any = false;

    for (size_t i = 0; i < n && wf_has_schema(op, WF_SCHEMA_5); i++) {
        if (is_urgent(all[i]) && !wf_channel_is_failing(op, all[i]->channel))
            return false;
        any |= is_urgent(all[i]);
    }
    return any;
}

// True if one of them can be paged.
static bool tell_all(struct wf_op *op, const struct wf_chosen *people, const Wf__DistressCommand *c)
{
    bool reached = false;

    for (size_t i = 0; i < people->n && op->s->people++ < WF_ENTRY_PEOPLE; i++) {
        Wf__Contact *all[WF_CONTACTS_MAX];
        size_t n = wf_contacts_of(&op->s->db, op->arena, people->user[i], all);
        bool reroute = needs_rerouting(op, all, n);
        for (size_t k = 0; k < n; k++) {
            if (reroute || is_urgent(all[k]))
                tell(op, all[k], c);
            reached |= is_urgent(all[k]);
        }
    }
    return reached;
}

void wf_distress(struct wf_op *op, const Wf__DistressCommand *c)
{
    struct wf_db *db = &op->s->db;
    struct wf_chosen people = {0};

    if (!wf_need_line(op, "text", c->text, 1, WF_SUMMARY_MAX))
        return;
    const Wf__Policy *policy = wf_policy_of(db, op->arena, wf_owners(db, op->arena, &people));
    for (size_t i = 0; !tell_all(op, &people, c) && i <= policy->n_steps; i++) {
        people.n = 0;
        if (i < policy->n_steps)
            wf_step_people(db, op->arena, policy->steps[i], op->time, &people);
        else
            wf_owners_admins(db, op->arena, &people);
    }
}

void wf_distress_page(struct wf_op *op, const char *user, const char *subject, const char *text,
                      wf_unix_ms since)
{
    Wf__Contact *all[WF_CONTACTS_MAX];
    size_t n = wf_contacts_of(&op->s->db, op->arena, user, all);

    for (size_t i = 0; i < n; i++) {
        if (!is_urgent(all[i]) || last_page_at(op, subject, all[i]) >= since)
            continue;
        Wf__Page *p = wf_outbox_new(op, all[i], WF__PAGE_KIND__CLUSTER);
        p->text = text;
        wf_outbox_send(op, p, subject, op->time);
    }
}
