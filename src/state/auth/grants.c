// SPDX-License-Identifier: Apache-2.0
#include "state/auth/grants.h"

#include <string.h>

#include "base/limits/alerts.h"
#include "base/limits/state.h"
#include "proto/kinds.h"
#include "state/auth/access.h"
#include "state/auth/leaving.h"
#include "state/auth/tokens.h"
#include "state/core/due.h"
#include "state/core/hooks.h"
#include "state/core/methods.h"
#include "state/core/queries/page.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"

#define ALERT_KEY "access/orphans"

#define OF_KIND(K, Ks, kind, KIND, role, generic, noun, path, max, to, secrets, revocation, ...)   \
    IF_##revocation([WF_GRANT_##KIND] = {#kind "/", TEXTS_##revocation}, )
#define IF_NO_GRANT(...)
#define IF_GRANT(command, effect)    ROW
#define ROW(...)                     __VA_ARGS__
#define TEXTS_GRANT(command, effect) effect, command " delete "

static const struct {
    const char *prefix; // of its id
    const char *effect;
    const char *end; // the command that ends it; its name follows a blank
} kinds[] = {
    [WF_GRANT_SESSION] = {"", "is refused", "session revoke "},
    [WF_GRANT_SECRET] = {"secret/", "sends, takes no answers", "provider secret "},
    [WF_GRANT_OIDC] = {"oidc/", "lets nobody in", "oidc remove"},
    [WF_GRANT_SCIM] = {"scim/", "is refused", "scim disable"},
    [WF_GRANT_TOKEN] = {"", "is refused", "token revoke "},
    [WF_GRANT_CONTACT] = {"", "GETS PAGES, cannot answer", "contact delete "},
    [WF_GRANT_CALENDAR] = {"", "is refused", "calendar revoke "},
    [WF_GRANT_ROLE] = {"role/", "GOES ON", "user remove "},
    [WF_GRANT_KEY] = {"", "GOES ON", "key delete "},
    [WF_GRANT_QUIET] = {"", "", ""},
    [WF_GRANT_DRILL] = {"drill/", "plays no cues", "drill stop "},
    [WF_GRANT_LOGIN_EMAIL] = {"email/", "gets no login links", "user email --remove "},
    [WF_GRANT_SETTING] = {"setting/", "GOES ON", "settings set --help"},
    [WF_GRANT_CHAT_MATCH] = {"", "", ""},
    WF_KINDS(OF_KIND, ) // from proto/kinds.h
};

#define COLUMNS "n, id, kind, what, maker, parent, orphan, owner, role FROM grants g"
// True for a grant g that people can adopt at the time ?1: no session, acknowledgement, chat match or ended one.
#define LISTED                                                                                     \
    "g.gone = 0 AND g.kind NOT IN (1, 11, 22) AND (g.kind <> 5 OR EXISTS (SELECT 1 FROM tokens t"  \
    " WHERE t.id = CAST(substr(g.id, 5) AS INTEGER) AND t.revoked <> 1 AND t.expires_at > ?1))"
// Selects, as "tree", the grants that fit and all that rest on them through grants c that fit, too.
#define TREE(roots, through)                                                                       \
    "WITH RECURSIVE tree(id) AS (SELECT id FROM grants WHERE " roots                               \
    " UNION SELECT c.id FROM grants c JOIN tree ON c.parent = tree.id WHERE " through ") "
// The numbers of the tokens and sessions among the grants that fit.
#define TOKENS(which)                                                                              \
    "(SELECT CAST(substr(id, 5) AS INTEGER) FROM grants WHERE kind IN (1, 5) AND " which ")"
// The listed grants that rest on the access of the user ?2, and would outlast their removal.
#define OF_USER                                                                                    \
    TREE("maker = ?2", "1") "SELECT " COLUMNS " WHERE id IN tree AND owner <> ?2 AND " LISTED

struct grant {
    Wf__Grant *m;
    int64_t number;
    enum wf_grant_kind kind;
    const char *owner;
    int role;
};

const char *wf_grant_id(struct wf_arena *a, enum wf_grant_kind kind, const char *name)
{
    return wf_arena_printf(a, "%s%s", kinds[kind].prefix, name);
}

static struct grant row(struct wf_arena *a, sqlite3_stmt *q)
{
    Wf__Grant *m = WF_NEW(a, Wf__Grant, wf__grant__init);
    int kind = sqlite3_column_int(q, 2);
    const char *slash = strchr(wf_db_text(q, 1), '/');

