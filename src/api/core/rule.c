// SPDX-License-Identifier: Apache-2.0
#include "api/core/rule.h"

#include <string.h>

#include "base/assert.h"

static const struct wf_rule *_Atomic installed;

void wf_rules_install(const struct wf_rule *rules)
{
    installed = rules;
}

const struct wf_rule *wf_rule_at(size_t i)
{
    const struct wf_rule *rules = installed;
    WF_ASSERT(rules);
    return rules[i].path ? &rules[i] : NULL;
}

const struct wf_rule *wf_rule_find(const char *path)
{
    // Many calls in a row have the same method, so try the last rule first.
    static _Thread_local const struct wf_rule *last;
    if (last && strcmp(last->path, path) == 0)
        return last;
    for (const struct wf_rule *r = wf_rule_at(0); r->path; r++)
        if (strcmp(r->path, path) == 0)
            return last = r;
    return NULL;
}

bool wf_rule_is_of(const struct wf_rule *r, const char *service)
{
    const char *name = r->service + strlen(WF_RULE_PACKAGE);
    return *name == *service && strcmp(name, service) == 0;
}
