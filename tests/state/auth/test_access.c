// SPDX-License-Identifier: Apache-2.0
// Users, tokens and the audit.
#include "world.h"

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits/spool.h"
#include "base/limits/state.h"
#include "state/core/queries/reader.h"

// made_with is the number of the token that who shows, 0 for a certificate.
static int make_token_with(struct world *w, const char *who, uint64_t made_with, uint64_t seconds,
                           uint8_t mark)
{
    Wf__CreateTokenCommand c = WF__CREATE_TOKEN_COMMAND__INIT;
    Wf__CreateTokenRequest r = WF__CREATE_TOKEN_REQUEST__INIT;
    uint8_t hash[WF_HASH_SIZE] = {mark};

    r.name = "part";
    r.expires_in = seconds != 0 ? SECONDS((int64_t)seconds) : NULL;
    c.request = &r;
    w->token = made_with;
    c.secret_hash.data = hash;
    c.secret_hash.len = sizeof hash;
    return world_do(w, who, &c.base);
}

static int make_token(struct world *w, const char *who, const char *owner, int role, uint8_t mark)
{
    Wf__CreateTokenCommand c = WF__CREATE_TOKEN_COMMAND__INIT;
    Wf__CreateTokenRequest r = WF__CREATE_TOKEN_REQUEST__INIT;
    const char *scopes[] = {"IncidentService", "LogService"};
    uint8_t hash[WF_HASH_SIZE] = {mark};

    r.name = "laptop";
    r.owner = owner;
    r.role = (Wf__Role)role;
    r.scopes = scopes;
    r.n_scopes = 2;
    c.request = &r;
    c.secret_hash.data = hash;
    c.secret_hash.len = sizeof hash;
    return world_do(w, who, &c.base);
}

static int revoke_token(struct world *w, const char *who, const char *id)
{
    Wf__RevokeTokenRequest r = WF__REVOKE_TOKEN_REQUEST__INIT;

    r.id = id;
    return world_do(w, who, &r.base);
}

static int remove_user(struct world *w, const char *who, const char *name)
{
    Wf__RevokeRoleRequest r = WF__REVOKE_ROLE_REQUEST__INIT;

    r.name = name;
    return world_do(w, who, &r.base);
}

static int token(struct world *w, uint8_t mark, struct wf_principal *p)
{
    uint8_t hash[WF_HASH_SIZE] = {mark};

    return wf_state_token(w->r, hash, w->now, p, &w->err);
}

static Wf__ListAuditEntriesResponse *audit(struct world *w, bool refusals_only)
{
    Wf__ListAuditEntriesRequest r = WF__LIST_AUDIT_ENTRIES_REQUEST__INIT;

    r.refusals_only = refusals_only;
    Wf__ListAuditEntriesResponse *a = query(w, &r.base);
    assert_non_null(a);
    return a;
}

static void users_are_set_by_admins(void **state)
{
    struct world w;
    struct wf_principal p;

    (void)state;
    world_open(&w);
    assert_int_equal(set_user(&w, "ricardo", "zoe", WF__ACTOR_KIND__USER, WF__ROLE__VIEWER),
                     WF_PERMISSION_DENIED);
    refused(&w, "ROLE_TOO_LOW", "needs ADMIN");
    assert_int_equal(set_user(&w, "ada", "zoe", WF__ACTOR_KIND__USER, WF__ROLE__VIEWER), WF_OK);
    assert_int_equal(wf_state_certificate(w.r, "zoe", WF__ACTOR_KIND__USER, &p, &w.err), WF_OK);
    assert_int_equal(p.role, WF__ROLE__VIEWER);
    assert_string_equal(p.display_name, "zoe");
    assert_int_equal(set_user(&w, "ada", "Zoe", WF__ACTOR_KIND__USER, WF__ROLE__VIEWER),
                     WF_INVALID_ARGUMENT);
    refused(&w, "BAD_NAME", "lower-case");
    assert_int_equal(set_user(&w, "ada", "key-1", WF__ACTOR_KIND__USER, WF__ROLE__VIEWER),
                     WF_INVALID_ARGUMENT);
    refused(&w, "MISLEADING_NAME", "routing key");
    assert_int_equal(set_user(&w, "ada", "watchfire", WF__ACTOR_KIND__USER, WF__ROLE__VIEWER),
                     WF_INVALID_ARGUMENT);
    refused(&w, "MISLEADING_NAME", "the pager");
    assert_int_equal(set_user(&w, "ada", "zoe", WF__ACTOR_KIND__SERVICE, WF__ROLE__VIEWER),
                     WF_INVALID_ARGUMENT);
    refused(&w, "KIND_CHANGED", "zoe");
    assert_int_equal(set_user(&w, "ada", "zoe", WF__ACTOR_KIND__USER, WF__ROLE__UNSPECIFIED),
                     WF_INVALID_ARGUMENT);
    assert_int_equal(set_user(&w, "ada", "new", WF__ACTOR_KIND__NODE, WF__ROLE__ADMIN),
                     WF_INVALID_ARGUMENT);
    assert_int_equal(remove_user(&w, "ada", "nobody"), WF_NOT_FOUND);
    assert_int_equal(remove_user(&w, "ada", "zoe"), WF_OK);
    assert_int_equal(newest_event(&w)->access->action, WF__ACCESS_ACTION__REVOKED);
    assert_int_equal(wf_state_certificate(w.r, "zoe", WF__ACTOR_KIND__USER, &p, &w.err), WF_OK);
    assert_int_equal(p.role, WF__ROLE__UNSPECIFIED);
    world_close(&w);
}

