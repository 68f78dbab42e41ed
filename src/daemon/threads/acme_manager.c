// SPDX-License-Identifier: Apache-2.0
#include "daemon/threads/acme_manager.h"

#include <curl/curl.h>
#include <glib.h>
#include <string.h>

#include "acme/https.h"
#include "base/memory.h"
#include "base/telemetry/log.h"
#include "daemon/threads/acme_issuer.h"
#include "pager/match/signal.h"
#include "proto/arena.h"
#include "state/members/acme.h"

// Authenticated with the encrypted keys. No provider can have this name.
#define KEY_LABEL "ACME key"

enum {
    POLL_BEATS = 4,
    ORDER_MS = 120000,
    LEASE_MS = ORDER_MS + 30000,
    PROPAGATION_MS = 2000, // for the other nodes to install a committed challenge
    RESEND_MS = 1000,
    JITTER_MS = 1000, // so that a node that cannot reach the CA does not win every lease
    DOUBLINGS_MAX = 5,
};

enum phase {
    IDLE,
    CLAIMING,   // commits the lease
    BEGINNING,  // the worker places the order
    PUBLISHING, // commits the challenge
    FINISHING,  // the worker has the challenge validated, and downloads the certificate
    SAVING,     // commits the outcome
};

struct wf_acme_manager {
    struct wf_acme_manager_options o;
    const struct wf_config_public *config;
    char *issuer;
    struct wf_thread thread;
    struct wf_port port;
    struct wf_state_reader *reader;
    bool closed;

    enum phase phase;
    struct wf_arena stored_arena, draft_arena;
    Wf__AcmeRecord *stored; // as of the index `applied`
    Wf__AcmeRecord *draft;  // what this node commits, or has committed last
    uint64_t applied, resend_at;
    int jitter_ms;

    // The worker owns the members below while `working` is set.
    pthread_t worker;
    bool joinable;
    atomic_bool working;
    struct wf_acme_https https;
    struct wf_acme_order order;
    int result;
    struct wf_err err;
};

static wf_unix_ms now(const struct wf_acme_manager *m)
{
    return wf_board_time(m->port.board);
}

static bool encrypt_key(struct wf_acme_manager *m, const char *pem, ProtobufCBinaryData *out)
{
    uint8_t *data = wf_arena_alloc(&m->draft_arena, WF_SEALED_SECRET_MAX);
    size_t len = wf_pager_key_seal(m->o.key, KEY_LABEL, pem, data);
    if (len > 0)
        *out = (ProtobufCBinaryData){len, data};
    return len > 0;
}

static int decrypt_key(const struct wf_acme_manager *m, ProtobufCBinaryData key,
                       char pem[WF_SECRET_MAX + 1], struct wf_err *err)
{
    return wf_pager_key_unseal(m->o.key, KEY_LABEL, (struct wf_bytes){key.data, key.len}, pem, err);
}

// --- following the record ------------------------------------------------------------------------

static void install_certificate(struct wf_acme_manager *m, const Wf__AcmeRecord *record)
{
    char key[WF_SECRET_MAX + 1], when[WF_RFC3339_SIZE];
    struct wf_keypair pair;
    struct wf_err err;
    if (decrypt_key(m, record->key, key, &err) == WF_OK &&
        wf_keypair_parse(&pair, record->chain, key, record->hostname, &err) == WF_OK) {
        wf_managed_set(m->o.certificate, WF_MANAGED_ISSUED, pair);
        wf_metric_set(m->o.expires_at, (double)record->not_after_ms / 1000);
        wf_log(WF_LOG_INFO, "public certificate installed", "hostname", record->hostname, "expires",
               wf_rfc3339(record->not_after_ms, when), NULL);
    } else {
        wf_log(WF_LOG_ERROR, "cannot install the public certificate", "why", err.msg, NULL);
    }
    OPENSSL_cleanse(key, sizeof key);
}

