// SPDX-License-Identifier: Apache-2.0
#include "base/limits/state.h"
#include "net/tls/revoked.h"

#include "check.h"
#include <ctype.h>
#include <openssl/bn.h>
#include <openssl/pem.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "testcert.h"
#include "net/tls/session.h"

static const struct wf_identity jo = {.kind = WF_ID_USER, .cluster = "prod", .name = "jo"};

static X509 *certificate(const struct testcert_dir *dir, char serial[WF_SERIAL_MAX + 1])
{
    FILE *f = fopen(testcert_file(dir, "user", ".pem"), "re");
    assert_non_null(f);
    X509 *cert = PEM_read_X509(f, NULL, NULL, NULL);
    fclose(f);
    assert_non_null(cert);
    BIGNUM *n = ASN1_INTEGER_to_BN(X509_get0_serialNumber(cert), NULL);
    char *hex = BN_bn2hex(n);
    snprintf(serial, WF_SERIAL_MAX + 1, "%s", hex + strspn(hex, "0"));
    for (char *p = serial; *p; p++)
        *p = (char)tolower((unsigned char)*p);
    OPENSSL_free(hex);
    BN_free(n);
    return cert;
}

// The list becomes that one entry, among others.
static void put_on(struct wf_revoked *list, const char *serial, enum wf_identity_kind kind,
                   const char *name, wf_unix_ms until)
{
    struct wf_revoked_entry *e = calloc(3, sizeof *e);
    assert_non_null(e);
    snprintf(e[1].serial, sizeof e[1].serial, "%s", serial);
    snprintf(e[1].name, sizeof e[1].name, "%s", name);
    e[1].kind = kind;
    e[1].until = until;
    strcpy(e[0].serial, "ffffffffffffffffffffffffffffffffffffffff");
    strcpy(e[2].name, "ada");
    e[2].kind = WF_ID_USER;
    uint64_t before = wf_revoked_version(list);
    wf_revoked_set(list, e, 3);
    assert_true(wf_revoked_version(list) != before);
}

static void one_is_known_by_its_serial_all_of_a_name_by_their_date(void **state)
{
    (void)state;
    struct testcert_dir dir = testcert_new();
    struct wf_revoked *list = wf_revoked_new();
    char serial[WF_SERIAL_MAX + 1];
    testcert_ca(&dir, "ca");
    testcert_leaf(&dir, "ca", "user", "spiffe://prod/user/jo", -60, 86400);
    X509 *cert = certificate(&dir, serial);
    wf_unix_ms issued = wf_certificate_time(X509_get0_notBefore(cert));
    assert_false(wf_revoked_has(list, cert, &jo));
    put_on(list, serial, WF_ID_NONE, "", 0);
    assert_true(wf_revoked_has(list, cert, &jo));
    put_on(list, serial, WF_ID_USER, "jo", 0);
    assert_true(wf_revoked_has(list, cert, &jo));
    put_on(list, serial, WF_ID_USER, "sam", 0); // another CA's, of the same serial
    assert_false(wf_revoked_has(list, cert, &jo));
    put_on(list, "", WF_ID_USER, "jo", issued);
    assert_true(wf_revoked_has(list, cert, &jo));
    put_on(list, "", WF_ID_USER, "jo", issued - 1); // it was made afterwards
    assert_false(wf_revoked_has(list, cert, &jo));
    put_on(list, "", WF_ID_NODE, "jo", issued);
    assert_false(wf_revoked_has(list, cert, &jo));
    for (int true_one = 0; true_one < 3;
         true_one++) { // a liar's entries for that name hide nothing
        struct wf_revoked_entry *e = calloc(3, sizeof *e);
        assert_non_null(e);
        for (int i = 0; i < 3; i++)
            e[i] =
                (struct wf_revoked_entry){"", WF_ID_USER, "jo", i == true_one ? issued : 0, i == 1};
        wf_revoked_set(list, e, 3);
        assert_true(wf_revoked_has(list, cert, &jo));
    }
    X509_free(cert);
    wf_revoked_free(list);
    testcert_remove(&dir);
}

