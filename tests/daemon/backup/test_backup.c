// SPDX-License-Identifier: Apache-2.0
#include "daemon/backup/backup.h"

#include <sched.h>
#include <stdio.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <time.h>

#include "base/seal.h"
#include "base/version.h"
#include "check.h"
#include "daemon/backup/backup_file.h"
#include "daemon/backup/backup_shelf.h"
#include "proto/command.h"
#include "state/core/machine.h"
#include "testcert.h"

enum { HOUR = 3600 * 1000 };

// A node's part of it: a state, and who applies entries to it.
struct world {
    struct testcert_dir dir;
    struct wf_tls *tls;
    struct wf_metrics *metrics;
    struct wf_state *state;
    struct wf_config config;
    struct wf_config_backup section;
    struct wf_backup *backup;
    char public_key[WF_BECH32_MAX], secret_key[WF_BECH32_MAX];
    char scratch[100], folder[100];
};

// size: the folder is a disk of its own, of so many KiB; NULL: it is on that of the others.
static void setup(struct world *w, const char *folder, const char *size)
{
    char state[100];
    w->dir = testcert_new();
    testcert_ca(&w->dir, "ca");
    testcert_leaf(&w->dir, "ca", "node", "spiffe://prod/node/fra-1", -10, 1000);
    w->tls = testcert_load(&w->dir, "ca", "node", "prod");
    assert_int_equal(wf_seal_new_keys(w->public_key, w->secret_key, NULL), WF_OK);
    snprintf(w->scratch, sizeof w->scratch, "%s/images", w->dir.path);
    snprintf(w->folder, sizeof w->folder, "%s/%s", w->dir.path, folder);
    snprintf(state, sizeof state, "%s/state", w->dir.path);
    assert_int_equal(mkdir(w->scratch, 0700) | mkdir(state, 0700), 0);
    if (size)
        assert_int_equal(mkdir(w->folder, 0755) | mount("small", w->folder, "tmpfs", 0, size), 0);
    assert_int_equal(wf_state_open(&w->state, state, NULL), WF_OK);
    w->section = (struct wf_config_backup){
        .key = w->public_key, .folder = w->folder, .every_minutes = 60, .keep = 2};
    w->config = (struct wf_config){
        .data_dir = w->dir.path, .node = {.name = (char *)"fra-1"}, .backup = &w->section};
    w->metrics = wf_metrics_new();
}

static void start(struct world *w)
{
    assert_int_equal(wf_backup_new(&w->backup, &w->config, w->scratch, w->tls, w->metrics, NULL),
                     WF_OK);
    wf_backup_feed_begin(wf_backup_feed_of(w->backup), w->state);
    assert_int_equal(wf_backup_start(w->backup, NULL), WF_OK);
}

static void teardown(struct world *w)
{
    char command[200];
    wf_backup_free(w->backup);
    wf_state_close(w->state);
    wf_metrics_free(w->metrics);
    wf_tls_unref(w->tls);
    snprintf(command, sizeof command, "rm -rf '%s'", w->dir.path);
    assert_int_equal(system(command), 0);
}

// An entry without commands, as the consensus thread has it applied.
static void apply(struct world *w)
{
    uint64_t index = wf_state_applied(w->state) + 1;
    const struct wf_state_batch batch = {.index = index, .term = 1};
    assert_int_equal(wf_state_apply(w->state, &batch, NULL, NULL), WF_OK);
    wf_backup_feed_add(wf_backup_feed_of(w->backup), &(struct wf_batch){.index = index, .term = 1},
                       w->state);
}

// Look as the consensus thread does, until that is so.
static void look_until(struct world *w, const _Atomic wf_unix_ms *time)
{
    const struct timespec pause = {.tv_nsec = 5 * 1000000};
    for (int i = 0; *time == 0; i++) {
        assert_true(i < 12000);
        const struct wf_backup_moment now = {.time = wf_clock_unix_ms(), .incarnation = 1};
        wf_backup_feed_look(wf_backup_feed_of(w->backup), w->state, &now, true);
        nanosleep(&pause, NULL);
    }
}

static void put_file(const struct world *w, const struct wf_backup_name *name, size_t size)
{
    static const char zeros[600 * 1024];
    char text[WF_BACKUP_NAME_MAX], path[300];
    wf_backup_name_write(name, text);
    snprintf(path, sizeof path, "%s/%s", w->folder, text);
    FILE *f = fopen(path, "w");
    assert_non_null(f);
    assert_int_equal(fwrite(zeros, 1, size, f), size);
    assert_int_equal(fclose(f), 0);
}

