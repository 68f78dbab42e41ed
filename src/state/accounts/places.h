// SPDX-License-Identifier: Apache-2.0
// Where a resource named a user before their offboarding, and putting the user back there. The functions change only the
// messages that they are given.
//
// A place is given back only while it is recognisable: the resource has as many layers or steps as it had, and the
// successor still holds the place. Other edits since the offboarding stay.
#ifndef WF_STATE_ACCOUNTS_PLACES_H
#define WF_STATE_ACCOUNTS_PLACES_H

#include "state/core/resources/things.h"
#include "watchfire/internal/v1/offboarding.pb-c.h"

// Compares a resource before and after the leaver was replaced, and adds the places to the duty. A follower's rules are
// left out, because they follow from its primary's.
void wf_places_find(struct wf_arena *a, const struct wf_kind *k, const ProtobufCMessage *before,
                    const ProtobufCMessage *after, const char *leaver, Wf__OffboardedDuty *duty);

struct wf_places_outcome {
    bool changed; // the resource has to be stored
    bool paged;   // a list of people has changed, not only an owner
    bool missed;  // a place was not given back
};

struct wf_places_outcome wf_places_give_back(struct wf_arena *a, ProtobufCMessage *resource,
                                             const Wf__OffboardedDuty *duty, const char *leaver);

#endif
