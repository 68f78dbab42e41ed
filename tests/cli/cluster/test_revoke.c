// SPDX-License-Identifier: Apache-2.0
// What the command line advises about revoked and misled nodes, and after refusals, against a node on
// loopback.
#include "check.h"

#include <stdatomic.h>
#include <string.h>

#include "cli/core/cli.h"
#include "proto/time.h"
#include "run_cli.h"
#include "net/tls/revoked.h"
#include "watchfire/v1/access.pb-c.h"
#include "watchfire/v1/cluster.pb-c.h"
#include "watchfire/v1/user.pb-c.h"

// Of the voters fra-1, iad-1 and syd-1, the one of this name is down.
static const char *_Atomic trio_lacks;
static atomic_bool trio_sold;                                  // syd-1 has no link either
static const char *_Atomic trio_warning, *_Atomic trio_warned; // a code and a node; NULL: none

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
    Wf__ClusterWarning warning = WF__CLUSTER_WARNING__INIT, *details = &warning;
    warning.code = trio_warning;
    warning.node = trio_warned;
    warning.description = "words that no client reads";
    a.n_warnings = a.n_warning_details = warning.code != NULL;
    a.warnings = &warning.description;
    a.warning_details = &details;
    m[2].connected &= !trio_sold;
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

static void list_users(struct wf_call *call)
{
    Wf__ListUsersResponse a = WF__LIST_USERS_RESPONSE__INIT;
    Wf__User bot = WF__USER__INIT, *list[] = {&bot};
    bot.name = "bot";
    bot.kind = WF__ACTOR_KIND__SERVICE;
    a.n_users = 1;
    a.users = list;
    wf_call_reply(call, &a.base);
}

static void list_revoked(struct wf_call *call)
{
    Wf__ListRevokedCertificatesResponse a = WF__LIST_REVOKED_CERTIFICATES_RESPONSE__INIT;
    Wf__RevokedCertificate c = WF__REVOKED_CERTIFICATE__INIT, *list[] = {&c};
    Google__Protobuf__Timestamp at;
    wf_timestamp_init(&at, wf_clock_unix_ms() + (29 * 24 + 6) * INT64_C(3600000));
    c.name = "syd-1";
    c.revoked_at = &at;
    a.n_certificates = 1;
    a.certificates = list;
    wf_call_reply(call, &a.base);
}

static void on_call(void *ctx, struct wf_call *call)
{
    const char *name = wf_call_method(call)->name;
    struct wf_err err;
    (void)ctx;
    if (strcmp(name, "ListEvents") == 0)
        wf_fail_reason(&err, WF_UNAVAILABLE, WF_WHY_FENCED, "fenced off");
    else if (strcmp(name, "ListIncidents") == 0)
        wf_fail_reason(&err, WF_UNAVAILABLE, WF_WHY_BEHIND, "behind");
    else
        wf_fail_reason(&err, WF_PERMISSION_DENIED, WF_WHY_NO_ROLE, "no role");
    if (strcmp(name, "GetClusterStatus") == 0)
        get_trio(call);
    else if (strcmp(name, "RevokeCertificate") == 0)
        revoke_certificate(call);
    else if (strcmp(name, "ListUsers") == 0)
        list_users(call);
    else if (strcmp(name, "ListRevokedCertificates") == 0)
        list_revoked(call);
    else
        wf_call_fail(call, &err, NULL);
}

static void a_revocation_that_takes_the_quorum_says_so_first(void **state)
{
    (void)state;
    trio_lacks = "iad-1";
    assert_int_equal(RUN(NULL, "cluster", "revoke", "--node", "syd-1"), WF_CLI_EXIT_USAGE);
    assert_ptr_equal(strstr(errors, "Warning: the cluster will lose its quorum"), errors);
    assert_non_null(strstr(errors, "watchfire cluster replace iad-1 NEW --dir DIR\n"));
    assert_non_null(strstr(errors, "watchfire init --ca DIR --renew syd-1\n"));

    assert_int_equal(RUN(NULL, "cluster", "revoke", "--node", "syd-1", "-y"), 0);
    assert_non_null(strstr(errors, "Next: the cluster has no quorum now"));
    assert_null(strstr(errors, "replace syd-1")); // that needs a quorum
    assert_int_equal(RUN(NULL, "cluster", "revoke", "--node", "syd-1", "-y", "--timeout", "2s",
                         "--reason", "lost"),
                     WF_CLI_EXIT_UNREACHABLE);
    assert_non_null(
        strstr(errors, "Next: if the revocation succeeded, the cluster has no quorum now"));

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
    trio_warned = "syd-1";
    trio_warning = "NODE_REVOKED";
    assert_int_equal(RUN(NULL, "cluster", "status"), 0);
    assert_non_null(strstr(errors, "Next: start iad-1\n"));
    assert_non_null(strstr(errors, "if they have a quorum, fix this server's network"));
    assert_non_null(strstr(errors, "only if the machine of syd-1 is still yours"));
    assert_int_equal(RUN(NULL, "cluster", "replace", "syd-1", "syd-2"), WF_CLI_EXIT_USAGE);
    assert_non_null(strstr(errors, "sees no quorum"));
    trio_sold = false;
    trio_warning = NULL;
}