// A state that the node stored then, in an earlier life.
static void put_old(const struct world *w, int hours, size_t size)
{
    struct wf_backup_shelf own = {.n = 0};
    struct wf_backup_name name = {.kind = WF_BACKUP_STATE,
                                  .time =
                                      wf_clock_unix_ms() / 1000 * 1000 - (wf_unix_ms)hours * HOUR,
                                  .node = "fra-1"};
    char list[100];
    put_file(w, &name, size);
    snprintf(list, sizeof list, "%s/backups.list", w->dir.path);
    assert_int_equal(wf_backup_shelf_load(&own, list, NULL), WF_OK);
    assert_int_equal(wf_backup_shelf_add(&own, &name), WF_OK);
    assert_int_equal(wf_backup_shelf_save(&own, list, NULL), WF_OK);
    wf_backup_shelf_free(&own);
}

static size_t count(const struct wf_backup_shelf *s, enum wf_backup_kind kind)
{
    size_t n = 0;
    for (size_t i = 0; i < s->n; i++)
        n += s->files[i].kind == kind;
    return n;
}

static void the_state_and_what_is_left_of_the_log_are_stored(void **state)
{
    static struct world w;
    struct wf_backup_shelf shelf = {.n = 0};
    (void)state;
    setup(&w, "backups", NULL);
    assert_int_equal(mkdir(w.folder, 0755), 0);
    put_old(&w, 5, 0);
    put_old(&w, 3, 0);
    start(&w);
    const struct wf_backup_ages *ages = wf_backup_ages_of(w.backup);
    apply(&w);
    apply(&w);
    look_until(&w, &ages->state);
    apply(&w);
    assert_true(wf_backup_stop(w.backup));
    assert_false(ages->state_fails || ages->log_fails);
    assert_int_equal(wf_backup_shelf_read(&shelf, w.folder, NULL), WF_OK);
    assert_int_equal(count(&shelf, WF_BACKUP_STATE), 2); // the oldest went
    assert_int_equal(wf_backup_shelf_newest(&shelf, WF_BACKUP_STATE, "fra-1", NULL)->to, 2);
    assert_int_equal(wf_backup_shelf_newest(&shelf, WF_BACKUP_LOG, "fra-1", NULL)->to, 3);
    wf_backup_shelf_free(&shelf);
    // Nothing that anybody could read stays behind.
    char command[200];
    snprintf(command, sizeof command, "test -z \"$(ls '%s')\"", w.scratch);
    assert_int_equal(system(command), 0);
    teardown(&w);
}

static void a_folder_that_was_emptied_gets_a_new_state(void **state)
{
    static struct world w;
    struct wf_backup_shelf shelf = {.n = 0};
    char command[200];
    (void)state;
    setup(&w, "backups", NULL);
    start(&w);
    struct wf_backup_ages *ages = &wf_backup_feed_of(w.backup)->ages;
    apply(&w);
    look_until(&w, &ages->state);
    ages->state = 0;
    snprintf(command, sizeof command, "rm '%s'/*.state.age", w.folder);
    assert_int_equal(system(command), 0);
    look_until(&w, &ages->state);
    assert_true(wf_backup_stop(w.backup));
    assert_int_equal(wf_backup_shelf_read(&shelf, w.folder, NULL), WF_OK);
    assert_int_equal(count(&shelf, WF_BACKUP_STATE), 1);
    wf_backup_shelf_free(&shelf);
    teardown(&w);
}

static void begin_at_schema(struct world *w, uint32_t schema)
{
    Wf__GenesisCommand genesis = WF__GENESIS_COMMAND__INIT;
    Wf__User admin = WF__USER__INIT, *users = &admin;
    uint8_t id[16] = {1}, packed[256];
    struct wf_command c;
    struct wf_bytes result;
    admin.name = "ada";
    admin.kind = WF__ACTOR_KIND__USER;
    admin.role = WF__ROLE__ADMIN;
    genesis.cluster_id = (ProtobufCBinaryData){sizeof id, id};
    genesis.cluster_name = "prod";
    genesis.users = &users;
    genesis.n_users = 1;
    genesis.schema = schema;
    wf_command_by_node(&c, "fra-1", "", WF__COMMAND__REQUEST_GENESIS, &genesis);
    const struct wf_bytes command = {packed, wf__command__pack(&c.m, packed)};
    const struct wf_state_batch batch = {.index = 1, .term = 1, .commands = &command, .n = 1};
    assert_int_equal(wf_state_apply(w->state, &batch, &result, NULL), WF_OK);
    assert_int_equal(wf_state_schema(w->state), schema);
}

