// SPDX-License-Identifier: Apache-2.0
// The directory that `watchfire init` makes and changes:
//
//   DIR/cluster.yaml               name, id and nodes, for later changes
//   DIR/ca/ca.pem, ca.key          the key stays on the machine where init runs. The first
//                                  certificate is the CA's; the one of an earlier CA may follow
//   DIR/ca/retired.pem             the certificates of earlier CAs, for old backups only
//   DIR/pager.key                  the pager's key (delivery/notify/key.h); it outlasts a change of the CA
//   DIR/nodes/NAME/                watchfired.yaml, ca.pem, node.pem, node.key, pager.key: copy it
//                                  to the node
//   DIR/users/NAME/                config.yaml, ca.pem, user.pem, user.key: give it to the person
//   DIR/services/NAME/             the same, for a program
//
// Paths inside the files are relative, so that the directory works at any place.
//
// One thread.
#ifndef WF_PKI_CLUSTER_DIR_H
#define WF_PKI_CLUSTER_DIR_H

#include "cluster/pki/cluster_file.h"
#include "cluster/pki/pki.h"

struct wf_cluster_dir {
    const char *path;
    struct wf_cluster_file cluster; // cluster.yaml; the caller changes it, and saves it
    const struct wf_cluster_file
        *joined; // the members that a new node asks; NULL: those of cluster
    struct wf_pki_pair ca;
    struct wf_buf believed;    // ca.pem: all CAs that are trusted
    int days;                  // validity of new certificates
    const char *const *admins; // of a new cluster, ending with NULL; NULL: an earlier cluster
    bool first_server;         // issue with wf_pki_issue_initial()
    bool force;                // overwrite existing files
    bool issued;               // at least one certificate was issued
    wf_unix_ms cut_at;         // one ends then, with the CA, and before its days are over; 0: none
    struct wf_err *err;        // why a function below failed
};

void wf_cluster_dir_init(struct wf_cluster_dir *d, const char *path, int days, struct wf_err *err);
void wf_cluster_dir_free(struct wf_cluster_dir *d);

// Start a new cluster with the name in d->cluster: make its id, its CA and the pager's key. like may be NULL,
// or the folder of a node's configuration: then the id, the pager's key and any backup key are that node's.
int wf_cluster_dir_begin(struct wf_cluster_dir *d, const char *like);
// Load a cluster that was made before.
int wf_cluster_dir_load(struct wf_cluster_dir *d);
// Write cluster.yaml.
int wf_cluster_dir_save(struct wf_cluster_dir *d, bool force);

// Make the directory of a node, or of a user or service. The new node gets the settings that
// people have made here in the watchfired.yaml of the node named like. NULL: none are copied.
int wf_cluster_dir_node(struct wf_cluster_dir *d, const struct wf_cluster_member *m,
                        const char *like);
int wf_cluster_dir_caller(struct wf_cluster_dir *d, enum wf_identity_kind kind, const char *name);
// Writes a new key, its certificate and ca.pem into the subdirectory, which may be "".
int wf_cluster_dir_identity(struct wf_cluster_dir *d, const char *sub, enum wf_identity_kind kind,
                            const char *name, const char *host);
// True if the node has a watchfired.yaml here.
bool wf_cluster_dir_has(const struct wf_cluster_dir *d, const char *node);
// Append a line "      FILE (SECTION.KEY)" for each file that the node's settings name and that its
// directory lacks.
void wf_cluster_dir_lacks(const struct wf_cluster_dir *d, const char *node, struct wf_buf *out);
// Issue a new certificate for a node.
int wf_cluster_dir_renew(struct wf_cluster_dir *d, const struct wf_cluster_member *m);

// Change to a new CA. The old CA stays trusted, after the new one, in every ca.pem here.
int wf_cluster_dir_change_ca(struct wf_cluster_dir *d);
// Take all CAs but the current one out of every ca.pem here, and destroy the old key. Refuses while
// a member has a certificate of another CA. Appends a line "      users/NAME" to behind for each
// user or service that has one. May be repeated.
int wf_cluster_dir_drop_old_ca(struct wf_cluster_dir *d, struct wf_buf *behind);

#endif
