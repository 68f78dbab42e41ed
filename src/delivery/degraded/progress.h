// SPDX-License-Identifier: Apache-2.0
// Spools what the private copy has done for its alerts: their positions, and their pages. For gasp.c only.
#ifndef WF_GASP_PROGRESS_H
#define WF_GASP_PROGRESS_H

#include "delivery/degraded/gasp_internal.h"

// Requires a copy, and its lock. What finds no room is lost, so the cluster may repeat that page or step.
void wf_gasp_spool_progress(struct wf_gasp *g);

#endif
