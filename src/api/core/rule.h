// SPDX-License-Identifier: Apache-2.0
// How the api answers each method of state/core/method_table.h. Any thread.
#ifndef WF_API_RULE_H
#define WF_API_RULE_H

#include "net/rpc/call.h"
#include "state/state.h"
#include "watchfire/v1/common.pb-c.h"

#define WF_RULE_PACKAGE "watchfire.v1."

struct wf_api;

// who is valid during the call.
typedef void wf_handler_fn(struct wf_api *api, struct wf_call *call,
                           const struct wf_principal *who);
// The reader is as new as info states. who and info are valid during the call.
typedef void wf_look_fn(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                        const Wf__ReadInfo *info);

enum wf_rule_kind {
    WF_RULE_WRITE,  // becomes a command
    WF_RULE_READ,   // a linearizable query, unless stale is requested
    WF_RULE_LOOK,   // a linearizable read, answered by its own function
    WF_RULE_HANDLER // answered by its own function at once
};

struct wf_rule {
    const char *path;
    const char *service; // such as "watchfire.v1.IncidentService"
    int role;            // watchfire.v1.Role; UNSPECIFIED: any known caller
    enum wf_rule_kind kind;
    int command_case; // of Command.request, if the request becomes a command
    // Checks permissions beyond the role. NULL: no further check.
    int (*allow)(const struct wf_principal *who, const ProtobufCMessage *request,
                 struct wf_err *err);
    wf_handler_fn *handle; // for WF_RULE_HANDLER
    wf_look_fn *look;      // for WF_RULE_LOOK
};

// Sets the process's rules, which end with a rule without a path. wf_api_open() calls it.
void wf_rules_install(const struct wf_rule *rules);

// Finds the rule for a path. NULL if there is none.
const struct wf_rule *wf_rule_find(const char *path);
const struct wf_rule *wf_rule_at(size_t i); // count up from 0 until it returns NULL

// True if the method belongs to that service, such as "ClusterService".
bool wf_rule_is_of(const struct wf_rule *r, const char *service);

#endif
