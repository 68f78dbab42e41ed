// SPDX-License-Identifier: Apache-2.0
#include "state/contact_methods/contacts.h"

#include <inttypes.h>
#include <string.h>

#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/contact.h"
#include "proto/fields.h"
#include "proto/names.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/auth/grants.h"
#include "state/auth/identifiers.h"
#include "state/core/db/undo.h"
#include "state/core/due.h"
#include "state/core/methods.h"
#include "state/core/near.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/core/resources/update.h"
#include "state/incident/incident.h"
#include "state/alerts/alerts.h"
#include "state/chat/messages/chat.h"
#include "state/chat/messages/chat_groups.h"
#include "state/chat/messages/chat_matches.h"
#include "state/contact_methods/devices.h"
#include "state/outbox/low_urgency.h"
#include "state/outbox/outbox.h"
#include "state/providers/provider.h"
#include "state/outbox/reroute.h"
#include "state/outbox/waiting.h"
#include "state/outbox/waking.h"
#include "state/forecast/reach.h"
#include "state/policies/risks.h"
#include "state/degraded/spooled.h"

enum { AFTER_MAX_S = 86400, HOUR_MS = 3600000 };

static const char *const changeable[] = {"rules", "disabled", "no_updates", "own_rules", NULL};

static const char *channel_of(const Wf__Contact *c)
{
    return wf_enum_name(&wf__channel__descriptor, c->channel);
}

// --- the table ----------------------------------------------------------------------------------

int64_t wf_contact_number(const char *id)
{
    return (int64_t)wf_id_number("con-", id);
}

const char *wf_contact_id(struct wf_arena *a, int64_t number)
{
    return wf_arena_printf(a, "con-%" PRId64, number);
}

Wf__Contact *wf_contact_read(struct wf_db *db, struct wf_arena *a, int64_t number)
{
    return wf_rows_doc(db, a, &wf__contact__descriptor,
                       wf_db_query(db, "SELECT doc FROM contacts WHERE id = ?", "i", number));
}

Wf__Contact *wf_contact_at(struct wf_op *op, Wf__Channel channel, const char *address)
{
    return wf_contact_find(&op->s->db, op->arena, channel, address);
}

Wf__Contact *wf_contact_find(struct wf_db *db, struct wf_arena *a, Wf__Channel channel,
                             const char *address)
{
    Wf__Contact *c =
        wf_rows_doc(db, a, &wf__contact__descriptor,
                    wf_db_query(db,
                                "SELECT doc FROM contacts WHERE address = ? AND channel = ?"
                                " AND code = 0 ORDER BY id",
                                "si", address, (int64_t)channel));

    return c ? c : wf_chat_match_at(db, a, channel, address);
}

bool wf_user_responds(struct wf_db *db, const char *user)
{
    struct wf_user_row u;

    return wf_user_find(db, user, &u) && wf_role_suffices(u.role, WF__ROLE__RESPONDER);
}

bool wf_contact_usable(struct wf_db *db, const Wf__Contact *c)
{
    return c && c->verified && !c->disabled && wf_user_responds(db, c->user);
}

size_t wf_contacts_all(struct wf_db *db, struct wf_arena *a, const char *user,
                       Wf__Contact *out[WF_CONTACTS_MAX])
{
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT doc FROM contacts WHERE user = ? AND code >= 0 ORDER BY id", "s", user);
    size_t n = 0;

    while (n < WF_CONTACTS_MAX && wf_db_next(db, q) &&
           (out[n] = wf_row_doc(db, a, &wf__contact__descriptor, q)))
        n++;
    wf_db_done(q);
    return n;
}

size_t wf_contacts_of(struct wf_db *db, struct wf_arena *a, const char *user,
                      Wf__Contact *out[WF_CONTACTS_MAX])
{
    size_t all = wf_user_responds(db, user) ? wf_contacts_all(db, a, user, out) : 0, n = 0;

    for (size_t i = 0; i < all; i++)
        if (out[i]->verified && !out[i]->disabled)
            out[n++] = out[i];
    return n;
}

bool wf_contacts_have_rule(const Wf__Contact *const *all, size_t n, Wf__Urgency urgency)
{
    for (size_t i = 0; i < n; i++)
        for (size_t k = 0; k < all[i]->n_rules; k++)
            if (all[i]->rules[k]->urgency == urgency)
                return true;
    return false;
}

