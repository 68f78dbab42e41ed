// SPDX-License-Identifier: Apache-2.0
// Reads an SMS modem's inbox through the script deploy/gammu-modem. No I/O, any thread.
#ifndef WF_NOTIFY_DRIVERS_GAMMU_H
#define WF_NOTIFY_DRIVERS_GAMMU_H

#include "delivery/notify/provider.h"

enum { WF_MODEM_BATCH = 16, WF_MODEM_ID_LEN = 32 };

struct wf_modem_sms {
    const char *id;   // WF_MODEM_ID_LEN hex digits, the same in every listing
    const char *from; // a phone number; "": the message cannot be a reply
    const char *text;
};

// Describes a run that deletes the messages whose IDs are in `stored`, separated by spaces, and lists
// the oldest others. Gives f an outcome if this node cannot run the script.
void wf_gammu_receive(const struct wf_letter *l, const char *stored, unsigned watch_seconds,
                      struct wf_dispatch *e, struct wf_fate *f);
// Parses that run's output into the arena. Returns the number of messages, or -1 if it is invalid.
int wf_gammu_inbox(struct wf_arena *a, struct wf_bytes output,
                   struct wf_modem_sms out[WF_MODEM_BATCH]);

#endif
