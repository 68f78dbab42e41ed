// SPDX-License-Identifier: Apache-2.0
// The whole status site at one moment, as files in memory. One thread makes an edition; after
// wf_edition_close() it never changes, and any thread may read it.
#ifndef WF_SITE_EDITION_H
#define WF_SITE_EDITION_H

#include <pthread.h>
#include <stdatomic.h>

#include "base/arena.h"
#include "base/buf.h"

struct wf_site_file {
    const char *path; // "/incidents/7"
    const char *type;
    struct wf_bytes body;
    char etag[20]; // with its quotes
    bool gone;     // not served; it overwrites a former page in a mirror that never deletes files
};

struct wf_edition {
    atomic_uint refs;
    const char *host;   // without a port
    const char *policy; // for its content
    bool failed;        // a file did not fit
    bool incomplete;    // it lacks posts from the spool, and is not served. Set before it is shared
    size_t n, room;
    struct wf_site_file *files; // by path
    struct wf_arena arena;
};

// Returns an edition with one reference and room for so many files; NULL: out of memory.
struct wf_edition *wf_edition_new(size_t room);
// Copies path and body, and empties the body. type must be a constant.
void wf_edition_add(struct wf_edition *e, const char *path, const char *type, struct wf_buf *body);
void wf_edition_close(struct wf_edition *e);

// Returns the file at that path, or NULL.
const struct wf_site_file *wf_edition_find(const struct wf_edition *e, const char *path);
// True if a request's authority, with or without a port, is the site's.
bool wf_edition_is_for(const struct wf_edition *e, const char *authority);

struct wf_edition *wf_edition_ref(struct wf_edition *e);
void wf_edition_unref(struct wf_edition *e); // does nothing for NULL

// Where a node keeps its newest edition. The owner makes it with zeros. Any thread.
struct wf_stand {
    pthread_mutex_t lock;
    struct wf_edition *edition;
};

// Takes the caller's reference. NULL: the site is off.
void wf_stand_put(struct wf_stand *s, struct wf_edition *e);
// Returns a new reference, or NULL.
struct wf_edition *wf_stand_take(struct wf_stand *s);
// True if the site is on, and authority is its hostname. s may be NULL.
bool wf_stand_serves(struct wf_stand *s, const char *authority);

#endif
