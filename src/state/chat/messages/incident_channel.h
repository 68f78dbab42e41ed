// SPDX-License-Identifier: Apache-2.0
// The channels and threads that chat services create for incidents. state/chat/messages/chat.h decides what is posted
// there. An incident has a row for each such service from its declaration on, unless the service refuses. It keeps its
// channel for ever, also when it is reopened. All of this requires schema 4, and threads schema 10.
#ifndef WF_STATE_INCIDENT_CHANNEL_H
#define WF_STATE_INCIDENT_CHANNEL_H

#include "state/core/machine.h"

struct wf_incident_channel {
    const char *id;       // "": it is being created
    const char *provider; // whose bot has created it
    const char *brief;    // the ID of the message with the brief, or ""
};

// False if the incident has no such channel. The texts are in the arena.
bool wf_incident_channel_read(struct wf_db *db, struct wf_arena *a, Wf__Channel chat,
                              uint64_t incident, struct wf_incident_channel *out);
// NULL deletes the row.
void wf_incident_channel_store(struct wf_db *db, Wf__Channel chat, uint64_t incident,
                               const struct wf_incident_channel *c);
// Returns the incident for which the channel with that ID was created, or 0.
uint64_t wf_incident_of_channel(struct wf_db *db, const char *id);

// Returns the channel in which the provider starts incidents' threads, as its settings name it; or "".
const char *wf_incident_threads_in(const Wf__Provider *p);

// Returns "inc-42-checkout-fails". Each attempt after the first appends its number, because the name
// may be taken.
const char *wf_incident_channel_name(struct wf_arena *a, const Wf__Provider *p,
                                     const Wf__Incident *inc, size_t attempt);
// Checks a provider's settings for these channels.
void wf_incident_channel_check(struct wf_op *op, const Wf__Provider *p);

#endif
