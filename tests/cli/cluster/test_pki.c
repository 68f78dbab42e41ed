// SPDX-License-Identifier: Apache-2.0
// Certificates as openssl(1) and our own TLS see them, and what `watchfire init` leaves on disk.
#include "check.h"

#include <openssl/pem.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster/pki/cluster_file.h"
#include "cluster/pki/pki.h"
#include "cli/core/cli.h"
#include "testcert.h"
#include "net/tls/session.h"
#include "net/tls/tls.h"

static char dir[256];

static int run(const char *line, char **out, char **errors)
{
    char copy[1024], *argv[64];
    int argc = 0;
    argv[argc++] = (char *)"watchfire";
    snprintf(copy, sizeof copy, "%s", line);
    for (char *p = strtok(copy, " "); p; p = strtok(NULL, " "))
        argv[argc++] = p;
    size_t n, m;
    char *o, *e;
    FILE *fo = open_memstream(&o, &n), *fe = open_memstream(&e, &m);
    FILE *in = fopen("/dev/null", "r");
    int code = wf_cli_main(argc, argv, in, fo, fe);
    fclose(in);
    fclose(fo);
    fclose(fe);
    if (out)
        *out = o;
    else
        free(o);
    if (errors)
        *errors = e;
    else
        free(e);
    return code;
}

static int run_in(const char *fmt)
{
    char line[1024];
    snprintf(line, sizeof line, fmt, dir);
    return run(line, NULL, NULL);
}

static char *path_of(const char *name)
{
    static char path[4][512];
    static int turn;
    char *p = path[turn++ % 4];
    snprintf(p, 512, "%s/%s", dir, name);
    return p;
}

// openssl(1) agrees that the certificate is good for the purpose, under the name.
static void openssl_verifies(const char *cert, const char *purpose, const char *name)
{
    char command[1200];
    snprintf(command, sizeof command,
             "openssl verify -x509_strict -CAfile %s -purpose %s %s %s >/dev/null 2>&1",
             path_of("ca/ca.pem"), purpose, name, path_of(cert));
    assert_int_equal(system(command), 0);
}

static unsigned mode_of(const char *name)
{
    struct stat st;
    assert_int_equal(stat(path_of(name), &st), 0);
    return st.st_mode & 0777;
}

static bool holds(const char *file, const char *text)
{
    char command[1200];
    snprintf(command, sizeof command, "grep -qF '%s' %s", text, path_of(file));
    return system(command) == 0;
}

static void a_fresh_cluster_is_complete(void **state)
{
    (void)state;
    assert_int_equal(run_in("init --cluster acme --dir %s --node fra-1@fra=127.0.0.1:7411 --node "
                            "iad-1@iad=node.example.org:7411 --node syd-1@syd=[::1]:7413 "
                            "--admin ricardo --user chris"),
                     0);
    openssl_verifies("nodes/fra-1/node.pem", "sslserver", "-verify_ip 127.0.0.1");
    openssl_verifies("nodes/fra-1/node.pem", "sslserver", "-verify_hostname localhost");
    openssl_verifies("nodes/fra-1/node.pem", "sslserver", "-verify_ip ::1");
    openssl_verifies("nodes/fra-1/node.pem", "sslclient", "");
    openssl_verifies("nodes/iad-1/node.pem", "sslserver", "-verify_hostname node.example.org");
    openssl_verifies("nodes/syd-1/node.pem", "sslserver", "-verify_ip ::1");
    openssl_verifies("nodes/syd-1/node.pem", "sslserver", "-verify_hostname localhost");
    openssl_verifies("users/chris/user.pem", "sslclient", "");
    assert_int_equal(mode_of("ca/ca.key"), 0600);
    assert_int_equal(mode_of("nodes/fra-1/node.key"), 0600);
    assert_int_equal(mode_of("nodes/fra-1/pager.key"), 0600);
    assert_int_equal(mode_of("users/chris/user.key"), 0600);

    struct wf_cluster_file c;
    struct wf_err err;
    assert_int_equal(wf_cluster_file_load(&c, path_of("cluster.yaml"), &err), WF_OK);
    assert_string_equal(c.name, "acme");
    assert_int_equal(strlen(c.id), 32);
    assert_true(holds("nodes/syd-1/watchfired.yaml", c.backup_key));
    assert_true(holds("nodes/syd-1/watchfired.yaml", "  key: \"age1")); // as in backups.md
    assert_int_equal(c.n_members, 3);
    assert_string_equal(c.members[2].address, "[::1]:7413");
}

