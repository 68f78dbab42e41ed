// SPDX-License-Identifier: Apache-2.0
// Words updates, and the replies to chat commands. domain/wording/describe.h has the other functions of pages.c.
#ifndef WF_WORDING_PAGES_H
#define WF_WORDING_PAGES_H

#include "domain/wording/describe.h"

// Replaces IDs with display names in each line of the reply.
const char *wf_describe_chat_reply(struct wf_audience *to, const char *text);

// Words the news in an UPDATE page. Sets *summary to the quoted summary that follows, or to NULL.
const char *wf_describe_update(struct wf_audience *to, const char *stored, const char **summary);

// Returns the news about an alert with "the request" or the like in place of its number, if people are not shown that.
const char *wf_news_without_number(struct wf_arena *a, const Wf__Alert *m, const char *news);

#endif