    kind = kind >= WF_GRANT_SESSION && (size_t)kind < sizeof kinds / sizeof *kinds
               ? kind
               : WF_GRANT_SESSION;
    m->id = wf_arena_text(a, wf_db_text(q, 1));
    m->what = wf_arena_text(a, wf_db_text(q, 3));
    m->made_by = wf_arena_text(a, wf_db_text(q, 4));
    m->made_with = wf_arena_text(a, wf_db_text(q, 5));
    m->orphaned = sqlite3_column_int(q, 6) != 0;
    m->effect = kinds[kind].effect;
    bool takes_name = kind != WF_GRANT_OIDC && kind != WF_GRANT_SETTING && kind != WF_GRANT_SCIM;
    m->end_with = wf_arena_printf(a, "watchfire %s%s", kinds[kind].end,
                                  !takes_name                    ? ""
                                  : kind == WF_GRANT_LOGIN_EMAIL ? wf_db_text(q, 7)
                                  : slash                        ? slash + 1
                                                                 : m->id);
    return (struct grant){.m = m,
                          .number = sqlite3_column_int64(q, 0),
                          .kind = (enum wf_grant_kind)kind,
                          .owner = wf_arena_text(a, wf_db_text(q, 7)),
                          .role = sqlite3_column_int(q, 8)};
}

bool wf_orphaned(struct wf_db *db, const char *id)
{
    return wf_db_int(db, 0, "SELECT orphan FROM grants WHERE id = ?", "s", id) != 0;
}

const char *wf_grant_monitor_maker(struct wf_db *db, struct wf_arena *a, const char *key)
{
    return wf_rows_text(
        db, a,
        wf_db_query(db, "SELECT maker FROM grants WHERE id = ? AND kind IN (?, ?, ?)", "siii", key,
                    (int64_t)WF_GRANT_PROBE, (int64_t)WF_GRANT_HEARTBEAT, (int64_t)WF_GRANT_VITAL));
}

// True if that user has set up the grant, or one that it rests on.
static bool rests_on(struct wf_op *op, const char *id, const char *user)
{
    return wf_db_int(&op->s->db, 0,
                     "WITH RECURSIVE up(id) AS (SELECT ?1 UNION SELECT parent FROM grants"
                     " JOIN up USING(id)) SELECT 1 FROM grants WHERE id IN up AND +maker = ?2",
                     "ss", id, user);
}

// Unlike wf_is(), this is also true for a service.
static bool is_caller(const struct wf_op *op, const char *user)
{
    return op->actor->kind != WF__ACTOR_KIND__NODE && strcmp(op->actor->name, user) == 0;
}

// True if the caller is that user, or has a token that rests on their access.
static bool speaks_for(struct wf_op *op, const char *user)
{
    return is_caller(op, user) || rests_on(op, op->who->token_id, user);
}

// True if the contacts or providers have an orphan. wf_owners_alert() stands for these.
static bool paging_has_orphans(struct wf_op *op)
{
    return wf_db_int(&op->s->db, 0,
                     "SELECT 1 FROM grants WHERE orphan <> 0 AND gone = 0 AND kind IN (2, 3, 6)",
                     "");
}

static void orphan_left(struct wf_op *op)
{
    if (!paging_has_orphans(op))
        op->s->hooks->owners_resolve(op, ALERT_KEY, "no contact or provider is an orphan any more");
}

// --- setting up, and deleting -------------------------------------------------------------------

static void drop_former_makers(struct wf_op *op, const char *id)
{
    if (wf_has_schema(op, WF_SCHEMA_4))
        wf_db_run(&op->s->db, "DELETE FROM former_makers WHERE id = ?", "s", id);
}

// Deletes a grant that has ended if nothing rests on it, then the same for the one that it rests on.
static void prune(struct wf_op *op, const char *id)
{
    struct wf_db *db = &op->s->db;
    const char *parent;

    while ((parent = wf_rows_text(db, op->arena,
                                  wf_db_query(db,
                                              "SELECT parent FROM grants WHERE id = ?1 AND gone"
                                              " AND NOT EXISTS (SELECT 1 FROM grants"
                                              " WHERE parent = ?1)",
                                              "s", id)))) {
        wf_db_run(db, "DELETE FROM grants WHERE id = ?", "s", id);
        drop_former_makers(op, id);
        id = parent;
    }
}

// Returns the grant that a new one rests on; "": the caller's certificate.
static const char *parent_of(const struct wf_op *op, const char *on)
{
    return on ? on : op->contact ? op->contact : op->who->token_id;
}

static const char *serial_of(const struct wf_op *op)
{
    return wf_arena_cut(op->arena, op->cmd->caller->serial, WF_SERIAL_MAX);
}

