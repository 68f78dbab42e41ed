// SPDX-License-Identifier: Apache-2.0
// Invites and admits new nodes, and renews this node's certificate. API worker threads.
#ifndef WF_API_ENROLLMENT_H
#define WF_API_ENROLLMENT_H

#include "base/buf.h"
#include "net/tls/tls.h"

struct wf_request;

// The parts of the node's configuration that this needs. It does not change while the node runs.
struct wf_enrollment {
    struct wf_tls_options files;
    const char *ca_dir;     // NULL: the node has no CA key in a file
    const char *backup_key; // "": none
    const char **settings;  // see JoinResponse
    size_t n_settings;
    void (*reload)(void); // makes the node load its certificate again
};

// POST /cluster/join. The join token is the only credential.
void wf_on_join(void *api, struct wf_request *r, const char *const *parts);

// PrepareRenewal and InstallCertificate for the node that holds the CA key, since nodes may not call
// the public API. Any member may ask: without that key, these requests change no certificate.
#define WF_RENEWAL_PREPARE_PATH "/cluster/renewal/prepare"
#define WF_RENEWAL_INSTALL_PATH "/cluster/renewal/install"
enum { WF_RENEWAL_REQUEST_MAX = 8192 };
void wf_on_renewal(void *api, struct wf_request *r, const char *const *parts);

// A member whose certificate has expired cannot authenticate. It sends that certificate here in an
// InstallCertificateRequest, and gets an interim certificate (cluster/pki/pki.h) in a PrepareRenewalResponse.
#define WF_RENEWAL_INTERIM_PATH "/cluster/renewal/interim"
void wf_on_interim(void *api, struct wf_request *r, const char *const *parts);

#define WF_TIME_UNKNOWN "no certificate is issued until a majority of the voters agrees on the time"

#endif
