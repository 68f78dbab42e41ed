// SPDX-License-Identifier: Apache-2.0
// Last-gasp paging (docs/operate/degraded-mode.md): keeps what the cluster cannot commit, offers it to whoever
// can, and pages by a private copy of the state if nobody does. It has no clock, disk or link to
// other nodes: its owner brings them. One thread, but for the last section.
#ifndef WF_GASP_GASP_H
#define WF_GASP_GASP_H

#include "delivery/degraded/clock_check.h"
#include "delivery/notify/sender.h"
#include "state/auth/givers.h"

struct wf_gasp;

// What the copy is spared, because it has crashed the node.
enum wf_caution {
    WF_CAUTION_NONE,
    WF_CAUTION_NO_WORDS, // the texts and labels of spooled alerts
    WF_CAUTION_NO_ALERTS // everything but the page to the owners
};

// All pointers must outlive it.
struct wf_gasp_options {
    // For the copy's sender. reader is of the node's real state; port is not used.
    struct wf_sender_options sender;
    const char *region;
    int64_t late_ms; // WF_GASP_MS; all other times are parts of it
    uint64_t random; // new at each start
    enum wf_caution caution;
    bool spool_only; // the state is old, and the cluster sees to what is due in it
    void (*store)(void *ctx, struct wf_bytes record); // append it to the disk's spool
    void (*clear)(void *ctx);                         // no record so far is needed any more
    void (*applying)(void *ctx, bool begins);         // around each command of the copy; or NULL
    void *ctx;
};

// Returns NULL if out of memory.
struct wf_gasp *wf_gasp_new(const struct wf_gasp_options *o, wf_unix_ms now);
void wf_gasp_free(struct wf_gasp *g);
// Gives back a record that was stored before the start. Call before all else, in their order.
void wf_gasp_load(struct wf_gasp *g, struct wf_bytes record);

// Takes a packed Command that may be spooled (state/degraded/spooled.h), a post that its author
// has confirmed, or a part of another spool. Answer when all that was stored is synced.
// *result is a packed Result, valid until the next call. Fails if the spool is full.
int wf_gasp_take(struct wf_gasp *g, struct wf_bytes command, struct wf_bytes *result,
                 struct wf_err *err);

struct wf_gasp_moment {
    wf_unix_ms now;      // the cluster's time; it must go on without a quorum
    int64_t skew_ms;     // how far the time that dates commands is ahead of that
    bool time_in_doubt;  // see struct wf_alone
    bool time_unknown;   // no majority's clocks were heard, so a quorum does not confirm now
    bool quorum;         // the node is ready, and has heard of its leader lately
    const char *parked;  // why the node takes no part in the cluster; NULL: it does
    const char *stalled; // why it has no quorum, if its own consensus loop hangs; or NULL
    bool poisoned;       // the owners must hear that also if others have a quorum
    // If gossip reaches no majority: how many members it does reach, and this node's place among
    // them, from 0. With no survivors the node waits for late_ms (delivery/degraded/quorum_loss.h).
    unsigned survivors, rank;
};
// Call some times a second, and wf_gasp_turn() at both ends of a turn of the loop.
void wf_gasp_beat(struct wf_gasp *g, const struct wf_gasp_moment *m);
void wf_gasp_turn(struct wf_gasp *g);
// True if the next wf_gasp_turn() has a slice of work to do, and should not wait for an event.
bool wf_gasp_has_work(const struct wf_gasp *g);
// Says that time has passed. Call before wf_gasp_take(): an item's time decides whether it came before or after a
// resolve. Call before wf_gasp_beat(), too, which takes any further difference for a jump of the clock.
void wf_gasp_set_time(struct wf_gasp *g, wf_unix_ms now);

// A way into the log: the node's own, or an address of another node. Begins as zeros.
struct wf_gasp_way {
    bool own;
    uint64_t bits;     // wf_giver_bits() of the node that answers, if the owner knows it
    wf_unix_ms issued; // of its certificate
    unsigned place;    // among the members, from 1; 0 if the owner does not know it
    // For gasp.c only.
    bool busy, well, shares;
    uint64_t offered, shared; // places in the spool
    wf_unix_ms asked_at;
    size_t named; // see delivery/degraded/answered.h
    struct wf_clock_check clock;
};
enum wf_gasp_answer {
    WF_GASP_FAILED,
    WF_GASP_KEPT, // the other node has no working cluster, and gave it to wf_gasp_take()
    WF_GASP_WELL, // its cluster works, and has committed the items unless they were only shared
};
// Returns what is to go that way now, valid until the next call; NULL: nothing. Each offer needs its
// answer, WF_GASP_FAILED after some seconds at the latest.
Wf__SpoolCommand *wf_gasp_offer(struct wf_gasp *g, struct wf_gasp_way *way);
void wf_gasp_answered(struct wf_gasp *g, struct wf_gasp_way *way, enum wf_gasp_answer answer);

// A member has told these oustings. wf_gasp_take() hears those of a SpoolCommand, too.
void wf_gasp_hear(struct wf_gasp *g, const Wf__SpoolCommand *c);
// True if the node was told of an ousting that it has not applied.
bool wf_gasp_is_behind(const struct wf_gasp *g);
// Returns why that member's answer must not count as WF_GASP_WELL, in words for the log; NULL: it may.
const char *wf_gasp_doubt(const struct wf_gasp *g, struct wf_giver member);
// True if that member is to get no items. If it and its accuser accuse each other, both get them.
bool wf_gasp_shuns(const struct wf_gasp *g, struct wf_giver member);

// True while the node holds a private copy of the state, which can take many megabytes.
bool wf_gasp_has_copy(const struct wf_gasp *g);

// True if there may be something to offer.
bool wf_gasp_troubled(const struct wf_gasp *g);

// --- any thread ----------------------------------------------------------------------------------

bool wf_gasp_well(const struct wf_gasp *g);     // there is a quorum, and it does what is due
bool wf_gasp_holds(const struct wf_gasp *g);    // the spool has something that no quorum has taken
bool wf_gasp_diverts(const struct wf_gasp *g);  // commands come here without trying the cluster
bool wf_gasp_stranded(const struct wf_gasp *g); // it has looked for a quorum, and found none
bool wf_gasp_pages(const struct wf_gasp *g);    // this node pages by itself
// True if this node has no quorum, and an election cannot explain that. Other nodes may have one.
bool wf_gasp_cut_off(const struct wf_gasp *g);
// True if the spool has items from an outage or from before the start, which other writes must not overtake. That ends
// when they are merged, or ten seconds after the quorum is back.
bool wf_gasp_merges_first(const struct wf_gasp *g);
// Returns a number that changes with the posts in the copy; 0: it has none.
uint64_t wf_gasp_posts(const struct wf_gasp *g);

// Returns a reader of the copy, which stands still until it is given back. NULL: there is none.
struct wf_state_reader *wf_gasp_borrow(struct wf_gasp *g);
void wf_gasp_give_back(struct wf_gasp *g);

// True if no item has to stay in the spool file. Owner's thread only.
bool wf_gasp_is_empty(const struct wf_gasp *g);

#endif
