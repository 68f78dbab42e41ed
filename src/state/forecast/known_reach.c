// SPDX-License-Identifier: Apache-2.0
#include "state/forecast/known_reach.h"

#include <pthread.h>
#include <string.h>

enum { PEOPLE_MAX = 10000 }; // about 2 MB

struct state_id {
    int64_t applied;
    uint8_t digest[WF_HASH_SIZE];
};

static struct {
    pthread_mutex_t lock;
    struct state_id state;
    GHashTable *people; // struct wf_reachability by user
} known = {.lock = PTHREAD_MUTEX_INITIALIZER};

// False if the connection's state could change without a new ID.
static bool identify(struct wf_db *db, struct state_id *out)
{
    if (sqlite3_db_readonly(db->conn, "main") != 1 || sqlite3_get_autocommit(db->conn))
        return false;
    sqlite3_stmt *q = wf_db_query(db, "SELECT applied, digest FROM meta", "");
    if (!wf_db_next(db, q)) // also after any failure of the connection
        return false;
    *out = (struct state_id){.applied = sqlite3_column_int64(q, 0)};
    wf_db_blob(q, 1, out->digest, WF_HASH_SIZE);
    wf_db_done(q);
    return true;
}

// Requires the lock.
static bool is_known(const struct state_id *state)
{
    return known.people && known.state.applied == state->applied &&
           memcmp(known.state.digest, state->digest, WF_HASH_SIZE) == 0;
}

struct wf_reachability *wf_known_reach_find(struct wf_db *db, struct wf_arena *a, const char *user)
{
    struct state_id state;

    if (!identify(db, &state))
        return NULL;
    pthread_mutex_lock(&known.lock);
    const struct wf_reachability *r =
        is_known(&state) ? g_hash_table_lookup(known.people, user) : NULL;
    struct wf_reachability *copy = r ? wf_arena_alloc(a, sizeof *copy) : NULL;
    if (copy) {
        *copy = *r;
        copy->user = wf_arena_text(a, r->user);
        copy->provider = r->provider ? wf_arena_text(a, r->provider) : NULL;
    }
    pthread_mutex_unlock(&known.lock);
    return copy;
}

static void free_result(void *result)
{
    struct wf_reachability *r = result;

    g_free((char *)r->user);
    g_free((char *)r->provider);
    g_free(r);
}

void wf_known_reach_add(struct wf_db *db, const struct wf_reachability *r)
{
    struct state_id state;

    if (r->failing_provider || !identify(db, &state))
        return;
    pthread_mutex_lock(&known.lock);
    if (!is_known(&state)) {
        g_clear_pointer(&known.people, g_hash_table_unref);
        known.people = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, free_result);
        known.state = state;
    }
    if (g_hash_table_size(known.people) < PEOPLE_MAX) {
        struct wf_reachability *copy = g_memdup2(r, sizeof *r);
        copy->user = g_strdup(r->user);
        copy->provider = g_strdup(r->provider);
        g_hash_table_replace(known.people, (char *)copy->user, copy);
    }
    pthread_mutex_unlock(&known.lock);
}