// A caller who logged in by email may have intercepted the link at this provider. Keeps unlisted
// copies of the provider's grants, so that revoking their credential still ends email logins.
static void retain_login_provider(struct wf_op *op, const char *name)
{
    struct wf_db *db = &op->s->db;

    if (!wf_has_schema(op, WF_SCHEMA_3) ||
        !wf_db_int(db, 0, "SELECT 1 FROM login_providers WHERE name = ?", "s", name) ||
        !wf_db_int(db, 0,
                   "WITH RECURSIVE up(id) AS (SELECT ?1 UNION SELECT parent FROM grants"
                   " JOIN up USING(id)) SELECT 1 FROM grants WHERE id IN up AND +kind = ?2",
                   "si", op->who->token_id, (int64_t)WF_GRANT_LOGIN_EMAIL))
        return;
    wf_db_run(db,
              "INSERT INTO grants SELECT NULL, 'former ' || maker || ' ' || parent || serial || ' '"
              " || id, kind, what, owner, maker, role, parent, serial, 0, 0, 1, 0 FROM grants"
              " WHERE id IN ('provider/' || ?1, 'secret/' || ?1) AND NOT orphan ORDER BY id"
              " ON CONFLICT(id) DO UPDATE SET cut = 0, orphan = 0",
              "s", name);
}

// void_until: an orphan is replaced, not adopted, and what went through it before stays suspect.
static void store(struct wf_op *op, const char *id, const struct wf_new_grant *g, bool adopted)
{
    struct wf_db *db = &op->s->db;
    const char *before = wf_rows_text(
        db, op->arena, wf_db_query(db, "SELECT parent FROM grants WHERE id = ?", "s", id));
    const char *parent = parent_of(op, g->on);
    bool others = g->owner ? !is_caller(op, g->owner) : op->by_admin;

    if (g->kind == WF_GRANT_PROVIDER || g->kind == WF_GRANT_SECRET)
        retain_login_provider(op, id + strlen(kinds[g->kind].prefix));
    wf_db_run(db,
              "INSERT INTO grants VALUES(NULL, ?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, 0, 0, 0, 0)"
              " ON CONFLICT(id) DO UPDATE SET what = ?3, maker = ?5, role = ?6, parent = ?7,"
              " serial = ?8, void_until = iif(orphan AND ?9, ?9, void_until), cut = 0, orphan = 0,"
              " gone = 0",
              "sisssissi", id, (int64_t)g->kind, g->what, g->owner ? g->owner : "",
              g->maker ? g->maker : op->actor->name, (int64_t)(others ? WF__ROLE__ADMIN : g->role),
              parent, *parent ? "" : serial_of(op), adopted ? 0 : op->time);
    if (before) {
        drop_former_makers(op, id);
        prune(op, before);
    }
}

static void note_mend(struct wf_op *op, enum wf_grant_kind kind, const char *name)
{
    if (kind == WF_GRANT_PROVIDER || kind == WF_GRANT_SECRET)
        wf_mark_set(&op->s->db, WF_MARK_MENDED, name, "", (int64_t)op->s->meta.applied);
}

// A new provider does not rest on the secret of a deleted one. What was suspect by it stays so.
static void drop_old_secret(struct wf_op *op, const char *id, const char *name)
{
    const char *secret = wf_grant_id(op->arena, WF_GRANT_SECRET, name);
    int64_t until = wf_db_int(&op->s->db, 0,
                              "SELECT iif(orphan, ?, void_until) FROM grants WHERE id = ? AND gone",
                              "is", op->time, secret);

    wf_db_run(&op->s->db, "UPDATE grants SET void_until = max(void_until, ?) WHERE id = ?", "is",
              until, id);
    if (until == op->time)
        note_mend(op, WF_GRANT_SECRET, name);
    prune(op, secret);
}

void wf_grant_put(struct wf_op *op, const struct wf_new_grant *g)
{
    const char *id = wf_grant_id(op->arena, g->kind, g->name);
    bool orphan = wf_orphaned(&op->s->db, id);

    if (g->kind == WF_GRANT_ROLE && speaks_for(op, g->name)) // nobody vouches for their own
        return;
    if (orphan && g->kind == WF_GRANT_PROVIDER) // the old server was sent the secret
        wf_db_run(&op->s->db, "UPDATE grants SET cut = 1, orphan = 1 WHERE id = ? AND NOT gone",
                  "s", wf_grant_id(op->arena, WF_GRANT_SECRET, g->name));
    store(op, id, g, false);
    if (g->kind == WF_GRANT_PROVIDER)
        drop_old_secret(op, id, g->name);
    if (orphan) {
        note_mend(op, g->kind, g->name);
        orphan_left(op);
    }
}

void wf_grant_note_sign_on(struct wf_op *op, const char *user, const char *email_grant)
{
    wf_db_run(&op->s->db,
              "INSERT OR IGNORE INTO grants"
              " VALUES(NULL, 'sso/' || ?1, ?2, '', ?3, '', 0, ?1, '', 0, 0, 1, 0)",
              "sis", email_grant, (int64_t)WF_GRANT_SESSION, user);
}

static void forget(struct wf_op *op, const char *id)
{
    wf_db_run(&op->s->db, "UPDATE grants SET gone = 1 WHERE id = ?", "s", id);
}

