// SPDX-License-Identifier: Apache-2.0
// Two sides of TLS in memory: who is believed, what is said, what the bytes do.
#include "net/tls/session.h"

#include "check.h"
#include <stdlib.h>
#include <string.h>

#include "base/limits/api.h"
#include "testcert.h"
#include "net/tls/chain.h"
#include "net/tls/revoked.h"

static const struct wf_alpn alpns[] = {{.name = "raft/1", .needs_node = true, .no_tickets = true},
                                       {.name = "h2"},
                                       {.name = "http/1.1"}};

static struct testcert_dir dir;

static int make_certificates(void **state)
{
    (void)state;
    dir = testcert_new();
    testcert_ca(&dir, "ca");
    testcert_ca(&dir, "other-ca");
    testcert_leaf(&dir, "ca", "node", "spiffe://prod/node/fra-1", -3600, 86400);
    testcert_leaf(&dir, "ca", "node2", "spiffe://prod/node/iad-1", -3600, 86400);
    testcert_leaf(&dir, "ca", "user", "spiffe://prod/user/jo", -3600, 86400);
    testcert_leaf(&dir, "ca", "foreign", "spiffe://stage/node/fra-1", -3600, 86400);
    testcert_leaf(&dir, "ca", "nobody", NULL, -3600, 86400);
    testcert_leaf(&dir, "ca", "old", "spiffe://prod/user/jo", -86400, -3600);
    testcert_leaf(&dir, "ca", "early", "spiffe://prod/user/jo", 60, 86400);
    testcert_leaf(&dir, "ca", "brief", "spiffe://prod/user/jo", -3600, 3600);
    testcert_leaf(&dir, "other-ca", "stranger", "spiffe://prod/node/fra-1", -3600, 86400);
    return 0;
}

static int remove_certificates(void **state)
{
    (void)state;
    testcert_remove(&dir);
    return 0;
}

struct pair {
    struct wf_tls *server_tls, *client_tls;
    struct wf_session *server, *client;
    struct wf_err server_err, client_err;
    bool server_done, client_done;
};

// A wf_tls that would not pass wf_tls_load(): with an expired certificate, as if it had been loaded
// before it expired.
static void use_anyway(struct wf_session *s, const char *name)
{
    SSL *ssl = wf_session_ssl(s);
    assert_int_equal(
        SSL_use_certificate_file(ssl, testcert_file(&dir, name, ".pem"), SSL_FILETYPE_PEM), 1);
    assert_int_equal(
        SSL_use_PrivateKey_file(ssl, testcert_file(&dir, name, ".key"), SSL_FILETYPE_PEM), 1);
}

// server_tls is the pair's from here on.
static struct pair new_pair_of(struct wf_tls *server_tls, const char *client_ca,
                               const char *client_cert, const char *client_cluster,
                               const char *alpn, const struct wf_identity *expect)
{
    struct pair p = {.server_tls = server_tls};
    p.client_tls = testcert_load(&dir, client_ca, client_cert, client_cluster);
    p.server = wf_session_server(p.server_tls, alpns, 3);
    p.client = wf_session_client(p.client_tls, alpn, "localhost", expect);
    assert_non_null(p.server);
    assert_non_null(p.client);
    return p;
}

static struct pair new_pair(const char *server_cert, const char *client_ca, const char *client_cert,
                            const char *client_cluster, const char *alpn,
                            const struct wf_identity *expect)
{
    return new_pair_of(testcert_load(&dir, "ca", server_cert, "prod"), client_ca, client_cert,
                       client_cluster, alpn, expect);
}

static void free_pair(struct pair *p)
{
    wf_session_free(p->server);
    wf_session_free(p->client);
    wf_tls_unref(p->server_tls);
    wf_tls_unref(p->client_tls);
}

