// SPDX-License-Identifier: Apache-2.0
// The api on a real state and a node of one that is told what to do: calls come in as JSON and are
// answered when the test says so.
#ifndef WF_TESTS_API_WORLD_H
#define WF_TESTS_API_WORLD_H

#include <stdbool.h>

#include "api/http/pages.h"
#include "api/worker.h"
#include "cluster/port/hub.h"
#include "net/rpc/server.h"

struct world {
    uv_loop_t *loop;
    char dir[64];
    struct wf_state *state;
    struct wf_metrics *metrics;
    struct wf_schema *schema;
    struct wf_method_table *methods;
    struct wf_rpc_server *rpc;
    struct wf_api *api;
    // The node.
    struct wf_hub hub;
    struct wf_view *view; // on the hub's board: what the front is told
    struct wf_port port;
    unsigned proposed, reads;
    const char *failing; // answer with this reason
    int failing_code;
    bool disk_low;                       // only commands that may use the reserve are taken
    int64_t ahead_ms;                    // the cluster's time is the clock's, and this
    int member_code;                     // what changes of members come to
    void (*at_work)(bool on);            // told when the api is, and the node is not; or NULL
    const struct wf_node_status *status; // what is told of the node, by who set it; NULL: nothing
    const struct wf_gossip_view *gossip; // returned with the status; may be NULL
};

// What the disk has free. In place of the real one for all tests of the api.
extern uint64_t world_disk_free;

// A cluster whose admin is ricardo, whose certificate every call without a token shows.
struct world *world_new(void);
struct world *world_new_at(int schema);
void world_free(struct world *w);

// Refuse asks, or take them again.
void world_fill(struct world *w, bool full);

// One turn of the loop, and the answers to what was asked before it ended.
void world_step(struct world *w);
// Answer what was asked, and what that asks again. Waits for the pool, except for searches and reports.
void world_turn(struct world *w);

// Applies a packed command, as if another node had proposed it. Returns the code of its result.
int world_commit(struct world *w, struct wf_bytes command);

// Time passes, and what has fallen due is settled.
void world_pass(struct world *w, int64_t ms);

#endif