// A stolen key or phone is deleted, not revoked. Its acknowledgements end all the same.
static void end_quiet(struct wf_op *op, const char *id)
{
    struct wf_db *db = &op->s->db;

    wf_db_run(db, "UPDATE grants SET cut = 1, orphan = 1 WHERE parent = ? AND kind = 11", "s", id);
    wf_db_run(
        db, WF_DUE_INSERT "SELECT ?, n, ? FROM grants WHERE parent = ? AND kind = 11" WF_DUE_SOONER,
        "iis", (int64_t)WF_DUE_QUIET, op->time, id);
    wf_due_count_rows(op);
}

void wf_grant_forget(struct wf_op *op, enum wf_grant_kind kind, const char *name)
{
    const char *id = wf_grant_id(op->arena, kind, name);
    bool orphan = wf_orphaned(&op->s->db, id);

    forget(op, id);
    if (kind == WF_GRANT_KEY || kind == WF_GRANT_CONTACT)
        end_quiet(op, id);
    if (kind == WF_GRANT_KEY) // routes may have led its alerts to any service
        op->s->hooks->alerts_look(op, "*");
    if (kind != WF_GRANT_PROVIDER && kind != WF_GRANT_SECRET) // their pages can still be answered
        prune(op, id);
    if (orphan) {
        note_mend(op, kind, name);
        orphan_left(op);
    }
}

void wf_grant_source(struct wf_op *op, enum wf_grant_kind kind, const char *name,
                     const char *service)
{
    if (!service || !*service)
        wf_grant_forget(op, kind, name);
    else
        wf_grant_put(op,
                     &(struct wf_new_grant){.kind = kind,
                                            .name = name,
                                            .what = wf_arena_printf(op->arena, "pages %s", service),
                                            .role = WF__ROLE__RESPONDER});
}

void wf_grants_forget(struct wf_op *op, sqlite3_stmt *q)
{
    while (wf_db_next(&op->s->db, q)) {
        const char *id = wf_arena_text(op->arena, wf_db_text(q, 0));
        forget(op, id);
        prune(op, id);
    }
}

void wf_grant_retain(struct wf_op *op, const char *user, const char *id)
{
    wf_db_run(&op->s->db,
              "INSERT OR IGNORE INTO grants SELECT NULL, 'kept/' || ? || '/' || id, ?, '', '', '',"
              " 0, id, '', 0, 0, 1, 0 FROM grants WHERE id = ?",
              "sis", user, (int64_t)WF_GRANT_SESSION, id);
}

void wf_grants_release(struct wf_op *op, const char *user)
{
    wf_grants_forget(op, wf_db_query(&op->s->db,
                                     "SELECT id FROM grants WHERE id > 'kept/' || ?1 || '/'"
                                     " AND id < 'kept/' || ?1 || '0' ORDER BY id",
                                     "s", user));
}

int64_t wf_grant_for_quiet(struct wf_op *op, const Wf__Actor *by, const char *on)
{
    static const char find[] = "SELECT n FROM grants WHERE id = ? AND NOT orphan";
    struct wf_db *db = &op->s->db;
    const char *parent = parent_of(op, on);
    const char *id =
        wf_arena_printf(op->arena, "quiet/%s/%s", by->name, *parent ? parent : serial_of(op));
    int64_t n = wf_db_int(db, 0, find, "s", id);

    if (n != 0)
        return n;
    // An orphan makes room, and goes on by its number until its last alert pages.
    wf_db_run(db, "UPDATE grants SET id = 'quiet/' || n WHERE id = ?", "s", id);
    store(op, id,
          &(struct wf_new_grant){.kind = WF_GRANT_QUIET,
                                 .what = "",
                                 .on = on,
                                 .maker = by->name,
                                 .role = by->role == WF__ROLE__INGEST ? 0 : WF__ROLE__RESPONDER},
          true);
    return wf_db_int(db, 0, find, "s", id);
}

const char *wf_grant_orphaned_quiet(struct wf_op *op, int64_t number)
{
    return wf_rows_text(
        &op->s->db, op->arena,
        wf_db_query(&op->s->db, "SELECT maker FROM grants WHERE n = ? AND orphan", "i", number));
}

void wf_grant_forget_quiet(struct wf_op *op, int64_t number)
{
    wf_grants_forget(op, wf_db_query(&op->s->db, "SELECT id FROM grants WHERE n = ?", "i", number));
}

// --- revoking -----------------------------------------------------------------------------------

const char *wf_grant_bearer(struct wf_op *op, const char *id)
{
    return wf_rows_text(
        &op->s->db, op->arena,
        wf_db_query(&op->s->db,
                    "SELECT owner FROM grants WHERE id = ?1 AND kind IN (1, 5) AND NOT cut"
                    " AND EXISTS (SELECT 1 FROM grants WHERE parent = ?1)",
                    "s", id));
}

bool wf_grants_have_sessions(struct wf_op *op, const char *owner)
{
    return wf_db_int(&op->s->db, 0, "SELECT 1 FROM grants WHERE owner = ? AND kind = 1 AND NOT cut",
                     "s", owner);
}

