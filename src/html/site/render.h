// SPDX-License-Identifier: Apache-2.0
// Makes the whole status site from its facts, and from nothing else. Pure, any thread.
#ifndef WF_SITE_RENDER_H
#define WF_SITE_RENDER_H

#include "domain/pager/bulletin.h"
#include "html/site/edition.h"

#define WF_SITE_HTML    "text/html; charset=utf-8"
#define WF_SITE_MISSING "/404.html"

// Returns an edition with one reference; NULL: out of memory. Requires f->site.
struct wf_edition *wf_site_render(const struct wf_site_facts *f);

#endif
