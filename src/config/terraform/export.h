// SPDX-License-Identifier: Apache-2.0
// Writes a cluster's configuration as HCL, with an import block for each resource. Any thread.
#ifndef WF_TERRAFORM_EXPORT_H
#define WF_TERRAFORM_EXPORT_H

#include "config/terraform/catalog.h"

// Exports the sections of cluster that are marked as given, and the keys. Names of other resources
// become references, from which Terraform derives the order of changes.
void wf_tf_export(const struct wf_tf_catalog *c, const struct wf_setup *cluster,
                  const Wf__ListRoutingKeysResponse *keys, GString *resources, GString *imports);

#endif
