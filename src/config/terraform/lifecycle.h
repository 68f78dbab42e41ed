// SPDX-License-Identifier: Apache-2.0
// Plans, applies, refreshes and imports a resource of op->type. All values belong to the operation,
// and NULL means that there is no resource.
//
// The state keeps the user's spelling for as long as it means the same as the cluster's value: "300s"
// for "5m", or [] for an omitted list. Terraform compares spellings, so this keeps plans empty.
#ifndef WF_TERRAFORM_LIFECYCLE_H
#define WF_TERRAFORM_LIFECYCLE_H

#include "config/terraform/op.h"

// Checks what can be checked without the cluster.
void wf_tf_validate(struct wf_tf_op *op, json_t *config);
// Refuses an empty filter that would select everything. A plan must not call it, because there ignore_changes has
// copied empty values from the state.
void wf_tf_validate_filters(struct wf_tf_op *op, const json_t *config);
// Appends the names of the attributes that force a replacement to the list replace.
json_t *wf_tf_plan(struct wf_tf_op *op, json_t *prior, json_t *config, json_t *replace);
// These return the new state, also after an error.
json_t *wf_tf_apply(struct wf_tf_op *op, json_t *prior, json_t *planned);
json_t *wf_tf_refresh(struct wf_tf_op *op, json_t *state);
json_t *wf_tf_import(struct wf_tf_op *op, const char *id);
json_t *wf_tf_read_data(struct wf_tf_op *op, json_t *config);

// Returns a resource as the cluster would store it.
json_t *wf_tf_canonical(struct wf_tf_op *op, json_t *value);

#endif
