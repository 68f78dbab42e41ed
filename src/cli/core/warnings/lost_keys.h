// SPDX-License-Identifier: Apache-2.0
// Lists the integration keys that stop working when services are deleted. One thread.
#ifndef WF_CLI_LOST_KEYS_H
#define WF_CLI_LOST_KEYS_H

#include "cli/core/cli.h"
#include "watchfire/v1/service.pb-c.h"

// Prints one line for a key, with its last use.
void wf_cli_put_key_use(struct wf_cli *cli, FILE *out, const Wf__RoutingKey *key);

// Prints "Warning: " with the keys of these services, if they have any, followed by the advice. Prints nothing if the
// caller may not list keys.
void wf_cli_warn_of_lost_keys(struct wf_cli *cli, FILE *out, const char *const *services, size_t n,
                              const char *advice);

#endif
