// SPDX-License-Identifier: Apache-2.0
// watchfire cluster revoke, against a node on loopback: what it says of the quorum.
#include "check.h"

#include <stdatomic.h>
#include <string.h>

#include "cli/cli.h"
#include "fake_node.h"
#include "run_cli.h"
#include "tls/revoked.h"
#include "watchfire/v1/access.pb-c.h"
#include "watchfire/v1/cluster.pb-c.h"

// Of the voters fra-1, iad-1 and syd-1, the one of this name is down.
static const char *_Atomic trio_lacks;
static atomic_bool trio_sold; // syd-1 is revoked, too

static void get_trio(struct wf_call *call)
{
    static const char *const names[] = {"fra-1", "iad-1", "syd-1"};
    Wf__GetClusterStatusResponse a = WF__GET_CLUSTER_STATUS_RESPONSE__INIT;
    Wf__Member m[3], *list[] = {&m[0], &m[1], &m[2]};
    for (int i = 0; i < 3; i++) {
        wf__member__init(&m[i]);
        m[i].name = names[i];
        m[i].role = WF__MEMBER_ROLE__VOTER;
        m[i].connected = strcmp(names[i], trio_lacks) != 0;
    }
    const char *warnings[] = {"syd-1" WF_SHUT_OUT "its certificates are revoked"};
    if (trio_sold) {
        m[2].connected = false;
        a.n_warnings = 1;
        a.warnings = warnings;
    }
    m[0].region = m[1].region = m[2].region = "r";
    m[0].address = m[1].address = m[2].address = "127.0.0.1:1";
    a.node = "fra-1";
    a.quorum = !trio_sold;
    a.n_members = 3;
    a.members = list;
    wf_call_reply(call, &a.base);
}

static void revoke_certificate(struct wf_call *call)
{
    const Wf__RevokeCertificateRequest *r = (const void *)wf_call_request(call);
    Wf__RevokeCertificateResponse a = WF__REVOKE_CERTIFICATE_RESPONSE__INIT;
    Wf__RevokedCertificate c = WF__REVOKED_CERTIFICATE__INIT;
    c.kind = r->kind;
    c.name = r->name;
    a.certificate = &c;
    struct wf_err err;
    wf_fail_reason(&err, WF_UNAVAILABLE, WF_WHY_UNKNOWN_OUTCOME, "lost");
    if (strcmp(r->reason, "lost") == 0)
        wf_call_fail(call, &err, NULL);
    else
        wf_call_reply(call, &a.base);
}

static void on_call(void *ctx, struct wf_call *call)
{
    const char *name = wf_call_method(call)->name;
    struct wf_err err;
    (void)ctx;
    wf_fail(&err, WF_UNIMPLEMENTED, "not in this test");
    if (strcmp(name, "GetClusterStatus") == 0)
        get_trio(call);
    else if (strcmp(name, "RevokeCertificate") == 0)
        revoke_certificate(call);
    else
        wf_call_fail(call, &err, NULL);
}

static void a_revocation_that_takes_the_quorum_says_so_first(void **state)
{
    (void)state;
    trio_lacks = "iad-1";
    assert_int_equal(RUN(NULL, "cluster", "revoke", "--node", "syd-1"), WF_CLI_EXIT_USAGE);
    assert_ptr_equal(strstr(errors, "Warning: this takes the quorum away"), errors);
    assert_non_null(strstr(errors, "watchfire cluster replace iad-1 NEW --dir DIR\n"));
    assert_non_null(strstr(errors, "watchfire init --ca DIR --renew syd-1\n"));

    assert_int_equal(RUN(NULL, "cluster", "revoke", "--node", "syd-1", "-y"), 0);
    assert_non_null(strstr(errors, "Next: the cluster has no quorum now"));
    assert_null(strstr(errors, "replace syd-1")); // that needs a quorum
    assert_int_equal(RUN(NULL, "cluster", "revoke", "--node", "syd-1", "-y", "--timeout", "2s",
                         "--reason", "lost"),
                     WF_CLI_EXIT_UNREACHABLE);
    assert_non_null(strstr(errors, "Next: if it was done, the cluster has no quorum now"));

    assert_int_equal(RUN(NULL, "cluster", "revoke", "--node", "iad-1", "-y"), 0);
    assert_null(strstr(errors, "quorum"));
    trio_lacks = "nobody";
    assert_int_equal(RUN(NULL, "cluster", "revoke", "--node", "syd-1", "-y"), 0);
    assert_null(strstr(errors, "quorum"));
    assert_non_null(strstr(errors, "watchfire cluster replace syd-1 NEW"));
    assert_non_null(strstr(errors, "watchfire init --ca DIR --renew syd-1\n"));
}

static void the_question_names_what_is_revoked(void **state)
{
    (void)state;
    trio_lacks = "nobody";
    assert_int_equal(RUN(NULL, "cluster", "revoke", "--node", "syd-1"), WF_CLI_EXIT_USAGE);
    assert_non_null(strstr(errors, "To be revoked: each certificate that node syd-1 has now\n"));
    assert_int_equal(RUN(NULL, "cluster", "revoke", "0a1b"), WF_CLI_EXIT_USAGE);
    assert_non_null(strstr(errors, "To be revoked: certificate 0a1b\n"));
}

static void nobody_is_sent_to_start_a_sold_machine(void **state)
{
    (void)state;
    trio_lacks = "iad-1";
    trio_sold = true;
    assert_int_equal(RUN(NULL, "cluster", "status"), 0);
    assert_non_null(strstr(errors, "Next: start iad-1\n"));
    assert_non_null(strstr(errors, "only if the machine of syd-1 is still yours"));
    assert_int_equal(RUN(NULL, "cluster", "replace", "syd-1", "syd-2"), WF_CLI_EXIT_USAGE);
    assert_non_null(strstr(errors, "sees no quorum"));
    trio_sold = false;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_revocation_that_takes_the_quorum_says_so_first),
        cmocka_unit_test(the_question_names_what_is_revoked),
        cmocka_unit_test(nobody_is_sent_to_start_a_sold_machine),
    };
    struct testcert_dir certs = fake_node_certs();
    struct fake_node *node = fake_node_start(&certs, on_call, NULL);
    run_cli_ask(&certs, fake_node_address(node));
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    fake_node_stop(node);
    testcert_remove(&certs);
    run_cli_free();
    return failed;
}
