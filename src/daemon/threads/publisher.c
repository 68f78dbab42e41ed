// SPDX-License-Identifier: Apache-2.0
#include "daemon/threads/publisher.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file_write.h"
#include "delivery/notify/program.h"

// --- the folder ----------------------------------------------------------------------------------

// A page without an extension is the index of a folder, which is how web servers find it.
static char *file_of(struct wf_arena *a, const char *path)
{
    bool page = !strchr(path, '.');
    return wf_arena_printf(a, "%s%s%s", path + 1, page && path[1] ? "/" : "",
                           page ? "index.html" : "");
}

// Makes the folders that it needs, from the slash at path + known on.
static int write_file(char *path, size_t known, struct wf_bytes body, struct wf_err *err)
{
    for (char *slash = path + known; (slash = strchr(slash + 1, '/'));) {
        *slash = '\0';
        (void)mkdir(path, 0755); // if it is missing, fopen() says so
        *slash = '/';
    }
    FILE *f = fopen(path, "we");
    bool written = f && (body.len == 0 || fwrite(body.data, body.len, 1, f) == 1);
    if ((f && fclose(f) != 0) || !written)
        return wf_fail_errno(err, errno, "cannot write %s", path + known + 1);
    return WF_OK;
}

// Writes the files that differ from those at the second home, and lists them. If that has a file which
// is gone, or nothing is known of it, the folder is made anew. The first page is always listed, and
// last, so that its links lead somewhere.
static int write_folder(struct wf_publisher *p, struct wf_arena *a, const char *folder,
                        struct wf_buf *list)
{
    const struct wf_edition *e = p->edition, *there = p->there;
    for (size_t i = 0; there && i < there->n; i++)
        there = wf_edition_find(e, there->files[i].path) ? there : NULL;
    if (!there && !wf_file_remove_tree(folder))
        return wf_fail_errno(&p->failure, errno, "cannot empty the folder site");
    for (size_t i = e->n; i-- > 0;) {
        const struct wf_site_file *f = &e->files[i];
        const struct wf_site_file *old = there ? wf_edition_find(there, f->path) : NULL;
        const char *name = file_of(a, f->path);
        if (i > 0 && old && strcmp(old->etag, f->etag) == 0)
            continue;
        int rc = write_file(wf_arena_printf(a, "%s/%s", folder, name), strlen(p->data_dir), f->body,
                            &p->failure);
        if (rc != WF_OK)
            return rc;
        wf_buf_printf(list, "%s\t%s\t%s\n", name, f->path, f->type);
    }
    return list->failed ? wf_fail(&p->failure, WF_RESOURCE_EXHAUSTED, "out of memory") : WF_OK;
}

// --- a run ---------------------------------------------------------------------------------------

static bool is_over(void *publisher)
{
    struct wf_publisher *p = publisher;
    return p->stop || wf_clock_mono_ns() > p->deadline;
}

static int copy(struct wf_publisher *p, struct wf_arena *a)
{
    WF_SCOPED_BUF(list, WF_SITE_BYTES);
    if (!p->edition || !p->programs) {
        p->current = wf_file_remove_tree(wf_arena_printf(a, "%s/site", p->data_dir));
        return wf_fail(&p->failure, WF_FAILED_PRECONDITION,
                       "the node runs no programs: see pager.programs");
    }
    char *argv[] = {wf_arena_printf(a, "%s/%s", p->programs, p->program),
                    wf_arena_printf(a, "%s/site", p->data_dir),
                    wf_arena_printf(a, "%s/site.changed", p->data_dir), NULL};
    char *env[] = {wf_arena_text(a, "PATH=/usr/local/bin:/usr/bin:/bin"), NULL};
    int rc = write_folder(p, a, argv[1], &list);
    p->current = rc == WF_OK;
    if (rc == WF_OK)
        rc = write_file(argv[2], strlen(p->data_dir), (struct wf_bytes){list.data, list.len},
                        &p->failure);
    if (rc != WF_OK)
        return rc;
    struct wf_dispatch_end end = wf_exec_run_tied(argv, env, is_over, p);
    if (end.failure)
        return wf_fail(&p->failure, WF_UNAVAILABLE, "%s", end.failure);
    return end.status == 0 ? WF_OK
                           : wf_fail(&p->failure, WF_UNAVAILABLE, "%s ended with exit code %d",
                                     p->program, end.status);
}

const struct wf_work wf_publisher_work = {.kind = WF_WORK_JOB, .name = "status-mirror"};

static void run(void *publisher)
{
    struct wf_publisher *p = publisher;
    struct wf_arena a;
    wf_arena_init_sure(&a);
    (void)copy(p, &a);
    wf_arena_free(&a);
}

static void know(struct wf_publisher *p, struct wf_edition *there)
{
    wf_edition_unref(p->there);
    p->there = there;
}

void wf_publisher_start(struct wf_publisher *p, struct wf_edition *e, const char *program)
{
    if (strcmp(p->program, program) != 0)
        know(p, NULL);
    snprintf(p->program, sizeof p->program, "%s", program);
    p->edition = e;
    p->failure = (struct wf_err){0};
    p->deadline = wf_clock_mono_ns() + WF_PUBLISH_MS * 1000000ull;
    p->running = true;
    p->stop = p->current = false;
    // It needs no hang limit: a late mirror opens an alert.
    if (wf_task_start(&p->task, &wf_publisher_work, WF_HANG_NEVER, run, p) != 0)
        wf_fail(&p->failure, WF_RESOURCE_EXHAUSTED, "the node is out of threads");
}

// After a failure the second home may have any part of the edition.
static void finish(struct wf_publisher *p)
{
    wf_task_join(&p->task);
    p->running = false;
    know(p, p->edition);
    if (p->failure.code != WF_OK || p->stop)
        know(p, NULL);
}

bool wf_publisher_ended(struct wf_publisher *p, const char **failure)
{
    if (!p->running || !wf_task_ended(&p->task))
        return false;
    finish(p);
    *failure = p->failure.msg;
    return true;
}

void wf_publisher_forget(struct wf_publisher *p)
{
    p->stop = true;
    if (p->running && wf_task_ended(&p->task))
        finish(p);
    if (!p->running)
        know(p, NULL);
}

void wf_publisher_close(struct wf_publisher *p)
{
    p->stop = true;
    if (p->running)
        finish(p);
    know(p, NULL);
}
