// SPDX-License-Identifier: Apache-2.0
// Describes the public API's JSON form as an OpenAPI 3.0 document. The API reference and the MCP
// tools' schemas are derived from it. Any thread.
#ifndef WF_RPC_OPENAPI_H
#define WF_RPC_OPENAPI_H

#include <jansson.h>
#include <stdbool.h>

// Returns the document of the embedded schema, or NULL if out of memory. Slow: cache what you derive.
// OpenAPI cannot describe the framing of streams. With streams, they are listed as if they were
// unary, and marked "x-stream".
json_t *wf_openapi_document(bool streams);

// Returns the name of the component to which a schema refers, or NULL.
const char *wf_openapi_type_name(const json_t *schema);
// Returns that component, or else the schema itself. Borrowed.
json_t *wf_openapi_resolve(const json_t *document, json_t *schema);
bool wf_openapi_requires(const json_t *object_schema, const char *property);

// Returns the value below a chain of keys, borrowed, or NULL.
#define WF_JSON_AT(value, ...) wf_json_at(value, (const char *const[]){__VA_ARGS__, NULL})
json_t *wf_json_at(const json_t *value, const char *const *keys);
// Returns the string with that key, or "".
const char *wf_json_text_at(const json_t *object, const char *key);

#endif