bool wf_contacts_reach(struct wf_db *db, struct wf_arena *a, const char *user, Wf__Urgency urgency)
{
    struct wf_arena_mark mark = wf_arena_here(a);
    Wf__Contact *all[WF_CONTACTS_MAX];
    size_t n = urgency == WF__URGENCY__LOW ? wf_contacts_with_fallback(db, a, user, all)
                                           : wf_contacts_of(db, a, user, all);
    bool any = wf_contacts_have_rule((const Wf__Contact *const *)all, n, urgency);

    wf_arena_back(a, mark);
    return any;
}

// Puts a change on the record, and into the table. what: "Ada added".
static void put(struct wf_op *op, int action, Wf__Contact *c, const char *what)
{
    const char *address = c->address;

    c->address = "";
    wf_thing_event(op, action, &c->base,
                   wf_arena_printf(op->arena, "%s the contact %s (%s) of %s", what, c->id,
                                   channel_of(c), c->user));
    c->address = address;
    struct wf_bytes doc = wf_row_pack(op->arena, &c->base);
    wf_waking_note(op, c);
    if (wf_channel_of(c->channel)->user_groups)
        wf_chat_groups_look(op);
    wf_db_run(&op->s->db, "UPDATE contacts SET doc = ? WHERE id = ?", "bi", doc.data, doc.len,
              wf_contact_number(c->id));
}

// on: the credential that the contact method depends on; NULL: the caller's.
static void vouch(struct wf_op *op, const Wf__Contact *c, const char *on)
{
    wf_grant_put(op, &(struct wf_new_grant){
                         .kind = WF_GRANT_CONTACT,
                         .name = c->id,
                         .what = wf_arena_printf(op->arena, "%s of %s", channel_of(c), c->user),
                         .owner = c->user,
                         .on = on});
    wf_chat_matches_note_credential(op, c, on);
}

static const char *caller_has(struct wf_op *op, const char *done)
{
    return wf_arena_printf(op->arena, "%s %s", op->display, done);
}

static void erase(struct wf_op *op, const Wf__Contact *c)
{
    int64_t number = wf_contact_number(c->id);

    wf_db_run(&op->s->db, "DELETE FROM contacts WHERE id = ?", "i", number);
    wf_identifiers_keep_address(op, c->user, c->address, c->verified);
    wf_db_run(&op->s->db, "DELETE FROM reply_codes WHERE contact = ?", "i", number);
    wf_db_run(&op->s->db, "DELETE FROM replies WHERE contact = ?", "i", number);
    wf_device_set(op, number, NULL);
    wf_due_set(op, WF_DUE_CODE, wf_due_id(op, number), 0);
    wf_due_set(op, WF_DUE_TEST, wf_due_id(op, number), 0);
    wf_outbox_look_at_contact(op, number);
    if (c->verified)
        wf_alerts_look_for(op, c->user);
    if (wf_channel_of(c->channel)->user_groups)
        wf_chat_groups_look(op);
    wf_grant_forget(op, WF_GRANT_CONTACT, c->id);
    wf_marks_drop(&op->s->db, WF_MARK_CHAT_MATCH, c->id);
}

void wf_contacts_drop(struct wf_op *op, const char *user)
{
    Wf__Contact *all[WF_CONTACTS_MAX];
    size_t n = wf_contacts_all(&op->s->db, op->arena, user, all);

    for (size_t i = 0; i < n; i++)
        erase(op, all[i]);
    WF_EACH_CHAT (chat)
        wf_chat_match_drop(op, chat, user);
    wf_marks_drop(&op->s->db, WF_MARK_ANSWERED, user);
    if (wf_has_schema(op, WF_SCHEMA_6)) // a new account with this name has lost nothing
        wf_marks_drop(&op->s->db, WF_MARK_WORKED,
                      wf_arena_printf(op->arena, WF_SUBJECT_WAKING " %s", user));
}

static void changed(struct wf_op *op, Wf__Contact *c, const char *what)
{
    put(op, WF__CONFIG_ACTION__UPDATED, c, what);
    wf_alerts_look_for(op, c->user);
    if (c->disabled)
        wf_reroute_lost_contact(op, c);
    wf_outbox_look_at_contact(op, wf_contact_number(c->id));
}

