// SPDX-License-Identifier: Apache-2.0
// The methods of Terraform's plugin protocol 6, without the transport. Any thread; calls may block.
#ifndef WF_TERRAFORM_PROTOCOL_H
#define WF_TERRAFORM_PROTOCOL_H

#include "config/terraform/op.h"

#define WF_TF_SHUTDOWN "/plugin.GRPCController/Shutdown"

// Handles a packed request for a gRPC path, and appends the packed response. Returns a gRPC status.
int wf_tf_handle(struct wf_tf_provider *provider, const char *path, struct wf_bytes request,
                 struct wf_buf *response);

#endif
