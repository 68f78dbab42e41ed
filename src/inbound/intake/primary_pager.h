// SPDX-License-Identifier: Apache-2.0
// The webhooks of a primary pager: PagerDuty's webhooks v3, and Opsgenie's Webhook integration.
// Pure functions, any thread.
#ifndef WF_INTAKE_PRIMARY_PAGER_H
#define WF_INTAKE_PRIMARY_PAGER_H

#include "inbound/intake/intake.h"
#include "watchfire/internal/v1/primary.pb-c.h"
#include "watchfire/v1/primary_pager.pb-c.h"

// True if any of the secrets, which spaces separate, fits the header. That is X-PagerDuty-Signature, or
// Authorization for Opsgenie, which does not sign. It may be NULL.
bool wf_primary_webhook_is_authentic(Wf__PrimaryPagerType type, const char *secrets,
                                     const char *header, struct wf_bytes body);

// Reads in->body into in->arena. An event that changes no alert has no action.
int wf_primary_webhook_read(struct wf_intake *in, Wf__PrimaryPagerType type,
                            Wf__PrimaryEventCommand *out, struct wf_err *err);

#endif