void wf_contact_switch(struct wf_op *op, Wf__Contact *c, bool disabled)
{
    wf_spooled_heed(op, c->user, 0);
    if (!c->disabled == !disabled)
        return;
    c->disabled = disabled;
    changed(op, c, disabled ? "An answer by phone disabled" : "An answer by phone enabled");
}

static int64_t wait_ms(const Wf__ContactRule *r)
{
    return r->after ? wf_duration_ms(r->after) : 0;
}

// Returns the contact's first rule for urgent alerts, or NULL.
static Wf__ContactRule *first_urgent(const Wf__Contact *c)
{
    Wf__ContactRule *first = NULL;

    for (size_t i = 0; i < c->n_rules; i++)
        if (c->rules[i]->urgency == WF__URGENCY__HIGH &&
            (!first || wait_ms(c->rules[i]) < wait_ms(first)))
            first = c->rules[i];
    return first;
}

// Nobody has chosen to be paged later, so the person's next contact takes the place of the one that is gone.
static void move_up(struct wf_op *op, const Wf__Contact *gone)
{
    const Wf__ContactRule *was = first_urgent(gone);
    Wf__Contact *all[WF_CONTACTS_MAX], *next = NULL;
    size_t n = wf_contacts_of(&op->s->db, op->arena, gone->user, all);

    for (size_t i = 0; i < n; i++)
        if (first_urgent(all[i]) &&
            (!next || wait_ms(first_urgent(all[i])) < wait_ms(first_urgent(next))))
            next = all[i];
    if (!was || !next || wait_ms(first_urgent(next)) <= wait_ms(was))
        return;
    first_urgent(next)->after = was->after;
    next->own_rules = true;
    put(op, WF__CONFIG_ACTION__UPDATED, next, "The end of a device's subscription moved up");
}

void wf_contact_gone(struct wf_op *op, int64_t number)
{
    Wf__Contact *c = wf_contact_read(&op->s->db, op->arena, number);

    if (!c || c->disabled)
        return;
    c->disabled = true;
    changed(op, c, "The end of its subscription disabled");
    move_up(op, c);
}

void wf_contact_fall_due(struct wf_op *op, const char *number)
{
    Wf__Contact *c = wf_contact_read(&op->s->db, op->arena, wf_due_number(number));

    if (!c)
        return;
    put(op, WF__CONFIG_ACTION__DELETED, c, "No code was entered, which deleted");
    erase(op, c);
}

// --- checks -------------------------------------------------------------------------------------

static bool need_owner(struct wf_op *op, const char *user)
{
    return wf_is(op, user) || wf_as_admin(op) ||
           wf_refuse(op, WF_PERMISSION_DENIED, WF_WHY_NOT_OWNER,
                     "only %s or an admin can change these contact methods", user);
}

// A viewer is never paged, but can type the chat commands that only read. c may be NULL.
static bool is_for_viewers(const struct wf_op *op, const Wf__Contact *c)
{
    return c && wf_is_chat(c->channel) && wf_has_schema(op, WF_SCHEMA_9);
}

static bool need_role_for(struct wf_op *op, const Wf__Contact *c)
{
    return (is_for_viewers(op, c) && !op->who->lesser) || wf_need_role(op, WF__ROLE__RESPONDER);
}

static Wf__Contact *load(struct wf_op *op, const char *field, const char *id)
{
    Wf__Contact *c = wf_contact_read(&op->s->db, op->arena, wf_contact_number(id));

    if (c && c->matched)
        c = NULL;
    if (!need_role_for(op, c))
        return NULL;
    if (!c)
        wf_refuse_at(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_CONTACT, field, 0,
                     "there is no contact \"%s\": see watchfire contact list",
                     wf_arena_cut(op->arena, id, WF_USER_NAME_MAX));
    return c && need_owner(op, c->user) ? c : NULL;
}

