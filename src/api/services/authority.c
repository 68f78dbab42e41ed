// SPDX-License-Identifier: Apache-2.0
#include "api/services/authority.h"

#include <string.h>

#include "cluster/pki/pem.h"
#include "proto/arena.h"
#include "net/tls/keypair.h"
#include "net/tls/session.h"

int wf_authority_load(const struct wf_ca *ca, const struct wf_pager_key *key, const char *ca_dir,
                      struct wf_pki_pair *out, struct wf_err *err)
{
    char pem[WF_SECRET_MAX + 1];
    if (!ca)
        return ca_dir ? wf_pem_load_private_ca(ca_dir, out, err)
                      : wf_fail(err, WF_NOT_FOUND, "tls.ca_dir is not set");
    if (ca->sealed_key.len == 0)
        return wf_fail(
            err, WF_NOT_FOUND,
            "the key of the old CA is lost: finish the rotation with `watchfire ca drop`");
    if (wf_pager_key_unseal(key, WF_CA_KEY_LABEL, ca->sealed_key, pem, err) != WF_OK)
        return wf_fail(err, WF_FAILED_PRECONDITION,
                       "the server's encryption key does not decrypt the CA key: give it the "
                       "cluster's pager.key");
    *out = (struct wf_pki_pair){wf_keypair_parse_key(pem), wf_pem_cert(ca->shown->certificate)};
    OPENSSL_cleanse(pem, sizeof pem);
    if (out->key && out->cert && X509_check_private_key(out->cert, out->key) == 1)
        return WF_OK;
    wf_pki_pair_free(out);
    return wf_fail(err, WF_DATA_LOSS, "the replicated CA key does not match its certificate");
}

static int seal(struct wf_arena *a, EVP_PKEY *secret, const struct wf_pager_key *key,
                ProtobufCBinaryData *out, struct wf_err *err)
{
    WF_SCOPED_BUF(pem, WF_SECRET_MAX);
    if (!key)
        return wf_fail(err, WF_FAILED_PRECONDITION,
                       "the server has no encryption key for the CA key: set pager.key_file");
    int rc = wf_pki_key_pem(secret, &pem, err);
    if (rc != WF_OK)
        return rc;
    out->data = wf_arena_alloc(a, WF_SEALED_SECRET_MAX);
    out->len = wf_pager_key_seal(key, WF_CA_KEY_LABEL, wf_buf_text(&pem), out->data);
    OPENSSL_cleanse(pem.data, pem.len);
    return out->len > 0 ? WF_OK : wf_fail(err, WF_INTERNAL, "cannot encrypt the CA key");
}

Wf__CaRecord *wf_authority_record(struct wf_arena *a, const struct wf_pki_pair *ca,
                                  const struct wf_pager_key *key, struct wf_err *err)
{
    Wf__CaRecord *record = wf_arena_message(a, &wf__ca_record__descriptor);
    uint8_t hash[EVP_MAX_MD_SIZE];
    char hex[WF_HASH_HEX_SIZE];
    WF_SCOPED_BUF(pem, WF_PEM_MAX);
    if (wf_pki_cert_pem(ca->cert, &pem, err) != WF_OK ||
        (ca->key && seal(a, ca->key, key, &record->sealed_key, err) != WF_OK))
        return NULL;
    if (X509_digest(ca->cert, EVP_sha256(), hash, NULL) != 1) {
        wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
        return NULL;
    }
    record->certificate = wf_arena_text(a, wf_buf_text(&pem));
    record->fingerprint = wf_arena_text(a, wf_hex(hash, WF_HASH_SIZE, hex));
    record->expires_ms = wf_certificate_time(X509_get0_notAfter(ca->cert));
    return record;
}

const struct wf_ca *wf_authority_issuer(const struct wf_ca_state *s, X509 *cert)
{
    const struct wf_ca *const trusted[] = {s->newest, s->old};
    for (size_t i = 0; i < G_N_ELEMENTS(trusted) && trusted[i]; i++) {
        g_autoptr(X509) ca = wf_pem_cert(trusted[i]->shown->certificate);
        if (wf_pki_has_issued(ca, cert))
            return trusted[i];
    }
    return NULL;
}

int wf_authority_interim(struct wf_state_reader *reader, const struct wf_ca_state *s,
                         const struct wf_pki_pair *ca, X509 *cert, wf_unix_ms now,
                         struct wf_buf *out, struct wf_err *err)
{
    const struct wf_pki_terms terms = wf_pki_interim_terms(cert, now);
    struct wf_identity id;
    if (wf_certificate_identity(cert, &id, NULL) != WF_OK || id.kind != WF_ID_NODE ||
        (!wf_pki_has_issued(ca->cert, cert) && !wf_authority_issuer(s, cert)))
        return wf_fail(err, WF_FAILED_PRECONDITION, "the certificate was issued by another CA");
    if (reader && wf_state_read_shut_out_at(reader, id.name, id.serial, terms.start) != 0)
        return wf_fail(err, WF_PERMISSION_DENIED, "server %s was revoked or removed", id.name);
    int rc = wf_pki_resign(ca, cert, &terms, err);
    if (rc == WF_OK)
        rc = wf_pki_cert_pem(cert, out, err);
    wf_buf_puts(out, s->chain);
    return rc;
}
