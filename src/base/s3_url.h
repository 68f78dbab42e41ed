// SPDX-License-Identifier: Apache-2.0
// Checks the settings that name an S3 bucket. Pure; any thread.
#ifndef WF_BASE_S3_URL_H
#define WF_BASE_S3_URL_H

#include <stdbool.h>

#define WF_S3_SCHEME "s3://"

// True if text begins with s3://. text may be NULL.
bool wf_s3_is_url(const char *text);

// True for a relative path that a request can use without encoding, including "".
bool wf_s3_is_path(const char *path);

// Each returns NULL for a valid value, or the end of a sentence that begins with the value.
const char *wf_s3_url_problem(const char *url);
const char *wf_s3_region_problem(const char *region);

#endif
