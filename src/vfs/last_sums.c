// SPDX-License-Identifier: Apache-2.0
#include "vfs/last_sums.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define SUFFIX "-sums"

// The rest of the VFS's file follows in memory, and then its name.
struct wf_last_sums {
    sqlite3_file file;
};

int wf_last_sums_open(struct wf_last_sums **out, sqlite3_vfs *vfs, const char *database, int flags)
{
    size_t room = strlen(database) + sizeof SUFFIX + 1; // SQLite's names end with two zeros
    struct wf_last_sums *s = calloc(1, (size_t)vfs->szOsFile + room);

    if (!s)
        return SQLITE_NOMEM;
    char *name = (char *)s + vfs->szOsFile;
    snprintf(name, room, "%s" SUFFIX, database);
    int rc = vfs->xOpen(vfs, name, &s->file, flags, &flags);
    if (rc == SQLITE_OK)
        *out = s;
    else
        wf_last_sums_close(s);
    return rc;
}

void wf_last_sums_close(struct wf_last_sums *s)
{
    if (s && s->file.pMethods)
        s->file.pMethods->xClose(&s->file);
    free(s);
}

int wf_last_sums_put(struct wf_last_sums *s, sqlite3_int64 page, const uint8_t sum[WF_PAGE_SUM])
{
    return s ? s->file.pMethods->xWrite(&s->file, sum, WF_PAGE_SUM, page * WF_PAGE_SUM) : SQLITE_OK;
}

int wf_last_sums_check(struct wf_last_sums *s, sqlite3_int64 page, const uint8_t sum[WF_PAGE_SUM])
{
    static const uint8_t none[WF_PAGE_SUM];
    uint8_t last[WF_PAGE_SUM];

    if (!s)
        return SQLITE_OK;
    int rc = s->file.pMethods->xRead(&s->file, last, WF_PAGE_SUM, page * WF_PAGE_SUM);
    if (rc != SQLITE_OK)
        return rc == SQLITE_IOERR_SHORT_READ ? SQLITE_OK : rc;
    return memcmp(last, sum, WF_PAGE_SUM) == 0 || memcmp(last, none, WF_PAGE_SUM) == 0
               ? SQLITE_OK
               : SQLITE_IOERR_DATA;
}

int wf_last_sums_sync(struct wf_last_sums *s, int flags)
{
    return s ? s->file.pMethods->xSync(&s->file, flags) : SQLITE_OK;
}
