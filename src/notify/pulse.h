// SPDX-License-Identifier: Apache-2.0
// The heartbeat to somebody outside. It goes out only while the node has a leader and the cluster
// does what is due. It runs on the sender's thread, so it stops when that is stuck, too.
#ifndef WF_NOTIFY_PULSE_H
#define WF_NOTIFY_PULSE_H

#include "notify/sender.h"

struct wf_pulse;

// "{region}" and "{node}" in url are replaced. Returns NULL if out of memory.
struct wf_pulse *wf_pulse_new(const struct wf_sender_options *o, const char *url,
                              const char *region, unsigned seconds);
// Both do nothing for NULL. Call the second some times a second.
void wf_pulse_close(struct wf_pulse *p);
void wf_pulse_beat(struct wf_pulse *p);

#endif
