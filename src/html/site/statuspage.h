// SPDX-License-Identifier: Apache-2.0
// The site in the JSON of Statuspage's public API, version 2, which aggregators and widgets read. A
// group is a component. Pure, any thread.
#ifndef WF_SITE_STATUSPAGE_H
#define WF_SITE_STATUSPAGE_H

#include "html/site/edition.h"
#include "html/site/pen.h"

enum { WF_STATUSPAGE_FILES = 8 };

// Adds the files below /api/v2/.
void wf_statuspage_add(const struct wf_pen *p, struct wf_edition *e);

#endif
