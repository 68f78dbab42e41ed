// SPDX-License-Identifier: Apache-2.0
#include "daemon/backup/bucket_check.h"

#include <string.h>

#include "daemon/backup/backup_shelf.h"

enum { LOGS_MAX = 50000 }; // five days of logs without a full backup

struct listing {
    const struct wf_bucket_expected *expected;
    struct wf_bucket_contents *contents;
    struct wf_backup_shelf chain; // the state, and the node's logs after it
    bool too_many_logs;
    wf_unix_ms latest_valid;            // later dates come from a wrong clock
    wf_unix_ms began;                   // the first file of the node's incarnation
    struct wf_backup_name older, newer; // the latest files of the other incarnations
};

static void keep_latest(struct wf_backup_name *latest, const struct wf_backup_name *file)
{
    if (!*latest->node || file->time > latest->time)
        *latest = *file;
}

static void note_incarnation(struct listing *l, const struct wf_backup_name *file)
{
    if (file->incarnation == l->expected->incarnation)
        l->began = MIN(l->began, file->time);
    else if (file->incarnation > l->expected->incarnation)
        keep_latest(&l->newer, file);
    else if (file->time <= l->latest_valid)
        keep_latest(&l->older, file);
}

// Files before the node's state do no harm, because a restore starts from the highest index. A node
// without a quorum may have missed that a member joined.
static bool is_unrelated(const struct wf_bucket_expected *e, const struct wf_backup_name *file)
{
    if (file->incarnation != e->incarnation || !e->feed->current ||
        (file->to < e->state.to && file->time <= e->state.time))
        return false;
    if (strcmp(file->node, e->state.node) != 0)
        return !wf_backup_feed_knows(e->feed, file->node);
    return file->to > (file->kind == WF_BACKUP_STATE ? e->state.to : e->reach);
}

static void note_name(void *ctx, const char *name)
{
    struct listing *l = ctx;
    const struct wf_backup_name *state = &l->expected->state;
    struct wf_backup_name file;

    l->contents->has_bundle |= strcmp(name, l->expected->bundle) == 0;
    if (wf_backup_name_read(name, &file) != WF_OK)
        return;
    note_incarnation(l, &file);
    if (is_unrelated(l->expected, &file))
        keep_latest(&l->contents->unrelated, &file);
    if (strcmp(file.node, state->node) != 0 || file.incarnation < state->incarnation)
        return;
    if (file.kind == WF_BACKUP_STATE)
        l->contents->has_state |= file.incarnation == state->incarnation && file.to == state->to &&
                                  file.time == state->time;
    else if (file.to > state->to)
        l->too_many_logs |= l->chain.n > LOGS_MAX || wf_backup_shelf_add(&l->chain, &file) != WF_OK;
}

int wf_bucket_check(struct wf_s3 *s3, const struct wf_bucket_expected *expected,
                    struct wf_bucket_contents *out, struct wf_err *err)
{
    struct listing l = {.expected = expected,
                        .contents = out,
                        .latest_valid = wf_clock_unix_ms() + WF_CLOCK_SKEW_MS,
                        .began = INT64_MAX};
    // Names begin with their date, and those of bundles sort after all dates.
    const struct wf_backup_name before = {.kind = WF_BACKUP_LOG, .time = expected->since - 1000};
    char after[WF_BACKUP_NAME_MAX] = "";

    *out = (struct wf_bucket_contents){.has_bundle = !*expected->bundle};
    if (expected->since != 0)
        wf_backup_name_write(&before, after);
    if (wf_backup_shelf_add(&l.chain, &expected->state) != WF_OK)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory for the list of backups");
    int rc = wf_s3_list_nonempty(s3, after, note_name, &l, err);
    wf_backup_shelf_sort(&l.chain);
    out->reach = l.too_many_logs ? UINT64_MAX : wf_backup_shelf_reach(&l.chain, l.chain.files)->to;
    wf_backup_shelf_free(&l.chain);
    if (*l.newer.node)
        out->other_writer = l.newer;
    else if (*l.older.node && l.older.time > l.began)
        out->other_writer = l.older;
    return rc;
}
