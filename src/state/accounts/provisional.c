// SPDX-License-Identifier: Apache-2.0
#include "state/accounts/provisional.h"

#include <string.h>
#include <sys/param.h>

#include "base/limits/spool.h"
#include "base/limits/state.h"
#include "proto/time.h"
#include "state/accounts/accounts.h"
#include "state/auth/access.h"
#include "state/auth/grants.h"
#include "state/auth/login_email.h"
#include "state/auth/groups.h"
#include "state/auth/oidc.h"
#include "state/auth/oidc_links.h"
#include "state/auth/principal.h"
#include "state/auth/sent_groups.h"
#include "state/auth/sessions.h"
#include "state/core/allowance.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/methods.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/login.h"
#include "state/members/settings.h"
#include "state/degraded/alone.h"
#include "state/degraded/spooled.h"

enum { HOUR_MS = 3600000, MERGE_MS = 5 * 60000 };

static bool is_enabled(struct wf_db *db, struct wf_arena *a)
{
    return wf_schema_version(db) >= WF_SCHEMA_7 &&
           !wf_settings_read(db, a, NULL)->no_provisional_logins;
}

bool wf_state_has_provisional_logins(struct wf_state_reader *r, struct wf_arena *a)
{
    bool enabled = is_enabled(r->db, a);

    return wf_reader_finish(r, WF_OK, NULL) == WF_OK && enabled;
}

static bool refuse(struct wf_op *op, const char *why)
{
    return wf_refuse(op, WF_PERMISSION_DENIED, WF_WHY_NONE, "%s", why);
}

// True if the login's node had not applied the last such revocation. user "": of all login links.
static bool missed_revocation(struct wf_op *op, const char *user)
{
    // A private copy has its own indexes, and knows no more than its node did.
    return !op->s->alone && (uint64_t)wf_mark(&op->s->db, WF_MARK_LOGINS_ENDED, user, "") >
                                op->spooled->login->known_index;
}

// Checks that the user may log in, and is the one whom the node has let in.
static bool need_user(struct wf_op *op, const char *name, struct wf_user_row *user)
{
    const char *promised = op->spooled->person;

    if (!wf_user_find(&op->s->db, name, user) || user->deactivated ||
        !wf_role_suffices(user->role, WF__ROLE__VIEWER) ||
        (*promised && strcmp(promised, name) != 0))
        return refuse(op, "the user has no account, or no role that can log in");
    wf_spooled_heed(op, name, 0);
    return !missed_revocation(op, name) || refuse(op, "the user's sessions were revoked");
}

static void act_for(struct wf_op *op, const struct wf_user_row *user)
{
    struct wf_principal *who = wf_arena_alloc(op->arena, sizeof *who);

    wf_principal_certificate(&op->s->db, user->name, user->kind, who);
    wf_act_as(op, who);
}

// If the node's clock was ahead, the login's age is unknown. The session then lasts only for the rest of the merge.
static wf_unix_ms session_end(const struct wf_op *op)
{
    if (op->spooled->at_ms > op->time + WF_SPOOL_SKEW_MS)
        return op->time + MERGE_MS;
    return wf_when(op) + WF_PROVISIONAL_SESSION_SECONDS * 1000LL;
}

// Returns the session's number, or 0 after refusing.
static int64_t insert(struct wf_op *op, struct wf_new_token t)
{
    t.number = (int64_t)op->spooled->id;
    if (wf_db_int(&op->s->db, 0, "SELECT 1 FROM tokens WHERE id = ?", "i", t.number)) {
        refuse(op, "the session exists already");
        return 0;
    }
    return wf_login_insert(op, &t);
}

// Writes the event and the audit entry. did: "Ada logged in with a token".
static void record(struct wf_op *op, int64_t number, const char *did)
{
    Wf__Session *s = wf_login_read(op, number);
    char when[WF_RFC3339_SIZE];

    if (!s)
        return;
    WF_ANSWER(op, Wf__CreateLoginLinkResponse, wf__create_login_link_response__init)->session = s;
    wf_access_event(
        op, WF__ACCESS_OBJECT__SESSION, s->id, WF__ACCESS_ACTION__CREATED, (int)s->role,
        wf_arena_printf(
            op->arena, "%s on server %s without a quorum, at %s: provisional session %s%s%s", did,
            wf_arena_cut(op->arena, op->spooled->login->node, WF_NODE_NAME_MAX),
            wf_rfc3339(wf_when(op), when), s->id, *s->browser ? " in " : "", s->browser));
}

static void record_login(struct wf_op *op, int64_t number, const char *method)
{
    record(op, number, wf_arena_printf(op->arena, "%s logged in with %s", op->display, method));
}

