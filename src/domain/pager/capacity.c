// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/capacity.h"

#include "proto/kinds.h"

#define CAPACITY(Kind, Kinds, name, KIND, role, generic, noun, path, capacity, ...)                \
    {WF__CONFIG_CHANGED__THING_##KIND, capacity},

static const struct {
    Wf__ConfigChanged__ThingCase kind;
    int max;
} capacities[] = {{WF__CONFIG_CHANGED__THING_USER, WF_USERS_MAX}, WF_KINDS(CAPACITY, )};

int wf_capacity_of(Wf__ConfigChanged__ThingCase kind)
{
    for (size_t i = 0; i < sizeof capacities / sizeof *capacities; i++)
        if (capacities[i].kind == kind)
            return capacities[i].max;
    return WF_THINGS_MAX;
}