// Checks the rules, and gives each its time: that of the same rule in old, or now.
static void check_rules(struct wf_op *op, const Wf__Contact *c, const Wf__Contact *old)
{
    int64_t ms;

    if (c->n_rules > WF_RULES_MAX)
        wf_refuse_field(op, WF_WHY_TOO_MANY, "rules", WF_RULES_MAX, "%zu rules, at most %d",
                        c->n_rules, WF_RULES_MAX);
    for (size_t i = 0; i < c->n_rules && i < WF_RULES_MAX; i++) {
        Wf__ContactRule *r = c->rules[i];
        Google__Protobuf__Timestamp *added = wf_arena_time(op->arena, op->time);
        if (r->urgency == WF__URGENCY__UNSPECIFIED)
            wf_refuse_field(op, WF_WHY_REQUIRED, "rules", 0, "rule %zu has no urgency", i + 1);
        wf_need_duration(op, wf_arena_printf(op->arena, "rules[%zu].after", i), r->after, 0, 0,
                         AFTER_MAX_S, &ms);
        for (size_t k = 0; old && k < old->n_rules; k++)
            if (old->rules[k]->urgency == r->urgency && wf_duration_ms(old->rules[k]->after) == ms)
                added = old->rules[k]->added_at;
        r->added_at = added;
    }
}

static void check_address(struct wf_op *op, const Wf__Contact *c)
{
    const char *example = wf_contact_fault(c->channel, c->address);
    const char *label = wf_has_schema(op, WF_SCHEMA_9) ? wf_channel_of(c->channel)->label : NULL;

    if (c->channel == WF__CHANNEL__UNSPECIFIED)
        wf_refuse_field(op, WF_WHY_REQUIRED, "channel", 0, "channel is missing");
    else if (wf_need_line(op, "address", c->address, 1, WF_CONTACT_ADDRESS_MAX) && example)
        wf_refuse_field(op, WF_WHY_BAD_CONTACT, "address", 0, "an address for %s looks like %s",
                        label ? label : channel_of(c), example);
}

static bool need_own_number(struct wf_op *op, const Wf__Contact *c)
{
    const Wf__Contact *other =
        c->channel == WF__CHANNEL__SMS ? wf_contact_at(op, c->channel, c->address) : NULL;

    return !other || wf_refuse(op, WF_ALREADY_EXISTS, WF_WHY_ADDRESS_TAKEN,
                               "this number is already contact method %s of %s: delete that first",
                               other->id, wf_named(op, "user", other->user));
}

// The links in a contact's pages answer alerts, and commands in a chat have all rights of its owner.
static bool need_all_rights(struct wf_op *op, const Wf__Contact *c)
{
    if (wf_is_chat(c->channel) && op->who->lesser)
        return wf_refuse(op, WF_PERMISSION_DENIED, WF_WHY_ROLE_TOO_LOW,
                         "a chat account acts with all rights of %s, and this token or session has "
                         "fewer: add it with a certificate",
                         c->user);
    return is_for_viewers(op, c) || wf_need_alert_rights(op, "a contact");
}

static bool need_room(struct wf_op *op, const Wf__Contact *c)
{
    Wf__Contact *all[WF_CONTACTS_MAX];
    size_t n = wf_contacts_all(&op->s->db, op->arena, c->user, all);

    for (size_t i = 0; i < n; i++)
        if (all[i]->channel == c->channel && strcmp(all[i]->address, c->address) == 0)
            return wf_refuse(op, WF_ALREADY_EXISTS, WF_WHY_ADDRESS_TAKEN,
                             "%s has this contact already; for a new code, first: watchfire "
                             "contact delete %s",
                             wf_named(op, "user", c->user), all[i]->id);
    wf_near(op, c->user, (int64_t)n, (int64_t)n + 1, WF_CONTACTS_MAX, "contacts");
    return n < WF_CONTACTS_MAX ||
           wf_refuse_at(op, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY, "user", WF_CONTACTS_MAX,
                        "%s has reached the limit of %d contact methods: delete one first",
                        wf_named(op, "user", c->user), WF_CONTACTS_MAX);
}

// Checks that a code or a test can be sent to the contact.
static bool need_way(struct wf_op *op, const Wf__Contact *c)
{
    struct wf_way_provider providers[WF_PROVIDERS_MAX];

    if (wf_providers_of(op, c->channel, providers) == 0)
        return wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NO_PROVIDER,
                         "no provider sends on the channel %s: an admin adds one with watchfire "
                         "provider create",
                         channel_of(c));
    return wf_outbox_tests(op, c->user, op->time - HOUR_MS) < WF_TESTS_HOURLY ||
           wf_refuse_at(op, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY, "user", WF_TESTS_HOURLY,
                        "%s was sent %d codes and tests within an hour: try again later",
                        wf_named(op, "user", c->user), WF_TESTS_HOURLY);
}

