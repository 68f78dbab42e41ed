// SPDX-License-Identifier: Apache-2.0
// Parses the XML replies of an S3 server: listings, multipart uploads and errors. Pure.
#ifndef WF_DAEMON_S3_REPLY_H
#define WF_DAEMON_S3_REPLY_H

#include <glib.h>
#include <stdbool.h>

#include "base/buf.h"

// A text is NULL if the reply lacks its element.
struct wf_s3_reply {
    char *root;           // the name of the root element, such as "ListBucketResult" or "Error"
    char *code, *message; // of an error; printable ASCII
    char *upload_id;
    char *next_token;  // continues a listing
    GPtrArray *keys;   // of a listing
    GHashTable *empty; // the set of those keys whose size is 0
    bool truncated;    // the listing has another page
};

// Returns false unless xml is well-formed, and within limits on nesting, the number of elements and the length of
// a tag or text. The caller frees the reply in either case.
bool wf_s3_reply_parse(struct wf_bytes xml, struct wf_s3_reply *out);
void wf_s3_reply_free(struct wf_s3_reply *reply);

#endif
