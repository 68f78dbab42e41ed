// SPDX-License-Identifier: Apache-2.0
// GET /openapi.json. The document describes the binary and holds no cluster data, so it needs no login.
#ifndef WF_API_OPENAPI_H
#define WF_API_OPENAPI_H

#include "net/http/routes.h"

void wf_on_openapi(void *ctx, struct wf_request *r, const char *const *parts);
// GET /docs/api and /docs/api/NAME: the same document as web pages.
void wf_on_api_reference(void *ctx, struct wf_request *r, const char *const *parts);

#endif
