// SPDX-License-Identifier: Apache-2.0
// One node's part in the votes on probes: when it checks which target, what it tells the others, and
// what all votes come to. Pure: no clock, no allocation. The rules (docs/guides/probes.md):
//
// - The regions that vote take turns by the cluster's time, one check in each interval.
// - A region's first node that votes and is not impaired speaks for it. Those behind it rest.
// - A vote fails when a check confirms a failure WF_CONFIRM_MS later, with no pass in between. Three
//   passes in a row make it pass again.
// - A changed vote is the question to all others: who sees it otherwise checks at once.
// - A node is impaired if it fails all canaries, or most targets that a majority of regions reach.
//   The latter must hold for most makers of probes, each by their own.
//   Everybody works that out from its votes.
#ifndef WF_PROBE_POLL_H
#define WF_PROBE_POLL_H

#include "base/clock.h"
#include "cluster/port/grapevine.h"
#include "inbound/probe/ruling.h"

enum { WF_CONFIRM_MS = 3000 }; // between the starts of the two checks; outlasts a reload
enum { WF_POLL_MAKERS = 64 };  // further makers of probes share the last number

// The result of a check, or a node's vote: ProbeBallot in votes.proto.
struct wf_ballot {
    uint8_t vote, error, family;
    uint16_t status;
    uint32_t latency_us;
};

// The owner makes it with zeros, and sets the first five and those of the ruling. Times are
// monotonic, in ms; 0: never.
struct wf_poll_target {
    uint64_t revision, made;
    int64_t every_ms;
    bool canary;
    uint8_t maker; // stands for who has made the probe; below WF_POLL_MAKERS
    struct wf_ruling ruling;
    uint32_t excluded; // by place: nodes outside the probe's regions; see wf_poll_excluded()

    struct wf_heard_ballot {
        struct wf_ballot ballot;
        int64_t at;
        uint64_t boot, number; // of its note
    } heard[WF_MEMBERS_MAX];   // by place on the roster; this node's own, too
    bool on_duty, checking;
    bool turn, scheduled;         // a scheduled check is to begin; the one under way is one
    unsigned streak;              // results in a row that speak against this node's vote
    struct wf_ballot unconfirmed; // the last result, if it is a failure that is no vote yet
    int64_t confirm_at;
    int64_t reported_at; // when another node's vote last turned from passing to failing
    int64_t slot, check_at, checked_at;
    size_t next_canary; // the index of the next canary after this target, or n
    int64_t tell_at;
    unsigned tellings; // of a change that are left
};

// The owner makes it with zeros, and may change the targets between calls.
struct wf_poll {
    struct wf_poll_target **targets; // by revision
    size_t n;
    struct wf_roster roster;
    unsigned self;                   // its place; roster.n: it is no member
    unsigned region[WF_MEMBERS_MAX]; // by place: the first place of the same region
    bool impaired[WF_MEMBERS_MAX];
    int64_t summary_at;
    size_t next_to_tell; // targets take turns when their votes fill more than one note
    size_t first_canary; // as of the last step
};

// Returns the index of the first target with that revision or a later one, or n.
size_t wf_poll_seek(const struct wf_poll *p, uint64_t revision);

// --- inputs --------------------------------------------------------------------------------------

void wf_poll_roster(struct wf_poll *p, const struct wf_roster *roster);
// Returns the places outside these regions. If the roster has none of the regions, all nodes check.
uint32_t wf_poll_excluded(const struct wf_poll *p, const char *const *regions, size_t n);
// Call some times a second. time is the cluster's. Afterwards each ruling has its verdict.
void wf_poll_step(struct wf_poll *p, int64_t now, wf_unix_ms time);
// The check that was due has begun, and has ended.
void wf_poll_begun(struct wf_poll_target *t, int64_t now);
void wf_poll_result(struct wf_poll *p, struct wf_poll_target *t, struct wf_ballot result,
                    int64_t now);
// Another member's vote. One of a stranger, on an unknown revision, or overtaken changes nothing.
void wf_poll_hear(struct wf_poll *p, uint64_t member, uint64_t revision,
                  const struct wf_heard_ballot *h);

// --- effects -------------------------------------------------------------------------------------

bool wf_poll_is_due(const struct wf_poll_target *t, int64_t now);
// True if this node's vote is to be told now, which then counts as done.
bool wf_poll_tell(struct wf_poll_target *t, int64_t now);

struct wf_region_vote {
    unsigned place; // of the node that speaks for it, or else of its first one
    Wf__Vote vote;
    struct wf_ballot ballot; // vote 0: there is none
};
// Writes one for each of the probe's regions.
struct wf_vote_count wf_poll_votes(const struct wf_poll *p, const struct wf_poll_target *t,
                                   struct wf_region_vote out[WF_MEMBERS_MAX]);
// True if the region has nodes in reach, and all of them are impaired.
bool wf_poll_is_impaired(const struct wf_poll *p, const char *region);

#endif
