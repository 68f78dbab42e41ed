// SPDX-License-Identifier: Apache-2.0
// Finds the public CA behind a console's address, so that the CLI can call the API there. Blocks.
#ifndef WF_CLI_PUBLIC_ROOT_H
#define WF_CLI_PUBLIC_ROOT_H

// Connects to HOST:PORT, and returns the root of its certificate as PEM. Returns NULL unless the
// system's CAs verify that certificate for HOST. Free the result with g_free().
char *wf_cli_public_root(const char *endpoint);

#endif