// A machine may know its own name as 127.0.1.1, or not at all while DNS is down.
static void a_node_listens_at_every_address_unless_it_was_given_one(void **state)
{
    (void)state;
    assert_true(holds("nodes/fra-1/watchfired.yaml", "listen: \"127.0.0.1:7411\""));
    assert_true(holds("nodes/iad-1/watchfired.yaml", "listen: \"[::]:7411\""));
    assert_true(holds("nodes/iad-1/watchfired.yaml", "advertise: \"node.example.org:7411\""));
    assert_true(holds("nodes/syd-1/watchfired.yaml", "listen: \"[::1]:7413\""));
}

// As the unit has it; root who starts it by hand leaves no files of root's behind.
static void a_node_is_the_same_by_hand_and_under_systemd(void **state)
{
    (void)state;
    assert_true(holds("nodes/fra-1/watchfired.yaml", "data_dir: /var/lib/watchfire"));
    assert_true(holds("nodes/fra-1/watchfired.yaml", "user: watchfire"));
}

// Whoever has the secret key has seen it on this one screen.
static void the_backup_key_is_shown_and_not_kept(void **state)
{
    (void)state;
    static const char mark[] = "AGE-SECRET-KEY-1";
    struct wf_cluster_file before, after;
    struct wf_err err;
    char line[512], command[700], *errors;
    assert_int_equal(wf_cluster_file_load(&before, path_of("cluster.yaml"), &err), WF_OK);
    snprintf(line, sizeof line, "init --ca %s --new-backup-key", dir);
    assert_int_equal(run(line, NULL, &errors), 0);
    assert_int_equal(wf_cluster_file_load(&after, path_of("cluster.yaml"), &err), WF_OK);
    assert_string_not_equal(before.backup_key, after.backup_key);
    assert_non_null(strstr(errors, after.backup_key));
    char *secret = strstr(errors, mark);
    assert_non_null(secret);
    secret[strcspn(secret, "\n")] = '\0';
    // It is the one that belongs to the public key.
    uint8_t head[WF_SEAL_HEAD];
    struct wf_seal seal;
    assert_int_equal(wf_seal_begin(&seal, after.backup_key, head, &err), WF_OK);
    assert_int_equal(wf_seal_open(&seal, secret, head, &err), WF_OK);
    free(errors);
    snprintf(command, sizeof command, "grep -rqi %s %s", mark, dir);
    assert_int_not_equal(system(command), 0);
}

static void our_own_tls_takes_them(void **state)
{
    (void)state;
    struct wf_tls *t;
    struct wf_err err;
    struct wf_tls_options o = {.ca_file = path_of("nodes/fra-1/ca.pem"),
                               .cert_file = path_of("nodes/fra-1/node.pem"),
                               .key_file = path_of("nodes/fra-1/node.key"),
                               .cluster = "acme"};
    assert_int_equal(wf_tls_load(&t, &o, &err), WF_OK);
    wf_unix_ms left = wf_tls_expires(t) - wf_clock_unix_ms();
    assert_true(left > 364LL * 86400 * 1000 && left <= 365LL * 86400 * 1000);
    wf_tls_unref(t);
}

static void nothing_is_overwritten(void **state)
{
    (void)state;
    char *errors;
    char line[512];
    struct stat before, after;
    assert_int_equal(stat(path_of("ca/ca.key"), &before), 0);
    snprintf(line, sizeof line,
             "init --cluster acme --dir %s --node a@r=127.0.0.1:1 --admin ricardo", dir);
    assert_int_equal(run(line, NULL, &errors), WF_CLI_EXIT_LOCAL);
    assert_non_null(strstr(errors, "with the key of its CA: nothing was changed"));
    free(errors);
    strcat(line, " --force"); // there is nobody to say that they know what they destroy
    assert_int_equal(run(line, NULL, &errors), WF_CLI_EXIT_USAGE);
    assert_non_null(strstr(errors, "the only key of the CA of cluster acme. "));
    assert_non_null(strstr(errors, "repeat it with -y"));
    free(errors);
    assert_int_equal(stat(path_of("ca/ca.key"), &after), 0);
    assert_int_equal(before.st_ino, after.st_ino);
}