// --- default rules ------------------------------------------------------------------------------

void wf_contacts_check_defaults(struct wf_op *op, const Wf__User *u)
{
    int64_t ms;

    if (u->n_default_rules > WF_RULES_MAX)
        wf_refuse_field(op, WF_WHY_TOO_MANY, "default_rules", WF_RULES_MAX, "%zu rules, at most %d",
                        u->n_default_rules, WF_RULES_MAX);
    for (size_t i = 0; i < u->n_default_rules && i < WF_RULES_MAX; i++) {
        const Wf__DefaultRule *r = u->default_rules[i];
        const char *field = wf_arena_printf(op->arena, "default_rules[%zu]", i);
        if (!r->channel || !r->urgency)
            wf_refuse_field(op, WF_WHY_REQUIRED, field, 0,
                            "rule %zu needs a channel and an urgency", i + 1);
        wf_need_duration(op, wf_arena_printf(op->arena, "%s.after", field), r->after, 0, 0,
                         AFTER_MAX_S, &ms);
    }
}

static void add_rule(struct wf_op *op, Wf__Contact *c, Wf__Urgency urgency,
                     Google__Protobuf__Duration *after)
{
    Wf__ContactRule *r = WF_NEW(op->arena, Wf__ContactRule, wf__contact_rule__init);

    r->urgency = urgency;
    r->after = after;
    c->rules = wf_arena_grow(op->arena, c->rules, c->n_rules++, r);
}

// True if that changes the contact's rules.
static bool follow_defaults(struct wf_op *op, Wf__Contact *c)
{
    const Wf__User *u = wf_user_read(&op->s->db, op->arena, c->user);
    const Wf__Contact old = *c;

    if (c->own_rules)
        return false;
    c->rules = NULL;
    c->n_rules = 0;
    for (size_t i = 0; u && i < u->n_default_rules; i++)
        if (u->default_rules[i]->channel == c->channel)
            add_rule(op, c, u->default_rules[i]->urgency, u->default_rules[i]->after);
    if (c->n_rules == 0) {
        add_rule(op, c, WF__URGENCY__HIGH, NULL);
        if (wf_channel_of(c->channel)->quiet)
            add_rule(op, c, WF__URGENCY__LOW, NULL);
    }
    check_rules(op, c, &old);
    return !wf_field_equal(
        protobuf_c_message_descriptor_get_field_by_name(c->base.descriptor, "rules"), &c->base,
        &old.base);
}

void wf_contacts_follow_defaults(struct wf_op *op, const char *user)
{
    Wf__Contact *all[WF_CONTACTS_MAX];

    for (size_t i = 0, n = wf_contacts_all(&op->s->db, op->arena, user, all); i < n;
         i++, op->work++)
        if (follow_defaults(op, all[i]))
            changed(op, all[i], caller_has(op, "gave new default rules to"));
}

static bool gives_rules(const Wf__UpdateContactRequest *r)
{
    size_t n = r->update_mask ? r->update_mask->n_paths : 0;

    for (size_t i = 0; i < n; i++)
        if (strcmp(r->update_mask->paths[i], "rules") == 0)
            return true;
    return n == 0 && r->contact->n_rules > 0;
}

// --- requests -----------------------------------------------------------------------------------

static void add_verified(struct wf_op *op, Wf__Contact *c, const char *on);

// The service has confirmed the matched member's email address, so no code is needed.
static void add_matched_member(struct wf_op *op, Wf__Contact *c)
{
    const Wf__Contact *match = wf_chat_match_of(&op->s->db, op->arena, c->channel, c->user);
    const struct wf_channel_info *chat = wf_channel_of(c->channel);

    if (!match) {
        wf_refuse_field(op, WF_WHY_REQUIRED, "address", 0,
                        "no %s member has a verified email address of %s: %s", chat->service,
                        wf_named(op, "user", c->user),
                        chat->has_places ? "send the bot any message, and try again"
                                         : "enter the member ID");
        return;
    }
    c->address = match->address;
    check_rules(op, c, NULL);
    if (!wf_fits(op) || !need_room(op, c))
        return;
    add_verified(op, c, NULL);
    wf_chat_match_drop(op, c->channel, c->user);
    WF_ANSWER(op, Wf__CreateContactResponse, wf__create_contact_response__init)->contact = c;
}

