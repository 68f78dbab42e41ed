// SPDX-License-Identifier: Apache-2.0
#include "api/core/secrets.h"

#include <string.h>

int wf_api_encrypt_secret(const struct wf_api *api, enum wf_secret_form form, const char *label,
                          const char *secret, ProtobufCBinaryData *out, struct wf_err *err)
{
    bool s3 = form == WF_SECRET_S3;
    if (!*secret)
        return WF_OK;
    if (strlen(secret) > WF_SECRET_MAX)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, s3 ? WF_WHY_OUT_OF_RANGE : WF_WHY_TOO_LONG,
                              "the secret is longer than %d bytes", WF_SECRET_MAX);
    if (form != WF_SECRET_TEXT && strpbrk(secret, "\r\n"))
        return wf_fail_reason(err, WF_INVALID_ARGUMENT,
                              s3 ? WF_WHY_OUT_OF_RANGE : WF_WHY_NOT_ONE_LINE,
                              "the secret must be one line");
    if (!api->o.pager_key)
        return wf_fail(err, WF_FAILED_PRECONDITION,
                       "server %s has no encryption key: set pager.key_file, or use another server",
                       api->o.node);
    out->len = wf_pager_key_seal(api->o.pager_key, label, secret, out->data);
    return out->len ? WF_OK
                    : wf_fail_reason(err, WF_RESOURCE_EXHAUSTED, WF_WHY_NO_MEMORY,
                                     "the server is out of memory: try again");
}