// The CA's key is there first, cluster.yaml last.
static void an_interrupted_init_is_told_from_a_cluster(void **state)
{
    (void)state;
    char *errors, line[512], hidden[512];
    snprintf(hidden, sizeof hidden, "%s", path_of("hidden.yaml"));
    assert_int_equal(rename(path_of("cluster.yaml"), hidden), 0);
    snprintf(line, sizeof line,
             "init --cluster acme --dir %s --node a@r=127.0.0.1:1 --admin ricardo", dir);
    assert_int_equal(run(line, NULL, &errors), WF_CLI_EXIT_LOCAL);
    assert_non_null(strstr(errors, "an earlier init was interrupted"));
    assert_non_null(strstr(errors, "rm -r "));
    free(errors);
    assert_int_equal(rename(hidden, path_of("cluster.yaml")), 0);
}

static void additions_are_signed_by_the_same_ca(void **state)
{
    (void)state;
    assert_int_equal(run_in("init --ca %s --add-user dana --add-service ci "
                            "--add-node nrt-1@nrt=nrt.example.org:7411 --days 30"),
                     0);
    openssl_verifies("users/dana/user.pem", "sslclient", "");
    openssl_verifies("services/ci/service.pem", "sslclient", "");
    openssl_verifies("nodes/nrt-1/node.pem", "sslserver", "-verify_hostname nrt.example.org");
    struct wf_cluster_file c;
    struct wf_err err;
    assert_int_equal(wf_cluster_file_load(&c, path_of("cluster.yaml"), &err), WF_OK);
    assert_int_equal(c.n_members, 4);
    assert_int_equal(run_in("init --ca %s --add-user dana"), WF_CLI_EXIT_LOCAL);
    assert_int_equal(run_in("init --ca %s --add-user dana --force"), 0);
    assert_int_equal(run_in("init --ca %s --add-node nrt-1@nrt=nrt.example.org:7412"),
                     WF_CLI_EXIT_LOCAL);
    assert_int_equal(run_in("init --ca %s --force --add-node nrt-1@nrt=nrt.example.org:7412"), 0);
    assert_int_equal(wf_cluster_file_load(&c, path_of("cluster.yaml"), &err), WF_OK);
    assert_int_equal(c.n_members, 4);
    assert_string_equal(c.members[3].address, "nrt.example.org:7412");
}

static void a_certificate_is_renewed_and_nothing_else(void **state)
{
    (void)state;
    char line[512], *errors;
    snprintf(line, sizeof line,
             "cd %s/nodes/syd-1 && echo '# mine' >>watchfired.yaml && cp node.pem before.pem", dir);
    assert_int_equal(system(line), 0);
    snprintf(line, sizeof line, "init --ca %s --renew syd-1", dir);
    assert_int_equal(run(line, NULL, &errors), 0);
    assert_non_null(strstr(errors, "copy node.pem and node.key over those of syd-1"));
    free(errors);
    assert_true(holds("nodes/syd-1/watchfired.yaml", "mine"));
    openssl_verifies("nodes/syd-1/node.pem", "sslserver", "");
    snprintf(line, sizeof line, "cd %s/nodes/syd-1 && cmp -s node.pem before.pem", dir);
    assert_int_not_equal(system(line), 0);
    assert_int_equal(run_in("init --ca %s --renew nobody"), WF_CLI_EXIT_LOCAL);
}

static void the_end_of_the_ca_is_named(void **state)
{
    (void)state;
    char line[512], *errors;
    snprintf(line, sizeof line, "init --ca %s --renew syd-1 --days 3650", dir);
    assert_int_equal(run(line, NULL, &errors), 0);
    assert_non_null(strstr(errors, "Warning: the CA expires on 20"));
    free(errors);
}

