// SPDX-License-Identifier: Apache-2.0
// Everything in a state's configuration that decides who is paged. A dry run surveys a scratch copy
// before and after the changes, and compares the results (consequences.h), so no rule has to
// predict its own effects. Providers' health is left out, because no change causes it.
#ifndef WF_STATE_SURVEY_H
#define WF_STATE_SURVEY_H

#include <glib.h>

#include "state/core/actors.h"
#include "state/core/things.h"
#include "state/oncall/coverage.h"
#include "watchfire/v1/preview.pb-c.h"

struct wf_surveyed_step {
    struct wf_chosen people; // without those of its schedules
    const char **schedules;  // with the commander rotations
    size_t n_schedules;
};

// A resource, a user, an integration key or a channel.
struct wf_surveyed {
    const char *kind, *name;    // as in Consequence
    ProtobufCMessage *thing;    // NULL for users, channels and the settings
    Wf__ConsequenceCause fault; // why it does not work, if it does not
    int64_t secrets;
    bool in_use;                        // a user or schedule that an escalation policy pages
    const struct wf_coverage *coverage; // of a schedule
    struct wf_surveyed_step *steps;     // of a policy
    wf_people pageable;                 // of a schedule's users
};

struct wf_survey {
    struct wf_arena arena;
    GTree *items; // of struct wf_surveyed, by kind and name
};

// Call wf_survey_free() afterwards, also after an error.
int wf_survey_take(struct wf_survey *s, struct wf_op *op, struct wf_err *err);
void wf_survey_free(struct wf_survey *s);

// An integration key is found by the hash of its secret. NULL if there is no such item.
struct wf_surveyed *wf_survey_find(const struct wf_survey *s, const char *kind, const char *name);

// Gives the services in before the names that they have in after.
void wf_survey_follow_renames(struct wf_survey *before, const struct wf_survey *after);

#endif
