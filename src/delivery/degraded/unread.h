// SPDX-License-Identifier: Apache-2.0
// After a restart, the spool's status posts reach the status page only through the private copy.
#ifndef WF_GASP_UNREAD_H
#define WF_GASP_UNREAD_H

#include "delivery/degraded/gasp.h"

// True if the spool has a status post that neither the node's state nor wf_gasp_posts() shows yet. Owner's thread only.
bool wf_gasp_has_unread_status(struct wf_gasp *g);
// Call while that is true, after the first beat and before wf_gasp_turn(). Without a working cluster, it creates the
// private copy at once instead of when degraded mode begins. Messages still wait for degraded mode.
void wf_gasp_read_status(struct wf_gasp *g);

#endif