// Until then, the previous release must be able to restore every file.
static void compression_starts_with_schema_3(void **state)
{
    static struct world w;
    (void)state;
    for (uint32_t schema = 2; schema <= 3; schema++) {
        struct wf_backup_shelf shelf = {.n = 0};
        setup(&w, "backups", NULL);
        begin_at_schema(&w, schema);
        start(&w);
        look_until(&w, &wf_backup_ages_of(w.backup)->state);
        apply(&w);
        assert_true(wf_backup_stop(w.backup));
        assert_int_equal(wf_backup_shelf_read(&shelf, w.folder, NULL), WF_OK);
        assert_int_equal(shelf.n, 2);
        for (size_t i = 0; i < shelf.n; i++) {
            char name[WF_BACKUP_NAME_MAX], path[300];
            struct wf_backup_file *f;
            wf_backup_name_write(&shelf.files[i], name);
            snprintf(path, sizeof path, "%s/%s", w.folder, name);
            assert_int_equal(wf_backup_file_open(&f, path, w.secret_key, w.tls, NULL), WF_OK);
            assert_int_equal(wf_backup_file_label(f)->compressed, schema == 3);
            assert_int_equal(wf_backup_file_body(f, -1, NULL, NULL), WF_OK);
            wf_backup_file_close(f);
        }
        wf_backup_shelf_free(&shelf);
        teardown(&w);
    }
}

// feed is NULL if the backup threads never hear of the migration.
static void migrate(struct world *w, struct wf_backup_feed *feed)
{
    struct wf_bytes result;
    wf_state_all_know(w->state, WF_SCHEMA_VERSION);
    const struct wf_bytes command = wf_state_tick(w->state);
    const uint64_t via = 1;
    const struct wf_batch b = {.index = wf_state_applied(w->state) + 1,
                               .term = 1,
                               .time = wf_clock_unix_ms(),
                               .commands = &command,
                               .via = &via,
                               .n = 1};
    const struct wf_state_batch batch = {
        .index = b.index, .term = 1, .time = b.time, .commands = &command, .n = 1};
    wf_backup_feed_prepare(feed, &b, w->state);
    assert_int_equal(wf_state_apply(w->state, &batch, &result, NULL), WF_OK);
    assert_int_equal(wf_state_schema(w->state), WF_SCHEMA_VERSION);
    if (feed)
        wf_backup_feed_add(feed, &b, w->state);
}

// Stores a state at index 1, and goes on to index 2.
static void start_before_migration(struct world *w)
{
    strcpy(w->section.keep_text, "2");
    begin_at_schema(w, WF_SCHEMA_VERSION - 1);
    w->state->meta.incarnation = 1;
    start(w);
    look_until(w, &wf_backup_ages_of(w->backup)->state);
    apply(w);
}

static void start_again(struct world *w)
{
    wf_backup_free(w->backup);
    wf_metrics_free(w->metrics);
    w->metrics = wf_metrics_new();
    start(w);
    apply(w);
    look_until(w, &wf_backup_ages_of(w->backup)->state);
    assert_true(wf_backup_stop(w->backup));
}

static void assert_outlasts_thinning(struct world *w, uint64_t index)
{
    struct wf_backup_shelf shelf = {.n = 0};
    for (int i = 0; i < 3; i++)
        start_again(w);
    assert_int_equal(wf_backup_ages_of(w->backup)->migration_lost, 0);
    assert_int_equal(wf_backup_shelf_read(&shelf, w->folder, NULL), WF_OK);
    assert_int_equal(count(&shelf, WF_BACKUP_STATE), 3);
    assert_int_equal(shelf.files[0].kind, WF_BACKUP_STATE);
    assert_int_equal(shelf.files[0].to, index);
    wf_backup_shelf_free(&shelf);
}

