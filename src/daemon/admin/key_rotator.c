// SPDX-License-Identifier: Apache-2.0
#include "daemon/admin/key_rotator.h"

#include <glib.h>
#include <inttypes.h>
#include <openssl/crypto.h>
#include <openssl/rand.h>
#include <string.h>

#include "api/services/keyring.h"
#include "base/telemetry/log.h"
#include "base/work/set_aside.h"
#include "daemon/admin/ask_peer.h"
#include "delivery/notify/key_files.h"
#include "cluster/pki/endpoints.h"
#include "proto/arena.h"
#include "state/members/acme.h"
#include "state/members/key_rotation.h"
#include "state/members/members.h"

enum {
    BEAT_MS = 200, // between two looks during a rotation, or while the state changes
    FETCH_TIMEOUT_MS = 2000,
    FETCH_PAUSE_MS = 250, // after a round through all members; the pause then doubles
    FETCH_PAUSE_MAX_MS = 4000,
    OLD_KEY_PAUSE_MS = 60000, // if only retired keys are missing
    STALLED_MS = 10000,       // until another node than the leader takes a step
    RETRY_MS = 500,           // of a step that had no effect
    STORE_RETRY_MS = 5000,
    SETTLE_MS = 2000, // after the switch, for writes that were encrypted just before it
    RESCAN_MS = 10000,
    // A page's link lasts a day, and a node that is cut off may sign with the old key a little longer.
    LINKS_MS = WF_ANSWER_MS + 3600 * 1000,
};

struct wf_key_rotator {
    const struct wf_config *config;
    const struct wf_state *state;
    struct wf_pager_key keyring;
    struct wf_thread thread;
    struct wf_tls *tls;

    // All times are of the thread's loop.
    uint64_t applied;          // at the last look
    bool rotating;             // the node had work to do then
    char stage[128];           // the rotation, its phase and its next key at that look
    uint64_t stage_at;         // when that changed
    uint64_t propose_at;       // no step before this
    uint64_t scan_at, scanned; // the next search for values with old keys; the index of the last
    uint64_t fetch_at, store_at;
    unsigned fetches, rounds;   // requests, and rounds through all members, in this stage
    unsigned stored;            // keys in the data directory's file
    bool remembered;            // the key was copied for a replacement of pager.key by hand
    const struct wf_key *draft; // what this node offers in this stage
};

static const char *node_name(const struct wf_key_rotator *r)
{
    return r->config->node.name;
}

static uint64_t loop_time(const struct wf_key_rotator *r)
{
    return uv_now(&r->thread.loop);
}

static bool has_key(const struct wf_key_rotator *r, const char *id)
{
    return wf_pager_key_find(&r->keyring, id) >= 0;
}

static bool has_all_keys(const struct wf_key_rotator *r, const struct wf_key_rotation *rotation)
{
    for (size_t i = 0; i < rotation->n_keys; i++)
        if (!has_key(r, rotation->keys[i].id))
            return false;
    return true;
}

static void log_key(const char *message, const struct wf_key *key)
{
    g_autofree char *fingerprint = g_strndup(key->id, WF_KEY_FINGERPRINT);
    wf_log(WF_LOG_INFO, message, "fingerprint", fingerprint, NULL);
}

// --- following the state -------------------------------------------------------------------------

// Until the first switch, the key in pager.key_file has all roles. A node that lacks the current key keeps
// to the newest key that it has.
static void assign_roles(struct wf_key_rotator *r, const struct wf_key_rotation *rotation,
                         wf_unix_ms now)
{
    struct wf_pager_key *k = &r->keyring;
    bool verifies[WF_KEYRING_MAX] = {false};
    int current = 0, first = wf_pager_key_find(k, rotation->first);
    for (size_t i = 0; i < rotation->n_keys; i++) {
        const struct wf_listed_key *listed = &rotation->keys[i];
        int found = wf_pager_key_find(k, listed->id);
        if (found < 0)
            continue;
        k->keys[found].retired_at = listed->retired_at;
        verifies[found] = listed->retired_at == 0 || now - listed->retired_at < LINKS_MS;
        if (strcmp(listed->id, rotation->next) != 0)
            current = found;
    }
    verifies[current] = true;
    for (unsigned i = 0; i < k->n; i++)
        k->keys[i].verifies_pages = verifies[i];
    k->first = (unsigned)MAX(first, 0);
    k->current = (unsigned)current;
    k->behind = *rotation->current && !has_key(r, rotation->current);
}

