// SPDX-License-Identifier: Apache-2.0
#include "delivery/sip/response.h"

#include <stdio.h>
#include <string.h>

static void append(struct wf_sip_reason *r, const struct pl *text)
{
    size_t n = strlen(r->text);
    if (text && pl_isset(text))
        (void)snprintf(r->text + n, sizeof r->text - n, "%s%.*s", n ? ": " : "", (int)text->l,
                       text->p);
}

static unsigned leading_number(const struct pl *text)
{
    struct pl digits;
    return re_regex(text->p, text->l, "[0-9]+", &digits) == 0 ? pl_u32(&digits) : 0;
}

// Reason: Q.850;cause=34;text="No circuit available" (RFC 3326)
static bool read_cause(const struct sip_hdr *header, const struct sip_msg *response, void *reason)
{
    struct wf_sip_reason *r = reason;
    struct pl value;
    (void)response;
    if (msg_param_decode(&header->val, "text", &value) == 0)
        append(r, &value);
    if (re_regex(header->val.p, header->val.l, "Q.850") == 0 &&
        msg_param_decode(&header->val, "cause", &value) == 0)
        r->cause = leading_number(&value);
    return false;
}

struct wf_sip_reason wf_sip_reason_of(const struct sip_msg *response)
{
    struct wf_sip_reason r = {0};
    if (!response)
        return r;
    const struct sip_hdr *twilio = sip_msg_xhdr(response, "X-Twilio-Error"),
                         *retry = sip_msg_hdr(response, SIP_HDR_RETRY_AFTER);
    append(&r, &response->reason);
    append(&r, twilio ? &twilio->val : NULL);
    sip_msg_hdr_apply(response, true, SIP_HDR_REASON, read_cause, &r);
    r.retry_after_seconds = retry ? leading_number(&retry->val) : 0;
    for (char *c = r.text; *c; c++)
        if (*c < ' ' || *c > '~' || *c == '"' || *c == '\\')
            *c = '?';
    return r;
}

bool wf_sip_outside_address(const struct sip_msg *response, struct sa *out)
{
    const struct sip_via *via = &response->via;
    struct pl address, port;
    if (response->req || msg_param_decode(&via->params, "received", &address) != 0 ||
        sa_set(out, &address, sa_port(&via->addr)) != 0)
        return false;
    if (msg_param_decode(&via->params, "rport", &port) == 0)
        sa_set_port(out, (uint16_t)pl_u32(&port));
    return sa_isset(out, SA_ALL) && sa_af(out) == sa_af(&via->addr) &&
           !sa_cmp(out, &via->addr, SA_ADDR);
}
