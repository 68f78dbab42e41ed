// SPDX-License-Identifier: Apache-2.0
// Tries changes with PreviewChanges. The calls come from the code that applies the changes, so a dry
// run sends the same requests as the apply. Any thread.
#ifndef WF_TERRAFORM_DRY_RUN_H
#define WF_TERRAFORM_DRY_RUN_H

#include "config/terraform/op.h"

// Appends the writes of an apply to calls, as PreviewedCall objects. prior is NULL for a creation,
// and planned for a deletion. Returns NULL, or the error with which the driver itself refuses.
const char *wf_tf_record(struct wf_tf_op *op, const struct wf_tf_type *type, const json_t *prior,
                         const json_t *planned, json_t *calls);

// Returns the list of consequences, which includes refusals. Fails like wf_tf_try().
json_t *wf_tf_dry_run(struct wf_tf_op *op, json_t *calls, bool as_admin);

struct wf_tf_refusal {
    size_t call; // its position
    int code;    // a gRPC status
    const char *reason, *field, *message;
};

// False if the consequence is not a refusal. The strings are borrowed from it.
bool wf_tf_refusal_of(const json_t *consequence, struct wf_tf_refusal *out);

#endif
