// SPDX-License-Identifier: Apache-2.0
#include "state/chat/messages/chat_places.h"

#include <string.h>
#include <strings.h>

#include "base/hash.h"
#include "base/limits/delivery.h"
#include "base/text/words.h"
#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/chat_post.h"
#include "domain/pager/match/signal.h"
#include "proto/time.h"
#include "state/auth/grants.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/resources/things.h"
#include "state/core/streaks.h"

enum {
    TEAM = WF__CHAT_PLACE_KIND__TEAM,
    CHANNEL = WF__CHAT_PLACE_KIND__CHANNEL,
    PERSON = WF__CHAT_PLACE_KIND__PERSON,
    PLACES_MAX = 5000, // of one kind and provider; further ones are ignored
    TEAMS_SHOWN = 100,
    CHANNELS_SHOWN = 500,
};

#define GENERAL "General" // the channel that has its team's ID

// Joins each channel c to its team t, and to the name n if that is both its current name and bound to it.
#define NAMED_CHANNELS                                                                             \
    " chat_places c CROSS JOIN chat_places t ON t.provider = c.provider AND t.kind = 1"            \
    " AND t.id = c.team LEFT JOIN chat_names n ON n.name = t.name || '/' || c.name"                \
    " AND n.provider = c.provider AND n.id = c.id"
#define CHANNEL_NAME "iif(n.id IS NULL, c.id, t.name || '/' || c.name)"

// --- reading ---

static bool has_tables(struct wf_db *db)
{
    return wf_schema_version(db) >= WF_SCHEMA_10;
}

static bool has_places(struct wf_db *db, Wf__Channel chat)
{
    return wf_channel_of(chat)->has_places && has_tables(db);
}

// Returns NULL if the place is not stored.
static const char *name_of(struct wf_db *db, struct wf_arena *a, const char *provider, int64_t kind,
                           const char *id)
{
    return wf_rows_text(
        db, a,
        wf_db_query(db, "SELECT name FROM chat_places WHERE provider = ? AND kind = ? AND id = ?",
                    "sis", provider, kind, id));
}

// IDs begin with two digits and a colon. Anybody can give a team such a name, which must not redirect posts.
static bool is_id(const char *address)
{
    return strspn(address, "0123456789") == 2 && address[2] == ':';
}

const char *wf_chat_channel_id(struct wf_db *db, struct wf_arena *a, Wf__Channel chat,
                               const char *address)
{
    if (!has_places(db, chat) || is_id(address))
        return address;
    const char *id =
        wf_rows_text(db, a,
                     wf_db_query(db, "SELECT id FROM chat_names WHERE name = ? ORDER BY provider",
                                 "s", address));
    return id ? id : address;
}

const char *wf_chat_channel_name(struct wf_db *db, struct wf_arena *a, Wf__Channel chat,
                                 const char *address)
{
    if (!has_places(db, chat))
        return address;
    const char *name = wf_rows_text(
        db, a,
        wf_db_query(
            db,
            "SELECT " CHANNEL_NAME " FROM chat_services s CROSS JOIN" NAMED_CHANNELS
            " WHERE s.provider > '' AND c.provider = s.provider AND c.kind = 2 AND c.id = ?",
            "s", wf_thread_channel(a, address)));
    return name ? name : address;
}

bool wf_chat_channel_is(struct wf_db *db, struct wf_arena *a, Wf__Channel chat, const char *setting,
                        const char *channel_id)
{
    return strcmp(wf_chat_channel_id(db, a, chat, setting),
                  has_places(db, chat) ? wf_thread_channel(a, channel_id) : channel_id) == 0;
}

const char *wf_chat_service_url(struct wf_db *db, struct wf_arena *a, const char *provider)
{
    const char *url =
        has_tables(db)
            ? wf_rows_text(db, a,
                           wf_db_query(db, "SELECT url FROM chat_services WHERE provider = ?", "s",
                                       provider))
            : NULL;

    return url ? url : "";
}

bool wf_chat_has_own_app(struct wf_db *db, const char *provider, const char *member)
{
    return has_tables(db) &&
           wf_db_int(db, 0, "SELECT 1 FROM chat_places WHERE provider = ? AND kind = ? AND id = ?",
                     "sis", provider, (int64_t)PERSON, member);
}

int64_t wf_chat_teams_hash(struct wf_db *db)
{
    uint8_t hash[WF_HASH_SIZE] = {0}, before[WF_HASH_SIZE];
    uint32_t number;

    if (!has_tables(db))
        return 0;
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT id FROM chat_services s CROSS JOIN chat_places"
                                  " USING(provider) WHERE s.provider > '' AND kind = ?",
                                  "i", (int64_t)TEAM);
    while (wf_db_next(db, q)) {
        memcpy(before, hash, sizeof hash);
        wf_hash_pair(before, sizeof before, wf_db_text(q, 0), strlen(wf_db_text(q, 0)), hash);
    }
    memcpy(&number, hash, sizeof number);
    return number;
}