// Carry what one side has said to the other, in pieces of size step, and have it go on.
static void carry(struct wf_session *from, struct wf_session *to, bool *done, struct wf_err *err,
                  size_t step)
{
    struct wf_buf *out = wf_session_output(from);
    size_t left = out->len, at = 0;
    while (left > 0) {
        size_t n = left < step ? left : step;
        wf_session_lend(to, out->data + at, n);
        if (!*done && err->code == WF_OK)
            (void)wf_session_handshake(to, done, err);
        assert_int_equal(wf_session_keep(to), WF_OK);
        at += n;
        left -= n;
    }
    wf_buf_consume(out, at);
}

static void shake(struct pair *p, size_t step)
{
    (void)wf_session_handshake(p->client, &p->client_done, &p->client_err);
    for (int i = 0; i < 4; i++) {
        carry(p->client, p->server, &p->server_done, &p->server_err, step);
        carry(p->server, p->client, &p->client_done, &p->client_err, step);
    }
}

// What a client reads after its handshake, where the server's refusal shows in TLS 1.3.
static void read_refusal(struct pair *p)
{
    uint8_t byte;
    size_t n;
    bool eof;
    assert_true(p->client_done);
    assert_int_not_equal(wf_session_read(p->client, &byte, 1, &n, &eof, &p->client_err), WF_OK);
    assert_int_equal(p->client_err.code, WF_UNAUTHENTICATED);
}

static void say(struct wf_session *from, struct wf_session *to, const char *text)
{
    uint8_t got[64];
    size_t n;
    bool eof, done = true;
    struct wf_err err = {0};
    assert_int_equal(wf_session_write(from, (const uint8_t *)text, strlen(text), &err), WF_OK);
    carry(from, to, &done, &err, 7);
    assert_int_equal(wf_session_read(to, got, sizeof got, &n, &eof, &err), WF_OK);
    assert_int_equal(n, strlen(text));
    assert_memory_equal(got, text, n);
}

static int add_public(struct wf_tls *t, const char *name, const char *file)
{
    return wf_tls_add_public(t, name, testcert_file(&dir, file, ".pem"),
                             testcert_file(&dir, file, ".key"), NULL);
}

static void the_public_certificate_is_for_its_name_and_not_for_nodes(void **state)
{
    (void)state;
    struct wf_tls *t = testcert_load(&dir, "ca", "node", "prod");
    assert_int_equal(add_public(t, "page.example.org", "stranger"), WF_FAILED_PRECONDITION);
    assert_int_equal(add_public(t, "LocalHost", "stranger"), WF_OK);
    struct pair phone = new_pair_of(wf_tls_ref(t), "other-ca", "stranger", NULL, "h2", NULL);
    struct pair node = new_pair_of(t, "ca", "node2", "prod", "raft/1", NULL);
    shake(&phone, 100);
    shake(&node, 100);
    assert_true(phone.server_done && phone.client_done && node.server_done && node.client_done);
    assert_null(SSL_get0_peer_certificate(wf_session_ssl(phone.server)));     // none was asked for
    assert_int_equal(add_public(node.client_tls, "localhost", "old"), WF_OK); // it has expired
    free_pair(&phone);
    free_pair(&node);
}

static void speaks_both_ways_and_knows_the_peer(void **state)
{
    (void)state;
    static const size_t steps[] = {1, 100, 100000};
    for (size_t i = 0; i < 3; i++) {
        struct pair p = new_pair("node", "ca", "user", NULL, "h2", NULL);
        shake(&p, steps[i]);
        assert_true(p.server_done && p.client_done);
        assert_int_equal(wf_session_alpn(p.server), 1);
        assert_int_equal(wf_session_alpn(p.client), 0);
        assert_int_equal(wf_session_peer(p.server)->kind, WF_ID_USER);
        assert_string_equal(wf_session_peer(p.server)->name, "jo");
        assert_int_equal(wf_session_peer(p.client)->kind, WF_ID_NODE);
        say(p.client, p.server, "hello");
        say(p.server, p.client, "world");
        free_pair(&p);
    }
}

