// SPDX-License-Identifier: Apache-2.0
#include "files.h"

#include <stdlib.h>
#include <string.h>

#include "sim.h"

enum { SECTOR = 512 };

// One write, with its bytes behind it; or, with no bytes, a new length.
struct change {
    uint64_t at;
    uint64_t n;
    bool cut;
};

static uint8_t *grown(uint8_t *p, size_t *cap, size_t need)
{
    if (need <= *cap)
        return p;
    *cap = need < 2 * *cap ? 2 * *cap : need + 4096;
    p = realloc(p, *cap);
    if (!p)
        abort();
    return p;
}

// --- names -------------------------------------------------------------------------------------

struct life *sim_path_life(struct sim *s, const char *path)
{
    size_t home = strcspn(path, "/");

    for (unsigned i = 0; i < s->n_servers; i++) {
        struct life *l = s->servers[i].life;

        if (l && strlen(l->home) == home && strncmp(l->home, path, home) == 0)
            return l->dead ? NULL : l;
    }
    return NULL;
}

struct sim_file *sim_file_at(struct sim *s, const char *path, bool make)
{
    struct life *l = sim_path_life(s, path);
    struct sim_file *f;

    if (!l)
        return NULL;
    path += strlen(l->home) + 1;
    for (f = l->server->files; f; f = f->next) {
        if (strcmp(f->name, path) == 0)
            return f;
    }
    if (!make)
        return NULL;
    f = calloc(1, sizeof *f);
    if (!f || strlen(path) >= sizeof f->name)
        abort();
    strcpy(f->name, path);
    f->linked = true;
    f->next = l->server->files;
    l->server->files = f;
    return f;
}

static void file_free(struct sim_file *f)
{
    for (unsigned i = 0; i < SIM_SHM_REGIONS; i++)
        free(f->shm[i]);
    free(f->data);
    free(f->kept);
    free(f->changes);
    free(f);
}

void sim_file_release(struct sim_file *f)
{
    if (--f->open == 0 && !f->linked)
        file_free(f);
}

void sim_file_unlink(struct server *v, struct sim_file *gone)
{
    struct sim_file **at = &v->files;

    while (*at != gone)
        at = &(*at)->next;
    *at = gone->next;
    gone->linked = false;
    if (gone->open == 0)
        file_free(gone);
}

// --- bytes -------------------------------------------------------------------------------------

static void note(struct sim_file *f, const struct change *c, const void *bytes)
{
    size_t n = bytes ? c->n : 0;

    f->changes = grown(f->changes, &f->changes_cap, f->changes_len + sizeof *c + n);
    memcpy(f->changes + f->changes_len, c, sizeof *c);
    if (bytes)
        memcpy(f->changes + f->changes_len + sizeof *c, bytes, n);
    f->changes_len += sizeof *c + n;
}

static void stretch(uint8_t **data, size_t *len, size_t *cap, uint64_t to)
{
    if (to <= *len)
        return;
    *data = grown(*data, cap, to);
    memset(*data + *len, 0, to - *len);
    *len = to;
}

static void put(uint8_t **data, size_t *len, size_t *cap, uint64_t at, const void *bytes, size_t n)
{
    *data = grown(*data, cap, at + n);
    stretch(data, len, cap, at);
    if (n > 0)
        memcpy(*data + at, bytes, n);
    if (*len < at + n)
        *len = at + n;
}

static void cut(uint8_t **data, size_t *len, size_t *cap, uint64_t to)
{
    stretch(data, len, cap, to);
    *len = to;
}

void sim_file_write(struct sim_file *f, uint64_t at, const void *data, size_t n)
{
    struct change c = {at, n, false};

    put(&f->data, &f->len, &f->cap, at, data, n);
    if (f->linked)
        note(f, &c, data);
}

void sim_file_truncate(struct sim_file *f, uint64_t len)
{
    struct change c = {len, 0, true};

    cut(&f->data, &f->len, &f->cap, len);
    if (f->linked)
        note(f, &c, NULL);
}