void wf_contact_create(struct wf_op *op, const Wf__CreateContactCommand *cmd)
{
    const Wf__Contact *given = cmd->request ? cmd->request->contact : NULL;
    Wf__Contact *c = WF_NEW(op->arena, Wf__Contact, wf__contact__init);
    int64_t number = (int64_t)op->s->meta.last_seq + 1;

    if (!need_role_for(op, given) || !wf_need_message(op, "contact", given) ||
        !wf_need_range(op, "code", cmd->code, 100000, 999999) ||
        !wf_need_device(op, given->channel, cmd->request->subscription))
        return;
    op->within = "contact.";
    c->id = wf_contact_id(op->arena, number);
    c->user = given->user[0] != '\0' ? given->user : op->actor->name;
    c->channel = given->channel;
    c->address = given->address;
    if (!(is_for_viewers(op, c)
              ? wf_need_person(op, "user", c->user)
              : wf_need_recipient(op, "user", c->user, WF__INCIDENT_ROLE__UNSPECIFIED)) ||
        !need_owner(op, c->user) || !need_all_rights(op, c))
        return;
    wf_update(op, &c->base, &given->base, NULL, changeable);
    c->own_rules = c->own_rules || c->n_rules > 0;
    follow_defaults(op, c);
    if (wf_channel_of(c->channel)->matches_members && !*c->address &&
        wf_has_schema(op, WF_SCHEMA_9)) {
        add_matched_member(op, c);
        return;
    }
    check_address(op, c);
    check_rules(op, c, NULL);
    if (!wf_fits(op) || !need_room(op, c) || !need_own_number(op, c) || !need_way(op, c))
        return;
    wf_db_run(&op->s->db, "INSERT INTO contacts VALUES(?, ?, ?, ?, ?, 0, x'')", "isisi", number,
              c->user, (int64_t)c->channel, c->address, (int64_t)cmd->code);
    wf_device_set(op, number, cmd->request->subscription);
    put(op, WF__CONFIG_ACTION__CREATED, c, caller_has(op, "added"));
    vouch(op, c, NULL);
    wf_due_set(op, WF_DUE_CODE, wf_due_id(op, number), op->time + WF_CODE_MS);
    const char *text = wf_arena_printf(
        op->arena, "Your code is %u. Enter it%s: watchfire contact verify %s %u", cmd->code,
        wf_has_schema(op, WF_SCHEMA_3) ? " in your profile, or run" : "", c->id, cmd->code);
    wf_outbox_say(op, c, WF__PAGE_KIND__CODE,
                  WF_NOTICE(VERIFICATION_CODE, text, .number = (int32_t)cmd->code));
    WF_ANSWER(op, Wf__CreateContactResponse, wf__create_contact_response__init)->contact = c;
}

Wf__Contact *wf_contact_check_proposal(struct wf_op *op, const char *user, const Wf__Contact *given)
{
    Wf__Contact *c = WF_NEW(op->arena, Wf__Contact, wf__contact__init);

    c->user = user;
    c->channel = given->channel;
    c->address = given->address;
    wf_update(op, &c->base, &given->base, NULL, changeable);
    c->own_rules = c->own_rules || c->n_rules > 0;
    if (c->channel == WF__CHANNEL__WEB_PUSH)
        wf_refuse_field(op, WF_WHY_BAD_CONTACT, "channel", 0,
                        "web push cannot be proposed: the user adds it on the device");
    check_address(op, c);
    check_rules(op, c, NULL);
    return c;
}

static void add_verified(struct wf_op *op, Wf__Contact *c, const char *on)
{
    int64_t number = (int64_t)op->s->meta.last_seq + 1;

    c->id = wf_contact_id(op->arena, number);
    c->verified = true;
    follow_defaults(op, c);
    check_rules(op, c, NULL);
    wf_db_run(&op->s->db, "INSERT INTO contacts VALUES(?, ?, ?, ?, 0, 0, x'')", "isis", number,
              c->user, (int64_t)c->channel, c->address);
    put(op, WF__CONFIG_ACTION__CREATED, c, caller_has(op, "confirmed"));
    vouch(op, c, on);
    wf_alerts_look_for(op, c->user);
}

