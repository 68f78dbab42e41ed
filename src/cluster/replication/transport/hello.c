// SPDX-License-Identifier: Apache-2.0
#include "cluster/replication/transport/hello.h"

#include <inttypes.h>
#include <string.h>

#include "base/assert.h"
#include "cluster/replication/transport/lanes.h"

void wf_hello_make(struct wf_msg *out, const struct wf_node_identity *self, const char *address,
                   uint64_t to_id)
{
    memset(out, 0, sizeof *out);
    out->kind = WF_MSG_HELLO;
    struct wf_msg_hello *h = &out->hello;
    h->version = WF_WIRE_VERSION;
    h->incarnation = self->incarnation;
    h->node_id = self->node_id;
    h->to_id = to_id;
    memcpy(h->cluster_id, self->cluster_id, sizeof h->cluster_id);
    memcpy(h->disk_id, self->disk_id, sizeof h->disk_id);
    memcpy(h->origin, self->origin, sizeof h->origin);
    WF_ASSERT(strlen(self->name) < sizeof h->name && strlen(address) < sizeof h->address);
    strcpy(h->name, self->name);
    strcpy(h->address, address);
}

static int check_cluster(const struct wf_node_identity *self, const struct wf_msg_hello *h,
                         const char *certificate, struct wf_err *err)
{
    if (h->version != WF_WIRE_VERSION)
        return wf_fail_reason(err, WF_PERMISSION_DENIED, WF_WHY_WIRE_VERSION,
                              "node %s speaks version %u of the raft protocol, and this node %u: "
                              "upgrade the older one",
                              certificate, h->version, WF_WIRE_VERSION);
    if (memcmp(h->cluster_id, self->cluster_id, sizeof h->cluster_id) != 0)
        return wf_fail_reason(
            err, WF_PERMISSION_DENIED, WF_WHY_OTHER_CLUSTER,
            "node %s belongs to another cluster: check its configuration and data "
            "directory",
            certificate);
    if (memcmp(h->origin, self->origin, sizeof h->origin) != 0)
        return wf_fail_reason(
            err, WF_PERMISSION_DENIED, WF_WHY_OTHER_ORIGIN,
            "node %s was bootstrapped with different initial members than this node, or was "
            "restored from other files: compare bootstrap.members in both configurations, or what "
            "the restores said. Stop the one that is wrong, move its data aside, and start it like "
            "the others; if those run already, add it as a new member",
            certificate);
    return WF_OK;
}

bool wf_hello_is_member(const struct wf_hello_rules *rules, const struct wf_msg_hello *hello)
{
    for (unsigned i = 0; i < rules->n_peers; i++)
        if (rules->peers[i].id == hello->node_id)
            return strcmp(rules->peers[i].name, rules->certificate) == 0;
    return false;
}

// The certificate decides the name, and the membership decides the id for that name. A node with
// the id of an earlier member of the same name is treated as a stranger and learns that it was
// removed.
static int check_id(const struct wf_hello_rules *r, const struct wf_msg_hello *h,
                    struct wf_err *err)
{
    if (strcmp(h->name, r->certificate) != 0)
        return wf_fail_reason(err, WF_PERMISSION_DENIED, WF_WHY_WRONG_NAME,
                              "node %s calls itself '%s': its certificate is not its own",
                              r->certificate, h->name);
    if (h->node_id == 0 || h->node_id == r->self->node_id ||
        (r->dialled != 0 && h->node_id != r->dialled))
        return wf_fail_reason(err, WF_PERMISSION_DENIED, WF_WHY_WRONG_ID,
                              "node %s says it is number %" PRIu64
                              ", which it cannot be: check its "
                              "address in the membership",
                              r->certificate, h->node_id);
    for (unsigned i = 0; i < r->n_peers; i++)
        if (r->peers[i].id == h->node_id && strcmp(r->peers[i].name, r->certificate) != 0)
            return wf_fail_reason(err, WF_PERMISSION_DENIED, WF_WHY_WRONG_NAME,
                                  "node %s says it is number %" PRIu64
                                  ", which is %s in the membership",
                                  r->certificate, h->node_id, r->peers[i].name);
    return WF_OK;
}

// A plain HELLO with another incarnation never ends a node.
static int check_incarnation(const struct wf_hello_rules *r, const struct wf_msg_hello *h,
                             struct wf_err *err)
{
    if (h->incarnation < r->self->incarnation)
        return wf_fail_reason(
            err, WF_PERMISSION_DENIED, WF_WHY_OLD_INCARNATION,
            "node %s was left behind when quorum was recovered: wipe its data directory "
            "and add it again as a new member",
            r->certificate);
    if (h->incarnation > r->self->incarnation)
        return wf_fail_reason(err, WF_PERMISSION_DENIED, WF_WHY_NEWER_INCARNATION,
                              "node %s says that quorum was recovered without this node, which "
                              "exits once it receives the proof; if there was no recovery, wipe "
                              "that node, and let it join by a member's address",
                              r->certificate);
    return WF_OK;
}

