// SPDX-License-Identifier: Apache-2.0
// Resources that the cluster has suspended, because the credential that configured them was revoked.
// Their attribute "suspended" is drift, which the apply repairs by taking ownership. Any thread.
#ifndef WF_TERRAFORM_SUSPENSION_H
#define WF_TERRAFORM_SUSPENSION_H

#include "config/terraform/op.h"

// Takes the two parts of a Grant's ID, such as "secret/" and a name. The list is read once per process.
bool wf_tf_is_suspended(struct wf_tf_op *op, const char *prefix, const char *name);

// These do nothing for a type without the attribute.
void wf_tf_read_suspension(struct wf_tf_op *op, json_t *stored);
void wf_tf_plan_resumption(struct wf_tf_op *op, const json_t *config, json_t *planned);
// Call it after the update, so that the caller vouches only for the configured values.
void wf_tf_resume(struct wf_tf_op *op, const json_t *prior, const json_t *config,
                  const json_t *state);

#endif
