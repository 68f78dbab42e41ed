// SPDX-License-Identifier: Apache-2.0
#include "inbound/probe/client_certificate.h"

#include <openssl/decoder.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>
#include <string.h>

#include "net/tls/chain.h"

// The size of an 8192-bit RSA key. Signing with a larger key would hold up the other checks.
enum { KEY_BYTES_MAX = 4800 };

struct identity {
    STACK_OF(X509) *chain;
    EVP_PKEY *key;
};

static EVP_PKEY *decode_key(const char *type, const uint8_t *der, size_t len)
{
    EVP_PKEY *key = NULL;
    OSSL_DECODER_CTX *decoder =
        OSSL_DECODER_CTX_new_for_pkey(&key, "DER", NULL, type, EVP_PKEY_KEYPAIR, NULL, NULL);
    if (decoder)
        OSSL_DECODER_from_data(decoder, &der, &len);
    OSSL_DECODER_CTX_free(decoder);
    return key;
}

static void add_block(struct identity *id, const char *label, const uint8_t *der, long len)
{
    static const char *const key_types[] = {"RSA", "EC", "ED25519"};

    if (wf_chain_has_own_curve(der, (size_t)len))
        return;
    if (strcmp(label, PEM_STRING_X509) == 0 && sk_X509_num(id->chain) < WF_CHAIN_MAX) {
        X509 *cert = d2i_X509(NULL, &der, len);
        if (cert && (wf_chain_has_relative_crl(cert) || sk_X509_push(id->chain, cert) <= 0))
            X509_free(cert);
    } else if (strstr(label, "PRIVATE KEY") && !strstr(label, "ENCRYPTED") &&
               len <= KEY_BYTES_MAX) {
        for (size_t i = 0; !id->key && i < sizeof key_types / sizeof *key_types; i++)
            id->key = decode_key(key_types[i], der, (size_t)len);
    }
}

const char *wf_client_certificate_use(SSL_CTX *ctx, const char *pem)
{
    struct identity id = {sk_X509_new_null(), NULL};
    BIO *in = BIO_new_mem_buf(pem, -1);
    const char *error = NULL;
    char *label, *headers;
    uint8_t *der;
    long len;

    for (int i = 0; in && i < 2 * WF_CHAIN_MAX && PEM_read_bio(in, &label, &headers, &der, &len);
         i++) {
        add_block(&id, label, der, len);
        OPENSSL_free(label);
        OPENSSL_free(headers);
        OPENSSL_clear_free(der, (size_t)len);
    }
    X509 *leaf = sk_X509_shift(id.chain);
    if (!leaf)
        error = "the client certificate must be in PEM format";
    else if (!id.key)
        error = "the client key must be an unencrypted RSA, ECDSA or Ed25519 key in PEM format";
    else if (X509_check_private_key(leaf, id.key) != 1)
        error = "the client key does not belong to the first certificate";
    else if (SSL_CTX_use_cert_and_key(ctx, leaf, id.key, id.chain, 1) != 1)
        error = "the client certificate's key or signature is too weak: issue a new certificate";
    X509_free(leaf);
    sk_X509_pop_free(id.chain, X509_free);
    EVP_PKEY_free(id.key);
    BIO_free(in);
    ERR_clear_error();
    return error;
}
