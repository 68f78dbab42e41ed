// SPDX-License-Identifier: Apache-2.0
// The descriptions of the API's methods, messages and fields, as every reference shows them. Pure,
// any thread.
#ifndef WF_RPC_DESCRIPTIONS_H
#define WF_RPC_DESCRIPTIONS_H

#include "net/rpc/schema.h"

// A method that the CLI calls.
struct wf_cli_method {
    const char *group, *service, *name; // "Alerts", "AlertService", "GetAlert"
    const char *summary;                // "": no command describes the method as a whole
};
extern const struct wf_cli_method wf_cli_methods[]; // in the help's order; ends with an empty row

// Like wf_schema_comments(), but with the CLI's words where it has any. A method has its command's
// summary. A field has its flag's help, followed by its comment, which has the limits and defaults.
json_t *wf_schema_descriptions(const struct wf_schema *s);

#endif