static void a_client_without_certificate_is_nobody(void **state)
{
    (void)state;
    struct pair p = new_pair("node", "ca", NULL, NULL, "http/1.1", NULL);
    shake(&p, 1000);
    assert_true(p.server_done && p.client_done);
    assert_int_equal(wf_session_peer(p.server)->kind, WF_ID_NONE);
    free_pair(&p);
}

// The server's reason, whom the audit may name for it, and what the client is told.
static void refused(const char *cert, const char *alpn, const char *reason, const char *named,
                    const char *told)
{
    struct pair p = new_pair("node", "ca", NULL, NULL, alpn, NULL);
    if (cert)
        use_anyway(p.client, cert);
    shake(&p, 1000);
    assert_false(p.server_done);
    assert_int_equal(p.server_err.code, WF_UNAUTHENTICATED);
    assert_string_equal(p.server_err.reason, reason);
    assert_string_equal(wf_session_refused(p.server)->name, named);
    read_refusal(&p);
    if (!strstr(p.client_err.msg, told))
        fail_msg("the client is told: %s", p.client_err.msg);
    free_pair(&p);
}

static void certificates_are_refused_in_words(void **state)
{
    (void)state;
    refused("old", "h2", "CERTIFICATE_EXPIRED", "jo",
            "refused our certificate: certificate expired");
    refused("stranger", "h2", "CERTIFICATE_UNKNOWN_CA", "", "not from the CA trusted there");
    refused("foreign", "h2", "CERTIFICATE_OTHER_CLUSTER", "", "not acceptable there");
    refused("nobody", "h2", "CERTIFICATE_OTHER_CLUSTER", "", "not acceptable there");
    refused("user", "raft/1", "CERTIFICATE_NOT_NODE", "jo", "not acceptable there");
    refused(NULL, "raft/1", "CERTIFICATE_REQUIRED", "", "asks for a certificate");
}

static struct wf_tls *load_with(struct wf_revoked *list)
{
    struct wf_tls_options o = {testcert_file(&dir, "ca", ".pem"),
                               testcert_file(&dir, "node", ".pem"),
                               testcert_file(&dir, "node", ".key"), "prod", list};
    struct wf_tls *t;
    assert_non_null(list);
    assert_int_equal(wf_tls_load(&t, &o, NULL), WF_OK);
    return t;
}

// Our own clock, by which the certificate is a minute ahead, has no say in it.
static void a_certificate_dated_ahead_of_the_clusters_time_is_refused(void **state)
{
    (void)state;
    struct wf_revoked *list = wf_revoked_new();
    struct wf_tls *t = load_with(list);
    wf_unix_ms minute = 60000, now = wf_clock_unix_ms();
    struct pair unknown = new_pair_of(wf_tls_ref(t), "ca", "early", NULL, "h2", NULL);
    shake(&unknown, 1000);
    assert_true(unknown.server_done && !wf_session_review(unknown.server));
    wf_revoked_set_time(list, now + minute);
    struct pair good = new_pair_of(wf_tls_ref(t), "ca", "early", NULL, "h2", NULL);
    shake(&good, 1000);
    assert_true(good.server_done);
    free_pair(&good);

    wf_revoked_set_time(list, now);
    wf_revoked_set_doubt(list, minute); // users gain nothing by it
    struct pair ahead = new_pair_of(t, "ca", "early", NULL, "h2", NULL);
    shake(&ahead, 1000);
    assert_false(ahead.server_done);
    assert_string_equal(ahead.server_err.reason, "CERTIFICATE_NOT_YET_VALID");
    assert_string_equal(wf_session_refused(ahead.server)->name, "jo");
    read_refusal(&ahead);
    assert_non_null(strstr(ahead.client_err.msg, "dated ahead"));
    free_pair(&ahead);
    assert_true(wf_session_review(unknown.server));
    free_pair(&unknown);
    wf_revoked_free(list);
}

