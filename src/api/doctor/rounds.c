// SPDX-License-Identifier: Apache-2.0
#include "api/doctor/rounds.h"

#include <netdb.h>
#include <string.h>

#include "api/doctor/diagnosis.h"
#include "api/doctor/host_lookup.h"
#include "api/doctor/path_request.h"
#include "api/doctor/path_results.h"
#include "api/doctor/path_watch.h"
#include "api/doctor/test_alert.h"
#include "base/address.h"
#include "base/loopback.h"
#include "domain/pager/match/signal.h"
#include "cluster/port/settings.h"
#include "proto/downgrade.h"
#include "state/members/second_address.h"

#define TEXT(r, ...) wf_arena_printf(&(r)->arena, __VA_ARGS__)

enum { LOOKUP_MS = 10000, FIRST_RETRY_MS = 2000, DETAIL_MAX = 200, OWNERS_MAX = 256 };

enum phase { IDLE, ASKING, GREETING, RESOLVING, TESTING, PUBLISHING };

struct job {
    struct wf_path_request http; // first: the transfers' callback gets its address
    struct wf_rounds *rounds;
    unsigned member;    // of an exchange: the index in the status
    Wf__PathTest *test; // NULL: the job is an exchange of reports
    const char *nonce;
};

struct wf_rounds {
    struct wf_api *api;
    const struct wf_check_options *options;
    struct wf_transfers *transfers;
    struct wf_path_watch watch;
    GHashTable
        *owners; // address of the public URL -> the only member that has answered there, or ""
    uint64_t next_ms, retry_ms;
    enum phase phase;

    // These belong to one round.
    const struct wf_settings *settings;
    int schema;
    uint64_t began_ms, request;
    wf_unix_ms began;
    struct wf_arena arena;
    struct wf_ask *ask;
    const struct wf_node_status *status;
    struct wf_tls *tls;
    GPtrArray *jobs;                           // that are running
    Wf__MemberReport *reports[WF_MEMBERS_MAX]; // NULL: the exchange has failed
    Wf__PathTest **tests;
    size_t n_tests;
    // Senders do not use second addresses, so these tests are reported as findings, not as paths.
    Wf__PathTest *second_tests[WF_MEMBERS_MAX];
    size_t n_second_tests;
    const char *url; // NULL: there is no public URL to test
    int port;
    struct wf_host_lookup *lookup;
    bool unsettled; // something should be tried again soon
};

static bool is_self(const struct wf_rounds *r, unsigned i)
{
    return r->status->members[i].member.id == r->status->self.id;
}

static bool is_peer(const struct wf_rounds *r, unsigned i)
{
    return !is_self(r, i) && r->status->members[i].member.role != WF_SPARE;
}

static bool start_job(struct wf_rounds *r, struct job *job)
{
    job->rounds = r;
    job->http.tls = r->tls;
    job->http.options = r->options;
    if (!wf_path_request_start(&job->http, r->transfers)) {
        wf_path_request_end(&job->http, r->transfers);
        return false;
    }
    g_ptr_array_add(r->jobs, job);
    return true;
}

// --- reports ---

static void exchange_reports(struct wf_rounds *r, enum phase phase, const Wf__MemberReport *own)
{
    struct wf_bytes body = wf_arena_pack(&r->arena, &own->base);
    r->phase = phase;
    wf_report_save(r->api, &r->arena, own);
    for (unsigned i = 0; i < r->status->n; i++) {
        const struct wf_member *m = &r->status->members[i].member;
        if (is_self(r, i))
            r->reports[i] = wf_arena_clone(&r->arena, &own->base);
        if (!is_peer(r, i) || (phase == PUBLISHING && !r->reports[i]))
            continue;
        struct job *job = wf_arena_calloc(&r->arena, 1, sizeof *job);
        job->member = i;
        job->http =
            (struct wf_path_request){.url = TEXT(r, "https://%s" WF_REPORT_PATH, m->address),
                                     .address = m->address,
                                     .body = body,
                                     .trust = WF_PATH_MUTUAL,
                                     .member = m->name};
        (void)start_job(r, job);
    }
}

static void take_report(struct wf_rounds *r, const struct job *job)
{
    const struct wf_path_request *http = &job->http;
    struct wf_peer_reports *all = r->api->o.reports;
    if (http->outcome == WF__PATH_OUTCOME__OK && http->status == 200 &&
        wf_peer_reports_put(all, http->member,
                            (struct wf_bytes){http->response.data, http->response.len}))
        r->reports[job->member] = wf_peer_reports_get(all, &r->arena, http->member, false);
    else
        r->unsettled = true;
}

