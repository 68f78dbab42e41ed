// SPDX-License-Identifier: Apache-2.0
// Recognises a client from before the latest release. The server would misread its requests, and it would misread the
// responses. An API worker's thread.
#ifndef WF_API_CORE_OLD_CLIENTS_H
#define WF_API_CORE_OLD_CLIENTS_H

#include "api/core/api.h"
#include "api/core/rule.h"

// A client of the cluster's own schema version is never too old, so an upgrade can be rolled back until the migration.
bool wf_client_is_too_old(const struct wf_api *api, struct wf_call *call);

// Returns CLIENT_TOO_OLD for such a client, unless the method is needed to send or answer alerts.
int wf_permit_client(const struct wf_api *api, struct wf_call *call, const struct wf_rule *rule,
                     struct wf_err *err);

#endif
