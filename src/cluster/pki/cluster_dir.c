// SPDX-License-Identifier: Apache-2.0
#include "cluster/pki/cluster_dir.h"

#include <ctype.h>
#include <dirent.h>
#include <errno.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/rand.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <yaml.h>

#include "base/hash.h"
#include "base/file_write.h"
#include "config/code/yaml_limits.h"
#include "net/tls/session.h"

enum { PATH_SIZE = 4096, FILE_MAX = 256 * 1024 };

void wf_cluster_dir_init(struct wf_cluster_dir *d, const char *path, int days, struct wf_err *err)
{
    *d = (struct wf_cluster_dir){.path = path, .days = days, .err = err};
    wf_buf_init(&d->believed, FILE_MAX);
}

void wf_cluster_dir_free(struct wf_cluster_dir *d)
{
    wf_pki_pair_free(&d->ca);
    wf_buf_free(&d->believed);
}

// --- files ---------------------------------------------------------------------------------------

static int put_file(struct wf_cluster_dir *d, const char *sub, const char *name,
                    const struct wf_buf *data, mode_t mode)
{
    char path[PATH_SIZE];
    snprintf(path, sizeof path, "%s/%s", d->path, sub);
    int rc = wf_file_mkdirs(path, 0700, d->err);
    if (rc != WF_OK)
        return rc;
    if (data->failed)
        return wf_fail(d->err, WF_RESOURCE_EXHAUSTED, "out of memory");
    snprintf(path, sizeof path, "%s/%s%s%s", d->path, sub, sub[0] ? "/" : "", name);
    return wf_file_write(path, data->data, data->len, mode, d->force, d->err);
}

static int put_cert(struct wf_cluster_dir *d, const char *sub, const char *name, const X509 *cert)
{
    WF_SCOPED_BUF(pem, FILE_MAX);
    int rc = wf_pki_cert_pem(cert, &pem, d->err);
    if (rc == WF_OK)
        rc = put_file(d, sub, name, &pem, 0644);
    return rc;
}

static int put_key(struct wf_cluster_dir *d, const char *sub, const char *name, EVP_PKEY *key)
{
    WF_SCOPED_BUF(pem, FILE_MAX);
    int rc = wf_pki_key_pem(key, &pem, d->err);
    if (rc == WF_OK)
        rc = put_file(d, sub, name, &pem, 0600);
    if (pem.data)
        OPENSSL_cleanse(pem.data, pem.len);
    return rc;
}

static int need_ca(struct wf_cluster_dir *d)
{
    if (X509_cmp_current_time(X509_get0_notAfter(d->ca.cert)) < 0)
        return wf_fail(d->err, WF_FAILED_PRECONDITION,
                       "the CA has expired. Create a new CA (docs/operate/offline-ca.md): "
                       "watchfire init --ca %s --new-ca",
                       d->path);
    return WF_OK;
}

// Write a certificate of that kind, its key and the CA: "user.pem", "user.key", "ca.pem".
int wf_cluster_dir_identity(struct wf_cluster_dir *d, const char *sub, enum wf_identity_kind kind,
                            const char *name, const char *host)
{
    static const char *const words[] = {
        [WF_ID_NODE] = "node", [WF_ID_USER] = "user", [WF_ID_SERVICE] = "service"};
    struct wf_identity id = {.kind = kind};
    snprintf(id.cluster, sizeof id.cluster, "%s", d->cluster.name);
    snprintf(id.name, sizeof id.name, "%s", name);
    char cert[32], key[32];
    snprintf(cert, sizeof cert, "%s.pem", words[kind]);
    snprintf(key, sizeof key, "%s.key", words[kind]);
    struct wf_pki_pair leaf;
    const ASN1_TIME *end = X509_get0_notAfter(d->ca.cert);
    int rc = need_ca(d);
    if (rc == WF_OK)
        rc = (d->first_server ? wf_pki_issue_initial : wf_pki_issue)(&d->ca, &id, host, d->days,
                                                                     &leaf, d->err);
    if (rc != WF_OK)
        return rc;
    d->issued = true;
    if (ASN1_TIME_compare(X509_get0_notAfter(leaf.cert), end) == 0)
        d->cut_at = wf_certificate_time(end);
    rc = put_key(d, sub, key, leaf.key);
    if (rc == WF_OK)
        rc = put_cert(d, sub, cert, leaf.cert);
    if (rc == WF_OK)
        rc = put_file(d, sub, "ca.pem", &d->believed, 0644);
    wf_pki_pair_free(&leaf);
    return rc;
}

