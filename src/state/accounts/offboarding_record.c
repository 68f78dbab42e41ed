// SPDX-License-Identifier: Apache-2.0
#include "state/accounts/offboarding_record.h"

#include <string.h>

#include "base/limits/state.h"
#include "proto/fields.h"
#include "proto/names.h"
#include "state/accounts/places.h"
#include "state/auth/access.h"
#include "state/auth/former_users.h"
#include "state/auth/grants.h"
#include "state/auth/groups.h"
#include "state/auth/login_email.h"
#include "state/contact_methods/contacts.h"
#include "state/contact_methods/devices.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/core/private_texts.h"
#include "state/oncall/override_restore.h"
#include "state/oncall/overrides.h"
#include "state/oncall/time_off.h"

static const int64_t DAY_MS = 24 * 3600 * 1000;

static bool has_account(struct wf_db *db, const char *user)
{
    return wf_db_int(db, 0, "SELECT 1 FROM offboarded_accounts WHERE user = ?", "s", user) != 0;
}

// A faulty identity provider can remove a user, give them an empty account, and remove that too. The first record then
// stays. A user who has added contact methods since has started over.
void wf_offboarding_record_begin(struct wf_op *op, const char *user)
{
    struct wf_db *db = &op->s->db;

    if (!wf_has_schema(op, WF_SCHEMA_10))
        return;
    if (has_account(db, user) &&
        wf_db_int(db, 0, "SELECT 1 FROM contacts WHERE user = ? AND code = 0", "s", user))
        wf_former_user_drop_record(op, user);
    wf_due_set(op, WF_DUE_RESTORABLE, user, op->time + WF_RESTORE_DAYS * DAY_MS);
}

// --- duties -------------------------------------------------------------------------------------

static Wf__OffboardedDuty *new_duty(struct wf_op *op, const char *kind, const char *name)
{
    Wf__OffboardedDuty *duty = WF_NEW(op->arena, Wf__OffboardedDuty, wf__offboarded_duty__init);

    duty->kind = kind;
    duty->name = name;
    return duty;
}

// seq: the event that created what the duty quotes, for redactions; or 0.
static void add(struct wf_op *op, const char *user, const char *primary, uint64_t seq,
                const Wf__OffboardedDuty *duty)
{
    struct wf_bytes doc = wf_row_pack(op->arena, &duty->base);

    wf_db_run(&op->s->db, "INSERT INTO offboarded_duties VALUES(NULL, ?, ?, ?, ?)", "ssib", user,
              primary, (int64_t)seq, doc.data, doc.len);
}

// Returns the schedule that this one follows, or else its own name.
static const char *primary_of(struct wf_op *op, const char *schedule)
{
    const Wf__Schedule *s =
        (const void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_schedule, schedule);

    return s && *s->follows ? s->follows : schedule;
}

void wf_offboarding_record_resource(struct wf_op *op, const char *user, const struct wf_kind *k,
                                    const ProtobufCMessage *changed)
{
    if (!wf_has_schema(op, WF_SCHEMA_10))
        return;
    Wf__OffboardedDuty *duty = new_duty(op, wf_kind_word(k), wf_field_text(changed, "name"));
    const ProtobufCMessage *stored = wf_thing_find(&op->s->db, op->arena, k, duty->name);

    if (stored)
        wf_places_find(op->arena, k, stored, changed, user, duty);
    for (size_t i = 0; i < duty->n_places; i++)
        wf_former_user_note_successor(op, user, duty->places[i]->successor, WF_INHERITS_PLACE);
    if (duty->n_places > 0)
        add(op, user, k == &wf_kind_schedule ? primary_of(op, duty->name) : "", 0, duty);
}

void wf_offboarding_record_overrides(struct wf_op *op, const char *user, const char *schedule,
                                     Wf__Override *const *before, size_t n)
{
    if (!wf_has_schema(op, WF_SCHEMA_10) || n == 0)
        return;
    const char *primary = primary_of(op, schedule);

    for (size_t i = 0; i < n; i++) {
        // Whoever asked the leaver for cover has been told to ask somebody else.
        if (before[i]->offered && strcmp(before[i]->instead_of, user) != 0)
            continue;
        Wf__OffboardedDuty *duty = new_duty(op, WF_DUTY_OVERRIDE, schedule);
        duty->override = before[i];
        duty->override_after = wf_override_find(op, before[i]->id);
        if (!wf_overrides_agree(duty->override, duty->override_after))
            add(op, user, primary, wf_id_number("ovr-", before[i]->id), duty);
    }
}

void wf_offboarding_record_work(struct wf_op *op, const char *user, const char *kind,
                                const char *incident, uint32_t number, const char *successor)
{
    // The user's membership of a private incident does not come back.
    if (!wf_has_schema(op, WF_SCHEMA_10) ||
        wf_incident_is_private(&op->s->db, wf_incident_number(incident)))
        return;
    Wf__OffboardedDuty *duty = new_duty(op, kind, incident);

    duty->number = number;
    duty->successor = successor;
    add(op, user, "", 0, duty);
}

static void record_time_off(struct wf_op *op, const char *user)
{
    Wf__TimeOff **list;
    size_t n = wf_time_off_between(&op->s->db, op->arena, user, op->time, INT64_MAX, &list);

    for (size_t i = 0; i < n; i++) {
        Wf__OffboardedDuty *duty = new_duty(op, WF_DUTY_TIME_OFF, list[i]->id);
        duty->time_off = list[i];
        add(op, user, "", wf_id_number("off-", list[i]->id), duty);
    }
}

