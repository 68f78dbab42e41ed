// SPDX-License-Identifier: Apache-2.0
#include "api/services/rules.h"

#include <stdlib.h>
#include <string.h>

#include "state/core/methods.h"
#include "watchfire/internal/v1/command.pb-c.h"

#define PACKAGE "watchfire.v1."
#define ROW(of, method, least, how, ...)                                                           \
    {.path = WF_METHOD_PATH(of, method),                                                           \
     .service = PACKAGE #of "Service",                                                             \
     .role = WF__ROLE__##least,                                                                    \
     .kind = WF_RULE_##how,                                                                        \
     __VA_ARGS__},
#define WRITE(of, method, least, name, member, rule)                                               \
    ROW(of, method, least, WRITE, .command_case = WF__COMMAND__REQUEST_##name)
#define MAKE(of, method, least, name, member, rule, handler)                                       \
    ROW(of, method, least, HANDLER, .command_case = WF__COMMAND__REQUEST_##name, .handle = handler)
#define READ(of, method, least, further)   ROW(of, method, least, READ, .allow = further)
#define LOOK(of, method, least, handler)   ROW(of, method, least, LOOK, .look = handler)
#define HANDLE(of, method, least, handler) ROW(of, method, least, HANDLER, .handle = handler)
#define NO_METHOD(...)

static const struct wf_rule rules[] = {WF_METHODS(WRITE, MAKE, READ, LOOK, HANDLE, NO_METHOD)};
enum { N_RULES = sizeof rules / sizeof *rules };

const struct wf_rule *wf_rule_at(size_t i)
{
    return i < N_RULES ? &rules[i] : NULL;
}

const struct wf_rule *wf_rule_find(const char *path)
{
    // Many calls in a row have the same method, so try the last rule first.
    static _Thread_local size_t last;
    if (strcmp(rules[last].path, path) == 0)
        return &rules[last];
    for (size_t i = 0; i < N_RULES; i++)
        if (strcmp(rules[i].path, path) == 0)
            return &rules[last = i];
    return NULL;
}

bool wf_rule_is_of(const struct wf_rule *r, const char *service)
{
    const char *name = r->service + strlen(PACKAGE);
    return *name == *service && strcmp(name, service) == 0;
}