static void refresh(struct wf_acme_manager *m)
{
    uint64_t applied = m->port.board->applied;
    const Wf__AcmeRecord *record = wf_state_acme(m->reader, m->config->name, m->issuer);
    if (record &&
        !wf_pager_key_opens(m->o.key, (struct wf_bytes){record->key.data, record->key.len}))
        return; // read it again when the node has fetched the new encryption key
    if (record)
        m->applied = applied;
    if (!record || record->revision == m->stored->revision)
        return;
    if (*record->chain && strcmp(record->chain, m->stored->chain) != 0)
        install_certificate(m, record);
    wf_managed_set(m->o.certificate, WF_MANAGED_CHALLENGE,
                   *record->challenge
                       ? wf_acme_challenge_certificate(record->hostname, record->challenge)
                       : (struct wf_keypair){0});
    wf_arena_reset(&m->stored_arena);
    m->stored = wf_arena_clone(&m->stored_arena, &record->base);
    m->jitter_ms = g_random_int_range(0, JITTER_MS);
}

// --- the worker ----------------------------------------------------------------------------------

static void *run_worker(void *ctx)
{
    struct wf_acme_manager *m = ctx;
    struct wf_acme_order *order = &m->order;
    if (order->key_authorization)
        (void)order->transport.wait(order->transport.ctx, PROPAGATION_MS);
    m->result = m->phase == BEGINNING ? wf_acme_order_begin(order, &m->err)
                                      : wf_acme_order_finish(order, &m->err);
    m->working = false;
    return NULL;
}

static void start_worker(struct wf_acme_manager *m, enum phase phase)
{
    m->phase = phase;
    m->working = true;
    m->joinable = pthread_create(&m->worker, NULL, run_worker, m) == 0;
    if (!m->joinable) {
        m->result = wf_fail(&m->err, WF_RESOURCE_EXHAUSTED, "cannot start a thread");
        m->working = false;
    }
}

// Returns false while the worker runs.
static bool join_worker(struct wf_acme_manager *m)
{
    if (m->working)
        return false;
    if (m->joinable)
        pthread_join(m->worker, NULL);
    m->joinable = false;
    return true;
}

// --- an order ------------------------------------------------------------------------------------

static bool is_own(const struct wf_acme_manager *m)
{
    return strcmp(m->stored->node, m->o.config->node.name) == 0;
}

// After a restart a node ignores its own lease, but not the backoff.
static bool is_due(const struct wf_acme_manager *m)
{
    return now(m) - m->jitter_ms >=
           MAX(m->stored->next_attempt_ms, is_own(m) ? 0 : m->stored->lease_until_ms);
}

static int64_t backoff_ms(const struct wf_acme_manager *m)
{
    return ((int64_t)m->config->acme_retry_seconds * 1000)
           << MIN(m->draft->attempts - 1, DOUBLINGS_MAX);
}

static void commit(struct wf_acme_manager *m, enum phase phase)
{
    m->phase = phase;
    m->draft->revision++;
    m->resend_at = 0;
}

// The attempt is counted before the CA is contacted, so a crash loop also backs off.
static void claim(struct wf_acme_manager *m)
{
    char key[WF_ACME_KEY_SIZE];
    wf_arena_reset(&m->draft_arena);
    Wf__AcmeRecord *draft = m->draft = wf_arena_clone(&m->draft_arena, &m->stored->base);
    draft->hostname = m->config->name;
    draft->issuer = m->issuer;
    draft->node = m->o.config->node.name;
    draft->attempts++;
    draft->next_attempt_ms = now(m) + backoff_ms(m);
    draft->lease_until_ms = now(m) + LEASE_MS;
    if (draft->account_key.len > 0 ||
        (wf_acme_generate_key(key) && encrypt_key(m, key, &draft->account_key)))
        commit(m, CLAIMING);
    OPENSSL_cleanse(key, sizeof key);
}

