// SPDX-License-Identifier: Apache-2.0
// Which alerts avoid a broken channel, and where they go, from schema 5. Every urgent alert moves on
// after its page has failed (state/outbox/waiting.h). In addition:
//
// - A self-monitoring alert moves on immediately if all providers of the channel are known to be failing.
//   The channel is still tried, because it may have recovered.
// - A low-urgency alert moves on if it is a self-monitoring alert, or was sent as a fallback
//   (state/outbox/low_urgency.h). It never becomes a call. Only a self-monitoring alert whose
//   page has really failed may use an SMS, a script or a shared chat channel that has no rule for it.
#ifndef WF_STATE_PAGING_DELIVERY_REROUTE_H
#define WF_STATE_PAGING_DELIVERY_REROUTE_H

#include "base/limits/delivery.h"
#include "state/self_monitoring/owners.h"
#include "state/outbox/waking.h"

// An SQL condition on a row of `told`: its alert is for the operators (state/self_monitoring/owners.h).
#define WF_TOLD_OPERATORS "owner IN ('" WF_OWNERS_CALLER "', '" WF_OWNERS_SERVICE "')"

// True if each provider of the channel fails its health checks or has recently failed a message.
bool wf_channel_is_failing(struct wf_op *op, Wf__Channel channel);
// False if every provider of the channel is deleted or disabled.
bool wf_channel_has_provider(struct wf_op *op, Wf__Channel channel);

// Returns the number of the page's worst alert if Watchfire raised it about itself, in any service; or 0.
int64_t wf_reroute_own_alert(struct wf_db *db, struct wf_arena *a, const Wf__Page *page);

// True if the new page has a self-monitoring alert, and its channel is failing.
bool wf_reroute_at_once(struct wf_op *op, const Wf__Page *page);

// Lists the positions of the contact methods that take over urgent alerts from that one: those behind it,
// after the last the first, up to one that can wake its owner.
size_t wf_reroute_urgent(Wf__Contact *const *all, size_t n, int64_t contact, struct wf_ways ways,
                         size_t out[WF_CONTACTS_MAX]);

// Passes on the urgent alerts that wait for a contact method which is disabled or deleted.
void wf_reroute_lost_contact(struct wf_op *op, const Wf__Contact *c);

// Returns the contact method that takes over the page's low-urgency alerts, or 0.
int64_t wf_reroute_low_urgency(struct wf_op *op, const Wf__Page *page, bool last_resort);

// Returns the channels, as bits, whose messages do not count as having reached the user with the alert:
// wf_low_only_channels() if it is urgent. Alerts for the operators count on any channel. Only before schema 7.
int64_t wf_reroute_ignored_channels(struct wf_db *db, struct wf_arena *a, int64_t alert,
                                    const char *user);

#endif
