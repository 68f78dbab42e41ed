// SPDX-License-Identifier: Apache-2.0
#include "net/tls/chain.h"

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <string.h>

#include "base/buf.h"

bool wf_chain_has_own_curve(const uint8_t *data, size_t len)
{
    // Each such curve has an OID below 1.2.840.10045.1, and an OID has only one encoding.
    static const uint8_t field_type[] = {0x2a, 0x86, 0x48, 0xce, 0x3d, 0x01};
    return len > 0 && memmem(data, len, field_type, sizeof field_type);
}

bool wf_chain_has_relative_crl(const X509 *cert)
{
    CRL_DIST_POINTS *all = X509_get_ext_d2i(cert, NID_crl_distribution_points, NULL, NULL);
    bool has = false;
    for (int i = 0; i < sk_DIST_POINT_num(all); i++) {
        const DIST_POINT_NAME *name = sk_DIST_POINT_value(all, i)->distpoint;
        has |= name && name->type != 0;
    }
    CRL_DIST_POINTS_free(all);
    return has;
}

// Only a certificate with the OID of CRL distribution points is decoded. Ours have none.
static bool is_usual(const uint8_t *der, size_t len)
{
    static const uint8_t crl_points[] = {0x55, 0x1d, 0x1f};
    if (wf_chain_has_own_curve(der, len))
        return false;
    if (len == 0 || !memmem(der, len, crl_points, sizeof crl_points))
        return true;
    ERR_set_mark();
    X509 *cert = d2i_X509(NULL, &der, (long)len);
    bool usual = cert && !wf_chain_has_relative_crl(cert);
    X509_free(cert);
    ERR_pop_to_mark();
    return usual;
}

// Reads a field that begins with its length in so many bytes.
static const uint8_t *field(struct wf_reader *r, int width, size_t *len)
{
    for (*len = 0; width > 0; width--)
        *len = *len << 8 | wf_get_u8(r);
    return wf_get_bytes(r, *len);
}

bool wf_chain_is_usual(const uint8_t *body, size_t len, bool tls13)
{
    struct wf_reader r = wf_reader_of(body, len);
    if (tls13)
        (void)field(&r, 1, &len); // the request's context
    (void)wf_get_bytes(&r, 3);    // the length of the rest
    for (int n = 0; r.left > 0 && !r.failed; n++) {
        const uint8_t *der = field(&r, 3, &len);
        if (n == WF_CHAIN_MAX || (!r.failed && !is_usual(der, len)))
            return false;
        if (tls13)
            (void)field(&r, 2, &len); // extensions
    }
    return true; // OpenSSL refuses a malformed message
}

bool wf_chain_pem_is_usual(const char *pem)
{
    BIO *bio = BIO_new_mem_buf(pem, -1);
    bool usual = bio != NULL;
    char *name, *header;
    uint8_t *der;
    long len;
    ERR_set_mark();
    while (usual && PEM_read_bio(bio, &name, &header, &der, &len) == 1) {
        // OpenSSL would also decode keys, and ask for a password after a header.
        usual = strstr(name, PEM_STRING_X509) && !*header && is_usual(der, (size_t)len);
        OPENSSL_free(name);
        OPENSSL_free(header);
        OPENSSL_free(der);
    }
    ERR_pop_to_mark();
    BIO_free(bio);
    return usual;
}

// No callback that can refuse comes before OpenSSL decodes a chain. So an unusual one is wiped in
// OpenSSL's buffer, which makes the message malformed.
bool wf_chain_screen(const SSL *ssl, const void *message, size_t len)
{
    size_t head = SSL_is_dtls(ssl) ? DTLS1_HM_HEADER_LENGTH : SSL3_HM_HEADER_LENGTH;
    uint8_t *m = (uint8_t *)(uintptr_t)message;
    if (len < head || m[0] != SSL3_MT_CERTIFICATE ||
        wf_chain_is_usual(m + head, len - head, SSL_version(ssl) == TLS1_3_VERSION))
        return true;
    memset(m + head, 0, len - head);
    return false;
}

// OpenSSL takes some messages without returning, for as long as they come.
static void on_message(int sent, int version, int type, const void *bytes, size_t len, SSL *ssl,
                       void *count)
{
    enum { MESSAGES_MAX = 100 }; // a usual connection has fewer than ten
    (void)version;
    if (sent || type != SSL3_RT_HANDSHAKE)
        return;
    (void)wf_chain_screen(ssl, bytes, len);
    SSL_set_msg_callback_arg(ssl, (void *)((uintptr_t)count + 1));
    if ((uintptr_t)count >= MESSAGES_MAX)
        SSL_set_shutdown(ssl, SSL_RECEIVED_SHUTDOWN); // ends the read
}

void wf_chain_guard(SSL_CTX *ctx)
{
#ifdef SSL_OP_NO_RX_CERTIFICATE_COMPRESSION // OpenSSL 3.2; it would hide the certificates
    SSL_CTX_set_options(ctx, SSL_OP_NO_RX_CERTIFICATE_COMPRESSION);
#endif
    SSL_CTX_set_msg_callback(ctx, on_message);
    SSL_CTX_set_msg_callback_arg(ctx, NULL);
}

static bool is_address(const char *host)
{
    ASN1_OCTET_STRING *ip = a2i_IPADDRESS(host);
    ASN1_OCTET_STRING_free(ip);
    return ip != NULL;
}

bool wf_chain_expect_host(SSL *ssl, const char *host, bool must_match)
{
    if (is_address(host))
        return !must_match || X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(ssl), host) == 1;
    return SSL_set_tlsext_host_name(ssl, host) == 1 &&
           (!must_match || SSL_set1_host(ssl, host) == 1);
}