// Returns true if all keys are on disk.
static bool store(struct wf_key_rotator *r)
{
    struct wf_err err;
    if (r->stored == r->keyring.n || loop_time(r) < r->store_at)
        return r->stored == r->keyring.n;
    if (wf_pager_key_store(&r->keyring, r->config->pager.key_file, r->config->data_dir, &err) !=
        WF_OK) {
        wf_log(WF_LOG_ERROR, "cannot store the encryption keys", "why", err.msg, NULL);
        r->store_at = loop_time(r) + STORE_RETRY_MS;
        return false;
    }
    r->stored = r->keyring.n;
    return true;
}

// Keeps the key of the ACME certificate, in case an operator replaces pager.key by hand. The data
// directory gets no copy: until the first rotation it does not decrypt its own secrets.
static void remember_key(struct wf_key_rotator *r)
{
    if (r->remembered || !wf_state_acme_has_certificate(r->thread.reader, ""))
        return;
    r->remembered = true;
    (void)wf_pager_key_store(&r->keyring, r->config->pager.key_file, NULL, NULL);
}

// --- fetching ------------------------------------------------------------------------------------

// Takes only the keys that the state lists.
static void take_keys(struct wf_key_rotator *r, const struct wf_key_rotation *rotation,
                      const char *text)
{
    struct wf_pager_key *received = g_new0(struct wf_pager_key, 1);
    (void)wf_pager_key_parse(received, (struct wf_bytes){(const uint8_t *)text, strlen(text)},
                             NULL);
    for (size_t i = 0; i < rotation->n_keys; i++) {
        int found = wf_pager_key_find(received, rotation->keys[i].id);
        if (found >= 0 && !has_key(r, rotation->keys[i].id) &&
            wf_pager_key_add(&r->keyring, received->keys[found].secret))
            log_key("encryption key fetched", &received->keys[found]);
    }
    OPENSSL_cleanse(received, sizeof *received);
    g_free(received);
}

static int fetch_from(struct wf_key_rotator *r, const struct wf_key_rotation *rotation,
                      const struct wf_cluster_member *m, struct wf_err *err)
{
    struct wf_peer_call call = {.address = m->address,
                                .node = m->name,
                                .path = WF_KEYRING_PATH,
                                .response_type = &wf__keyring_response__descriptor,
                                .timeout_ms = FETCH_TIMEOUT_MS};
    int rc = wf_ask_peer(r->tls, &call, err);
    if (rc != WF_OK)
        return rc;
    const char *keys = ((const Wf__KeyringResponse *)call.response)->keys;
    take_keys(r, rotation, keys);
    OPENSSL_cleanse((void *)(uintptr_t)keys, strlen(keys));
    protobuf_c_message_free_unpacked(call.response, NULL);
    return has_all_keys(r, rotation) ? WF_OK : wf_fail(err, WF_NOT_FOUND, "it lacks a key, too");
}

