// SPDX-License-Identifier: Apache-2.0
// The app package that an admin uploads to Microsoft Teams: a ZIP file of a manifest and two icons.
// Pure, any thread.
#ifndef WF_API_TEAMS_APP_PACKAGE_H
#define WF_API_TEAMS_APP_PACKAGE_H

#include "base/buf.h"

enum { WF_TEAMS_PACKAGE_MAX = 64 * 1024 };

// Writes the package for the bot with that client ID to an empty buffer. The app's description links to
// site_url, which may be NULL. Equal arguments give equal bytes. Returns false if memory runs out.
bool wf_teams_package(struct wf_buf *out, const char *client_id, const char *site_url);

#endif
