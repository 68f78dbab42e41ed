// SPDX-License-Identifier: Apache-2.0
// Somebody on the path between two nodes sends a datagram of his own at any step of a handshake, or
// after it. He is never heard, and ends no association. The first byte is the step. The second says
// whether the rest follows the tag of a real datagram, is XORed onto that, or stands alone.
// links: wf_testcert wf_port
#include <string.h>

#include "base/assert.h"
#include "base/telemetry/log.h"
#include "cluster/port/rumor.h"
#include "testcert.h"
#include "net/tls/mesh.h"
#include "net/tls/udp.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

enum { SENT_MAX = 32, STEPS = 10 };

static const struct wf_bytes word = {(const uint8_t *)"word", 4};
static struct wf_tls *tls[2];
static struct wf_mesh *meshes[2];
static struct sent {
    unsigned to;
    size_t len;
    uint8_t data[WF_DATAGRAM_MAX + 1];
} sent[SENT_MAX];
static unsigned n_sent, heard;

static void on_send(void *ctx, const struct sockaddr_in6 *to, struct wf_bytes d)
{
    (void)to;
    WF_ASSERT(d.len <= WF_DATAGRAM_MAX);
    if (n_sent == SENT_MAX)
        return;
    sent[n_sent] = (struct sent){.to = ctx == &meshes[0], .len = d.len};
    memcpy(sent[n_sent++].data, d.data, d.len);
}

static void on_packet(void *ctx, uint64_t from, struct wf_bytes packet)
{
    (void)ctx, (void)from;
    WF_ASSERT(packet.len == word.len && memcmp(packet.data, word.data, word.len) == 0);
    heard++;
}

static void load(void)
{
    struct testcert_dir d = testcert_new();
    wf_log_setup(WF_LOG_NOTHING, WF_LOG_LOGFMT, "");
    testcert_ca(&d, "ca");
    for (unsigned i = 0; i < 2; i++) {
        testcert_leaf(&d, "ca", "n", i ? "spiffe://c/node/b" : "spiffe://c/node/a", -60, 1000000);
        tls[i] = testcert_load(&d, "ca", "n", "c");
    }
    testcert_remove(&d);
}

static void deliver(const struct sent *d)
{
    struct sockaddr_in6 from = wf_udp_address("192.0.2.1:7");
    wf_mesh_receive(meshes[d->to], &from, (struct wf_bytes){d->data, d->len}, 1);
}

static void forge(struct sent d, unsigned how, const uint8_t *data, size_t size)
{
    size_t at = how == 2 ? 0 : WF_MESH_TAG;
    for (size_t i = 0; i < size && at < sizeof d.data; i++, at++)
        d.data[at] = how == 1 ? d.data[at] ^ data[i] : data[i];
    d.len = how == 1 && d.len > at ? d.len : at;
    deliver(&d);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct wf_rumor note;
    unsigned said = 0;
    bool was_open = true;
    if (wf_rumor_read((struct wf_bytes){data, size}, &note)) // what a member can put inside
        WF_ASSERT(note.topic < WF_TOPICS && note.len + WF_RUMOR_HEAD == size);
    if (size < 2)
        return 0;
    if (!tls[0])
        load();
    n_sent = heard = 0;
    for (unsigned i = 0; i < 2; i++) {
        struct wf_mesh_peer p = {1, {i ? 'a' : 'b'}, 7, wf_udp_address("192.0.2.1:7")};
        meshes[i] =
            wf_mesh_new(tls[i], &(struct wf_mesh_events){&meshes[i], on_send, on_packet}, NULL);
        wf_mesh_set_peers(meshes[i], &p, 1);
    }
    wf_mesh_tick(meshes[0], 1);
    for (unsigned i = 0; i < n_sent; i++) {
        if (i == data[0] % STEPS) {
            was_open = said > 0;
            forge(sent[i], data[1] % 3, data + 2, size - 2);
        }
        deliver(&sent[i]);
        if (i + 1 == n_sent && i < STEPS)
            said += wf_mesh_send(meshes[said % 2], 1, word);
    }
    WF_ASSERT(was_open ? heard == said : heard <= said);
    wf_mesh_free(meshes[0]);
    wf_mesh_free(meshes[1]);
    return 0;
}