// Asks one member, and blocks meanwhile. Each round begins with the leader, which is known to be running.
static void fetch(struct wf_key_rotator *r, const struct wf_key_rotation *rotation,
                  const char *leader)
{
    struct wf_cluster_file cluster = {0};
    struct wf_err err;
    if (loop_time(r) < r->fetch_at || wf_peers_read(r->thread.reader, &cluster, &err) != WF_OK ||
        cluster.n_members == 0)
        return;
    unsigned start = 0, n = cluster.n_members;
    while (start < n && strcmp(cluster.members[start].name, leader) != 0)
        start++;
    const struct wf_cluster_member *m = &cluster.members[(start + r->fetches++) % n];
    bool is_self = strcmp(m->name, node_name(r)) == 0;
    if (!is_self && fetch_from(r, rotation, m, &err) == WF_OK)
        return;
    bool urgent = r->keyring.behind || (*rotation->next && !has_key(r, rotation->next));
    if (!is_self && urgent && r->rounds % 64 == 2)
        wf_log(WF_LOG_WARN, "cannot fetch an encryption key", "from", m->name, "why", err.msg,
               NULL);
    if (r->fetches % n != 0)
        return;
    uint64_t pause = MIN(FETCH_PAUSE_MS << MIN(r->rounds, 8U), FETCH_PAUSE_MAX_MS);
    r->rounds++;
    r->fetch_at = loop_time(r) + (urgent ? pause : OLD_KEY_PAUSE_MS);
}

// --- steps ---------------------------------------------------------------------------------------

// The outcome shows in the state, and a repeat has no effect.
static void on_answer(struct wf_ask *ask)
{
    struct wf_key_rotator *r = ask->user;
    if (!ask->err && r->thread.port.board->applied >= ask->index)
        r->propose_at = 0;
    wf_ask_free(ask);
}

static void propose(struct wf_key_rotator *r, const struct wf_key_rotation *rotation,
                    Wf__KeyRotationCommand *step)
{
    struct wf_command command;
    step->rotation = rotation->number;
    r->propose_at = loop_time(r) + RETRY_MS;
    wf_command_by_node(&command, node_name(r), "", WF__COMMAND__REQUEST_KEY_ROTATION, step);
    (void)wf_port_ask(&r->thread.port, wf_ask_command(&command, on_answer, r));
}

static void confirm(struct wf_key_rotator *r, const struct wf_key_rotation *rotation,
                    const char *id)
{
    Wf__KeyRotationCommand step = WF__KEY_ROTATION_COMMAND__INIT;
    Wf__KeyReceipt receipt = WF__KEY_RECEIPT__INIT;
    receipt.id = id;
    receipt.first = r->keyring.keys[0].id;
    step.step_case = WF__KEY_ROTATION_COMMAND__STEP_RECEIPT;
    step.receipt = &receipt;
    propose(r, rotation, &step);
}

// Stored values name their key by its fingerprint, so the new key needs a fingerprint of its own.
static const struct wf_key *generate(struct wf_pager_key *keyring)
{
    uint8_t random[WF_HASH_SIZE];
    const struct wf_key *key =
        RAND_priv_bytes(random, sizeof random) == 1 ? wf_pager_key_add(keyring, random) : NULL;
    OPENSSL_cleanse(random, sizeof random);
    for (const struct wf_key *other = keyring->keys; key && other < key; other++)
        if (wf_key_number(other->id) == wf_key_number(key->id))
            return generate(keyring);
    return key;
}

static void offer(struct wf_key_rotator *r, const struct wf_key_rotation *rotation)
{
    Wf__KeyRotationCommand step = WF__KEY_ROTATION_COMMAND__INIT;
    Wf__KeyOffer key = WF__KEY_OFFER__INIT;
    if (!r->draft)
        r->draft = generate(&r->keyring);
    if (!r->draft) {
        wf_log(WF_LOG_ERROR, "cannot generate an encryption key", "why",
               "the keyring is full, or the system gives no random numbers", NULL);
        r->propose_at = loop_time(r) + OLD_KEY_PAUSE_MS;
    }
    if (!r->draft || !store(r))
        return;
    key.id = r->draft->id;
    key.replaces = rotation->next;
    step.step_case = WF__KEY_ROTATION_COMMAND__STEP_OFFER;
    step.offer = &key;
    propose(r, rotation, &step);
}

