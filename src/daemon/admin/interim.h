// SPDX-License-Identifier: Apache-2.0
// Lets a node start although its certificate has expired, or is not valid yet, by its own clock. That
// clock may be wrong, and the node may have been revoked while it was off. So the node's files stay as
// they are, and it runs with an interim certificate (cluster/pki/pki.h) until the renewer has a quorum.
// Main thread; blocks.
#ifndef WF_DAEMON_INTERIM_H
#define WF_DAEMON_INTERIM_H

#include "daemon/runtime/config.h"

// Call before loading the credentials, while the data directory is closed. Signs the interim
// certificate, or asks a member that holds the CA key. Fails with the reason TLS, and says what to do,
// only if the certificate has expired and nobody has signed.
int wf_interim_prepare(const struct wf_config *config, struct wf_err *err);

#endif
