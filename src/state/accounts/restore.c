// SPDX-License-Identifier: Apache-2.0
#include "state/accounts/restore.h"

#include <string.h>

#include "base/limits/state.h"
#include "domain/pager/delivery/channel.h"
#include "proto/fields.h"
#include "state/accounts/offboarding_record.h"
#include "state/accounts/restore_parts.h"
#include "state/auth/access.h"
#include "state/auth/former_users.h"
#include "state/auth/grants.h"
#include "state/auth/leaving.h"
#include "state/auth/login_email.h"
#include "state/auth/oidc_checks.h"
#include "state/auth/scim_links.h"
#include "state/auth/tokens.h"
#include "state/auth/users.h"
#include "state/contact_methods/contacts.h"
#include "state/contact_methods/devices.h"
#include "state/core/actors.h"
#include "state/core/db/marks.h"
#include "state/core/methods.h"
#include "state/core/refuse.h"

void wf_restoration_report(const struct wf_restoration *r, bool restored, const char *kind,
                           const char *name)
{
    Wf__RestoreUserResponse *report = r->report;

    wf_leaving_add_transfer(r->op, restored ? &report->restored : &report->skipped,
                            restored ? &report->n_restored : &report->n_skipped, kind, name, "");
}

bool wf_restoration_succeeded(struct wf_op *op)
{
    uint64_t seq = op->result.seq;

    op->within = "";
    if (wf_fits(op))
        return true;
    wf__result__init(&op->result);
    wf__error_detail__init(&op->detail);
    op->result.seq = seq;
    return false;
}

// --- the account --------------------------------------------------------------------------------

static void grant_role(struct wf_op *op, const Wf__User *former, Wf__Role role)
{
    Wf__GrantRoleRequest grant = WF__GRANT_ROLE_REQUEST__INIT;

    grant.name = former->name;
    grant.kind = former->kind;
    grant.role = role;
    grant.returning = true;
    wf_role_grant(op, &grant);
}

// An account that exists keeps its role, unless its groups from SCIM give more, or the user could not be on call with it.
// Of a role from groups, a new account gets only what it needs to be on call. Today's groups decide the rest.
static void restore_role(struct wf_op *op, const Wf__User *former, bool is_new)
{
    struct wf_user_row now;

    if (is_new) {
        grant_role(op, former,
                   wf_offboarding_record_has_group_role(op, former->name) ? WF__ROLE__RESPONDER
                                                                          : former->role);
        wf_tokens_end_provisional(op, former->name);
    }
    if (!wf_fits(op))
        return;
    wf_scim_restore_groups(op, former->name);
    if (wf_role_suffices(former->role, WF__ROLE__RESPONDER) &&
        wf_user_find(&op->s->db, former->name, &now) &&
        !wf_role_suffices(now.granted_role, WF__ROLE__RESPONDER))
        grant_role(op, former, WF__ROLE__RESPONDER);
}

// Sets the fields that the account lacks. Only a new account gets the auditor permission.
static void restore_profile(const struct wf_restoration *r, const Wf__User *former, bool is_new)
{
    static const char *const fields[] = {"display_name",    "time_zone",
                                         "no_reports",      "default_rules",
                                         "shift_reminders", "no_low_urgency_fallback"};
    struct wf_op *op = r->op, trial = *op;
    const Wf__User *present = wf_user_read(&op->s->db, op->arena, r->user);
    Wf__UpdateUserRequest update = WF__UPDATE_USER_REQUEST__INIT;
    Wf__User blank = WF__USER__INIT, change = WF__USER__INIT;

    for (size_t i = 0; present && i < sizeof fields / sizeof *fields; i++) {
        const ProtobufCFieldDescriptor *f =
            protobuf_c_message_descriptor_get_field_by_name(&wf__user__descriptor, fields[i]);
        if (!wf_field_is_set(f, &present->base))
            wf_field_share(f, &change.base, &former->base);
    }
    change.auditor = is_new && former->auditor;
    if (!wf_need_display_name(&trial, "display_name", r->user, change.display_name)) {
        wf_restoration_report(r, false, "display name", r->user);
        change.display_name = "";
    }
    if (wf_messages_equal(&change.base, &blank.base))
        return;
    change.name = r->user;
    update.user = &change;
    wf_user_update(op, &update);
    op->within = "";
}

static void restore_login_email(const struct wf_restoration *r, const Wf__OffboardedAccount *former)
{
    struct wf_op *op = r->op, trial = *op;
    struct wf_db *db = &op->s->db;

    if (!*former->login_email || *wf_login_email_of(db, op->arena, r->user).address)
        return;
    bool usable = !wf_orphaned(db, former->login_email_grant) &&
                  wf_need_login_email(&trial, r->user, former->login_email);
    if (usable && !wf_may_choose_login_email(op, r->user, former->login_email))
        return;
    if (usable)
        wf_login_email_store(op, r->user, former->login_email);
    wf_restoration_report(r, usable, "login email", r->user);
}

