// SPDX-License-Identifier: Apache-2.0
#include "state/chat/messages/chat_matches.h"

#include <glib.h>
#include <string.h>

#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/contact.h"
#include "state/auth/grants.h"
#include "state/auth/identifiers.h"
#include "state/chat/messages/chat_places.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/resources/things.h"
#include "state/chat/messages/chat_groups.h"
#include "state/contact_methods/contacts.h"
#include "state/outbox/outbox.h"
#include "state/providers/provider.h"

enum { CHANGES_MAX = 50 };

#define AMBIGUOUS     "ambiguous"
#define MISSING_SCOPE "missing scope"
#define RESTRICTED    "restricted"
#define MATCHES       "SELECT doc FROM contacts c WHERE code < 0 AND channel = ? AND "
#define COUNTS                                                                                     \
    " AND EXISTS (SELECT 1 FROM grants g JOIN grants address ON address.id = g.parent"             \
    " WHERE g.id = 'con-' || c.id AND NOT g.orphan AND NOT address.orphan AND NOT address.gone)"

// --- reading ---

// The statement's parameters are the chat and the key.
static Wf__Contact *first(struct wf_db *db, struct wf_arena *a, const char *sql, Wf__Channel chat,
                          const char *key)
{
    return wf_channel_of(chat)->matches_members
               ? wf_rows_doc(db, a, &wf__contact__descriptor,
                             wf_db_query(db, sql, "is", (int64_t)chat, key))
               : NULL;
}

Wf__Contact *wf_chat_match_at(struct wf_db *db, struct wf_arena *a, Wf__Channel chat,
                              const char *member)
{
    return first(db, a, MATCHES "address = ?" COUNTS, chat, member);
}

Wf__Contact *wf_chat_match_of(struct wf_db *db, struct wf_arena *a, Wf__Channel chat,
                              const char *user)
{
    return first(db, a, MATCHES "user = ?" COUNTS, chat, user);
}

static bool is_member_id(Wf__Channel chat, const char *address)
{
    const struct wf_channel_info *info = wf_channel_of(chat);

    return info->is_member && info->is_member(address);
}

static Wf__Channel chat_of_provider(struct wf_db *db, struct wf_arena *a, const char *name)
{
    const Wf__Provider *p = (void *)wf_thing_find(db, a, &wf_kind_provider, name);

    if (wf_schema_version(db) < WF_SCHEMA_10) // no other service had matches
        return WF__CHANNEL__SLACK;
    return p ? p->channel : WF__CHANNEL__UNSPECIFIED;
}

const Wf__Contact *wf_chat_account_of(struct wf_db *db, struct wf_arena *a, Wf__Channel chat,
                                      const char *user)
{
    Wf__Contact *all[WF_CONTACTS_MAX];

    for (size_t i = 0, n = wf_contacts_of(db, a, user, all); i < n; i++)
        if (all[i]->channel == chat && is_member_id(chat, all[i]->address))
            return all[i];
    const Wf__Contact *match = wf_chat_match_of(db, a, chat, user);
    return wf_contact_usable(db, match) ? match : NULL;
}

bool wf_chat_matches_lack_scope(struct wf_db *db, const char *provider)
{
    return wf_mark(db, WF_MARK_CHAT_MATCH, provider, MISSING_SCOPE) != 0;
}

