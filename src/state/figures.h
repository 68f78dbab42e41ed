// SPDX-License-Identifier: Apache-2.0
// What the pager's events say for reports, so that a report needs the record alone and no memory for
// each alert (decision 0074).
#ifndef WF_STATE_FIGURES_H
#define WF_STATE_FIGURES_H

#include "state/alerts.h"

// Completes an alert's record. Call it before the alert is changed by what is recorded.
void wf_figures_of_alert(struct wf_op *op, const Wf__Alert *m, Wf__PagerRecord *r);
// Completes a page's record.
void wf_figures_of_page(struct wf_op *op, const Wf__Page *p, Wf__PagerRecord *r);

// True if what was recorded at that time was late.
bool wf_figures_late(const Wf__PagerRecord *r, wf_unix_ms at);

#endif
