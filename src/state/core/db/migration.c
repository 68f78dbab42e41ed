// SPDX-License-Identifier: Apache-2.0
#include "state/core/db/migration.h"

#include <string.h>

void wf_migration_run(struct wf_db *db, wf_migration_step *steps, int from, int to)
{
    for (int v = from; v < to; v++)
        for (int i = 0; i < WF_STEP_STATEMENTS && steps[v][i]; i++)
            wf_db_exec(db, steps[v][i]);
}

void wf_migration_fingerprint(struct wf_db *db, uint8_t out[WF_HASH_SIZE])
{
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT sql FROM sqlite_schema WHERE sql IS NOT NULL ORDER BY sql", "");

    memset(out, 0, WF_HASH_SIZE);
    while (wf_db_next(db, q)) {
        const char *sql = wf_db_text(q, 0);
        uint8_t before[WF_HASH_SIZE];
        memcpy(before, out, sizeof before);
        wf_hash_pair(before, sizeof before, sql, strlen(sql), out);
    }
}

int wf_migration_expected(wf_migration_step *steps, int version, uint8_t out[WF_HASH_SIZE],
                          struct wf_err *err)
{
    struct wf_db db;
    int rc = wf_db_open(&db, ":memory:", SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE, err);

    if (rc != WF_OK)
        return rc;
    wf_migration_run(&db, steps, 0, version);
    wf_migration_fingerprint(&db, out);
    rc = wf_db_fault(&db, err);
    wf_db_close(&db);
    return rc;
}
