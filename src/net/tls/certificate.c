// SPDX-License-Identifier: Apache-2.0
// Reads dates and the identity from a certificate.
#include <openssl/x509v3.h>
#include <string.h>
#include <time.h>

#include "net/tls/revoked.h"
#include "net/tls/session.h"

wf_unix_ms wf_certificate_time(const ASN1_TIME *t)
{
    struct tm tm;
    return ASN1_TIME_to_tm(t, &tm) == 1 ? (wf_unix_ms)timegm(&tm) * 1000 : 0;
}

int wf_certificate_identity(X509 *cert, struct wf_identity *out, struct wf_err *err)
{
    GENERAL_NAMES *names = X509_get_ext_d2i(cert, NID_subject_alt_name, NULL, NULL);
    int found = 0;
    for (int i = 0; names && i < sk_GENERAL_NAME_num(names); i++) {
        const GENERAL_NAME *name = sk_GENERAL_NAME_value(names, i);
        if (name->type != GEN_URI)
            continue;
        const ASN1_IA5STRING *uri = name->d.uniformResourceIdentifier;
        const char *text = (const char *)ASN1_STRING_get0_data(uri);
        // With a NUL inside, we would read another name than the CA did.
        if (strlen(text) == (size_t)ASN1_STRING_length(uri) &&
            wf_identity_parse(text, out, NULL) == WF_OK)
            found++;
    }
    GENERAL_NAMES_free(names);
    if (found == 1) {
        wf_certificate_serial(cert, out->serial);
        out->begins = wf_certificate_time(X509_get0_notBefore(cert));
        out->ends = wf_certificate_time(X509_get0_notAfter(cert));
        return WF_OK;
    }
    *out = (struct wf_identity){0};
    return wf_fail(err, WF_NOT_FOUND, "the certificate names %s", found ? "several" : "nobody");
}