static void by_token(struct wf_op *op, const Wf__CreateSessionCommand *c)
{
    const struct wf_principal *who = op->who;
    struct wf_user_row user;

    if (!*who->token_id || who->session || strcmp(op->cmd->caller->payer, who->name) != 0) {
        refuse(op, "this login needs a token");
        return;
    }
    if (!need_user(op, who->name, &user) ||
        !wf_need_line(op, "browser", c->browser, 1, WF_NAME_MAX))
        return;
    const struct wf_new_token t = {.secret_hash = &c->secret_hash,
                                   .name = c->browser,
                                   .owner = user.name,
                                   .scopes = wf_login_scopes(op),
                                   .role = who->role,
                                   .method = WF__LOGIN_METHOD__TOKEN,
                                   .ends = MIN(session_end(op), who->expires_at)};
    record_login(op, insert(op, t), "a token");
}

// The session gets the lower of the user's role and the role of their groups.
static void by_oidc(struct wf_op *op, const Wf__OidcSessionCommand *c)
{
    const Wf__Oidc *o = wf_oidc_read(&op->s->db, op->arena, NULL);
    const char *grant = o ? wf_grant_id(op->arena, WF_GRANT_OIDC, wf_oidc_name(op->arena, o)) : "";
    struct wf_oidc_match match;
    struct wf_user_row user;
    int64_t life;

    if (!o || o->revision != c->revision || wf_orphaned(&op->s->db, grant)) {
        refuse(op, "single sign-on was changed or suspended");
        return;
    }
    if (!wf_need_oidc_match(op, c, &match) || !wf_need_person(op, "user", match.user) ||
        !need_user(op, match.user, &user) ||
        !wf_need_line(op, "browser", c->browser, 1, WF_NAME_MAX) ||
        !wf_need_duration(op, "session_life", o->session_life, WF_SESSION_SECONDS_DEFAULT, 1,
                          WF_SESSION_SECONDS_MAX, &life))
        return;
    int role = o->role ? MIN((int)o->role, user.role) : user.role;
    Wf__OidcSessionCommand login = *c;
    login.user = match.user;
    wf_groups_add_scim_role(op, o, &login);
    if (wf_group_effect(&op->s->db, o, &login) != WF_GROUPS_IGNORED)
        role = MIN(role, (int)(login.group_role ? login.group_role : o->default_role));
    if (!wf_role_suffices(role, WF__ROLE__VIEWER)) {
        if (wf_login_has_groups(c))
            refuse(op, "none of your groups has access to Watchfire: ask an admin");
        else
            wf_oidc_refuse_groups(op, c);
        return;
    }
    act_for(op, &user);
    const struct wf_new_token t = {.secret_hash = &c->secret_hash,
                                   .name = c->browser,
                                   .owner = user.name,
                                   .scopes = "",
                                   .role = role,
                                   .method = WF__LOGIN_METHOD__OIDC,
                                   .ends = MIN(session_end(op), wf_when(op) + life),
                                   .on = grant};
    if (wf_need_allowance(op))
        record_login(op, insert(op, t), "OpenID Connect");
    if (wf_fits(op))
        wf_oidc_link(op, c, match);
}

static bool has_had_enough_links(struct wf_op *op, const char *user)
{
    return wf_db_int(
               &op->s->db, 0,
               "SELECT count(*) FROM tokens WHERE owner = ? AND method = ? AND created_at > ?",
               "sii", user, (int64_t)WF__LOGIN_METHOD__EMAIL,
               op->time - HOUR_MS) >= WF_LOGIN_EMAILS_HOURLY;
}

static void email_link(struct wf_op *op, const Wf__EmailLoginCommand *c)
{
    // Only the first merge, on the node that was asked, sends the email.
    bool sends = op->s->alone && op->s->alone->replies;
    const char *name = wf_login_email_user(op, c->email);
    struct wf_user_row user;

    if (!name || missed_revocation(op, "") || (sends && has_had_enough_links(op, name))) {
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NONE, "that address gets no login links");
        return;
    }
    if (!need_user(op, name, &user))
        return;
    const struct wf_new_token link = {
        .secret_hash = &c->secret_hash,
        .name = "",
        .owner = name,
        .scopes = "",
        .role = user.role,
        .method = WF__LOGIN_METHOD__EMAIL,
        .ends = MIN(session_end(op), wf_when(op) + WF_LOGIN_EMAIL_SECONDS * 1000LL),
        .opened_ends = session_end(op),
        .on = wf_login_email_of(&op->s->db, op->arena, name).grant};
    op->self.name = wf_the_pager.name; // a user may have the node's name
    int64_t number = insert(op, link);
    if (number == 0)
        return;
    record(op, number, wf_arena_printf(op->arena, "A login link was emailed to %s", name));
    if (sends)
        wf_login_email_send(op, name, c);
    else
        wf_login_email_note_providers(op);
}