static void nobody_new_is_sent_to_a_removed_node(void **state)
{
    (void)state;
    char line[512], *errors;
    snprintf(line, sizeof line, "init --ca %s --add-node syd-2@syd=[::1]:7413", dir);
    assert_int_equal(run(line, NULL, &errors), WF_CLI_EXIT_LOCAL);
    assert_non_null(strstr(errors, "add --remove-node syd-1"));
    free(errors);
    snprintf(line, sizeof line,
             "init --ca %s --remove-node syd-1 --add-node syd-2@syd=[::1]:7413 --add-user kim",
             dir);
    assert_int_equal(run(line, NULL, &errors), 0);
    assert_non_null(strstr(errors, "watchfire cluster replace syd-1 syd-2"));
    assert_null(strstr(errors, "any more")); // the address is syd-2's now
    free(errors);
    snprintf(line, sizeof line, "init --ca %s --remove-node iad-1", dir);
    assert_int_equal(run(line, NULL, &errors), 0);
    assert_non_null(strstr(errors, "no server is at node.example.org:7411 any more"));
    free(errors);
    assert_int_equal(run_in("init --ca %s --add-user lee --add-node gru-1@gru=gru:7411"), 0);
    assert_true(holds("users/kim/config.yaml", "node.example.org:7411"));
    assert_false(holds("users/lee/config.yaml", "node.example.org:7411"));
    assert_true(holds("users/lee/config.yaml", "127.0.0.1:7411"));
    snprintf(line, sizeof line, "cd %s/nodes && cmp --silent fra-1/pager.key gru-1/pager.key", dir);
    assert_int_equal(system(line), 0);
    assert_true(holds("nodes/syd-2/watchfired.yaml", "key_file: pager.key"));
    assert_false(holds("nodes/gru-1/watchfired.yaml", "node.example.org:7411"));
    assert_int_equal(run_in("init --ca %s --remove-node iad-1"), WF_CLI_EXIT_LOCAL);
    assert_int_equal(run_in("init --ca %s --remove-node fra-1 --remove-node syd-2 "
                            "--remove-node nrt-1 --remove-node gru-1"),
                     WF_CLI_EXIT_USAGE);
}

static void a_new_node_gets_the_settings_of_the_others(void **state)
{
    (void)state;
    char line[512], *errors;
    snprintf(line, sizeof line,
             "printf 'public: {name: p.example.org, cert: public.pem, key: /etc/ssl/p.key}\\n"
             "probes:\\n  ca: ca.pem\\n' >>%s/nodes/fra-1/watchfired.yaml",
             dir);
    assert_int_equal(system(line), 0);
    snprintf(line, sizeof line, "init --ca %s --add-node bom-1@bom=bom.example.org:7411", dir);
    assert_int_equal(run(line, NULL, &errors), 0);
    assert_true(holds("nodes/bom-1/watchfired.yaml", "p.example.org"));
    assert_non_null(strstr(errors, "bom-1 has the settings of nodes/fra-1/watchfired.yaml"));
    assert_non_null(strstr(errors, ":\n      public.pem (public.cert)\n"
                                   "      /etc/ssl/p.key (public.key)\nNext"));
    assert_non_null(strstr(errors, "add bom.example.org:7411 to `endpoints`"));
    for (const char *at = errors; *at; at = strchr(at, '\n') + 1)
        assert_in_range(strcspn(at, "\n"), 0, 80);
    free(errors);
    snprintf(line, sizeof line, "init --ca %s --remove-node bom-1 --add-node bom-2@bom=bom:1", dir);
    assert_int_equal(run(line, NULL, &errors), 0);
    assert_non_null(strstr(errors, "public.pem (public.cert)"));
    free(errors);
}

// A node that is known keeps its place in the cluster: it needs its certificate and nothing else.
static void a_node_that_moves_gets_a_certificate_for_its_new_address(void **state)
{
    (void)state;
    char line[512], *errors;
    snprintf(line, sizeof line, "echo 'refuse_nodes: [sold-1]' >>%s/nodes/fra-1/watchfired.yaml",
             dir);
    assert_int_equal(system(line), 0);
    snprintf(line, sizeof line, "init --ca %s --add-node fra-1@fra=fra.example.org:7411 --force",
             dir);
    assert_int_equal(run(line, NULL, &errors), 0);
    assert_null(strstr(errors, "cluster add"));
    assert_non_null(strstr(errors, "copy node.pem and node.key over those of fra-1"));
    assert_true(holds("nodes/fra-1/watchfired.yaml", "sold-1"));
    assert_non_null(strstr(errors, "`advertise`"));
    assert_non_null(strstr(errors, "systemctl restart"));
    assert_non_null(strstr(errors, "no server is at 127.0.0.1:7411 any more"));
    free(errors);
    openssl_verifies("nodes/fra-1/node.pem", "sslserver", "-verify_hostname fra.example.org");
}

// A revocation of all certificates of a name goes by their dates, which have full seconds.
static void a_new_certificate_is_dated_after_all_that_was_before(void **state)
{
    (void)state;
    wf_unix_ms before = wf_clock_unix_ms();
    assert_int_equal(run_in("init --ca %s --add-user dana --force"), 0);
    wf_unix_ms after = wf_clock_unix_ms();
    FILE *f = fopen(path_of("users/dana/user.pem"), "re");
    assert_non_null(f);
    X509 *cert = PEM_read_X509(f, NULL, NULL, NULL);
    fclose(f);
    assert_non_null(cert);
    wf_unix_ms date = wf_certificate_time(X509_get0_notBefore(cert));
    assert_true(date > before && date <= after);
    X509_free(cert);
}

