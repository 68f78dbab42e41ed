// SPDX-License-Identifier: Apache-2.0
// Encrypts a resource's secret before it is proposed, so that the log never contains it. API worker.
#ifndef WF_API_CORE_SECRETS_H
#define WF_API_CORE_SECRETS_H

#include "api/core/context.h"

// Every secret has at most WF_SECRET_MAX bytes (TOO_LONG). The released methods differ in the rest.
enum wf_secret_form {
    WF_SECRET_LINE, // no line break (NOT_ONE_LINE)
    WF_SECRET_S3,   // the same, but both faults are OUT_OF_RANGE
    WF_SECRET_TEXT, // any text, such as a PEM key for an exec provider
};

// Checks the secret, and encrypts it under the label. out->data must have WF_SEALED_SECRET_MAX
// bytes. An empty secret, which removes the stored one, leaves out unchanged.
int wf_api_encrypt_secret(const struct wf_api *api, enum wf_secret_form form, const char *label,
                          const char *secret, ProtobufCBinaryData *out, struct wf_err *err);

#endif
