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

#endif
