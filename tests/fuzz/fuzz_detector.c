// SPDX-License-Identifier: Apache-2.0
// Packets of every type from members, with time passing and members changing. Member 5 keeps its link
// alive, so nothing that the others say may bring it down.
// links: wf_gossip
#include <string.h>

#include "base/assert.h"
#include "cluster/gossip/packet.h"

static const struct wf_gossip_member members[] = {{1, "a", "fra", true},
                                                  {5, "b", "iad", true},
                                                  {2, "c", "sin", true},
                                                  {3, "d", "fra", false},
                                                  {4, "e", "gru", false}};

static void sent(void *roll, uint64_t to, enum wf_gossip_path path, struct wf_bytes packet)
{
    struct wf_gossip_packet m;

    (void)path;
    WF_ASSERT(to != 1 && wf_gossip_packet_read(&m, packet));
    *(uint32_t *)roll = m.roll;
}

static void changed(void *roll, uint64_t id, enum wf_health health)
{
    (void)roll;
    WF_ASSERT(health != WF_HEALTH_DOWN || (id != 1 && id != 5));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct wf_gossip_view view;
    struct wf_reader r = wf_reader_of(data, size);
    uint32_t roll = 0;
    struct wf_detector *d =
        wf_detector_new(1, 1, &(struct wf_detector_effects){&roll, sent, changed});
    wf_mono_ns now = 0;

    WF_ASSERT(d);
    while (!r.failed) {
        uint8_t how = wf_get_u8(&r), wait = wf_get_u8(&r), again[WF_DETECTOR_PACKET_MAX];
        struct wf_bytes packet = {.len = wf_get_u8(&r)};
        struct wf_gossip_packet m;
        now += wait * UINT64_C(2000000);
        wf_detector_members(d, members, 5u - (how >> 6), now);
        wf_detector_linked(d, 5, now);
        WF_ASSERT(wf_detector_step(d, now, 1700000000000) > now);
        wf_detector_view(d, &view);
        if (!(packet.data = wf_get_bytes(&r, packet.len)))
            break;
        if (wf_gossip_packet_read(&m, packet)) {
            WF_ASSERT(memcmp(again, packet.data, wf_gossip_packet_write(&m, again)) == 0);
            m.roll ^= roll;
            packet = (struct wf_bytes){again, wf_gossip_packet_write(&m, again)};
            wf_detector_applied(d, m.index, (uint8_t[WF_HASH_SIZE]){0}, how & 16, now);
        }
        wf_detector_receive(d, how & 7, how & 8 ? WF_BY_LINK : WF_BY_UDP, packet, now);
    }
    wf_detector_free(d);
    return 0;
}
