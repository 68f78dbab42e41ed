// SPDX-License-Identifier: Apache-2.0
#include "daemon/backup/backup_shelf.h"

#include <dirent.h>
#include <errno.h>
#include <glib.h>
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/telemetry/log.h"
#include "cluster/replication/io/env.h"

void wf_backup_shelf_free(struct wf_backup_shelf *s)
{
    free(s->files);
    *s = (struct wf_backup_shelf){.n = 0};
}

int wf_backup_shelf_add(struct wf_backup_shelf *s, const struct wf_backup_name *name)
{
    if (s->n == s->room) {
        size_t room = s->room ? 2 * s->room : 64;
        struct wf_backup_name *more = reallocarray(s->files, room, sizeof *more);
        if (!more)
            return WF_RESOURCE_EXHAUSTED;
        s->files = more;
        s->room = room;
    }
    s->files[s->n++] = *name;
    return WF_OK;
}

static int compare(const void *a, const void *b)
{
    const struct wf_backup_name *x = a, *y = b;
    if (x->incarnation != y->incarnation)
        return x->incarnation < y->incarnation ? -1 : 1;
    if (x->to != y->to)
        return x->to < y->to ? -1 : 1;
    if (x->time != y->time) // the same state, stored twice
        return x->time < y->time ? -1 : 1;
    return strcmp(x->node, y->node);
}

void wf_backup_shelf_sort(struct wf_backup_shelf *s)
{
    if (s->n > 1)
        qsort(s->files, s->n, sizeof *s->files, compare);
}

int wf_backup_shelf_read(struct wf_backup_shelf *s, const char *folder, struct wf_err *err)
{
    struct wf_backup_name name;
    DIR *dir = opendir(folder);
    int rc = WF_OK;
    if (!dir)
        return wf_fail_errno(err, errno, "cannot read the backups in %s", folder);
    for (struct dirent *e; rc == WF_OK && (errno = 0, e = readdir(dir));)
        if (wf_backup_name_read(e->d_name, &name) == WF_OK && wf_backup_shelf_add(s, &name))
            rc = wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory for the list of backups");
    if (rc == WF_OK && errno != 0)
        rc = wf_fail_errno(err, errno, "cannot read the backups in %s", folder);
    closedir(dir);
    if (rc != WF_OK)
        wf_backup_shelf_free(s);
    wf_backup_shelf_sort(s);
    return rc;
}

int wf_backup_shelf_tell(const struct wf_backup_shelf *shelf, const char *folder,
                         struct wf_err *err)
{
    char state[WF_RFC3339_SIZE], log[WF_RFC3339_SIZE];
    const struct wf_backup_name *s = wf_backup_shelf_newest(shelf, WF_BACKUP_STATE, NULL, NULL);
    const struct wf_backup_name *l = wf_backup_shelf_reach(shelf, s);
    if (!s)
        return wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_NO_BACKUP,
                              "%s has no backup: copy those of another region there, or name "
                              "another folder",
                              folder);
    printf(
        "%s has\n  the cluster's state of %s, made by %s,\n  and its log until %s\n  (incarnation "
        "%" PRIu64 ", index %" PRIu64 ").\n",
        folder, wf_rfc3339(s->time, state), s->node, wf_rfc3339(l->time, log), l->incarnation,
        l->to);
    if (shelf->files[shelf->n - 1].to > l->to)
        printf("Its log continues to index %" PRIu64 ", but after a gap. Files of other regions\n"
               "may fill that: copy them into one folder.\n",
               shelf->files[shelf->n - 1].to);
    const struct wf_backup_name *rival =
        wf_backup_shelf_rival(shelf, l->incarnation, wf_clock_unix_ms() + WF_CLOCK_SKEW_MS, NULL);
    if (rival)
        printf("Warning: %s stored incarnation %" PRIu64 "\n"
               "until %s (index %" PRIu64 "), after that one had begun.\n"
               "Two clusters may have run at the same time, or a clock was wrong.\n",
               rival->node, rival->incarnation, wf_rfc3339(rival->time, log), rival->to);
    else if ((rival = wf_backup_shelf_rival(shelf, l->incarnation, INT64_MAX, NULL)))
        printf("A file of incarnation %" PRIu64 " is dated %s, in the future.\n"
               "It counts as older. If this machine's clock is behind, set it first.\n",
               rival->incarnation, wf_rfc3339(rival->time, log));
    fflush(stdout);
    return WF_OK;
}

void wf_backup_shelf_warn_of_later(const struct wf_backup_shelf *shelf,
                                   const struct wf_backup_name *stored, const char *folder)
{
    const struct wf_backup_name *newest =
        wf_backup_shelf_newest(shelf, WF_BACKUP_STATE, NULL, NULL);
    char name[WF_BACKUP_NAME_MAX];
    if (!newest || newest->incarnation <= stored->incarnation)
        return;
    wf_backup_name_write(newest, name);
    wf_log(WF_LOG_WARN,
           "the backup folder has a backup of a later incarnation than this cluster, which a "
           "restore would choose: move all backups of that incarnation away",
           "folder", folder, "file", name, NULL);
}

