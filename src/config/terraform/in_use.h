// SPDX-License-Identifier: Apache-2.0
// Refuses to delete what no configuration can restore: integration keys that have been used, a status page's
// subscribers, and a probe's credentials. The provider's argument delete_in_use allows it. Any thread.
#ifndef WF_TERRAFORM_IN_USE_H
#define WF_TERRAFORM_IN_USE_H

#include "config/terraform/op.h"

#define WF_TF_DELETE_IN_USE_ENV "WATCHFIRE_DELETE_IN_USE"

// Reports an error if deleting the resource would lose keys or subscribers. Both the plan and the apply call it, because
// a plan does not reveal the deletion of a tainted resource, or that of -replace.
void wf_tf_check_in_use(struct wf_tf_op *op, json_t *state);

// The same for a probe's credentials. Only the apply can tell, because it first deletes the credentials that the
// configuration manages.
void wf_tf_check_credentials(struct wf_tf_op *op, json_t *state);

#endif
