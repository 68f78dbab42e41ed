// SPDX-License-Identifier: Apache-2.0
// The JSON Schema (draft 7) of the files of `watchfire apply`, derived from the descriptors. It has
// the spellings that export writes; the reader accepts more, such as "weekly" for "week". One thread.
#ifndef WF_CODE_JSON_SCHEMA_H
#define WF_CODE_JSON_SCHEMA_H

#include <jansson.h>

#include "net/rpc/schema.h"

// Returns a new reference.
json_t *wf_setup_json_schema(const struct wf_schema *schema);

#endif
