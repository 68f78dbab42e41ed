// SPDX-License-Identifier: Apache-2.0
#include "state/providers/provider_nodes.h"

#include "domain/pager/delivery/channel.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/degraded/alone.h"

static bool sends_pages(struct wf_db *db, const char *node)
{
    return wf_db_int(db, 0, "SELECT role FROM members WHERE name = ?", "s", node) >
           WF__MEMBER_ROLE__SPARE;
}

void wf_provider_nodes_check(struct wf_op *op, const Wf__Provider *before, const Wf__Provider *p)
{
    if (p->vendor != WF__VENDOR__GAMMU) {
        if (p->n_nodes > 0)
            wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "nodes", 0,
                            "nodes applies only to SMS modems: use regions to prefer some nodes");
        return;
    }
    if (p->channel != WF__CHANNEL__SMS)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "vendor", 0,
                        "the vendor gammu only sends SMS: choose the channel sms");
    if (p->n_nodes == 0)
        wf_refuse_field(op, WF_WHY_REQUIRED, "nodes", 0,
                        "nodes is missing: name each node that has a modem");
    if (*p->sender && !wf_channel_of(WF__CHANNEL__SMS)->valid(p->sender))
        wf_refuse_field(op, WF_WHY_BAD_CONTACT, "sender", 0,
                        "sender must be the SIM card's number, such as +15551230100");
    wf_need_names(op, "nodes", p->nodes, p->n_nodes);
    // A stored name passes, so that the provider can be changed after its node was removed.
    for (size_t i = 0; i < p->n_nodes && wf_fits(op); i++)
        if (!(before && before->n_nodes > 0 && wf_way_allows(before, p->nodes[i])) &&
            !sends_pages(&op->s->db, p->nodes[i]))
            wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "nodes", 0,
                            "%s is not a voter or standby of this cluster: see watchfire cluster "
                            "status",
                            p->nodes[i]);
}

bool wf_provider_has_server(struct wf_db *db, const Wf__Provider *p, bool running)
{
    for (size_t i = 0; i < p->n_nodes; i++)
        if (sends_pages(db, p->nodes[i]) && !(running && wf_liveness_is_down(db, p->nodes[i])))
            return true;
    return p->n_nodes == 0;
}

bool wf_provider_nodes_down(struct wf_op *op, const Wf__Provider *p)
{
    return !op->s->alone && !wf_provider_has_server(&op->s->db, p, true);
}

static bool is_usable(struct wf_op *op, const Wf__Provider *p)
{
    return op->s->alone ? wf_way_allows(p, op->s->alone->node)
                        : wf_provider_has_server(&op->s->db, p, false);
}

size_t wf_provider_nodes_filter(struct wf_op *op, struct wf_way_provider *all, size_t n)
{
    size_t kept = 0;

    for (size_t i = 0; i < n; i++) {
        all[i].failed |= wf_provider_nodes_down(op, all[i].m);
        if (is_usable(op, all[i].m))
            all[kept++] = all[i];
    }
    return kept;
}