static void a_revoked_certificate_is_refused_and_speaks_for_nobody(void **state)
{
    (void)state;
    struct wf_revoked *list = wf_revoked_new();
    struct wf_revoked_entry *all = calloc(1, sizeof *all);
    struct wf_tls *t = load_with(list);
    assert_non_null(all);
    struct pair open = new_pair_of(wf_tls_ref(t), "ca", "user", NULL, "h2", NULL);
    shake(&open, 1000);
    assert_true(open.server_done && !wf_session_review(open.server));

    *all = (struct wf_revoked_entry){.kind = WF_ID_USER, .name = "jo", .until = wf_clock_unix_ms()};
    wf_revoked_set(list, all, 1);
    assert_true(wf_session_review(open.server));
    assert_int_equal(wf_session_peer(open.server)->kind, WF_ID_REVOKED);
    free_pair(&open);
    struct pair late = new_pair_of(t, "ca", "user", NULL, "h2", NULL);
    shake(&late, 1000);
    assert_false(late.server_done);
    assert_string_equal(late.server_err.reason, "CERTIFICATE_REVOKED");
    assert_int_equal(wf_session_refused(late.server)->kind, WF_ID_USER);
    assert_string_equal(wf_session_refused(late.server)->name, "jo");
    read_refusal(&late);
    assert_non_null(strstr(late.client_err.msg, "certificate revoked"));
    free_pair(&late);
    wf_revoked_free(list);
}

static void the_server_is_checked_too(void **state)
{
    (void)state;
    struct wf_identity other = {.kind = WF_ID_NODE, .cluster = "prod", .name = "syd-1"},
                       same = {.kind = WF_ID_NODE, .cluster = "prod", .name = "fra-1"};
    struct pair p = new_pair("node", "other-ca", NULL, NULL, "h2", NULL);
    shake(&p, 1000);
    assert_false(p.client_done);
    assert_string_equal(p.client_err.reason, "CERTIFICATE_UNKNOWN_CA");
    assert_string_equal(p.server_err.reason, "CERTIFICATE_REFUSED");
    free_pair(&p);
    p = new_pair("node", "ca", "node2", "prod", "raft/1", &other);
    shake(&p, 1000);
    assert_false(p.client_done);
    assert_string_equal(p.client_err.reason, "CERTIFICATE_OTHER_NAME");
    free_pair(&p);
    p = new_pair("node", "ca", "node2", "prod", "raft/1", &same);
    shake(&p, 1000);
    assert_true(p.client_done && p.server_done);
    assert_string_equal(wf_session_peer(p.server)->name, "iad-1");
    free_pair(&p);
    // Any node of our cluster, and no other cluster's.
    p = new_pair("node", "ca", "node2", "prod", "h2", NULL);
    shake(&p, 1000);
    assert_true(p.client_done);
    free_pair(&p);
    p = new_pair("node", "ca", NULL, "stage", "h2", NULL);
    shake(&p, 1000);
    assert_string_equal(p.client_err.reason, "CERTIFICATE_OTHER_CLUSTER");
    free_pair(&p);
}

static void the_host_must_match_without_a_cluster(void **state)
{
    (void)state;
    static const struct {
        const char *host;
        bool fine;
    } hosts[] = {{"localhost", true},
                 {"127.0.0.1", true},
                 {"::1", true},
                 {"example.org", false},
                 {"127.0.0.2", false}};
    for (size_t i = 0; i < 5; i++) {
        struct pair p = new_pair("node", "ca", NULL, NULL, "h2", NULL);
        wf_session_free(p.client);
        p.client = wf_session_client(p.client_tls, "h2", hosts[i].host, NULL);
        shake(&p, 1000);
        assert_int_equal(p.client_done, hosts[i].fine);
        if (!hosts[i].fine)
            assert_string_equal(p.client_err.reason, "CERTIFICATE_OTHER_NAME");
        free_pair(&p);
    }
}

static void an_unknown_protocol_is_a_fatal_alert(void **state)
{
    (void)state;
    struct pair p = new_pair("node", "ca", NULL, NULL, "spdy/3", NULL);
    shake(&p, 1000);
    assert_false(p.server_done || p.client_done);
    assert_string_equal(p.client_err.reason, "NO_APPLICATION_PROTOCOL");
    free_pair(&p);
}