const char *wf_chat_why_unknown(struct wf_op *op, Wf__Channel chat, const char *member,
                                const Wf__ChatMember *sender)
{
    const Wf__Contact *c = wf_contact_at(op, chat, member);
    const char *cause = "no user has your account as a verified contact method", *or_else = "";
    const struct wf_channel_info *info = wf_channel_of(chat);
    size_t shown = wf_has_schema(op, WF_SCHEMA_10) ? WF_CONTACT_ADDRESS_MAX : WF_USER_NAME_MAX;

    if (c)
        return c->disabled
                   ? "your contact method for this chat is disabled: enable it in your profile"
                   : "only responders can do this: ask an admin for that role";
    if (sender && !sender->full)
        cause = "guests and people of other organisations are not matched by email address";
    else if (sender)
        cause = wf_arena_printf(
            op->arena,
            "no Watchfire user has the confirmed email address of your %s account, or more "
            "than one has",
            info->service);
    else if (info->needs_scopes &&
             wf_db_int(&op->s->db, 0,
                       "SELECT 1 FROM marks JOIN providers USING(name) WHERE kind = ?"
                       " AND part = '" MISSING_SCOPE "'",
                       "i", (int64_t)WF_MARK_CHAT_MATCH))
        or_else = ". Or ask an admin to reinstall the Slack app from the current manifest: it then "
                  "recognises people by email address";
    return wf_arena_printf(
        op->arena,
        "%s. If you have a Watchfire account, add %s under Profile > Add contact "
        "method%s",
        cause, wf_arena_cut(op->arena, member, shown), or_else);
}

// --- who fits ---

struct fit {
    const char *user;  // NULL: nobody
    const char *grant; // of the user's address
    bool by_login;
};

static struct fit owner_of(struct wf_db *db, struct wf_arena *a, const char *email)
{
    struct fit found = {0};
    const char *owner = NULL;
    bool shared = false;
    sqlite3_stmt *q =
        wf_db_query(db,
                    "SELECT user, 'email/' || id, 1 FROM login_emails WHERE email = ?1 UNION ALL"
                    " SELECT user, 'con-' || id, 0 FROM contacts WHERE channel = ?2 AND code = 0"
                    " AND address = ?1 COLLATE NOCASE ORDER BY 3 DESC, 2",
                    "si", email, (int64_t)WF__CHANNEL__EMAIL);

    while (wf_db_next(db, q)) {
        struct fit row = {wf_arena_text(a, wf_db_text(q, 0)), wf_arena_text(a, wf_db_text(q, 1)),
                          sqlite3_column_int(q, 2)};
        shared |= owner && strcmp(owner, row.user) != 0;
        owner = row.user;
        if (!found.user && !wf_orphaned(db, row.grant) &&
            !wf_mark(db, WF_MARK_CHAT_MATCH, row.grant, RESTRICTED))
            found = row;
    }
    return shared ? (struct fit){0} : found;
}

// A disabled contact method counts too, because somebody has chosen that.
static bool has_contact_method(struct wf_db *db, Wf__Channel chat, const char *member,
                               const char *user)
{
    bool found = false;
    sqlite3_stmt *q =
        wf_db_query(db,
                    "SELECT address FROM contacts WHERE address = ?1 AND channel = ?3 AND code = 0"
                    " UNION ALL SELECT address FROM contacts WHERE user = ?2 AND channel = ?3"
                    " AND code = 0",
                    "ssi", member, user, (int64_t)chat);

    while (wf_db_next(db, q))
        found |= is_member_id(chat, wf_db_text(q, 0));
    return found;
}

static struct fit fit_of(struct wf_db *db, struct wf_arena *a, Wf__Channel chat,
                         const Wf__ChatMember *m)
{
    if (!wf_channel_of(chat)->matches_members || !m->full || m->ambiguous || !*m->email ||
        !is_member_id(chat, m->id) || wf_contact_fault(chat, m->id))
        return (struct fit){0};
    struct fit f = owner_of(db, a, m->email);
    return f.user && !has_contact_method(db, chat, m->id, f.user) ? f : (struct fit){0};
}

static bool is_stored(struct wf_db *db, struct wf_arena *a, Wf__Channel chat, const char *member,
                      struct fit f)
{
    const Wf__Contact *c = f.user ? wf_chat_match_at(db, a, chat, member)
                                  : first(db, a, MATCHES "address = ?", chat, member);

    if (!f.user || !c)
        return !f.user && !c;
    return wf_db_int(db, 0, "SELECT parent = ? FROM grants WHERE id = ?", "ss", f.grant, c->id);
}