static void the_last_admin_stays(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    assert_int_equal(set_user(&w, "ada", "ada", WF__ACTOR_KIND__USER, WF__ROLE__COMMANDER),
                     WF_FAILED_PRECONDITION);
    refused(&w, "LAST_ADMIN", "ada is the last admin");
    assert_int_equal(remove_user(&w, "ada", "ada"), WF_FAILED_PRECONDITION);
    assert_int_equal(set_user(&w, "ada", "chris", WF__ACTOR_KIND__USER, WF__ROLE__ADMIN), WF_OK);
    assert_int_equal(remove_user(&w, "chris", "ada"), WF_OK);
    assert_int_equal(remove_user(&w, "chris", "chris"), WF_FAILED_PRECONDITION);
    world_close(&w);
}

static void tokens_never_exceed_their_owner(void **state)
{
    struct world w;
    struct wf_principal p;

    (void)state;
    world_open(&w);
    assert_int_equal(make_token(&w, "sam", "", 0, 1), WF_OK);
    assert_int_equal(token(&w, 1, &p), WF_OK);
    assert_string_equal(p.name, "sam");
    assert_string_equal(p.token_id, "tok-1");
    assert_int_equal(p.role, WF__ROLE__RESPONDER);
    assert_int_equal(p.n_scopes, 2);
    assert_string_equal(p.scopes[1], "LogService");
    assert_int_equal(make_token(&w, "sam", "", WF__ROLE__ADMIN, 2), WF_PERMISSION_DENIED);
    refused(&w, "ROLE_TOO_LOW", "at most role RESPONDER, not ADMIN");
    assert_int_equal(make_token(&w, "sam", "tia", 0, 2), WF_PERMISSION_DENIED);
    assert_int_equal(make_token(&w, "ada", "tia", WF__ROLE__ADMIN, 2), WF_PERMISSION_DENIED);
    assert_int_equal(make_token(&w, "ada", "tia", WF__ROLE__VIEWER, 2), WF_OK);
    assert_int_equal(token(&w, 2, &p), WF_OK);
    assert_int_equal(p.role, WF__ROLE__VIEWER);
    assert_int_equal(make_token(&w, "vic", "", WF__ROLE__INGEST, 3), WF_PERMISSION_DENIED);
    assert_int_equal(make_token(&w, "bot", "", WF__ROLE__INGEST, 3), WF_OK);
    assert_int_equal(make_token(&w, "sam", "", 0, 1), WF_ALREADY_EXISTS);
    refused(&w, "SECRET_REUSED", "");
    set_user(&w, "ada", "sam", WF__ACTOR_KIND__USER,
             WF__ROLE__VIEWER); // the token shrinks with its owner
    assert_int_equal(token(&w, 1, &p), WF_OK);
    assert_int_equal(p.role, WF__ROLE__VIEWER);
    set_user(&w, "ada", "sam", WF__ACTOR_KIND__USER, WF__ROLE__INGEST);
    assert_int_equal(token(&w, 1, &p), WF_OK);
    assert_int_equal(p.role, WF__ROLE__INGEST);
    world_close(&w);
}

