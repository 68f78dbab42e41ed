// SPDX-License-Identifier: Apache-2.0
// The front page's components, with a bar for each of 90 days. Pure functions, any thread.
#ifndef WF_SITE_BARS_H
#define WF_SITE_BARS_H

#include "html/site/pen.h"

// Writes every component. To stay within room bytes it drops the tooltips, then merges days, and
// finally drops the bars.
void wf_site_components(const struct wf_pen *p, size_t room);

#endif
