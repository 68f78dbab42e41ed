// SPDX-License-Identifier: Apache-2.0
#include "daemon/threads/acme_manager.h"

#include <curl/curl.h>
#include <glib.h>
#include <string.h>

#include "daemon/acme/https.h"
#include "base/memory.h"
#include "base/telemetry/log.h"
#include "base/work/set_aside.h"
#include "base/work/task.h"
#include "daemon/threads/acme_issuer.h"
#include "domain/pager/match/signal.h"
#include "cluster/port/address.h"
#include "proto/arena.h"
#include "state/members/acme.h"
#include "state/status_page/site_reading.h"

// Authenticated with the encrypted keys. No provider can have this name.
#define KEY_LABEL "ACME key"

enum {
    BEAT_MS = 200,
    ORDER_MS = 120000,
    LEASE_MS = ORDER_MS + 30000,
    PROPAGATION_MS = 2000, // for the other nodes to install a committed challenge
    RESEND_MS = 1000,
    JITTER_MS = 1000, // so that a node that cannot reach the CA does not win every lease
    DOUBLINGS_MAX = 5,
    RETRY_SECONDS = 120, // the default of public.acme_retry_seconds
    // Let's Encrypt allows a hostname five failed validations, and then one every 12 minutes.
    FAILURE_BURST = 5,
    FAILURE_INTERVAL_MS = 12 * 60 * 1000,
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
    const struct wf_settings *settings; // the snapshot that hostname and issuer are from
    char *hostname;                     // NULL: none
    char *issuer;
    unsigned retry_seconds;
    bool hurry;              // something has changed that may let a failed order succeed
    uint32_t hurry_attempts; // the retry after that many attempts skips the backoff
    struct wf_thread thread;

    enum phase phase;
    struct wf_arena stored_arena, draft_arena;
    Wf__AcmeRecord *stored; // as of the index `applied`
    Wf__AcmeRecord *draft;  // what this node commits, or has committed last
    uint64_t applied, site_version, resend_at;
    int jitter_ms;

    // The worker owns the members below until it has ended.
    struct wf_task worker;
    struct wf_acme_https https;
    struct wf_acme_order order;
    int result;
    struct wf_err err;
};