// --- writing ---

// As for every contact method, the event has no address.
static void record(struct wf_op *op, int action, Wf__Contact *c)
{
    const char *address = c->address;

    c->address = "";
    wf_thing_event(op, action, &c->base,
                   wf_arena_printf(op->arena, "The %s account of %s is %s",
                                   wf_channel_of(c->channel)->service, c->user,
                                   action == WF__CONFIG_ACTION__CREATED ? "matched by email address"
                                                                        : "no longer matched"));
    c->address = address;
    if (wf_channel_of(c->channel)->user_groups)
        wf_chat_groups_look(op);
}

static void erase(struct wf_op *op, const Wf__Contact *c)
{
    int64_t number = wf_contact_number(c->id);

    wf_db_run(&op->s->db, "DELETE FROM contacts WHERE id = ?", "i", number);
    wf_db_run(&op->s->db, "DELETE FROM replies WHERE contact = ?", "i", number);
    wf_identifiers_keep_address(op, c->user, c->address, true);
    wf_outbox_look_at_contact(op, number);
    wf_grant_forget(op, WF_GRANT_CHAT_MATCH, c->id);
}

static void end_match(struct wf_op *op, const char *sql, Wf__Channel chat, const char *key)
{
    Wf__Contact *c = first(&op->s->db, op->arena, sql, chat, key);

    if (!c)
        return;
    record(op, WF__CONFIG_ACTION__DELETED, c);
    erase(op, c);
}

void wf_chat_match_drop(struct wf_op *op, Wf__Channel chat, const char *user)
{
    const Wf__Contact *c = first(&op->s->db, op->arena, MATCHES "user = ?", chat, user);

    if (c)
        erase(op, c);
}

static void store(struct wf_op *op, Wf__Channel chat, const char *member, struct fit f)
{
    end_match(op, MATCHES "address = ?", chat, member);
    if (!f.user)
        return;
    end_match(op, MATCHES "user = ?", chat, f.user);
    int64_t number = (int64_t)op->s->meta.last_seq + 1;
    Wf__Contact *c = WF_NEW(op->arena, Wf__Contact, wf__contact__init);
    c->id = wf_contact_id(op->arena, number);
    c->user = f.user;
    c->channel = chat;
    c->address = member;
    c->verified = c->matched = c->own_rules = c->no_updates = true;
    record(op, WF__CONFIG_ACTION__CREATED, c);
    struct wf_bytes doc = wf_row_pack(op->arena, &c->base);
    wf_db_run(&op->s->db, "INSERT INTO contacts VALUES(?, ?, ?, ?, -1, 0, ?)", "isisb", number,
              c->user, (int64_t)c->channel, member, doc.data, doc.len);
    wf_grant_put(
        op,
        &(struct wf_new_grant){
            .kind = WF_GRANT_CHAT_MATCH, .name = c->id, .what = "", .maker = "", .on = f.grant});
}

// The numbers of a private copy's events do not last, so a match needs a quorum.
void wf_chat_match_sender(struct wf_op *op, const char *provider, const Wf__ChatMember *sender)
{
    struct wf_db *db = &op->s->db;

    if (!sender || op->spooled || op->s->alone || !wf_provider_trusted(op, provider, op->time) ||
        wf_mark(db, WF_MARK_CHAT_MATCH, sender->id, AMBIGUOUS))
        return;
    Wf__Channel chat = chat_of_provider(db, op->arena, provider);
    struct fit f = fit_of(db, op->arena, chat, sender);
    if (f.user && !wf_chat_match_of(db, op->arena, chat, f.user))
        store(op, chat, sender->id, f);
}

