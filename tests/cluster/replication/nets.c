// SPDX-License-Identifier: Apache-2.0
#include "nets.h"

#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include "check.h"
#include "open_letter.h"

const char *const nets_names[NETS] = {"fra-1", "iad-1", "syd-1"};
const char *const nets_addresses[NETS] = {"fra:1", "iad:1", "syd:1"};
static const char *const nets_ips[NETS] = {"192.0.2.1:1", "192.0.2.2:1", "192.0.2.3:1"};

// --- a node in memory ----------------------------------------------------------------------------

static void identity(void *ctx, struct wf_node_identity *out)
{
    *out = ((struct node *)ctx)->id;
}

static void on_message(void *ctx, uint64_t from, const struct wf_msg *msg)
{
    struct node *n = ctx;
    assert_true(n->n_seen < NETS_SEEN_MAX);
    n->seen[n->n_seen].from = from;
    n->seen[n->n_seen].kind = msg->kind;
    n->seen[n->n_seen++].number = msg->kind == WF_MSG_READ_INDEX ? msg->read_index.seq
                                  : msg->kind == WF_MSG_APPEND   ? msg->append.n
                                                                 : 0;
    if (n->then)
        n->then(n);
}

static void on_peer(void *ctx, uint64_t id, bool up)
{
    struct node *n = ctx;
    assert_true(n->up[id] != up); // told of changes only
    n->up[id] = up;
}

static void on_recovered(void *ctx, const struct wf_msg_hello *by, bool left_behind)
{
    struct node *n = ctx;
    assert_true(by->incarnation != n->id.incarnation);
    assert_false(left_behind);
    n->recovered_by = by->node_id;
}

static int show_recovery(void *ctx, struct wf_link *link)
{
    const struct node *n = (struct node *)((char *)ctx - offsetof(struct node, host));
    open_letter_show(link, &n->id);
    return WF_OK;
}

void nets_start(struct world *w, unsigned i)
{
    struct node *n = &w->nodes[i];
    struct wf_peer_net_options opts = {.env = board_env(w->board),
                                       .dialer = &n->host.dialer,
                                       .store = &n->store,
                                       .metrics = n->metrics,
                                       .address = nets_addresses[i]};
    assert_int_equal(wf_peer_net_link_new(&n->net, &opts, NULL), WF_OK);
    n->events = (struct wf_peer_net_events){n, on_message, on_peer, on_recovered, NULL};
    n->stopped = false;
    memset(n->up, 0, sizeof n->up);
    assert_int_equal(n->net->start(n->net->ctx, &n->events, NULL), WF_OK);
}

static void on_stopped(void *arg)
{
    *(bool *)arg = true;
}

void nets_stop(struct world *w, unsigned i)
{
    struct node *n = &w->nodes[i];
    if (!n->net)
        return;
    n->net->stop(n->net->ctx, on_stopped, &n->stopped);
    assert_false(n->stopped); // never inside the call
    board_turn(w->board, 0);
    assert_true(n->stopped);
    wf_peer_net_link_free(n->net);
    n->net = NULL;
}

static void accept_link(void *ctx, struct wf_link *link, const char *peer)
{
    struct node *n = ctx;
    if (n->net)
        n->net->accept(n->net->ctx, link, peer);
    else
        link->ops->close(link);
}

void nets_meet(struct world *w, unsigned i)
{
    struct wf_peer peers[NETS];
    unsigned n = 0;
    for (unsigned j = 0; j < NETS; j++) {
        if (j == i)
            continue;
        memset(&peers[n], 0, sizeof peers[n]);
        peers[n].id = j + 1;
        strcpy(peers[n].name, nets_names[j]);
        strcpy(peers[n++].address, nets_addresses[j]);
    }
    struct wf_peer_net *net = w->nodes[i].net;
    net->set_peers(net->ctx, peers, n);
}

int nets_setup(void **state)
{
    struct world *w = calloc(1, sizeof *w);
    w->board = board_new();
    for (unsigned i = 0; i < NETS; i++) {
        struct node *n = &w->nodes[i];
        n->host = (struct board_host){.address = nets_addresses[i],
                                      .name = nets_names[i],
                                      .ip = nets_ips[i],
                                      .accept = accept_link,
                                      .ctx = n};
        n->store = (struct wf_log_store){.ctx = n,
                                         .identity = identity,
                                         .check_peer = check_peer,
                                         .peer_ip = peer_ip,
                                         .set_peer_ip = set_peer_ip};
        n->id = (struct wf_node_identity){.incarnation = 2, .node_id = i + 1};
        strcpy(n->id.name, nets_names[i]);
        memset(n->id.cluster_id, 0xc1, WF_UUID_SIZE);
        memset(n->id.disk_id, (int)(0xd0 + i), WF_UUID_SIZE);
        n->metrics = wf_metrics_new();
        board_add(w->board, &n->host);
        n->host.dialer.read_signed = open_letter_read;
        n->host.dialer.show_recovery = show_recovery;
    }
    *state = w;
    return 0;
}

int nets_teardown(void **state)
{
    struct world *w = *state;
    for (unsigned i = 0; i < NETS; i++) {
        nets_stop(w, i);
        wf_metrics_free(w->nodes[i].metrics);
    }
    board_turn(w->board, 0);
    assert_int_equal(board_links(w->board), 0);
    board_free(w->board);
    free(w);
    return 0;
}

void nets_start_all(struct world *w)
{
    for (unsigned i = 0; i < NETS; i++)
        nets_start(w, i);
    for (unsigned i = 0; i < NETS; i++)
        nets_meet(w, i);
    board_turn(w->board, 200);
}

int nets_send(struct world *w, unsigned from, uint64_t to, const struct wf_msg *m)
{
    struct wf_peer_net *net = w->nodes[from].net;
    return net->send(net->ctx, to, m);
}

int nets_send_number(struct world *w, unsigned from, uint64_t to, uint64_t number)
{
    struct wf_msg m = {.kind = WF_MSG_READ_INDEX};
    m.read_index.seq = number;
    return nets_send(w, from, to, &m);
}