static void a_stop_right_after_the_migration_keeps_its_backup(void **state)
{
    static struct world w;
    (void)state;
    setup(&w, "backups", NULL);
    start_before_migration(&w);
    migrate(&w, wf_backup_feed_of(w.backup));
    assert_true(wf_backup_stop(w.backup));
    assert_outlasts_thinning(&w, 2);
    teardown(&w);
}

static void a_crash_at_the_migration_is_reported_and_spares_the_last_backup(void **state)
{
    static struct world w;
    (void)state;
    setup(&w, "backups", NULL);
    start_before_migration(&w);
    assert_true(wf_backup_stop(w.backup));
    migrate(&w, NULL);
    start_again(&w);
    struct wf_backup_feed *feed = wf_backup_feed_of(w.backup);
    assert_true(feed->ages.migration_lost > 0);
    feed->ages.migration_lost -= 2 * WF_BACKUP_LATE_MS;
    assert_true(wf_backup_feed_age(feed) > WF_BACKUP_LATE_MS / 1000); // raises the alert
    assert_outlasts_thinning(&w, 1);
    teardown(&w);
}

static void migrate_on_a_full_disk(void)
{
    static struct world w;
    setup(&w, "backups", NULL);
    start_before_migration(&w);
    assert_int_equal(mount("small", w.scratch, "tmpfs", 0, "size=4k"), 0);
    migrate(&w, wf_backup_feed_of(w.backup));
    look_until(&w, &wf_backup_ages_of(w.backup)->migration_lost);
    assert_true(wf_backup_stop(w.backup));
    assert_int_equal(umount(w.scratch), 0);
    assert_outlasts_thinning(&w, 1);
    teardown(&w);
    _exit(0);
}

static void a_large_idle_state_is_not_stored_again(void **state)
{
    static struct world w;
    struct wf_backup_shelf shelf = {.n = 0};
    (void)state;
    setup(&w, "backups", NULL);
    w.section.every_minutes = 0; // a backup is always due
    begin_at_schema(&w, 3);
    wf_db_exec(&w.state->db, "INSERT INTO audit VALUES(NULL, 0, '', 0, 0, '', '', 0,"
                             " hex(randomblob(1200000)), '', 0, 0, 0)");
    start(&w);
    struct wf_backup_ages *ages = &wf_backup_feed_of(w.backup)->ages;
    look_until(&w, &ages->state);
    for (int i = 0; i < 3; i++) {
        apply(&w);
        ages->log = wf_clock_unix_ms();
        ages->state = 0;
        look_until(&w, &ages->state);
    }
    assert_true(wf_backup_stop(w.backup));
    assert_int_equal(wf_backup_shelf_read(&shelf, w.folder, NULL), WF_OK);
    assert_int_equal(count(&shelf, WF_BACKUP_STATE), 1);
    assert_int_equal(wf_backup_shelf_reach(&shelf, shelf.files)->to, 4);
    wf_backup_shelf_free(&shelf);
    teardown(&w);
}

// Empty, and named as if the node had stored them later.
static void files_of_others_do_not_count(void **state)
{
    static struct world w;
    struct wf_backup_shelf shelf = {.n = 0};
    struct wf_backup_name later = {.kind = WF_BACKUP_STATE, .incarnation = 1, .node = "fra-1"};
    (void)state;
    setup(&w, "backups", NULL);
    assert_int_equal(mkdir(w.folder, 0755), 0);
    put_old(&w, 3, 0);
    for (unsigned i = 0; i < 50; i++) {
        later.time = wf_clock_unix_ms() + (wf_unix_ms)i * HOUR;
        later.from = later.to = 90 + i;
        put_file(&w, &later, 0);
    }
    start(&w);
    apply(&w);
    look_until(&w, &wf_backup_ages_of(w.backup)->state);
    assert_true(wf_backup_stop(w.backup));
    assert_int_equal(wf_backup_shelf_read(&shelf, w.folder, NULL), WF_OK);
    assert_int_equal(count(&shelf, WF_BACKUP_STATE), 52);
    assert_int_equal(shelf.files[1].to, 1); // what it has stored now, behind the old one
    wf_backup_shelf_free(&shelf);
    teardown(&w);
}