static void mistakes_change_nothing(void **state)
{
    (void)state;
    static const char *const lines[] = {
        "init",
        "init --cluster acme",
        "init --cluster Acme --node a@b=c:1 --admin x",
        "init --cluster acme --node a@b=c --admin x",
        "init --cluster acme --node a=c:1 --admin x",
        "init --cluster acme --node a@b=c:70000 --admin x",
        "init --cluster acme --node a@b=c:1",
        "init --add-user x",
        "init --ca /nonexistent",
        "init --cluster acme --node a@b=c:1 --admin ../x",
        "init --cluster acme --node a@b=c:1 --node a@b=c:2 --admin x",
        "init --cluster acme --node a@b=c:1 --admin x --days 0",
    };
    for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++) {
        int code = run(lines[i], NULL, NULL);
        assert_true(code == WF_CLI_EXIT_USAGE || code == WF_CLI_EXIT_LOCAL);
        assert_int_not_equal(access("acme", F_OK), 0);
    }
}

static void a_leaf_never_outlives_its_ca(void **state)
{
    (void)state;
    struct wf_pki_pair ca, leaf;
    struct wf_err err;
    struct wf_identity id = {.kind = WF_ID_USER, .cluster = "acme", .name = "x"};
    assert_int_equal(wf_pki_make_ca("acme", 10, &ca, &err), WF_OK);
    assert_int_equal(wf_pki_issue(&ca, &id, NULL, 365, &leaf, &err), WF_OK);
    assert_int_equal(ASN1_TIME_compare(X509_get0_notAfter(leaf.cert), X509_get0_notAfter(ca.cert)),
                     0);
    char cluster[WF_NODE_NAME_MAX + 1];
    assert_int_equal(wf_pki_cluster(ca.cert, cluster, &err), WF_OK);
    assert_string_equal(cluster, "acme");
    assert_int_equal(wf_pki_cluster(leaf.cert, cluster, &err), WF_INVALID_ARGUMENT);

    // A key that is not the certificate's is no pair.
    struct wf_buf cert, key;
    struct wf_pki_pair read;
    wf_buf_init(&cert, 65536);
    wf_buf_init(&key, 65536);
    assert_int_equal(wf_pki_cert_pem(ca.cert, &cert, &err), WF_OK);
    assert_int_equal(wf_pki_key_pem(leaf.key, &key, &err), WF_OK);
    assert_int_not_equal(wf_pki_parse(&cert, &key, &read, &err), WF_OK);
    wf_buf_reset(&key);
    assert_int_equal(wf_pki_key_pem(ca.key, &key, &err), WF_OK);
    assert_int_equal(wf_pki_parse(&cert, &key, &read, &err), WF_OK);
    wf_pki_pair_free(&read);
    wf_buf_free(&cert);
    wf_buf_free(&key);
    wf_pki_pair_free(&leaf);
    wf_pki_pair_free(&ca);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_fresh_cluster_is_complete),
        cmocka_unit_test(a_node_listens_at_every_address_unless_it_was_given_one),
        cmocka_unit_test(a_node_is_the_same_by_hand_and_under_systemd),
        cmocka_unit_test(the_backup_key_is_shown_and_not_kept),
        cmocka_unit_test(our_own_tls_takes_them),
        cmocka_unit_test(nothing_is_overwritten),
        cmocka_unit_test(an_interrupted_init_is_told_from_a_cluster),
        cmocka_unit_test(additions_are_signed_by_the_same_ca),
        cmocka_unit_test(a_certificate_is_renewed_and_nothing_else),
        cmocka_unit_test(the_end_of_the_ca_is_named),
        cmocka_unit_test(nobody_new_is_sent_to_a_removed_node),
        cmocka_unit_test(a_new_node_gets_the_settings_of_the_others),
        cmocka_unit_test(a_node_that_moves_gets_a_certificate_for_its_new_address),
        cmocka_unit_test(a_new_certificate_is_dated_after_all_that_was_before),
        cmocka_unit_test(mistakes_change_nothing),
        cmocka_unit_test(a_leaf_never_outlives_its_ca),
    };
    char top[] = "/tmp/wf-pki-XXXXXX", command[300];
    if (!mkdtemp(top))
        return 1;
    snprintf(dir, sizeof dir, "%s/c", top);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    snprintf(command, sizeof command, "rm -rf '%s'", top);
    return system(command) != 0 || failed;
}
