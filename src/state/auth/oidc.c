// SPDX-License-Identifier: Apache-2.0
#include "state/auth/oidc.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/limits/delivery.h"
#include "base/limits/state.h"
#include "proto/arena.h"
#include "proto/names.h"
#include "proto/older_client.h"
#include "state/auth/access.h"
#include "state/auth/grants.h"
#include "state/auth/groups.h"
#include "state/auth/oidc_checks.h"
#include "state/auth/oidc_links.h"
#include "state/auth/provided_name.h"
#include "state/auth/scim_links.h"
#include "state/auth/sent_groups.h"
#include "state/auth/sessions.h"
#include "state/core/hooks.h"
#include "state/core/methods.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/resources/update.h"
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

static void check_groups(struct wf_op *op, const Wf__Oidc *o)
{
    wf_need_line(op, "groups_claim", o->groups_claim, 0, WF_NAME_MAX);
    if (o->default_role == WF__ROLE__INGEST)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "default_role", 0,
                        "choose VIEWER or a higher role");
    if (!wf_need_range(op, "group_roles", o->n_group_roles, 0, WF_OIDC_GROUPS_MAX))
        return;
    for (size_t i = 0; i < o->n_group_roles; i++) {
        wf_need_line(op, wf_arena_printf(op->arena, "group_roles[%zu].group", i),
                     o->group_roles[i]->group, 1, WF_OIDC_CLIENT_MAX);
        if (!wf_role_suffices(o->group_roles[i]->role, WF__ROLE__VIEWER))
            wf_refuse_field(op, WF_WHY_OUT_OF_RANGE,
                            wf_arena_printf(op->arena, "group_roles[%zu].role", i), 0,
                            "choose VIEWER or a higher role");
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
    check_groups(op, o);
    wf_groups_check_teams(op, o);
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

// Checks an edit, and puts the old secret into an empty *secret if the client stays the same.
static bool need_editable(struct wf_op *op, const Wf__Oidc *o, ProtobufCBinaryData *secret)
{
    struct wf_bytes kept;
    const Wf__Oidc *old = wf_oidc_read(&op->s->db, op->arena, &kept);

    if (old && old->revision != o->revision)
        return wf_refuse(op, WF_ABORTED, WF_WHY_STALE_REVISION,
                         "somebody else changed the settings: read them again");
    if (!old || secret->len > 0 || kept.len == 0 || strcmp(old->client_id, o->client_id) != 0)
        return true;
    *secret = (ProtobufCBinaryData){kept.len, (uint8_t *)(uintptr_t)kept.data};
    return strcmp(old->issuer, o->issuer) == 0 ||
           wf_refuse_field(op, WF_WHY_REQUIRED, "secret", 0,
                           "enter the client secret again, because the issuer changes");
}

// Groups from SCIM give roles even while logins show none.
static bool has_unseen_groups(struct wf_db *db, const Wf__Oidc *o)
{
    bool unseen = wf_group_roles_pending(db, o);

    for (size_t i = 0; unseen && i < o->n_group_roles; i++)
        unseen = !wf_scim_has_group(db, o->group_roles[i]->group);
    return unseen;
}

void wf_oidc_set(struct wf_op *op, const Wf__SetOidcCommand *c)
{
    const Wf__Oidc *old = wf_oidc_read(&op->s->db, op->arena, NULL);
    ProtobufCBinaryData secret = c->sealed;
    Wf__Oidc *o = c->oidc ? wf_arena_clone(op->arena, &c->oidc->base) : NULL;

    if (!wf_need_all_scopes(op, "the login") ||
        (o && !wf_need_lasting(op, "change single sign-on")))
        return;
    if (o && old &&
        strcmp(o->issuer, old->issuer) == 0) // another issuer's groups mean something else
        wf_keep_newer_fields(op->arena, &o->base, &old->base, wf_client_schema(op));
    if (o) {
        o->claim = o->claim[0] != '\0' ? o->claim : "email";
        op->within = "oidc.";
        check(op, o);
        op->within = "";
    }
    wf_need_range(op, "sealed", c->sealed.len, 0, WF_SECRET_MAX + SEAL_BYTES);
    if (!wf_fits(op) || (o && c->edit && !need_editable(op, o, &secret)))
        return;
    if (old && (!o || !admits_the_same(old, o)))
        wf_logins_revoke_oidc(op);
    wf_oidc_links_remap(op, old, o);
    wf_oidc_checks_remap(op, old, o);
    if (o) {
        put(op, o, &secret);
    } else if (old) {
        wf_db_run(&op->s->db, "DELETE FROM oidc", "");
        wf_access_event(op, WF__ACCESS_OBJECT__OIDC, old->issuer, WF__ACCESS_ACTION__REVOKED,
                        WF__ROLE__UNSPECIFIED,
                        wf_arena_printf(op->arena, "%s ended the login at %s, and its sessions",
                                        op->display, old->issuer));
    }
    if (old)
        wf_grant_forget(op, WF_GRANT_OIDC, wf_oidc_name(op->arena, old));
    wf_groups_remap(op, old, o);
    Wf__SetOidcResponse *answer = WF_ANSWER(op, Wf__SetOidcResponse, wf__set_oidc_response__init);
    answer->oidc = o;
    answer->group_roles_pending = has_unseen_groups(&op->s->db, o);
}

static bool may_create(struct wf_op *op, const char *name)
{
    if (wf_db_int(&op->s->db, 0, "SELECT 1 FROM removed_users WHERE name = ?", "s", name))
        return wf_refuse(op, WF_PERMISSION_DENIED, WF_WHY_NO_ROLE,
                         "the user %s was removed: ask an admin for an invitation", name);
    return wf_need_new_user(op, name);
}

bool wf_oidc_refuse_groups(struct wf_op *op, const Wf__OidcSessionCommand *c)
{
    const char *why = "none of your groups has access to Watchfire: ask an admin";

    if (c->sent && c->sent->groups_claim == WF__GROUPS_CLAIM__OVERAGE)
        why = "the provider left out your groups because you have too many. Ask an admin to have "
              "it send only this application's groups";
    else if (!wf_login_has_groups(c))
        why = "the provider sent no groups for you, and you need one to log in. Ask an admin to "
              "check your groups at the provider";
    return wf_refuse(op, WF_PERMISSION_DENIED, WF_WHY_NO_ROLE, "%s", why);
}

static bool is_only_admin(struct wf_op *op, const Wf__User *u)
{
    return u->role == WF__ROLE__ADMIN && !wf_other_admins(op, u->name);
}

int wf_oidc_session_role(struct wf_op *op, const Wf__Oidc *o, const Wf__OidcSessionCommand *c)
{
    const Wf__User *u = wf_user_read(&op->s->db, op->arena, c->user);
    int role = o->role != 0 && (int)o->role < op->who->role ? (int)o->role : op->who->role;

    if (u && wf_group_effect(&op->s->db, o, c) == WF_GROUPS_UNKNOWN && !is_only_admin(op, u))
        role = MIN(role, (int)o->default_role);
    return role;
}

// A demotion by group is routine, so it suspends nothing.
bool wf_oidc_provision(struct wf_op *op, const Wf__Oidc *o, const Wf__OidcSessionCommand *c)
{
    const char *display = op->display;

    op->display = "Single sign-on";
    if (c->group_role == WF__ROLE__UNSPECIFIED)
        wf_groups_review_kept(op, o, c->user);
    op->display = display;
    Wf__User *u = wf_user_read(&op->s->db, op->arena, c->user);
    Wf__Role role = c->group_role != WF__ROLE__UNSPECIFIED ? c->group_role : o->default_role;
    enum wf_group_effect effect = wf_group_effect(&op->s->db, o, c);

    if (u ? effect == WF_GROUPS_IGNORED || u->kind != WF__ACTOR_KIND__USER : !o->create_users)
        return true;
    if (role == WF__ROLE__UNSPECIFIED && o->n_group_roles > 0)
        return wf_oidc_refuse_groups(op, c);
    if (u && role == WF__ROLE__VIEWER && wf_role_suffices(u->role, WF__ROLE__RESPONDER) &&
        wf_has_schema(op, WF_SCHEMA_10))
        role = WF__ROLE__RESPONDER; // wf_groups_remember() decides the rest
    if (u && (effect == WF_GROUPS_UNKNOWN || u->role == role || is_only_admin(op, u)))
        return true;
    if (!u) {
        if (!may_create(op, c->user))
            return false;
        u = WF_NEW(op->arena, Wf__User, wf__user__init);
        u->name = c->user;
        u->kind = WF__ACTOR_KIND__USER;
        u->display_name = wf_provided_display_name(op, c->user, c->display_name);
    }
    u->role = role != WF__ROLE__UNSPECIFIED ? role : WF__ROLE__VIEWER;
    op->display = "Single sign-on";
    wf_user_put(op, u);
    op->s->hooks->roles_access_changed(op);
    wf_grant_put(op, &(struct wf_new_grant){
                         .kind = WF_GRANT_ROLE,
                         .name = u->name,
                         .what = wf_enum_name(&wf__role__descriptor, (int)u->role),
                         .role = WF__ROLE__ADMIN,
                         .maker = wf_the_pager.name,
                         .on = wf_grant_id(op->arena, WF_GRANT_OIDC, wf_oidc_name(op->arena, o))});
    return true;
}

int wf_query_oidc(struct wf_state_reader *r, const Wf__GetOidcRequest *q, ProtobufCMessage **out,
                  struct wf_err *err)
{
    Wf__GetOidcResponse *answer =
        WF_NEW(&r->arena, Wf__GetOidcResponse, wf__get_oidc_response__init);

    (void)q, (void)err;
    answer->oidc = wf_oidc_read(r->db, &r->arena, NULL);
    answer->group_roles_pending = has_unseen_groups(r->db, answer->oidc);
    answer->n_recent_logins = wf_sent_groups_list(r->db, &r->arena, &answer->recent_logins);
    answer->checks =
        answer->oidc && !answer->oidc->no_checks ? wf_oidc_checks_summary(r->db, &r->arena) : NULL;
    *out = &answer->base;
    return WF_OK;
}

int wf_state_oidc(struct wf_state_reader *r, struct wf_arena *a, const Wf__Oidc **out,
                  struct wf_bytes *sealed, struct wf_err *err)
{
    *out = wf_oidc_read(r->db, a, sealed);
    return wf_reader_finish(r, WF_OK, err);
}
