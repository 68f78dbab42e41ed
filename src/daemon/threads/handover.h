// SPDX-License-Identifier: Apache-2.0
// Offers a node's spool to other nodes, at the port that clients use and over connections of its own.
// So it needs neither the consensus thread nor gossip. Only members are told or believed, whoever
// answers at an address. One loop's thread.
#ifndef WF_DAEMON_HANDOVER_H
#define WF_DAEMON_HANDOVER_H

#include "base/telemetry/log_limit.h"
#include "delivery/degraded/gasp.h"
#include "delivery/degraded/spool_time.h"
#include "cluster/port/board.h"
#include "state/state.h"
#include "net/tls/identity.h"
#include "net/tls/tls.h"

// Each member at its advertised address, at its second address, and at one of pager.public_addresses.
enum { WF_HANDOVER_PEERS = 3 * WF_MEMBERS_MAX };

struct wf_handover_peer {
    struct wf_handover *all;
    char address[WF_ADDRESS_MAX + 1]; // "": the place is free
    struct wf_gasp_way way;
    struct wf_http_client *client;
    struct wf_identity who; // while open
    struct wf_seldom stranger, refused, doubted;
    uint64_t unavailable_since; // the first of its latest answers with the status 503, or 0
    bool open, asking, closing, listed;
    // In a round of delivery/degraded/recheck.h: it is yet to be dialled; that dial has no result yet.
    bool needs_dial, needs_result;
    bool only_heard; // the offer under way has no items
    unsigned dials;
    int status;
    const char *doubt; // why the answer is not believed; NULL: it is
    uint64_t since;    // the loop's time of the last dial or request
};

// The owner embeds it as zeros, and sets the first eight.
struct wf_handover {
    uv_loop_t *loop;
    struct wf_tls *tls; // from wf_tls_lenient()
    struct wf_gasp *gasp;
    struct wf_state_reader *reader;
    struct wf_board *board;
    const struct wf_spool_time *time;
    uint64_t again_ms;   // between two dials
    bool parked;         // nobody else sets the board's time
    unsigned clients;    // that are not closed yet
    uint64_t look_up_at; // when wf_handover_look_up() is due, in the loop's time
    uint64_t round;      // the latest wf_gasp_round()
    struct wf_handover_peer peers[WF_HANDOVER_PEERS];
};

// From now on it talks to these addresses. None closes all connections.
void wf_handover_list(struct wf_handover *h, const char *const *addresses, size_t n);
// Caches the IP addresses of these hosts, to dial them while DNS is down. Sets look_up_at.
void wf_handover_look_up(struct wf_handover *h, const char *const *addresses, size_t n);
// Call in each turn of the loop.
void wf_handover_turn(struct wf_handover *h);

#endif
