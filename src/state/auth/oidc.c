// SPDX-License-Identifier: Apache-2.0
#include "state/auth/oidc.h"

#include <stdio.h>
#include <string.h>

#include "proto/arena.h"
#include "state/auth/access.h"
#include "state/auth/grants.h"
#include "state/auth/sessions.h"
#include "state/core/reader.h"
#include "state/core/refuse.h"
#include "state/login.h"

enum { SEAL_BYTES = 64 }; // nonce, tag and the key's fingerprint

Wf__Oidc *wf_oidc_read(struct wf_db *db, struct wf_arena *a, struct wf_bytes *sealed)
{
    Wf__Oidc *o = NULL;
    sqlite3_stmt *q = wf_db_query(db, "SELECT doc, sealed FROM oidc", "");

    if (sealed)
        *sealed = (struct wf_bytes){NULL, 0};
    if (wf_db_next(db, q)) {
        o = wf_arena_unpack(a, &wf__oidc__descriptor, (size_t)sqlite3_column_bytes(q, 0),
                            sqlite3_column_blob(q, 0));
        if (sealed && (sealed->len = (size_t)sqlite3_column_bytes(q, 1)) > 0)
            sealed->data = wf_arena_copy(a, sqlite3_column_blob(q, 1), sealed->len);
    }
    wf_db_done(q);
    return o;
}

const char *wf_oidc_name(struct wf_arena *a, const Wf__Oidc *o)
{
    return wf_arena_printf(a, "%llu", (unsigned long long)o->revision);
}

static void check_scopes(struct wf_op *op, const Wf__Oidc *o)
{
    char field[32];

    if (!wf_need_range(op, "scopes", o->n_scopes, 0, WF_OIDC_SCOPES_MAX))
        return;
    for (size_t i = 0; i < o->n_scopes; i++) {
        snprintf(field, sizeof field, "scopes[%zu]", i);
        if (wf_need_line(op, field, o->scopes[i], 1, WF_NAME_MAX) && strchr(o->scopes[i], ' '))
            wf_refuse_field(op, WF_WHY_BAD_NAME, field, 0, "a scope is one word");
    }
}

static void check(struct wf_op *op, const Wf__Oidc *o)
{
    int64_t life;

    if (wf_need_url(op, "issuer", o->issuer, 1) &&
        (strncmp(o->issuer, "https://", 8) != 0 || strpbrk(o->issuer, "?#@")))
        wf_refuse_field(op, WF_WHY_BAD_URL, "issuer", 0,
                        "issuer must begin with https://, and have no user, query or fragment");
    wf_need_line(op, "client_id", o->client_id, 1, WF_OIDC_CLIENT_MAX);
    wf_need_line(op, "display_name", o->display_name, 0, WF_NAME_MAX);
    wf_need_line(op, "claim", o->claim, 1, WF_NAME_MAX);
    if (wf_need_line(op, "suffix", o->suffix, 0, WF_NAME_MAX) && strcmp(o->claim, "email") == 0 &&
        o->suffix[0] != '@')
        wf_refuse_field(op, WF_WHY_REQUIRED, "suffix", 0,
                        "suffix must name the domain whose addresses count: \"@example.com\"");
    wf_need_line(op, "hosted_domain", o->hosted_domain, 0, WF_NAME_MAX);
    check_scopes(op, o);
    if (o->role == WF__ROLE__INGEST)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "role", 0, "a browser needs VIEWER or more");
    wf_need_duration(op, "session_life", o->session_life, WF_SESSION_SECONDS_DEFAULT, 1,
                     WF_SESSION_SECONDS_MAX, &life);
}

static bool admits_the_same(const Wf__Oidc *a, const Wf__Oidc *b)
{
    return strcmp(a->issuer, b->issuer) == 0 && strcmp(a->client_id, b->client_id) == 0 &&
           strcmp(a->claim, b->claim) == 0 && strcmp(a->suffix, b->suffix) == 0 &&
           a->role == b->role && a->trust_unverified_email == b->trust_unverified_email &&
           a->ignore_case == b->ignore_case && strcmp(a->hosted_domain, b->hosted_domain) == 0;
}

static void put(struct wf_op *op, Wf__Oidc *o, const ProtobufCBinaryData *sealed)
{
    o->has_secret = sealed->len > 0;
    o->revision = op->s->meta.last_seq + 1;
    size_t len = wf__oidc__get_packed_size(o);
    uint8_t *doc = wf_arena_alloc(op->arena, len);
    wf__oidc__pack(o, doc);
    wf_db_run(&op->s->db, "INSERT OR REPLACE INTO oidc VALUES(1, ?, coalesce(?, x''))", "bb", doc,
              len, sealed->data, sealed->len);
    wf_access_event(
        op, WF__ACCESS_OBJECT__OIDC, o->issuer, WF__ACCESS_ACTION__CREATED, (int)o->role,
        wf_arena_printf(op->arena, "%s let users log in at %s, by the claim %s: NAME%s%s",
                        op->display, o->issuer, o->claim, o->suffix,
                        o->trust_unverified_email ? ", verified or not" : ""));
    wf_grant_put(op, &(struct wf_new_grant){.kind = WF_GRANT_OIDC,
                                            .name = wf_oidc_name(op->arena, o),
                                            .what = o->issuer,
                                            .role = WF__ROLE__ADMIN});
}

void wf_oidc_set(struct wf_op *op, const Wf__SetOidcCommand *c)
{
    const Wf__Oidc *old = wf_oidc_read(&op->s->db, op->arena, NULL);
    Wf__Oidc *o = c->oidc ? wf_arena_clone(op->arena, &c->oidc->base) : NULL;

    if (!wf_need_all_scopes(op, "the login"))
        return;
    if (o) {
        o->claim = o->claim[0] != '\0' ? o->claim : "email";
        op->within = "oidc.";
        check(op, o);
        op->within = "";
    }
    wf_need_range(op, "sealed", c->sealed.len, 0, WF_SECRET_MAX + SEAL_BYTES);
    if (!wf_fits(op))
        return;
    if (old && (!o || !admits_the_same(old, o)))
        wf_logins_revoke_oidc(op);
    if (o) {
        put(op, o, &c->sealed);
    } else if (old) {
        wf_db_run(&op->s->db, "DELETE FROM oidc", "");
        wf_access_event(op, WF__ACCESS_OBJECT__OIDC, old->issuer, WF__ACCESS_ACTION__REVOKED,
                        WF__ROLE__UNSPECIFIED,
                        wf_arena_printf(op->arena, "%s ended the login at %s, and its sessions",
                                        op->display, old->issuer));
    }
    if (old)
        wf_grant_forget(op, WF_GRANT_OIDC, wf_oidc_name(op->arena, old));
    WF_ANSWER(op, Wf__SetOidcResponse, wf__set_oidc_response__init)->oidc = o;
}

int wf_query_oidc(struct wf_state_reader *r, const Wf__GetOidcRequest *q, ProtobufCMessage **out,
                  struct wf_err *err)
{
    Wf__GetOidcResponse *answer =
        WF_NEW(&r->arena, Wf__GetOidcResponse, wf__get_oidc_response__init);

    (void)q, (void)err;
    answer->oidc = wf_oidc_read(r->db, &r->arena, NULL);
    *out = &answer->base;
    return WF_OK;
}

int wf_state_oidc(struct wf_state_reader *r, struct wf_arena *a, const Wf__Oidc **out,
                  struct wf_bytes *sealed, struct wf_err *err)
{
    *out = wf_oidc_read(r->db, a, sealed);
    return wf_reader_finish(r, WF_OK, err);
}
