// SPDX-License-Identifier: Apache-2.0
// Whose signed words count, and that nothing in them can be changed.
#include "net/tls/signed.h"

#include "check.h"
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "testcert.h"
#include "net/tls/revoked.h"

static struct testcert_dir dir;
static struct wf_tls *reader;
static struct wf_revoked *revoked;

static int make_certificates(void **state)
{
    (void)state;
    dir = testcert_new();
    testcert_ca(&dir, "ca");
    testcert_ca(&dir, "other-ca");
    testcert_leaf(&dir, "ca", "fra", "spiffe://prod/node/fra-1", -3600, 86400);
    testcert_leaf(&dir, "ca", "iad", "spiffe://prod/node/iad-1", -3600, 86400);
    testcert_leaf(&dir, "ca", "user", "spiffe://prod/user/fra-1", -3600, 86400);
    testcert_leaf(&dir, "ca", "test", "spiffe://test/node/fra-1", -3600, 86400);
    testcert_leaf(&dir, "other-ca", "stranger", "spiffe://prod/node/fra-1", -3600, 86400);
    revoked = wf_revoked_new();
    const struct wf_tls_options o = {.ca_file = testcert_file(&dir, "ca", ".pem"),
                                     .cert_file = testcert_file(&dir, "iad", ".pem"),
                                     .key_file = testcert_file(&dir, "iad", ".key"),
                                     .cluster = "prod",
                                     .revoked = revoked};
    assert_int_equal(wf_tls_load(&reader, &o, NULL), WF_OK);
    return 0;
}

static int remove_certificates(void **state)
{
    (void)state;
    wf_tls_unref(reader);
    wf_revoked_free(revoked);
    testcert_remove(&dir);
    return 0;
}

static void sign(const char *ca, const char *signer, struct wf_buf *out)
{
    struct wf_tls *t = testcert_load(&dir, ca, signer, NULL);
    wf_buf_init(out, WF_SIGNED_MAX);
    assert_int_equal(wf_signed_make(t, (const uint8_t *)"I go on", 7, out, NULL), WF_OK);
    wf_tls_unref(t);
}

static int read_back(const uint8_t *data, size_t len, struct wf_err *err)
{
    const uint8_t *words;
    size_t n;
    struct wf_identity by;
    int rc = wf_signed_read(reader, data, len, &words, &n, &by, err);
    if (rc == WF_OK) {
        assert_int_equal(n, 7);
        assert_memory_equal(words, "I go on", 7);
        assert_string_equal(by.name, "fra-1");
    }
    return rc;
}

static void refuses(const char *ca, const char *signer, const char *why)
{
    struct wf_buf b;
    struct wf_err err = {0};
    sign(ca, signer, &b);
    assert_int_equal(read_back(b.data, b.len, &err), WF_PERMISSION_DENIED);
    if (!strstr(err.msg, why))
        fail_msg("expected '%s' in: %s", why, err.msg);
    wf_buf_free(&b);
}

static void a_nodes_words_count_if_its_certificate_is_the_cluster_s(void **state)
{
    struct wf_buf b;
    (void)state;
    sign("ca", "fra", &b);
    assert_int_equal(read_back(b.data, b.len, NULL), WF_OK);
    wf_buf_free(&b);
    refuses("other-ca", "stranger", "is not valid");
    refuses("ca", "user", "no node's of this cluster");
    refuses("ca", "test", "no node's of this cluster");
}