// --- tests ---

static void conclude(struct wf_rounds *r, Wf__PathTest *t, Wf__PathOutcome outcome,
                     const char *detail)
{
    g_autofree char *valid = g_utf8_make_valid(detail, -1);
    t->outcome = outcome;
    t->detail = wf_signal_line(&r->arena, valid, DETAIL_MAX);
    r->unsettled |= outcome != WF__PATH_OUTCOME__OK && outcome != WF__PATH_OUTCOME__DISABLED;
}

static Wf__PathTest *new_test(struct wf_rounds *r, Wf__PathKind kind, const char *server,
                              const char *url)
{
    Wf__PathTest *t = wf_arena_message(&r->arena, &wf__path_test__descriptor);
    t->kind = kind;
    t->from = r->api->o.node;
    t->server = server;
    t->url = url;
    return t;
}

static Wf__PathTest *add_test(struct wf_rounds *r, Wf__PathKind kind, const char *server,
                              const char *url)
{
    Wf__PathTest *t = new_test(r, kind, server, url);
    r->tests = wf_arena_grow(&r->arena, r->tests, r->n_tests++, t);
    return t;
}

static void send_test(struct wf_rounds *r, Wf__PathTest *t, const char *address)
{
    g_autofree char *nonce = g_uuid_string_random();
    struct job *job = wf_arena_calloc(&r->arena, 1, sizeof *job);
    const char *body = wf_test_alert_body(&r->arena, nonce);
    t->address = address;
    job->test = t;
    job->nonce = wf_arena_text(&r->arena, nonce);
    job->http = (struct wf_path_request){
        .url = TEXT(r, "%s" WF_TEST_ALERT_PATH, t->url),
        .address = address,
        .body = {(const uint8_t *)body, strlen(body)},
        .trust = t->kind == WF__PATH_KIND__ADDRESS ? WF_PATH_CLUSTER_CA : WF_PATH_PUBLIC_CA};
    if (!start_job(r, job))
        conclude(r, t, WF__PATH_OUTCOME__NOT_CHECKED, "the testing server is out of memory");
}

// Returns the member whose proof is in the response, or NULL. *unknown: the secret of a member that
// may have answered is missing.
static const char *responder(struct wf_rounds *r, const struct job *job, const char *response,
                             bool *unknown)
{
    for (unsigned i = 0; i < r->status->n; i++) {
        const char *name = r->status->members[i].member.name;
        if (!r->reports[i])
            *unknown |=
                job->test->kind == WF__PATH_KIND__URL || strcmp(name, job->test->server) == 0;
        else if (strstr(response,
                        wf_test_alert_proof(&r->arena, r->reports[i]->secret.data, job->nonce)))
            return name;
    }
    return NULL;
}

static void note_owner(struct wf_rounds *r, Wf__PathTest *t, const char *member)
{
    const char *before = g_hash_table_lookup(r->owners, t->address);
    t->server = !before || strcmp(before, member) == 0 ? member : "";
    if (g_hash_table_size(r->owners) >= OWNERS_MAX)
        g_hash_table_remove_all(r->owners);
    g_hash_table_replace(r->owners, g_strdup(t->address), g_strdup(t->server));
}

static void take_result(struct wf_rounds *r, struct job *job)
{
    Wf__PathTest *t = job->test;
    long status = job->http.status;
    const char *response = wf_buf_text(&job->http.response);
    bool unknown = false;
    const char *member = status == 202 ? responder(r, job, response, &unknown) : NULL;
    if (member && t->kind == WF__PATH_KIND__URL)
        note_owner(r, t, member);
    if (job->http.outcome != WF__PATH_OUTCOME__OK)
        conclude(r, t, job->http.outcome, job->http.error);
    else if (member && (t->kind == WF__PATH_KIND__URL || strcmp(member, t->server) == 0))
        conclude(r, t, WF__PATH_OUTCOME__OK, "");
    else if (member)
        conclude(r, t, WF__PATH_OUTCOME__WRONG_SERVER, TEXT(r, "server %s answers there", member));
    else if (unknown && strstr(response, WF_TEST_ALERT_PROOF))
        conclude(r, t, WF__PATH_OUTCOME__NOT_CHECKED,
                 "the response cannot be verified, because a member's report is missing");
    else if (status == 429 || status >= 500)
        conclude(r, t, WF__PATH_OUTCOME__REJECTED, TEXT(r, "the response is HTTP %ld", status));
    else
        conclude(r, t, WF__PATH_OUTCOME__WRONG_SERVER,
                 TEXT(r, "the response (HTTP %ld) is not from this cluster", status));
}

