// SPDX-License-Identifier: Apache-2.0
#include "state/accounts/login_change.h"

#include "state/auth/access.h"
#include "state/auth/grants.h"
#include "state/auth/login_email.h"
#include "state/auth/session_terms.h"
#include "state/contact_methods/login_address.h"
#include "state/contact_methods/quiet_contact.h"
#include "state/core/db/schema.h"
#include "state/core/facts.h"
#include "state/core/refuse.h"
#include "state/outbox/outbox.h"

// The hourly limit of notices does not apply, because other notices could use it up.
static void tell(struct wf_op *op, const Wf__Contact *to, const struct wf_notice *notice)
{
    if (!wf_db_int(&op->s->db, 0, "SELECT 1 FROM providers WHERE channel = ?", "i",
                   (int64_t)to->channel))
        return;
    Wf__Page *p = wf_outbox_new_for_address(op, to, WF__PAGE_KIND__REMINDER);
    wf_page_set_notice(op, p, notice);
    wf_outbox_send(op, p, "", op->time);
    op->work++;
}

static void announce(struct wf_op *op, const char *user, const char *address)
{
    struct wf_login_email old = wf_login_email_of(&op->s->db, op->arena, user);
    Wf__Contact mailbox = WF__CONTACT__INIT;

    if (!wf_has_schema(op, WF_SCHEMA_10) || sqlite3_stricmp(old.address, address) == 0)
        return;
    struct wf_notice *notice =
        WF_NOTICE(LOGIN_ADDRESS_CHANGED, "Your login email address was changed", .id = user,
                  .text = address, .detail = old.address);
    wf_facts_set_caller(op, &notice->facts);

    // A suspended address may be the attacker's. A deactivated user is told, or else deactivating
    // them for a moment would hide the change.
    mailbox.user = user;
    mailbox.channel = WF__CHANNEL__EMAIL;
    mailbox.address = *old.address && !wf_orphaned(&op->s->db, old.grant) ? old.address : "";
    if (*mailbox.address)
        tell(op, &mailbox, notice);
    for (const Wf__Contact *c = NULL; (c = wf_next_silent_contact(op, user, c));)
        if (c->channel != WF__CHANNEL__EMAIL || sqlite3_stricmp(c->address, mailbox.address) != 0)
            tell(op, c, notice);
}

void wf_login_email_change(struct wf_op *op, const char *user, const char *address)
{
    announce(op, user, address);
    wf_login_email_store(op, user, address);
}

static bool may_set(struct wf_op *op, const char *user, const char *address)
{
    if (op->actor->role == WF__ROLE__ADMIN)
        return wf_need_all_scopes(op, "a login email address") &&
               wf_may_choose_login_email(op, user, address);
    if (!wf_is(op, user))
        return wf_refuse(op, WF_PERMISSION_DENIED, WF_WHY_NOT_OWNER,
                         "only an admin can change another user's login email address");
    if (*op->who->token_id && !wf_caller_is_personal(op))
        return wf_refuse(op, WF_PERMISSION_DENIED, WF_WHY_ROLE_TOO_LOW,
                         "a token or a restricted session cannot change your login email address: "
                         "log in to the console again, or ask an admin");
    return !*address ||
           wf_db_int(&op->s->db, 0,
                     "SELECT 1 FROM contacts WHERE user = ? AND channel = ? AND code = 0"
                     " AND address = ? COLLATE NOCASE",
                     "sis", user, (int64_t)WF__CHANNEL__EMAIL, address) ||
           wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_NOT_VERIFIED, "email", 0,
                        "verify this address as a contact method first, or ask an admin to set it");
}

void wf_login_email_set(struct wf_op *op, const Wf__SetLoginEmailRequest *r)
{
    const char *user = *r->user ? r->user : op->actor->name;

    if (!may_set(op, user, r->email) || !wf_need_person(op, "user", user) ||
        (*r->email && !wf_need_login_email(op, user, r->email)))
        return;
    wf_login_email_change(op, user, r->email);
    (void)WF_ANSWER(op, Wf__SetLoginEmailResponse, wf__set_login_email_response__init);
}
