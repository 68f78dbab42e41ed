// SPDX-License-Identifier: Apache-2.0
// Everything in a state's configuration that decides who is paged. A dry run surveys a scratch copy
// before and after the changes, and compares the results (consequences.h), so no rule has to
// predict its own effects. Who can be paged comes from state/forecast.
#ifndef WF_STATE_SURVEY_H
#define WF_STATE_SURVEY_H

#include <glib.h>

#include "state/core/actors.h"
#include "state/core/resources/things.h"
#include "state/forecast/outlook.h"
#include "watchfire/v1/preview.pb-c.h"

struct wf_surveyed_step {
    struct wf_surveyed **people;    // without those of its schedules
    struct wf_surveyed **schedules; // with the commander rotations
    size_t n_people, n_schedules;
};

// A resource, a user, an integration key, a channel or the settings.
struct wf_surveyed {
    const char *kind, *name;    // as in Consequence
    ProtobufCMessage *thing;    // NULL for users and channels
    Wf__ConsequenceCause fault; // why it does not work, if it does not
    int64_t secrets;
    bool suspended;
    bool in_use; // a user or schedule that an escalation policy pages

    // Of a provider.
    bool fails;
    struct wf_bytes sealed;

    // Of a service, in the order in which they are tried.
    const Wf__Route **routes;
    size_t n_routes;
    bool
        keeps_alerts; // some critical alerts never take a route; set if the changes may affect the service

    // Of a user, and of the settings for their admins.
    const struct wf_reachability *reach;
    bool last_resort;  // is paged as a service's owner, or for self-monitoring
    bool sends_alerts; // is a service account with a role for that
    const char *rules; // their contact methods' channels and rules, for comparison

    // Of a schedule.
    const struct wf_coverage *coverage;
    wf_people soon_on_call; // soon: within WF_PREVIEW_DAYS
    Wf__Calendar **feeds;
    size_t n_feeds;

    // Of a policy. The one step of a service is its owner, and that of the settings has the admins
    // who can be paged, unless self-monitoring has a policy.
    struct wf_surveyed_step *steps;
    size_t n_steps;
    const struct wf_timeline *levels;      // of a policy: wf_outlook_policy()
    const struct wf_timeline *best_levels; // and wf_outlook_best_turn()
};

struct wf_survey {
    struct wf_arena arena;
    struct wf_outlook outlook; // after a change of the state, only its earlier results are valid
    GTree *items;              // of struct wf_surveyed, by kind and name
    GHashTable *services;      // their items by name, and by each former name
    GHashTable *route_hours;   // a cache of wf_outlook_route(), by route
    wf_unix_ms horizon;        // WF_PREVIEW_DAYS ahead
    bool routes_by_label;      // so a new service can get existing senders' alerts
};

// Fails if the dry run must stop.
int wf_preview_check_limit(const struct wf_state_limit *limit, struct wf_err *err);

// s borrows unchanged resources and shifts from `earlier`, which may be NULL. Call wf_survey_free()
// afterwards, also after an error.
int wf_survey_take(struct wf_survey *s, const struct wf_survey *earlier, struct wf_op *op,
                   const struct wf_state_limit *limit, struct wf_err *err);
void wf_survey_free(struct wf_survey *s);

// An integration key is found by the hash of its secret. NULL if there is no such item.
struct wf_surveyed *wf_survey_find(const struct wf_survey *s, const char *kind, const char *name);

// for (struct wf_survey_iter it = wf_survey_items(s, "route", ""); wf_survey_next(&it);) visits the items
// of a kind by name, from that name on.
struct wf_survey_iter {
    const struct wf_surveyed *item;
    const char *kind;
    GTreeNode *next;
};
struct wf_survey_iter wf_survey_items(const struct wf_survey *s, const char *kind,
                                      const char *from);
bool wf_survey_next(struct wf_survey_iter *it);

// Why the person is not woken; UNSPECIFIED if they are.
Wf__ConsequenceCause wf_survey_cause(const struct wf_reachability *r);

// Gives the services and schedules in before the names that they have in after.
void wf_survey_follow_renames(struct wf_survey *before, const struct wf_survey *after);

#endif