static void begin_order(struct wf_acme_manager *m)
{
    char key[WF_SECRET_MAX + 1];
    wf_log(WF_LOG_INFO, "ordering the public certificate", "hostname", m->config->name, "directory",
           m->config->acme_directory, NULL);
    m->result = decrypt_key(m, m->draft->account_key, key, &m->err);
    m->https.deadline = wf_clock_mono_ns() + (wf_mono_ns)ORDER_MS * 1000000;
    m->order = (struct wf_acme_order){.transport = wf_acme_https_transport(&m->https),
                                      .directory = m->config->acme_directory,
                                      .hostname = m->config->name,
                                      .email = m->config->acme_email,
                                      .account_key = wf_keypair_parse_key(key)};
    OPENSSL_cleanse(key, sizeof key);
    m->phase = BEGINNING;
    if (m->result == WF_OK)
        start_worker(m, BEGINNING);
}

// Renewal starts when a third of the lifetime is left: 30 days for a 90-day certificate.
static int record_certificate(struct wf_acme_manager *m)
{
    const struct wf_acme_order *order = &m->order;
    Wf__AcmeRecord *draft = m->draft;
    wf_unix_ms renew_at = order->not_after - (order->not_after - order->not_before) / 3;
    if (order->not_after <= now(m))
        return wf_fail(&m->err, WF_FAILED_PRECONDITION,
                       "the new certificate has already expired by the cluster's clock");
    if (!encrypt_key(m, order->key, &draft->key))
        return wf_fail(&m->err, WF_INTERNAL, "cannot encrypt the private key");
    draft->chain = wf_arena_text(&m->draft_arena, order->chain);
    draft->not_before_ms = order->not_before;
    draft->not_after_ms = order->not_after;
    // The second term prevents a loop of orders if the CA backdates its certificates.
    draft->next_attempt_ms = MAX(renew_at, now(m) + (order->not_after - now(m)) / 2);
    draft->attempts = 0;
    draft->failure = "";
    return WF_OK;
}

static void record_failure(struct wf_acme_manager *m)
{
    char when[WF_RFC3339_SIZE];
    g_autofree char *why = g_utf8_make_valid(m->err.msg, -1);
    m->draft->failure = wf_signal_line(&m->draft_arena, why, sizeof m->err.msg);
    m->draft->next_attempt_ms = now(m) + MAX(backoff_ms(m), m->order.response.retry_after_ms);
    wf_log(WF_LOG_WARN, "the certificate order failed", "hostname", m->config->name, "why",
           m->draft->failure, "retry_at", wf_rfc3339(m->draft->next_attempt_ms, when), NULL);
}

static void on_worker_done(struct wf_acme_manager *m)
{
    if (m->result == WF_OK && m->phase == BEGINNING) {
        m->draft->challenge = m->order.key_authorization ? m->order.key_authorization : "";
        commit(m, PUBLISHING);
        return;
    }
    if (m->result != WF_OK || record_certificate(m) != WF_OK)
        record_failure(m);
    m->draft->challenge = "";
    m->draft->lease_until_ms = 0;
    commit(m, SAVING);
}

// The stored record has reached the draft's revision, through this node's command or another's.
static void on_commit_decided(struct wf_acme_manager *m)
{
    if (is_own(m) && m->phase == CLAIMING) {
        begin_order(m);
    } else if (is_own(m) && m->phase == PUBLISHING) {
        start_worker(m, FINISHING);
    } else if (m->draft->attempts == 0 && m->draft->not_after_ms > m->stored->not_after_ms) {
        m->draft->revision = m->stored->revision; // the lease is lost, but the certificate is good
        commit(m, SAVING);
    } else {
        wf_acme_order_clear(&m->order);
        m->phase = IDLE;
    }
}

