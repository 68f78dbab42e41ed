// SPDX-License-Identifier: Apache-2.0
#include "state/auth/login_email.h"

#include <inttypes.h>
#include <string.h>

#include "base/limits/delivery.h"
#include "domain/pager/delivery/contact.h"
#include "domain/pager/delivery/mail_address.h"
#include "state/auth/access.h"
#include "state/auth/grants.h"
#include "state/auth/identifiers.h"
#include "state/auth/session_terms.h"
#include "state/core/db/schema.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"

struct wf_login_email wf_login_email_of(struct wf_db *db, struct wf_arena *a, const char *user)
{
    struct wf_login_email found = {"", ""};

    if (wf_schema_version(db) < WF_SCHEMA_3) // the doctor also asks before the migration
        return found;
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT email, id FROM login_emails WHERE user = ?", "s", user);

    if (wf_db_next(db, q)) {
        found.address = wf_arena_text(a, wf_db_text(q, 0));
        found.grant = wf_grant_id(a, WF_GRANT_LOGIN_EMAIL, wf_db_text(q, 1));
    }
    wf_db_done(q);
    return found;
}

bool wf_need_login_email(struct wf_op *op, const char *user, const char *address)
{
    struct wf_db *db = &op->s->db;

    if (!wf_need_line(op, "email", address, 1, WF_CONTACT_ADDRESS_MAX))
        return false;
    if (wf_contact_fault(WF__CHANNEL__EMAIL, address) || !wf_mail_address_ok(address))
        return wf_refuse_field(op, WF_WHY_BAD_CONTACT, "email", 0,
                               "enter an email address such as ada@example.com");
    const char *other =
        wf_rows_text(db, op->arena,
                     wf_db_query(db, "SELECT user FROM login_emails WHERE email = ? AND user <> ?",
                                 "ss", address, user));
    return !other || wf_refuse_at(op, WF_ALREADY_EXISTS, WF_WHY_ADDRESS_TAKEN, "email", 0,
                                  "%s already logs in with this address: use another", other);
}

bool wf_may_choose_login_email(struct wf_op *op, const char *user, const char *address)
{
    struct wf_login_email old = wf_login_email_of(&op->s->db, op->arena, user);
    struct wf_user_row u;

    return !*address || !wf_user_find(&op->s->db, user, &u) || u.granted_role != WF__ROLE__ADMIN ||
           (strcmp(old.address, address) == 0 && !wf_orphaned(&op->s->db, old.grant)) ||
           wf_need_lasting(op, "set an admin's login email address");
}

static void drop(struct wf_op *op, const char *user, const char *grant)
{
    wf_db_run(&op->s->db,
              "UPDATE tokens SET revoked = 1 WHERE owner = ? AND opened_ends <> 0"
              " AND 'tok-' || id IN (SELECT id FROM grants WHERE parent = ?)",
              "ss", user, grant);
    wf_db_run(&op->s->db, "DELETE FROM login_emails WHERE user = ?", "s", user);
    wf_grant_forget(op, WF_GRANT_LOGIN_EMAIL, strchr(grant, '/') + 1);
}

// Each change is a new grant, because the session that makes it may depend on the old one.
void wf_login_email_store(struct wf_op *op, const char *user, const char *address)
{
    struct wf_db *db = &op->s->db;
    struct wf_login_email old = wf_login_email_of(db, op->arena, user);

    if (strcmp(old.address, address) == 0 && !wf_orphaned(db, old.grant))
        return;
    uint64_t seq = wf_access_event(
        op, WF__ACCESS_OBJECT__ACCOUNT, user,
        *address ? WF__ACCESS_ACTION__CREATED : WF__ACCESS_ACTION__REVOKED, WF__ROLE__UNSPECIFIED,
        wf_arena_printf(op->arena, "%s %s the login email address of %s", op->display,
                        *address ? "set" : "removed", user));
    wf_identifiers_keep_address(op, user, old.address, true);
    if (*old.grant)
        drop(op, user, old.grant);
    if (!*address)
        return;
    wf_db_run(db, "INSERT INTO login_emails VALUES(?, ?, ?)", "iss", (int64_t)seq, user, address);
    wf_grant_put(
        op, &(struct wf_new_grant){.kind = WF_GRANT_LOGIN_EMAIL,
                                   .name = wf_arena_printf(op->arena, "%" PRIu64, seq),
                                   .what = wf_arena_printf(op->arena, "login email of %s", user),
                                   .owner = user});
}
