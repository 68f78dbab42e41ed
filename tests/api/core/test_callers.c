// SPDX-License-Identifier: Apache-2.0
// Who is calling: tokens, refusals and what is recorded of them, nodes that do not know a caller.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "api/core/authorize.h"
#include "api/core/context.h"
#include "api/core/refusals.h"
#include "check.h"
#include "watchfire/v1/access.pb-c.h"
#include "world_call.h"

#define INCIDENT "IncidentService/"
#define ACCESS   "AccessService/"
#define LOG      "LogService/"

static void wait_for_proposal(struct world *w, unsigned before)
{
    uv_timer_again(&w->api->second);
    while (w->proposed == before) {
        uv_run(w->loop, UV_RUN_ONCE);
        world_turn(w);
    }
    uv_timer_stop(&w->api->second);
}

static void a_viewer_does_not_write_and_the_refusal_is_recorded(void **state)
{
    struct world *w = *state;
    char secret[64], id[32];
    int status;
    world_declare(w);
    world_token(w, "ROLE_VIEWER", secret, id);
    assert_int_equal(strlen(secret), 46);
    world_text(w, INCIDENT "GetIncident", secret, "{\"incidentId\":\"INC-1\"}", &status);
    assert_int_equal(status, 200);
    unsigned before = w->proposed;
    for (int i = 0; i < 30; i++) {
        const char *t = world_text(w, INCIDENT "AddNote", secret,
                                   "{\"incidentId\":\"INC-1\",\"text\":\"x\"}", &status);
        assert_int_equal(status, 403);
        assert_has(t, "VIEWER");
    }
    assert_int_equal(w->proposed, before);
    wait_for_proposal(w, before);
    const char *t = world_text(w, ACCESS "ListAuditEntries", NULL, "{\"refusalsOnly\":true}", NULL);
    assert_has(t, "AddNote");
    assert_has(t, "\"count\":30");
}

static unsigned times_said(const char *text, const char *what)
{
    unsigned n = 0;
    for (const char *at = text; (at = strstr(at, what)); at++)
        n++;
    return n;
}

// A machine that is refused each second filled the log and the audit.
static void a_refusal_that_repeats_is_recorded_once(void **state)
{
    struct world *w = *state;
    char secret[64], id[32];
    int status;
    world_token(w, "ROLE_VIEWER", secret, id);
    for (int i = 0; i < 3; i++) {
        unsigned before = w->proposed;
        world_text(w, INCIDENT "AddNote", secret, "{\"incidentId\":\"INC-1\",\"text\":\"x\"}",
                   &status);
        assert_int_equal(status, 403);
        char other[80]; // is news
        snprintf(other, sizeof other, "{\"incidentId\":\"INC-%d\",\"text\":\"x\"}", i + 2);
        world_text(w, INCIDENT "AddNote", secret, other, &status);
        wait_for_proposal(w, before);
    }
    const char *t = world_text(w, ACCESS "ListAuditEntries", NULL, "{\"refusalsOnly\":true}", NULL);
    assert_int_equal(times_said(t, "\"INC-1\""), 1);
    assert_int_equal(times_said(t, "\"INC-4\""), 1);
}

// One who is refused everything possible is counted, and does not push out what is known of others.
static void what_one_caller_is_refused_has_a_bound(void **state)
{
    struct world *w = *state;
    char secret[64], id[32], body[80];
    int status;
    world_token(w, "ROLE_VIEWER", secret, id);
    unsigned before = w->proposed;
    for (int i = 0; i < 100; i++) {
        snprintf(body, sizeof body, "{\"incidentId\":\"INC-%d\",\"text\":\"x\"}", i);
        world_text(w, INCIDENT "AddNote", secret, body, &status);
    }
    world_text(w, ACCESS "GrantRole", secret, "{\"name\":\"ricardo\",\"role\":\"ROLE_ADMIN\"}",
               &status);
    assert_int_equal(status, 403);
    world_text(w, INCIDENT "AddNote", "wf_nobodys", "{}", &status);
    assert_int_equal(status, 401);
    wait_for_proposal(w, before);
    const char *t = world_text(w, ACCESS "ListAuditEntries", NULL, "{\"refusalsOnly\":true}", NULL);
    assert_int_equal(times_said(t, "\"name\":\"ricardo\""), WF_AUDIT_REFUSALS_OF_ONE + 1);
    assert_int_equal(times_said(t, "/GrantRole"), 1); // not hidden behind the others
    assert_int_equal(times_said(t, "/AddNote"), WF_AUDIT_REFUSALS_OF_ONE + 1);
}