static void plain_http_is_told_so(void **state)
{
    (void)state;
    static const char request[] = "GET / HTTP/1.1\r\nHost: x\r\n\r\n";
    struct pair p = new_pair("node", "ca", NULL, NULL, "h2", NULL);
    bool done = false;
    wf_session_lend(p.server, (const uint8_t *)request, sizeof request - 1);
    assert_int_equal(wf_session_handshake(p.server, &done, &p.server_err), WF_UNAVAILABLE);
    assert_non_null(strstr(p.server_err.msg, "https://"));
    assert_int_equal(wf_session_keep(p.server), WF_OK);
    free_pair(&p);
}

// A second connection with the first one's ticket.
static struct pair resume(struct pair *first, const char *alpn)
{
    uint8_t byte;
    size_t n;
    bool eof;
    struct pair p = {0};
    assert_int_equal(wf_session_read(first->client, &byte, 1, &n, &eof, NULL), WF_OK); // tickets
    SSL_SESSION *ticket = SSL_get1_session(wf_session_ssl(first->client));
    p.server_tls = wf_tls_ref(first->server_tls);
    p.client_tls = wf_tls_ref(first->client_tls);
    p.server = wf_session_server(p.server_tls, alpns, 3);
    p.client = wf_session_client(p.client_tls, alpn, "localhost", NULL);
    assert_int_equal(SSL_set_session(wf_session_ssl(p.client), ticket), 1);
    SSL_SESSION_free(ticket);
    shake(&p, 1000);
    return p;
}

static void resumption_keeps_the_identity(void **state)
{
    (void)state;
    struct pair first = new_pair("node", "ca", "user", NULL, "h2", NULL);
    shake(&first, 1000);
    struct pair second = resume(&first, "h2");
    assert_true(second.server_done && second.client_done);
    assert_int_equal(SSL_session_reused(wf_session_ssl(second.server)), 1);
    assert_string_equal(wf_session_peer(second.server)->name, "jo");
    say(second.client, second.server, "again");
    free_pair(&second);
    // A user's ticket opens no node's door.
    second = resume(&first, "raft/1");
    assert_false(second.server_done && second.server_err.code == WF_OK);
    assert_int_equal(second.server_err.code, WF_UNAUTHENTICATED);
    free_pair(&second);
    free_pair(&first);
}

// Our own clock, by which it has an hour left, counts only as long as there is no better one.
static void a_certificate_ends_by_the_clusters_time(void **state)
{
    (void)state;
    struct wf_revoked *list = wf_revoked_new();
    struct wf_tls *t = load_with(list);
    wf_unix_ms two_hours = 7200000, now = wf_clock_unix_ms();
    struct pair open = new_pair_of(wf_tls_ref(t), "ca", "brief", NULL, "h2", NULL);
    shake(&open, 1000);
    assert_true(open.server_done && !wf_session_review(open.server));
    uint64_t version = wf_revoked_version(list);
    wf_revoked_set_time(list, now + two_hours);
    assert_true(wf_revoked_version(list) > version); // a better clock: all are looked at again
    wf_revoked_set_doubt(list, -two_hours);          // users gain nothing by it
    struct pair resumed = resume(&open, "h2");
    assert_string_equal(resumed.server_err.reason, "CERTIFICATE_EXPIRED");
    free_pair(&resumed);
    struct pair late = new_pair_of(wf_tls_ref(t), "ca", "brief", NULL, "h2", NULL);
    shake(&late, 1000);
    assert_string_equal(late.server_err.reason, "CERTIFICATE_EXPIRED");
    assert_string_equal(wf_session_refused(late.server)->name, "jo");
    free_pair(&late);
    assert_true(wf_session_review(open.server));
    free_pair(&open);

    version = wf_revoked_version(list);
    wf_revoked_set_time(list, now - two_hours);
    assert_int_equal(wf_revoked_version(list), version);
    struct pair good = new_pair_of(t, "ca", NULL, NULL, "h2", NULL);
    use_anyway(good.client, "old");
    shake(&good, 1000);
    assert_true(good.server_done);
    free_pair(&good);
    wf_revoked_free(list);
}