// Whatever its owner may do.
static void a_token_cut_down_takes_no_command(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    assert_int_equal(command_role(&w, "ada", WF__ROLE__COMMANDER), WF_OK);
    assert_int_equal(declare(&w, "ricardo", "x"), WF_OK);
    assert_int_equal(make_token(&w, "chris", "", WF__ROLE__RESPONDER, 1), WF_OK);
    w.token = 1;
    assert_int_equal(claim(&w, "chris", WF__INCIDENT_ROLE__COMMANDER, "", "gone"),
                     WF_PERMISSION_DENIED);
    refused(&w, "ROLE_TOO_LOW", "needs COMMANDER");
    assert_int_equal(offer(&w, "ricardo", WF__INCIDENT_ROLE__COMMANDER, "", "chris"), WF_OK);
    w.token = 1;
    assert_int_equal(accept_role(&w, "chris", WF__INCIDENT_ROLE__COMMANDER, ""),
                     WF_PERMISSION_DENIED);
    refused(&w, "ROLE_TOO_LOW", "needs COMMANDER");
    w.token = 1;
    assert_int_equal(claim(&w, "chris", WF__INCIDENT_ROLE__SCRIBE, "", ""), WF_OK);
    assert_int_equal(accept_role(&w, "chris", WF__INCIDENT_ROLE__COMMANDER, ""), WF_OK);
    world_close(&w);
}

static void tokens_end(void **state)
{
    struct world w;
    struct wf_principal p;

    (void)state;
    world_open(&w);
    make_token(&w, "sam", "", 0, 1);
    make_token(&w, "sam", "", 0, 2);
    assert_int_equal(revoke_token(&w, "tia", "tok-1"), WF_PERMISSION_DENIED);
    assert_int_equal(revoke_token(&w, "sam", "tok-9"), WF_NOT_FOUND);
    refused(&w, "UNKNOWN_TOKEN", "tok-9");
    assert_int_equal(revoke_token(&w, "sam", "tok-1"), WF_OK);
    assert_int_equal(newest_event(&w)->access->action, WF__ACCESS_ACTION__REVOKED);
    uint64_t events = count_events(&w);
    assert_int_equal(revoke_token(&w, "ada", "tok-1"), WF_OK);
    assert_int_equal(count_events(&w), events);
    assert_int_equal(token(&w, 1, &p), WF_UNAUTHENTICATED);
    assert_string_equal(w.err.reason, "TOKEN_REVOKED");
    assert_int_equal(token(&w, 9, &p), WF_NOT_FOUND);
    assert_int_equal(token(&w, 2, &p), WF_OK);
    world_pass(&w, 90 * 24 * 3600);
    assert_int_equal(token(&w, 2, &p), WF_UNAUTHENTICATED);
    assert_string_equal(w.err.reason, "TOKEN_EXPIRED");
    world_pass(&w, WF_SPOOL_KEPT_MS / 1000);
    make_token(&w, "sam", "", 0, 3); // drops what has ended long ago
    Wf__ListTokensRequest r = WF__LIST_TOKENS_REQUEST__INIT;
    Wf__ListTokensResponse *list = query(&w, &r.base);
    assert_int_equal(list->n_tokens, 1);
    assert_string_equal(list->tokens[0]->id, "tok-3");
    remove_user(&w, "ada", "sam");
    assert_int_equal(token(&w, 3, &p), WF_UNAUTHENTICATED);
    world_close(&w);
}

static void few_expired_tokens_are_kept(void **state)
{
    Wf__ListTokensRequest r = WF__LIST_TOKENS_REQUEST__INIT;
    struct world w;

    (void)state;
    world_open(&w);
    for (int i = 1; i <= WF_TOKENS_REVOKED_KEPT + 20; i++) {
        assert_int_equal(make_token_with(&w, "sam", 0, 1, i), WF_OK);
        world_pass(&w, 2);
    }
    // The hash of an expired token is free again.
    assert_int_equal(make_token_with(&w, "sam", 0, 60, WF_TOKENS_REVOKED_KEPT), WF_OK);
    r.page_size = 1000;
    Wf__ListTokensResponse *list = query(&w, &r.base);
    assert_int_equal(list->n_tokens, WF_TOKENS_REVOKED_KEPT);
    world_close(&w);
}

