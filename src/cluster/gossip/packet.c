// SPDX-License-Identifier: Apache-2.0
#include "cluster/gossip/packet.h"

enum { HEAD = 30, BEAT = 18, EDGE = 3, RTT_UNIT_US = 50 };
_Static_assert(HEAD + BEAT + EDGE * WF_MEMBERS_MAX <= WF_DETECTOR_PACKET_MAX, "a beat fits");

size_t wf_gossip_packet_write(const struct wf_gossip_packet *p, uint8_t out[WF_DETECTOR_PACKET_MAX])
{
    uint8_t *at = out;

    *at++ = p->type;
    *at++ = p->flags;
    at = wf_put_le(at, p->boot, 4);
    at = wf_put_le(at, p->seq, 4);
    at = wf_put_le(at, p->roll, 4);
    at = wf_put_le(at, p->sights, 8);
    at = wf_put_le(at, p->stamp, 4);
    at = wf_put_le(at, p->echo, 4);
    if (p->type == WF_PACKET_MISS) {
        *at++ = p->subject;
        at = wf_put_le(at, p->missing_ms, 2);
    } else if (p->type == WF_PACKET_BEAT) {
        *at++ = p->count;
        at = wf_put_le(at, (uint64_t)p->wall, 6);
        at = wf_put_le(at, p->index, 6);
        at = wf_put_le(at, p->digest, 4);
        *at++ = p->n;
        for (unsigned i = 0; i < p->n; i++) {
            uint32_t units = (p->edges[i].rtt_us + RTT_UNIT_US - 1) / RTT_UNIT_US;
            at = wf_put_le(at, units < UINT16_MAX ? units : UINT16_MAX, 2);
            *at++ = p->edges[i].loss_percent;
        }
    }
    return (size_t)(at - out);
}

static bool read_beat(struct wf_gossip_packet *p, struct wf_reader *r)
{
    p->count = wf_get_u8(r);
    p->wall = (wf_unix_ms)wf_get_le(r, 6);
    p->index = wf_get_le(r, 6);
    p->digest = wf_get_u32(r);
    p->n = wf_get_u8(r);
    if (p->n > WF_MEMBERS_MAX)
        return false;
    for (unsigned i = 0; i < p->n; i++) {
        p->edges[i].rtt_us = (uint32_t)wf_get_u16(r) * RTT_UNIT_US;
        p->edges[i].loss_percent = wf_get_u8(r);
        if (p->edges[i].loss_percent > 100)
            return false;
    }
    return true;
}

bool wf_gossip_packet_read(struct wf_gossip_packet *p, struct wf_bytes bytes)
{
    struct wf_reader r = wf_reader_of(bytes.data, bytes.len);

    *p = (struct wf_gossip_packet){.type = wf_get_u8(&r)};
    p->flags = wf_get_u8(&r);
    p->boot = wf_get_u32(&r);
    p->seq = wf_get_u32(&r);
    p->roll = wf_get_u32(&r);
    p->sights = wf_get_u64(&r);
    p->stamp = wf_get_u32(&r);
    p->echo = wf_get_u32(&r);
    if (p->type == WF_PACKET_MISS) {
        p->subject = wf_get_u8(&r);
        p->missing_ms = wf_get_u16(&r);
    } else if (p->type == WF_PACKET_BEAT && !read_beat(p, &r)) {
        return false;
    }
    return !r.failed && p->type >= WF_PACKET_BEAT && p->type <= WF_PACKET_NEWS && p->boot != 0;
}
