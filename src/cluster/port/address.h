// SPDX-License-Identifier: Apache-2.0
// The addresses that follow from a snapshot of the settings. Any thread.
#ifndef WF_PORT_ADDRESS_H
#define WF_PORT_ADDRESS_H

#include "cluster/port/settings.h"

// True if authority, with or without a port, names host. host may be NULL.
bool wf_authority_is(const char *authority, const char *host);

// True if the public listener serves the console and the API.
bool wf_public_has_console(const struct wf_settings *s);

// Returns the console's origin under the public hostname, which must be set. That is the public
// listener if it serves the console, and otherwise the port of api_address. Free it with g_free().
char *wf_public_console_origin(const struct wf_settings *s, const char *api_address);

// Returns the host of a status page's URL. Free it with g_free().
char *wf_status_page_host(const char *url);
// True if ACME orders a certificate of its own for a status page with that host.
bool wf_status_page_needs_acme(const struct wf_settings *s, const char *host);

#endif
