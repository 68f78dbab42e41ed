// SPDX-License-Identifier: Apache-2.0
#include "net/tls/keypair.h"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include "net/tls/chain.h"

static char no_passphrase[] = ""; // keeps OpenSSL from prompting on the terminal

EVP_PKEY *wf_keypair_parse_key(const char *pem)
{
    BIO *in = BIO_new_mem_buf(pem, -1);
    EVP_PKEY *key = in ? PEM_read_bio_PrivateKey(in, NULL, NULL, no_passphrase) : NULL;
    BIO_free(in);
    return key;
}

static STACK_OF(X509) *parse_chain(const char *pem)
{
    BIO *in = wf_chain_pem_is_usual(pem) ? BIO_new_mem_buf(pem, -1) : NULL;
    STACK_OF(X509) *chain = in ? sk_X509_new_reserve(NULL, WF_CHAIN_MAX) : NULL;
    while (chain && sk_X509_num(chain) < WF_CHAIN_MAX) {
        X509 *cert = PEM_read_bio_X509(in, NULL, NULL, no_passphrase);
        if (!cert)
            break;
        sk_X509_push(chain, cert);
    }
    BIO_free(in);
    return chain;
}

int wf_keypair_parse(struct wf_keypair *out, const char *chain, const char *key,
                     const char *hostname, struct wf_err *err)
{
    int rc = WF_OK;
    out->intermediates = parse_chain(chain);
    out->leaf = sk_X509_shift(out->intermediates);
    out->key = wf_keypair_parse_key(key);
    if (!out->leaf)
        rc = wf_fail(err, WF_INVALID_ARGUMENT, "the certificate is not a PEM chain");
    else if (X509_check_host(out->leaf, hostname, 0, 0, NULL) != 1)
        rc = wf_fail(err, WF_INVALID_ARGUMENT, "the certificate is not for %s", hostname);
    else if (!out->key || X509_check_private_key(out->leaf, out->key) != 1)
        rc = wf_fail(err, WF_INVALID_ARGUMENT, "the certificate does not match its private key");
    if (rc != WF_OK)
        wf_keypair_clear(out);
    ERR_clear_error();
    return rc;
}

void wf_keypair_clear(struct wf_keypair *pair)
{
    X509_free(pair->leaf);
    sk_X509_pop_free(pair->intermediates, X509_free);
    EVP_PKEY_free(pair->key);
    *pair = (struct wf_keypair){0};
}
