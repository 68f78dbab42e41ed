// SPDX-License-Identifier: Apache-2.0
// Reads the requests of Opsgenie's API that read or change existing alerts. Pure functions.
// Errors are INVALID_ARGUMENT, or those of in->admit().
#ifndef WF_INTAKE_OPSGENIE_REQUEST_H
#define WF_INTAKE_OPSGENIE_REQUEST_H

#include "inbound/intake/intake.h"
#include "watchfire/internal/v1/alert_edit.pb-c.h"

// Passes the key from ?apiKey= or the authorization to in->admit().
int wf_og_admit(struct wf_intake *in, struct wf_err *err);

// Returns a query parameter, or "".
const char *wf_og_param(struct wf_intake *in, const char *name);
// Leaves *value as it is if the parameter is missing.
int wf_og_number_param(struct wf_intake *in, const char *name, int64_t min, int64_t max,
                       int64_t *value, struct wf_err *err);

// Reads which alert parts[0] names. Sets in->key to its id or alias, and *number to 0 for an alias.
int wf_og_read_identifier(struct wf_intake *in, int64_t *number, struct wf_err *err);
// Reads the identifier and the body. Leaves key_hash empty.
int wf_og_read_edit(struct wf_intake *in, Wf__AlertEdit edit, Wf__AlertEditCommand *out,
                    struct wf_err *err);

#endif
