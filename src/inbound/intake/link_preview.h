// SPDX-License-Identifier: Apache-2.0
// Recognises the request with which a chat previews a pasted link. Pure function, any thread.
#ifndef WF_INTAKE_LINK_PREVIEW_H
#define WF_INTAKE_LINK_PREVIEW_H

#include <stdbool.h>

// user_agent may be NULL.
bool wf_is_link_preview(const char *method, const char *user_agent);

#endif