void wf_backup_shelf_glance(struct wf_backup_shelf *s, const char *folder)
{
    enum { PATIENCE_MS = 5000, PAUSE_MS = 10 };
    struct wf_err err;
    pid_t child = fork();
    if (child < 0)
        return;
    if (child == 0) {
        (void)close_range(0, ~0U, 0); // it may hang for good, and must not hold the data directory
        _exit(wf_backup_shelf_read(s, folder, &err) != WF_OK);
    }
    for (int waited = 0; waitpid(child, NULL, WNOHANG) == 0; waited += PAUSE_MS) {
        if (waited >= PATIENCE_MS) {
            kill(child, SIGKILL);
            printf("%s does not answer: its backups are not compared.\n", folder);
            return;
        }
        usleep(PAUSE_MS * 1000);
    }
    if (wf_backup_shelf_read(s, folder, &err) != WF_OK && err.code != WF_NOT_FOUND)
        printf("Warning: %s.\nThey are not compared.\n", err.msg);
}

const struct wf_backup_name *wf_backup_shelf_newest(const struct wf_backup_shelf *s,
                                                    enum wf_backup_kind kind, const char *node,
                                                    const struct wf_backup_name *before)
{
    for (size_t i = before ? (size_t)(before - s->files) : s->n; i-- > 0;)
        if (s->files[i].kind == kind && (!node || strcmp(s->files[i].node, node) == 0))
            return &s->files[i];
    return NULL;
}

const struct wf_backup_name *wf_backup_shelf_reach(const struct wf_backup_shelf *s,
                                                   const struct wf_backup_name *state)
{
    const struct wf_backup_name *at = state;
    for (const struct wf_backup_name *f = at; at && f < s->files + s->n; f++)
        if (f->from <= at->to && f->to > at->to)
            at = f;
    return at;
}

bool wf_backup_folder_continues(const char *folder, const struct wf_backup_name *state,
                                uint64_t index)
{
    struct wf_backup_shelf shelf = {.n = 0};
    (void)wf_backup_shelf_read(&shelf, folder, &(struct wf_err){0});
    const struct wf_backup_name *end =
        wf_backup_shelf_reach(&shelf, wf_backup_shelf_find(&shelf, state));
    bool continues = end && end->to >= index;
    wf_backup_shelf_free(&shelf);
    return continues;
}

const struct wf_backup_name *wf_backup_shelf_rival(const struct wf_backup_shelf *s,
                                                   uint64_t incarnation, wf_unix_ms now,
                                                   const struct wf_backup_name *before)
{
    wf_unix_ms began = INT64_MAX, until = now;
    for (size_t i = 0; i < s->n; i++) {
        if (s->files[i].incarnation != incarnation)
            continue;
        if (s->files[i].time < began)
            began = s->files[i].time;
        if (s->files[i].time > now)
            until = INT64_MAX;
    }
    if (began > now) { // it may have been given up for its clocks
        began = 0;
        until = now;
    }
    for (size_t i = before ? (size_t)(before - s->files) : s->n; i-- > 0;)
        if (s->files[i].incarnation < incarnation && s->files[i].time > began &&
            s->files[i].time <= until)
            return &s->files[i];
    return NULL;
}

static bool is_same(const struct wf_backup_name *a, const struct wf_backup_name *b)
{
    return compare(a, b) == 0 && a->kind == b->kind &&
           (a->kind == WF_BACKUP_STATE || a->from == b->from);
}

void wf_backup_shelf_remove(struct wf_backup_shelf *s, const struct wf_backup_name *name)
{
    size_t n = 0;
    for (size_t i = 0; i < s->n; i++)
        if (!is_same(&s->files[i], name))
            s->files[n++] = s->files[i];
    s->n = n;
}

const struct wf_backup_name *wf_backup_shelf_find(const struct wf_backup_shelf *s,
                                                  const struct wf_backup_name *name)
{
    for (size_t i = 0; i < s->n; i++)
        if (is_same(&s->files[i], name))
            return &s->files[i];
    return NULL;
}

// --- the list of what a node has stored ----------------------------------------------------------

int wf_backup_shelf_load(struct wf_backup_shelf *s, const char *path, struct wf_err *err)
{
    char line[WF_BACKUP_NAME_MAX + 1];
    struct wf_backup_name name;
    int rc = WF_OK;
    FILE *f = fopen(path, "re");
    if (!f)
        return errno == ENOENT ? WF_OK : wf_fail_errno(err, errno, "cannot read %s", path);
    while (rc == WF_OK && fgets(line, sizeof line, f)) {
        line[strcspn(line, "\n")] = '\0';
        if (wf_backup_name_read(line, &name) == WF_OK && wf_backup_shelf_add(s, &name) != WF_OK)
            rc = wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory for the list of backups");
    }
    fclose(f);
    wf_backup_shelf_sort(s);
    return rc;
}

