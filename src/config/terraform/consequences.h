// SPDX-License-Identifier: Apache-2.0
// Shows the cluster's dry run in a plan, as warnings and errors. Any thread; one plan per process.
//
// Terraform plans each resource in its own request, several at a time, and does not say which is the
// last. The requests that wait therefore share one dry run with the earlier changes, and report what
// is new in its result. A resource without changes costs nothing.
#ifndef WF_TERRAFORM_CONSEQUENCES_H
#define WF_TERRAFORM_CONSEQUENCES_H

#include "config/terraform/op.h"

// Takes the arguments and the result of wf_tf_plan(). Blocks until the change is checked.
void wf_tf_show_consequences(struct wf_tf_op *op, json_t *prior, json_t *config, json_t *planned,
                             bool replaces);

#endif