// Cuts the grants that fit off their access. orphan is 2 for these until settle().
#define CUT(which)  "UPDATE grants SET cut = 1, orphan = iif(orphan, orphan, 2) WHERE " which
#define TRANSFERRED "id IN (SELECT id FROM former_makers WHERE name = ?)"
#define FRESH       "orphan <> 0 AND orphan = 2" // the first half is for the index

// Raises the owners' alert, and sends a notice to the admins whom that may miss and to the people of
// the fresh orphans among the contacts: to WF_PAGED_MAX in all.
static void tell_of_orphans(struct wf_op *op)
{
    static const char summary[] =
        "Contacts or providers were set up with an access that is revoked. "
        "They get pages, and take no answers: see watchfire grant list";
    static const char yours[] =
        "A contact of yours cannot answer pages: it was added with an access "
        "that is revoked. Answer in the console, and see watchfire grant list";
    struct wf_chosen admins = {0}, told = {0};
    struct wf_db *db = &op->s->db;
    bool service = op->s->hooks->owners(db, op->arena, &admins) != NULL;

    op->s->hooks->owners_raise(op, ALERT_KEY, false, summary, NULL);
    if (service)
        op->s->hooks->owners_admins(db, op->arena, &admins);
    for (size_t i = 0; i < admins.n; i++)
        if (service ||
            !op->s->hooks->contacts_reach(db, op->arena, admins.user[i], WF__URGENCY__LOW))
            wf_choose(op->arena, &told, &admins.user[i], 1, NULL);
    size_t n_admins = told.n;
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT owner FROM grants WHERE " FRESH " AND kind = 6 AND gone = 0 ORDER BY n", "");
    while (told.n < WF_PAGED_MAX && wf_db_next(db, q)) {
        const char *owner = wf_arena_text(op->arena, wf_db_text(q, 0));
        wf_choose(op->arena, &told, &owner, 1, NULL);
    }
    wf_db_done(q);
    for (size_t i = 0; i < told.n; i++)
        op->s->hooks->notices_warn(op, told.user[i],
                                   i >= n_admins ? WF_NOTICE(CONTACT_SUSPENDED, yours, .id = "")
                                                 : WF_NOTICE(PAGING_SUSPENDED, summary, .id = ""));
}

// Also reaches the single sign-on sessions of users whom a login email address among the orphans has let in.
static void spread(struct wf_db *db)
{
    do {
        wf_db_run(db, TREE(FRESH, "c.orphan = 0") "UPDATE grants SET orphan = 2 WHERE id IN tree",
                  "");
        wf_db_run(db,
                  CUT("kind = 1 AND NOT cut AND +parent GLOB 'oidc/*' AND owner IN (SELECT owner "
                      "FROM grants e"
                      " WHERE " FRESH
                      " AND EXISTS (SELECT 1 FROM grants WHERE id = 'sso/' || e.id))"),
                  "");
    } while (!db->broken && sqlite3_changes(db->conn) > 0);
}

static Wf__Orphans *settle(struct wf_op *op)
{
    Wf__Orphans *o = WF_NEW(op->arena, Wf__Orphans, wf__orphans__init);
    struct wf_db *db = &op->s->db;
    bool pages = false, sources = false;

    spread(db);
    // Whoever controlled an email provider could read every login link that it carried.
    if (wf_has_schema(op, WF_SCHEMA_3) &&
        wf_db_int(db, 0,
                  "SELECT 1 FROM grants WHERE " FRESH " AND kind IN (2, 3) AND EXISTS (SELECT 1"
                  " FROM login_providers WHERE name = substr(id, instr(id, '/') + 1))",
                  "")) {
        wf_db_run(db, CUT("parent > 'email/' AND parent < 'email0'"), "");
        wf_tokens_end_provisional(op, "");
        spread(db);
    }
    // Unused login links may lead to the server that the revoked credential chose.
    if (wf_db_int(db, 0,
                  "SELECT 1 FROM grants WHERE " FRESH
                  " AND id IN ('setting/public_url', 'setting/domain')",
                  ""))
        wf_tokens_revoke_unused_links(op);
    // Who has a provider can answer for any contact: he sees the links, and can sign replies.
    if (wf_db_int(db, 0, "SELECT 1 FROM grants WHERE " FRESH " AND kind IN (2, 3)", ""))
        wf_db_run(db, CUT("parent > 'con-' AND parent < 'con.' AND kind = 11"), "");
    wf_db_run(db, "UPDATE tokens SET revoked = 2 WHERE revoked = 0 AND id IN " TOKENS(FRESH), "");
    op->s->access++;
    o->grants = wf_arena_calloc(op->arena, WF_ORPHANS_SHOWN, sizeof *o->grants);
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT " COLUMNS " WHERE " FRESH " AND " LISTED " ORDER BY kind, n", "i", op->time);
    while (wf_db_next(db, q)) {
        int kind = sqlite3_column_int(q, 2);
        pages |= kind == WF_GRANT_CONTACT || kind == WF_GRANT_PROVIDER || kind == WF_GRANT_SECRET;
        sources |= kind == WF_GRANT_KEY || kind == WF_GRANT_PROBE || kind == WF_GRANT_HEARTBEAT ||
                   kind == WF_GRANT_VITAL || kind == WF_GRANT_PRIMARY_PAGER;
        if (o->n_grants < WF_ORPHANS_SHOWN)
            o->grants[o->n_grants++] = row(op->arena, q).m;
        else
            o->more++;
    }
    if (sources)
        op->s->hooks->alerts_look(op, "*");
    if (pages)
        tell_of_orphans(op);
    wf_db_run(db,
              WF_DUE_INSERT "SELECT ?, n, ? FROM grants WHERE " FRESH " AND kind = ?" WF_DUE_SOONER,
              "iii", (int64_t)WF_DUE_QUIET, op->time, (int64_t)WF_GRANT_QUIET);
    wf_due_count_rows(op);
    if (wf_has_schema(op, WF_SCHEMA_4))
        wf_db_run(db,
                  "REPLACE INTO marks SELECT ?, id, '', ? FROM grants WHERE " FRESH " AND kind = ?",
                  "iii", (int64_t)WF_MARK_LINKS_ENDED, (int64_t)op->s->meta.last_seq,
                  (int64_t)WF_GRANT_STAKEHOLDER);
    wf_db_run(db, "UPDATE grants SET orphan = 1 WHERE " FRESH, "");
    return o->n_grants > 0 ? o : NULL;
}