static size_t read_texts(struct wf_db *db, struct wf_arena *a, sqlite3_stmt *q, const char ***out)
{
    size_t n = 0;

    *out = NULL;
    while (wf_db_next(db, q))
        *out = wf_arena_grow(a, *out, n++, wf_arena_text(a, wf_db_text(q, 0)));
    return n;
}

static void note_if_unknown(struct wf_db *db, struct wf_arena *a, const Wf__Provider *p,
                            const char *setting, Wf__ProviderCondition *c)
{
    if (*setting &&
        !name_of(db, a, p->name, CHANNEL, wf_chat_channel_id(db, a, p->channel, setting)))
        c->unknown_channels = wf_arena_grow(a, c->unknown_channels, c->n_unknown_channels++,
                                            wf_arena_text(a, setting));
}

void wf_chat_places_describe(struct wf_db *db, struct wf_arena *a, Wf__ProviderCondition *c)
{
    const Wf__Provider *p = (void *)wf_thing_find(db, a, &wf_kind_provider, c->provider);

    if (!p || !has_places(db, p->channel))
        return;
    wf_unix_ms reached =
        wf_db_int(db, 0, "SELECT reached_at FROM chat_services WHERE provider = ?", "s", p->name);
    c->reached_at = reached != 0 ? wf_arena_time(a, reached) : NULL;
    c->n_installed_teams =
        read_texts(db, a,
                   wf_db_query(db,
                               "SELECT iif(name = '', id, name) FROM chat_places WHERE provider = ?"
                               " AND kind = 1 ORDER BY 1 LIMIT ?",
                               "si", p->name, (int64_t)TEAMS_SHOWN),
                   &c->installed_teams);
    c->n_channels =
        read_texts(db, a,
                   wf_db_query(db,
                               "SELECT " CHANNEL_NAME " FROM" NAMED_CHANNELS
                               " WHERE c.provider = ? AND c.kind = 2 ORDER BY 1 LIMIT ?",
                               "si", p->name, (int64_t)CHANNELS_SHOWN),
                   &c->channels);
    c->matched_users = (uint32_t)wf_db_int(
        db, 0,
        "SELECT count(DISTINCT user) FROM contacts WHERE id > 0 AND channel = ? AND code <= 0", "i",
        (int64_t)p->channel);
    note_if_unknown(db, a, p, p->chat_channel, c);
    for (size_t i = 0; i < p->n_incident_channels; i++)
        if (strcmp(p->incident_channels[i], p->chat_channel) != 0)
            note_if_unknown(db, a, p, p->incident_channels[i], c);
}

// --- what a command changes ---

// People choose these names, and they appear in the console and in findings.
static const char *clean_name(struct wf_arena *a, const Wf__ChatPlace *place)
{
    return place->kind != WF__CHAT_PLACE_KIND__PERSON && *place->name
               ? wf_signal_line(a, place->name, WF_NAME_MAX)
               : "";
}

static bool place_differs(struct wf_db *db, struct wf_arena *a, const char *provider,
                          const Wf__ChatPlace *place)
{
    const char *stored = name_of(db, a, provider, place->kind, place->id);
    const char *name = clean_name(a, place);

    if (place->removed)
        return stored != NULL;
    if (stored)
        return *name && strcmp(name, stored) != 0;
    if (place->kind == WF__CHAT_PLACE_KIND__CHANNEL && !name_of(db, a, provider, TEAM, place->team))
        return false;
    return wf_db_int(db, 0, "SELECT count(*) FROM chat_places WHERE provider = ? AND kind = ?",
                     "si", provider, (int64_t)place->kind) < PLACES_MAX;
}

static bool lists_channel(const Wf__ChatPlacesCommand *c, const char *id)
{
    for (size_t i = 0; i < c->n_places; i++)
        if (c->places[i]->kind == WF__CHAT_PLACE_KIND__CHANNEL && strcmp(c->places[i]->id, id) == 0)
            return true;
    return false;
}

