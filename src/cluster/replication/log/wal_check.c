// SPDX-License-Identifier: Apache-2.0
#include "cluster/replication/log/wal_check.h"

#include <errno.h>
#include <fcntl.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/assert.h"

enum { WAL_HEADER = 32, FRAME_HEADER = 24, PAGE_MIN = 512, PAGE_MAX = 65536 };

struct wal {
    FILE *f;
    const char *path;
    const char *db; // NULL: each transaction was synced
    uint32_t page;
    bool big_endian; // byte order of the checksummed words
    uint32_t salt[2];
    uint32_t sum[2]; // running checksum
    uint8_t frame[FRAME_HEADER + PAGE_MAX];
    char buffer[128 * 1024]; // of f
};

static uint32_t be32(const uint8_t *p)
{
    return (uint32_t)p[0] << 24 | (uint32_t)p[1] << 16 | (uint32_t)p[2] << 8 | p[3];
}

static uint32_t word(const struct wal *w, const uint8_t *p)
{
    return w->big_endian ? be32(p)
                         : (uint32_t)p[3] << 24 | (uint32_t)p[2] << 16 | (uint32_t)p[1] << 8 | p[0];
}

static void add(const struct wal *w, uint32_t sum[restrict 2], const uint8_t *p, size_t n)
{
    WF_ASSERT(n % 8 == 0);
    for (; n > 0; n -= 8, p += 8) {
        sum[0] += word(w, p) + sum[1];
        sum[1] += word(w, p + 4) + sum[0];
    }
}

// Returns true for a file of only zeros: a power cut interrupted its creation.
static bool all_zero(FILE *f)
{
    int c;
    rewind(f);
    while ((c = getc(f)) == 0)
        continue;
    return c == EOF;
}

// Reads the header. *empty is true if there is nothing to check. Fails if the header is damaged:
// SQLite syncs the header before it writes the first frame.
static int read_header(struct wal *w, bool *empty, struct wf_err *err)
{
    uint8_t h[WAL_HEADER];
    *empty = fread(h, 1, sizeof h, w->f) < sizeof h;
    if (*empty)
        return WF_OK;
    w->big_endian = h[3] & 1;
    add(w, w->sum, h, 24);
    w->page = be32(h + 8);
    bool good = (be32(h) & ~1u) == 0x377f0682 && w->sum[0] == be32(h + 24) &&
                w->sum[1] == be32(h + 28) && w->page >= PAGE_MIN && w->page <= PAGE_MAX &&
                (w->page & (w->page - 1)) == 0;
    if (!good) {
        *empty = all_zero(w->f);
        return *empty ? WF_OK : wf_fail(err, WF_DATA_LOSS, "%s: the header is damaged", w->path);
    }
    w->salt[0] = be32(h + 16);
    w->salt[1] = be32(h + 20);
    return WF_OK;
}

// Returns false if the frame just read is from before the WAL began anew. Most of the file may be.
static bool frame_live(const struct wal *w)
{
    return be32(w->frame + 8) == w->salt[0] && be32(w->frame + 12) == w->salt[1];
}

// Returns true if the checksum of the frame just read is right, continuing from w->sum. Then sets
// w->sum to the checksum that the frame claims. After a damaged frame the next one is checked from
// that claim.
static bool frame_good(struct wal *w)
{
    const uint8_t *h = w->frame;
    uint32_t sum[2] = {w->sum[0], w->sum[1]};
    w->sum[0] = be32(h + 16);
    w->sum[1] = be32(h + 20);
    if (be32(h) == 0 || !frame_live(w))
        return false;
    add(w, sum, h, 8);
    add(w, sum, h + FRAME_HEADER, w->page);
    return sum[0] == w->sum[0] && sum[1] == w->sum[1];
}

// Returns true if the database has the page of a frame behind the first `kept`, or cannot be read. sum is the
// checksum up to there. A checksum finds the page of a damaged frame, too.
static bool any_written_back(struct wal *w, uint64_t kept, const uint32_t sum[2])
{
    size_t size = FRAME_HEADER + w->page;
    int db = open(w->db, O_RDONLY | O_CLOEXEC);
    bool found = db < 0 || fseeko(w->f, (off_t)(WAL_HEADER + kept * size), SEEK_SET) != 0;
    memcpy(w->sum, sum, sizeof w->sum);
    while (!found && fread(w->frame, 1, size, w->f) == size) {
        ssize_t got =
            pread(db, w->frame + FRAME_HEADER, w->page, (off_t)(be32(w->frame) - 1) * w->page);
        found = (frame_good(w) && got == w->page) || got < 0;
    }
    if (db >= 0)
        close(db);
    return found;
}

static int check_frames(struct wal *w, struct wf_err *err)
{
    uint64_t n = 0, bad = 0, kept = 0; // SQLite keeps the whole transactions before the bad frame
    uint32_t kept_sum[2] = {w->sum[0], w->sum[1]};
    bool closed = false; // the last frame of a transaction came after the damaged one
    size_t size = FRAME_HEADER + w->page;
    while (fread(w->frame, 1, size, w->f) == size) {
        n++;
        bool good = frame_good(w);
        if (!good && bad == 0)
            bad = n;
        if (bad == 0 && be32(w->frame + 4) != 0) {
            kept = n;
            memcpy(kept_sum, w->sum, sizeof kept_sum);
        }
        // One good frame after the damaged one may belong to a transaction that a crash cut short,
        // because its pages reach the disk in any order. A good frame of a later transaction proves
        // damage, if the one before was synced.
        if (good && bad > 0 && closed)
            return w->db && !any_written_back(w, kept, kept_sum)
                       ? WF_OK
                       : wf_fail(err, WF_DATA_LOSS,
                                 "%s: frame %llu is damaged, and later transactions follow it",
                                 w->path, (unsigned long long)bad);
        if (bad > 0 && frame_live(w) && be32(w->frame + 4) != 0)
            closed = true;
    }
    return WF_OK;
}

int wf_wal_check(const char *path, const char *unsynced_db, struct wf_err *err)
{
    struct wal *w = calloc(1, sizeof *w);
    if (!w)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    w->path = path;
    w->db = unsynced_db;
    w->f = fopen(path, "rbe");
    if (!w->f) {
        int errnum = errno;
        free(w);
        return errnum == ENOENT
                   ? WF_OK
                   : wf_fail_reason(err, wf_code_from_errno(errnum), WF_WHY_DISK_FAILED,
                                    "cannot read %s: %s", path, strerror(errnum));
    }
    setvbuf(w->f, w->buffer, _IOFBF, sizeof w->buffer);
    bool empty = false;
    int rc = read_header(w, &empty, err);
    if (rc == WF_OK && !empty)
        rc = check_frames(w, err);
    if (ferror(w->f))
        rc = wf_fail_reason(err, WF_DATA_LOSS, WF_WHY_DISK_FAILED, "cannot read %s", path);
    fclose(w->f);
    free(w);
    return rc;
}