Wf__Orphans *wf_grants_revoke_token(struct wf_op *op, const char *id)
{
    wf_db_run(&op->s->db, CUT("id = ?"), "s", id);
    return settle(op);
}

Wf__Orphans *wf_grants_revoke_sessions(struct wf_op *op, const char *owner)
{
    wf_db_run(&op->s->db, CUT("kind = 1 AND owner = ? AND NOT cut"), "s", owner);
    return settle(op);
}

Wf__Orphans *wf_grants_revoke_certificate(struct wf_op *op, const char *serial, const char *name)
{
    struct wf_db *db = &op->s->db;
    bool follows = wf_has_schema(op, WF_SCHEMA_4);
    struct wf_user_row user;

    wf_db_run(db, CUT("parent = '' AND ?1 IN ('', serial) AND ?2 IN ('', maker)"), "ss", serial,
              follows && *serial ? "" : name);
    // Revoking the name of a user who has left is a routine step of offboarding.
    if (follows && !*serial && wf_user_find(db, name, &user))
        wf_db_run(db, CUT("+parent = '' AND " TRANSFERRED), "s", name);
    return settle(op);
}

static int64_t suffices_for(int role)
{
    return role == WF__ROLE__UNSPECIFIED ? -1 : role == WF__ROLE__INGEST ? 0 : role;
}

Wf__Orphans *wf_grants_revoke_role(struct wf_op *op, const char *user, int role, int held)
{
    if (wf_has_schema(op, WF_SCHEMA_4) && held != WF__ROLE__UNSPECIFIED)
        wf_db_run(&op->s->db, CUT(TRANSFERRED " AND role > ? AND role <= ?"), "sii", user,
                  suffices_for(role), suffices_for(held));
    wf_db_run(&op->s->db, CUT("maker = ? AND role > ?"), "si", user, suffices_for(role));
    return settle(op);
}

// --- transferring -------------------------------------------------------------------------------

void wf_grants_transfer(struct wf_op *op, const char *user, const char *successor, int role)
{
    if (wf_has_schema(op, WF_SCHEMA_4))
        wf_db_run(&op->s->db,
                  "INSERT OR IGNORE INTO former_makers SELECT maker, id FROM grants"
                  " WHERE maker = ? AND role > ? AND NOT orphan AND kind <> ?",
                  "sii", user, suffices_for(role), (int64_t)WF_GRANT_QUIET);
    wf_db_run(
        &op->s->db,
        "UPDATE grants SET maker = ? WHERE maker = ? AND role > ? AND NOT orphan AND kind <> ?",
        "ssii", successor, user, suffices_for(role), (int64_t)WF_GRANT_QUIET);
    wf_access_event(op, WF__ACCESS_OBJECT__GRANT, user, WF__ACCESS_ACTION__ADOPTED,
                    WF__ROLE__UNSPECIFIED,
                    wf_arena_printf(op->arena, "%s transferred resources of %s to %s", op->display,
                                    user, successor));
}