// Lists the stored channels of the command's listed team that it no longer has. General goes only with its team.
static size_t find_unlisted(struct wf_db *db, struct wf_arena *a, const Wf__ChatPlacesCommand *c,
                            const char ***out)
{
    size_t n = 0;

    if (!*c->listed_team)
        return 0;
    size_t all =
        read_texts(db, a,
                   wf_db_query(db,
                               "SELECT id FROM chat_places INDEXED BY chat_places_of"
                               " WHERE provider = ? AND team = ? AND id <> team ORDER BY id",
                               "ss", c->provider, c->listed_team),
                   out);
    for (size_t i = 0; i < all; i++)
        if (!lists_channel(c, (*out)[i]))
            (*out)[n++] = (*out)[i];
    return n;
}

// --- writing ---

// Gives the team's channels their current names, unless another team has had the team's name or a channel's first.
static void bind_names(struct wf_op *op, const char *provider, const char *team)
{
    struct wf_db *db = &op->s->db;
    const char *name = name_of(db, op->arena, provider, TEAM, team);

    if (!name || !wf_db_int(db, 0, "SELECT id = ? FROM chat_names WHERE name = ? AND provider = ?",
                            "sss", team, name, provider))
        return;
    wf_db_run(db,
              "INSERT INTO chat_names SELECT ?3 || '/' || name, provider, id FROM chat_places"
              " INDEXED BY chat_places_of WHERE provider = ?1 AND team = ?2 AND name <> ''"
              " ORDER BY id ON CONFLICT DO UPDATE SET id = excluded.id WHERE ?2 = (SELECT team"
              " FROM chat_places p WHERE p.provider = ?1 AND kind = 2 AND p.id = chat_names.id)",
              "sss", provider, team, name);
}

static void store_place(struct wf_db *db, const char *provider, int64_t kind, const char *id,
                        const char *team, const char *name)
{
    wf_db_run(db,
              "INSERT INTO chat_places VALUES(?, ?, ?, ?, ?)"
              " ON CONFLICT DO UPDATE SET name = excluded.name",
              "sisss", provider, kind, id, team, name);
}

static void remove_place(struct wf_db *db, const char *provider, int64_t kind, const char *id)
{
    if (kind == TEAM) {
        wf_db_run(db,
                  "DELETE FROM chat_names WHERE provider = ?1 AND id IN (SELECT id FROM chat_places"
                  " INDEXED BY chat_places_of WHERE provider = ?1 AND team = ?2)",
                  "ss", provider, id);
        wf_db_run(db, "DELETE FROM chat_places WHERE provider = ? AND team = ?", "ss", provider,
                  id);
    } else if (kind == CHANNEL) {
        wf_db_run(db, "DELETE FROM chat_names WHERE provider = ? AND id = ?", "ss", provider, id);
    }
    wf_db_run(db, "DELETE FROM chat_places WHERE provider = ? AND kind = ? AND id = ?", "sis",
              provider, kind, id);
}

// Returns the team whose channels may need other names now, or NULL.
static const char *change_place(struct wf_op *op, const char *provider, const Wf__ChatPlace *place)
{
    struct wf_db *db = &op->s->db;
    const char *team = place->kind == WF__CHAT_PLACE_KIND__CHANNEL ? place->team : "";
    const char *name = clean_name(op->arena, place);

    if (place->removed) {
        remove_place(db, provider, place->kind, place->id);
        return NULL;
    }
    store_place(db, provider, place->kind, place->id, team, name);
    if (place->kind != WF__CHAT_PLACE_KIND__TEAM)
        return *team ? team : NULL;
    // Only now, so that a namesake does not inherit the posts while the first team reinstalls the app.
    if (*name)
        wf_db_run(db, "INSERT OR IGNORE INTO chat_names VALUES(?, ?, ?)", "sss", name, provider,
                  place->id);
    if (!name_of(db, op->arena, provider, CHANNEL, place->id))
        store_place(db, provider, CHANNEL, place->id, place->id, GENERAL);
    return place->id;
}

static bool need_valid(struct wf_op *op, const Wf__ChatPlacesCommand *c)
{
    const Wf__Provider *p = (void *)wf_need_thing(op, &wf_kind_provider, "provider", c->provider);

    if (!p || !wf_need_trusted_provider(op, c->provider, op->time) ||
        !wf_need_url(op, "service_url", c->service_url, 0) ||
        !wf_need_range(op, "places", c->n_places, 0, WF_CHAT_PLACES_AT_ONCE))
        return false;
    if (!wf_channel_of(p->channel)->has_places)
        return wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NO_PROVIDER,
                         "%s is not a bot that is installed in teams", p->name);
    for (size_t i = 0; i < c->n_places; i++)
        if (!wf_need_range(op, "places.kind", c->places[i]->kind, TEAM, PERSON) ||
            !wf_need_line(op, "places.id", c->places[i]->id, 1, WF_ACCOUNT_MAX))
            return false;
    return true;
}