// Returns the advice of a status without a quorum, in which the node has that warning.
static const char *advice_after(const char *node, const char *code)
{
    trio_lacks = "nobody";
    trio_sold = true;
    trio_warned = node;
    trio_warning = code;
    assert_int_equal(RUN(NULL, "cluster", "status"), 0);
    trio_sold = false;
    trio_warning = NULL;
    return errors;
}

static void a_revoked_node_is_told_how_it_gets_in(void **state)
{
    (void)state;
    assert_non_null(
        strstr(advice_after("fra-1", "NODE_REVOKED"), "watchfire init --ca DIR --renew fra-1\n"));
    assert_null(strstr(errors, "does not help"));
    assert_non_null(
        strstr(advice_after("syd-1", "NODE_NAME_REVOKED"), "watchfire cluster replace syd-1 NEW"));
    assert_null(strstr(errors, "--renew syd-1"));
}

static void a_misled_member_is_to_be_replaced_and_not_started(void **state)
{
    (void)state;
    assert_non_null(strstr(advice_after("syd-1", "NODE_QUARANTINED"),
                           "watchfire cluster replace syd-1 NEW --dir DIR\n"));
    assert_null(strstr(errors, "start syd-1"));
    assert_null(strstr(errors, "fix the network"));
}

static void a_new_certificate_is_advised_only_for_whom_there_is(void **state)
{
    (void)state;
    assert_int_equal(RUN(NULL, "cluster", "revoke", "--service", "bot", "-y"), 0);
    assert_non_null(strstr(errors, "--add-service bot --force"));
    assert_int_equal(RUN(NULL, "cluster", "revoke", "--user", "bot", "-y"), 0);
    assert_null(strstr(errors, "--add-user"));
    assert_int_equal(RUN(NULL, "cluster", "revoke", "--user", "x7", "-y"), 0);
    assert_null(strstr(errors, "--add-user"));
    assert_non_null(strstr(errors, "tokens of x7"));
}

static void a_revocation_that_reaches_ahead_is_listed_as_in_force(void **state)
{
    (void)state;
    assert_int_equal(RUN(NULL, "cluster", "revoked"), 0);
    assert_non_null(strstr(out, "now, and 29 days ahead"));
}

static void who_has_no_role_learns_the_way_back_without_an_admin(void **state)
{
    (void)state;
    assert_int_not_equal(RUN(NULL, "token", "list"), 0);
    assert_non_null(strstr(errors, "docs/runbooks/no-admin.md"));
}

static void stale_reads_are_advised_only_where_they_may_help(void **state)
{
    (void)state;
    assert_int_not_equal(RUN(NULL, "log", "show", "--timeout", "1s"), 0);
    assert_non_null(strstr(errors, "watchfire cluster status"));
    assert_null(strstr(errors, "--stale")); // a fenced node refuses those, too
    assert_int_not_equal(RUN(NULL, "incident", "list", "--timeout", "1s"), 0);
    assert_non_null(strstr(errors, "--stale"));
    assert_int_not_equal(RUN(NULL, "incident", "list", "--timeout", "1s", "--stale"), 0);
    assert_non_null(strstr(errors, "watchfire cluster status"));
    assert_null(strstr(errors, "--stale"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_revocation_that_takes_the_quorum_says_so_first),
        cmocka_unit_test(the_question_names_what_is_revoked),
        cmocka_unit_test(nobody_is_sent_to_start_a_sold_machine),
        cmocka_unit_test(a_revoked_node_is_told_how_it_gets_in),
        cmocka_unit_test(a_misled_member_is_to_be_replaced_and_not_started),
        cmocka_unit_test(a_new_certificate_is_advised_only_for_whom_there_is),
        cmocka_unit_test(a_revocation_that_reaches_ahead_is_listed_as_in_force),
        cmocka_unit_test(who_has_no_role_learns_the_way_back_without_an_admin),
        cmocka_unit_test(stale_reads_are_advised_only_where_they_may_help),
    };
    run_cli_begin(on_call);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    run_cli_end();
    return failed;
}