static wf_unix_ms now(const struct wf_acme_manager *m)
{
    return wf_board_time(m->thread.port.board);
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

static void clear_slot(struct wf_acme_manager *m, enum wf_managed_slot slot, const char *name)
{
    wf_managed_set(m->o.certificate, m->o.host, slot, name, (struct wf_keypair){0});
}

static void install_certificate(struct wf_acme_manager *m, const Wf__AcmeRecord *record)
{
    char key[WF_SECRET_MAX + 1], when[WF_RFC3339_SIZE];
    struct wf_keypair pair;
    struct wf_err err;
    if (decrypt_key(m, record->key, key, &err) == WF_OK &&
        wf_keypair_parse(&pair, record->chain, key, record->hostname, &err) == WF_OK) {
        wf_managed_set(m->o.certificate, m->o.host, WF_MANAGED_ISSUED, record->hostname, pair);
        clear_slot(m, WF_MANAGED_FORMER, NULL);
        wf_metric_set(m->o.expires_at, (double)record->not_after_ms / 1000);
        wf_log(WF_LOG_INFO, "public certificate installed", "hostname", record->hostname, "expires",
               wf_rfc3339(record->not_after_ms, when), NULL);
    } else {
        wf_log(WF_LOG_ERROR, "cannot install the public certificate", "why", err.msg, NULL);
    }
    OPENSSL_cleanse(key, sizeof key);
}

// Empties the slot, and returns false, if record is NULL or cannot be used.
static bool fill_slot(struct wf_acme_manager *m, enum wf_managed_slot slot,
                      const Wf__AcmeRecord *record)
{
    char key[WF_SECRET_MAX + 1];
    struct wf_keypair pair = {0};
    struct wf_err err;
    if (record && decrypt_key(m, record->key, key, &err) == WF_OK)
        (void)wf_keypair_parse(&pair, record->chain, key, record->hostname, &err);
    OPENSSL_cleanse(key, sizeof key);
    bool usable = record && pair.leaf;
    wf_managed_set(m->o.certificate, m->o.host, slot, usable ? record->hostname : NULL, pair);
    return usable;
}

// Senders keep using an earlier hostname until somebody reconfigures them.
static void install_old_names(struct wf_acme_manager *m)
{
    const Wf__AcmeRecord *records[WF_MANAGED_OLD_NAMES] = {0};
    size_t n = m->hostname && m->o.host == WF_MANAGED_MAIN
                   ? wf_state_acme_old_names(m->thread.reader, m->hostname, now(m), records,
                                             WF_MANAGED_OLD_NAMES)
                   : 0;
    for (size_t i = 0; i < WF_MANAGED_OLD_NAMES; i++)
        fill_slot(m, (enum wf_managed_slot)(WF_MANAGED_OLD_NAME + i), i < n ? records[i] : NULL);
}

// Until the hostname has its certificate, serves the one that a change of hostname or CA replaces.
static void install_former(struct wf_acme_manager *m)
{
    const Wf__AcmeRecord *record = wf_state_acme_valid(m->thread.reader, m->hostname, now(m));
    bool same_name = record != NULL;
    if (!record && m->o.host == WF_MANAGED_MAIN)
        record = wf_state_acme_valid(m->thread.reader, NULL, now(m));
    bool usable = fill_slot(m, WF_MANAGED_FORMER, record);
    wf_metric_set(m->o.expires_at, usable && same_name ? (double)record->not_after_ms / 1000 : 0);
}

static void refresh(struct wf_acme_manager *m)
{
    uint64_t applied = m->thread.port.board->applied;
    const Wf__AcmeRecord *record = wf_state_acme(m->thread.reader, m->hostname, m->issuer);
    if (record &&
        !wf_pager_key_opens(m->o.key, (struct wf_bytes){record->key.data, record->key.len}))
        return; // read it again when the node has fetched the new encryption key
    if (record)
        m->applied = applied;
    if (!record || record->revision == m->stored->revision)
        return;
    if (*record->chain && strcmp(record->chain, m->stored->chain) != 0)
        install_certificate(m, record);
    wf_managed_set(m->o.certificate, m->o.host, WF_MANAGED_CHALLENGE, record->hostname,
                   *record->challenge
                       ? wf_acme_challenge_certificate(record->hostname, record->challenge)
                       : (struct wf_keypair){0});
    wf_arena_reset(&m->stored_arena);
    m->stored = wf_arena_clone(&m->stored_arena, &record->base);
    m->jitter_ms = g_random_int_range(0, JITTER_MS);
    if (!*m->stored->chain)
        install_former(m);
    install_old_names(m);
}

// --- the worker ----------------------------------------------------------------------------------

static const struct wf_work job = {.kind = WF_WORK_JOB, .name = "acme"};

static void run_worker(void *ctx)
{
    struct wf_acme_manager *m = ctx;
    struct wf_acme_order *order = &m->order;
    if (order->key_authorization)
        (void)order->transport.wait(order->transport.ctx, PROPAGATION_MS);
    m->result = m->phase == BEGINNING ? wf_acme_order_begin(order, &m->err)
                                      : wf_acme_order_finish(order, &m->err);
}

static void start_worker(struct wf_acme_manager *m, enum phase phase)
{
    m->phase = phase;
    // It needs no hang limit: an overdue renewal opens an alert.
    if (wf_task_start(&m->worker, &job, WF_HANG_NEVER, run_worker, m) != 0)
        m->result = wf_fail(&m->err, WF_RESOURCE_EXHAUSTED, "cannot start a thread");
}

// --- an order ------------------------------------------------------------------------------------

static bool is_own(const struct wf_acme_manager *m)
{
    return strcmp(m->stored->node, m->o.config->node.name) == 0;
}

// After a restart a node ignores its own lease, but not the CA's rate limits.
static bool is_due(const struct wf_acme_manager *m)
{
    wf_unix_ms at = m->stored->next_attempt_ms;
    if (m->stored->attempts > 0 && m->stored->attempts == m->hurry_attempts &&
        m->stored->early_retry_ms != 0)
        at = MIN(at, m->stored->early_retry_ms);
    return now(m) - m->jitter_ms >= MAX(at, is_own(m) ? 0 : m->stored->lease_until_ms);
}

static int64_t backoff_ms(const struct wf_acme_manager *m)
{
    return ((int64_t)m->retry_seconds * 1000) << MIN(m->draft->attempts - 1, DOUBLINGS_MAX);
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
    draft->hostname = m->hostname;
    draft->status_page = m->o.host == WF_MANAGED_STATUS_PAGE;
    draft->issuer = m->issuer;
    draft->node = m->o.config->node.name;
    draft->attempts++;
    draft->next_attempt_ms = now(m) + backoff_ms(m);
    draft->lease_until_ms = now(m) + LEASE_MS;
    draft->early_retry_ms =
        MAX(draft->early_retry_ms, now(m) - (int64_t)(FAILURE_BURST - 1) * FAILURE_INTERVAL_MS) +
        FAILURE_INTERVAL_MS;
    if (draft->account_key.len > 0 ||
        (wf_acme_generate_key(key) && encrypt_key(m, key, &draft->account_key)))
        commit(m, CLAIMING);
    OPENSSL_cleanse(key, sizeof key);
}

static void begin_order(struct wf_acme_manager *m)
{
    char key[WF_SECRET_MAX + 1];
    wf_log(WF_LOG_INFO, "ordering the public certificate", "hostname", m->hostname, "directory",
           m->settings->acme_directory, NULL);
    m->result = decrypt_key(m, m->draft->account_key, key, &m->err);
    m->https.deadline = wf_clock_mono_ns() + (wf_mono_ns)ORDER_MS * 1000000;
    m->order = (struct wf_acme_order){.transport = wf_acme_https_transport(&m->https),
                                      .directory = m->settings->acme_directory,
                                      .hostname = m->hostname,
                                      .email = m->settings->acme_email,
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
    if (m->order.response.status >= 400 && m->order.response.retry_after_ms > 0)
        m->draft->early_retry_ms =
            MAX(m->draft->early_retry_ms, now(m) + m->order.response.retry_after_ms);
    wf_log(WF_LOG_WARN, "the certificate order failed", "hostname", m->hostname, "why",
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
    if (m->thread.port.under_way > 0 || uv_now(&m->thread.loop) < m->resend_at)
        return;
    m->resend_at = uv_now(&m->thread.loop) + RESEND_MS;
    wf_command_by_node(&command, m->draft->node, "", WF__COMMAND__REQUEST_ACME, m->draft);
    (void)wf_port_ask(&m->thread.port, wf_ask_command(&command, wf_ask_free, NULL));
}

static void advance(struct wf_acme_manager *m)
{
    if (m->hurry || m->stored->attempts == 0)
        m->hurry_attempts = m->stored->attempts;
    m->hurry = false;
    if (m->phase == IDLE) {
        if (is_due(m))
            claim(m);
    } else if (m->phase == BEGINNING || m->phase == FINISHING) {
        if (wf_task_ended(&m->worker))
            on_worker_done(m);
    } else if (m->stored->revision >= m->draft->revision) {
        on_commit_decided(m);
    } else {
        propose(m);
    }
}

// --- following the settings ----------------------------------------------------------------------

// Returns the hostname that needs a certificate, or NULL. Free it with g_free().
static char *wanted_hostname(struct wf_acme_manager *m, const struct wf_settings *s)
{
    if (m->o.host == WF_MANAGED_MAIN)
        return s->acme_directory ? g_strdup(s->public_name) : NULL;
    const Wf__Site *site = s->acme_directory ? wf_state_site_settings(m->thread.reader) : NULL;
    g_autofree char *host = site ? wf_status_page_host(site->url) : NULL;
    return host && wf_status_page_needs_acme(s, host) ? g_steal_pointer(&host) : NULL;
}

// Abandons the order, and takes ownership of hostname. Requires that no worker runs.
static void switch_to(struct wf_acme_manager *m, char *hostname)
{
    wf_acme_order_clear(&m->order);
    m->phase = IDLE;
    m->hurry = true;
    g_free(m->hostname);
    m->hostname = hostname;
    g_free(m->issuer);
    m->issuer =
        hostname ? wf_acme_issuer(m->thread.reader, m->settings->acme_directory, m->o.key) : NULL;
    wf_arena_reset(&m->stored_arena);
    m->stored = wf_arena_message(&m->stored_arena, &wf__acme_record__descriptor);
    m->applied = UINT64_MAX;
    install_old_names(m);
    if (hostname) {
        install_former(m);
    } else {
        clear_slot(m, WF_MANAGED_FORMER, NULL);
        wf_metric_hide(m->o.expires_at);
    }
    clear_slot(m, WF_MANAGED_ISSUED, hostname);
    clear_slot(m, WF_MANAGED_CHALLENGE, NULL);
}

// Returns false while the worker of an outdated order is being cancelled.
static bool follow_settings(struct wf_acme_manager *m)
{
    const struct wf_settings *s = wf_settings_now(), *old = m->settings;
    uint64_t site_version = m->o.host == WF_MANAGED_STATUS_PAGE && s->acme_directory
                                ? wf_state_site_version(m->thread.reader)
                                : 0;
    if (s == old && site_version == m->site_version && !m->https.cancelled)
        return true;
    const struct wf_work work = m->o.host == WF_MANAGED_MAIN ? s->work : wf_work_current();
    WF_WORKING_WITHIN(&work, WF_HANG_THREAD);
    g_autofree char *hostname = wanted_hostname(m, s);
    bool changed = !old || m->https.cancelled || g_strcmp0(hostname, m->hostname) != 0 ||
                   g_strcmp0(s->acme_directory, old->acme_directory) != 0;
    m->https.cancelled = changed;
    if (changed && !wf_task_ended(&m->worker))
        return false;
    m->https.cancelled = false;
    m->settings = s;
    m->site_version = site_version;
    if (changed)
        switch_to(m, g_steal_pointer(&hostname));
    else if (g_strcmp0(s->public_listen, old->public_listen) != 0)
        m->hurry = true;
    return true;
}

// Returns true if there is a hostname to order a certificate for.
static bool follow(struct wf_acme_manager *m)
{
    const struct wf_work loading = wf_work_of(
        WF_WORK_JOB,
        m->o.host == WF_MANAGED_MAIN ? "public-certificate" : "status-page-certificate", "", 0);
    if (wf_is_set_aside(&loading))
        return false;
    WF_WORKING_WITHIN(&loading, WF_HANG_THREAD);
    if (!follow_settings(m) || !m->hostname)
        return false;
    if (m->thread.port.board->applied != m->applied)
        refresh(m);
    return true;
}

// --- the thread ----------------------------------------------------------------------------------

static void beat(void *ctx)
{
    struct wf_acme_manager *m = ctx;
    struct wf_view view;
    if (m->thread.begun >= WF_STEP_DRAIN)
        return;
    wf_board_view(m->thread.port.board, &view);
    if (view.fenced || !follow(m))
        return;
    WF_WORKING_ON(&job);
    // A cluster of an unsupported release may be unable to store the certificate.
    if (view.ready && !wf_is_set_aside(&job) && m->thread.port.board->schema >= WF_SCHEMA_SUPPORTED)
        advance(m);
}

static bool worker_has_ended(void *ctx)
{
    return wf_task_ended(&((struct wf_acme_manager *)ctx)->worker);
}

static void step(void *ctx, enum wf_ending ending)
{
    struct wf_acme_manager *m = ctx;
    m->https.cancelled = ending >= WF_STEP_DRAIN;
    if (ending != WF_STEP_CLOSE)
        wf_thread_done(&m->thread);
}

// A reload (SIGHUP) is the operator's way to retry a failed order now.
static void on_reload(void *ctx, struct wf_tls *tls)
{
    (void)tls;
    ((struct wf_acme_manager *)ctx)->hurry = true;
}

static uint64_t idle_until(void *ctx)
{
    const struct wf_acme_manager *m = ctx;
    return m->phase != IDLE || m->https.cancelled ? 0 : UINT64_MAX;
}

static const struct wf_thread_work work = {.name = "acme",
                                           .dispensable = true,
                                           .close = worker_has_ended,
                                           .beat_ms = BEAT_MS,
                                           .beat = beat,
                                           .idle_until = idle_until,
                                           .set_tls = on_reload,
                                           .step = step};

int wf_acme_manager_open(struct wf_acme_manager **out,
                         const struct wf_acme_manager_options *options, struct wf_err *err)
{
    struct wf_acme_manager *m = *out = wf_need(calloc(1, sizeof *m), "the ACME manager");
    m->o = *options;
    const struct wf_config_public *config = options->config->public;
    m->https.ca = config ? config->acme_ca : NULL;
    m->retry_seconds = config ? config->acme_retry_seconds : RETRY_SECONDS;
    wf_arena_init_sure(&m->stored_arena);
    wf_arena_init_sure(&m->draft_arena);
    int rc = wf_thread_open_port(&m->thread, &work, m, options->hub, options->state, err);
    if (rc != WF_OK)
        return rc;
    if (curl_global_init(CURL_GLOBAL_DEFAULT) != CURLE_OK)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    follow(m);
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
    wf_thread_close(&m->thread);
    wf_arena_free(&m->stored_arena);
    wf_arena_free(&m->draft_arena);
    g_free(m->issuer);
    g_free(m->hostname);
    free(m);
}
