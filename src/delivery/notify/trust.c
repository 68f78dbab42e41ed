// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/trust.h"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <pthread.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

// Parsing a bundle takes tens of milliseconds, too long to repeat for each connection.
static struct {
    pthread_mutex_t lock;
    struct stat file;
    STACK_OF(X509) *certs;
} bundle = {.lock = PTHREAD_MUTEX_INITIALIZER};

static X509_LOOKUP_METHOD *bundle_lookup;

static const char *find_bundle(struct stat *st)
{
    const char *paths[] = {
        getenv("SSL_CERT_FILE"),
        "/etc/ssl/certs/ca-certificates.crt",                // Debian, Ubuntu, Arch
        "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem", // RHEL, Fedora
        "/etc/pki/tls/certs/ca-bundle.crt",
        "/etc/ssl/certs/ca-bundle.crt",
        "/etc/ssl/ca-bundle.pem", // SUSE
        "/etc/ssl/cert.pem",
    };
    for (size_t i = 0; i < sizeof paths / sizeof *paths; i++)
        if (paths[i] && stat(paths[i], st) == 0 && S_ISREG(st->st_mode) &&
            access(paths[i], R_OK) == 0)
            return paths[i];
    return NULL;
}

const char *wf_system_ca_bundle(void)
{
    struct stat st;
    return find_bundle(&st);
}

static bool same_version(const struct stat *a, const struct stat *b)
{
    return a->st_dev == b->st_dev && a->st_ino == b->st_ino && a->st_size == b->st_size &&
           a->st_ctim.tv_sec == b->st_ctim.tv_sec && a->st_ctim.tv_nsec == b->st_ctim.tv_nsec;
}

// Skips damaged entries, so that one of them does not stop all pages. NULL: out of memory.
static STACK_OF(X509) *read_certs(FILE *file)
{
    char no_password[] = "";
    STACK_OF(X509) *certs = sk_X509_new_null();
    for (long at = -1; certs && ftell(file) > at;) {
        at = ftell(file);
        ERR_set_mark();
        X509 *cert = PEM_read_X509_AUX(file, NULL, NULL, no_password);
        ERR_pop_to_mark();
        if (cert && !sk_X509_push(certs, cert)) {
            X509_free(cert);
            sk_X509_pop_free(certs, X509_free);
            return NULL;
        }
    }
    return certs;
}

// Keeps the previous certificates while no bundle can be read.
static void refresh_bundle(void)
{
    struct stat st;
    const char *path = find_bundle(&st);
    FILE *file = path && !same_version(&st, &bundle.file) ? fopen(path, "re") : NULL;
    if (!file)
        return;
    STACK_OF(X509) *certs = read_certs(file);
    fclose(file);
    if (!certs)
        return;
    sk_X509_pop_free(bundle.certs, X509_free);
    bundle.certs = certs;
    bundle.file = st;
}

// Adds every CA of that name to the connection's store, where OpenSSL chooses among them.
static int find_by_subject(X509_LOOKUP *lookup, X509_LOOKUP_TYPE type, const X509_NAME *name,
                           X509_OBJECT *out)
{
    X509_STORE *store = X509_LOOKUP_get_store(lookup);
    if (type != X509_LU_X509)
        return 0;
    pthread_mutex_lock(&bundle.lock);
    refresh_bundle();
    for (int i = 0; i < sk_X509_num(bundle.certs); i++) {
        X509 *cert = sk_X509_value(bundle.certs, i);
        if (X509_NAME_cmp(X509_get_subject_name(cert), name) == 0)
            X509_STORE_add_cert(store, cert);
    }
    pthread_mutex_unlock(&bundle.lock);
    X509 *found = X509_OBJECT_get0_X509(
        X509_OBJECT_retrieve_by_subject(X509_STORE_get0_objects(store), type, name));
    if (!found || !X509_OBJECT_set1_X509(out, found))
        return 0;
    X509_free(found); // OpenSSL expects out to borrow the store's reference
    return 1;
}

static void create_lookup(void)
{
    bundle_lookup = X509_LOOKUP_meth_new("system CA bundle");
    if (bundle_lookup)
        X509_LOOKUP_meth_set_get_by_subject(bundle_lookup, find_by_subject);
}

bool wf_trust_system_cas(SSL_CTX *ctx)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    X509_STORE *store = SSL_CTX_get_cert_store(ctx);
    const char *directories = getenv("SSL_CERT_DIR");
    pthread_once(&once, create_lookup);
    return bundle_lookup && X509_STORE_load_path(store, WF_SYSTEM_CA_DIRECTORY) &&
           (!directories || !*directories || X509_STORE_load_path(store, directories)) &&
           X509_STORE_add_lookup(store, bundle_lookup);
}