static bool has_contact(struct wf_op *op, const Wf__Contact *c)
{
    return wf_db_int(&op->s->db, 0,
                     "SELECT 1 FROM contacts WHERE user = ? AND channel = ? AND address = ?"
                     " AND code >= 0",
                     "sis", c->user, (int64_t)c->channel, c->address) != 0;
}

// Companies give a leaver's mailbox to a successor or a namesake.
static bool is_anothers_mailbox(struct wf_op *op, const Wf__Contact *c)
{
    return c->channel == WF__CHANNEL__EMAIL &&
           wf_db_int(&op->s->db, 0, "SELECT 1 FROM login_emails WHERE email = ? AND user <> ?",
                     "ss", c->address, c->user);
}

// It gets a new ID, so that the links in earlier pages stay dead. The report has no addresses, because responses are stored.
static void restore_contact(const struct wf_restoration *r, const Wf__OffboardedContact *former)
{
    struct wf_op *op = r->op;
    Wf__Contact c = *former->contact;

    if (has_contact(op, &c))
        return;
    bool added = !wf_orphaned(&op->s->db, c.id) && !is_anothers_mailbox(op, &c) &&
                 wf_contact_add_confirmed(op, &c);
    (void)wf_restoration_succeeded(op); // somebody else may have the number now
    if (added)
        wf_device_set(op, wf_contact_number(c.id), former->subscription);
    wf_restoration_report(r, added, "contact method", wf_channel_of(c.channel)->label);
}

// A restore does not overrule the identity provider. deactivated: the provider had made the user leave.
static void follow_provider(const struct wf_restoration *r, bool deactivated)
{
    struct wf_op *op = r->op;
    struct wf_db *db = &op->s->db;

    if (wf_db_int(
            db, deactivated,
            "SELECT NOT active FROM scim_links CROSS JOIN scim_resources USING(id) WHERE user = ?",
            "s", r->user))
        wf_mark_set(db, WF_MARK_DISABLED_AT_PROVIDER, r->user, "", 1);
    if (wf_is_disabled_at_provider(db, r->user) &&
        *wf_login_email_of(db, op->arena, r->user).address)
        wf_restoration_report(r, false, "login by email", r->user);
}

static void restore_account(const struct wf_restoration *r, const Wf__OffboardedAccount *former)
{
    struct wf_op *op = r->op;
    const Wf__User *present = wf_user_read(&op->s->db, op->arena, r->user);
    bool deactivated = wf_mark(&op->s->db, WF_MARK_NAME_RESERVED, r->user, "") != 0;

    restore_role(op, former->user, !present);
    if (wf_fits(op))
        restore_profile(r, former->user, !present);
    if (wf_fits(op))
        restore_login_email(r, former);
    if (wf_fits(op))
        follow_provider(r, deactivated);
    for (size_t i = 0; i < former->n_contacts && wf_fits(op); i++)
        restore_contact(r, former->contacts[i]);
}

// --- the command --------------------------------------------------------------------------------

static const Wf__OffboardedAccount *need_account(struct wf_op *op, const char *user)
{
    if (!wf_need_user_name(op, "name", user) || !wf_need_all_scopes(op, "a restored account"))
        return NULL;
    const Wf__OffboardedAccount *former = wf_offboarded_account(&op->s->db, op->arena, user);
    struct wf_user_row now;

    if (wf_user_is_deactivated(&op->s->db, user))
        wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_USER_DEACTIVATED, "name", 0,
                     "%s is deactivated, not offboarded: reactivate the user instead",
                     wf_named(op, "user", user));
    else if (!former)
        wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_NOT_RESTORABLE, "name", 0,
                     "%s has no offboarding that can be undone. That is possible for %d days, but "
                     "not after an erasure, or a removal without a successor",
                     user, WF_RESTORE_DAYS);
    else if (wf_user_find(&op->s->db, user, &now) && now.kind != (int)former->user->kind)
        wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_KIND_CHANGED, "name", 0,
                     "%s is now the name of %s: remove that account with a successor first", user,
                     now.kind == WF__ACTOR_KIND__USER ? "a person" : "a service account");
    return wf_fits(op) ? former : NULL;
}

void wf_user_restore(struct wf_op *op, const Wf__RestoreUserRequest *request)
{
    const Wf__OffboardedAccount *former = need_account(op, request->name);
    const struct wf_restoration r = {
        op, request->name,
        WF_NEW(op->arena, Wf__RestoreUserResponse, wf__restore_user_response__init)};

    if (former)
        restore_account(&r, former);
    if (!wf_fits(op)) {
        op->response = NULL;
        return;
    }
    r.report->more = !wf_restore_duties(&r);
    r.report->user = wf_user_read(&op->s->db, op->arena, r.user);
    op->response = &r.report->base;
    if (r.report->more)
        return;
    wf_former_user_drop_record(op, r.user);
    wf_access_event(
        op, WF__ACCESS_OBJECT__USER, r.user, WF__ACCESS_ACTION__RESTORED, WF__ROLE__UNSPECIFIED,
        wf_arena_printf(op->arena, "%s undid the offboarding of %s", op->display, r.user));
}