static int make_pager_key(struct wf_cluster_dir *d)
{
    uint8_t key[WF_HASH_SIZE];
    char text[WF_HASH_HEX_SIZE];
    if (RAND_bytes(key, sizeof key) != 1)
        return wf_fail(d->err, WF_INTERNAL, "the system gives no random numbers");
    wf_hex(key, sizeof key, text);
    text[sizeof text - 1] = '\n';
    int rc = put_file(d, "", "pager.key",
                      &(struct wf_buf){.data = (uint8_t *)text, .len = sizeof text}, 0600);
    OPENSSL_cleanse(key, sizeof key);
    OPENSSL_cleanse(text, sizeof text);
    return rc;
}

static int copy_file(struct wf_cluster_dir *d, const char *sub, const char *name, const char *from,
                     mode_t mode)
{
    WF_SCOPED_BUF(text, FILE_MAX);
    int rc = wf_file_read(from, NULL, &text, d->err);
    if (rc == WF_OK)
        rc = put_file(d, sub, name, &text, mode);
    if (text.data)
        OPENSSL_cleanse(text.data, text.len);
    return rc;
}

// A missing key is not made anew: the nodes would have two.
static int copy_pager_key(struct wf_cluster_dir *d, const char *sub)
{
    char path[PATH_SIZE];
    snprintf(path, sizeof path, "%s/pager.key", d->path);
    if (access(path, F_OK) != 0)
        return wf_fail(d->err, WF_NOT_FOUND,
                       "%s is missing: copy it from a server. If no server has one:\n(umask 077; "
                       "openssl rand -hex 32 >%s)",
                       path, path);
    return copy_file(d, sub, "pager.key", path, 0600);
}

// --- nodes ---------------------------------------------------------------------------------------

static void put_members(struct wf_buf *b, const struct wf_cluster_dir *d)
{
    wf_buf_puts(b, "bootstrap:\n  members:\n");
    for (unsigned i = 0; i < d->cluster.n_members; i++) {
        const struct wf_cluster_member *m = &d->cluster.members[i];
        wf_buf_printf(b, "    - {name: \"%s\", region: \"%s\", address: \"%s\"}\n", m->name,
                      m->region, m->address);
    }
    wf_buf_puts(b, "  admins: [");
    const char *admin;
    for (size_t i = 0; (admin = d->admins[i]); i++)
        wf_buf_printf(b, "%s\"%s\"", i ? ", " : "", admin);
    wf_buf_puts(b, "]\n");
}

// Write the section "join" of a node that comes later. It is added with `watchfire cluster add`
// before it starts.
static void put_join(struct wf_buf *b, const struct wf_cluster_dir *d, const char *self)
{
    const struct wf_cluster_file *joined = d->joined ? d->joined : &d->cluster;
    wf_buf_puts(b, "join:\n  endpoints: [");
    const char *gap = "";
    for (unsigned i = 0; i < joined->n_members; i++) {
        if (strcmp(joined->members[i].name, self) == 0)
            continue;
        wf_buf_printf(b, "%s\"%s\"", gap, joined->members[i].address);
        gap = ", ";
    }
    wf_buf_puts(b, "]\n");
}

// Write where a node listens: at its IP address if it has one. A DNS name may stand for another
// address on the machine itself (127.0.1.1 on Debian), and needs DNS. Such a node listens at all
// addresses.
static void put_listen(struct wf_buf *b, const char *address, const char *host)
{
    bool ip = strchr(host, ':') || !host[strspn(host, "0123456789.")];
    wf_buf_printf(b, "listen: \"%s%s\"\n", ip ? "" : "[::]", ip ? address : strrchr(address, ':'));
}

// Returns true if the line begins a section that is different for each node: who the node is and
// where it finds the others.
static bool is_own(const char *line)
{
    static const char *const keys[] = {
        "cluster:", "node:", "listen:", "advertise:", "bootstrap:", "join:", "tls:"};
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++)
        if (strncmp(line, keys[i], strlen(keys[i])) == 0)
            return true;
    return false;
}