void wf_chat_matches_update(struct wf_op *op, const Wf__ChatMembersCommand *c)
{
    struct wf_db *db = &op->s->db;

    if (!wf_need_thing(op, &wf_kind_provider, "provider", c->provider) ||
        !wf_need_range(op, "members", c->n_members, 0, CHANGES_MAX) ||
        !wf_need_trusted_provider(op, c->provider, op->time))
        return;
    for (size_t i = 0; i < c->n_members; i++)
        if (!wf_need_line(op, "members.id", c->members[i]->id, 1, WF_CONTACT_ADDRESS_MAX))
            return;
    Wf__Channel chat = chat_of_provider(db, op->arena, c->provider);
    if (wf_channel_of(chat)->needs_scopes)
        wf_db_run(db, "DELETE FROM marks WHERE kind = ? AND part = '" MISSING_SCOPE "'", "i",
                  (int64_t)WF_MARK_CHAT_MATCH);
    wf_mark_set(db, WF_MARK_CHAT_MATCH, c->provider, MISSING_SCOPE, c->missing_scope);
    for (size_t i = 0; i < c->n_members; i++, op->work++) {
        const Wf__ChatMember *m = c->members[i];
        struct fit f = fit_of(db, op->arena, chat, m);
        wf_mark_set(db, WF_MARK_CHAT_MATCH, m->id, AMBIGUOUS, m->ambiguous);
        if (!is_stored(db, op->arena, chat, m->id, f))
            store(op, chat, m->id, f);
    }
}

void wf_chat_matches_note_credential(struct wf_op *op, const Wf__Contact *c, const char *on)
{
    if (c->channel == WF__CHANNEL__EMAIL && wf_has_schema(op, WF_SCHEMA_9))
        wf_mark_set(&op->s->db, WF_MARK_CHAT_MATCH, c->id, RESTRICTED, !on && op->who->lesser);
}

// --- for API workers ---

bool wf_state_knows_chat_member(struct wf_state_reader *r, struct wf_arena *a, const char *provider,
                                const char *member)
{
    struct wf_err err;
    bool known = wf_schema_version(r->db) < WF_SCHEMA_9 ||
                 wf_contact_find(r->db, a, chat_of_provider(r->db, a, provider), member) ||
                 wf_chat_matches_lack_scope(r->db, provider);

    return wf_reader_finish(r, WF_OK, &err) != WF_OK || known;
}

void wf_state_trim_chat_member(struct wf_state_reader *r, struct wf_arena *a, Wf__ChatMember *m)
{
    struct wf_err err;
    bool fits = false;

    WF_EACH_CHAT (chat)
        fits |= fit_of(r->db, a, chat, m).user != NULL;
    if (!fits)
        m->email = "";
    (void)wf_reader_finish(r, WF_OK, &err);
}

struct candidate {
    Wf__ChatMember member;
    struct fit fit;
};

// If several members fit one user, only a single member with the login address is matched.
static void settle_rivals(GHashTable *best_of_user, struct candidate *c)
{
    struct candidate *rival = g_hash_table_lookup(best_of_user, c->fit.user);

    if (!rival || c->fit.by_login > rival->fit.by_login)
        g_hash_table_insert(best_of_user, (void *)(uintptr_t)c->fit.user, c);
    if (!rival)
        return;
    c->member.ambiguous = c->fit.by_login <= rival->fit.by_login;
    rival->member.ambiguous |= rival->fit.by_login <= c->fit.by_login;
}

static void add_change(struct wf_arena *a, Wf__ChatMembersCommand *out, Wf__ChatMember *m)
{
    if (out->n_members < CHANGES_MAX)
        out->members = wf_arena_grow(a, out->members, out->n_members++, m);
}

struct listing {
    Wf__Channel chat;
    GHashTable *listed, *fitting; // member IDs
    int64_t newest;
};