int wf_backup_shelf_save(const struct wf_backup_shelf *s, const char *path, struct wf_err *err)
{
    char draft[4096 + 8], name[WF_BACKUP_NAME_MAX];
    snprintf(draft, sizeof draft, "%s.new", path);
    FILE *f = fopen(draft, "we");
    if (!f)
        return wf_fail_errno(err, errno, "cannot create %s", draft);
    for (size_t i = 0; i < s->n; i++) {
        wf_backup_name_write(&s->files[i], name);
        fprintf(f, "%s\n", name);
    }
    bool good = !ferror(f);
    if (fclose(f) != 0 || !good)
        return wf_fail_errno(err, errno, "cannot write %s", draft);
    return wf_files_posix.publish(wf_files_posix.ctx, draft, path, err);
}

static bool is_spared(const struct wf_backup_policy *policy, const struct wf_backup_name *file)
{
    return policy->spared && wf_backup_shelf_find(policy->spared, file);
}

void wf_backup_shelf_limit(struct wf_backup_shelf *s, const struct wf_backup_policy *policy)
{
    for (size_t spared = 0; s->n - spared > 2 * ((size_t)policy->count + policy->days) + 2;) {
        const struct wf_backup_name oldest = s->files[spared];
        if (is_spared(policy, &oldest))
            spared++;
        else
            wf_backup_shelf_remove(s, &oldest);
    }
}

// --- what can go ---------------------------------------------------------------------------------

// A node's full and differential backups, in log order.
struct scheduled {
    const struct wf_backup_name **files;
    struct wf_backup_candidate *choices;
    size_t n;
};

// Returns the position of the full backup that a differential backup continues, or all->n.
static size_t base_of(const struct scheduled *all, const struct wf_backup_name *log)
{
    for (size_t i = all->n; i-- > 0;) {
        const struct wf_backup_name *f = all->files[i];
        if (f->kind == WF_BACKUP_STATE && f->incarnation == log->incarnation && f->to == log->from)
            return i;
    }
    return all->n;
}

// Returns the second newest full backup, or NULL. It and the logs after it replace the newest, if that is damaged.
static const struct wf_backup_name *keep_fallback(struct scheduled *all)
{
    bool newest = true;
    for (size_t i = all->n; i-- > 0;) {
        if (all->files[i]->kind != WF_BACKUP_STATE)
            continue;
        all->choices[i].keep = true;
        if (!newest)
            return all->files[i];
        if (i > 0) // a differential backup has replaced the logs before it
            all->choices[i - 1].keep = true;
        newest = false;
    }
    return NULL;
}

static void keep_bases(struct scheduled *all)
{
    for (size_t i = 0; i < all->n; i++)
        if (all->choices[i].keep && all->files[i]->kind == WF_BACKUP_LOG)
            all->choices[base_of(all, all->files[i])].keep = true;
}

// The newest backup replaces no logs, because it may be damaged.
static bool is_replaced(const struct scheduled *all, const struct wf_backup_name *log)
{
    for (size_t i = 0; i + 1 < all->n; i++) {
        const struct wf_backup_name *f = all->files[i];
        if (all->choices[i].keep && f->kind == WF_BACKUP_LOG &&
            f->incarnation == log->incarnation && f->from <= log->from && log->to <= f->to)
            return true;
    }
    return false;
}

int wf_backup_shelf_trim(const struct wf_backup_shelf *s, const struct wf_backup_shelf *own,
                         const struct wf_backup_name *stored, const struct wf_backup_policy *policy,
                         void (*drop)(void *ctx, const struct wf_backup_name *file), void *ctx)
{
    const struct wf_backup_name *newest = wf_backup_shelf_find(s, stored);
    if (!newest)
        return WF_OK;
    g_autofree const struct wf_backup_name **files = g_try_new(typeof(*files), s->n);
    g_autofree struct wf_backup_candidate *choices = g_try_new0(typeof(*choices), s->n);
    struct scheduled all = {files, choices, 0};
    if (!files || !choices)
        return WF_RESOURCE_EXHAUSTED;
    for (const struct wf_backup_name *f = s->files; f <= newest; f++)
        if (strcmp(f->node, stored->node) == 0 && wf_backup_shelf_find(own, f) &&
            (f->kind == WF_BACKUP_STATE || base_of(&all, f) < all.n)) {
            choices[all.n].time = f->time;
            files[all.n++] = f;
        }
    wf_backup_policy_select(policy, choices, all.n);
    const struct wf_backup_name *fallback = keep_fallback(&all);
    keep_bases(&all);
    size_t next = 0;
    for (const struct wf_backup_name *f = s->files; f < newest; f++) {
        bool unneeded = next < all.n && f == files[next]
                            ? !choices[next++].keep && !is_spared(policy, f)
                            : f->kind == WF_BACKUP_LOG && strcmp(f->node, stored->node) == 0 &&
                                  ((fallback && f < fallback) || is_replaced(&all, f));
        if (unneeded)
            drop(ctx, f);
    }
    return WF_OK;
}