// Copy lines unchanged, except for the backup key, which is replaced by the current one.
static void put_lines(struct wf_buf *b, const char *text, size_t len, const char *backup_key)
{
    enum { KEY_LENGTH = 62 }; // tells a key from a word such as "storage1"
    const char *end = text + len;
    for (const char *at = text; (at = memmem(at, (size_t)(end - at), "age1", 4));) {
        size_t n = strspn(at, "abcdefghijklmnopqrstuvwxyz0123456789");
        if (n == KEY_LENGTH) {
            wf_buf_append(b, text, (size_t)(at - text));
            wf_buf_puts(b, backup_key);
            text = at + n;
        }
        at += n;
    }
    wf_buf_append(b, text, (size_t)(end - text));
}

// Copy the sections that are the same for all nodes, each with the comments before it.
static void put_settings(struct wf_buf *b, const char *text, const char *backup_key)
{
    const char *from = text;
    bool keep = false;
    for (const char *line = text, *next; *line; line = next) {
        next = line + strcspn(line, "\n");
        next += *next == '\n';
        if (*line == '#' && *next)
            continue; // belongs to what follows
        if (isalpha((unsigned char)*line))
            keep = !is_own(line);
        if (keep)
            put_lines(b, from, (size_t)(next - from), backup_key);
        from = next;
    }
}

// Copy the settings of the node from. Returns false if there are none.
static bool take_over(struct wf_cluster_dir *d, const char *from, struct wf_buf *b)
{
    char path[PATH_SIZE];
    struct wf_err none;
    size_t before = b->len;
    if (!from)
        return false;
    WF_SCOPED_BUF(text, FILE_MAX);
    snprintf(path, sizeof path, "%s/nodes/%s/watchfired.yaml", d->path, from);
    const char *s = wf_file_read(path, NULL, &text, &none) == WF_OK ? wf_buf_cstr(&text) : NULL;
    if (s)
        put_settings(b, s, d->cluster.backup_key);
    return b->len > before;
}

int wf_cluster_dir_node(struct wf_cluster_dir *d, const struct wf_cluster_member *m,
                        const char *like)
{
    char sub[PATH_SIZE], host[WF_ADDRESS_MAX + 1];
    snprintf(sub, sizeof sub, "nodes/%s", m->name);
    int rc = wf_cluster_host(m->address, host, d->err);
    if (rc == WF_OK)
        rc = need_ca(d); // before any file is written
    if (rc == WF_OK)
        rc = copy_pager_key(d, sub);
    if (rc == WF_OK)
        rc = wf_cluster_dir_identity(d, sub, WF_ID_NODE, m->name, host);
    if (rc != WF_OK)
        return rc;
    WF_SCOPED_BUF(b, FILE_MAX);
    wf_buf_printf(
        &b,
        "# Made by `watchfire init`; docs/reference/configuration.md explains every key.\n"
        "cluster: {name: \"%s\", id: \"%s\"}\n"
        "node: {name: \"%s\", region: \"%s\"}\n",
        d->cluster.name, d->cluster.id, m->name, m->region);
    put_listen(&b, m->address, host);
    wf_buf_printf(&b,
                  "advertise: \"%s\"\n"
                  "tls: {ca: ca.pem, cert: node.pem, key: node.key}\n",
                  m->address);
    if (d->admins)
        put_members(&b, d);
    else
        put_join(&b, d, m->name);
    if (!take_over(d, like, &b))
        wf_buf_printf(&b,
                      "data_dir: /var/lib/watchfire\n"
                      "user: watchfire\n"
                      "# Of this node's own backups; docs/runbooks/restore.md says where they go.\n"
                      "backup:\n"
                      "  key: \"%s\"\n"
                      "# With public_url, pages have links; see docs/guides/providers.md.\n"
                      "pager:\n"
                      "  key_file: pager.key\n"
                      "log: {format: logfmt}\n",
                      d->cluster.backup_key);
    rc = put_file(d, sub, "watchfired.yaml", &b, 0644);
    return rc;
}

bool wf_cluster_dir_has(const struct wf_cluster_dir *d, const char *node)
{
    char path[PATH_SIZE];
    snprintf(path, sizeof path, "%s/nodes/%s/watchfired.yaml", d->path, node);
    return access(path, R_OK) == 0;
}

