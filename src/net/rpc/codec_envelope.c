// SPDX-License-Identifier: Apache-2.0
// Ends the calls of net/rpc/envelope.h.
#include "base/limits/api.h"
#include "net/rpc/call_internal.h"
#include "net/rpc/envelope.h"

static void end(struct wf_call *call, const struct wf_err *err, const struct wf_detail *detail,
                const ProtobufCMessage *message)
{
    WF_SCOPED_BUF(body, WF_JSON_MAX);
    (void)detail, (void)message;
    if (!err) {
        wf_exchange_finish(call->http.ex, NULL, 0);
        return;
    }
    call->envelope->wrap_error(call->envelope_context, err, &body);
    if (call->started || body.failed)
        wf_exchange_reset(call->http.ex);
    else
        wf_exchange_reply(call->http.ex, 200, "application/json", body.data, body.len, NULL, 0);
}

bool wf_call_is_enveloped(const struct wf_call *call)
{
    return call->envelope != NULL;
}

const struct wf_codec wf_codec_envelope = {.content_type = {NULL, "application/json"}, .end = end};
