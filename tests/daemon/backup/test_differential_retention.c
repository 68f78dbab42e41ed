// SPDX-License-Identifier: Apache-2.0
// Plays weeks of backups by name, and checks after every single change of the folder what a restore could reach.
#include "daemon/backup/backup_shelf.h"

#include <stdlib.h>

#include "check.h"

#define HOUR  INT64_C(3600000)
#define DAY   (24 * HOUR)
#define START (20000 * DAY)

enum { LOGS_AN_HOUR = 3, ENTRIES_A_LOG = 10 };

struct node {
    struct wf_backup_policy policy;
    struct wf_backup_shelf folder, own;
    struct wf_backup_name full;
    wf_unix_ms now;
    uint64_t index, logged;
    unsigned fulls;
};

// Returns the index that a restore reaches if that file, which may be NULL, is damaged.
static uint64_t reach_without(const struct node *n, const struct wf_backup_name *damaged)
{
    struct wf_backup_shelf rest = {};
    for (const struct wf_backup_name *f = n->folder.files; f < n->folder.files + n->folder.n; f++)
        if (f != damaged)
            assert_int_equal(wf_backup_shelf_add(&rest, f), WF_OK);
    const struct wf_backup_name *end = wf_backup_shelf_reach(
        &rest, wf_backup_shelf_newest(&rest, WF_BACKUP_STATE, nullptr, nullptr));
    uint64_t index = end ? end->to : 0;
    wf_backup_shelf_free(&rest);
    return index;
}

static bool is_restorable(const struct node *n, const struct wf_backup_name *file)
{
    struct wf_backup_shelf before = n->folder;
    before.n = (size_t)(file - before.files) + 1;
    const struct wf_backup_name *end = wf_backup_shelf_reach(
        &before, wf_backup_shelf_newest(&before, WF_BACKUP_STATE, nullptr, nullptr));
    return end && end->to == file->to;
}

static bool can_return_to(const struct node *n, wf_unix_ms time)
{
    for (const struct wf_backup_name *f = n->folder.files; f < n->folder.files + n->folder.n; f++)
        if (f->time == time && is_restorable(n, f))
            return true;
    return time < START;
}

// A crash may come after any deletion.
static void drop(void *ctx, const struct wf_backup_name *file)
{
    struct node *n = ctx;
    wf_backup_shelf_remove(&n->folder, file);
    wf_backup_shelf_remove(&n->own, file);
    assert_int_equal(reach_without(n, nullptr), n->index);
}

static struct wf_backup_name add(struct node *n, enum wf_backup_kind kind, uint64_t from)
{
    const struct wf_backup_name name = {kind, n->now, "fra-1", 1, from, n->index};
    assert_int_equal(wf_backup_shelf_add(&n->folder, &name), WF_OK);
    wf_backup_shelf_sort(&n->folder);
    return name;
}

static struct wf_backup_shelf copy_of(const struct wf_backup_shelf *s)
{
    struct wf_backup_shelf copy = {};
    for (size_t i = 0; i < s->n; i++)
        assert_int_equal(wf_backup_shelf_add(&copy, &s->files[i]), WF_OK);
    return copy;
}

static void back_up(struct node *n, bool restarted)
{
    const struct wf_backup_activity since = {.full_bytes = n->fulls ? 500000000 : 0,
                                             .log_bytes = 1000,
                                             .full_time = n->full.time,
                                             .now = n->now,
                                             .elapsed_ms = n->now - n->full.time};
    bool full = restarted || wf_backup_policy_needs_full(&n->policy, &since);
    const struct wf_backup_name name =
        full ? add(n, WF_BACKUP_STATE, n->index) : add(n, WF_BACKUP_LOG, n->full.to);
    n->full = full ? name : n->full;
    n->fulls += full;
    assert_int_equal(wf_backup_shelf_add(&n->own, &name), WF_OK);
    struct wf_backup_shelf folder = copy_of(&n->folder), own = copy_of(&n->own);
    assert_int_equal(wf_backup_shelf_trim(&folder, &own, &name, &n->policy, drop, n), WF_OK);
    wf_backup_shelf_free(&folder);
    wf_backup_shelf_free(&own);
}

// The scheduled backup falls into the middle of a log.
static void pass_hour(struct node *n)
{
    for (int i = 0; i < LOGS_AN_HOUR; i++) {
        n->now += HOUR / (LOGS_AN_HOUR + 1);
        n->index += ENTRIES_A_LOG;
        add(n, WF_BACKUP_LOG, n->logged);
        n->logged = n->index;
    }
    n->now += HOUR / (LOGS_AN_HOUR + 1);
    n->index++;
}

static void check_folder(const struct node *n)
{
    for (unsigned day = 0; day <= n->policy.days; day++)
        assert_true(can_return_to(n, (n->now / DAY - day) * DAY));
    for (int period = 0; period < 2; period++)
        assert_true(can_return_to(n, (n->now / (6 * HOUR) - period) * 6 * HOUR));
    assert_true(can_return_to(n, n->now) && can_return_to(n, n->now - HOUR));
    for (size_t i = 0; i < n->own.n && n->fulls > 1; i++)
        assert_in_range(reach_without(n, wf_backup_shelf_find(&n->folder, &n->own.files[i])),
                        n->logged, n->index);
}

static unsigned count_full(const struct node *n)
{
    unsigned count = 0;
    for (size_t i = 0; i < n->folder.n; i++)
        count += n->folder.files[i].kind == WF_BACKUP_STATE;
    return count;
}

static struct node new_node(unsigned days)
{
    return (struct node){.policy = {.days = days, .every_ms = HOUR, .differential = true},
                         .now = START};
}

static void free_node(struct node *n)
{
    wf_backup_shelf_free(&n->folder);
    wf_backup_shelf_free(&n->own);
}

static void two_full_backups_keep_every_restore_point(void **)
{
    struct node n = new_node(2);
    for (; n.now < START + 20 * DAY; pass_hour(&n)) {
        back_up(&n, false);
        check_folder(&n);
        assert_in_range(count_full(&n), 1, 2);
        assert_in_range(n.folder.n, 1, 20);
        assert_true(n.now - n.folder.files[0].time < 4 * DAY); // redacted text leaves in time
    }
    assert_int_equal(n.fulls, 10);
    free_node(&n);
}

static void restarts_lose_no_restore_point(void **)
{
    for (unsigned seed = 1; seed <= 40; seed++) {
        struct node n = new_node(1 + seed % 5);
        for (unsigned random = seed; n.now < START + 12 * DAY; pass_hour(&n)) {
            back_up(&n, (unsigned)rand_r(&random) % (2 * seed) == 0);
            check_folder(&n);
            assert_in_range(count_full(&n), 1, n.policy.days + 6);
        }
        free_node(&n);
    }
}

static void a_file_that_somebody_else_has_named_replaces_no_log(void **)
{
    struct node n = new_node(2);
    back_up(&n, false);
    pass_hour(&n);
    add(&n, WF_BACKUP_LOG, n.full.to);
    n.now += 1000;
    n.index++;
    size_t before = n.folder.n;
    back_up(&n, false);
    assert_int_equal(n.folder.n, before + 1);
    free_node(&n);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(two_full_backups_keep_every_restore_point),
        cmocka_unit_test(restarts_lose_no_restore_point),
        cmocka_unit_test(a_file_that_somebody_else_has_named_replaces_no_log),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