// Returns NULL if map is NULL, no mapping, or without that key.
static yaml_node_t *value_of(yaml_document_t *doc, const yaml_node_t *map, const char *key)
{
    if (!map || map->type != YAML_MAPPING_NODE)
        return NULL;
    for (yaml_node_pair_t *p = map->data.mapping.pairs.start; p < map->data.mapping.pairs.top;
         p++) {
        const yaml_node_t *k = yaml_document_get_node(doc, p->key);
        if (k->type == YAML_SCALAR_NODE && strcmp((const char *)k->data.scalar.value, key) == 0)
            return yaml_document_get_node(doc, p->value);
    }
    return NULL;
}

// Returns "" if the configuration has no such key.
static const char *text_of(yaml_document_t *doc, const char *section, const char *key)
{
    const yaml_node_t *v =
        value_of(doc, value_of(doc, yaml_document_get_root_node(doc), section), key);
    return v && v->type == YAML_SCALAR_NODE ? (const char *)v->data.scalar.value : "";
}

// An absolute path is one of the node's machine, so it is always listed.
static void put_lacking(yaml_document_t *doc, const char *folder, struct wf_buf *out)
{
    static const char *const files[][2] = {{"public", "cert"},       {"public", "key"},
                                           {"pager", "key_file"},    {"pager", "programs"},
                                           {"pager", "provider_ca"}, {"probes", "ca"}};
    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        char path[2 * PATH_SIZE];
        const char *name = text_of(doc, files[i][0], files[i][1]);
        if (!*name)
            continue;
        snprintf(path, sizeof path, "%s/%s", folder, name);
        if (*name == '/' || access(path, F_OK) != 0)
            wf_buf_printf(out, "      %s (%s.%s)\n", name, files[i][0], files[i][1]);
    }
}

// Reads watchfired.yaml in the folder. After WF_OK the caller deletes the document.
static int load_config(const char *folder, yaml_document_t *doc, struct wf_err *err)
{
    char path[PATH_SIZE + 32];
    yaml_parser_t parser;
    WF_SCOPED_BUF(text, FILE_MAX);
    snprintf(path, sizeof path, "%s/watchfired.yaml", folder);
    int rc = wf_file_read(path, NULL, &text, err);
    if (rc != WF_OK)
        return rc;
    unsigned line;
    const char *problem = wf_yaml_check_limits(text.data, text.len, &line);
    if (problem)
        return wf_fail(err, WF_INVALID_ARGUMENT, "%s:%u: %s", path, line, problem);
    bool good = text.len > 0 && yaml_parser_initialize(&parser);
    if (good) {
        yaml_parser_set_input_string(&parser, text.data, text.len);
        good = yaml_parser_load(&parser, doc);
        yaml_parser_delete(&parser);
    }
    return good ? WF_OK : wf_fail(err, WF_INVALID_ARGUMENT, "%s is not a configuration", path);
}

void wf_cluster_dir_lacks(const struct wf_cluster_dir *d, const char *node, struct wf_buf *out)
{
    char folder[PATH_SIZE];
    yaml_document_t doc;
    struct wf_err none; // the node says what is wrong with the file
    snprintf(folder, sizeof folder, "%s/nodes/%s", d->path, node);
    if (load_config(folder, &doc, &none) != WF_OK)
        return;
    put_lacking(&doc, folder, out);
    yaml_document_delete(&doc);
}

int wf_cluster_dir_renew(struct wf_cluster_dir *d, const struct wf_cluster_member *m)
{
    char sub[PATH_SIZE], host[WF_ADDRESS_MAX + 1];
    bool before = d->force;
    snprintf(sub, sizeof sub, "nodes/%s", m->name);
    d->force = true;
    int rc = wf_cluster_host(m->address, host, d->err);
    if (rc == WF_OK)
        rc = wf_cluster_dir_identity(d, sub, WF_ID_NODE, m->name, host);
    d->force = before;
    return rc;
}

// --- users and services --------------------------------------------------------------------------

