// SPDX-License-Identifier: Apache-2.0
// Three nodes with the same last state, their real senders, and a courier that only takes notes.
// sam and tia are the steps of the service "web", 100 s apart.
#ifndef WF_TESTS_GASP_RIG_H
#define WF_TESTS_GASP_RIG_H

#include "delivery/degraded/gasp.h"
#include "delivery/notify/courier.h"
#include "state/core/machine.h"
#include "state/paging_rig.h"

enum { FRA, IAD, SYD, NODES, RECORDS = 4000, SENT = 400 };

extern struct node {
    uv_loop_t loop; // first: it is the courier
    struct wf_gasp *g;
    struct wf_metrics *metrics;
    struct wf_gasp_way ways[NODES];
    struct wf_buf disk[RECORDS];
    size_t records;
    enum wf_caution caution;
    bool dead, cut, quorum, mute, time_in_doubt;
    unsigned survivors, rank; // what gossip says
    const char *hangs;        // requests that contain this text get no response
    // Its requests need a connection. While it is offline, they wait for four seconds and then fail.
    bool connects, offline;
    bool swallows;     // it says that its cluster has committed what it was given
    uint64_t behind;   // the index at which it takes items from others; 0: the newest
    wf_unix_ms issued; // of its certificate
    // The encryption key, or NULL. Without it, the node sends nothing to subscribers.
    const struct wf_pager_key *key;
} nodes[NODES], *asked;
extern struct sent {
    struct node *by;
    int at;
    char text[2000];
    wf_trip_fn *done;
    void *ctx;
} sent[SENT];
extern size_t n_sent, n_seen;
extern bool ticks, commits; // what the cluster does

int set_up(void **state);
int tear_down(void **state);
#define CASE(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
int set_up_schema_2(void **state);
#define CASE_SCHEMA_2(name) cmocka_unit_test_setup_teardown(name, set_up_schema_2, tear_down)

void start(int node);
void end(int node);
// Moves the clock on to that second.
void run(int to);
void heal(void);

// The next command goes into that node's spool.
int take(struct wf_bytes command);
extern struct wf_bytes taken_result; // its packed Result, until the node does anything else
#define AT(node)           (asked = &nodes[node], rig.elsewhere = take)
#define fire_at(node, key) (AT(node), fire(key))
enum wf_gasp_answer carry(struct node *from, struct node *to, Wf__SpoolCommand *part);
// One node tells another that a third one's name is revoked for what was issued until time 0.
extern int ousted_at; // in which second that was
void tell(int from, int to, int ousted);

// Asserts what a node has sent next by itself, and returns the id of its alert.
const char *gasped(int at, int node, const char *words);

#endif
