// SPDX-License-Identifier: Apache-2.0
// Probes in a run with --probes.
#ifndef WF_TESTS_SIM_PROBES_H
#define WF_TESTS_SIM_PROBES_H

#include "sim.h"
#include "watchfire/v1/log.pb-c.h"

void sim_lookout_start(struct life *l);
void sim_lookout_close(struct life *l); // its node has stopped

void sim_probes_start(struct sim *s);
void sim_probes_event(struct sim *s, const Wf__Event *e);
void sim_probes_try(struct sim *s); // after all other checks: it cuts the network for good

#endif