// Returns why the hostname is not tested, or NULL. RFC 2606 and RFC 6761 reserve these names.
static const char *why_disabled(struct wf_rounds *r, const char *host)
{
    if (r->options->skips_public)
        return "checks.public is off";
    if (r->options->skips_reserved &&
        (wf_is_loopback(host) ||
         g_regex_match_simple(
             "(^|\\.)(test|example|invalid|localhost|example\\.(com|net|org))\\.?$", host,
             G_REGEX_CASELESS, 0)))
        return TEXT(r, "%s is a reserved name; set checks.public to on to test it", host);
    return NULL;
}

static void test_member(struct wf_rounds *r, unsigned i)
{
    const struct wf_member *m = &r->status->members[i].member;
    const Wf__MemberReport *report =
        wf_peer_reports_get(r->api->o.reports, &r->arena, m->name, false);
    send_test(r, add_test(r, WF__PATH_KIND__ADDRESS, m->name, TEXT(r, "https://%s", m->address)),
              m->address);
    if (!report) {
        conclude(r, add_test(r, WF__PATH_KIND__PUBLIC, m->name, ""), WF__PATH_OUTCOME__NOT_CHECKED,
                 "its public port is not known, because its report is missing");
        return;
    }
    const char *address = report->public_address;
    if (!*report->public_name || !wf_address_ok(address, 1))
        return;
    const char *disabled = why_disabled(r, report->public_name);
    Wf__PathTest *t = add_test(r, WF__PATH_KIND__PUBLIC, m->name,
                               TEXT(r, "https://%s%s", report->public_name, strrchr(address, ':')));
    if (disabled)
        conclude(r, t, WF__PATH_OUTCOME__DISABLED, disabled);
    else
        send_test(r, t, address);
}

// The URL has the advertised host, because the member's certificate does not name the second one.
// A member that has not answered at its advertised address may be down, which has its own alert.
static void test_second_address(struct wf_rounds *r, unsigned i)
{
    const struct wf_member *m = &r->status->members[i].member;
    const char *address = wf_state_second_address(r->api->reader, &r->arena, m->name);
    if (!*address || !r->reports[i])
        return;
    Wf__PathTest *t =
        new_test(r, WF__PATH_KIND__ADDRESS, m->name, TEXT(r, "https://%s", m->address));
    r->second_tests[r->n_second_tests++] = t;
    send_test(r, t, address);
}

// True if the member has that address, or if other members have found it there.
static bool is_at(struct wf_rounds *r, const struct wf_member *m, const char *address)
{
    const Wf__MemberReport *own = wf_peer_reports_get(r->api->o.reports, &r->arena, m->name, false);
    if (strncmp(address, m->address, (size_t)(strrchr(address, ':') - address) + 1) == 0 ||
        (own && strcmp(own->public_address, address) == 0))
        return true;
    for (unsigned i = 0; i < r->status->n; i++)
        for (size_t k = 0; r->reports[i] && k < r->reports[i]->n_tests; k++)
            if (strcmp(r->reports[i]->tests[k]->address, address) == 0 &&
                strcmp(r->reports[i]->tests[k]->server, m->name) == 0)
                return true;
    return false;
}

// Returns the only member that is known to be behind an address of the public URL, or "".
static const char *owner_of(struct wf_rounds *r, const char *address)
{
    const char *known = g_hash_table_lookup(r->owners, address);
    for (unsigned i = 0; i < r->status->n; i++) {
        const struct wf_member *m = &r->status->members[i].member;
        if (known ? strcmp(known, m->name) == 0 : is_at(r, m, address))
            return m->name;
    }
    return "";
}

static void test_url(struct wf_rounds *r)
{
    const struct wf_host_lookup *l = r->lookup;
    bool done = l->done;
    if (!done || l->n == 0) {
        conclude(r, add_test(r, WF__PATH_KIND__URL, "", r->url), WF__PATH_OUTCOME__DNS_FAILED,
                 done ? gai_strerror(l->error) : "the name servers do not answer");
        return;
    }
    for (unsigned i = 0; i < l->n; i++) {
        const char *address = TEXT(r, "%s:%d", l->addresses[i], r->port);
        send_test(r, add_test(r, WF__PATH_KIND__URL, owner_of(r, address), r->url), address);
    }
}

