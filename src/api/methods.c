// SPDX-License-Identifier: Apache-2.0
#include "api/methods.h"

#include "api/services/rules.h"
#include "state/core/method_table.h"
#include "state/core/methods.h"
#include "watchfire/internal/v1/command.pb-c.h"

#define ROW(of, method, least, how, ...)                                                           \
    {.path = WF_METHOD_PATH(of, method),                                                           \
     .service = WF_RULE_PACKAGE #of "Service",                                                     \
     .role = WF__ROLE__##least,                                                                    \
     .kind = WF_RULE_##how,                                                                        \
     __VA_ARGS__},
#define WRITE(of, method, least, traits, name, member, rule)                                       \
    ROW(of, method, least, WRITE, .command_case = WF__COMMAND__REQUEST_##name)
#define MAKE(of, method, least, traits, name, member, rule, handler)                               \
    ROW(of, method, least, HANDLER, .command_case = WF__COMMAND__REQUEST_##name, .handle = handler)
#define READ(of, method, least, traits, further, query)                                            \
    ROW(of, method, least, READ, .allow = further)
#define LOOK(of, method, least, traits, handler, query)                                            \
    ROW(of, method, least, LOOK, .look = handler)
#define HANDLE(of, method, least, traits, handler)                                                 \
    ROW(of, method, least, HANDLER, .handle = handler)
#define NO_METHOD(...)

const struct wf_rule wf_api_methods[] = {
    WF_METHODS(WRITE, MAKE, READ, LOOK, HANDLE, NO_METHOD){.path = NULL}};
