// SPDX-License-Identifier: Apache-2.0
#include "daemon/runtime/config.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "check.h"

static const char good[] = "cluster: {name: acme, id: 00112233445566778899aabbccddeeff}\n"
                           "node: {name: fra-1, region: fra}\n"
                           "listen: \"127.0.0.1:0\"\n"
                           "advertise: \"localhost:7411\"\n"
                           "data_dir: data\n"
                           "tls:\n"
                           "  ca: ca.pem\n"
                           "  cert: /etc/watchfire/node.pem\n"
                           "  key: node.key\n"
                           "bootstrap:\n"
                           "  members:\n"
                           "    - {name: fra-1, region: fra, address: \"localhost:7411\"}\n"
                           "    - {name: iad-1, region: iad, address: \"[::1]:7412\"}\n"
                           "  admins: [ricardo, chris]\n"
                           "raft: {election_timeout_ms: 400, heartbeat_ms: 40}\n"
                           "log: {level: warn, format: json}\n";

static char dir[] = "/tmp/wf-config-XXXXXX";
static char path[64];

static int load(const char *text, struct wf_config **out, struct wf_err *err)
{
    FILE *f = fopen(path, "w");
    assert_non_null(f);
    assert_int_equal(fwrite(text, 1, strlen(text), f), strlen(text));
    assert_int_equal(fclose(f), 0);
    return wf_config_load(out, path, err);
}

// good with one line replaced by another.
static int load_with(const char *old, const char *new, struct wf_err *err)
{
    char text[4096];
    const char *at = strstr(good, old);
    assert_non_null(at);
    snprintf(text, sizeof text, "%.*s%s%s", (int)(at - good), good, new, at + strlen(old));
    struct wf_config *c = NULL;
    int rc = load(text, &c, err);
    wf_config_free(c);
    return rc;
}

static void assert_says(const struct wf_err *err, const char *words)
{
    if (!strstr(err->msg, words))
        fail_msg("\"%s\" does not say \"%s\"", err->msg, words);
}

static void a_section_may_name_one_thing_only(void **state)
{
    (void)state;
    struct wf_config *c = NULL;
    struct wf_err err;
    char text[4096];
    snprintf(text, sizeof text, "%.*slog: {format: json}\n", (int)(strstr(good, "log:") - good),
             good);
    assert_int_equal(load(text, &c, &err), WF_OK);
    assert_int_equal(c->log.format, WF_LOG_JSON);
    assert_int_equal(c->log.level, WF_LOG_INFO);
    wf_config_free(c);
}

static void nodes_are_refused_by_name_or_serial(void **state)
{
    (void)state;
    struct wf_config *c = NULL;
    struct wf_err err;
    char text[4096];
    snprintf(text, sizeof text, "%srefuse_nodes: [syd-1, 0A1B2C3D4E5F]\n", good);
    assert_int_equal(load(text, &c, &err), WF_OK);
    assert_int_equal(c->refuse_nodes_count, 2);
    assert_string_equal(c->refuse_nodes[1], "0A1B2C3D4E5F");
    snprintf(text, sizeof text, "%srefuse_nodes: [%s]\n", good, c->node.name);
    wf_config_free(c);
    assert_int_equal(load(text, &c, &err), WF_INVALID_ARGUMENT);
    assert_says(&err, "is this node itself");
    int len = snprintf(text, sizeof text, "%srefuse_nodes: [n0", good);
    for (int i = 1; i <= WF_MEMBERS_MAX; i++)
        len += snprintf(text + len, sizeof text - (size_t)len, ", n%d", i);
    snprintf(text + len, sizeof text - (size_t)len, "]\n");
    assert_int_equal(load(text, &c, &err), WF_INVALID_ARGUMENT);
    assert_says(&err, "exceeds the limit");
    snprintf(text, sizeof text, "%srefuse_nodes: [\"SYD 1\"]\n", good);
    assert_int_equal(load(text, &c, &err), WF_INVALID_ARGUMENT);
    assert_says(&err, "refuse_nodes");
}