static void a_token_does_not_outlive_the_one_it_was_made_with(void **state)
{
    struct world w;
    struct wf_principal p;

    (void)state;
    world_open(&w);
    assert_int_equal(make_token_with(&w, "sam", 0, 3600, 1), WF_OK);
    assert_int_equal(make_token_with(&w, "sam", 1, 3601, 2), WF_INVALID_ARGUMENT);
    refused(&w, "OUT_OF_RANGE", "(tok-1), which expires in 1h");
    blamed(&w, 0, "expires_in", 3600);
    assert_int_equal(make_token_with(&w, "sam", 1, 60, 2), WF_OK);
    assert_non_null(strstr(newest_event(&w)->text, "with tok-1"));
    assert_int_equal(make_token_with(&w, "sam", 1, 0, 3), WF_OK); // as long as it may
    world_pass(&w, 1800);
    assert_int_equal(token(&w, 2, &p), WF_UNAUTHENTICATED);
    assert_int_equal(token(&w, 3, &p), WF_OK);
    world_pass(&w, 1800);
    assert_int_equal(token(&w, 3, &p), WF_UNAUTHENTICATED);
    assert_int_equal(make_token_with(&w, "sam", 1, 60, 4), WF_UNAUTHENTICATED);
    refused(&w, "TOKEN_EXPIRED", "the token has expired");
    world_pass(&w, WF_SPOOL_KEPT_MS / 1000);
    assert_int_equal(make_token_with(&w, "sam", 0, 60, 4), WF_OK);
    Wf__ListTokensRequest r = WF__LIST_TOKENS_REQUEST__INIT;
    Wf__ListTokensResponse *list = query(&w, &r.base);
    assert_int_equal(list->n_tokens, 1); // what has ended is dropped
    assert_string_equal(list->tokens[0]->made_with, "");
    world_close(&w);
}

static void revoking_a_token_revokes_what_was_made_with_it(void **state)
{
    struct world w;
    struct wf_principal p;

    (void)state;
    world_open(&w);
    make_token_with(&w, "sam", 0, 0, 1);
    make_token_with(&w, "sam", 1, 0, 2);
    make_token_with(&w, "sam", 2, 0, 3);
    make_token_with(&w, "sam", 0, 0, 4);
    Wf__ListTokensRequest r = WF__LIST_TOKENS_REQUEST__INIT;
    Wf__ListTokensResponse *list = query(&w, &r.base);
    assert_string_equal(list->tokens[1]->made_with, "tok-2");
    assert_int_equal(revoke_token(&w, "sam", "tok-2"), WF_OK);
    assert_non_null(strstr(newest_event(&w)->text, "tok-2 (part) of sam, and 1 made with it"));
    assert_int_equal(token(&w, 1, &p), WF_OK);
    assert_int_equal(token(&w, 2, &p), WF_UNAUTHENTICATED);
    assert_int_equal(token(&w, 3, &p), WF_UNAUTHENTICATED);
    assert_string_equal(w.err.reason, "TOKEN_REVOKED");
    assert_int_equal(token(&w, 4, &p), WF_OK);
    assert_int_equal(make_token_with(&w, "sam", 3, 0, 5), WF_UNAUTHENTICATED);
    refused(&w, "TOKEN_REVOKED", "the token was revoked");
    world_close(&w);
}

// An admin's token makes one for somebody else, and the admin is removed.
static void a_removed_user_takes_along_what_their_tokens_made(void **state)
{
    struct world w;
    struct wf_principal p;
    Wf__CreateTokenCommand c = WF__CREATE_TOKEN_COMMAND__INIT;
    Wf__CreateTokenRequest r = WF__CREATE_TOKEN_REQUEST__INIT;
    uint8_t hash[WF_HASH_SIZE] = {2};

    (void)state;
    world_open(&w);
    set_user(&w, "ada", "chris", WF__ACTOR_KIND__USER, WF__ROLE__ADMIN);
    make_token_with(&w, "ada", 0, 0, 1);
    r.name = r.owner = "sam";
    c.request = &r;
    w.token = 1;
    c.secret_hash = (ProtobufCBinaryData){sizeof hash, hash};
    assert_int_equal(world_do(&w, "ada", &c.base), WF_OK);
    make_token(&w, "ada", "sam", 0, 3);
    remove_user(&w, "chris", "ada");
    assert_int_equal(token(&w, 2, &p), WF_UNAUTHENTICATED);
    assert_int_equal(token(&w, 3, &p), WF_UNAUTHENTICATED); // an orphan
    world_close(&w);
}

