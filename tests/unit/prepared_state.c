// SPDX-License-Identifier: Apache-2.0
#include "prepared_state.h"

#include <glib.h>

#include "base/assert.h"
#include "state/core/machine.h"

static const char *const file_names[] = {"state.db", "state.db-wal"};
static _Thread_local sqlite3 *next_contents; // for the next connection that this thread opens

// As in a server. The statistics cost a lock for each allocation.
__attribute__((constructor)) static void skip_memory_statistics(void)
{
    (void)sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
}

static void copy_database(sqlite3 *to, sqlite3 *from)
{
    sqlite3_backup *backup = sqlite3_backup_init(to, "main", from, "main");

    WF_ASSERT(backup && sqlite3_backup_step(backup, -1) == SQLITE_DONE);
    WF_ASSERT(sqlite3_backup_finish(backup) == SQLITE_OK);
}

static int fill_connection(sqlite3 *conn, char **error, const struct sqlite3_api_routines *api)
{
    (void)error;
    (void)api;
    if (next_contents)
        copy_database(conn, g_steal_pointer(&next_contents));
    return SQLITE_OK;
}

bool prepared_state_open(struct prepared_states *all, int schema, const char *dir,
                         struct wf_state **out)
{
    const struct prepared_state *p = &all->at[schema];
    struct wf_err err;

    if (!dir && p->memory) {
        next_contents = p->memory;
        sqlite3_auto_extension((void (*)(void))fill_connection);
    }
    for (size_t i = 0; dir && i < G_N_ELEMENTS(file_names) && p->files[i]; i++) {
        g_autofree char *path = g_build_filename(dir, file_names[i], NULL);
        WF_ASSERT(g_file_set_contents_full(path, p->files[i], (gssize)p->sizes[i],
                                           G_FILE_SET_CONTENTS_NONE, 0644, NULL));
    }
    if (wf_state_open(out, dir, &err) != WF_OK)
        g_error("%s", err.msg);
    return wf_state_applied(*out) > 0;
}

void prepared_state_keep(struct prepared_states *all, int schema, struct wf_state *s)
{
    struct prepared_state *p = &all->at[schema];

    if (!s->dir) {
        WF_ASSERT(sqlite3_open(":memory:", &p->memory) == SQLITE_OK);
        copy_database(p->memory, s->db.conn);
    }
    for (size_t i = 0; s->dir && i < G_N_ELEMENTS(file_names); i++) {
        g_autofree char *path = g_build_filename(s->dir, file_names[i], NULL);
        WF_ASSERT(g_file_get_contents(path, &p->files[i], &p->sizes[i], NULL));
    }
}