static void backups_have_defaults(void **state)
{
    (void)state;
    static const char key[] = "age1zvkyg2lqzraa2lnjvqej32nkuu0ues2s82hzrye869xeexvn73equnujwj";
    struct wf_config *c = NULL;
    struct wf_err err;
    char text[4096], folder[128];
    snprintf(text, sizeof text, "%sbackup: {key: %s}\n", good, key);
    assert_int_equal(load(text, &c, &err), WF_OK);
    snprintf(folder, sizeof folder, "%s/data/backups", dir);
    assert_string_equal(c->backup->folder, folder);
    assert_true(c->backup->every_minutes == 60 && c->backup->keep == 48);
    wf_config_free(c);
    snprintf(text, sizeof text, "%sbackup: {key: %s, program: cat, every_minutes: 5}\n", good, key);
    assert_int_equal(load(text, &c, &err), WF_OK);
    assert_null(c->backup->folder);
    assert_string_equal(c->backup->program, "cat");
    assert_int_equal(c->backup->every_minutes, 5);
    wf_config_free(c);
    snprintf(text, sizeof text, "%sbackup: {key: %s, program: cat, folder: x}\n", good, key);
    assert_int_equal(load(text, &c, &err), WF_INVALID_ARGUMENT);
    assert_says(&err, "one of the two");
    snprintf(text, sizeof text, "%sbackup: {key: %s, keep: 48, keep_days: 7}\n", good, key);
    assert_int_equal(load(text, &c, &err), WF_INVALID_ARGUMENT);
    assert_says(&err, "conflicts with backup.keep");
    snprintf(text, sizeof text, "%sbackup: {key: %s, compression: gzip}\n", good, key);
    assert_int_equal(load(text, &c, &err), WF_INVALID_ARGUMENT);
    assert_says(&err, "must be zstd or none");
    snprintf(text, sizeof text, "%sbackup: {key: %.40s}\n", good, key);
    assert_int_equal(load(text, &c, &err), WF_INVALID_ARGUMENT);
    assert_says(&err, "backup.key");
}

static void the_public_name_is_not_the_nodes_own(void **state)
{
    (void)state;
    struct wf_config *c = NULL;
    struct wf_err err;
    char text[4096];
    assert_int_equal(load(good, &c, &err), WF_OK);
    snprintf(text, sizeof text, "%spublic: {name: \"%.*s\", cert: a, key: b}\n", good,
             (int)(strrchr(c->advertise, ':') - c->advertise), c->advertise);
    wf_config_free(c);
    assert_int_equal(load(text, &c, &err), WF_INVALID_ARGUMENT);
    assert_says(&err, "take a second name");
}

static void everything_is_read(void **state)
{
    (void)state;
    struct wf_config *c = NULL;
    struct wf_err err;
    assert_int_equal(load(good, &c, &err), WF_OK);
    assert_string_equal(c->cluster.name, "acme");
    assert_int_equal(c->cluster_id[0], 0x00);
    assert_int_equal(c->cluster_id[15], 0xff);
    assert_string_equal(c->node.region, "fra");
    assert_string_equal(c->tls.cert, "/etc/watchfire/node.pem");
    char expect[96];
    snprintf(expect, sizeof expect, "%s/data", dir);
    assert_string_equal(c->data_dir, expect);
    assert_int_equal(c->bootstrap->members_count, 2);
    assert_string_equal(c->bootstrap->members[1].address, "[::1]:7412");
    assert_string_equal(c->bootstrap->admins[1], "chris");
    assert_int_equal(c->raft.election_timeout_ms, 400);
    assert_int_equal(c->log.level, WF_LOG_WARN);
    assert_int_equal(c->log.format, WF_LOG_JSON);
    assert_null(c->join);
    wf_config_free(c);
}

// Loads what is printed by --sample-config, once as it is, and once without the # before keys.
static void the_sample_is_right(void **state)
{
    (void)state;
    char *text = NULL;
    size_t size;
    struct wf_config *c = NULL;
    struct wf_err err = {0};
    FILE *out = open_memstream(&text, &size);
    wf_config_sample(out);
    assert_int_equal(fclose(out), 0);
    assert_int_equal(load(text, &c, &err), WF_OK);
    assert_null(c->backup);
    assert_int_equal(c->raft.heartbeat_ms, 100);
    wf_config_free(c);
    // A key behind # begins with a letter, or with two spaces if it stands in a section.
    for (char *at = text; (at = strstr(at, "\n#")); at++)
        if ((at[2] != ' ' || at[3] == ' ') && strncmp(at + 2, "  program:", 10) != 0 &&
            strncmp(at + 2, "  keep:", 7) != 0) // keep_days excludes it
            memmove(at + 1, at + 2, strlen(at + 1));
    if (load(text, &c, &err) != WF_OK)
        fail_msg("%s", err.msg);
    assert_string_equal(c->backup->folder, "/mnt/backups"); // which excludes a program
    assert_int_equal(c->bootstrap->members_count, 1);
    wf_config_free(c);
    free(text);
}

