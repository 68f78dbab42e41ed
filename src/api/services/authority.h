// SPDX-License-Identifier: Apache-2.0
// Gives a node the CA key that it issues with: the replicated key, or else the key in tls.ca_dir.
// Any thread.
#ifndef WF_API_AUTHORITY_H
#define WF_API_AUTHORITY_H

#include <glib.h>

#include "delivery/notify/key.h"
#include "cluster/pki/pki.h"
#include "state/members/ca.h"

G_DEFINE_AUTOPTR_CLEANUP_FUNC(X509, X509_free)
G_DEFINE_AUTOPTR_CLEANUP_FUNC(EVP_PKEY, EVP_PKEY_free)

#define WF_SCOPED_PAIR(name)                                                                       \
    __attribute__((cleanup(wf_pki_pair_free))) struct wf_pki_pair name = {0}

// Loads ca, or the CA in ca_dir if ca is NULL. key and ca_dir may be NULL. Returns NOT_FOUND if the
// node has no such key. The key is read for each use, so it can be taken offline without a restart.
int wf_authority_load(const struct wf_ca *ca, const struct wf_pager_key *key, const char *ca_dir,
                      struct wf_pki_pair *out, struct wf_err *err);

// Describes a CA for the replicated state. Its key is sealed, unless ca->key is NULL. Returns NULL
// on failure. The arena must be one that cannot fail.
Wf__CaRecord *wf_authority_record(struct wf_arena *a, const struct wf_pki_pair *ca,
                                  const struct wf_pager_key *key, struct wf_err *err);

// Returns the trusted CA that has issued cert, or NULL.
const struct wf_ca *wf_authority_issuer(const struct wf_ca_state *s, X509 *cert);

// Appends an interim certificate (cluster/pki/pki.h) for a member's certificate, with its chain. Refuses if
// the state knows of a revocation or removal, or if cert is not of a trusted CA. Changes cert.
// reader is NULL if the node has no state.
int wf_authority_interim(struct wf_state_reader *reader, const struct wf_ca_state *s,
                         const struct wf_pki_pair *ca, X509 *cert, wf_unix_ms now,
                         struct wf_buf *out, struct wf_err *err);

#endif
