// SPDX-License-Identifier: Apache-2.0
// Stories of outages across services, and the check of guarantee H: an alert waits only for a cause that somebody works
// on, and wakes nobody meanwhile. They are played like the stories of story.h, and all their checks apply.
#ifndef WF_TESTS_API_COMPANY_CAUSES_CAUSES_H
#define WF_TESTS_API_COMPANY_CAUSES_CAUSES_H

#include "../checker.h"

GPtrArray *generate_causes_story(unsigned seed);

// Presses "This is the cause" or "Page them" behind the user's link. False if there is no such button, or it is refused.
bool tap_to_name_cause(const char *user, const char *link);
bool tap_to_release(const char *link);

// --- the checker ---

void causes_open(void);
void causes_close(void);
// The API has accepted this call.
void causes_note_call(const char *user, const ProtobufCMessage *request,
                      const ProtobufCMessage *response);
// The product has confirmed that the service's alerts now wait for that alert, or no longer do.
void causes_note_naming(const char *user, const char *cause_id, const char *service);
void causes_note_release(const char *cause_id, const char *service);
// Call once in each period, after the other checks of its alerts.
void check_causes(void);

// --- between the checker's files ---

#define AS(name, type, message)                                                                    \
    ((message)->descriptor == &wf__##name##__descriptor ? (const type *)(message) : NULL)

// When an incident's commander may have acted last, and surely has.
struct activity {
    const char *user;
    int64_t maybe_at, surely_at;
};
struct activity commander_activity(const char *incident);

const char *environment_of(const Wf__Alert *a);
// True if the cause does not hold the alert by itself, because of their environments or places.
bool are_apart(const Wf__Alert *a, const Wf__Alert *cause);
// Returns an interned text that is the same for the alerts that one naming holds together.
const char *service_and_place(const Wf__Alert *a);

void places_open(void);
void places_close(void);
void places_note_call(const ProtobufCMessage *request, const ProtobufCMessage *response);
void places_note_resolved(const Wf__Alert *a);
bool is_hold_of(const char *hold_id, const char *incident);
// Check an alert that waits for a place, and an urgent alert that pages although nobody has asked for that.
void check_place_wait(const Wf__Alert *a, const char *hold_id);
void check_place_pages(const Wf__Alert *a);

#endif
