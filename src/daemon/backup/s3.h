// SPDX-License-Identifier: Apache-2.0
// A client for the objects below one prefix of an S3 bucket. Calls block; one thread at a time.
//
// Names are relative to the prefix and must need no percent-encoding. An error has the server's code and
// message. It is PERMISSION_DENIED for HTTP 401 and 403, NOT_FOUND for 404, and UNAVAILABLE or
// DEADLINE_EXCEEDED during an outage.
#ifndef WF_DAEMON_S3_H
#define WF_DAEMON_S3_H

#include <glib.h>
#include <stdbool.h>
#include <stdio.h>

#include "base/result.h"
#include "cluster/port/settings.h"

struct wf_s3;

// Each callback may be NULL.
struct wf_s3_hooks {
    bool (*cancelled)(
        void *ctx); // asked at least once a second; true fails the call with CANCELLED
    void (*between_parts)(void *ctx); // during a multipart upload; it may use the client
    void *ctx;
};

// Uses the s3_* settings, of which s3_url is required, and for missing ones the AWS_* environment variables.
// Sends no request. hooks may be NULL.
int wf_s3_open(struct wf_s3 **out, const struct wf_settings *settings,
               const struct wf_s3_hooks *hooks, struct wf_err *err);
void wf_s3_close(struct wf_s3 *s3); // s3 may be NULL

// Returns the HTTP URL of the prefix, which identifies the target.
const char *wf_s3_address(const struct wf_s3 *s3);

// Stores the content of an open file. Needs only the permission s3:PutObject.
int wf_s3_put(struct wf_s3 *s3, const char *name, int fd, struct wf_err *err);
int wf_s3_put_empty(struct wf_s3 *s3, const char *name, struct wf_err *err);
// Writes an object to out, which must be an empty file.
int wf_s3_get(struct wf_s3 *s3, const char *name, FILE *out, struct wf_err *err);
// Deleting a missing object succeeds.
int wf_s3_delete(struct wf_s3 *s3, const char *name, struct wf_err *err);
// Calls visit with each name directly below the prefix that sorts after start_after, which may be "".
// Only one page is in memory at a time. Returns RESOURCE_EXHAUSTED after two million names.
int wf_s3_list(struct wf_s3 *s3, const char *start_after,
               void (*visit)(void *ctx, const char *name), void *ctx, struct wf_err *err);
// The same without the objects whose size is 0.
int wf_s3_list_nonempty(struct wf_s3 *s3, const char *start_after,
                        void (*visit)(void *ctx, const char *name), void *ctx, struct wf_err *err);

#endif
