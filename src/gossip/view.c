// SPDX-License-Identifier: Apache-2.0
#include "gossip/view.h"

#include <stddef.h>

const char *wf_health_name(enum wf_health health)
{
    static const char *const names[] = {"unknown", "up",           "suspect",
                                        "down",    "udp-impaired", "asymmetric"};

    return names[(unsigned)health <= WF_HEALTH_ASYMMETRIC ? health : WF_HEALTH_UNKNOWN];
}

const struct wf_gossip_seen *wf_gossip_find(const struct wf_gossip_view *v, uint64_t id)
{
    for (unsigned i = 0; i < v->n; i++)
        if (v->members[i].member.id == id)
            return &v->members[i];
    return NULL;
}