static void tls12_works_and_older_does_not(void **state)
{
    (void)state;
    struct pair p = new_pair("node", "ca", "user", NULL, "h2", NULL);
    SSL_set_max_proto_version(wf_session_ssl(p.client), TLS1_2_VERSION);
    shake(&p, 1000);
    assert_true(p.server_done && p.client_done);
    assert_string_equal(wf_session_peer(p.server)->name, "jo");
    free_pair(&p);
    p = new_pair("node", "ca", "user", NULL, "h2", NULL);
    SSL_set_min_proto_version(wf_session_ssl(p.client), TLS1_1_VERSION);
    SSL_set_max_proto_version(wf_session_ssl(p.client), TLS1_1_VERSION);
    shake(&p, 1000);
    assert_false(p.server_done || p.client_done);
    free_pair(&p);
}

static void few_split_greetings_are_waited_for(void **state)
{
    static const uint8_t announced[] = {22, 3, 1, 0, 4, 1, 1, 255, 255};
    struct wf_session *all[WF_SPLIT_HELLOS_MAX + 1];
    struct pair p = new_pair("node", "ca", NULL, "prod", "h2", NULL);
    bool done;
    uint8_t many[600];
    (void)state;
    for (size_t i = 0; i < sizeof many; i++)
        many[i] = (uint8_t) "\2h2"[i % 3];
    for (int round = 0; round < 2; round++) {
        for (int i = 0; i <= WF_SPLIT_HELLOS_MAX; i++) {
            all[i] = wf_session_server(p.server_tls, alpns, 3);
            wf_session_lend(all[i], announced, sizeof announced);
            assert_int_equal(wf_session_handshake(all[i], &done, NULL),
                             i < WF_SPLIT_HELLOS_MAX ? WF_OK : WF_RESOURCE_EXHAUSTED);
        }
        SSL_set_max_send_fragment(wf_session_ssl(p.client), 512);
        SSL_set_alpn_protos(wf_session_ssl(p.client), many, sizeof many);
        shake(&p, 1); // two records that announce little, in many packets
        assert_true(p.server_done);
        for (int i = 0; i <= WF_SPLIT_HELLOS_MAX; i++)
            wf_session_free(all[i]);
    }
    free_pair(&p);
}

static void a_renegotiation_ends_it(void **state)
{
    (void)state;
    struct pair p = new_pair("node", "ca", NULL, "prod", "h2", NULL);
    SSL *ssl = wf_session_ssl(p.client);
    uint8_t byte;
    size_t n;
    bool eof;
    SSL_set_max_proto_version(ssl, TLS1_2_VERSION);
    SSL_clear_options(ssl, SSL_OP_NO_RENEGOTIATION);
    shake(&p, 4096);
    assert_int_equal(SSL_renegotiate(ssl), 1);
    assert_int_equal(SSL_do_handshake(ssl), -1);
    carry(p.client, p.server, &p.server_done, &p.server_err, 4096);
    assert_int_equal(wf_session_read(p.server, &byte, 1, &n, &eof, &p.server_err),
                     WF_FAILED_PRECONDITION);
    free_pair(&p);
}

// Returns the result of reading a byte that comes behind so many key updates.
static int read_behind_updates(struct wf_session *from, struct wf_session *to, int updates)
{
    struct wf_err err = {0};
    uint8_t byte = 1;
    size_t n;
    bool eof, done = true;
    while (updates-- > 0) {
        assert_int_equal(SSL_key_update(wf_session_ssl(from), SSL_KEY_UPDATE_NOT_REQUESTED), 1);
        assert_int_equal(SSL_do_handshake(wf_session_ssl(from)), 1);
    }
    assert_int_equal(wf_session_write(from, &byte, 1, &err), WF_OK);
    carry(from, to, &done, &err, 4096);
    int rc = wf_session_read(to, &byte, 1, &n, &eof, &err);
    assert_int_equal(n, rc == WF_OK);
    return rc;
}

