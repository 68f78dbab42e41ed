// SPDX-License-Identifier: Apache-2.0
// A thief's notes on probes, each behind a byte of its length. He has one of three regions, and the other
// two see the target down: nothing that he says may change that.
// links: wf_probe
#include <string.h>

#include "base/assert.h"
#include "inbound/probe/note.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const struct wf_roster roster = {3,
                                            {{1, .region = "a", .self = true, .reachable = true},
                                             {2, .region = "b", .reachable = true},
                                             {3, .region = "c", .reachable = true}}};
    static struct wf_history history = {.time = WF_DAY_MS};
    struct wf_poll_target t = {1, 1, .every_ms = 1000}, *list = &t;
    struct wf_poll p = {.targets = &list, .n = 1};
    struct wf_rumor r = {.member = 3};
    struct wf_arena a;
    wf_arena_init_sure(&a);
    wf_poll_roster(&p, &roster);
    t.heard[0].ballot.vote = t.heard[1].ballot.vote = WF__VOTE__FAILS;
    for (size_t at = 1; at < size; at += r.len + 1) {
        r.len = data[at - 1] == 255 ? WF_RUMOR_MAX : data[at - 1];
        r.len = r.len < size - at ? r.len : size - at;
        memcpy(r.data, data + at, r.len);
        wf_note_hear(&p, &history, &a, &r, 1);
        wf_poll_step(&p, 1, 1);
        WF_ASSERT(t.ruling.verdict == WF__PROBE_VERDICT__DOWN);
    }
    wf_arena_free(&a);
    return 0;
}
