// SPDX-License-Identifier: Apache-2.0
#include "cli/admin/public_root.h"

#include <glib.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>
#include <string.h>

#include "net/tls/chain.h"

enum { TIMEOUT_S = 5, POLL_MS = 50 };

static char *root_of(const SSL *ssl)
{
    STACK_OF(X509) *chain = SSL_get0_verified_chain(ssl);
    BIO *out = BIO_new(BIO_s_mem());
    char *data = NULL;
    long len = chain && out && PEM_write_bio_X509(out, sk_X509_value(chain, sk_X509_num(chain) - 1))
                   ? BIO_get_mem_data(out, &data)
                   : 0;
    char *pem = len > 0 ? g_strndup(data, (size_t)len) : NULL;
    BIO_free(out);
    return pem;
}

char *wf_cli_public_root(const char *endpoint)
{
    g_autofree char *host = g_strndup(endpoint, strcspn(endpoint, ":"));
    SSL_CTX *ctx = SSL_CTX_new(TLS_client_method());
    BIO *bio = ctx && SSL_CTX_set_default_verify_paths(ctx) == 1 ? BIO_new_ssl_connect(ctx) : NULL;
    SSL *ssl = NULL;
    char *pem = NULL;
    if (bio && BIO_get_ssl(bio, &ssl) == 1) {
        SSL_set_verify(ssl, SSL_VERIFY_PEER, NULL);
        if (wf_chain_expect_host(ssl, host, true) && BIO_set_conn_hostname(bio, endpoint) == 1 &&
            BIO_do_connect_retry(bio, TIMEOUT_S, POLL_MS) == 1)
            pem = root_of(ssl);
    }
    if (ssl)
        SSL_set_quiet_shutdown(ssl, 1);
    BIO_free_all(bio);
    SSL_CTX_free(ctx);
    ERR_clear_error();
    return pem;
}
