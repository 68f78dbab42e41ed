// SPDX-License-Identifier: Apache-2.0
#include "api/http/standalone.h"

#include "api/core/visit.h"
#include "html/standalone/frame.h"

void wf_standalone_reply(struct wf_api *api, struct wf_request *r, int status, const char *referrer)
{
    WF_SCOPED_BUF(policy, 512);
    wf_standalone_policy(&policy);
    const char *text = wf_buf_cstr(&policy);

    wf_request_set_header(r, "content-security-policy", text ? text : "default-src 'none'");
    wf_request_set_header(r, "referrer-policy", referrer);
    wf_request_set_header(r, "x-robots-tag", "noindex");
    if (status == 429 || status == 503)
        wf_request_set_header(r, "retry-after", status == 429 ? "60" : "2");
    wf_visit_reply(api, r, status, "text/html; charset=utf-8");
}
