// SPDX-License-Identifier: Apache-2.0
// The provider's reference pages, for `--reference` and tests/lint/pages.sh.
#ifndef WF_TERRAFORM_REFERENCE_H
#define WF_TERRAFORM_REFERENCE_H

#include <stdbool.h>

// Prints the Markdown for "terraform", "terraform-resources" or "terraform-data-sources". Returns
// false for another page.
bool wf_tf_print_reference(const char *page);

#endif
