// SPDX-License-Identifier: Apache-2.0
// The present condition of the node, as the consensus thread shows it to all others. Any thread may
// read it.
#ifndef WF_PORT_BOARD_H
#define WF_PORT_BOARD_H

#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>

#include "base/clock.h"
#include "base/limits.h"

struct wf_view {
    bool ready;       // state applied, in touch with a leader, not fenced, not draining
    char reason[256]; // why the node is not ready
    bool fenced;      // the local state is wrong and must not be used for answers
    bool current;     // the node has caught up with a leader since its start
    bool begun;       // the state has the cluster's first entry, which names its first admins
    bool leading;
    char leader[WF_NODE_NAME_MAX + 1]; // "" if unknown
    char leader_address[WF_ADDRESS_MAX + 1];
};

// See struct wf_member_status.
enum wf_trust { WF_TRUSTED, WF_DOUBTED, WF_MISLED };

// What a member shows of itself in a hand-over. Both are 0 if it is parked.
struct wf_shown {
    uint64_t list; // see struct wf_node_status
    uint64_t disk; // the beginning of its disk id
};

// The members, and how far each is trusted.
struct wf_doubted {
    unsigned n;
    struct {
        char name[WF_NODE_NAME_MAX + 1];
        enum wf_trust trust;
        struct wf_shown known; // the list that was cleared, and the disk that we have met; 0: none
    } all[WF_MEMBERS_MAX];
};

struct wf_board {
    _Atomic uint64_t applied;    // newest index applied on this node
    _Atomic uint64_t access;     // changes with anybody's access: wf_state_access()
    _Atomic uint64_t pages;      // changes when a page does: wf_state_pages()
    _Atomic uint64_t current_at; // wf_mono_ns at which the state was last current; 0: never
    // The cluster's time in ms when the local monotonic clock was 0. 0: not known.
    _Atomic int64_t time_base;
    _Atomic uint64_t turned_at;  // wf_mono_ns of the last turn of the consensus loop; 0: none yet
    _Atomic uint64_t list, disk; // this node's struct wf_shown
    pthread_mutex_t lock;        // guards view and doubted
    struct wf_view view;
    struct wf_doubted doubted;
};

void wf_board_init(struct wf_board *b);
void wf_board_destroy(struct wf_board *b);
void wf_board_set_view(struct wf_board *b, const struct wf_view *view);
void wf_board_set_doubted(struct wf_board *b, const struct wf_doubted *doubted);

// A node that knows no members trusts all: it is parked.
enum wf_trust wf_board_trust(struct wf_board *b, const char *member, struct wf_shown shown);
void wf_board_view(struct wf_board *b, struct wf_view *out);
// Returns the age of the local state in ms; negative: not known.
int64_t wf_board_age_ms(const struct wf_board *b);
// Returns the cluster's time.
wf_unix_ms wf_board_time(const struct wf_board *b);

#endif
