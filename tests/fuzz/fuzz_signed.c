// SPDX-License-Identifier: Apache-2.0
// Words that somebody says a node has signed: lengths and certificates are read before anything is
// proved.
// links: wf_tls
#include "net/tls/signed.h"

#include <openssl/evp.h>
#include <openssl/pem.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/assert.h"
#include "net/tls/chain.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

// An authority that has signed nothing.
static struct wf_tls *load(void)
{
    char path[] = "/tmp/wf-fuzz-XXXXXX";
    int fd = mkstemp(path);
    FILE *f = fd >= 0 ? fdopen(fd, "w") : NULL;
    EVP_PKEY *key = EVP_EC_gen("P-256");
    X509 *x = X509_new();
    struct wf_tls *t = NULL;
    WF_ASSERT(f && key && x);
    X509_gmtime_adj(X509_getm_notBefore(x), 0);
    X509_gmtime_adj(X509_getm_notAfter(x), 86400);
    X509_set_pubkey(x, key);
    X509_sign(x, key, EVP_sha256());
    PEM_write_X509(f, x);
    fclose(f);
    X509_free(x);
    EVP_PKEY_free(key);
    const struct wf_tls_options o = {.ca_file = path, .cluster = "prod"};
    int rc = wf_tls_load(&t, &o, NULL);
    unlink(path);
    WF_ASSERT(rc == WF_OK);
    return t;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct wf_tls *t;
    const uint8_t *words;
    size_t n;
    struct wf_identity by;
    struct wf_err err;
    if (!t)
        t = load();
    (void)wf_chain_is_usual(data, size, size % 2);
    int rc = wf_signed_read(t, data, size, &words, &n, &by, &err);
    WF_ASSERT(rc == WF_PERMISSION_DENIED && err.msg[0] != 0);
    return 0;
}
