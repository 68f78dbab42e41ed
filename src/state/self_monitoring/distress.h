// SPDX-License-Identifier: Apache-2.0
// Tells the cluster's owners (state/self_monitoring/owners.h) that it does not work: at once, on each contact that
// urgent alerts use. It is a page without an alert. So no silence holds it back, it holds back no
// alert, and it needs none of the code that a poison entry may have crashed in.
#ifndef WF_STATE_DISTRESS_H
#define WF_STATE_DISTRESS_H

#include "state/core/machine.h"

#define WF_SUBJECT_POISON "a poison entry" // of a page about a log entry that crashes servers

void wf_distress(struct wf_op *op, const Wf__DistressCommand *c);
// Pages one person likewise, on each contact method for urgent pages that has had no page with that subject since then.
void wf_distress_page(struct wf_op *op, const char *user, const char *subject, const char *text,
                      wf_unix_ms since);

#endif