static void an_expired_certificate_signs_nothing(void **state)
{
    struct wf_tls *t = NULL;
    struct wf_err err = {0};
    struct wf_buf b;
    (void)state;
    for (long s = 1; !t; s *= 2) { // as long as it takes to load it
        testcert_leaf(&dir, "ca", "old", "spiffe://prod/node/fra-1", -3600, s);
        const struct wf_tls_options o = {.ca_file = testcert_file(&dir, "ca", ".pem"),
                                         .cert_file = testcert_file(&dir, "old", ".pem"),
                                         .key_file = testcert_file(&dir, "old", ".key"),
                                         .cluster = "prod"};
        (void)wf_tls_load(&t, &o, NULL);
    }
    wf_buf_init(&b, WF_SIGNED_MAX);
    assert_int_equal(wf_signed_make(t, (const uint8_t *)"I go on", 7, &b, NULL), WF_OK);
    assert_int_equal(wf_tls_end(t, wf_tls_expires(t) - 1800000).nearness, WF_ENDS_LATER);
    assert_int_equal(wf_tls_end(t, wf_tls_expires(t) - 600000).nearness, WF_ENDS_SOON);
    assert_int_equal(wf_tls_end(t, wf_tls_expires(t) + 1).nearness, WF_ENDS_NOW);
    while (wf_clock_unix_ms() <= wf_tls_expires(t))
        usleep(10000);
    assert_int_equal(read_back(b.data, b.len, &err), WF_UNAUTHENTICATED);
    assert_string_equal(err.reason, "CERTIFICATE_EXPIRED");
    const uint8_t *words;
    size_t len;
    struct wf_identity by;
    wf_tls_take_expired_signers(t, true);
    assert_int_equal(wf_signed_read(t, b.data, b.len, &words, &len, &by, &err), WF_OK);
    b.data[4] ^= 1;
    assert_int_equal(wf_signed_read(t, b.data, b.len, &words, &len, &by, &err),
                     WF_PERMISSION_DENIED);
    wf_tls_unref(t);
    wf_buf_free(&b);
}

static void the_first_end_counts(void **state)
{
    enum { DAY_S = 86400, HOUR_MS = 3600000 };
    (void)state;
    testcert_leaf(&dir, "ca", "long", "spiffe://prod/node/fra-1", -DAY_S, 365 * DAY_S);
    testcert_leaf(&dir, "ca", "public", NULL, -DAY_S, 600);
    struct wf_tls *t = testcert_load(&dir, "ca", "long", "prod");
    wf_unix_ms now = wf_clock_unix_ms();
    assert_true(wf_tls_expires(t) <= now + 24 * HOUR_MS); // with the CA
    assert_int_equal(wf_tls_end(t, now).nearness, WF_ENDS_LATER);
    assert_int_equal(wf_tls_end(t, now + 23 * HOUR_MS).which, WF_CA_CERTIFICATE);
    assert_int_equal(wf_tls_add_public(t, "localhost", testcert_file(&dir, "public", ".pem"),
                                       testcert_file(&dir, "public", ".key"), NULL),
                     WF_OK);
    assert_int_equal(wf_tls_end(t, now).nearness, WF_ENDS_NOW);
    assert_int_equal(wf_tls_end(t, now).which, WF_PUBLIC_CERTIFICATE);
    wf_tls_unref(t);
}

static void a_revoked_certificate_signs_nothing(void **state)
{
    struct wf_revoked_entry *e = calloc(1, sizeof *e);
    (void)state;
    *e =
        (struct wf_revoked_entry){.kind = WF_ID_NODE, .name = "fra-1", .until = wf_clock_unix_ms()};
    wf_revoked_set(revoked, e, 1);
    refuses("ca", "fra", "was revoked");
    wf_revoked_set(revoked, NULL, 0);
}

static void no_byte_can_be_changed_and_none_left_out(void **state)
{
    struct wf_buf b;
    (void)state;
    sign("ca", "fra", &b);
    for (size_t i = 0; i < b.len; i++) {
        b.data[i] ^= 1;
        assert_int_equal(read_back(b.data, b.len, NULL), WF_PERMISSION_DENIED);
        b.data[i] ^= 1;
        assert_int_equal(read_back(b.data, i, NULL), WF_PERMISSION_DENIED);
    }
    assert_int_equal(read_back(b.data, b.len, NULL), WF_OK);
    wf_buf_free(&b);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_nodes_words_count_if_its_certificate_is_the_cluster_s),
        cmocka_unit_test(an_expired_certificate_signs_nothing),
        cmocka_unit_test(the_first_end_counts),
        cmocka_unit_test(a_revoked_certificate_signs_nothing),
        cmocka_unit_test(no_byte_can_be_changed_and_none_left_out),
    };
    return cmocka_run_group_tests(tests, make_certificates, remove_certificates);
}