static void a_flood_at_all_methods_hides_nobody(void **state)
{
    struct world *w = *state;
    struct wf_principal eve = {
        .name = "eve", .kind = WF__ACTOR_KIND__USER, .role = WF__ROLE__VIEWER};
    struct wf_err err;
    char method[16];
    unsigned before = w->proposed;
    wf_fail(&err, WF_PERMISSION_DENIED, "no");
    for (int i = 0; i < 2 * WF_AUDIT_REFUSALS_KEPT; i++) {
        snprintf(method, sizeof method, "/%d", i);
        wf_refused(w->api, NULL, method, "", &err);
    }
    wf_refused(w->api, &eve, "/GrantRole", "", &err);
    wait_for_proposal(w, before);
    const char *t = world_text(w, ACCESS "ListAuditEntries", NULL, "{\"refusalsOnly\":true}", NULL);
    assert_int_equal(times_said(t, "/GrantRole"), 1);
    assert_int_equal(times_said(t, "(further methods)"), 1);
}

// Refusals for which there is no room are not counted as somebody else's.
static void nobody_is_accused_of_what_others_were_refused(void **state)
{
    struct world *w = *state;
    struct wf_principal who = {.kind = WF__ACTOR_KIND__USER, .role = WF__ROLE__VIEWER};
    struct wf_err err;
    char target[16];
    unsigned before = w->proposed;
    wf_fail(&err, WF_PERMISSION_DENIED, "no");
    for (int i = 0; i < WF_AUDIT_REFUSALS_KEPT; i++) {
        snprintf(who.name, sizeof who.name, "honest-%d", i / WF_AUDIT_REFUSALS_OF_ONE);
        snprintf(target, sizeof target, "%d", i);
        wf_refused(w->api, &who, "/x", target, &err);
    }
    strcpy(who.name, "mallory");
    for (int i = 0; i < 1000; i++)
        wf_refused(w->api, &who, "/x", "", &err);
    wait_for_proposal(w, before);
    const char *t = world_text(w, ACCESS "ListAuditEntries", NULL,
                               "{\"refusalsOnly\":true,\"pageSize\":1000}", NULL);
    assert_int_equal(times_said(t, "\"count\":1000"), 1);
    assert_has(t, "remembered no more callers");
}

// Else whoever calls without any credentials would use up the entries for it.
static void a_revoked_token_is_refused_in_its_owners_name(void **state)
{
    struct world *w = *state;
    char secret[64], id[32], body[64];
    int status;
    world_token(w, "ROLE_VIEWER", secret, id);
    snprintf(body, sizeof body, "{\"id\":\"%s\"}", id);
    world_text(w, ACCESS "RevokeToken", NULL, body, NULL);
    unsigned before = w->proposed;
    world_text(w, ACCESS "WhoAmI", secret, "{}", &status);
    assert_int_equal(status, 401);
    wait_for_proposal(w, before);
    const char *t = world_text(w, ACCESS "ListAuditEntries", NULL, "{\"refusalsOnly\":true}", NULL);
    assert_has(t, "the token was revoked");
    assert_has(t, "\"name\":\"ricardo\"");
}

// What a refusal is about is cut to fit, and was cut inside a character: then the whole batch was
// not recorded, and nobody learned of any refusal.
static void a_refusal_is_recorded_whatever_it_is_about(void **state)
{
    struct world *w = *state;
    char secret[64], id[32], body[400] = "{\"text\":\"x\",\"incidentId\":\"ab";
    int status;
    world_token(w, "ROLE_VIEWER", secret, id);
    for (int i = 0; i < 100; i++)
        strcat(body, "\xC3\xA9");
    strcat(body, "\"}");
    unsigned before = w->proposed;
    world_text(w, INCIDENT "AddNote", secret, body, &status);
    assert_int_equal(status, 403);
    wait_for_proposal(w, before);
    assert_has(world_text(w, ACCESS "ListAuditEntries", NULL, "{\"refusalsOnly\":true}", NULL),
               "ab\xC3\xA9");
}

// Else a token for one service would be one for all.
static void a_scoped_token_makes_none_beyond_its_scopes(void **state)
{
    struct world *w = *state;
    char secret[64];
    int status;
    const char *t = world_text(w, ACCESS "CreateToken", NULL,
                               "{\"name\":\"t\",\"scopes\":[\"AccessService\"]}", NULL);
    world_value(t, "secret", secret, sizeof secret);
    world_text(w, ACCESS "CreateToken", secret, "{\"name\":\"u\"}", &status);
    assert_int_equal(status, 403);
    world_text(w, ACCESS "CreateToken", secret,
               "{\"name\":\"u\",\"scopes\":[\"AccessService\",\"LogService\"]}", &status);
    assert_int_equal(status, 403);
    world_text(w, ACCESS "CreateToken", secret, "{\"name\":\"u\",\"scopes\":[\"AccessService\"]}",
               &status);
    assert_int_equal(status, 200);
}