// Before a state is pinned for it: nobody looks here, so there is none.
static void a_folder_that_cannot_be_made_is_told(void **state)
{
    const struct timespec pause = {.tv_nsec = 5 * 1000000};
    static struct world w;
    (void)state;
    setup(&w, "not mounted/backups", NULL);
    start(&w);
    const struct wf_backup_ages *ages = wf_backup_ages_of(w.backup);
    apply(&w);
    for (int i = 0; !ages->state_fails; i++) {
        assert_true(i < 12000);
        nanosleep(&pause, NULL);
    }
    assert_true(wf_backup_stop(w.backup));
    assert_true(ages->log_fails);
    assert_int_equal(ages->log, 0);
    assert_int_equal(wf_backup_feed_age(wf_backup_feed_of(w.backup)), WF_NO_BACKUP);
    teardown(&w);
}

_Noreturn static void fill_a_disk(void)
{
    static struct world w;
    struct wf_backup_shelf shelf = {.n = 0};
    setup(&w, "backups", "size=1620k"); // a state of 420 to 1,020 KiB fits beside one old file only
    w.section.keep = 9;
    put_old(&w, 5, 600 * 1024);
    put_old(&w, 3, 600 * 1024);
    start(&w);
    apply(&w);
    look_until(&w, &wf_backup_ages_of(w.backup)->state);
    bool good = wf_backup_stop(w.backup) && wf_backup_shelf_read(&shelf, w.folder, NULL) == WF_OK &&
                count(&shelf, WF_BACKUP_STATE) == 2 &&
                wf_clock_unix_ms() - shelf.files[0].time < 4 * HOUR;
    umount(w.folder);
    teardown(&w);
    _exit(good ? 0 : 1);
}

// The node's list names a newer backup, but that file was deleted.
_Noreturn static void fill_a_disk_with_one_backup(void)
{
    static struct world w;
    struct wf_backup_shelf shelf = {.n = 0};
    char command[200];
    setup(&w, "backups", "size=600k");
    put_old(&w, 3, 0);
    snprintf(command, sizeof command, "rm '%s'/*.state.age", w.folder);
    assert_int_equal(system(command), 0);
    put_old(&w, 5, 600 * 1024);
    start(&w);
    look_until(&w, &wf_backup_ages_of(w.backup)->state_fails);
    bool good = wf_backup_stop(w.backup) && wf_backup_shelf_read(&shelf, w.folder, NULL) == WF_OK &&
                count(&shelf, WF_BACKUP_STATE) == 1;
    umount(w.folder);
    teardown(&w);
    _exit(good ? 0 : 1);
}

static void in_mount_namespace(void (*test)(void))
{
    int status;
    pid_t pid = fork();
    assert_true(pid >= 0);
    if (pid == 0) {
        if (unshare(CLONE_NEWNS) == 0 && mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) == 0)
            test();
        _exit(77);
    }
    assert_int_equal(waitpid(pid, &status, 0), pid);
    if (WIFEXITED(status) && WEXITSTATUS(status) == 77)
        not_allowed_here("a mount of its own");
    assert_true(WIFEXITED(status));
    assert_int_equal(WEXITSTATUS(status), 0);
}

static void the_oldest_gives_way_where_the_disk_is_full(void **state)
{
    (void)state;
    in_mount_namespace(fill_a_disk);
}

static void a_full_disk_never_costs_the_last_backup(void **state)
{
    (void)state;
    in_mount_namespace(fill_a_disk_with_one_backup);
}

static void a_full_disk_at_the_migration_is_reported_and_spares_the_last_backup(void **state)
{
    (void)state;
    in_mount_namespace(migrate_on_a_full_disk);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_oldest_gives_way_where_the_disk_is_full),
        cmocka_unit_test(a_full_disk_never_costs_the_last_backup),
        cmocka_unit_test(a_full_disk_at_the_migration_is_reported_and_spares_the_last_backup),
        cmocka_unit_test(a_crash_at_the_migration_is_reported_and_spares_the_last_backup),
        cmocka_unit_test(a_stop_right_after_the_migration_keeps_its_backup),
        cmocka_unit_test(compression_starts_with_schema_3),
        cmocka_unit_test(a_large_idle_state_is_not_stored_again),
        cmocka_unit_test(the_state_and_what_is_left_of_the_log_are_stored),
        cmocka_unit_test(files_of_others_do_not_count),
        cmocka_unit_test(a_folder_that_was_emptied_gets_a_new_state),
        cmocka_unit_test(a_folder_that_cannot_be_made_is_told),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
