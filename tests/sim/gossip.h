// SPDX-License-Identifier: Apache-2.0
// The failure detector and the autopilot in the simulator: gossip.c runs them, regions.c tries them.
#ifndef WF_TESTS_SIM_GOSSIP_H
#define WF_TESTS_SIM_GOSSIP_H

#include "daemon/consensus/pilot.h"
#include "cluster/gossip/detector.h"
#include "sim.h"
#include "watchfire/v1/log.pb-c.h"

enum { SIM_STANDBYS = 2 };

struct sim_gossip {
    struct wf_detector *detector;
    struct event *timer;
    struct wf_gossip_view view;
    struct wf_pilot pilot;
    uint64_t pilot_ms;
    uint64_t down; // since the last beat; 0: nobody
    bool recording;
    uint64_t heard_at[SERVERS_MAX];
};

void sim_gossip_start(struct life *l);
void sim_gossip_close(struct life *l);

unsigned sim_region_of(const struct sim *s, unsigned founder);
void sim_regions_event(struct sim *s, const Wf__Event *e);
void sim_regions_try(struct sim *s); // after all other checks

#endif
