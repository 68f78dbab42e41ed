// SPDX-License-Identifier: Apache-2.0
// How a chat shows an incident: its brief, its events, and the buttons of an offered role.
// Cards are built when they are sent, so they have today's names and no text that was redacted before.
#ifndef WF_STATE_CHAT_BRIEF_H
#define WF_STATE_CHAT_BRIEF_H

#include "state/core/machine.h"

// "Incident commander", "Operations (database)"; and as it is typed: "ic", "ops/database".
const char *wf_chat_role_title(struct wf_arena *a, Wf__IncidentRole role, const char *group);
const char *wf_chat_role_word(struct wf_arena *a, Wf__IncidentRole role, const char *group);

// "Major incident"; and the colour for that state.
const char *wf_chat_incident_state(const Wf__Incident *inc);
Wf__ChatTone wf_chat_incident_tone(const Wf__Incident *inc);

// Appends a button with that command, which is cut to what Slack allows.
Wf__ChatButton *wf_chat_button(struct wf_arena *a, Wf__ChatCard *card, const char *label,
                               const char *command, ...) __attribute__((format(printf, 4, 5)));
// Returns a line for each of the first open tasks, or "".
char *wf_chat_tasks(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc, size_t max);

// Sets what a delivery to a chat needs beside its page: its card, the text of an action,
// and whom to invite. The delivery's alert must have its kind.
void wf_chat_complete(struct wf_db *db, struct wf_arena *a, Wf__Delivery *d);

// For a reader's thread; the results are in the arena. Returns NULL if this node lacks the incident.
const Wf__ChatCard *wf_state_chat_brief(struct wf_state_reader *r, struct wf_arena *a,
                                        const Wf__GetBriefResponse *brief, Wf__Channel chat);
// Returns the time zone of the user who has that account, or NULL.
const char *wf_state_chat_zone(struct wf_state_reader *r, struct wf_arena *a, Wf__Channel chat,
                               const char *member);

#endif
