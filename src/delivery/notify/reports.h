// SPDX-License-Identifier: Apache-2.0
// Tells the cluster what became of attempts, again and again until it is committed. The sender's
// thread.
#ifndef WF_NOTIFY_REPORTS_H
#define WF_NOTIFY_REPORTS_H

#include "base/telemetry/metrics.h"
#include "delivery/notify/provider.h"
#include "cluster/port/port.h"

// The owner embeds it.
struct wf_reports {
    struct wf_port *port;
    const char *node;
    TAILQ_HEAD(, wf_fate_report) open; // not committed yet
    struct wf_outcome_metrics metric[WF__OUTCOME__REFUSED + 1];
};

void wf_reports_init(struct wf_reports *r, struct wf_port *port, const char *node,
                     struct wf_metrics *metrics);
// Requires that the port has no ask under way.
void wf_reports_free(struct wf_reports *r);

// What the log says about a page. Each text may be empty.
struct wf_page_names {
    char alert[32], user[WF_USER_NAME_MAX + 1], provider[WF_NAME_MAX + 1];
};

// Reports the outcome. If memory runs out nothing is reported, and the attempt runs out.
void wf_reports_add(struct wf_reports *r, uint64_t page, uint32_t attempt,
                    const struct wf_page_names *about, const struct wf_fate *f);
// Asks for more time for a renewable attempt.
void wf_reports_renew(struct wf_reports *r, uint64_t page, uint32_t attempt);
// Proposes again what has failed.
void wf_reports_retry(struct wf_reports *r);

#endif
