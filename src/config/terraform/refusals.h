// SPDX-License-Identifier: Apache-2.0
// Decides what a dry run's refusal means for a plan of which only a part is known.
#ifndef WF_TERRAFORM_REFUSALS_H
#define WF_TERRAFORM_REFUSALS_H

#include "config/terraform/changes.h"

enum wf_tf_verdict {
    WF_TF_IGNORE,   // the apply would not be refused
    WF_TF_WARN,     // it depends on the rest of the plan, or on who applies it
    WF_TF_PROBABLE, // an error if the plan deletes something, and otherwise a warning
    WF_TF_CERTAIN,
};

// Both may call the cluster through op.
enum wf_tf_verdict wf_tf_judge(struct wf_tf_op *op, const struct wf_tf_changes *list,
                               struct wf_tf_change *c, const struct wf_tf_refusal *r);
// Finds the refusals that come from the provider instead of the cluster. False if there is none.
bool wf_tf_driver_refuses(struct wf_tf_op *op, const struct wf_tf_changes *list,
                          struct wf_tf_change *c, struct wf_tf_refusal *out);

// Notes that Terraform's state has the resource. If the plan creates it, it also deletes it, but
// Terraform does not reveal the deletion of a tainted resource. Any thread.
void wf_tf_note_managed(struct wf_tf_op *op, const json_t *state);

#endif