// Reads the change at *at, and moves on to the next. Returns its bytes.
static const uint8_t *next_change(const struct sim_file *f, size_t *at, struct change *c)
{
    const uint8_t *bytes = f->changes + *at + sizeof *c;

    memcpy(c, f->changes + *at, sizeof *c);
    *at += sizeof *c + c->n;
    return bytes;
}

void sim_file_sync(struct sim_file *f)
{
    f->named = true;
    for (size_t at = 0; at < f->changes_len;) {
        struct change c;
        const uint8_t *bytes = next_change(f, &at, &c);

        if (c.cut)
            cut(&f->kept, &f->kept_len, &f->kept_cap, c.at);
        else
            put(&f->kept, &f->kept_len, &f->kept_cap, c.at, bytes, c.n);
    }
    f->changes_len = 0;
}

// --- a power cut -------------------------------------------------------------------------------

// Where a write goes that does not go where it should: somewhere in what was not synced.
static uint64_t misplaced(struct sim *s, uint64_t synced, uint64_t written, uint64_t at)
{
    uint64_t first = (synced + SECTOR - 1) / SECTOR;

    return written / SECTOR <= first ? at : sim_random(s, first, written / SECTOR) * SECTOR;
}

// What is on the medium after all: the synced bytes and, of the writes since, those that made it.
// A disk writes them in any order; a torn one ends at a sector.
static void settle(struct sim *s, struct sim_file *f)
{
    size_t synced = f->kept_len, at = 0;
    unsigned lost_pm = (unsigned)sim_random(s, 0, 1000);
    bool in_order = sim_chance(s, 500);

    while (at < f->changes_len) {
        struct change c;
        const uint8_t *bytes = next_change(f, &at, &c);

        if (sim_chance(s, in_order ? lost_pm / 50 : lost_pm)) {
            if (in_order) // nothing behind it was written; of itself, some sectors
                at = f->changes_len;
            if (c.cut || !sim_chance(s, 300))
                continue;
            c.n = sim_random(s, 0, c.n / SECTOR) * SECTOR;
        }
        if (!c.cut && sim_chance(s, 10))
            c.at = misplaced(s, synced, f->len, c.at);
        if (c.cut)
            cut(&f->kept, &f->kept_len, &f->kept_cap, c.at);
        else
            put(&f->kept, &f->kept_len, &f->kept_cap, c.at, bytes, c.n);
    }
    f->changes_len = 0;
}

// The file as the next life finds it. It takes the medium along: the dead keep only what they see.
static struct sim_file *survivor(struct sim *s, struct sim_file *f, bool power)
{
    struct sim_file *g = calloc(1, sizeof *g);
    bool loses = power && f->changes_len > 0;

    if (!g)
        abort();
    if (loses)
        settle(s, f);
    *g = (struct sim_file){.linked = true,
                           .named = f->named || !power,
                           .kept = f->kept,
                           .kept_len = f->kept_len,
                           .kept_cap = f->kept_cap,
                           .changes = f->changes,
                           .changes_len = f->changes_len,
                           .changes_cap = f->changes_cap};
    memcpy(g->name, f->name, sizeof g->name);
    put(&g->data, &g->len, &g->cap, 0, loses ? f->kept : f->data, loses ? f->kept_len : f->len);
    f->kept = f->changes = NULL;
    f->kept_len = f->kept_cap = f->changes_len = f->changes_cap = 0;
    return g;
}

void sim_files_crash(struct server *v, bool power)
{
    struct sim_file *old = v->files;

    v->files = NULL;
    while (old) {
        struct sim_file *f = old;

        old = f->next;
        // A name that never reached the disk may be gone with its file.
        if (!power || f->named || sim_chance(v->sim, 500)) {
            struct sim_file *g = survivor(v->sim, f, power);

            g->next = v->files;
            v->files = g;
        }
        f->linked = false;
        if (f->open == 0)
            file_free(f);
    }
}

void sim_files_free(struct server *v)
{
    while (v->files)
        sim_file_unlink(v, v->files);
}

uint64_t sim_files_bytes(const struct server *v)
{
    uint64_t n = 0;

    for (const struct sim_file *f = v->files; f; f = f->next)
        n += f->len;
    return n;
}