static void a_token_ends_when_it_is_revoked(void **state)
{
    struct world *w = *state;
    char secret[64], id[32], body[64];
    int status;
    world_declare(w);
    world_token(w, "ROLE_RESPONDER", secret, id);
    for (int i = 0; i < 2; i++) {
        world_text(w, INCIDENT "AddNote", secret, "{\"incidentId\":\"INC-1\",\"text\":\"x\"}",
                   &status);
        assert_int_equal(status, 200);
    }
    snprintf(body, sizeof body, "{\"id\":\"%s\"}", id);
    world_text(w, ACCESS "RevokeToken", NULL, body, &status);
    assert_int_equal(status, 200);
    world_text(w, INCIDENT "AddNote", secret, "{\"incidentId\":\"INC-1\",\"text\":\"x\"}", &status);
    assert_int_equal(status, 401);
    secret[10] ^= 1;
    world_text(w, INCIDENT "AddNote", secret, "{\"incidentId\":\"INC-1\",\"text\":\"x\"}", &status);
    assert_int_equal(status, 401);
}

// A batch of reads looks at its callers again while it holds the state as it was.
static bool is_disk_low(struct world *w, const char *method, const char *secret, const char *body)
{
    return strstr(world_text(w, method, secret, body, NULL), "DISK_LOW") != NULL;
}

static void access_is_taken_away_while_disks_are_short(void **state)
{
    static const char *const calls[][2] = {
        {ACCESS "GrantRole", "{\"name\":\"sam\",\"role\":\"ROLE_VIEWER\"}"},
        {"SessionService/RevokeSessions", "{\"all\":true,\"owner\":\"sam\"}"},
        {ACCESS "RevokeRole", "{\"name\":\"sam\"}"},
        {ACCESS "RevokeCertificate", "{\"serial\":\"0a\"}"},
    };
    struct world *w = *state;
    char secret[64], id[32], body[64];
    int status, taken = 0;
    world_token(w, "ROLE_VIEWER", secret, id);
    world_text(w, ACCESS "GrantRole", NULL, "{\"name\":\"sam\",\"role\":\"ROLE_ADMIN\"}", NULL);
    w->disk_low = true;
    assert_true(is_disk_low(w, ACCESS "CreateToken", NULL, "{\"name\":\"u\"}"));

    // A viewer may revoke, too, but cannot fill the disks with it, nor keep an admin from it.
    while (taken < 2000 && !is_disk_low(w, ACCESS "RevokeToken", secret, "{\"id\":\"tok-999\"}"))
        taken++;
    assert_in_range(taken, 10, 1000);
    for (size_t i = 0; i < sizeof calls / sizeof calls[0]; i++) {
        world_text(w, calls[i][0], NULL, calls[i][1], &status);
        assert_int_equal(status, 200);
    }
    snprintf(body, sizeof body, "{\"id\":\"%s\"}", id);
    world_text(w, ACCESS "RevokeToken", NULL, body, &status);
    assert_int_equal(status, 200);
    world_text(w, ACCESS "WhoAmI", secret, "{}", &status);
    assert_int_equal(status, 401);
    w->disk_low = false;
}

static void a_lookup_in_an_older_state_is_not_remembered(void **state)
{
    struct world *w = *state;
    char secret[64], id[32], body[64];
    struct wf_credential shown = {.kind = 't'};
    const struct wf_principal *who;
    struct wf_state_view view;
    struct wf_err err;
    world_token(w, "ROLE_VIEWER", secret, id);
    wf_token_hash(secret, shown.token);
    assert_int_equal(wf_state_reader_pin(w->api->reader, &view, &err), WF_OK);
    int status;
    snprintf(body, sizeof body, "{\"id\":\"%s\"}", id);
    world_text(w, ACCESS "RevokeToken", NULL, body, &status);
    assert_int_equal(status, 200);
    assert_int_equal(wf_identify(w->api, &shown, &who, &err), WF_OK);
    wf_state_reader_unpin(w->api->reader);
    assert_int_equal(wf_identify(w->api, &shown, &who, &err), WF_UNAUTHENTICATED);
}