void wf_grants_report_transfer(struct wf_op *op, const char *user, const char *successor,
                               Wf__RevokeRoleResponse *answer)
{
    static const char *const nouns[sizeof kinds / sizeof *kinds] = {
        [WF_GRANT_PROVIDER] = "provider",      [WF_GRANT_SECRET] = "provider secret",
        [WF_GRANT_OIDC] = "single sign-on",    [WF_GRANT_TOKEN] = "token",
        [WF_GRANT_CALENDAR] = "calendar feed", [WF_GRANT_KEY] = "integration key",
        [WF_GRANT_WEBHOOK] = "webhook",        [WF_GRANT_PRIMARY_PAGER] = "primary pager",
        [WF_GRANT_TRACKER] = "issue tracker",  [WF_GRANT_SCIM] = "SCIM token",
    };
    sqlite3_stmt *q = wf_db_query(&op->s->db,
                                  "SELECT " COLUMNS " WHERE maker = ?2 AND owner <> ?2"
                                  " AND NOT orphan AND " LISTED " ORDER BY n",
                                  "is", op->time, user);

    while (wf_db_next(&op->s->db, q)) {
        struct grant g = row(op->arena, q);
        const char *name = g.kind == WF_GRANT_OIDC || g.kind == WF_GRANT_SCIM
                               ? g.m->what
                               : g.m->id + strlen(kinds[g.kind].prefix);
        if (nouns[g.kind])
            wf_leaving_report_transfer(op, answer, nouns[g.kind], name, successor);
    }
}

// --- adopting -----------------------------------------------------------------------------------

// Somebody whom a thief has made admin would hide that. The last admin has nobody else to ask.
static bool is_own_role(struct wf_op *op, const struct grant *g)
{
    return g->kind == WF_GRANT_ROLE && speaks_for(op, g->m->id + strlen("role/")) &&
           wf_db_int(&op->s->db, 0, "SELECT count(*) FROM users WHERE role = 4", "") > 1;
}

static bool may_adopt(struct wf_op *op, const struct grant *g)
{
    bool own = *g->owner ? is_caller(op, g->owner)
                         : is_caller(op, g->m->made_by) && wf_role_suffices(op->who->role, g->role);

    if (is_own_role(op, g) || (!own && op->actor->role != WF__ROLE__ADMIN))
        return wf_refuse(op, WF_PERMISSION_DENIED, WF_WHY_NOT_OWNER,
                         "you cannot take ownership of %s: ask %s admin", g->m->id,
                         op->actor->role == WF__ROLE__ADMIN ? "another" : "an");
    // The caller's token may rest on this very grant.
    if ((g->kind == WF_GRANT_TOKEN || g->kind == WF_GRANT_OIDC || g->kind == WF_GRANT_SCIM ||
         g->kind == WF_GRANT_LOGIN_EMAIL) &&
        *op->who->token_id)
        return wf_refuse(op, WF_PERMISSION_DENIED, WF_WHY_ROLE_TOO_LOW,
                         "%s grants access: use a certificate to take ownership of it", g->m->id);
    return true;
}

// Mends the grant, and the orphans that rest on it. Their sessions end instead: nobody could see or revoke
// these while they were orphans. So they may be a thief's, and what was set up in them stays an orphan.
static void mend_tree(struct wf_db *db, const char *id)
{
#define ORPHANS TREE("id = ?", "c.orphan AND NOT c.cut AND c.kind <> 1")
    wf_db_run(db,
              ORPHANS
              "UPDATE tokens SET revoked = 0 WHERE revoked = 2 AND id IN " TOKENS("id IN tree"),
              "s", id);
    wf_db_run(db,
              ORPHANS "UPDATE tokens SET revoked = 1 WHERE revoked = 2 AND id IN " TOKENS(
                  "kind = 1 AND parent IN tree"),
              "s", id);
    wf_db_run(db, ORPHANS "UPDATE grants SET orphan = 0 WHERE id IN tree", "s", id);
}

static void adopt(struct wf_op *op, const struct grant *g)
{
    struct wf_db *db = &op->s->db;
    const char *id = g->m->id;

    store(op, id,
          &(struct wf_new_grant){.kind = g->kind,
                                 .what = g->m->what,
                                 .owner = *g->owner ? g->owner : NULL,
                                 .role = *g->owner ? 0 : g->role},
          true);
    wf_db_run(db, "DELETE FROM token_makers WHERE id = ?", "i", (int64_t)wf_token_number(id));
    if (g->m->orphaned)
        mend_tree(db, id);
    wf_access_event(op, WF__ACCESS_OBJECT__GRANT, id, WF__ACCESS_ACTION__ADOPTED,
                    WF__ROLE__UNSPECIFIED,
                    wf_arena_printf(op->arena, "%s adopted %s (%s) from %s", op->display, id,
                                    g->m->what, g->m->made_by));
}

