// SPDX-License-Identifier: Apache-2.0
#include "cluster/vfs/slack.h"

#include <stdlib.h>
#include <string.h>

#include "base/clock.h"
#include "base/disk.h"
#include "cluster/vfs/last_sums.h"
#include "cluster/vfs/vfs.h"

// SQLite's file format.
enum { INDEX_INTERIOR = 2, TABLE_INTERIOR = 5, INDEX_LEAF = 10, TABLE_LEAF = 13 };
enum { FIRST_FREE_BLOCK_AT = 1, CELL_COUNT_AT = 3, CONTENT_AT = 5, FREE_BLOCK_HEADER = 4 };
enum { LEAF_HEADER = 8, INTERIOR_HEADER = 12, TRUNK_HEADER = 8 };
enum { FILE_HEADER = 100, PAGE_SIZE_AT = 16, PAGE_COUNT_AT = 28, FIRST_TRUNK_AT = 32 };
enum { PAGE_MIN = 512, LOCK_PAGE_AT = 1 << 30 };

enum { BATCH_PAGES = 256 };
enum page_use { IN_USE, FREE_TRUNK, FREE_LEAF };

struct pass {
    sqlite3 *conn;
    sqlite3_file *file;
    size_t page_size, page_count;
    uint8_t *use;      // an enum page_use for each page number, from 1
    uint8_t *original; // one page
    uint8_t *batch;    // the changed pages that are yet to be written
    sqlite3_int64 offsets[BATCH_PAGES];
    size_t batched;
};

static size_t get16(const uint8_t *p)
{
    return (size_t)p[0] << 8 | p[1];
}

static size_t get32(const uint8_t *p)
{
    return get16(p) << 16 | get16(p + 2);
}

void wf_slack_zero_page(uint8_t *page, size_t usable)
{
    bool leaf = page[0] == INDEX_LEAF || page[0] == TABLE_LEAF;

    if (!leaf && page[0] != INDEX_INTERIOR && page[0] != TABLE_INTERIOR)
        return;
    size_t gap = (leaf ? LEAF_HEADER : INTERIOR_HEADER) + 2 * get16(page + CELL_COUNT_AT);
    size_t end = get16(page + CONTENT_AT);
    if (end < gap || end > usable)
        return;
    memset(page + gap, 0, end - gap);
    for (size_t at = get16(page + FIRST_FREE_BLOCK_AT);
         at >= end && at + FREE_BLOCK_HEADER <= usable; at = get16(page + at)) {
        size_t size = get16(page + at + 2);
        if (size < FREE_BLOCK_HEADER || at + size > usable)
            return;
        memset(page + at + FREE_BLOCK_HEADER, 0, size - FREE_BLOCK_HEADER);
        end = at + size;
    }
}

static sqlite3_int64 offset_of(const struct pass *p, size_t number)
{
    return (sqlite3_int64)(number - 1) * (sqlite3_int64)p->page_size;
}

// Verifies the checksum, so a damaged page never gets a valid one.
static int read_page(struct pass *p, size_t number)
{
    return p->file->pMethods->xRead(p->file, p->original, (int)p->page_size, offset_of(p, number));
}

static bool mark_free(struct pass *p, size_t number, enum page_use use)
{
    if (number < 2 || number > p->page_count || p->use[number] != IN_USE)
        return false;
    p->use[number] = (uint8_t)use;
    return true;
}

static size_t trunk_bytes(const uint8_t *page)
{
    return TRUNK_HEADER + 4 * get32(page + 4);
}

static int find_free_pages(struct pass *p)
{
    int rc = read_page(p, 1);

    if (rc != SQLITE_OK)
        return rc;
    for (size_t trunk = get32(p->original + FIRST_TRUNK_AT); trunk; trunk = get32(p->original)) {
        rc = mark_free(p, trunk, FREE_TRUNK) ? read_page(p, trunk) : SQLITE_CORRUPT;
        if (rc != SQLITE_OK)
            return rc;
        if (trunk_bytes(p->original) > p->page_size - WF_PAGE_SUM)
            return SQLITE_CORRUPT;
        for (size_t at = TRUNK_HEADER; at < trunk_bytes(p->original); at += 4)
            if (!mark_free(p, get32(p->original + at), FREE_LEAF))
                return SQLITE_CORRUPT;
    }
    return SQLITE_OK;
}

// Adds the page to the batch if it has anything to zero.
static int clean_page(struct pass *p, size_t number)
{
    size_t usable = p->page_size - WF_PAGE_SUM;
    uint8_t *page = p->batch + p->batched * p->page_size;
    int rc = read_page(p, number);

    if (rc != SQLITE_OK)
        return rc;
    memcpy(page, p->original, p->page_size);
    if (p->use[number] == IN_USE) {
        wf_slack_zero_page(page, usable);
    } else {
        size_t kept = p->use[number] == FREE_TRUNK ? trunk_bytes(page) : 0;
        memset(page + kept, 0, usable - kept);
    }
    if (memcmp(page, p->original, usable) != 0)
        p->offsets[p->batched++] = offset_of(p, number);
    return SQLITE_OK;
}

// Page 1 holds only the schema.
static int clean_pages(struct pass *p, const atomic_bool *stop)
{
    int rc = find_free_pages(p);

    for (size_t number = 2; rc == SQLITE_OK && number <= p->page_count; number++) {
        if (*stop)
            return SQLITE_INTERRUPT;
        if (offset_of(p, number) != LOCK_PAGE_AT)
            rc = clean_page(p, number);
        if (rc != SQLITE_OK || (p->batched < BATCH_PAGES && number < p->page_count))
            continue;
        wf_mono_ns begin = wf_clock_mono_ns();
        rc = wf_vfs_overwrite(p->conn, p->batch, p->page_size, p->offsets, p->batched);
        p->batched = 0;
        wf_disk_rest(begin); // the Raft log shares the disk
    }
    return rc;
}

int wf_slack_zero_file(sqlite3 *conn, const atomic_bool *stop)
{
    struct pass p = {.conn = conn};
    uint8_t header[FILE_HEADER];
    int rc = sqlite3_file_control(conn, "main", SQLITE_FCNTL_FILE_POINTER, (void *)&p.file);

    if (rc == SQLITE_OK)
        rc = p.file->pMethods->xRead(p.file, header, sizeof header, 0);
    if (rc != SQLITE_OK)
        return rc;
    p.page_size = get16(header + PAGE_SIZE_AT);
    p.page_count = get32(header + PAGE_COUNT_AT);
    if (p.page_size < PAGE_MIN || p.page_count > WF_SLACK_PAGES_MAX)
        return SQLITE_TOOBIG;
    p.use = calloc(p.page_count + 1, 1);
    p.original = malloc(p.page_size);
    p.batch = malloc(BATCH_PAGES * p.page_size);
    rc = p.use && p.original && p.batch ? clean_pages(&p, stop) : SQLITE_NOMEM;
    free(p.use);
    free(p.original);
    free(p.batch);
    return rc;
}