// Commands that a node let through, and that come to be applied when their callers have lost the
// right: the node did not know yet.
static void rights_are_those_of_the_index(void **state)
{
    struct world w;
    Wf__AddNoteRequest n = WF__ADD_NOTE_REQUEST__INIT;
    uint8_t *by_token, *by_certificate;
    size_t token_len, certificate_len;

    (void)state;
    world_open(&w);
    declare(&w, "ricardo", "x");
    make_token(&w, "sam", "", 0, 1);
    n.incident_id = INC;
    n.text = "x";
    w.token = 1;
    by_token = world_pack(&w, "sam", &n.base, &token_len);
    by_certificate = world_pack(&w, "sam", &n.base, &certificate_len);
    assert_int_equal(world_apply(&w, by_token, token_len), WF_OK);
    assert_string_equal(newest_event(&w)->actor->name, "sam");
    assert_int_equal(newest_event(&w)->actor->role, WF__ROLE__RESPONDER);
    set_user(&w, "ada", "sam", WF__ACTOR_KIND__USER, WF__ROLE__VIEWER);
    assert_int_equal(world_apply(&w, by_token, token_len), WF_PERMISSION_DENIED);
    refused(&w, "ROLE_TOO_LOW", "sam has the role VIEWER");
    assert_int_equal(world_apply(&w, by_certificate, certificate_len), WF_PERMISSION_DENIED);
    set_user(&w, "ada", "sam", WF__ACTOR_KIND__USER, WF__ROLE__RESPONDER);
    assert_int_equal(world_apply(&w, by_token, token_len), WF_OK);
    revoke_token(&w, "sam", "tok-1");
    assert_int_equal(world_apply(&w, by_token, token_len), WF_UNAUTHENTICATED);
    refused(&w, "TOKEN_REVOKED", "revoked");
    assert_int_equal(audit(&w, true)->entries[0]->code, WF_UNAUTHENTICATED);
    remove_user(&w, "ada", "sam");
    assert_int_equal(world_apply(&w, by_certificate, certificate_len), WF_PERMISSION_DENIED);
    refused(&w, "NO_ROLE", "sam has no role");
    free(by_token);
    free(by_certificate);
    world_close(&w);
}

// The log's time counts, and not that of the node that took the request.
static void a_token_ends_by_the_time_of_the_log(void **state)
{
    struct world w;
    struct wf_principal p;

    (void)state;
    world_open(&w);
    declare(&w, "ricardo", "x");
    make_token_with(&w, "sam", 0, 60, 1);
    w.token = 1;
    assert_int_equal(note(&w, "sam", "x"), WF_OK);
    world_pass(&w, 60);
    w.token = 1;
    assert_int_equal(note(&w, "sam", "x"), WF_UNAUTHENTICATED);
    refused(&w, "TOKEN_EXPIRED", "expired");
    world_pass(&w, -30); // a clock that is behind
    assert_int_equal(token(&w, 1, &p), WF_UNAUTHENTICATED);
    assert_string_equal(w.err.reason, "TOKEN_EXPIRED");
    world_close(&w);
}

static void a_token_stays_within_its_services(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    make_token(&w, "ada", "", 0, 1); // for IncidentService and LogService
    w.token = 1;
    assert_int_equal(declare(&w, "ada", "x"), WF_OK);
    w.token = 1;
    assert_int_equal(set_user(&w, "ada", "zoe", WF__ACTOR_KIND__USER, WF__ROLE__ADMIN),
                     WF_PERMISSION_DENIED);
    refused(&w, "OUT_OF_SCOPE", "tok-1");
    world_close(&w);
}

static int make_viewer_token(struct world *w, const char *who, uint8_t mark)
{
    Wf__CreateTokenCommand c = WF__CREATE_TOKEN_COMMAND__INIT;
    Wf__CreateTokenRequest r = WF__CREATE_TOKEN_REQUEST__INIT;
    uint8_t hash[WF_HASH_SIZE] = {mark};

    r.name = "screen";
    r.role = WF__ROLE__VIEWER;
    c.request = &r;
    c.secret_hash = (ProtobufCBinaryData){sizeof hash, hash};
    return world_do(w, who, &c.base);
}

