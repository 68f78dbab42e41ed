// SPDX-License-Identifier: Apache-2.0
// The node's own certificate and key, and the CA that the node trusts.
#ifndef WF_DAEMON_CREDENTIALS_H
#define WF_DAEMON_CREDENTIALS_H

#include <limits.h>

#include "daemon/runtime/config.h"
#include "net/tls/tls.h"

// Load the files that the configuration names, and check that the certificate belongs to this node.
// revoked is as in wf_tls_options. A failure has the reason TLS. The caller unrefs *out.
int wf_credentials_load(const struct wf_config *config, struct wf_revoked *revoked,
                        struct wf_tls **out, struct wf_err *err);
// The same for a node that does not run, with a new list that has refuse_nodes. The caller frees
// *revoked after *out, also after a failure.
int wf_credentials_load_offline(const struct wf_config *config, struct wf_revoked **revoked,
                                struct wf_tls **out, struct wf_err *err);
// The same without the node's certificate, for a node that has only tls.ca.
int wf_credentials_load_anonymous(const struct wf_config *config, struct wf_revoked **revoked,
                                  struct wf_tls **out, struct wf_err *err);
// The same as the first, with the public certificate's files if the configuration names them, and
// otherwise with room for certificates from ACME.
int wf_credentials_load_all(const struct wf_config *config, struct wf_revoked *revoked,
                            struct wf_tls **out, struct wf_err *err);

// The file of the interim certificate (daemon/admin/interim.h). The functions above load it instead of
// tls.cert until that certificate is replaced. wf_credentials_interim() returns NULL if it is not in use.
const char *wf_credentials_interim_path(const struct wf_config *config, char out[PATH_MAX]);
const char *wf_credentials_interim(const struct wf_config *config, char out[PATH_MAX]);

// Returns the number of CAs in tls.ca. Intermediate ones do not count.
unsigned wf_credentials_count_cas(const struct wf_config *config);

#endif