// Members of an unsupported release may count a test alert as a request with a wrong key.
static void start_tests(struct wf_rounds *r)
{
    bool alone = true;
    r->phase = TESTING;
    for (unsigned i = 0; i < r->status->n; i++)
        alone = alone && !is_peer(r, i);
    for (unsigned i = 0; i < r->status->n && r->schema >= WF_SCHEMA_SUPPORTED; i++)
        if (alone ? is_self(r, i) : is_peer(r, i))
            test_member(r, i);
    for (unsigned i = 0; i < r->status->n; i++)
        if (is_peer(r, i))
            test_second_address(r, i);
    if (r->lookup)
        test_url(r);
}

static const char *public_url(struct wf_rounds *r, const Wf__MemberReport *own)
{
    const struct wf_settings *s = r->settings;
    if (s->proxy_url)
        return s->proxy_url;
    if (s->public_url && !wf_leads_to_this_node(r->api, s->public_url))
        return s->public_url;
    const char *port = strrchr(own->public_address, ':');
    return s->public_name && port ? TEXT(r, "https://%s%s", s->public_name, port) : NULL;
}

static void start_lookup(struct wf_rounds *r, const char *url)
{
    g_autoptr(GUri) uri = url ? g_uri_parse(url, G_URI_FLAGS_ENCODED, NULL) : NULL;
    if (!uri || !g_uri_get_host(uri) || r->schema < WF_SCHEMA_SUPPORTED)
        return;
    g_autofree char *without_password = g_uri_to_string_partial(uri, G_URI_HIDE_USERINFO);
    const char *disabled = why_disabled(r, g_uri_get_host(uri));
    r->url = wf_arena_text(&r->arena, without_password);
    r->port = g_uri_get_port(uri);
    if (r->port < 0)
        r->port = strcmp(g_uri_get_scheme(uri), "http") == 0 ? 80 : 443;
    if (disabled)
        conclude(r, add_test(r, WF__PATH_KIND__URL, "", r->url), WF__PATH_OUTCOME__DISABLED,
                 disabled);
    else if (!(r->lookup = wf_host_lookup_start(g_uri_get_host(uri))))
        conclude(r, add_test(r, WF__PATH_KIND__URL, "", r->url), WF__PATH_OUTCOME__NOT_CHECKED,
                 "the testing server cannot start a thread");
}

// --- a round ---

static void clear_round(struct wf_rounds *r)
{
    for (unsigned i = 0; i < r->jobs->len; i++)
        wf_path_request_end(g_ptr_array_index(r->jobs, i), r->transfers);
    g_ptr_array_set_size(r->jobs, 0);
    g_clear_pointer(&r->lookup, wf_host_lookup_release);
    g_clear_pointer(&r->ask, wf_ask_free);
    g_clear_pointer(&r->tls, wf_tls_unref);
    memset((void *)r->reports, 0, sizeof r->reports);
    wf_arena_reset(&r->arena);
    r->n_tests = 0;
    r->n_second_tests = 0;
    r->tests = NULL;
    r->unsettled = false;
    r->phase = IDLE;
}

static void publish(struct wf_rounds *r)
{
    uint64_t interval = r->options->interval_ms;
    Wf__MemberReport *own = wf_report_own(r->api, &r->arena);
    own->tests = r->tests;
    own->n_tests = r->n_tests;
    own->tested_ms = r->began;
    own->completed = r->request;
    wf_doctor_record_second_addresses(r->api, &r->arena, own, r->second_tests, r->n_second_tests);
    bool hurry =
        wf_path_watch_look(&r->watch, r->api, &r->arena, wf_node_ask_of(r->ask), own, r->began_ms);
    r->retry_ms = r->unsettled ? MIN(MAX(2 * r->retry_ms, FIRST_RETRY_MS), interval) : 0;
    r->next_ms =
        r->began_ms + MIN(r->unsettled ? r->retry_ms : interval, hurry ? interval / 4 : interval);
    exchange_reports(r, PUBLISHING, own);
}

static void advance(struct wf_rounds *r)
{
    if (r->phase == GREETING && r->jobs->len == 0)
        r->phase = RESOLVING;
    if (r->phase == RESOLVING &&
        (!r->lookup || r->lookup->done || uv_now(r->api->o.loop) - r->began_ms >= LOOKUP_MS))
        start_tests(r);
    if (r->phase == TESTING && r->jobs->len == 0)
        publish(r);
    if (r->phase == PUBLISHING && r->jobs->len == 0)
        clear_round(r);
}