static void a_flood_of_key_updates_ends_it(void **state)
{
    (void)state;
    for (int side = 0; side < 2; side++) {
        struct pair p = new_pair("node", "ca", NULL, "prod", "h2", NULL);
        struct wf_session *from = side ? p.server : p.client, *to = side ? p.client : p.server;
        shake(&p, 4096);
        assert_int_equal(read_behind_updates(from, to, 8), WF_OK);
        assert_int_equal(read_behind_updates(from, to, 100), WF_RESOURCE_EXHAUSTED);
        free_pair(&p);
    }
}

// OpenSSL skips any number of HelloRequests. The alert behind them must not be reached.
static void a_servers_endless_handshake_ends(void **state)
{
    static const uint8_t request[] = {22, 3, 3, 0, 4, 0, 0, 0, 0},
                         alert[] = {21, 3, 3, 0, 2, 2, 40};
    (void)state;
    for (size_t step = 1000; step <= 1000000; step *= 1000) {
        struct pair p = new_pair("node", "ca", "node2", "prod", "raft/1", NULL);
        struct wf_buf *said = wf_session_output(p.server);
        while (said->len < 4 * WF_HANDSHAKE_BYTES)
            assert_int_equal(wf_buf_append(said, request, sizeof request), WF_OK);
        assert_int_equal(wf_buf_append(said, alert, sizeof alert), WF_OK);
        carry(p.server, p.client, &p.client_done, &p.client_err, step);
        assert_int_equal(p.client_err.code, WF_RESOURCE_EXHAUSTED);
        free_pair(&p);
    }
}

static void a_clients_further_certificates_are_not_kept(void **state)
{
    (void)state;
    struct pair p = new_pair("node", "ca", "user", "prod", "h2", NULL);
    SSL *client = wf_session_ssl(p.client), *server = wf_session_ssl(p.server);
    assert_int_equal(SSL_add1_chain_cert(client, SSL_get_certificate(server)), 1);
    shake(&p, 4096);
    assert_string_equal(wf_session_peer(p.server)->name, "jo");
    assert_int_equal(sk_X509_num(SSL_get_peer_cert_chain(server)), 0);
    free_pair(&p);
}

static void a_long_chain_is_refused(void **state)
{
    (void)state;
    for (int round = 0; round < 4; round++) {
        int n = WF_CHAIN_MAX + round % 2;
        struct pair p = new_pair("node", "ca", "node2", "prod", "h2", NULL);
        if (round >= 2) {
            wf_session_free(p.server);
            wf_session_free(p.client);
            p.server = wf_session_datagram_server(p.server_tls, alpns, 3);
            p.client =
                wf_session_datagram_client(p.client_tls, "h2", wf_tls_identity(p.server_tls));
        }
        SSL *client = wf_session_ssl(p.client);
        for (int i = 1; i < n; i++)
            assert_int_equal(SSL_add1_chain_cert(client, SSL_get_certificate(client)), 1);
        shake(&p, 16384);
        assert_int_equal(p.server_done, n == WF_CHAIN_MAX);
        free_pair(&p);
    }
}

static void goodbye_is_told_from_a_cut(void **state)
{
    (void)state;
    struct pair p = new_pair("node", "ca", NULL, NULL, "h2", NULL);
    uint8_t byte;
    size_t n;
    bool eof, done = true;
    struct wf_err err = {0};
    shake(&p, 1000);
    assert_int_equal(wf_session_read(p.server, &byte, 1, &n, &eof, &err), WF_OK);
    assert_false(eof);
    wf_session_shutdown(p.client);
    carry(p.client, p.server, &done, &err, 1000);
    assert_int_equal(wf_session_read(p.server, &byte, 1, &n, &eof, &err), WF_OK);
    assert_true(eof);
    free_pair(&p);
}