// The response is not needed: the outcome shows in the state, and a repeat has no effect.
static void propose(struct wf_acme_manager *m)
{
    struct wf_command command;
    if (m->port.under_way > 0 || uv_now(&m->thread.loop) < m->resend_at)
        return;
    m->resend_at = uv_now(&m->thread.loop) + RESEND_MS;
    wf_command_by_node(&command, m->draft->node, "", WF__COMMAND__REQUEST_ACME, m->draft);
    (void)wf_port_ask(&m->port, wf_ask_command(&command, wf_ask_free, NULL));
}

static void advance(struct wf_acme_manager *m)
{
    if (m->phase == IDLE) {
        if (is_due(m))
            claim(m);
    } else if (m->phase == BEGINNING || m->phase == FINISHING) {
        if (join_worker(m))
            on_worker_done(m);
    } else if (m->stored->revision >= m->draft->revision) {
        on_commit_decided(m);
    } else {
        propose(m);
    }
}

// --- the thread ----------------------------------------------------------------------------------

static void beat(void *ctx, uint64_t count)
{
    struct wf_acme_manager *m = ctx;
    struct wf_view view;
    if (m->thread.begun >= WF_STEP_DRAIN || (m->phase == IDLE && count % POLL_BEATS != 0))
        return;
    wf_board_view(m->port.board, &view);
    if (!view.fenced && m->port.board->applied != m->applied)
        refresh(m);
    if (view.ready && m->port.board->schema >= WF_SCHEMA_3)
        advance(m);
}

static void woken(void *ctx)
{
    wf_port_receive(&((struct wf_acme_manager *)ctx)->port);
}

static void turn(void *ctx)
{
    struct wf_acme_manager *m = ctx;
    wf_port_send(&m->port);
    if (!m->closed && m->thread.begun == WF_STEP_CLOSE && m->port.under_way == 0 &&
        join_worker(m)) {
        m->closed = true;
        wf_thread_end(&m->thread);
    }
}

static void step(void *ctx, enum wf_ending ending)
{
    struct wf_acme_manager *m = ctx;
    m->https.cancelled = ending >= WF_STEP_DRAIN;
    if (ending != WF_STEP_CLOSE)
        wf_thread_done(&m->thread);
}

static const struct wf_thread_work work = {
    .name = "acme", .dispensable = true, .woken = woken, .turn = turn, .beat = beat, .step = step};

int wf_acme_manager_open(struct wf_acme_manager **out,
                         const struct wf_acme_manager_options *options, struct wf_err *err)
{
    struct wf_acme_manager *m = *out = wf_need(calloc(1, sizeof *m), "the ACME manager");
    m->o = *options;
    m->config = options->config->public;
    m->https.ca = m->config->acme_ca;
    wf_arena_init_sure(&m->stored_arena);
    wf_arena_init_sure(&m->draft_arena);
    m->stored = wf_arena_message(&m->stored_arena, &wf__acme_record__descriptor);
    int rc = wf_thread_open(&m->thread, &work, m, err);
    if (rc == WF_OK)
        rc = wf_state_reader_open(&m->reader, options->state, err);
    if (rc != WF_OK)
        return rc;
    if (curl_global_init(CURL_GLOBAL_DEFAULT) != CURLE_OK ||
        wf_port_open(&m->port, options->hub, wf_thread_wake, &m->thread) != WF_OK)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    m->issuer = wf_acme_issuer(m->reader, m->config->acme_directory, options->key);
    wf_metric_set(m->o.expires_at, 0);
    refresh(m);
    return WF_OK;
}

struct wf_thread *wf_acme_manager_thread(struct wf_acme_manager *m)
{
    return &m->thread;
}

void wf_acme_manager_free(struct wf_acme_manager *m)
{
    if (!m)
        return;
    wf_acme_order_clear(&m->order);
    curl_global_cleanup();
    wf_state_reader_close(m->reader);
    wf_thread_close(&m->thread);
    wf_port_close(&m->port);
    wf_arena_free(&m->stored_arena);
    wf_arena_free(&m->draft_arena);
    g_free(m->issuer);
    free(m);
}