static void set_verified(struct wf_op *op, Wf__Contact *c, const char *on)
{
    int64_t number = wf_contact_number(c->id);

    c->verified = true;
    wf_db_run(&op->s->db, "UPDATE contacts SET code = 0, misses = 0 WHERE id = ?", "i", number);
    wf_due_set(op, WF_DUE_CODE, wf_due_id(op, number), 0);
    changed(op, c, caller_has(op, "verified"));
    vouch(op, c, on); // who has the code has the address
}

bool wf_contact_add_confirmed(struct wf_op *op, Wf__Contact *c)
{
    if (!need_all_rights(op, c) || !need_room(op, c) || !need_own_number(op, c))
        return false;
    add_verified(op, c, NULL);
    return true;
}

bool wf_contact_add_invited(struct wf_op *op, Wf__Contact *c, const char *session)
{
    Wf__Contact *all[WF_CONTACTS_MAX];
    size_t n = wf_contacts_all(&op->s->db, op->arena, c->user, all);

    for (size_t i = 0; i < n; i++)
        if (all[i]->channel == c->channel && sqlite3_stricmp(all[i]->address, c->address) == 0) {
            if (!all[i]->verified)
                set_verified(op, all[i], session);
            return true;
        }
    if (n == WF_CONTACTS_MAX)
        return false;
    add_verified(op, c, session);
    return true;
}

// A wrong code is refused, and counted all the same.
static bool need_code(struct wf_op *op, const Wf__Contact *c, const char *code)
{
    struct wf_db *db = &op->s->db;
    int64_t number = wf_contact_number(c->id);

    if (wf_db_int(db, 0, "SELECT misses FROM contacts WHERE id = ?", "i", number) >= WF_CODE_TRIES)
        return wf_refuse_field(op, WF_WHY_WRONG_CODE, "code", WF_CODE_TRIES,
                               "%d codes were wrong; add the contact again after: watchfire "
                               "contact delete %s",
                               WF_CODE_TRIES, c->id);
    if (wf_db_int(db, 0, "SELECT CAST(code AS TEXT) = ? FROM contacts WHERE id = ?", "si", code,
                  number))
        return true;
    wf_db_run(db, "UPDATE contacts SET misses = misses + 1 WHERE id = ?", "i", number);
    wf_undo_keep(op);
    return wf_refuse_field(op, WF_WHY_WRONG_CODE, "code", 0,
                           "this is not the code that was sent to %s", c->id);
}

void wf_contact_verify(struct wf_op *op, const Wf__VerifyContactRequest *r)
{
    Wf__Contact *c = load(op, "contact_id", r->contact_id);

    if (!c || (!c->verified &&
               (!need_all_rights(op, c) || !need_code(op, c, r->code) || !need_own_number(op, c))))
        return;
    if (!c->verified)
        set_verified(op, c, NULL);
    WF_ANSWER(op, Wf__VerifyContactResponse, wf__verify_contact_response__init)->contact = c;
}

void wf_contact_update(struct wf_op *op, const Wf__UpdateContactRequest *r)
{
    Wf__Contact *c;

    if (!wf_need_message(op, "contact", r->contact) ||
        !(c = load(op, "contact.id", r->contact->id)))
        return;
    op->within = "contact.";
    check_rules(op, r->contact, c);
    op->within = "";
    bool changes = wf_update(op, &c->base, &r->contact->base, r->update_mask, changeable) != 0;
    changes = changes || (gives_rules(r) && !c->own_rules);
    c->own_rules = c->own_rules || gives_rules(r);
    follow_defaults(op, c);
    if (!wf_fits(op) || !wf_need_revision(op, r->contact->revision, c->revision) ||
        !wf_need_change(op, changes, c->id))
        return;
    changed(op, c, caller_has(op, "changed"));
    WF_ANSWER(op, Wf__UpdateContactResponse, wf__update_contact_response__init)->contact = c;
}