static void advertise_defaults_to_listen(void **state)
{
    (void)state;
    struct wf_err err;
    assert_int_equal(load_with("advertise: \"localhost:7411\"\n", "", &err), WF_INVALID_ARGUMENT);
    assert_says(&err, "advertise"); // port 0 cannot be advertised
}

static void a_missing_file_is_named(void **state)
{
    (void)state;
    struct wf_config *c = NULL;
    struct wf_err err;
    assert_int_equal(wf_config_load(&c, "/nonexistent/w.yaml", &err), WF_NOT_FOUND);
    assert_says(&err, "/nonexistent/w.yaml");
}

static void mistakes_are_named_with_key_and_line(void **state)
{
    (void)state;
    static const struct {
        const char *old, *new, *words[3];
    } cases[] = {
        {"node: {name: fra-1", "node: {name: Fra 1", {"config.yaml:2", "node.name", "Fra 1"}},
        {"name: fra-1, region: fra}\nlisten", "name: fra-1}\nlisten", {"region", "line: 2", ""}},
        {"listen: \"127.0.0.1:0\"",
         "listen: \"nowhere\"",
         {"config.yaml:3", "listen", "host:port"}},
        {"listen: \"127.0.0.1:0\"", "listen: \"::1:80\"", {"config.yaml:3", "brackets", ""}},
        {"listen: \"127.0.0.1:0\"", "lissten: \"x:1\"", {"lissten", "", ""}},
        {"00112233445566778899aabbccddeeff", "abc", {"config.yaml:1", "cluster.id", "32"}},
        {", id: 00112233445566778899aabbccddeeff", "", {"cluster.id", "bootstrapped", ""}},
        {"{name: iad-1", "{name: fra-1", {"config.yaml:13", "twice", ""}},
        {"{name: fra-1, region: fra, address",
         "{name: fra-9, region: fra, address",
         {"bootstrap.members", "fra-1", ""}},
        {"[ricardo, chris]", "[Ricardo]", {"bootstrap.admins", "Ricardo", ""}},
        {"heartbeat_ms: 40", "heartbeat_ms: 300", {"config.yaml:15", "heartbeat_ms", "half"}},
        {"election_timeout_ms: 400", "election_timeout_ms: 40", {"config.yaml:15", "40", "50 to"}},
        {"heartbeat_ms: 40", "heartbeat_ms: soon", {"soon", "config.yaml:15", ""}},
        {"heartbeat_ms: 40", "heartbeat_ms: 4O", {"4O", "config.yaml:15", "whole number"}},
        {"heartbeat_ms: 40", "heartbeat_ms: 1s", {"1000", "heartbeat_ms", "half"}},
        {"heartbeat_ms: 40", "heartbeat_ms: 1_000", {"1000", "heartbeat_ms", "half"}},
        {"level: warn", "level: loud", {"loud", "line: 16", ""}},
        {"node: {", "node: [", {"line", "", ""}},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct wf_err err = {0};
        assert_int_equal(load_with(cases[i].old, cases[i].new, &err), WF_INVALID_ARGUMENT);
        for (int w = 0; w < 3; w++)
            assert_says(&err, cases[i].words[w]);
    }
}

static int set_up(void **state)
{
    (void)state;
    if (!mkdtemp(dir))
        return -1;
    snprintf(path, sizeof path, "%s/config.yaml", dir);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    unlink(path);
    return rmdir(dir);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(nodes_are_refused_by_name_or_serial),
        cmocka_unit_test(backups_have_defaults),
        cmocka_unit_test(everything_is_read),
        cmocka_unit_test(a_section_may_name_one_thing_only),
        cmocka_unit_test(the_public_name_is_not_the_nodes_own),
        cmocka_unit_test(the_sample_is_right),
        cmocka_unit_test(advertise_defaults_to_listen),
        cmocka_unit_test(a_missing_file_is_named),
        cmocka_unit_test(mistakes_are_named_with_key_and_line),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down);
}
