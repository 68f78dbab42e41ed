// SPDX-License-Identifier: Apache-2.0
// Probes each provider from this node, by the way that pages take, and reports what differs from the
// state's table (state/providers/soundings.h). A failure is tried again before it counts. A provider that
// refuses is asked ten times less often: some block who keeps knocking. The sender's thread.
#ifndef WF_NOTIFY_SOUNDER_H
#define WF_NOTIFY_SOUNDER_H

#include "delivery/notify/sender.h"

struct wf_sounder;

// The first round begins after `seconds`, too. Returns NULL if out of memory.
struct wf_sounder *wf_sounder_new(const struct wf_sender_options *o, unsigned seconds);
// Ends what is under way, and frees the sounder. Reports that are under way need only the port.
void wf_sounder_close(struct wf_sounder *s);

// Call some times a second. Each call starts at most one probe.
void wf_sounder_beat(struct wf_sounder *s);
// Returns the loop's time before which beats do nothing.
uint64_t wf_sounder_due(const struct wf_sounder *s);

#endif