int wf_cluster_dir_caller(struct wf_cluster_dir *d, enum wf_identity_kind kind, const char *name)
{
    const char *word = kind == WF_ID_USER ? "user" : "service";
    char sub[PATH_SIZE];
    int rc = wf_cluster_check_name(word, name, d->err);
    if (rc != WF_OK)
        return rc;
    snprintf(sub, sizeof sub, "%ss/%s", word, name);
    rc = wf_cluster_dir_identity(d, sub, kind, name, NULL);
    if (rc != WF_OK)
        return rc;
    WF_SCOPED_BUF(b, FILE_MAX);
    wf_buf_puts(&b,
                "# For watchfire(1): copy this directory to ~/.config/watchfire.\nendpoints: [");
    for (unsigned i = 0; i < d->cluster.n_members; i++)
        wf_buf_printf(&b, "%s\"%s\"", i ? ", " : "", d->cluster.members[i].address);
    wf_buf_printf(&b, "]\nca: ca.pem\ncert: %s.pem\nkey: %s.key\n", word, word);
    rc = put_file(d, sub, "config.yaml", &b, 0644);
    return rc;
}

// --- the CA --------------------------------------------------------------------------------------

static int make_ca(struct wf_cluster_dir *d, const char *sub)
{
    int rc = wf_pki_make_ca(d->cluster.name, WF_PKI_CA_DAYS, &d->ca, d->err);
    if (rc == WF_OK)
        rc = wf_pki_cert_pem(d->ca.cert, &d->believed, d->err);
    return rc == WF_OK ? put_key(d, sub, "ca.key", d->ca.key) : rc;
}

static const char *path_in(const char *folder, const char *name, char out[2 * PATH_SIZE])
{
    snprintf(out, 2 * PATH_SIZE, "%s/%s", folder, name);
    return *name == '/' ? name : out;
}

// Takes what a new CA does not change from the configuration in the folder, and the old CA for its backups.
static int take_after(struct wf_cluster_dir *d, yaml_document_t *doc, const char *folder)
{
    const char *name = text_of(doc, "cluster", "name"), *id = text_of(doc, "cluster", "id");
    const char *key = text_of(doc, "pager", "key_file");
    char path[2 * PATH_SIZE];
    if (strcmp(name, d->cluster.name) != 0)
        return wf_fail(d->err, WF_INVALID_ARGUMENT, "the server in %s is of cluster %s, not of %s",
                       folder, name, d->cluster.name);
    if (strlen(id) != sizeof d->cluster.id - 1 || !*key)
        return wf_fail(
            d->err, WF_INVALID_ARGUMENT,
            "%s/watchfired.yaml lacks cluster.id or pager.key_file: take another server's", folder);
    strcpy(d->cluster.id, id);
    snprintf(d->cluster.backup_key, sizeof d->cluster.backup_key, "%s",
             text_of(doc, "backup", "key"));
    int rc = copy_file(d, "", "pager.key", path_in(folder, key, path), 0600);
    return rc == WF_OK ? copy_file(d, "ca", "retired.pem",
                                   path_in(folder, text_of(doc, "tls", "ca"), path), 0644)
                       : rc;
}

static int begin_like(struct wf_cluster_dir *d, const char *folder)
{
    yaml_document_t doc;
    int rc = load_config(folder, &doc, d->err);
    if (rc != WF_OK)
        return rc;
    rc = take_after(d, &doc, folder);
    yaml_document_delete(&doc);
    return rc;
}

int wf_cluster_dir_begin(struct wf_cluster_dir *d, const char *like)
{
    uint8_t id[16];
    if (RAND_bytes(id, sizeof id) != 1)
        return wf_fail(d->err, WF_INTERNAL, "the system gives no random numbers");
    wf_hex(id, sizeof id, d->cluster.id);
    int rc = like ? begin_like(d, like) : WF_OK;
    if (rc == WF_OK)
        rc = make_ca(d, "ca");
    if (rc == WF_OK && !like)
        rc = make_pager_key(d);
    return rc == WF_OK ? put_file(d, "ca", "ca.pem", &d->believed, 0644) : rc;
}

static int load_pem(struct wf_cluster_dir *d, const char *name, struct wf_buf *out)
{
    char path[PATH_SIZE];
    snprintf(path, sizeof path, "%s/ca/%s", d->path, name);
    return wf_file_read(path, NULL, out, d->err);
}

