// SPDX-License-Identifier: Apache-2.0
// The findings of one Diagnose call, and the checks that add them. Front thread.
#ifndef WF_API_DIAGNOSIS_H
#define WF_API_DIAGNOSIS_H

#include "api/core/context.h"
#include "proto/arena.h"
#include "watchfire/v1/doctor.pb-c.h"

// A problem that begins within this time is critical.
enum { WF_DOCTOR_HORIZON_MS = 24 * 3600 * 1000 };

struct wf_diagnosis {
    struct wf_api *api;
    struct wf_arena arena; // holds the findings and their texts; allocations cannot fail
    wf_unix_ms now;
    Wf__DiagnoseResponse response;
};

#define WF_DOCTOR_TEXT(d, ...) wf_arena_printf(&(d)->arena, __VA_ARGS__)

// Adds a finding and returns it. The texts are copied. docs/reference/findings.md lists the codes.
Wf__DoctorFinding *wf_doctor_add(struct wf_diagnosis *d, Wf__DoctorCheck check, const char *code,
                                 bool critical, const char *subject, const char *problem,
                                 const char *fix);

// Checks the cluster and this node's configuration, given the answer to a WF_ASK_STATUS.
void wf_doctor_check_node(struct wf_diagnosis *d, const struct wf_node_ask *answer);
// Checks the public hostname's certificate, and that the status page is served.
void wf_doctor_check_addresses(struct wf_diagnosis *d);
// Checks who holds the CA key, the rotation, and the members' renewals.
void wf_doctor_check_ca(struct wf_diagnosis *d);

// Each checks one page of a list. *token is the page's token, and is replaced by the next page's,
// or by "". The new token is valid until the reader's next query.
int wf_doctor_check_providers(struct wf_diagnosis *d, const char **token, struct wf_err *err);
int wf_doctor_check_services(struct wf_diagnosis *d, const char **token, struct wf_err *err);
int wf_doctor_check_silences(struct wf_diagnosis *d, const char **token, struct wf_err *err);
int wf_doctor_check_risks(struct wf_diagnosis *d, const char **token, struct wf_err *err);

#endif
