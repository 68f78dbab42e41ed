// SPDX-License-Identifier: Apache-2.0
#include "state/auth/oidc_links.h"

#include <string.h>

#include "base/text/words.h"
#include "state/auth/grants.h"
#include "state/auth/login_email.h"
#include "state/auth/oidc.h"
#include "state/auth/oidc_checks.h"
#include "state/auth/scim_links.h"
#include "state/auth/sent_groups.h"
#include "state/core/actors.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/login.h"

// The column oidc_links.stage.
enum stage {
    CURRENT = 0,
    FORMER_PROVIDER = 1, // the user's last login was with another issuer or claim
    REMOVED = 2,         // the user was removed, and somebody else may have their name now
};

static const char *email_grant_of(struct wf_db *db, struct wf_arena *a, const char *user)
{
    const char *grant = wf_login_email_of(db, a, user).grant;

    return wf_orphaned(db, grant) ? "" : grant;
}

// Returns the email_grant of the user's link, or NULL if the user has no link that counts.
static const char *valid_link(struct wf_db *db, struct wf_arena *a, const char *user)
{
    const char *grant = wf_rows_text(
        db, a,
        wf_db_query(
            db,
            "SELECT email_grant FROM oidc_links WHERE user = ? AND subject NOT NULL AND stage = ?",
            "si", user, (int64_t)CURRENT));

    return grant && (!*grant || strcmp(grant, email_grant_of(db, a, user)) == 0) ? grant : NULL;
}

// True if the user has logged in with a claim that names them, even if they are not linked.
static bool is_known_by_name(struct wf_db *db, const char *user, enum stage oldest)
{
    return wf_db_int(db, 0,
                     "SELECT 1 FROM oidc_links WHERE user = ? AND email_grant = '' AND stage <= ?",
                     "si", user, (int64_t)oldest);
}

bool wf_oidc_knows_by_name(struct wf_db *db, const char *user)
{
    return is_known_by_name(db, user, CURRENT);
}

// Returns the user whose login email address the provider has verified, or has sent with SCIM as their userName.
static const char *owner_of_address(struct wf_db *db, struct wf_arena *a,
                                    const Wf__OidcSessionCommand *c)
{
    const Wf__Oidc *o = *c->email ? NULL : wf_oidc_read(db, a, NULL);
    const char *address = o ? wf_arena_printf(a, "%s%s", c->user, o->suffix) : c->email;
    const char *owner = wf_rows_text(
        db, a, wf_db_query(db, "SELECT user FROM login_emails WHERE email = ?", "s", address));

    return owner && (*c->email || wf_scim_names_user(db, owner, address)) ? owner : NULL;
}

// Applies the rules 2 to 4.
static struct wf_oidc_match find_unlinked(struct wf_db *db, struct wf_arena *a,
                                          const Wf__OidcSessionCommand *c)
{
    const struct wf_oidc_match by_name = {c->user, ""};
    const char *owner = owner_of_address(db, a, c);

    if (!owner || strcmp(owner, c->user) == 0 || is_known_by_name(db, c->user, FORMER_PROVIDER) ||
        is_known_by_name(db, owner, CURRENT))
        return by_name;
    const struct wf_oidc_match by_address = {owner, email_grant_of(db, a, owner)};
    return *by_address.email_grant ? by_address : by_name;
}

static bool has_subject(struct wf_db *db, const Wf__OidcSessionCommand *c)
{
    return c->subject_hash.len > 0 && wf_schema_version(db) >= WF_SCHEMA_8;
}

// The account's link to the user `former` no longer counts, and the other rules have found the user `found`.
// Refuses a login that would get around the removal or suspension by becoming another user.
static int check_former_link(struct wf_db *db, struct wf_arena *a, const Wf__OidcSessionCommand *c,
                             const char *former, const char *found, struct wf_err *err)
{
    struct wf_login_email email = wf_login_email_of(db, a, former);
    bool removed =
        wf_db_int(db, 0, "SELECT stage FROM oidc_links WHERE user = ?", "s", former) == REMOVED;
    struct wf_user_row user;

    if (strcmp(former, found) == 0)
        return WF_OK;
    if (removed && !wf_user_find(db, found, &user))
        return wf_fail(err, WF_PERMISSION_DENIED,
                       "the user %s was removed: ask an admin for an invitation", former);
    if (!removed && *c->email && sqlite3_stricmp(email.address, c->email) == 0 &&
        wf_orphaned(db, email.grant))
        return wf_fail(err, WF_PERMISSION_DENIED,
                       "the login email address of %s is suspended, because it was set with a "
                       "revoked credential. Ask an admin to set it again",
                       former);
    return WF_OK;
}

// True if it is the user's login email address, or one of their verified contact methods.
static bool has_address(struct wf_db *db, struct wf_arena *a, const char *user, const char *address)
{
    return sqlite3_stricmp(wf_login_email_of(db, a, user).address, address) == 0 ||
           wf_db_int(db, 0,
                     "SELECT 1 FROM contacts WHERE user = ? AND channel = ? AND code = 0"
                     " AND address = ? COLLATE NOCASE",
                     "sis", user, (int64_t)WF__CHANNEL__EMAIL, address);
}

// Refuses an account that has the name of the user c->user, but only addresses that are not theirs.
static int check_namesake(struct wf_db *db, struct wf_arena *a, const Wf__OidcSessionCommand *c,
                          struct wf_err *err)
{
    const Wf__Oidc *o = wf_oidc_read(db, a, NULL);
    const char *email = wf_text_or(c->email, c->claimed_email);
    const char *claim = wf_arena_printf(a, "%s%s", c->user, o ? o->suffix : "");

