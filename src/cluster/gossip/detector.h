// SPDX-License-Identifier: Apache-2.0
// The failure detector of one node (docs/internals/gossip.md). Pure: inputs and the time come in, effects go
// out. It has no clock and no randomness, and allocates only when it is made. One thread.
//
// Every member sends to every other, and speaks only for itself. The caller authenticates: `from` is
// the member whose key the packet came under.
#ifndef WF_GOSSIP_DETECTOR_H
#define WF_GOSSIP_DETECTOR_H

#include "base/buf.h"
#include "base/clock.h"
#include "base/hash.h"
#include "cluster/gossip/view.h"

enum {
    WF_DETECTOR_TYPES = 16,       // a packet's first byte is less: the others are the caller's
    WF_DETECTOR_PACKET_MAX = 160, // bytes
    WF_DETECTOR_MARK = 256,       // see wf_detector_applied()
};

enum wf_gossip_path { WF_BY_UDP, WF_BY_LINK };

// Called only from wf_detector_step(). They may read the view, and give no input.
struct wf_detector_effects {
    void *ctx;
    // Sends a packet, or drops it. WF_BY_LINK is used only while a peer is not heard by UDP.
    void (*send)(void *ctx, uint64_t to, enum wf_gossip_path path, struct wf_bytes packet);
    // A member's health has changed. The view has all changes of this step. May be NULL.
    void (*changed)(void *ctx, uint64_t id, enum wf_health health);
};

struct wf_detector;

// boot counts this node's starts from 1, and is on disk before. Returns NULL without memory.
struct wf_detector *wf_detector_new(uint64_t self, uint32_t boot,
                                    const struct wf_detector_effects *effects);
void wf_detector_free(struct wf_detector *d);

// --- inputs: after one or several, take a step. `now` never goes back. ---------------------------

// Sets the members, this node among them, in any order. Cheap if nothing has changed.
void wf_detector_members(struct wf_detector *d, const struct wf_gossip_member *members, unsigned n,
                         wf_mono_ns now);

// Takes a packet. False if it has no effect: malformed, of no member, or not newer than the last.
bool wf_detector_receive(struct wf_detector *d, uint64_t from, enum wf_gossip_path path,
                         struct wf_bytes packet, wf_mono_ns now);

// Anything else came from the member over its TLS link, at that time.
void wf_detector_linked(struct wf_detector *d, uint64_t from, wf_mono_ns at);

// Sets the state's digest at an index, and whether the node is fenced. Call it some times a second.
// Busy nodes can compare only if it is also called for each multiple of WF_DETECTOR_MARK.
void wf_detector_applied(struct wf_detector *d, uint64_t index, const uint8_t digest[WF_HASH_SIZE],
                         bool fenced, wf_mono_ns now);

// Sets what this node reports about itself (base/node_condition.h). The next step sends a new reason
// for an exit to every member, so the process may end after that step.
void wf_detector_conditions(struct wf_detector *d, unsigned conditions);

// Does what is due. wall is this machine's own clock. Returns when the next step is due; a step that
// comes much later makes the node doubt itself.
wf_mono_ns wf_detector_step(struct wf_detector *d, wf_mono_ns now, wf_unix_ms wall);

// Fills in the view as of the last step.
void wf_detector_view(const struct wf_detector *d, struct wf_gossip_view *out);

#endif