static void a_lesser_token_is_not_its_owner(void **state)
{
    struct world w;
    struct wf_principal p;

    (void)state;
    world_open(&w);
    make_token_with(&w, "sam", 0, 0, 1);
    assert_int_equal(make_viewer_token(&w, "sam", 2), WF_OK);
    assert_int_equal(token(&w, 1, &p), WF_OK);
    assert_false(p.lesser);
    assert_int_equal(token(&w, 2, &p), WF_OK);
    assert_true(p.lesser);
    w.token = 2;
    assert_int_equal(revoke_token(&w, "sam", "tok-1"), WF_PERMISSION_DENIED);
    refused(&w, "ROLE_TOO_LOW", "tok-2 has fewer permissions than sam");
    assert_int_equal(make_token_with(&w, "sam", 2, 0, 3), WF_OK);
    w.token = 2;
    assert_int_equal(revoke_token(&w, "sam", "tok-3"), WF_OK); // its own work
    w.token = 2;
    assert_int_equal(revoke_token(&w, "sam", "tok-2"), WF_OK); // and itself
    w.token = 1;
    assert_int_equal(revoke_token(&w, "sam", "tok-1"), WF_OK);
    world_close(&w);
}

static void a_lost_secret_is_not_given_out_again(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    w.request_id = "r1";
    assert_int_equal(make_token(&w, "sam", "", 0, 1), WF_OK);
    w.request_id = "r1"; // the front asks for the same with another secret
    assert_int_equal(make_token(&w, "sam", "", 0, 1), WF_ALREADY_EXISTS);
    refused(&w, "SECRET_GONE", "tok-1 was created with request id \"r1\"");
    w.request_id = "r2";
    assert_int_equal(make_token(&w, "sam", "", WF__ROLE__ADMIN, 2), WF_PERMISSION_DENIED);
    world_close(&w);
}

static void last_use_is_recorded_by_nodes(void **state)
{
    struct world w;
    struct wf_principal p;
    Wf__TokenUseCommand u = WF__TOKEN_USE_COMMAND__INIT;
    const char *ids[] = {"tok-1", "nonsense"};

    (void)state;
    world_open(&w);
    make_token(&w, "sam", "", 0, 1);
    u.ids = ids;
    u.n_ids = 2;
    assert_int_equal(world_do(&w, "ada", &u.base), WF_PERMISSION_DENIED);
    refused(&w, "NODES_ONLY", "nodes");
    assert_int_equal(world_node(&w, &u.base), WF_OK);
    assert_int_equal(token(&w, 1, &p), WF_OK);
    assert_true(p.last_used == w.now); // the hour began before it was made
    world_pass(&w, 7200);
    assert_int_equal(world_node(&w, &u.base), WF_OK);
    assert_int_equal(token(&w, 1, &p), WF_OK);
    assert_true(p.last_used == w.now / 3600000 * 3600000);
    world_close(&w);
}

// A viewer made 10,000 tokens, and no admin could make one for ten years.
static void an_owners_tokens_take_no_room_from_others(void **state)
{
    struct world w;
    char id[32];
    uint8_t mark = 0;

    (void)state;
    world_open(&w);
    while (mark < WF_TOKENS_OF_ONE_MAX)
        assert_int_equal(make_token(&w, "vic", "", 0, ++mark), WF_OK);
    assert_int_equal(make_token(&w, "vic", "", 0, ++mark), WF_RESOURCE_EXHAUSTED);
    refused(&w, "TOO_MANY", "vic has reached the limit of 100 tokens");
    assert_int_equal(make_token(&w, "ada", "", 0, mark), WF_OK);
    for (int i = 1; i <= WF_TOKENS_OF_ONE_MAX + 3; i++) { // revoked ones do not count ...
        snprintf(id, sizeof id, "tok-%d", i <= WF_TOKENS_OF_ONE_MAX ? i : i + 1); // but ada's
        assert_int_equal(revoke_token(&w, "ada", id), WF_OK);
        assert_int_equal(make_token(&w, "vic", "", 0, ++mark), WF_OK);
    }
    Wf__ListTokensRequest r = WF__LIST_TOKENS_REQUEST__INIT;
    r.page_size = WF_PAGE_SIZE_MAX;
    r.owner = "vic"; // ... and do not heap up
    Wf__ListTokensResponse *l = query(&w, &r.base);
    assert_int_equal(l->n_tokens, WF_TOKENS_OF_ONE_MAX + WF_TOKENS_REVOKED_KEPT);
    world_close(&w);
}

