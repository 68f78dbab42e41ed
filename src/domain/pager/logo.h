// SPDX-License-Identifier: Apache-2.0
// The status page's logo, which is stored as a data URL. SVG is not accepted, because it can contain
// scripts and a mirror sends no content security policy. Pure functions, any thread.
#ifndef WF_PAGER_LOGO_H
#define WF_PAGER_LOGO_H

#include "base/arena.h"
#include "base/buf.h"

enum { WF_LOGO_MAX = 32 * 1024 }; // in base64, it fits in one command with the other settings

struct wf_logo_format {
    const char *type; // "image/png"
    const char *path; // "/logo.png"
};

// Return the format of an image's bytes, or the format that a data URL declares; or NULL.
const struct wf_logo_format *wf_logo_sniff(struct wf_bytes image);
const struct wf_logo_format *wf_logo_format(const char *url);

// Returns the image; empty if the URL is invalid, or the image is too large or has another format.
// The arena must not fail.
struct wf_bytes wf_logo_decode(struct wf_arena *a, const char *url);

#endif
