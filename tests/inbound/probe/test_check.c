// SPDX-License-Identifier: Apache-2.0
// Checks against the servers of targets.py, in a network of their own with its own name server.
#include <dirent.h>
#include <dlfcn.h>
#include <errno.h>
#include <pthread.h>
#include <sched.h>
#include <stdio.h>
#include <string.h>
#include <uv.h>

#include "base/limits/probes.h"
#include "check.h"
#include "inbound/probe/check.h"
#include "testcert.h"

#define WEB             "http://127.0.0.1"
#define SOON            .timeout_ms = 300 // for what never answers
#define DNS(class, ...) IS(class, DNS, __VA_ARGS__, .server = "127.0.0.1")
#define IS(class, of, ...)                                                                         \
    is(__LINE__, WF_CHECK_##class,                                                                 \
       (struct wf_check_spec){.kind = WF_CHECK_##of, .target = __VA_ARGS__})

static uv_loop_t loop;
static struct wf_checker *checker;
static struct wf_check_result last;
static struct testcert_dir certs;
static unsigned ended;
static bool no_threads;

__attribute__((visibility("default"))) int pthread_create(pthread_t *t, const pthread_attr_t *a,
                                                          void *(*run)(void *), void *arg)
{
    typeof(pthread_create) *real;
    *(void **)&real = dlsym(RTLD_NEXT, "pthread_create");
    return no_threads ? EAGAIN : real(t, a, run, arg);
}

static void on_done(void *ctx, const struct wf_check_result *r)
{
    (void)ctx;
    last = *r;
    ended++;
}

// On a busy machine a short time-out may end an earlier step, so longer ones follow.
static void is(int line, enum wf_check_class class, struct wf_check_spec spec)
{
    enum { PATIENCE_MS = 20000 };
    spec.timeout_ms = spec.timeout_ms ? spec.timeout_ms : PATIENCE_MS;
    do {
        ended = 0;
        assert_non_null(wf_check_start(checker, &spec, on_done, NULL));
        assert_int_equal(ended, 0);
        while (ended == 0)
            uv_run(&loop, UV_RUN_ONCE);
        assert_int_equal(ended, 1);
    } while (last.error != class && (spec.timeout_ms *= 4) < PATIENCE_MS);
    if (last.error != class)
        fail_msg("line %d: %s: %s", line, wf_check_class_name(last.error), last.detail);
    assert_null(strstr(last.detail, "secret"));
}

static void http_judges_status_and_body(void **state)
{
    (void)state;
    IS(OK, HTTP, WEB, .expect = "GET / ");
    assert_true(last.resolved_us && last.resolved_us <= last.connected_us &&
                last.connected_us <= last.total_us && !last.secured_us);
    IS(STATUS, HTTP, WEB "/status/503");
    assert_string_equal(last.detail, "HTTP status 503");
    IS(OK, HTTP, WEB "/status/401", .statuses = (uint32_t[]){2, 401}, .n_statuses = 2);
    IS(STATUS, HTTP, WEB, .statuses = (uint32_t[]){3}, .n_statuses = 1);
    IS(MISMATCH, HTTP, WEB, .expect = "my secret");
    IS(OK, HTTP, WEB, .method = "HEAD");
    IS(OK, HTTP, WEB, .method = "PUT", .send = "hi", .headers = (const char *[]){"X-A: b"},
       .n_headers = 1, .pattern = "(?i)^put.*x-a: b.*hi$");
    IS(MISMATCH, HTTP, WEB, .pattern = "PUT|POST");
    IS(OK, HTTP, WEB "/long", .pattern = "well \\d+");
    IS(OK, HTTP, WEB "/long", .expect = "the end");
    IS(MISMATCH, HTTP, WEB "/long", .expect = "the ending");
    IS(STATUS, HTTP, WEB "/to//");
    IS(OK, HTTP, WEB "/to/https://localhost/", .redirects = 1);
    IS(REFUSED, HTTP, WEB ":1");
    IS(UNREACHABLE, HTTP, "http://192.0.2.1");
}

static void compressed_and_encoded_bodies_are_searched(void **state)
{
    (void)state;
    IS(OK, HTTP, WEB "/encoded/gzip", .expect = "Accept-Encoding: gzip\r\n",
       .headers = (const char *[]){"Accept-Encoding: gzip"}, .n_headers = 1);
    IS(OK, HTTP, WEB "/encoded/deflate", .pattern = "^GET /encoded");
    IS(OK, HTTP, WEB "/encoded/UTF-8", .expect = "GET /encoded");
    IS(MISMATCH, HTTP, WEB "/encoded/gzip", .expect = "Accept-Encoding");
    IS(TOO_LARGE, HTTP, WEB "/expands", .expect = "x");
    IS(OK, HTTP, WEB "/cyrillic", .expect = "работает");
    IS(MISMATCH, HTTP, WEB, .method = "HEAD", .expect = "HEAD");
}

static void long_answers_are_searched_to_the_end(void **state)
{
    (void)state;
    IS(OK, HTTP, WEB "/until-close", .pattern = "the end$");
    IS(OK, HTTP, "https://localhost/until-close", .expect = "the end");
    IS(OK, TCP, "127.0.0.1:80", .send = "GET /long HTTP/1.0\r\n\r\n", .expect = "the end");
}

static void cookies_last_for_the_redirects_of_one_check(void **state)
{
    const char *own[] = {"Cookie: a=b=c; d=e"}, *unusual[] = {"Cookie: just text"};
    (void)state;
    IS(OK, HTTP, WEB "/cookie//", .redirects = 1, .expect = "Cookie: seen=1\r\n");
    IS(MISMATCH, HTTP, WEB, .redirects = 1, .expect = "Cookie");
    IS(OK, HTTP, "https://localhost/cookie//", .redirects = 1, .headers = own, .n_headers = 1,
       .pattern = "Cookie:( (seen=1|a=b=c|d=e);?){3}");
    IS(OK, HTTP, WEB ":80/cookie//", .redirects = 1, .headers = own, .n_headers = 1,
       .expect = "d=e");
    IS(OK, HTTP, WEB "/cookie//", .redirects = 1, .headers = unusual, .n_headers = 1,
       .expect = *unusual);
    IS(MISMATCH, HTTP, WEB "/cookie/http://four.test/", .redirects = 1, .headers = own,
       .n_headers = 1, .expect = "Cookie");
}

static void a_server_may_renegotiate_tls(void **state)
{
    (void)state;
    IS(OK, HTTP, "https://localhost:445/0", .expect = "renegotiated");
    IS(OK, HTTP, "https://localhost:445/200000", .expect = "renegotiated");
}

static void families_are_apart(void **state)
{
    (void)state;
    IS(OK, HTTP, "http://both.test", .family = 4, .expect = "from 127.");
    IS(OK, HTTP, "http://both.test", .family = 6, .expect = "from ::1");
    IS(OK, TCP, "both.test:25");
    IS(REFUSED, TCP, "both.test:25", .family = 6);
    IS(NAME, HTTP, "http://four.test", .family = 6);
    IS(NAME, HTTP, WEB, .family = 6);
    IS(LOCAL, HTTP, "http://[2001:db8::1]");
}

static void liars_get_their_classes(void **state)
{
    (void)state;
    IS(TOO_LARGE, HTTP, WEB "/endless-body", .expect = "x");
    IS(TOO_LARGE, HTTP, WEB "/endless-headers");
    IS(TOO_LARGE, HTTP, WEB "/endless-header");
    IS(TOO_LARGE, HTTP, WEB "/endless-continue");
    IS(TOO_LARGE, HTTP, WEB "/endless-redirect", .redirects = 1);
    IS(TOO_LARGE, HTTP, WEB "/endless-chunk-line");
    IS(TOO_LARGE, HTTP, "https://localhost/endless-body");
    IS(TLS_HANDSHAKE, TLS, "localhost:12");
    IS(TOO_LARGE, GRPC, "localhost:13");
    IS(TIMEOUT, HTTP, WEB "/drip", SOON);
    IS(REDIRECTS, HTTP, WEB "/loop", .redirects = 5);
    IS(CLOSED, HTTP, WEB "/cut");
    IS(PROTOCOL, HTTP, WEB ":25");
    IS(TIMEOUT, HTTP, WEB ":9", SOON);
    IS(TLS_TIMEOUT, HTTP, "https://127.0.0.1:9", SOON);
    IS(CONNECT_TIMEOUT, HTTP, WEB ":10", SOON);
}

static void a_name_is_looked_up_and_judged_each_time(void **state)
{
    (void)state;
    IS(OK, HTTP, "http://flip.test", .family = 4);
    IS(FORBIDDEN, HTTP, "http://flip.test", .family = 4);
    IS(REFUSED, HTTP, "http://flip.test", .family = 4);
    IS(NAME, HTTP, "http://none.test");
}

static void a_node_without_threads_blames_no_target(void **state)
{
    (void)state;
    no_threads = true;
    IS(LOCAL, HTTP, "http://four.test");
}

static int allow_threads(void **state)
{
    (void)state;
    no_threads = false;
    return 0;
}

// The thread of a look-up cannot be stopped, neither by a time-out nor by wf_check_cancel().
static void a_look_up_keeps_its_place_until_it_ends(void **state)
{
    struct wf_check_spec s = {.target = "http://silent.test", .maker = "mal", .timeout_ms = 600000};
    struct wf_check *cancelled = wf_check_start(checker, &s, on_done, NULL);
    unsigned n = 0;
    (void)state;
    IS(NAME, HTTP, "http://silent.test", .maker = "ada", SOON);
    wf_check_cancel(cancelled);
    IS(TIMEOUT, HTTP, WEB ":9", SOON);
    assert_int_equal(wf_checker_lookups(checker, "mal"), 1);
    assert_int_equal(wf_checker_lookups(checker, "ada"), 1);

    struct wf_check *all[WF_CHECKS_MAX];
    while (n < WF_CHECKS_MAX && (all[n] = wf_check_start(checker, &s, on_done, NULL)))
        n++;
    assert_int_equal(n, WF_CHECKS_MAX - 2);
    while (n > 0)
        wf_check_cancel(all[--n]);
    IS(OK, HTTP, "http://four.test"); // now the name server answers all
    uv_run(&loop, UV_RUN_DEFAULT);
    assert_int_equal(wf_checker_lookups(checker, NULL), 0);
    assert_int_equal(ended, 1);
}

// A server does listen on the metadata address, and the environment names a proxy.
static void metadata_and_files_stay_closed(void **state)
{
    (void)state;
    IS(FORBIDDEN, HTTP, "http://169.254.169.254");
    IS(FORBIDDEN, HTTP, "http://2852039166");
    IS(FORBIDDEN, HTTP, "http://[::ffff:a9fe:a9fe]");
    IS(FORBIDDEN, HTTP, WEB, .address = "169.254.169.254");
    IS(FORBIDDEN, HTTP, WEB "/to/http://169.254.169.254/", .redirects = 1);
    IS(FORBIDDEN, HTTP, WEB "/to/file:///etc/passwd", .redirects = 1);
    IS(FORBIDDEN, HTTP, WEB "/to/ftp://127.0.0.1:25/", .redirects = 1);
    IS(FORBIDDEN, TCP, "169.254.169.254:80");
    IS(FORBIDDEN, DNS, "four.test", .server = "169.254.169.254");
    IS(OK, DNS, "four.test", .address = "169.254.169.254"); // which does not count
    IS(INVALID, HTTP, "file:///etc/passwd");
    IS(INVALID, HTTP, "http://a b");
    IS(INVALID, TCP, "a@127.0.0.1:80");
    IS(INVALID, HTTP, WEB, .method = "GET / HTTP/1.1\r\n");
    IS(INVALID, HTTP, WEB, .headers = (const char *[]){"A: b\r\nC: d"}, .n_headers = 1);
}

static void tcp_sends_and_expects(void **state)
{
    (void)state;
    IS(OK, TCP, "127.0.0.1:9");
    IS(OK, TCP, "127.0.0.1:25", .expect = "220 ");
    IS(OK, TCP, "localhost:443", .tls = true, .send = "GET /long HTTP/1.0\r\n\r\n",
       .expect = "well 7");
    IS(MISMATCH, TCP, "127.0.0.1:25", .send = "QUIT\r\n", .expect = "250");
    IS(MISMATCH, TCP, "127.0.0.1:25", .expect = "250", SOON);
    IS(TIMEOUT, TCP, "127.0.0.1:9", .expect = "220", SOON);
    IS(CLOSED, TCP, "127.0.0.1:11", .expect = "220");
    IS(TOO_LARGE, TCP, "127.0.0.1:80", .send = "GET /endless-body HTTP/1.0\r\n\r\n",
       .expect = "220");
}

static void tls_judges_chain_name_and_time(void **state)
{
    char other[4096] = "";
    FILE *f = fopen(testcert_file(&certs, "other", ".pem"), "r");
    (void)state;
    assert_true(f && fread(other, 1, sizeof other - 1, f) > 0 && fclose(f) == 0);
    IS(OK, TLS, "localhost:443");
    assert_true(last.connected_us && last.connected_us < last.secured_us);
    wf_unix_ms end = last.not_after;
    assert_in_range(end - wf_clock_unix_ms(), 1, 3600 * 1000);
    IS(CERT_EXPIRING, TLS, "localhost:443", .min_days_left = 1);
    IS(CERT_EXPIRED, TLS, "localhost:443", .now = end + 2000);
    IS(CERT_EXPIRED, TLS, "localhost:443", .now = 1000);
    IS(CERT_NAME, TLS, "four.test:443");
    IS(CERT_NAME, HTTP, "https://none.test", .address = "127.0.0.1");
    IS(CERT_CHAIN, TLS, "localhost:444");
    IS(CERT_CHAIN, TLS, "localhost:443", .ca = other);
    IS(OK, TLS, "four.test:444", .insecure = true, .min_days_left = 10000);
    IS(OK, TLS, "localhost:444", .ca = other);
    IS(CERT_EXPIRING, TLS, "localhost:444", .ca = other, .min_days_left = 10000); // its CA is
    IS(INVALID, TLS, "localhost:443", .ca = "/etc/passwd");
    const char *relative_crl = "-----BEGIN CERTIFICATE-----\n"
                               "MIIAkzCCAIWgAwIBAgIBATAFBgMrZXAwCTEHMAUGAVUMADAeFw0yNjAxMDEwMDAw\n"
                               "MDBaFw0yNjAxMDEwMDAwMDBaMAAwMjAQBgcqhkjOPQIBBgUrgQQAIQMeAAK3Dgy9\n"
                               "a7S/fzITkLlKA8HTVsIRIjQygNYRXB0hoxMwETAPBgNVHR8ECDAGMASgAqEAMAUG\n"
                               "AytlcAMBAA==\n"
                               "-----END CERTIFICATE-----\n";
    IS(INVALID, TLS, "localhost:443", .ca = relative_crl);
    IS(TLS_HANDSHAKE, TLS, "localhost:25");
}

static void grpc_asks_the_health_service(void **state)
{
    (void)state;
    IS(OK, GRPC, "127.0.0.1:5000");
    IS(OK, GRPC, "localhost:5001", .tls = true);
    IS(NOT_SERVING, GRPC, "127.0.0.1:5000", .service = "ill");
    IS(STATUS, GRPC, "127.0.0.1:5000", .service = "none");
    assert_int_equal(last.status, 5);
    IS(PROTOCOL, GRPC, "127.0.0.1:5000", .service = "garbled");
    IS(TOO_LARGE, GRPC, "127.0.0.1:5000", .service = "endless");
    IS(STATUS, GRPC, "127.0.0.1:5000", .service = "fails-later");
    IS(PROTOCOL, GRPC, "localhost:443", .tls = true);
    IS(TIMEOUT, GRPC, "127.0.0.1:9", SOON);
}

static void dns_compares_records(void **state)
{
    (void)state;
    DNS(OK, "four.test", .expect = "127.0.0.1");
    DNS(MISMATCH, "four.test", .expect = "127.0.0.2");
    DNS(MISMATCH, "four.test", .record = "AAAA");
    DNS(OK, "both.test", .record = "AAAA", .expect = "0::1");
    DNS(OK, "both.test", .record = "MX", .expect = "Mail.both.test.");
    DNS(OK, "both.test", .record = "SOA", .expect = "2026");
    DNS(OK, "long.test", .record = "TXT", .expect = "over tcp");
    DNS(MISMATCH, "long.test", .record = "TXT", .expect = "over");
    DNS(STATUS, "none.test");
    DNS(PROTOCOL, "forged.test");
    DNS(TIMEOUT, "silent.test", SOON);
    DNS(INVALID, "four.test", .record = "AXFR");
    IS(REFUSED, DNS, "four.test", .server = "[::1]:54");
}

static void icmp_needs_no_privilege_but_its_group(void **state)
{
    (void)state;
    IS(LOCAL, ICMP, "127.0.0.1");
    assert_int_equal(system("echo 0 0 >/proc/sys/net/ipv4/ping_group_range"), 0);
    IS(OK, ICMP, "four.test");
    IS(OK, ICMP, "::1");
    IS(UNREACHABLE, ICMP, "192.0.2.1");
    assert_int_equal(system("echo 1 >/proc/sys/net/ipv4/icmp_echo_ignore_all"), 0);
    IS(TIMEOUT, ICMP, "127.0.0.1", SOON);
}

static int open_files(void)
{
    DIR *d = opendir("/proc/self/fd");
    int n = 0;
    while (readdir(d))
        n++;
    closedir(d);
    return n;
}

static void checks_are_bounded_and_leave_no_socket(void **state)
{
    struct wf_check_spec s = {
        .kind = WF_CHECK_TCP, .target = "127.0.0.1:9", .expect = "x", .timeout_ms = 600000};
    struct wf_check *all[WF_CHECKS_MAX];
    int before = open_files();
    (void)state;
    IS(OK, HTTP, WEB);
    for (int i = 0; i < WF_CHECKS_MAX; i++) {
        uv_run(&loop, UV_RUN_NOWAIT);
        assert_non_null(all[i] = wf_check_start(checker, &s, on_done, NULL));
    }
    assert_null(wf_check_start(checker, &s, on_done, NULL));
    for (int i = 0; i < WF_CHECKS_MAX; i++)
        wf_check_cancel(all[i]);
    IS(OK, TLS, "localhost:443");
    assert_true(open_files() <= before);
    assert_non_null(wf_check_start(checker, &s, on_done, NULL)); // for wf_checker_close()
}

static void needs_namespaces(void **state)
{
    (void)state;
    not_allowed_here("a network namespace");
}

int main(void)
{
    const struct CMUnitTest refused[] = {cmocka_unit_test(needs_namespaces)};
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_name_is_looked_up_and_judged_each_time),
        cmocka_unit_test_teardown(a_node_without_threads_blames_no_target, allow_threads),
        cmocka_unit_test(a_look_up_keeps_its_place_until_it_ends),
        cmocka_unit_test(http_judges_status_and_body),
        cmocka_unit_test(compressed_and_encoded_bodies_are_searched),
        cmocka_unit_test(long_answers_are_searched_to_the_end),
        cmocka_unit_test(cookies_last_for_the_redirects_of_one_check),
        cmocka_unit_test(a_server_may_renegotiate_tls),
        cmocka_unit_test(families_are_apart),
        cmocka_unit_test(liars_get_their_classes),
        cmocka_unit_test(metadata_and_files_stay_closed),
        cmocka_unit_test(tcp_sends_and_expects),
        cmocka_unit_test(tls_judges_chain_name_and_time),
        cmocka_unit_test(grpc_asks_the_health_service),
        cmocka_unit_test(dns_compares_records),
        cmocka_unit_test(icmp_needs_no_privilege_but_its_group),
        cmocka_unit_test(checks_are_bounded_and_leave_no_socket),
    };
    char command[1024], ca[128];
    if (unshare(CLONE_NEWNET | CLONE_NEWNS) != 0)
        return cmocka_run_group_tests(refused, NULL, NULL);
    signal(SIGPIPE, SIG_IGN);
    certs = testcert_new();
    testcert_ca(&certs, "ca");
    testcert_ca(&certs, "other");
    testcert_leaf(&certs, "ca", "good", NULL, -60, 3600);
    testcert_leaf(&certs, "other", "strange", NULL, -60, 20000L * 86400);
    snprintf(ca, sizeof ca, "%s/ca.pem", certs.path);
    snprintf(command, sizeof command,
             "cd %s && printf 'nameserver 127.0.0.1\\noptions timeout:30\\n' >resolv.conf && mount "
             "--make-rprivate / && "
             "mount --bind resolv.conf /etc/resolv.conf && ip link set lo up && ip address add "
             "169.254.169.254 dev lo && exec /usr/bin/python3 '%s'",
             certs.path, WF_TARGETS);
    FILE *targets = popen(command, "re");
    if (!targets || fgetc(targets) == EOF)
        return 1;
    setenv("http_proxy", WEB, 1);
    uv_loop_init(&loop);
    checker = wf_checker_new(&loop, &(struct wf_checker_options){.ca = ca, .loopback = true});
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    wf_checker_close(checker);
    uv_run(&loop, UV_RUN_DEFAULT);
    pclose(targets);
    testcert_remove(&certs);
    return failed || uv_loop_close(&loop) != 0;
}