static void a_node_that_has_not_caught_up_vouches_for_nobody(void **state)
{
    struct world *w = *state;
    static const struct {
        const char *method, *body;
    } calls[] = {{INCIDENT "AddNote", "{\"incidentId\":\"INC-1\",\"text\":\"x\"}"},
                 {INCIDENT "GetIncident", "{\"incidentId\":\"INC-1\"}"},
                 {LOG "SearchEvents", "{\"query\":\"mail\"}"},
                 {"ClusterService/TakeSnapshot", "{}"}};
    int status;
    w->view->current = false;
    for (size_t i = 0; i < sizeof calls / sizeof *calls; i++) {
        assert_has(world_text(w, calls[i].method, NULL, calls[i].body, &status), "BEHIND");
        assert_int_equal(status, 503);
    }
    assert_int_equal(w->proposed, 0);
    // Old answers are for whoever was let in then.
    world_text(w, INCIDENT "ListIncidents", NULL, "{\"read\":{\"stale\":true}}", &status);
    assert_int_equal(status, 200);
    w->view->current = true;
    world_declare(w);
    w->view->current = false; // once is enough
    world_text(w, calls[0].method, NULL, calls[0].body, &status);
    assert_int_equal(status, 200);
}

// The first answer was lost with the secret in it.
static void a_repeated_creation_names_the_token_whose_secret_is_gone(void **state)
{
    struct world *w = *state;
    int status;
    static const char request[] = "{\"requestId\":\"r1\",\"name\":\"t\"}";
    assert_has(world_text(w, ACCESS "CreateToken", NULL, request, &status), "\"wf_");
    assert_int_equal(status, 200);
    const char *t = world_text(w, ACCESS "CreateToken", NULL, request, &status);
    assert_int_equal(status, 409);
    assert_has(t, "watchfire token revoke tok-1");
    assert_null(strstr(t, "\"wf_"));
    t = world_text(w, ACCESS "CreateToken", NULL, "{\"requestId\":\"r1\",\"name\":\"u\"}", &status);
    assert_int_equal(status, 409);
    assert_has(t, "another request");
}

static void a_token_made_with_a_token_is_revoked_with_it(void **state)
{
    struct world *w = *state;
    char secret[64], id[32], made[64], body[64];
    int status;
    world_token(w, "ROLE_RESPONDER", secret, id);
    world_value(world_text(w, ACCESS "CreateToken", secret, "{\"name\":\"part\"}", NULL), "secret",
                made, sizeof made);
    world_text(w, INCIDENT "ListIncidents", made, "{}", &status);
    assert_int_equal(status, 200);
    snprintf(body, sizeof body, "{\"id\":\"%s\"}", id);
    world_text(w, ACCESS "RevokeToken", NULL, body, NULL);
    world_text(w, INCIDENT "ListIncidents", made, "{}", &status);
    assert_int_equal(status, 401);
}

static void a_follower_looks_twice_before_it_turns_somebody_away(void **state)
{
    struct world *w = *state;
    int status;
    w->view->leading = false;
    unsigned before = w->reads;
    world_text(w, INCIDENT "ListIncidents", "wf_unknown", "{}", &status);
    assert_int_equal(status, 401);
    assert_int_equal(w->reads, before + 1);
    w->view->leading = true;
    world_text(w, INCIDENT "ListIncidents", "wf_unknown", "{}", &status);
    assert_int_equal(status, 401);
    assert_int_equal(w->reads, before + 1);
}

// A call's headers go with its client: who it is must not become another meanwhile, and who has
// left wants nothing done.
static void a_call_cancelled_at_the_second_look_is_nobodys(void **state)
{
    struct world *w = *state;
    static const char *const methods[] = {INCIDENT "AddNote", LOG "WatchEvents"};
    world_declare(w);
    w->view->leading = false;
    for (size_t i = 0; i < sizeof methods / sizeof *methods; i++) {
        unsigned proposed = w->proposed;
        char path[128];
        snprintf(path, sizeof path, "/watchfire.v1.%s", methods[i]);
        struct wf_exchange *ex = fake_new("POST", path, 20);
        fake_header(ex, "content-type", "application/grpc+json");
        fake_header(ex, "authorization", "Bearer wf_nobodys");
        assert_true(fake_run(w->rpc, ex, "\0\0\0\0\x16{\"incidentId\":\"INC-1\"}", 27));
        assert_int_equal(w->port.under_way, 1);
        fake_close(ex, WF_CANCELLED); // with the certificate of an admin
        world_turn(w);
        assert_int_equal(w->proposed, proposed);
    }
}

