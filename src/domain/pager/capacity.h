// SPDX-License-Identifier: Apache-2.0
// The number of resources of each kind that a cluster holds.
#ifndef WF_PAGER_CAPACITY_H
#define WF_PAGER_CAPACITY_H

#include "watchfire/v1/log.pb-c.h"

// The limit from schema 3 on.
int wf_capacity_of(Wf__ConfigChanged__ThingCase kind);

#endif