static void spoiled_bytes_end_it(void **state)
{
    (void)state;
    struct pair p = new_pair("node", "ca", NULL, NULL, "h2", NULL);
    uint8_t byte;
    size_t n;
    bool eof, done = true;
    shake(&p, 1000);
    assert_int_equal(wf_session_write(p.client, (const uint8_t *)"abc", 3, NULL), WF_OK);
    struct wf_buf *out = wf_session_output(p.client);
    out->data[out->len - 1] ^= 1;
    carry(p.client, p.server, &done, &p.server_err, 1000);
    assert_int_not_equal(wf_session_read(p.server, &byte, 1, &n, &eof, &p.server_err), WF_OK);
    assert_true(wf_session_output(p.server)->len > 0); // the alert
    free_pair(&p);
}

// The client's greeting is read at once; nothing is answered until the server has time for it.
static void a_greeting_waits_for_its_turn(void **state)
{
    static const struct {
        const char *cert, *alpn;
        enum wf_greeting who;
    } all[] = {{"node2", "raft/1", WF_GREETING_NODE}, {"user", "h2", WF_GREETING_CLIENT}};
    (void)state;
    for (size_t i = 0; i < 2; i++) {
        struct pair p = new_pair("node", "ca", all[i].cert, "prod", all[i].alpn, NULL);
        wf_session_hold(p.server);
        (void)wf_session_handshake(p.client, &p.client_done, &p.client_err);
        assert_int_equal(wf_session_greeting(p.server), WF_GREETING_NONE);
        carry(p.client, p.server, &p.server_done, &p.server_err, 100);
        assert_int_equal(wf_session_greeting(p.server), all[i].who);
        assert_int_equal(wf_session_output(p.server)->len, 0);
        wf_session_go_on(p.server);
        assert_int_equal(wf_session_greeting(p.server), WF_GREETING_NONE);
        assert_int_equal(wf_session_handshake(p.server, &p.server_done, &p.server_err), WF_OK);
        assert_true(wf_session_output(p.server)->len > 0);
        carry(p.server, p.client, &p.client_done, &p.client_err, 100);
        shake(&p, 100);
        assert_true(p.server_done && p.client_done);
        free_pair(&p);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_public_certificate_is_for_its_name_and_not_for_nodes),
        cmocka_unit_test(speaks_both_ways_and_knows_the_peer),
        cmocka_unit_test(a_client_without_certificate_is_nobody),
        cmocka_unit_test(certificates_are_refused_in_words),
        cmocka_unit_test(a_certificate_dated_ahead_of_the_clusters_time_is_refused),
        cmocka_unit_test(a_revoked_certificate_is_refused_and_speaks_for_nobody),
        cmocka_unit_test(the_server_is_checked_too),
        cmocka_unit_test(the_host_must_match_without_a_cluster),
        cmocka_unit_test(an_unknown_protocol_is_a_fatal_alert),
        cmocka_unit_test(plain_http_is_told_so),
        cmocka_unit_test(resumption_keeps_the_identity),
        cmocka_unit_test(a_certificate_ends_by_the_clusters_time),
        cmocka_unit_test(tls12_works_and_older_does_not),
        cmocka_unit_test(few_split_greetings_are_waited_for),
        cmocka_unit_test(a_renegotiation_ends_it),
        cmocka_unit_test(a_long_chain_is_refused),
        cmocka_unit_test(a_flood_of_key_updates_ends_it),
        cmocka_unit_test(a_servers_endless_handshake_ends),
        cmocka_unit_test(a_clients_further_certificates_are_not_kept),
        cmocka_unit_test(goodbye_is_told_from_a_cut),
        cmocka_unit_test(spoiled_bytes_end_it),
        cmocka_unit_test(a_greeting_waits_for_its_turn),
    };
    return cmocka_run_group_tests(tests, make_certificates, remove_certificates);
}