// One caller who is refused again and again does not push out what is known of the others.
static void refusals_of_one_caller_are_counted(void **state)
{
    struct world w;
    uint32_t times = 0;

    (void)state;
    world_open(&w);
    declare(&w, "ricardo", "x");
    change(&w, "chris", WF__INCIDENT_STATE__CONFIRMED);
    for (int i = 0; i < 1000; i++)
        note(&w, "vic", "x");
    Wf__ListAuditEntriesResponse *a = audit(&w, true);
    assert_int_equal(a->n_entries, 1 + WF_AUDIT_REFUSALS_HOURLY);
    for (size_t i = 0; i < a->n_entries; i++)
        times += a->entries[i]->count;
    assert_int_equal(times, 1001);
    assert_int_equal(set_user(&w, "vic", "ada", 0, WF__ROLE__VIEWER),
                     WF_PERMISSION_DENIED); // not hidden behind these
    a = audit(&w, true);
    assert_int_equal(a->n_entries, 2 + WF_AUDIT_REFUSALS_HOURLY);
    assert_string_equal(a->entries[0]->target, "ada");
    world_pass(&w, 3600);
    note(&w, "vic", "x");
    assert_int_equal(audit(&w, true)->n_entries, 3 + WF_AUDIT_REFUSALS_HOURLY);
    world_close(&w);
}

static void refusals_are_audited(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    declare(&w, "ricardo", "x");
    size_t before = audit(&w, true)->n_entries;
    note(&w, "vic", "x");
    change(&w, "chris", WF__INCIDENT_STATE__CONFIRMED);
    w.epoch = 5;
    change(&w, "ricardo", WF__INCIDENT_STATE__CONFIRMED);
    w.epoch = 0;
    note(&w, "sam", ""); // a mistake, not a trespass
    Wf__ListAuditEntriesResponse *a = audit(&w, true);
    assert_int_equal(a->n_entries, before + 3);
    assert_int_equal(a->entries[0]->code, WF_ABORTED);
    assert_string_equal(a->entries[1]->actor->name, "chris");
    assert_string_equal(a->entries[1]->method, "/watchfire.v1.IncidentService/ChangeIncidentState");
    assert_string_equal(a->entries[1]->target, INC);
    assert_int_equal(a->entries[2]->code, WF_PERMISSION_DENIED);
    set_user(&w, "ada", "zoe", WF__ACTOR_KIND__USER, WF__ROLE__VIEWER);
    a = audit(&w, false);
    assert_int_equal(a->entries[0]->code, 0);
    assert_string_equal(a->entries[0]->message, "Ada added zoe as VIEWER");
    assert_int_equal(a->entries[0]->seq, count_events(&w));
    assert_int_equal(a->entries[0]->via, WORLD_VIA);
    assert_int_equal(newest_event(&w)->via, WORLD_VIA);
    world_close(&w);
}

static void nodes_report_refusals(void **state)
{
    struct world w;
    Wf__RefusalsCommand r = WF__REFUSALS_COMMAND__INIT;
    Wf__AuditEntry e = WF__AUDIT_ENTRY__INIT, *list[WF_REFUSALS_BATCH_MAX + 1];

    (void)state;
    world_open(&w);
    e.method = "/watchfire.v1.LogService/Search";
    e.code = WF_UNAUTHENTICATED;
    e.count = 40;
    e.seq = 77;
    for (int i = 0; i <= WF_REFUSALS_BATCH_MAX; i++)
        list[i] = &e;
    r.entries = list;
    r.n_entries = WF_REFUSALS_BATCH_MAX + 1;
    assert_int_equal(world_node(&w, &r.base), WF_INVALID_ARGUMENT);
    r.n_entries = 1;
    assert_int_equal(world_node(&w, &r.base), WF_OK);
    Wf__ListAuditEntriesResponse *a = audit(&w, true);
    assert_int_equal(a->entries[0]->count, 40);
    assert_int_equal(a->entries[0]->seq, 0);
    assert_true(wf_timestamp_ms(a->entries[0]->at) == w.now);
    world_close(&w);
}