static void on_transfer(void *request, CURLcode code)
{
    struct job *job = request;
    struct wf_rounds *r = job->rounds;
    wf_path_request_finish(&job->http, code);
    if (job->test)
        take_result(r, job);
    else
        take_report(r, job);
    wf_path_request_end(&job->http, r->transfers);
    g_ptr_array_remove_fast(r->jobs, job);
    advance(r);
}

static void begin(struct wf_rounds *r, const struct wf_node_ask *answer)
{
    struct wf_diagnosis d = {.api = r->api,
                             .reader = r->api->reader,
                             .now = r->began,
                             .response = WF__DIAGNOSE_RESPONSE__INIT};
    wf_arena_init_sure(&d.arena);
    wf_doctor_check_self(&d, answer);
    // Older members reject a report with fields that they do not know.
    const ProtobufCMessageDescriptor *type = d.response.base.descriptor;
    uint8_t *packed =
        wf_arena_alloc(&d.arena, protobuf_c_message_get_packed_size(&d.response.base) + 1);
    size_t len = protobuf_c_message_pack(&d.response.base, packed);
    len = wf_proto_downgrade(type, packed, len, r->schema).len;
    const Wf__DiagnoseResponse *found = wf_arena_unpack(&r->arena, type, len, packed);
    wf_arena_free(&d.arena);
    Wf__MemberReport *own = wf_report_own(r->api, &r->arena);
    own->diagnosed = true;
    own->findings = found->findings;
    own->n_findings = found->n_findings;
    own->skipped = found->not_checked;
    own->n_skipped = found->n_not_checked;
    r->unsettled = own->n_skipped > 0;
    r->tls = wf_peer_reports_tls(r->api->o.reports);
    start_lookup(r, public_url(r, own));
    exchange_reports(r, GREETING, own);
    advance(r);
}

static void on_status(struct wf_ask *ask)
{
    struct wf_rounds *r = *(struct wf_rounds **)ask->user;
    if (!r) {
        wf_ask_free(ask);
        return;
    }
    r->ask = ask;
    r->status = &wf_node_ask_of(ask)->status;
    if (ask->err || r->status->self.role == WF_SPARE)
        clear_round(r);
    else
        begin(r, wf_node_ask_of(ask));
}

static struct wf_rounds *open_rounds(struct wf_api *api)
{
    struct wf_transfers *transfers = wf_transfers_new(api->o.loop, on_transfer);
    if (!transfers)
        return NULL;
    struct wf_rounds *r = g_new0(struct wf_rounds, 1);
    r->api = api;
    r->options = wf_peer_reports_options(api->o.reports);
    r->transfers = transfers;
    r->owners = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    r->jobs = g_ptr_array_new();
    wf_arena_init_sure(&r->arena);
    return r;
}

static void tick(struct wf_api *api, void *state)
{
    struct wf_rounds **slot = state;
    if (!api->o.polls || !api->o.reports || api->draining ||
        !(*slot = *slot ? *slot : open_rounds(api)))
        return;
    struct wf_rounds *r = *slot;
    uint64_t now = uv_now(api->o.loop);
    advance(r);
    if (r->phase != IDLE)
        return;
    if (wf_peer_reports_take_due(api->o.reports) || r->settings != wf_settings_now() ||
        r->schema != api->o.port->board->schema)
        r->next_ms = r->retry_ms = 0;
    if (now < r->next_ms)
        return;
    r->settings = wf_settings_now();
    r->schema = api->o.port->board->schema;
    r->request = wf_peer_reports_requested(api->o.reports);
    r->began_ms = now;
    r->began = wf_api_time(api);
    if (wf_port_ask(api->o.port, wf_node_ask_new(WF_ASK_STATUS, NULL, on_status, slot)) == WF_OK)
        r->phase = ASKING;
}

static void stop(struct wf_api *api, void *state)
{
    struct wf_rounds **slot = state;
    (void)api;
    struct wf_rounds *r = *slot;
    if (!r)
        return;
    *slot = NULL;
    clear_round(r);
    wf_transfers_close(r->transfers);
    wf_path_watch_free(&r->watch);
    g_hash_table_unref(r->owners);
    g_ptr_array_unref(r->jobs);
    wf_arena_free(&r->arena);
    g_free(r);
}

const struct wf_api_job wf_rounds_job = {.work = {.kind = WF_WORK_JOB, .name = "path-tests"},
                                         .size = sizeof(struct wf_rounds *),
                                         .tick = tick,
                                         .stop = stop};