struct batch {
    const struct wf_pager_key *keyring;
    bool may_drop; // values that the node cannot decrypt, if they are disposable
    struct wf_arena arena;
    Wf__Reencryption m;
};

static bool add_to_batch(void *ctx, const struct wf_sealed_value *v)
{
    struct batch *b = ctx;
    char secret[WF_SECRET_MAX + 1];
    uint8_t sealed[WF_SEALED_SECRET_MAX];
    if (wf_sealed_with(v->sealed, b->keyring->keys[b->keyring->current].id))
        return true;
    bool opened = wf_pager_key_unseal(b->keyring, v->label, v->sealed, secret, NULL) == WF_OK;
    size_t len = opened && *secret ? wf_pager_key_seal(b->keyring, v->label, secret, sealed) : 0;
    OPENSSL_cleanse(secret, sizeof secret);
    bool lost = b->may_drop && v->disposable && !wf_pager_key_opens(b->keyring, v->sealed);
    if (len != v->sealed.len && !lost)
        return true;
    Wf__ReencryptedValue *value = wf_arena_message(&b->arena, &wf__reencrypted_value__descriptor);
    value->place = v->place;
    value->row = wf_arena_text(&b->arena, v->row);
    value->before = (ProtobufCBinaryData){v->sealed.len,
                                          wf_arena_copy(&b->arena, v->sealed.data, v->sealed.len)};
    value->after = (ProtobufCBinaryData){len, wf_arena_copy(&b->arena, sealed, len)};
    b->m.values = wf_arena_grow(&b->arena, b->m.values, b->m.n_values, value);
    return ++b->m.n_values < WF_REENCRYPT_BATCH;
}

// Proposes one batch, or the end of the rotation. Returns false if there is nothing to do.
static bool reencrypt(struct wf_key_rotator *r, const struct wf_key_rotation *rotation)
{
    bool rotating = rotation->phase == WF__KEY_ROTATION_PHASE__REENCRYPTING;
    struct batch b = {.keyring = &r->keyring, .may_drop = rotating, .m = WF__REENCRYPTION__INIT};
    Wf__KeyRotationCommand step = WF__KEY_ROTATION_COMMAND__INIT;
    wf_arena_init_sure(&b.arena);
    int rc = wf_state_sealed_values(r->thread.reader, add_to_batch, &b, NULL);
    b.m.last =
        rc == WF_OK && rotating && b.m.n_values == 0 && loop_time(r) - r->stage_at >= SETTLE_MS;
    step.step_case = WF__KEY_ROTATION_COMMAND__STEP_REENCRYPTION;
    step.reencryption = &b.m;
    if (b.m.n_values > 0 || b.m.last)
        propose(r, rotation, &step);
    wf_arena_free(&b.arena);
    return b.m.n_values > 0;
}

// A node that was cut off may store a value with the previous key after the rotation has finished.
static void rescan(struct wf_key_rotator *r, const struct wf_key_rotation *rotation)
{
    if (loop_time(r) < r->scan_at || r->scanned == r->applied || reencrypt(r, rotation))
        return;
    r->scanned = r->applied;
    r->scan_at = loop_time(r) + RESCAN_MS;
}

static Wf__ReencryptedValue *encrypt_header(struct wf_key_rotator *r, struct wf_arena *a,
                                            const struct wf_plain_header *h)
{
    Wf__ReencryptedValue *v = wf_arena_message(a, &wf__reencrypted_value__descriptor);
    v->row = h->row;
    v->before = (ProtobufCBinaryData){WF_HASH_SIZE, wf_arena_alloc(a, WF_HASH_SIZE)};
    wf_hash_pair(h->text, strlen(h->text), "", 0, v->before.data);
    v->after.data = wf_arena_alloc(a, WF_SEALED_SECRET_MAX);
    v->after.len = wf_pager_key_seal(&r->keyring, h->label, h->text, v->after.data);
    return v;
}

