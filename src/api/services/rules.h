// SPDX-License-Identifier: Apache-2.0
// Declares the handler of each row in state/core/method_table.h. api/services and the folders above it
// define the handlers, and only the table in api/methods.c refers to them.
#ifndef WF_API_RULES_H
#define WF_API_RULES_H

#include "api/core/rule.h"
#include "state/core/method_table.h"

#define WF_DECLARE_MAKE(service, method, role, traits, name, member, rule, handler)                \
    wf_handler_fn handler;
#define WF_DECLARE_LOOK(service, method, role, traits, handler, ...) wf_look_fn handler;
#define WF_DECLARE_HANDLE(service, method, role, traits, handler)    wf_handler_fn handler;
#define WF_DECLARE_NOTHING(...)

WF_METHODS(WF_DECLARE_NOTHING, WF_DECLARE_MAKE, WF_DECLARE_NOTHING, WF_DECLARE_LOOK,
           WF_DECLARE_HANDLE, WF_DECLARE_NOTHING)

int wf_allow_list_tokens(const struct wf_principal *who, const ProtobufCMessage *request,
                         struct wf_err *err);

#endif
