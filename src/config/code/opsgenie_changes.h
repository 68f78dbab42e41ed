// SPDX-License-Identifier: Apache-2.0
// The rules that change alerts in Opsgenie, and are not imported. Only Opsgenie's reader includes this.
#ifndef WF_CODE_OPSGENIE_CHANGES_H
#define WF_CODE_OPSGENIE_CHANGES_H

#include "base/limits.h"
#include "config/code/import_condition.h"

struct wf_opsgenie_changes {
    struct wf_importer *im;
    GArray *of_policies; // what the alert policies change; the caller frees it
};

// These add to the report's unimported rules, and change im->about.
struct wf_opsgenie_changes wf_opsgenie_alert_policies(struct wf_importer *im);
// service gets the integration's alerts. details may be NULL.
void wf_opsgenie_integration_changes(const struct wf_opsgenie_changes *c, json_t *listed,
                                     json_t *details, const Wf__Service *service);

// Returns the name by which senders refer to a responder that has an ID, or "" if the dump lacks it.
const char *wf_opsgenie_responder_name(struct wf_importer *im, json_t *responder);

// True if the integration's senders use the Alert API, and no vendor-specific URL or email address.
static inline bool wf_opsgenie_takes_alert_api(json_t *integration)
{
    return wf_dump_is(integration, "type", "API") || wf_dump_is(integration, "type", "Prometheus");
}

// opsgenie_rules.c: returns the label that a condition tests, or "".
const char *wf_opsgenie_label(json_t *condition);
// opsgenie_rules.c: matches at least the alerts that the condition matches, however Opsgenie reads it.
struct wf_import_condition wf_opsgenie_widest_condition(struct wf_importer *im, json_t *condition);

#endif
