// SPDX-License-Identifier: Apache-2.0
// The flags and environment variables of `watchfired serve`. Main thread.
#ifndef WF_DAEMON_SERVE_OPTIONS_H
#define WF_DAEMON_SERVE_OPTIONS_H

#include <glib.h>

#include "base/result.h"

struct wf_serve_options {
    char *dir; // absolute
    // NULL unless given. join is the token, or "@FILE" until the token is needed.
    char *listen, *advertise, *name, *region, *cluster, *admin, *join, *peers;
    char *domain, *public_url, *http_listen, *public_listen, *acme_directory, *acme_email, *acme_ca;
    char *ca_storage, *prefer_config, *revision;
    gboolean behind_proxy, existing, hide_secrets, check;
    char **set;
    char **overrides; // what the flags change in the configuration; see wf_config_load_with()
};

// argv starts at "serve". With --help, prints the flags and exits.
int wf_serve_options_parse(struct wf_serve_options *o, char **argv, struct wf_err *err);
void wf_serve_options_free(struct wf_serve_options *o);

// A print handler for GLib, which in the C locale would print the ellipsis in its usage line as "?".
void wf_serve_print_utf8(const char *text);

#endif
