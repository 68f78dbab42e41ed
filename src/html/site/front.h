// SPDX-License-Identifier: Apache-2.0
// The site's front page: the current state, the components, maintenance and recent incidents. Pure
// functions, any thread.
#ifndef WF_SITE_FRONT_H
#define WF_SITE_FRONT_H

#include "html/site/pen.h"

// Leaves out older updates and the bars' details to stay within WF_SITE_FRONT bytes.
void wf_site_front(const struct wf_pen *p);

#endif
