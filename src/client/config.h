// SPDX-License-Identifier: Apache-2.0
// The client's configuration: where the cluster is and who the caller is. The environment takes
// precedence over the configuration file. The caller owns the struct; one thread.
//
// The file is ~/.config/watchfire/config.yaml (under XDG_CONFIG_HOME if set), or the file that
// WATCHFIRE_CONFIG names. Paths in the file are relative to its directory:
//
//   endpoints: ["127.0.0.1:7411", "127.0.0.1:7412"]
//   ca: ca.pem
//   cert: user.pem
//   key: user.key
//   token: wf_...          # or @FILE
//   timeout: 30s           # for the command line
#ifndef WF_CLIENT_CONFIG_H
#define WF_CLIENT_CONFIG_H

#include <stdbool.h>

#include "base/result.h"

struct wf_client_config {
    char **endpoints;
    unsigned n_endpoints;
    char *ca, *cert, *key, *token, *timeout;
    unsigned timeout_ms; // set by the command line, which alone parses timeout
    char *path;          // the file that was read, or NULL
};

// Fill in the members of *c that are not set yet, from the environment and then from the file
// (NULL: the default file). getenv_fn is getenv(3), except in tests. Returns INVALID_ARGUMENT with
// a message that names the file or the variable. A missing file is an error only if the caller or
// WATCHFIRE_CONFIG named it. *c must be all 0 at first; the caller frees it with
// wf_client_config_free(), also after an error.
int wf_client_config_find(struct wf_client_config *c, const char *file,
                          char *(*getenv_fn)(const char *), struct wf_err *err);
void wf_client_config_free(struct wf_client_config *c);

// The directory of the packaged systemd unit. Without WATCHFIRED_DIR, its admin is the last resort.
#define WF_SYSTEM_SERVER_DIR "/var/lib/watchfire"

// Returns the directory that `watchfired serve` uses without --dir, or NULL if out of memory. Its
// admin/config.yaml applies when the user has no configuration. The caller frees the result.
char *wf_client_server_dir(char *(*getenv_fn)(const char *));

// Add the endpoints in a text such as "a:1,b:2". NULL adds nothing. Returns false if out of memory.
bool wf_client_config_endpoints(struct wf_client_config *c, const char *text);

// Returns INVALID_ARGUMENT if the endpoint is not HOST:PORT.
int wf_client_endpoint_check(const char *endpoint, struct wf_err *err);

// What flags, the environment or a file say. NULL and "" say nothing.
struct wf_client_source {
    const char *ca, *cert, *key, *token, *timeout;
    const char *file; // that says it, or NULL; relative paths start at its folder
};

// Copies what c does not have yet. Returns false if memory runs out.
bool wf_client_config_fill(struct wf_client_config *c, const struct wf_client_source *from);

#endif