static int load_ca(struct wf_cluster_dir *d)
{
    WF_SCOPED_BUF(key, FILE_MAX);
    int rc = load_pem(d, "ca.pem", &d->believed);
    if (rc == WF_OK)
        rc = load_pem(d, "ca.key", &key);
    if (rc == WF_OK)
        rc = wf_pki_parse(&d->believed, &key, &d->ca, d->err);
    char name[WF_NODE_NAME_MAX + 1];
    if (rc == WF_OK)
        rc = wf_pki_cluster(d->ca.cert, name, d->err);
    if (rc == WF_OK && strcmp(name, d->cluster.name) != 0)
        rc = wf_fail(d->err, WF_INVALID_ARGUMENT, "%s/ca is the CA of %s, cluster.yaml says %s",
                     d->path, name, d->cluster.name);
    if (key.data)
        OPENSSL_cleanse(key.data, key.len);
    return rc;
}

static int move_ca(const struct wf_cluster_dir *d, const char *from, const char *to)
{
    char old[PATH_SIZE], new[PATH_SIZE];
    snprintf(old, sizeof old, "%s/%s", d->path, from);
    snprintf(new, sizeof new, "%s/%s", d->path, to);
    if (rename(old, new) == 0)
        return WF_OK;
    return wf_fail(d->err, wf_code_from_errno(errno), "cannot rename %s to %s: %s", old, new,
                   strerror(errno));
}

// True if the folder has such a certificate, and another CA has signed it.
static bool is_of_other_ca(const struct wf_cluster_dir *d, const char *sub, const char *word)
{
    char path[2 * PATH_SIZE];
    snprintf(path, sizeof path, "%s/%s/%s.pem", d->path, sub, word);
    BIO *file = BIO_new_file(path, "r");
    X509 *cert = file ? PEM_read_bio_X509(file, NULL, NULL, NULL) : NULL;
    bool other = cert && X509_verify(cert, d->ca.key) != 1;
    X509_free(cert);
    BIO_free(file);
    ERR_clear_error();
    return other;
}

// Replace ca.pem in the folder of each "node", "user" or "service". The folders of former members
// count, too: somebody may copy them. behind may be NULL.
static int hand_out_to(struct wf_cluster_dir *d, const char *word, struct wf_buf *behind)
{
    char sub[PATH_SIZE], path[2 * PATH_SIZE];
    struct dirent **names;
    snprintf(path, sizeof path, "%s/%ss", d->path, word);
    int rc = WF_OK, n = scandir(path, &names, NULL, alphasort);
    if (n < 0)
        return errno == ENOENT ? WF_OK
                               : wf_fail(d->err, wf_code_from_errno(errno), "cannot read %s: %s",
                                         path, strerror(errno));
    for (int i = 0; i < n; i++) {
        const char *name = names[i]->d_name;
        snprintf(sub, sizeof sub, "%ss/%s", word, name);
        snprintf(path, sizeof path, "%s/%s/ca.pem", d->path, sub);
        bool has = *name != '.' && (access(path, F_OK) == 0 || errno == EACCES);
        if (rc == WF_OK && has)
            rc = put_file(d, sub, "ca.pem", &d->believed, 0644);
        if (has && behind && is_of_other_ca(d, sub, word))
            wf_buf_printf(behind, "      %s\n", sub);
        free(names[i]);
    }
    free(names);
    return rc;
}

static int hand_out(struct wf_cluster_dir *d, struct wf_buf *behind)
{
    int rc = hand_out_to(d, "node", NULL);
    if (rc == WF_OK)
        rc = hand_out_to(d, "user", behind);
    return rc == WF_OK ? hand_out_to(d, "service", behind) : rc;
}

int wf_cluster_dir_change_ca(struct wf_cluster_dir *d)
{
    struct wf_buf before = d->believed;
    bool force = d->force;
    char old[PATH_SIZE];
    snprintf(old, sizeof old, "%s/ca.old", d->path);
    if (access(old, F_OK) == 0)
        return wf_fail(d->err, WF_ALREADY_EXISTS,
                       "%s is there: the CA was changed before. Finish that change first, as "
                       "docs/operate/offline-ca.md says",
                       old);
    wf_pki_pair_free(&d->ca);
    wf_buf_init(&d->believed, FILE_MAX);
    d->force = true; // overwrite what an interrupted run has left
    int rc = make_ca(d, "ca.new");
    if (rc == WF_OK && wf_buf_append(&d->believed, before.data, before.len) != WF_OK)
        rc = wf_fail(d->err, WF_RESOURCE_EXHAUSTED, "out of memory");
    if (rc == WF_OK)
        rc = put_file(d, "ca.new", "ca.pem", &d->believed, 0644);
    if (rc == WF_OK)
        rc = move_ca(d, "ca", "ca.old");
    if (rc == WF_OK)
        rc = move_ca(d, "ca.new", "ca");
    if (rc == WF_OK)
        rc = hand_out(d, NULL);
    d->force = force;
    wf_buf_free(&before);
    return rc;
}

