// SPDX-License-Identifier: Apache-2.0
// What `watchfire init` says and leaves on disk is in test_pki.c.
#include "cluster/pki/cluster_dir.h"
#include "base/file_write.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "check.h"
#include "base/file_write.h"

static char path[64];

static bool is_there(const char *name)
{
    char file[256];
    snprintf(file, sizeof file, "%s/%s", path, name);
    return access(file, R_OK) == 0;
}

static void what_was_begun_is_gone_on_with(void **state)
{
    struct wf_cluster_dir d;
    struct wf_cluster_member m;
    struct wf_err err;
    char host[WF_ADDRESS_MAX + 1];
    (void)state;
    assert_int_equal(wf_cluster_member_parse("fra-1@fra=[2001:db8::1]:7443", &m, &err), WF_OK);
    assert_int_equal(wf_cluster_host(m.address, host, &err), WF_OK);
    assert_string_equal(host, "2001:db8::1");
    struct wf_cluster_member bad;
    assert_int_equal(wf_cluster_member_parse("fra-1=x:1", &bad, &err), WF_INVALID_ARGUMENT);

    wf_cluster_dir_init(&d, path, 30, &err);
    strcpy(d.cluster.name, "acme");
    strcpy(d.cluster.backup_key, "age1");
    assert_int_equal(wf_cluster_dir_begin(&d, NULL), WF_OK);
    assert_int_equal(wf_cluster_file_add(&d.cluster, &m, false, &err), WF_OK);
    assert_int_equal(wf_cluster_dir_node(&d, &m, NULL), WF_OK);
    assert_int_equal(wf_cluster_dir_node(&d, &m, NULL), WF_ALREADY_EXISTS); // it may run by now
    assert_int_equal(wf_cluster_dir_renew(&d, &m), WF_OK);
    assert_int_equal(wf_cluster_dir_save(&d, false), WF_OK);
    wf_cluster_dir_free(&d);

    wf_cluster_dir_init(&d, path, 30, &err);
    assert_int_equal(wf_cluster_dir_load(&d), WF_OK);
    assert_string_equal(d.cluster.members[0].name, "fra-1");
    size_t before = d.believed.len;
    assert_int_equal(wf_cluster_dir_change_ca(&d), WF_OK);
    assert_true(d.believed.len > before); // both
    assert_true(is_there("ca.old/ca.key") && is_there("ca/ca.key") && !is_there("ca.new"));
    assert_int_equal(wf_cluster_dir_change_ca(&d), WF_ALREADY_EXISTS);
    assert_int_equal(wf_cluster_dir_caller(&d, WF_ID_SERVICE, "pager"), WF_OK);
    assert_true(is_there("services/pager/config.yaml") && d.issued);
    wf_cluster_dir_free(&d);
}

static void write_file(const char *name, const char *text)
{
    char full[200];
    snprintf(full, sizeof full, "%s/%s", path, name);
    FILE *f = fopen(full, "w");
    assert_non_null(f);
    fputs(text, f);
    fclose(f);
}

// What people have set up for a node is there for the one that takes its place; what says who the
// node is is not.
static void settings_go_to_the_successor(void **state)
{
    struct wf_cluster_dir d;
    struct wf_cluster_member m, next;
    struct wf_err err;
    struct wf_buf text;
    char full[200];
    (void)state;
    assert_int_equal(wf_cluster_member_parse("fra-1@fra=192.0.2.1:7443", &m, &err), WF_OK);
    assert_int_equal(wf_cluster_member_parse("fra-2@fra=192.0.2.2:7443", &next, &err), WF_OK);
    wf_cluster_dir_init(&d, path, 30, &err);
    strcpy(d.cluster.name, "acme");
    strcpy(d.cluster.backup_key, "age1new");
    assert_int_equal(wf_cluster_dir_begin(&d, NULL), WF_OK);
    assert_int_equal(wf_cluster_dir_node(&d, &m, NULL), WF_OK);
    write_file("nodes/fra-1/watchfired.yaml",
               "# who\n"
               "node: {name: \"fra-1\"}\n"
               "bootstrap:\n"
               "  members: []\n"
               "data_dir: /srv/watchfire\n"
               "# off site\n"
               "backup:\n"
               "  key: \"age17kr7u3vept8ngw5lw3c46tv6wprptr6p6ge4rp9243jyyzmlwuss9hftd4\" # ours\n"
               "# not here\n"
               "  folder: /mnt/storage1/age1\n"
               "join: {}\n"
               "raft: {heartbeat_ms: 50}");
    assert_int_equal(wf_cluster_dir_node(&d, &next, "fra-1"), WF_OK);
    snprintf(full, sizeof full, "%s/nodes/fra-2/watchfired.yaml", path);
    wf_buf_init(&text, 64 * 1024);
    assert_int_equal(wf_file_read(full, NULL, &text, &err), WF_OK);
    const char *s = wf_buf_cstr(&text);
    assert_non_null(strstr(s, "data_dir: /srv/watchfire\n"
                              "# off site\n"
                              "backup:\n"
                              "  key: \"age1new\" # ours\n"
                              "# not here\n"
                              "  folder: /mnt/storage1/age1\n"
                              "raft: {heartbeat_ms: 50}"));
    assert_null(strstr(s, "fra-1"));
    assert_null(strstr(s, "bootstrap"));
    assert_null(strstr(s, "# who"));
    assert_ptr_equal(strstr(strstr(s, "data_dir") + 1, "data_dir"), NULL);
    wf_buf_free(&text);
    wf_cluster_dir_free(&d);
}

static int setup(void **state)
{
    (void)state;
    strcpy(path, "/tmp/wf-cluster-dir-XXXXXX");
    return mkdtemp(path) ? 0 : -1;
}

static int teardown(void **state)
{
    char command[128];
    (void)state;
    snprintf(command, sizeof command, "rm -rf '%s'", path);
    return system(command);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(what_was_begun_is_gone_on_with, setup, teardown),
        cmocka_unit_test_setup_teardown(settings_go_to_the_successor, setup, teardown)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
