// SPDX-License-Identifier: Apache-2.0
// The drivers of the provider's types. A new kind of `watchfire apply` uses wf_tf_named_driver.
#ifndef WF_TERRAFORM_DRIVERS_H
#define WF_TERRAFORM_DRIVERS_H

#include "config/terraform/op.h"

// driver_named.c
extern const struct wf_tf_driver wf_tf_named_driver, wf_tf_service_driver, wf_tf_schedule_driver,
    wf_tf_maintenance_driver, wf_tf_user_driver, wf_tf_settings_driver, wf_tf_list_driver;
// driver_contacts.c
extern const struct wf_tf_driver wf_tf_contact_driver, wf_tf_login_email_driver;
// driver_on_call.c
extern const struct wf_tf_driver wf_tf_override_driver, wf_tf_on_call_driver;
// driver_probe.c
extern const struct wf_tf_driver wf_tf_probe_driver;
// driver_secrets.c
extern const struct wf_tf_driver wf_tf_key_driver, wf_tf_secret_driver;

// Returns why the user cannot be removed without a successor, or NULL.
const char *wf_tf_duty_of(struct wf_tf_op *op, const char *user);

// True if the cluster deletes the resource's secrets with this update.
bool wf_tf_loses_secrets(struct wf_tf_op *op, json_t *prior, json_t *planned);

#endif
