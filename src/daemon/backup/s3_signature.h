// SPDX-License-Identifier: Apache-2.0
// AWS Signature Version 4 for S3. Pure function, any thread.
//
// libcurl can sign too, but 8.14 signs "%2B" in a query as "%20", and continuation tokens contain "+".
#ifndef WF_DAEMON_S3_SIGNATURE_H
#define WF_DAEMON_S3_SIGNATURE_H

#include <curl/curl.h>

struct wf_s3_credentials {
    char *id, *secret, *region;
};

// All parts are signed as they are given, so they must be canonical.
struct wf_s3_signed {
    const char *method, *path;
    const char *query; // sorted, percent-encoded in upper case, with "=" after every name
    const struct curl_slist *headers; // "name: value", sorted, with names in lower case
    const char *time, *body_hash;     // as in x-amz-date and x-amz-content-sha256
};

// Returns the value of the Authorization header, which the caller frees with g_free().
char *wf_s3_authorization(const struct wf_s3_credentials *c, const struct wf_s3_signed *r);

#endif