static void a_revocation_counts_that_the_node_has_not_applied_yet(void **state)
{
    struct world *w = *state;
    static const char *const methods[] = {LOG "VerifyLog", "ClusterService/TakeSnapshot"};
    char secret[64], id[32], body[64];
    for (size_t i = 0; i < sizeof methods / sizeof *methods; i++) {
        world_token(w, "ROLE_ADMIN", secret, id);
        snprintf(body, sizeof body, "{\"id\":\"%s\"}", id);
        struct wf_exchange *revocation = world_send(w, ACCESS "RevokeToken", NULL, body);
        struct wf_exchange *ex = world_call(w, methods[i], secret, "{}");
        assert_has(fake_text(ex), "the token was revoked");
        fake_close(ex, WF_OK);
        fake_close(revocation, WF_OK);
    }
}

static void who_is_unknown_before_the_beginning_is_told_to_wait(void **state)
{
    struct world *w = *state;
    int status;
    w->view->begun = false;
    const char *body = world_text(w, INCIDENT "ListIncidents", "wf_unknown", "{}", &status);
    assert_int_equal(status, 503);
    assert_non_null(strstr(body, "NOT_BEGUN"));
    w->view->begun = true;
}

// The second look is the leader's work: a flood of wrong tokens gets no more of it than this.
static void a_flood_of_unknown_tokens_is_not_looked_up(void **state)
{
    struct world *w = *state;
    int status, refused = 0, later = 0;
    const char *last = "";
    w->view->leading = false;
    for (int i = 0; i < 2 * WF_SECOND_LOOKS; i++) {
        last = world_text(w, "AccessService/WhoAmI", "wft_nobodyknowsthisone", "{}", &status);
        refused += status == 401;
        later += status == 503;
    }
    assert_int_equal(w->reads, WF_SECOND_LOOKS);
    assert_int_equal(refused, WF_SECOND_LOOKS);
    assert_int_equal(later, WF_SECOND_LOOKS);
    assert_non_null(strstr(last, "UNKNOWN_CALLERS"));
    // Who is known is not in that queue.
    world_text(w, "AccessService/WhoAmI", NULL, "{}", &status);
    assert_int_equal(status, 200);
}

// A request waits for its second look in memory, whole.
static void few_large_requests_of_strangers_are_kept(void **state)
{
    enum { SIZE = 200 * 1000 };
    static char body[SIZE + 100];
    struct world *w = *state;
    int status = 401, kept = -1;
    w->view->leading = false;
    snprintf(body, sizeof body, "{\"incidentId\":\"%0*d\"}", SIZE, 0);
    for (; status == 401 && kept < 50; kept++)
        world_text(w, INCIDENT "GetIncident", "wf_unknown", body, &status);
    assert_int_equal(status, 503);
    assert_true(kept > 0);
}

static int set_up(void **state)
{
    struct world *w = *state = world_new();
    uv_timer_stop(&w->api->second); // it would reset limits and record refusals while a test counts
    return 0;
}

static int tear_down(void **state)
{
    world_free(*state);
    return 0;
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_viewer_does_not_write_and_the_refusal_is_recorded),
        TEST(a_revoked_token_is_refused_in_its_owners_name),
        TEST(a_refusal_that_repeats_is_recorded_once),
        TEST(what_one_caller_is_refused_has_a_bound),
        TEST(a_flood_at_all_methods_hides_nobody),
        TEST(nobody_is_accused_of_what_others_were_refused),
        TEST(a_refusal_is_recorded_whatever_it_is_about),
        TEST(a_scoped_token_makes_none_beyond_its_scopes),
        TEST(a_token_ends_when_it_is_revoked),
        TEST(access_is_taken_away_while_disks_are_short),
        TEST(a_lookup_in_an_older_state_is_not_remembered),
        TEST(a_node_that_has_not_caught_up_vouches_for_nobody),
        TEST(a_repeated_creation_names_the_token_whose_secret_is_gone),
        TEST(a_token_made_with_a_token_is_revoked_with_it),
        TEST(a_follower_looks_twice_before_it_turns_somebody_away),
        TEST(a_call_cancelled_at_the_second_look_is_nobodys),
        TEST(a_revocation_counts_that_the_node_has_not_applied_yet),
        TEST(who_is_unknown_before_the_beginning_is_told_to_wait),
        TEST(a_flood_of_unknown_tokens_is_not_looked_up),
        TEST(few_large_requests_of_strangers_are_kept),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
