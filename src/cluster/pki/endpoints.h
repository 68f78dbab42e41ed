// SPDX-License-Identifier: Apache-2.0
// Keeps the endpoints in a client's config.yaml current. Only a line of this form is changed:
//
//   endpoints: ["fra.example.org:7411"] # updated automatically
//
// Its first entry stays, because it may be a loopback address or a load balancer. Any thread.
#ifndef WF_PKI_ENDPOINTS_H
#define WF_PKI_ENDPOINTS_H

#include "cluster/pki/cluster_file.h"

bool wf_endpoints_are_automatic(const char *path);
// Lists the members of cluster after the first entry. Writes the file only if that changes it.
int wf_endpoints_update(const char *path, const struct wf_cluster_file *cluster,
                        struct wf_err *err);
// Inserts a member in the order of names, unless the list is full.
void wf_endpoints_add(struct wf_cluster_file *cluster, const char *name, const char *region,
                      const char *address);

#endif