void wf_chat_places_update(struct wf_op *op, const Wf__ChatPlacesCommand *c)
{
    struct wf_db *db = &op->s->db;
    const char **gone, *renamed = NULL;

    if (!need_valid(op, c))
        return;
    wf_db_run(db, "INSERT OR IGNORE INTO chat_services VALUES(?, '', 0)", "s", c->provider);
    if (*c->service_url)
        wf_db_run(
            db,
            "UPDATE chat_services SET url = ?, reached_at = iif(reached_at = 0, ?, reached_at)"
            " WHERE provider = ?",
            "sis", c->service_url, op->time, c->provider);
    for (size_t i = 0, n = find_unlisted(db, op->arena, c, &gone); i < n; i++)
        remove_place(db, c->provider, CHANNEL, gone[i]);
    for (size_t i = 0; i < c->n_places; i++) {
        if (!place_differs(db, op->arena, c->provider, c->places[i]))
            continue;
        const char *team = change_place(op, c->provider, c->places[i]);
        if (team && renamed && strcmp(team, renamed) != 0)
            bind_names(op, c->provider, renamed);
        renamed = team ? team : renamed;
        op->work++;
    }
    if (!renamed)
        return;
    bind_names(op, c->provider, renamed);
    wf_streak_forget(op, WF_STREAK_CHAT, NULL); // a name that was refused may be known now
}

void wf_chat_places_provider_changed(struct wf_op *op, const Wf__Provider *before,
                                     const Wf__Provider *after)
{
    struct wf_db *db = &op->s->db;

    if (!before || !has_places(db, before->channel) ||
        (after && after->channel == before->channel &&
         strcasecmp(before->tenant_id, after->tenant_id) == 0 &&
         strcasecmp(before->client_id, after->client_id) == 0))
        return;
    wf_db_run(db, "DELETE FROM chat_services WHERE provider = ?", "s", before->name);
    wf_db_run(db, "DELETE FROM chat_places WHERE provider = ?", "s", before->name);
    wf_db_run(db, "DELETE FROM chat_names WHERE provider = ?", "s", before->name);
}

// --- for API workers ---

static bool command_differs(struct wf_db *db, struct wf_arena *a, const Wf__ChatPlacesCommand *c)
{
    const char **gone;

    if (*c->service_url && strcmp(c->service_url, wf_chat_service_url(db, a, c->provider)) != 0)
        return true;
    for (size_t i = 0; i < c->n_places; i++)
        if (place_differs(db, a, c->provider, c->places[i]))
            return true;
    return find_unlisted(db, a, c, &gone) > 0;
}

bool wf_state_chat_places_differ(struct wf_state_reader *r, const Wf__ChatPlacesCommand *c)
{
    struct wf_arena arena;
    struct wf_err err;

    wf_arena_init_sure(&arena);
    bool differs = has_tables(r->db) && command_differs(r->db, &arena, c);
    wf_arena_free(&arena);
    return wf_reader_finish(r, WF_OK, &err) == WF_OK && differs;
}

size_t wf_state_chat_teams(struct wf_state_reader *r, struct wf_arena *a, const char *provider,
                           Wf__ChatPlace ***out)
{
    struct wf_err err;
    size_t n = 0;
    sqlite3_stmt *q = has_tables(r->db)
                          ? wf_db_query(r->db,
                                        "SELECT id, name FROM chat_places WHERE provider = ?"
                                        " AND kind = ? ORDER BY id",
                                        "si", provider, (int64_t)TEAM)
                          : NULL;

    *out = NULL;
    while (q && wf_db_next(r->db, q)) {
        Wf__ChatPlace *team = WF_NEW(a, Wf__ChatPlace, wf__chat_place__init);
        team->kind = WF__CHAT_PLACE_KIND__TEAM;
        team->id = wf_arena_text(a, wf_db_text(q, 0));
        team->name = wf_arena_text(a, wf_db_text(q, 1));
        *out = wf_arena_grow(a, *out, n++, team);
    }
    return wf_reader_finish(r, WF_OK, &err) == WF_OK ? n : 0;
}

const char *wf_state_chat_service_url(struct wf_state_reader *r, struct wf_arena *a,
                                      const char *provider)
{
    struct wf_err err;
    const char *url = wf_chat_service_url(r->db, a, provider);

    return wf_reader_finish(r, WF_OK, &err) == WF_OK ? url : "";
}

const char *wf_state_chat_address(struct wf_state_reader *r, struct wf_arena *a, Wf__Channel chat,
                                  const char *address)
{
    struct wf_err err;
    const char *id = wf_chat_channel_id(r->db, a, chat, address);

    return wf_reader_finish(r, WF_OK, &err) == WF_OK ? id : address;
}
