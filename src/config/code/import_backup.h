// SPDX-License-Identifier: Apache-2.0
// Makes the result of wf_import() the backup of the pager that it came from. One thread.
#ifndef WF_CODE_IMPORT_BACKUP_H
#define WF_CODE_IMPORT_BACKUP_H

#include "config/code/setup.h"

// Takes the services out of shadow mode, and adds a primary pager for them. Disabled services stay in
// shadow mode. INVALID_ARGUMENT if Watchfire cannot back up that pager.
int wf_import_backup(struct wf_setup *s, const char *pager, struct wf_err *err);

// Lists the requests that set the first imported key of each service of a primary pager, in the setup's
// arena, and returns their number. only NULL: of all primary pagers in the setup.
size_t wf_import_backup_keys(struct wf_setup *s, const Wf__PrimaryPager *only,
                             Wf__SetPrimaryPagerSecretRequest ***out);

#endif
