// SPDX-License-Identifier: Apache-2.0
#include "daemon/runtime/credentials.h"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>
#include <stdio.h>
#include <string.h>

#include "cluster/pki/pem.h"
#include "cluster/port/settings.h"
#include "net/tls/managed.h"
#include "net/tls/revoked.h"

const char *wf_credentials_interim_path(const struct wf_config *config, char out[PATH_MAX])
{
    snprintf(out, PATH_MAX, "%s/interim.pem", config->data_dir);
    return out;
}

const char *wf_credentials_interim(const struct wf_config *config, char out[PATH_MAX])
{
    X509 *interim = wf_pem_load_cert(wf_credentials_interim_path(config, out));
    X509 *own = interim ? wf_pem_load_cert(config->tls.cert) : NULL;
    bool in_use =
        own && ASN1_INTEGER_cmp(X509_get0_serialNumber(own), X509_get0_serialNumber(interim)) == 0;
    X509_free(interim);
    X509_free(own);
    return in_use ? out : NULL;
}

int wf_credentials_load(const struct wf_config *config, struct wf_revoked *revoked,
                        struct wf_tls **out, struct wf_err *err)
{
    char interim[PATH_MAX];
    const char *cert = wf_credentials_interim(config, interim) ? interim : config->tls.cert;
    struct wf_tls_options o = {config->tls.ca, cert, config->tls.key, config->cluster.name,
                               revoked};
    struct wf_tls *t = NULL;
    int rc = wf_tls_load(&t, &o, err);
    if (rc != WF_OK) {
        snprintf(err->reason, sizeof err->reason, "%s", wf_reason_name(WF_WHY_TLS));
        return rc;
    }
    const struct wf_identity *id = wf_tls_identity(t);
    if (id->kind != WF_ID_NODE || strcmp(id->name, config->node.name) != 0) {
        char uri[200];
        wf_identity_format(id, uri);
        rc = wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_TLS,
                            "%s is the certificate of %s, not of server %s of cluster %s",
                            config->tls.cert, uri, config->node.name, config->cluster.name);
        wf_tls_unref(t);
        return rc;
    }
    *out = t;
    return WF_OK;
}

static int new_list(const struct wf_config *config, struct wf_revoked **revoked, struct wf_err *err)
{
    *revoked = wf_revoked_new();
    if (!*revoked)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    wf_revoked_refuse_nodes(*revoked, config->refuse_nodes, config->refuse_nodes_count);
    return WF_OK;
}

int wf_credentials_load_offline(const struct wf_config *config, struct wf_revoked **revoked,
                                struct wf_tls **out, struct wf_err *err)
{
    int rc = new_list(config, revoked, err);
    return rc == WF_OK ? wf_credentials_load(config, *revoked, out, err) : rc;
}

int wf_credentials_load_anonymous(const struct wf_config *config, struct wf_revoked **revoked,
                                  struct wf_tls **out, struct wf_err *err)
{
    int rc = new_list(config, revoked, err);
    const struct wf_tls_options o = {
        .ca_file = config->tls.ca, .cluster = config->cluster.name, .revoked = *revoked};
    return rc == WF_OK ? wf_tls_load(out, &o, err) : rc;
}

int wf_credentials_load_all(const struct wf_config *config, struct wf_revoked *revoked,
                            struct wf_tls **out, struct wf_err *err)
{
    const struct wf_config_public *p = config->public;
    int rc = wf_credentials_load(config, revoked, out, err);
    const char *name = wf_settings_now()->public_name;
    bool files = p && p->cert;
    if (rc != WF_OK || (files && !name))
        return rc;
    rc = files ? wf_tls_add_public(*out, name, p->cert, p->key, err)
               : wf_tls_add_managed(*out, config->advertise, err);
    if (rc != WF_OK) {
        snprintf(err->reason, sizeof err->reason, "%s", wf_reason_name(WF_WHY_TLS));
        wf_tls_unref(*out);
        *out = NULL;
    }
    return rc;
}

unsigned wf_credentials_count_cas(const struct wf_config *config)
{
    unsigned n = 0;
    BIO *file = BIO_new_file(config->tls.ca, "r");
    for (X509 *cert; file && (cert = PEM_read_bio_X509_AUX(file, NULL, NULL, NULL));
         X509_free(cert))
        n += (X509_get_extension_flags(cert) & EXFLAG_SS) != 0;
    BIO_free(file);
    ERR_clear_error();
    return n;
}