// It gets the lowest ID, so that the role is reviewed when the user has all other duties again.
static void record_group_role(struct wf_op *op, const Wf__User *u)
{
    enum wf_role_origin origin = wf_groups_role_origin(op, u);

    if (origin == WF_ROLE_FROM_ADMIN)
        return;
    const char *kind = origin == WF_ROLE_FROM_SCIM ? WF_DUTY_SCIM_ROLE : WF_DUTY_LOGIN_ROLE;
    struct wf_bytes doc = wf_row_pack(op->arena, &new_duty(op, kind, "")->base);
    wf_db_run(&op->s->db, "INSERT INTO offboarded_duties VALUES(?, ?, '', 0, ?)", "isb",
              wf_db_int(&op->s->db, 0, "SELECT min(id) FROM offboarded_duties", "") - 1, u->name,
              doc.data, doc.len);
}

bool wf_offboarding_record_has_group_role(struct wf_op *op, const char *user)
{
    struct wf_db *db = &op->s->db;
    const Wf__OffboardedDuty *last =
        wf_rows_doc(db, op->arena, &wf__offboarded_duty__descriptor,
                    wf_db_query(db,
                                "SELECT doc FROM offboarded_duties WHERE user = ? AND batch = ''"
                                " ORDER BY id LIMIT 1",
                                "s", user));

    return last && (strcmp(last->kind, WF_DUTY_SCIM_ROLE) == 0 ||
                    strcmp(last->kind, WF_DUTY_LOGIN_ROLE) == 0);
}

bool wf_offboarding_record_has_duties(struct wf_db *db, const char *user)
{
    return wf_db_int(db, 0, "SELECT 1 FROM offboarded_duties WHERE user = ?", "s", user) != 0;
}

size_t wf_offboarding_record_take(struct wf_op *op, const char *user, Wf__OffboardedDuty ***out)
{
    struct wf_db *db = &op->s->db;
    const char *primary = "";
    int64_t oldest = 0;
    size_t n = 0;
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT doc, batch, id FROM offboarded_duties WHERE user = ?"
                                  " ORDER BY batch DESC, id DESC",
                                  "s", user);

    *out = NULL;
    while (wf_db_next(db, q) && (n == 0 || (*primary && strcmp(wf_db_text(q, 1), primary) == 0))) {
        Wf__OffboardedDuty *duty = wf_row_doc(db, op->arena, &wf__offboarded_duty__descriptor, q);
        if (!duty)
            break;
        primary = wf_arena_text(op->arena, wf_db_text(q, 1));
        oldest = sqlite3_column_int64(q, 2);
        *out = wf_arena_grow(op->arena, *out, n++, duty);
    }
    wf_db_done(q);
    wf_db_run(db, "DELETE FROM offboarded_duties WHERE user = ? AND batch = ? AND id >= ?", "ssi",
              user, primary, oldest);
    return n;
}

// --- the account --------------------------------------------------------------------------------

Wf__OffboardedAccount *wf_offboarded_account(struct wf_db *db, struct wf_arena *a, const char *user)
{
    return wf_rows_doc(
        db, a, &wf__offboarded_account__descriptor,
        wf_db_query(db, "SELECT doc FROM offboarded_accounts WHERE user = ?", "s", user));
}

static void add_contacts(struct wf_op *op, Wf__OffboardedAccount *account)
{
    struct wf_db *db = &op->s->db;
    Wf__Contact *all[WF_CONTACTS_MAX];

    for (size_t i = 0, n = wf_contacts_all(db, op->arena, account->user->name, all); i < n; i++) {
        if (!all[i]->verified)
            continue;
        Wf__OffboardedContact *c =
            WF_NEW(op->arena, Wf__OffboardedContact, wf__offboarded_contact__init);
        c->contact = all[i];
        c->subscription = wf_device_read(db, op->arena, wf_contact_number(all[i]->id));
        account->contacts = wf_arena_grow(op->arena, account->contacts, account->n_contacts++, c);
        wf_grant_retain(op, all[i]->user, all[i]->id);
    }
}

void wf_offboarding_record_account(struct wf_op *op, const char *user)
{
    struct wf_db *db = &op->s->db;
    Wf__OffboardedAccount account = WF__OFFBOARDED_ACCOUNT__INIT;

    if (!wf_has_schema(op, WF_SCHEMA_10) || !(account.user = wf_user_read(db, op->arena, user)))
        return;
    wf_due_set(op, WF_DUE_RESTORABLE, user, op->time + WF_RESTORE_DAYS * DAY_MS);
    record_time_off(op, user);
    if (has_account(db, user))
        return;
    struct wf_login_email login = wf_login_email_of(db, op->arena, user);
    account.login_email = login.address;
    account.login_email_grant = login.grant;
    account.offboarded_by = op->actor->name;
    wf_grant_retain(op, user, login.grant);
    add_contacts(op, &account);
    record_group_role(op, account.user);
    struct wf_bytes doc = wf_row_pack(op->arena, &account.base);
    wf_db_run(db, "INSERT INTO offboarded_accounts VALUES(?, ?, ?)", "sib", user, op->time,
              doc.data, doc.len);
}
