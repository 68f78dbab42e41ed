// SPDX-License-Identifier: Apache-2.0
// Sends the outbound queue (state/outbound/queue.h) while this node leads a cluster that has not
// migrated to schema 5. Delete it when rolling upgrades from release 0.3.0 are no longer supported.
// A delivery stays queued until its result is committed, so a new leader repeats what was in flight.
// It runs on the notify thread, but shares no connection or request slot with pages.
#ifndef WF_NOTIFY_OUTBOUND_LEGACY_SENDER_H
#define WF_NOTIFY_OUTBOUND_LEGACY_SENDER_H

#include "delivery/notify/sender.h"

struct wf_outbound_sender;

// Returns NULL if out of memory.
struct wf_outbound_sender *wf_outbound_sender_new(const struct wf_sender_options *o);
// Requires that the port has no ask under way.
void wf_outbound_sender_close(struct wf_outbound_sender *s);

// Call several times a second.
void wf_outbound_sender_beat(struct wf_outbound_sender *s);
// Starts no further request.
void wf_outbound_sender_drain(struct wf_outbound_sender *s);
// True if no request is in flight and all results are committed.
bool wf_outbound_sender_idle(const struct wf_outbound_sender *s);

#endif