static bool need_admin_certificate(struct wf_op *op)
{
    return (op->cmd->caller->token == 0 && op->actor->role == WF__ROLE__ADMIN) ||
           refuse(op, "without a quorum, only an admin's certificate can create a login link");
}

static void admin_link(struct wf_op *op, const Wf__CreateSessionCommand *c)
{
    const Wf__CreateLoginLinkRequest *r = c->request;
    struct wf_user_row user;
    int64_t link_life, life;

    if (!wf_need_message(op, "request", r) || !need_admin_certificate(op) ||
        !need_user(op, *r->owner ? r->owner : op->actor->name, &user))
        return;
    if (missed_revocation(op, "")) {
        refuse(op, "all login links were revoked");
        return;
    }
    wf_need_duration(op, "link_life", r->link_life, WF_LOGIN_LINK_SECONDS_DEFAULT, 1,
                     WF_LOGIN_LINK_SECONDS_MAX, &link_life);
    wf_need_duration(op, "session_life", r->session_life, WF_SESSION_SECONDS_DEFAULT, 1,
                     WF_SESSION_SECONDS_MAX, &life);
    int role = wf_fits(op) ? wf_need_token_role(op, user.name, (int)r->role) : 0;
    if (role == 0)
        return;
    if (role == WF__ROLE__INGEST) {
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "role", 0, "a browser needs VIEWER or more");
        return;
    }
    wf_unix_ms ends = MIN(session_end(op), wf_when(op) + life);
    ends = c->certificate_ends != 0 ? MIN(ends, c->certificate_ends) : ends;
    const struct wf_new_token link = {.secret_hash = &c->secret_hash,
                                      .name = "",
                                      .owner = user.name,
                                      .scopes = "",
                                      .role = role,
                                      .method = WF__LOGIN_METHOD__LINK,
                                      .ends = MIN(ends, wf_when(op) + link_life),
                                      .opened_ends = ends};
    record(op, insert(op, link),
           wf_arena_printf(op->arena, "%s created a login link for %s", op->display, user.name));
}

static void open_link(struct wf_op *op, const Wf__OpenSessionCommand *c)
{
    struct wf_db *db = &op->s->db;
    struct wf_user_row user;
    int64_t number = wf_db_int(db, 0,
                               "SELECT id FROM tokens WHERE secret_hash = ? AND opened_ends <> 0"
                               " AND revoked = 0 AND expires_at > ?",
                               "bi", c->link_hash.data, c->link_hash.len, wf_when(op));
    const Wf__Session *link = number >= WF_PROVISIONAL ? wf_login_read(op, number) : NULL;

    if (!link) {
        wf_refuse(op, WF_PERMISSION_DENIED, WF_WHY_UNKNOWN_TOKEN,
                  "the link was used, revoked or has expired");
        return;
    }
    if (!need_user(op, link->owner, &user) ||
        !wf_need_line(op, "browser", c->browser, 1, WF_NAME_MAX) ||
        !wf_need_secret(op, &c->secret_hash))
        return;
    act_for(op, &user);
    wf_login_use_link(op, number, user.name, c);
    record_login(op, number,
                 link->method == WF__LOGIN_METHOD__LINK ? "an admin's link" : "an emailed link");
}

void wf_provisional_apply(struct wf_op *op)
{
    const Wf__Command *c = op->cmd;

    if (c->request_case == WF__COMMAND__REQUEST_LOG_OUT)
        wf_login_end(op, c->log_out);
    else if (!is_enabled(&op->s->db, op->arena))
        refuse(op, "logins without a quorum are turned off");
    else if (c->request_case == WF__COMMAND__REQUEST_CREATE_SESSION &&
             !*c->create_session->browser && wf_has_schema(op, WF_SCHEMA_8))
        admin_link(op, c->create_session);
    else if (c->request_case == WF__COMMAND__REQUEST_CREATE_SESSION)
        by_token(op, c->create_session);
    else if (c->request_case == WF__COMMAND__REQUEST_OIDC_SESSION)
        by_oidc(op, c->oidc_session);
    else if (c->request_case == WF__COMMAND__REQUEST_EMAIL_LOGIN)
        email_link(op, c->email_login);
    else
        open_link(op, c->open_session);
}
