// SPDX-License-Identifier: Apache-2.0
// Named contexts. Each context names a client configuration file, which stays where it is, so that
// renewed certificates and new endpoints keep working. The list is ~/.config/watchfire/contexts.yaml:
//
//   current: prod
//   contexts:
//     - {name: prod, config: /home/ada/acme/config.yaml}
//
// The CLI and the Terraform provider read it. Switching contexts does not redirect programs that use
// the library. One thread.
#ifndef WF_CODE_CONTEXTS_H
#define WF_CODE_CONTEXTS_H

#include <glib.h>

#include "base/buf.h"
#include "base/result.h"

// The built-in context: the configuration that applies without contexts.
#define WF_DEFAULT_CONTEXT "default"

struct wf_context {
    char *name, *config;
};

// Starts as {0}. It owns all its strings.
struct wf_contexts {
    char *current; // NULL: the default context
    struct wf_context *list;
    unsigned n;
    char *dir; // NULL if the user has no home directory
};

void wf_contexts_clear(struct wf_contexts *c);
#define WF_SCOPED_CONTEXTS(name)                                                                   \
    __attribute__((cleanup(wf_contexts_clear))) struct wf_contexts name = {0}

int wf_contexts_parse(struct wf_contexts *c, struct wf_bytes yaml, struct wf_err *err);
// A missing file is an empty list.
int wf_contexts_load(struct wf_contexts *c, char *(*getenv_fn)(const char *), struct wf_err *err);
int wf_contexts_save(const struct wf_contexts *c, struct wf_err *err);

// Returns NULL and fills err, which may be NULL, if there is no such context.
struct wf_context *wf_contexts_find(const struct wf_contexts *c, const char *name,
                                    struct wf_err *err);
// Fails if the name is invalid, reserved or taken.
int wf_contexts_check_name(const struct wf_contexts *c, const char *name, struct wf_err *err);
// Returns the absolute path of a context's file. The caller g_free()s it.
char *wf_contexts_file(const struct wf_contexts *c, const struct wf_context *context);

// Chooses the configuration file by the given file or context name, which may be NULL, else by the
// environment, else by the current context. *path is NULL if the default applies. The caller g_free()s it.
int wf_contexts_choose(const char *file, const char *name, bool use_current,
                       char *(*getenv_fn)(const char *), char **path, struct wf_err *err);

#endif