// Lists the stored members who no longer fit anybody.
static void add_former(struct wf_db *db, struct wf_arena *a, const struct listing *l,
                       Wf__ChatMembersCommand *out)
{
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT address FROM contacts WHERE code < 0 AND id <= ?"
                                  " UNION SELECT name FROM marks WHERE kind = ?"
                                  " AND part = '" AMBIGUOUS "'",
                                  "ii", l->newest, (int64_t)WF_MARK_CHAT_MATCH);

    while (wf_db_next(db, q)) {
        const char *id = wf_db_text(q, 0);
        if (!is_member_id(l->chat, id) || g_hash_table_contains(l->fitting, id) ||
            (!g_hash_table_contains(l->listed, id) && wf_chat_has_own_app(db, out->provider, id) &&
             wf_chat_match_at(db, a, l->chat, id)))
            continue;
        Wf__ChatMember *m = WF_NEW(a, Wf__ChatMember, wf__chat_member__init);
        m->id = wf_arena_text(a, id);
        add_change(a, out, m);
    }
}

bool wf_state_chat_match_changes(struct wf_state_reader *r, struct wf_arena *a,
                                 Wf__ChatMember *const *members, size_t n, int64_t newest,
                                 Wf__ChatMembersCommand *out)
{
    g_autoptr(GHashTable) listed = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GHashTable) fitting = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GHashTable) best_of_user = g_hash_table_new(g_str_hash, g_str_equal);
    struct candidate *all = wf_arena_calloc(a, n + 1, sizeof *all), *end = all;
    bool begun = wf_reader_begin(r);
    Wf__Channel chat = chat_of_provider(r->db, a, out->provider);
    struct wf_err err;

    for (size_t i = 0; i < n; i++) {
        g_hash_table_add(listed, (void *)(uintptr_t)members[i]->id);
        *end = (struct candidate){*members[i], fit_of(r->db, a, chat, members[i])};
        end->member.name = "";
        if (end->fit.user && g_hash_table_add(fitting, (void *)(uintptr_t)end->member.id))
            settle_rivals(best_of_user, end++);
    }
    add_former(r->db, a, &(struct listing){chat, listed, fitting, newest}, out);
    for (struct candidate *c = all; c < end; c++) {
        Wf__ChatMember *m = &c->member;
        if (!m->ambiguous != !wf_mark(r->db, WF_MARK_CHAT_MATCH, m->id, AMBIGUOUS) ||
            !is_stored(r->db, a, chat, m->id, m->ambiguous ? (struct fit){0} : c->fit))
            add_change(a, out, m);
    }
    bool changed = out->n_members > 0 ||
                   !out->missing_scope != !wf_chat_matches_lack_scope(r->db, out->provider);
    return wf_reader_end(r, begun, WF_OK, &err) == WF_OK && changed;
}

int64_t wf_state_newest_chat_match(struct wf_state_reader *r)
{
    struct wf_err err;
    int64_t id = wf_db_int(r->db, 0, "SELECT max(id) FROM contacts WHERE code < 0", "");

    return wf_reader_finish(r, WF_OK, &err) == WF_OK ? id : 0;
}

bool wf_state_may_match_through(struct wf_state_reader *r, const char *provider)
{
    struct wf_err err;
    bool suspended = wf_orphaned(r->db, wf_grant_id(&r->arena, WF_GRANT_PROVIDER, provider)) ||
                     wf_orphaned(r->db, wf_grant_id(&r->arena, WF_GRANT_SECRET, provider));

    return wf_reader_finish(r, WF_OK, &err) == WF_OK && !suspended;
}

uint64_t wf_state_chat_match_inputs(struct wf_state_reader *r)
{
    struct wf_err err;
    int64_t channels = INT64_C(1) << WF__CHANNEL__EMAIL;

    WF_EACH_CHAT (chat)
        channels |= (int64_t)wf_channel_of(chat)->matches_members << chat;
    int64_t sum = wf_chat_teams_hash(r->db) +
                  wf_db_int(r->db, 0,
                            "SELECT (SELECT total(id) FROM login_emails) + (SELECT 3 * total(id)"
                            " FROM contacts WHERE code = 0 AND ? >> channel & 1)"
                            " + (SELECT 7 * total(n) FROM grants WHERE orphan <> 0)",
                            "i", channels);

    return wf_reader_finish(r, WF_OK, &err) == WF_OK ? (uint64_t)sum : 0;
}