// Proposes one batch of the probes' plain headers when that is due. Returns false if none is left.
static bool encrypt_headers(struct wf_key_rotator *r, const struct wf_key_rotation *rotation)
{
    struct wf_plain_header headers[WF_REENCRYPT_BATCH];
    Wf__ReencryptedValue *values[WF_REENCRYPT_BATCH];
    Wf__Reencryption batch = WF__REENCRYPTION__INIT;
    Wf__KeyRotationCommand step = WF__KEY_ROTATION_COMMAND__INIT;
    struct wf_arena arena;
    batch.n_values = wf_state_plain_headers(r->thread.reader, headers, WF_REENCRYPT_BATCH);
    if (batch.n_values == 0 || r->thread.port.under_way > 0 || loop_time(r) < r->propose_at)
        return batch.n_values > 0;
    wf_arena_init_sure(&arena);
    for (size_t i = 0; i < batch.n_values; i++)
        values[i] = encrypt_header(r, &arena, &headers[i]);
    batch.values = values;
    step.step_case = WF__KEY_ROTATION_COMMAND__STEP_PROBE_HEADERS;
    step.probe_headers = &batch;
    propose(r, rotation, &step);
    wf_arena_free(&arena);
    return true;
}

static void take_step(struct wf_key_rotator *r, const struct wf_key_rotation *rotation,
                      bool leading)
{
    bool stalled = loop_time(r) - r->stage_at >= STALLED_MS;
    bool stored = r->stored == r->keyring.n;
    bool has_current = has_key(r, rotation->current), has_next = has_key(r, rotation->next);
    if (stored && has_current && !rotation->confirmed_current) {
        confirm(r, rotation, rotation->current);
    } else if (stored && has_next && (!rotation->confirmed_next || rotation->may_switch)) {
        confirm(r, rotation, rotation->next);
    } else if (rotation->phase == WF__KEY_ROTATION_PHASE__DISTRIBUTING) {
        // Only the leader replaces a key that it cannot fetch, so that two nodes do not take turns.
        if (*rotation->next ? leading && stalled && !has_next && r->rounds > 0 : leading || stalled)
            offer(r, rotation);
    } else if (has_current && rotation->phase == WF__KEY_ROTATION_PHASE__REENCRYPTING) {
        if (stalled || (leading && has_all_keys(r, rotation)))
            reencrypt(r, rotation);
    } else if (has_current) {
        rescan(r, rotation);
    }
}

static void note_stage(struct wf_key_rotator *r, const struct wf_key_rotation *rotation)
{
    char stage[sizeof r->stage];
    snprintf(stage, sizeof stage, "%" PRIu64 " %d %s", rotation->number, (int)rotation->phase,
             rotation->next);
    if (strcmp(stage, r->stage) == 0)
        return;
    memcpy(r->stage, stage, sizeof stage);
    r->stage_at = loop_time(r);
    r->propose_at = r->fetch_at = 0;
    r->fetches = r->rounds = 0;
    r->draft = NULL;
}

static void look(struct wf_key_rotator *r, const struct wf_view *view)
{
    struct wf_key_rotation rotation;
    wf_unix_ms now = wf_board_time(r->thread.port.board);
    unsigned before = r->keyring.current;
    r->applied = r->thread.port.board->applied;
    if (wf_state_key_rotation(r->thread.reader, node_name(r), now, &rotation, NULL) != WF_OK)
        return;
    note_stage(r, &rotation);
    r->rotating = rotation.number > 0 && (rotation.phase != WF__KEY_ROTATION_PHASE__FINISHED ||
                                          !rotation.confirmed_current);
    assign_roles(r, &rotation, now);
    if (!has_all_keys(r, &rotation)) {
        fetch(r, &rotation, view->leader);
        assign_roles(r, &rotation, now);
    }
    if (r->keyring.current != before)
        log_key("encryption key switched", &r->keyring.keys[r->keyring.current]);
    if (rotation.number == 0)
        remember_key(r);
    else
        store(r);
    if (rotation.number > 0 && view->ready && r->thread.port.under_way == 0 &&
        loop_time(r) >= r->propose_at)
        take_step(r, &rotation, view->leading);
    if (view->leading && view->ready && !r->keyring.behind && encrypt_headers(r, &rotation))
        r->rotating = true;
}

