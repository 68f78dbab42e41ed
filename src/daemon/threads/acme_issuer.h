// SPDX-License-Identifier: Apache-2.0
// Chooses AcmeRecord.issuer, under which a node looks for its certificate.
#ifndef WF_DAEMON_ACME_ISSUER_H
#define WF_DAEMON_ACME_ISSUER_H

#include "delivery/notify/key.h"
#include "state/state.h"

// Returns the directory and the fingerprint of the cluster's first key, which no rotation changes. If
// pager.key was replaced by hand, returns the fingerprint of the earlier key that has a certificate.
// Free the result with g_free().
char *wf_acme_issuer(struct wf_state_reader *r, const char *directory,
                     const struct wf_pager_key *keyring);

#endif
