// SPDX-License-Identifier: Apache-2.0
// The console's files, which are part of the program (src/web). They hold nothing of the cluster, so
// anybody may have them.
#ifndef WF_API_CONSOLE_H
#define WF_API_CONSOLE_H

#include <stdbool.h>
#include <stddef.h>

struct wf_request;

struct wf_console_file {
    // "/index.html", "/worker.js", "/assets/" and a name with a hash of the content, or "/docs/..."
    const char *path;
    const char *type;
    const char *etag;
    const char *plain; // NULL for the manual, which is large and is stored only compressed
    size_t plain_len;
    const char *packed; // Brotli; without plain, gzip, which browsers also accept over plain HTTP
    size_t packed_len;
};

// The first two are index.html and worker.js, and the last has no path. src/web/embed.js writes it.
extern const struct wf_console_file wf_console_files[];

// True if the request is a browser's for a page.
bool wf_console_wanted(const struct wf_request *r);

// Functions of routes: the page of any screen, the service worker, and the file that the path's star names.
void wf_console_page(void *ctx, struct wf_request *r, const char *const *parts);
void wf_console_worker(void *ctx, struct wf_request *r, const char *const *parts);
void wf_console_asset(void *ctx, struct wf_request *r, const char *const *parts);
// Serves the manual (src/web/manual) at /docs/FILE and /docs/FOLDER/FILE. /docs leads to its index.
void wf_console_manual(void *ctx, struct wf_request *r, const char *const *parts);

#endif