static size_t find_named(struct wf_op *op, const Wf__AdoptGrantsRequest *r, struct grant *out)
{
    size_t n = 0;

    for (; n < r->n_ids; n++) {
        sqlite3_stmt *q = wf_db_query(&op->s->db, "SELECT " COLUMNS " WHERE id = ?2 AND " LISTED,
                                      "is", op->time, r->ids[n]);
        if (!wf_db_next(&op->s->db, q)) // the id is not repeated: it may be a secret
            return wf_refuse_at(
                op, WF_NOT_FOUND, WF_WHY_UNKNOWN_NAME, "ids", 0,
                "id %zu is not an owned resource, or has expired: see watchfire grant list", n + 1);
        out[n] = row(op->arena, q);
        wf_db_done(q);
    }
    return n;
}

// Orphans are left out: who trusts the user need not trust the thief of a revoked access.
static size_t find_of(struct wf_op *op, const char *user, struct grant *out, bool *more)
{
    size_t n = 0;

    if (!wf_need_user_name(op, "of", user) || !wf_need_role(op, WF__ROLE__ADMIN))
        return 0;
    if (speaks_for(op, user))
        return wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "of", 0,
                               "your own credential depends on %s: another admin must take "
                               "ownership, using a certificate",
                               user);
    sqlite3_stmt *q =
        wf_db_query(&op->s->db, OF_USER " AND NOT orphan ORDER BY n", "is", op->time, user);
    while (wf_db_next(&op->s->db, q) && !(*more = n == WF_ADOPTED_MAX)) {
        out[n] = row(op->arena, q);
        n += !is_own_role(op, &out[n]);
    }
    wf_db_done(q);
    return n;
}

void wf_grants_adopt(struct wf_op *op, const Wf__AdoptGrantsRequest *r)
{
    struct grant *all = wf_arena_calloc(op->arena, WF_ADOPTED_MAX, sizeof *all);
    uint32_t adopted = 0;
    bool more = false;

    if (op->who->lesser)
        wf_refuse(op, WF_PERMISSION_DENIED, WF_WHY_ROLE_TOO_LOW,
                  "%s has fewer permissions than %s, and cannot take ownership: use a certificate, "
                  "or a token with all their permissions",
                  op->who->token_id, op->actor->name);
    else if ((r->n_ids > 0) == (*r->of != '\0'))
        wf_refuse_field(op, WF_WHY_REQUIRED, "ids", 0, "name either grants, or a user with of");
    if (!wf_fits(op) || !wf_need_range(op, "ids", r->n_ids, 0, WF_ADOPTED_MAX))
        return;
    size_t n = *r->of ? find_of(op, r->of, all, &more) : find_named(op, r, all);
    for (size_t i = 0; i < n && wf_fits(op); i++)
        may_adopt(op, &all[i]);
    if (!wf_fits(op))
        return;
    for (size_t i = 0; i < n; i++) {
        // What has come along with an earlier one stays in its tree.
        bool along = *r->of ? !rests_on(op, all[i].m->id, r->of)
                            : all[i].m->orphaned && !wf_orphaned(&op->s->db, all[i].m->id);
        if (!along)
            adopt(op, &all[i]);
        adopted += !along;
    }
    orphan_left(op);
    Wf__AdoptGrantsResponse *answer =
        WF_ANSWER(op, Wf__AdoptGrantsResponse, wf__adopt_grants_response__init);
    answer->adopted = adopted;
    answer->more = more;
    if (*r->of)
        answer->orphans_left = (uint32_t)wf_db_int(
            &op->s->db, 0, "SELECT count(*) FROM (" OF_USER " AND orphan)", "is", op->time, r->of);
}

// --- reading ------------------------------------------------------------------------------------

int wf_query_grants(struct wf_state_reader *r, const Wf__ListGrantsRequest *req,
                    ProtobufCMessage **out, struct wf_err *err)
{
#define PAGE " AND n > ?3 AND ?4 IN ('', iif(owner = '', maker, owner)) ORDER BY n"
    Wf__ListGrantsResponse *answer =
        WF_NEW(&r->arena, Wf__ListGrantsResponse, wf__list_grants_response__init);
    struct wf_page page;
    int rc = wf_page_begin(&page, req->page_size, req->page_token, err);

    if (rc != WF_OK)
        return rc;
    answer->grants = wf_reader_rows(r, page.size);
    sqlite3_stmt *q = wf_db_query(
        r->db, *req->of ? OF_USER PAGE : "SELECT " COLUMNS " WHERE orphan <> 0 AND " LISTED PAGE,
        "isis", wf_db_int(r->db, 0, "SELECT time FROM meta", ""), req->of,
        page.below == INT64_MAX ? 0 : page.below, req->owner);
    while (wf_db_next(r->db, q)) {
        struct grant g = row(&r->arena, q);
        if (!wf_page_take(&page, &g.m->base, g.number))
            break;
        answer->grants[answer->n_grants++] = g.m;
    }
    wf_db_done(q);
    answer->next_page_token = wf_page_next(&page, &r->arena);
    *out = &answer->base;
    return WF_OK;
}
