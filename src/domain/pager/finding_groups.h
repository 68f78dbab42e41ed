// SPDX-License-Identifier: Apache-2.0
// Groups the doctor's findings by cause. The server groups each page, and the CLI all pages. Pure.
#ifndef WF_PAGER_FINDING_GROUPS_H
#define WF_PAGER_FINDING_GROUPS_H

#include "base/arena.h"
#include "watchfire/v1/doctor.pb-c.h"

// Begins the cause of the findings about people who depend on the provider whose name follows.
#define WF_CAUSE_ONE_PROVIDER "one-provider/"

// Sets r->groups, worst first. A finding without a cause shares one with the findings that have the
// same code and fix. The first finding of a cause names it. The arena must not fail, and the groups
// point into the findings.
void wf_group_findings(struct wf_arena *a, Wf__DiagnoseResponse *r);

// Returns the cause by which the finding is grouped.
const char *wf_finding_cause(struct wf_arena *a, const Wf__DoctorFinding *f);

// Returns a subject as people read it: "server fra-1" for "node fra-1".
const char *wf_finding_subject(struct wf_arena *a, const char *subject);

#endif
