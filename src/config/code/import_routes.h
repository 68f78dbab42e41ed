// SPDX-License-Identifier: Apache-2.0
// Turns an ordered list of routing rules into the routes of one service.
//
// A rule that cannot be imported, or that matches fewer alerts than before, must not cost a page.
// Later rules that suppress are then left out, and alerts that match no route follow the first
// escalation policy that any rule names.
#ifndef WF_CODE_IMPORT_ROUTES_H
#define WF_CODE_IMPORT_ROUTES_H

#include "config/code/import_condition.h"

// All zero: the alerts stay in the service, with its policy.
struct wf_rule_action {
    const Wf__Service *to; // whose own routes apply next; not with policy
    const char *policy;
    bool suppress;
    int64_t wait_s; // before paging
};

// Starts as {.im, .service}.
struct wf_rule_list {
    struct wf_importer *im;
    Wf__Service *service;
    Wf__Route *routes[WF_ROUTES_MAX];
    size_t n;
    const char *first_policy;
    bool incomplete;
    bool only_routes;     // the service needs no policy, unless a rule is left out
    bool notifies_nobody; // by default and on purpose, which a route shows even without a policy
};

void wf_rule_list_add(struct wf_rule_list *l, const char *title, struct wf_import_condition when,
                      struct wf_rule_action action);
// Adds the routes to the setup. rest is what happens to the alerts that match no rule.
void wf_rule_list_finish(struct wf_rule_list *l, struct wf_rule_action rest);

// Returns the service NAME-suppressed, which records alerts and pages nobody.
const Wf__Service *wf_import_suppressed(struct wf_importer *im, const Wf__Service *owner);

#endif