// --- the thread ----------------------------------------------------------------------------------

static void beat(void *ctx)
{
    static const struct wf_work job = {.kind = WF_WORK_JOB, .name = "key-rotation"};
    struct wf_key_rotator *r = ctx;
    struct wf_view view;
    if (r->thread.begun >= WF_STEP_DRAIN)
        return;
    wf_board_view(r->thread.port.board, &view);
    WF_WORKING_WITHIN(&job, WF_HANG_THREAD);
    if (!view.fenced && !wf_is_set_aside(&job))
        look(r, &view);
}

static void set_tls(void *ctx, struct wf_tls *tls)
{
    struct wf_key_rotator *r = ctx;
    struct wf_tls *previous = r->tls;
    r->tls = wf_tls_ref(tls);
    wf_tls_unref(previous);
}

static uint64_t idle_until(void *ctx)
{
    return ((struct wf_key_rotator *)ctx)->rotating ? 0 : UINT64_MAX;
}

static const struct wf_thread_work work = {.name = "keys",
                                           .dispensable = true,
                                           .beat_ms = BEAT_MS,
                                           .beat = beat,
                                           .idle_until = idle_until,
                                           .set_tls = set_tls};

const struct wf_pager_key *wf_key_rotator_new(struct wf_key_rotator **out,
                                              const struct wf_config *config,
                                              const struct wf_state *state)
{
    struct wf_err err = {.msg = "pager.key_file is not set"};
    const char *path = config->pager.key_file;
    struct wf_key_rotator *r = g_new0(struct wf_key_rotator, 1);
    *out = NULL;
    if (!path || wf_pager_key_load(&r->keyring, path, &err) != WF_OK) {
        wf_log(
            path ? WF_LOG_ERROR : WF_LOG_INFO,
            "no encryption key: the node cannot create links, or use providers that have a secret",
            "why", err.msg, NULL);
        g_free(r);
        return NULL;
    }
    if (wf_pager_key_load_stored(&r->keyring, path, config->data_dir, &err) != WF_OK)
        wf_log(WF_LOG_ERROR, "cannot read the keyring: the node asks other members for its keys",
               "why", err.msg, NULL);
    r->config = config;
    r->state = state;
    *out = r;
    return &r->keyring;
}

int wf_key_rotator_open(struct wf_key_rotator *r, struct wf_hub *hub, struct wf_tls *tls,
                        struct wf_err *err)
{
    struct wf_key_rotation rotation;
    wf_unix_ms now = wf_clock_unix_ms();
    r->tls = wf_tls_ref(tls);
    int rc = wf_thread_open_port(&r->thread, &work, r, hub, r->state, err);
    if (rc != WF_OK)
        return rc;
    if (wf_state_key_rotation(r->thread.reader, node_name(r), now, &rotation, NULL) == WF_OK)
        assign_roles(r, &rotation, now);
    log_key("encryption key loaded", &r->keyring.keys[r->keyring.current]);
    return WF_OK;
}

struct wf_thread *wf_key_rotator_thread(struct wf_key_rotator *r)
{
    return &r->thread;
}

void wf_key_rotator_free(struct wf_key_rotator *r)
{
    if (!r)
        return;
    wf_thread_close(&r->thread);
    wf_tls_unref(r->tls);
    OPENSSL_cleanse(&r->keyring, sizeof r->keyring);
    g_free(r);
}
