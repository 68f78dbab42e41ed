// SPDX-License-Identifier: Apache-2.0
// A private copy of the state, in memory, by which a node pages without its cluster. It has what the
// pager needs, and the same rules but for these:
//
// - This node sends every page, when its turn has come, and at a limited rate.
// - Pages are late already, so the next provider is tried after WF_HEDGE_MS without a response. Steps
//   that are overdue together leave in order.
// - New alerts and pages get provisional numbers (state/degraded/spooled.h).
// - Only alerts, their pages and the updates of incidents (state/degraded/updates.h) fall due. No
//   heartbeat is missed and no lease ends, since their sources may talk to other nodes. Alerts in chat
//   channels and news of answers wait for the cluster.
#ifndef WF_STATE_ALONE_H
#define WF_STATE_ALONE_H

#include "proto/arena.h"
#include "state/degraded/told_oustings.h"
#include "state/state.h"

enum { WF_RECEIPTS_MAX = 500 }; // in one item of the spool

// The copy's owner keeps it, and may change it between commands.
struct wf_alone {
    const char *node, *region;
    wf_unix_ms from;              // when the node began to page by itself
    wf_unix_ms news;              // when turns last restarted
    wf_unix_ms held_until;        // attempts have waited until then (delivery/degraded/recheck.h)
    int64_t stagger_ms;           // what is wanted waits so long for other nodes
    uint64_t next;                // provisional number
    bool replies;                 // the item is new and this node's, so an SMS gets its reply
    bool time_in_doubt;           // no silence, maintenance or support hours keep a page back
    int64_t last_alert;           // set with the copy: the last that the cluster has numbered
    uint64_t known;               // set with the copy: the index of the cluster's last entry in it
    struct wf_told_oustings told; // a change needs a new copy
    bool pages_only;              // a new copy gets nothing that it would need to send updates
    uint64_t known_seq;           // set with the copy: the cluster's last event in it
    wf_unix_ms handed_at;         // a quorum has the posts up to this time, and sends them
    Wf__SentUpdate sent[WF_RECEIPTS_MAX]; // receipts that the owner has yet to spool
    size_t n_sent;
};

// Makes a copy of what the reader sees. bare: without anything that is due.
int wf_state_copy(struct wf_state **out, struct wf_state_reader *r, struct wf_alone *alone,
                  bool bare, struct wf_err *err);
// The fallback if that crashes: copies the database without reading its rows, and sends only pages.
// Fails for a state that would need too much memory.
int wf_state_copy_whole(struct wf_state **out, struct wf_state_reader *r, struct wf_alone *alone,
                        bool bare, struct wf_err *err);
// Returns a page of the copy that has changed since it was returned last, or NULL.
Wf__SpooledPage *wf_state_changed_page(struct wf_state *copy, struct wf_arena *a);

// What a node watches of its real state.
struct wf_pulse {
    uint64_t applied, incarnation;
    uint64_t ousted;      // the index at which a node last was; 0: none was
    wf_unix_ms time, due; // of the last entry, and of the first row that is due; INT64_MAX: none
    uint64_t row;         // tells that row from others
    unsigned rank, n;     // the node's place among the members, from 1 on; 0: it is none
};
int wf_state_pulse(struct wf_state_reader *r, const char *node, struct wf_pulse *out,
                   struct wf_err *err);
enum { WF_MEMBER_ADDRESSES = 2 * WF_MEMBERS_MAX };
// Lists the advertised and the second addresses of the other members. They belong to the reader.
size_t wf_state_others(struct wf_state_reader *r, const char *node,
                       const char *out[WF_MEMBER_ADDRESSES]);
bool wf_state_has_item(struct wf_state_reader *r, uint64_t id, wf_unix_ms at);

// --- for the rules, in a copy -------------------------------------------------------------------

enum { WF_HEDGE_MS = 2000 };

struct wf_db;
struct wf_op;
// False in the real state.
bool wf_alone_doubts_time(const struct wf_op *op);
bool wf_alone_settles(int due_kind);
int64_t wf_alone_alert_number(struct wf_op *op);
uint64_t wf_alone_page_alias(struct wf_op *op, const Wf__Page *p);
// True if an item's page is one of this node, or says that it is.
bool wf_alone_owns(struct wf_op *op, const Wf__Page *told);
// Lets the alerts of an unfinished page wait for their contact method again, unless another page covers them.
void wf_alone_wait_again(struct wf_db *db, const Wf__Page *p);
void wf_alone_page_changed(struct wf_op *op, const Wf__Page *p);
// Returns when this node pages a contact whose own limits allow it at that time.
wf_unix_ms wf_alone_turn(struct wf_op *op, int64_t contact, wf_unix_ms allowed);
// True if the attempt has had to wait since it began. Then its time limit restarts. False in the real state.
bool wf_alone_restarts(const struct wf_op *op, Wf__Attempt *t);
// True if the provider is at home in other regions, which may be those that have failed.
bool wf_alone_is_far(const struct wf_op *op, const Wf__Provider *p);

#endif