// A member with a certificate of the old CA would be shut out.
static int check_renewed(const struct wf_cluster_dir *d)
{
    for (unsigned i = 0; i < d->cluster.n_members; i++) {
        const char *name = d->cluster.members[i].name;
        char sub[PATH_SIZE];
        snprintf(sub, sizeof sub, "nodes/%s", name);
        if (is_of_other_ca(d, sub, "node"))
            return wf_fail(d->err, WF_FAILED_PRECONDITION,
                           "%s still has a certificate of the old CA: nothing was changed. First "
                           "renew it with --renew %s, and copy that to its machine",
                           name, name);
    }
    return WF_OK;
}

// Destroy the old CA's key. Its certificate is added to ca/retired.pem, which nobody trusts: the
// backups from before the change are checked with it.
static int retire_ca(struct wf_cluster_dir *d)
{
    static const char *const gone[] = {"ca.old/ca.key", "ca.old/ca.pem", "ca.old/retired.pem",
                                       "ca.old"};
    char path[PATH_SIZE];
    int rc = WF_OK;
    WF_SCOPED_BUF(retired, FILE_MAX);
    WF_SCOPED_BUF(earlier, FILE_MAX);
    snprintf(path, sizeof path, "%s/ca.old/ca.pem", d->path);
    if (access(path, F_OK) == 0)
        rc = wf_file_read(path, NULL, &retired, d->err);
    snprintf(path, sizeof path, "%s/ca.old/retired.pem", d->path);
    if (rc == WF_OK && access(path, F_OK) == 0)
        rc = wf_file_read(path, NULL, &earlier, d->err);
    if (rc == WF_OK && retired.len > 0) {
        if (earlier.len > 0)
            wf_buf_append(&retired, earlier.data, earlier.len);
        rc = put_file(d, "ca", "retired.pem", &retired, 0644);
    }
    for (size_t i = 0; rc == WF_OK && i < sizeof gone / sizeof *gone; i++) {
        snprintf(path, sizeof path, "%s/%s", d->path, gone[i]);
        if (remove(path) != 0 && errno != ENOENT)
            rc = wf_fail(d->err, wf_code_from_errno(errno), "cannot remove %s: %s", path,
                         strerror(errno));
    }
    return rc;
}

int wf_cluster_dir_drop_old_ca(struct wf_cluster_dir *d, struct wf_buf *behind)
{
    bool force = d->force;
    int rc = check_renewed(d);
    if (rc != WF_OK)
        return rc;
    wf_buf_free(&d->believed);
    wf_buf_init(&d->believed, FILE_MAX);
    d->force = true;
    rc = wf_pki_cert_pem(d->ca.cert, &d->believed, d->err);
    if (rc == WF_OK)
        rc = put_file(d, "ca", "ca.pem", &d->believed, 0644);
    if (rc == WF_OK)
        rc = hand_out(d, behind);
    if (rc == WF_OK)
        rc = retire_ca(d);
    d->force = force;
    return rc;
}

// --- cluster.yaml --------------------------------------------------------------------------------

int wf_cluster_dir_save(struct wf_cluster_dir *d, bool force)
{
    WF_SCOPED_BUF(b, FILE_MAX);
    wf_cluster_file_write(&d->cluster, &b);
    bool before = d->force;
    d->force = force;
    int rc = put_file(d, "", "cluster.yaml", &b, 0644);
    d->force = before;
    return rc;
}

int wf_cluster_dir_load(struct wf_cluster_dir *d)
{
    char path[PATH_SIZE];
    snprintf(path, sizeof path, "%s/cluster.yaml", d->path);
    int rc = wf_cluster_file_load(&d->cluster, path, d->err);
    return rc == WF_OK ? load_ca(d) : rc;
}
