// SPDX-License-Identifier: Apache-2.0
// Keeps a server's files in step with the replicated CA. Each function may be repeated, and writes only
// what differs. One thread at a time.
#ifndef WF_DAEMON_CA_FILES_H
#define WF_DAEMON_CA_FILES_H

#include "api/services/authority.h"
#include "cluster/pki/cluster_file.h"

// Makes a file of CA certificates list the trusted CAs, the issuing CA first, and no retired CA. Other
// certificates stay. Sets *changed if it has written the file.
int wf_ca_files_bundle(const char *path, const struct wf_ca_state *s, bool *changed,
                       struct wf_err *err);
// Adds the retired CAs to DIR/ca/retired.pem.
int wf_ca_files_retired(const char *dir, const struct wf_ca_state *s, struct wf_err *err);
// Writes the issuing CA to DIR/ca, for `watchfire init --ca DIR`. A key of an unknown CA stays.
int wf_ca_files_export(const char *dir, const struct wf_ca_state *s, const struct wf_pki_pair *ca,
                       struct wf_err *err);

// A server, as the functions below need it.
struct wf_ca_server {
    const char *dir, *cluster, *address;
    struct wf_state_reader *reader;
    wf_unix_ms now;
};

// Creates DIR/admin for that user, unless the directory exists.
int wf_ca_files_create_admin(const struct wf_ca_server *server, const struct wf_ca_state *s,
                             const struct wf_pki_pair *ca, const char *user, struct wf_err *err);
// Renews DIR/admin/user.pem if it ends before due, is not valid yet, or is of an earlier CA. A revoked
// certificate stays.
int wf_ca_files_renew_admin(const struct wf_ca_server *server, const struct wf_ca_state *s,
                            const struct wf_pki_pair *ca, wf_unix_ms due, struct wf_err *err);

// For a restore onto a new machine; needs no running node. Writes ca.pem, node.pem, node.key, admin/
// and ca/retired.pem into server->dir, from the state and the encryption key. admin may be NULL for the
// cluster's usual user. Returns NOT_FOUND if the state has no CA key.
int wf_ca_files_restore(const struct wf_ca_server *server, const struct wf_pager_key *key,
                        const char *node, const char *admin, struct wf_err *err);

#endif