static void audit_pages(void **state)
{
    struct world w;
    Wf__ListAuditEntriesRequest r = WF__LIST_AUDIT_ENTRIES_REQUEST__INIT;
    int seen = 0;
    char token_text[32] = "";

    (void)state;
    world_open(&w);
    for (int i = 0; i < 7; i++)
        note(&w, "vic", "x");
    r.actor = "vic";
    r.page_size = 3;
    do {
        r.page_token = token_text;
        Wf__ListAuditEntriesResponse *a = query(&w, &r.base);
        assert_non_null(a);
        seen += (int)a->n_entries;
        strcpy(token_text, a->next_page_token);
    } while (token_text[0] != '\0');
    assert_int_equal(seen, 7);
    r.page_token = "x";
    assert_null(query(&w, &r.base));
    assert_string_equal(w.err.reason, "BAD_PAGE_TOKEN");
    r.page_token = "";
    r.page_size = 1001;
    assert_null(query(&w, &r.base));
    assert_string_equal(w.err.reason, "OUT_OF_RANGE");
    world_close(&w);
}

static int count_up(void *ctx)
{
    ++*(unsigned *)ctx;
    return 0;
}

// The audit has every change of access there ever was, and a front thread reads it.
static void few_entries_are_found_without_a_look_at_all(void **state)
{
    static const struct {
        const char *actor;
        bool refusals_only;
        size_t n;
    } rows[] = {{"vic", false, 1}, {"vic", true, 1}, {"ada", true, 0}, {"", true, 1}};
    struct world w;
    Wf__ListAuditEntriesRequest r = WF__LIST_AUDIT_ENTRIES_REQUEST__INIT;

    (void)state;
    world_open(&w);
    declare(&w, "ricardo", "x");
    note(&w, "vic", "x");
    for (int i = 0; i < 2000; i++)
        set_user(&w, "ada", "zoe", WF__ACTOR_KIND__USER,
                 i % 2 == 0 ? WF__ROLE__VIEWER : WF__ROLE__RESPONDER);
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        unsigned hundreds = 0; // of steps of SQLite's machine
        r.actor = rows[i].actor;
        r.refusals_only = rows[i].refusals_only;
        sqlite3_progress_handler(w.r->db->conn, 100, count_up, &hundreds);
        Wf__ListAuditEntriesResponse *a = query(&w, &r.base);
        sqlite3_progress_handler(w.r->db->conn, 0, NULL, NULL);
        assert_non_null(a);
        assert_int_equal(a->n_entries, rows[i].n);
        assert_in_range(hundreds, 0, 10);
    }
    world_close(&w);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(users_are_set_by_admins),
        cmocka_unit_test(the_last_admin_stays),
        cmocka_unit_test(tokens_never_exceed_their_owner),
        cmocka_unit_test(a_token_cut_down_takes_no_command),
        cmocka_unit_test(tokens_end),
        cmocka_unit_test(few_expired_tokens_are_kept),
        cmocka_unit_test(a_token_does_not_outlive_the_one_it_was_made_with),
        cmocka_unit_test(revoking_a_token_revokes_what_was_made_with_it),
        cmocka_unit_test(a_removed_user_takes_along_what_their_tokens_made),
        cmocka_unit_test(rights_are_those_of_the_index),
        cmocka_unit_test(a_token_ends_by_the_time_of_the_log),
        cmocka_unit_test(a_token_stays_within_its_services),
        cmocka_unit_test(a_lesser_token_is_not_its_owner),
        cmocka_unit_test(a_lost_secret_is_not_given_out_again),
        cmocka_unit_test(last_use_is_recorded_by_nodes),
        cmocka_unit_test(an_owners_tokens_take_no_room_from_others),
        cmocka_unit_test(refusals_of_one_caller_are_counted),
        cmocka_unit_test(refusals_are_audited),
        cmocka_unit_test(nodes_report_refusals),
        cmocka_unit_test(audit_pages),
        cmocka_unit_test(few_entries_are_found_without_a_look_at_all),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