void wf_contact_delete(struct wf_op *op, const Wf__DeleteContactRequest *r)
{
    Wf__Contact *c = load(op, "contact_id", r->contact_id);

    if (!c)
        return;
    put(op, WF__CONFIG_ACTION__DELETED, c, caller_has(op, "deleted"));
    wf_reroute_lost_contact(op, c);
    erase(op, c);
    Wf__DeleteContactResponse *answer =
        WF_ANSWER(op, Wf__DeleteContactResponse, wf__delete_contact_response__init);
    WF_SCOPED_FORECASTER(f, &op->s->db);
    answer->n_risks = wf_risks_of_user(&f, op->arena, c->user, &answer->risks);
}

// Lists the contacts that a test is for. Refuses if there is none.
static size_t need_tested(struct wf_op *op, const char *id, Wf__Contact *out[WF_CONTACTS_MAX])
{
    if (id[0] == '\0') {
        size_t n = wf_contacts_of(&op->s->db, op->arena, op->actor->name, out);
        if (n == 0)
            wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NOT_VERIFIED,
                      "%s has no contact that is verified and enabled: see watchfire contact add",
                      op->actor->name);
        return n;
    }
    const Wf__Contact *c = out[0] = load(op, "contact_id", id);
    if (c && op->by_admin)
        wf_refuse(op, WF_PERMISSION_DENIED, WF_WHY_NOT_OWNER, "only %s can send a test to %s",
                  c->user, c->id);
    else if (c && !wf_contact_usable(&op->s->db, c))
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NOT_VERIFIED,
                  c->verified ? "%s is disabled: see watchfire contact update %s --help"
                              : "%s waits for its code: watchfire contact verify %s CODE",
                  c->id, c->id);
    return wf_fits(op);
}

void wf_contact_test_due(struct wf_op *op, const char *number)
{
    const Wf__Contact *c = wf_contact_read(&op->s->db, op->arena, wf_due_number(number));

    if (c)
        wf_outbox_say(op, c, WF__PAGE_KIND__TEST,
                      &(struct wf_notice){.text = "This is the test that you asked for."});
}

void wf_contact_test(struct wf_op *op, const Wf__TestContactRequest *r)
{
    enum { SKEW_MS = 60000 }; // "now" by the caller's clock
    wf_unix_ms at = r->at ? wf_timestamp_ms(r->at) : op->time;
    Wf__Contact *all[WF_CONTACTS_MAX];
    size_t n = need_tested(op, r->contact_id, all);

    for (size_t i = 0; i < n && wf_fits(op); i++)
        need_way(op, all[i]);
    if (wf_fits(op) && (at < op->time - SKEW_MS || at > op->time + WF_TEST_AHEAD_MS))
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "at", 0, "at must be within the next 7 days");
    if (!wf_fits(op))
        return;
    Wf__TestContactResponse *answer =
        WF_ANSWER(op, Wf__TestContactResponse, wf__test_contact_response__init);
    answer->at = wf_arena_time(op->arena, at);
    answer->contact_ids = wf_arena_calloc(op->arena, n, sizeof *answer->contact_ids);
    for (size_t i = 0; i < n; i++) {
        const char *number = wf_due_id(op, wf_contact_number(all[i]->id));
        answer->contact_ids[answer->n_contact_ids++] = all[i]->id;
        wf_due_set(op, WF_DUE_TEST, number, at > op->time ? at : 0);
        if (at <= op->time)
            wf_contact_test_due(op, number);
    }
}

void wf_contacts_set_back(struct wf_op *op)
{
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    struct wf_db *db = &op->s->db;
    int64_t id = 0;
    Wf__Contact *c;

    while ((id = wf_db_int(db, 0, "SELECT min(id) FROM contacts WHERE id > ?", "i", id)) != 0 &&
           (c = wf_contact_read(db, op->arena, id))) {
        bool ahead = false;
        for (size_t i = 0; i < c->n_rules; i++)
            if (wf_timestamp_ms(c->rules[i]->added_at) > op->time) {
                c->rules[i]->added_at = wf_arena_time(op->arena, op->time);
                ahead = true;
            }
        struct wf_bytes doc = wf_row_pack(op->arena, &c->base);
        if (ahead)
            wf_db_run(db, "UPDATE contacts SET doc = ? WHERE id = ?", "bi", doc.data, doc.len, id);
        wf_arena_back(op->arena, mark);
    }
}