    if (!*email || !*wf_login_email_of(db, a, c->user).address ||
        is_known_by_name(db, c->user, CURRENT) || has_address(db, a, c->user, email) ||
        has_address(db, a, c->user, claim))
        return WF_OK;
    return wf_fail(err, WF_PERMISSION_DENIED,
                   "the user %s has another login email address. Ask an admin to set %s as the "
                   "login email address of your user, or to invite you with it",
                   c->user, email);
}

int wf_oidc_match(struct wf_db *db, struct wf_arena *a, const Wf__OidcSessionCommand *c,
                  struct wf_oidc_match *out, struct wf_err *err)
{
    *out = (struct wf_oidc_match){c->user, ""};
    if (!has_subject(db, c))
        return WF_OK;
    const char *linked =
        wf_rows_text(db, a,
                     wf_db_query(db, "SELECT user FROM oidc_links WHERE subject = ?", "b",
                                 c->subject_hash.data, c->subject_hash.len));
    const char *grant = linked ? valid_link(db, a, linked) : NULL;
    if (grant) {
        *out = (struct wf_oidc_match){linked, grant};
        return WF_OK;
    }
    *out = find_unlinked(db, a, c);
    if (linked && check_former_link(db, a, c, linked, out->user, err) != WF_OK)
        return WF_PERMISSION_DENIED;
    if (valid_link(db, a, out->user))
        return wf_fail(err, WF_PERMISSION_DENIED,
                       "the user %s is linked to another account at the provider. If your account "
                       "there was recreated, ask an admin for a new invitation, and open its link",
                       out->user);
    bool by_name = !*out->email_grant;
    return by_name && wf_schema_version(db) >= WF_SCHEMA_9 ? check_namesake(db, a, c, err) : WF_OK;
}

bool wf_need_oidc_match(struct wf_op *op, const Wf__OidcSessionCommand *c,
                        struct wf_oidc_match *out)
{
    struct wf_err err;

    return wf_oidc_match(&op->s->db, op->arena, c, out, &err) == WF_OK ||
           wf_refuse(op, WF_PERMISSION_DENIED, WF_WHY_NONE, "%s", err.msg);
}

int wf_state_oidc_user(struct wf_state_reader *r, struct wf_arena *a,
                       const Wf__OidcSessionCommand *c, const char **user, struct wf_err *err)
{
    struct wf_oidc_match match;
    int rc = wf_oidc_match(r->db, a, c, &match, err);

    *user = match.user;
    return wf_reader_finish(r, rc, err);
}

void wf_oidc_link(struct wf_op *op, const Wf__OidcSessionCommand *c, struct wf_oidc_match match)
{
    if (!has_subject(&op->s->db, c))
        return;
    wf_db_run(&op->s->db, "DELETE FROM oidc_links WHERE user = ? OR subject = ?", "sb", match.user,
              c->subject_hash.data, c->subject_hash.len);
    wf_db_run(&op->s->db, "INSERT INTO oidc_links VALUES(?, ?, ?, ?)", "sbsi", match.user,
              c->subject_hash.data, c->subject_hash.len, match.email_grant, (int64_t)CURRENT);
    if (*match.email_grant)
        wf_grant_note_sign_on(op, match.user, match.email_grant);
}

void wf_oidc_links_remap(struct wf_op *op, const Wf__Oidc *old, const Wf__Oidc *o)
{
    if (!old || !wf_has_schema(op, WF_SCHEMA_8))
        return;
    bool same_names = o && strcmp(old->issuer, o->issuer) == 0 && strcmp(old->claim, o->claim) == 0;
    // Entra ID gives one person another subject at each client.
    bool same_subjects = same_names && strcmp(old->client_id, o->client_id) == 0;
    // A link that was created under a weaker check may belong to the wrong account.
    bool same_checks = o && old->trust_unverified_email == o->trust_unverified_email &&
                       old->ignore_case == o->ignore_case &&
                       strcmp(old->hosted_domain, o->hosted_domain) == 0;
    if (!same_subjects || !same_checks)
        wf_db_run(
            &op->s->db,
            "UPDATE oidc_links SET subject = NULL, stage = ?1 WHERE user > '' AND stage <= ?1", "i",
            (int64_t)(same_names ? CURRENT : FORMER_PROVIDER));
    if (!same_subjects)
        wf_db_run(&op->s->db, "DELETE FROM oidc_links WHERE user > '' AND stage = ?", "i",
                  (int64_t)REMOVED);
}

void wf_oidc_unlink(struct wf_op *op, const char *user)
{
    if (wf_has_schema(op, WF_SCHEMA_8))
        wf_db_run(&op->s->db, "DELETE FROM oidc_links WHERE user = ?", "s", user);
}

void wf_oidc_remove_user(struct wf_op *op, const char *user)
{
    if (!wf_has_schema(op, WF_SCHEMA_8))
        return;
    wf_db_run(&op->s->db, "UPDATE oidc_links SET stage = ? WHERE user = ?", "is", (int64_t)REMOVED,
              user);
    wf_sent_groups_forget(op, user);
    wf_oidc_checks_forget(op, user);
    // While the offboarding can be undone, that must not allow login by email again.
    if (!wf_has_schema(op, WF_SCHEMA_10) ||
        !wf_db_int(&op->s->db, 0, "SELECT 1 FROM offboarded_accounts WHERE user = ?", "s", user))
        wf_oidc_checks_enable_user(op, user);
}
