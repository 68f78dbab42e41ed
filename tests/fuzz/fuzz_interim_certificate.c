// SPDX-License-Identifier: Apache-2.0
// The certificate that a server sends to /cluster/renewal/interim, read and signed as that route does.
// links: wf_pki wf_tls
#include <glib.h>

#include "base/assert.h"
#include "cluster/pki/pem.h"
#include "cluster/pki/pki.h"
#include "net/tls/chain.h"
#include "net/tls/session.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const wf_unix_ms now = 1798178400000;
    static struct wf_pki_pair ca;
    struct wf_identity before, after;
    struct wf_err err;
    if (!ca.cert) {
        int rc = wf_pki_make_ca("fuzz", 3650, &ca, &err);
        WF_ASSERT(rc == WF_OK);
    }
    char *pem = g_strndup(size > 0 ? (const char *)data : "", size);
    X509 *cert = wf_chain_pem_is_usual(pem) ? wf_pem_cert(pem) : NULL;
    if (cert && wf_certificate_identity(cert, &before, NULL) == WF_OK) {
        (void)wf_pki_has_expired(cert, now);
        (void)wf_pki_is_early(cert, now);
        (void)wf_pki_has_issued(ca.cert, cert);
        const struct wf_pki_terms terms = wf_pki_interim_terms(cert, now);
        // A revocation of the certificate must also cover the interim one.
        if (wf_pki_resign(&ca, cert, &terms, &err) == WF_OK &&
            wf_certificate_identity(cert, &after, NULL) == WF_OK)
            WF_ASSERT(g_str_equal(before.name, after.name) &&
                      g_str_equal(before.serial, after.serial));
    }
    X509_free(cert);
    g_free(pem);
    return 0;
}
