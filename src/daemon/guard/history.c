// SPDX-License-Identifier: Apache-2.0
#include "daemon/guard/history.h"

#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/telemetry/log.h"
#include "base/work/set_aside.h"
#include "daemon/runtime/crashes.h"
#include "daemon/runtime/node_dir.h"

enum {
    FORMAT = 1,
    REPORTS_SIZE = 16 * 1024,
};

struct life {
    uint64_t program;
    char version[32], build_id[WF_BUILD_ID_SIZE];
    int64_t unused_time; // these two keep the file's layout, with its alignment
    unsigned unused_count;
    uint8_t running;
    struct wf_memory_note memory;
    struct wf_death death;
};

struct file {
    uint32_t format, size;
    struct life life;
    struct wf_crash_table table;
    char reports[REPORTS_SIZE]; // newest first
};

static struct file file;
static char path[WF_DIR_PATH_MAX];
static int spare_fd = -1;
static uint64_t saved_changes;

// Backup threads have their own descriptors, so the file is opened for each write. The spare descriptor
// is for a process that has run out of them.
static bool put(size_t offset, const void *data, size_t size)
{
    int fd = open(path, O_WRONLY | O_CLOEXEC);
    if (fd < 0)
        return errno == EMFILE && pwrite(spare_fd, data, size, (off_t)offset) == (ssize_t)size;
    bool written = pwrite(fd, data, size, (off_t)offset) == (ssize_t)size;
    close(fd);
    return written;
}

#define PUT(member, value) put(offsetof(struct file, member), value, sizeof file.member)

void wf_crash_history_note_death(const struct wf_death *death)
{
    PUT(life.death, death);
}

void wf_crash_history_note_memory(const struct wf_memory_note *note)
{
    PUT(life.memory, note);
}

void wf_crash_history_note_stop(void)
{
    PUT(life.running, &(uint8_t){0});
}

void wf_crash_history_save(void)
{
    if (wf_set_aside_read(NULL) == saved_changes)
        return;
    saved_changes = wf_set_aside_read(&file.table);
    PUT(table, &file.table);
}

bool wf_crash_history_sync(void)
{
    return PUT(format, &file.format) && fdatasync(spare_fd) == 0;
}

// --- reading ---

static bool is_text(const char *text, size_t size)
{
    return memchr(text, '\0', size) && g_utf8_validate(text, -1, NULL);
}

#define IS_TEXT(array) is_text(array, sizeof(array))

static bool is_work(const struct wf_work *w)
{
    return (unsigned)w->kind < WF_WORK_KINDS && IS_TEXT(w->name) && IS_TEXT(w->subject);
}

static bool is_time(wf_unix_ms t)
{
    return t >= 0 && t < INT64_C(1) << 47;
}

// A dying process may have written anything.
static bool is_intact(const struct file *f)
{
    const struct life *l = &f->life;
    const struct wf_death *d = &l->death;
    bool intact = f->format == FORMAT && f->size == sizeof *f && IS_TEXT(f->reports) &&
                  IS_TEXT(l->version) && IS_TEXT(l->build_id) && is_work(&l->memory.growing) &&
                  is_work(&d->work) && IS_TEXT(d->thread) && is_time(d->at) &&
                  (unsigned)d->cause < WF_CAUSES && d->stack.n <= WF_STACK_FRAMES &&
                  f->table.n <= WF_CRASH_ROWS;
    for (unsigned i = 0; intact && i < d->stack.n; i++)
        intact = IS_TEXT(d->stack.frames[i].module);
    for (const struct wf_crash_row *r = f->table.rows; intact && r < f->table.rows + f->table.n;
         r++)
        intact = is_work(&r->work) && (unsigned)r->cause < WF_CAUSES &&
                 (unsigned)r->state <= WF_CRASH_ON_TRIAL && is_time(r->since);
    return intact;
}

