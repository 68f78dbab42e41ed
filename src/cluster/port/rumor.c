// SPDX-License-Identifier: Apache-2.0
#include "cluster/port/rumor.h"

#include <string.h>

_Static_assert(WF_RUMOR_HEAD + WF_RUMOR_MAX <= WF_DATAGRAM_PLAIN_MAX, "a note fits a datagram");

struct wf_bytes wf_rumor_write(const struct wf_rumor *r, uint8_t out[WF_RUMOR_HEAD + WF_RUMOR_MAX])
{
    out[0] = (uint8_t)(WF_RUMOR_TYPE + r->topic);
    memcpy(wf_put_le(out + 1, r->boot, 4), r->data, r->len);
    return (struct wf_bytes){out, WF_RUMOR_HEAD + r->len};
}

bool wf_rumor_read(struct wf_bytes packet, struct wf_rumor *out)
{
    struct wf_reader r = wf_reader_of(packet.data, packet.len);
    unsigned topic = (unsigned)(wf_get_u8(&r) - WF_RUMOR_TYPE), boot = wf_get_u32(&r);
    if (r.failed || topic >= WF_TOPICS || r.left > WF_RUMOR_MAX)
        return false;
    *out = (struct wf_rumor){.topic = (enum wf_topic)topic, .boot = boot, .len = r.left};
    memcpy(out->data, r.p, r.left);
    return true;
}
