// SPDX-License-Identifier: Apache-2.0
// Protects resources from the order in which Terraform deletes. Any thread; one apply per process.
//
// Terraform deletes a key, secret or contact method before its owner, and does not say whether the
// owner is next. If the owner's deletion could be refused, that of a secret or contact method is postponed
// to the end of the apply. A key may have leaked, so it is deleted at once, and restored after a refusal.
//
// A renamed block is an unordered deletion and creation. Where both address the same value in the
// cluster, the creation wins.
#ifndef WF_TERRAFORM_REMOVAL_H
#define WF_TERRAFORM_REMOVAL_H

#include "config/terraform/op.h"

// These wrap the driver's create() and remove().
json_t *wf_tf_create(struct wf_tf_op *op, json_t *planned);
void wf_tf_remove(struct wf_tf_op *op, json_t *state);

// True if this apply has postponed the deletion of a secret or contact method of that resource.
bool wf_tf_has_postponed(const struct wf_tf_op *op, const json_t *owner);

// After a failure: drops the postponed deletions, with a warning for each.
void wf_tf_cancel_removals(struct wf_tf_op *op);

// Carries out the postponed deletions. Terraform no longer listens, so errors only reach its log.
void wf_tf_finish_removals(struct wf_tf_provider *provider);

#endif
