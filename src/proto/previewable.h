// SPDX-License-Identifier: Apache-2.0
// The methods that change configuration, which PreviewChanges accepts as calls. Any thread.
#ifndef WF_PROTO_PREVIEWABLE_H
#define WF_PROTO_PREVIEWABLE_H

#include <protobuf-c/protobuf-c.h>
#include <stdbool.h>

struct wf_previewable {
    const char *method; // "ServiceService/DeleteService"
    const ProtobufCMessageDescriptor *request;
};

// Return NULL for other methods.
const struct wf_previewable *wf_previewable_method(const char *method);
const struct wf_previewable *wf_previewable_request(const ProtobufCMessageDescriptor *request);

// True if a service, such as "PolicyService", changes configuration. Its scope allows dry runs.
bool wf_previewable_service(const char *service);

#endif