static void every_certificate_of_a_refused_node_is_refused(void **state)
{
    (void)state;
    static char refused[] = "syd-1";
    char *names[] = {refused};
    const struct wf_identity node = {.kind = WF_ID_NODE, .cluster = "prod", .name = "syd-1"},
                             user = {.kind = WF_ID_USER, .cluster = "prod", .name = "syd-1"};
    struct testcert_dir dir = testcert_new();
    struct wf_revoked *list = wf_revoked_new();
    char serial[WF_SERIAL_MAX + 1];
    testcert_ca(&dir, "ca");
    testcert_leaf(&dir, "ca", "user", "spiffe://prod/node/syd-1", -60, 86400);
    X509 *cert = certificate(&dir, serial);
    uint64_t before = wf_revoked_version(list);
    wf_revoked_refuse_nodes(list, names, 1);
    assert_true(wf_revoked_version(list) != before); // open connections are checked again
    assert_true(wf_revoked_has(list, cert, &node));
    assert_false(wf_revoked_has(list, cert, &user));
    wf_revoked_set(list, NULL, 0); // the log does not change it
    assert_true(wf_revoked_has(list, cert, &node));
    wf_revoked_refuse_nodes(list, NULL, 0);
    assert_false(wf_revoked_has(list, cert, &node));
    char as_openssl_prints[WF_SERIAL_MAX + 3];
    snprintf(as_openssl_prints, sizeof as_openssl_prints, "0%s", serial);
    for (char *p = as_openssl_prints; *p; p++)
        *p = (char)toupper((unsigned char)*p);
    names[0] = as_openssl_prints;
    wf_revoked_refuse_nodes(list, names, 1);
    assert_true(wf_revoked_has(list, cert, &node));
    char *most[WF_LIST_MAX]; // as many as the configuration takes
    for (unsigned i = 0; i < WF_LIST_MAX; i++)
        most[i] =
            i == WF_LIST_MAX - 1 ? refused : as_openssl_prints + strlen(as_openssl_prints) - 1;
    wf_revoked_refuse_nodes(list, most, WF_LIST_MAX);
    assert_true(wf_revoked_has(list, cert, &node));
    X509_free(cert);
    wf_revoked_free(list);
    testcert_remove(&dir);
}

// Every serial and name as long as can be.
static void the_longest_list_is_told_whole(void **state)
{
    (void)state;
    struct wf_revoked_entry *all = calloc(WF_REVOKED_MAX, sizeof *all), *told;
    struct wf_buf b;
    size_t n;
    assert_non_null(all);
    for (unsigned i = 0; i < WF_REVOKED_MAX; i++) {
        snprintf(all[i].serial, sizeof all[i].serial, "%0*x", WF_SERIAL_MAX, i + 1);
        memset(all[i].name, 'n', WF_USER_NAME_MAX);
        all[i].kind = WF_ID_NODE;
        all[i].until = INT64_MAX - i;
        all[i].told = true;
    }
    wf_buf_init(&b, WF_REVOKED_BYTES_MAX);
    wf_revoked_pack(all, WF_REVOKED_MAX, &b);
    assert_false(b.failed);
    assert_int_equal(wf_revoked_unpack(b.data, b.len, &told, &n), WF_OK);
    assert_int_equal(n, WF_REVOKED_MAX);
    assert_memory_equal(told, all, n * sizeof *all);
    free(told);
    assert_int_equal(wf_revoked_unpack(b.data, b.len - 1, &told, &n), WF_INVALID_ARGUMENT);
    assert_int_equal(wf_revoked_unpack(b.data, 0, &told, &n), WF_OK); // nobody's is revoked
    assert_int_equal(n, 0);
    free(told);
    free(all);
    wf_buf_free(&b);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(one_is_known_by_its_serial_all_of_a_name_by_their_date),
        cmocka_unit_test(every_certificate_of_a_refused_node_is_refused),
        cmocka_unit_test(the_longest_list_is_told_whole),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
