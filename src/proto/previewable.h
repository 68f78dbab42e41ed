// SPDX-License-Identifier: Apache-2.0
// The methods that change configuration, which PreviewChanges accepts as calls. Any thread.
#ifndef WF_PROTO_PREVIEWABLE_H
#define WF_PROTO_PREVIEWABLE_H

#include <protobuf-c/protobuf-c.h>
#include <stdbool.h>

struct wf_previewable {
    const char *method; // "ServiceService/DeleteService"
    const ProtobufCMessageDescriptor *request;
    bool personal; // its refusals could reveal what only the owner and admins may read
};

// Return NULL for other methods.
const struct wf_previewable *wf_previewable_method(const char *method);
const struct wf_previewable *wf_previewable_request(const ProtobufCMessageDescriptor *request);

#endif