int wf_hello_check(const struct wf_hello_rules *rules, const struct wf_msg_hello *hello,
                   struct wf_err *err)
{
    const struct wf_node_identity *self = rules->self;
    WF_ASSERT(self->node_id != 0);
    int rc = check_cluster(self, hello, rules->certificate, err);
    if (rc == WF_OK)
        rc = check_id(rules, hello, err);
    if (rc == WF_OK && wf_hello_is_member(rules, hello))
        rc = rules->store->check_peer(rules->store->ctx, hello->node_id, hello->disk_id, err);
    if (rc == WF_OK)
        rc = check_incarnation(rules, hello, err);
    if (rc == WF_OK && hello->to_id != self->node_id)
        rc = wf_fail_reason(err, WF_PERMISSION_DENIED, WF_WHY_NOT_FOR_US,
                            "node %s looks for number %" PRIu64
                            " at this node's address, but this is "
                            "%s, number %" PRIu64,
                            rules->certificate, hello->to_id, self->name, self->node_id);
    return rc;
}

static int judge_recovery(const struct wf_hello_rules *r, const struct wf_msg_hello *h,
                          struct wf_err *err)
{
    int rc = check_cluster(r->self, h, r->certificate, err);
    if (rc == WF_OK)
        rc = check_id(r, h, err);
    if (rc != WF_OK)
        return rc;
    if (h->incarnation == r->self->incarnation)
        return wf_fail(err, WF_PERMISSION_DENIED, "what node %s has signed is nothing new here",
                       r->certificate);
    if (h->incarnation < r->self->incarnation)
        return wf_fail_reason(err, WF_PERMISSION_DENIED, WF_WHY_RECOVERED_EARLIER,
                              "node %s has signed that it recovered quorum before this cluster did",
                              r->certificate);
    return wf_fail_reason(err, WF_PERMISSION_DENIED, WF_WHY_LEFT_BEHIND,
                          "node %s has signed that it recovered quorum without this node, which "
                          "exits if it knows that node as a member; if it keeps running anyway, "
                          "empty its data directory, and add it under a new name",
                          r->certificate);
}

// A signed HELLO never opens a link: otherwise anyone who has seen one could pose as its signer.
static int read_signed(const struct wf_hello_rules *rules, struct wf_msg *msg, struct wf_err *err)
{
    const struct wf_dialer *d = rules->dialer;
    struct wf_bytes letter = msg->signed_hello.letter, words;
    struct wf_hello_rules as_signer = *rules;
    char by[WF_NODE_NAME_MAX + 1];
    memset(msg, 0, sizeof *msg);
    if (!d || !d->read_signed)
        return wf_fail(err, WF_PERMISSION_DENIED, "this node does not accept signed notices");
    int rc = d->read_signed(d->ctx, letter.data, letter.len, &words.data, &words.len, by, err);
    if (rc == WF_OK)
        rc = wf_msg_decode(msg, words, err);
    if (rc != WF_OK)
        return rc;
    as_signer.certificate = by;
    as_signer.dialled = 0; // any node may show it
    if (msg->kind == WF_MSG_HELLO)
        return judge_recovery(&as_signer, &msg->hello, err);
    wf_msg_free(msg);
    return wf_fail(err, WF_PERMISSION_DENIED, "what node %s has signed is no HELLO", by);
}

bool wf_hello_is_recovery(const struct wf_err *err)
{
    return wf_reason_is(err->reason, WF_WHY_LEFT_BEHIND) ||
           wf_reason_is(err->reason, WF_WHY_RECOVERED_EARLIER);
}

void wf_hello_show(struct wf_link *link, struct wf_bytes letter)
{
    struct wf_msg m = {.kind = WF_MSG_SIGNED_HELLO, .signed_hello = {letter}};
    WF_SCOPED_BUF(frame, WF_PEER_FRAME_MAX);
    if (wf_lanes_frame(&m, &frame) == WF_OK)
        (void)link->ops->write(link, frame.data, frame.len); // if this fails, it is shown again
}

const struct wf_err *wf_hello_stranger(struct wf_err *err, const char *name, const char *address)
{
    wf_fail_reason(
        err, WF_PERMISSION_DENIED, WF_WHY_STRANGER,
        "node %s at %s is not a known member: it is ignored until a known member confirms it", name,
        address);
    return err;
}

int wf_hello_read(const struct wf_hello_rules *rules, struct wf_bytes message, struct wf_msg *out,
                  bool *member, struct wf_err *err)
{
    int rc = wf_msg_decode(out, message, err);
    if (rc == WF_OK && out->kind == WF_MSG_SIGNED_HELLO)
        return read_signed(rules, out, err);
    if (rc == WF_OK && out->kind != WF_MSG_HELLO) {
        wf_msg_free(out);
        rc = wf_fail(err, WF_INVALID_ARGUMENT, "node %s does not begin with HELLO",
                     rules->certificate);
    }
    if (rc != WF_OK)
        return rc;
    *member = wf_hello_is_member(rules, &out->hello);
    return wf_hello_check(rules, &out->hello, err);
}