// The report has no subject, which may name a user.
static void add_report(const struct life *l)
{
    const struct wf_death *d = &l->death;
    const char *kind = d->work.kind ? wf_work_traits_of(d->work.kind)->code
                       : d->parks   ? WF_APPLYING
                                    : "unknown";
    char when[WF_RFC3339_SIZE];
    g_autoptr(GString) text = g_string_new(NULL);
    g_string_printf(text,
                    "time: %s\ncause: %s\nsignal: %d\nthread: %s\nwork: %s%s%s\nversion: %s\n"
                    "build ID: %s\n",
                    wf_rfc3339(d->at, when), wf_crash_cause_name(d->cause), d->signal,
                    *d->thread ? d->thread : "unknown", kind, *d->work.name ? " " : "",
                    d->work.name, l->version, l->build_id);
    for (unsigned i = 0; i < d->stack.n; i++)
        g_string_append_printf(text, "  #%u %s+0x%" G_GINT64_MODIFIER "x\n", i,
                               d->stack.frames[i].module, d->stack.frames[i].offset);
    g_string_append_printf(text, "\n%s", file.reports);
    const char *end = g_strrstr_len(text->str, sizeof file.reports - 1, "\n\n");
    g_strlcpy(file.reports, text->str, (size_t)(end - text->str) + sizeof "\n\n");
    wf_log(WF_LOG_ERROR, "the previous process crashed", "cause", wf_crash_cause_name(d->cause),
           "work", kind, NULL);
}

// Completes l->death from the notes. A kill without a note stays unrecorded: somebody may have meant it.
static void find_cause(struct life *l, wf_unix_ms now)
{
    struct wf_death *d = &l->death;
    bool killed = l->running && d->at == 0, growing = l->memory.growing.kind != WF_WORK_UNKNOWN;
    if (killed && (growing || l->memory.near_limit))
        *d = (struct wf_death){.at = now, .cause = WF_CAUSE_MEMORY, .signal = SIGKILL};
    // Any thread's allocation may be the one to fail.
    if (growing && d->cause == WF_CAUSE_MEMORY) {
        d->work = l->memory.growing;
        d->parks = d->parks && strcmp(d->work.name, WF_APPLYING) == 0;
    }
    if (strcmp(d->work.name, WF_APPLYING) == 0)
        d->work = (struct wf_work){.kind = WF_WORK_UNKNOWN};
}

static bool has_crashed_once(const char *name)
{
    for (const struct wf_crash_row *r = file.table.rows; r < file.table.rows + file.table.n; r++)
        if (strcmp(r->work.name, name) == 0)
            return r->crashes == 1;
    return false;
}

static void count_death(struct life *l, wf_unix_ms now)
{
    static const struct wf_work applying = {.name = WF_APPLYING},
                                unclean_exit = {.name = WF_UNCLEAN_EXIT};
    const struct wf_death *d = &l->death;
    find_cause(l, now);
    if (d->at != 0) {
        add_report(l);
        // Crashes in different entries park nothing, so they count as unexplained from the second on.
        bool may_park = d->parks && (wf_crashes_repeated() || !has_crashed_once(WF_APPLYING));
        wf_crash_table_count(&file.table, may_park ? &applying : &d->work, d->cause, now);
    } else if (l->running) {
        wf_crash_table_count(&file.table, &unclean_exit, WF_CAUSE_KILL, now);
    }
}

static void log_table(void)
{
    char text[WF_WORK_DESCRIPTION_SIZE];
    for (const struct wf_crash_row *r = file.table.rows; r < file.table.rows + file.table.n; r++)
        if (r->state == WF_CRASH_SET_ASIDE)
            wf_log(WF_LOG_ERROR, "work is set aside after crashes", "turned_off",
                   wf_work_describe(&r->work, text), "to_do", "see docs/runbooks/crashes.md", NULL);
}

void wf_crash_history_open(const char *data_dir)
{
    wf_unix_ms now = wf_clock_unix_ms();
    struct life *last = &file.life;
    struct life next = {.program = wf_crashes_program(), .version = WF_VERSION, .running = true};
    snprintf(path, sizeof path, "%s/crash-history", data_dir);
    spare_fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (pread(spare_fd, &file, sizeof file, 0) != sizeof file || !is_intact(&file))
        file = (struct file){.format = FORMAT, .size = sizeof file};
    count_death(last, now);
    if (last->program != next.program)
        file.table.n = 0;
    g_strlcpy(next.build_id, wf_stack_build_id(), sizeof next.build_id);
    file.life = next;
    if (!put(0, &file, sizeof file))
        wf_log(WF_LOG_WARN, "work that crashes cannot be set aside: the file cannot be written",
               "file", path, NULL);
    log_table();
    wf_set_aside_load(&file.table, file.reports);
    saved_changes = wf_set_aside_read(NULL);
}
