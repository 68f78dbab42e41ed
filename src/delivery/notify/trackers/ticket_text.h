// SPDX-License-Identifier: Apache-2.0
// The description of a new ticket, in each tracker's format. What users have written formats nothing, and mentions
// nobody. Pure, any thread. The arena must not fail. console_url may be NULL.
#ifndef WF_NOTIFY_TRACKERS_TICKET_TEXT_H
#define WF_NOTIFY_TRACKERS_TICKET_TEXT_H

#include <jansson.h>

#include "query/postmortems/ticket_jobs.h"

// Each returns a new value: a document in the Atlassian Document Format, or a string.
json_t *wf_ticket_adf(struct wf_arena *a, const struct wf_ticket_job *job, const char *console_url);
json_t *wf_ticket_wiki(struct wf_arena *a, const struct wf_ticket_job *job,
                       const char *console_url);
json_t *wf_ticket_markdown(struct wf_arena *a, const struct wf_ticket_job *job,
                           const char *console_url);

// GitHub has no field for a due date. Returns the description with today's owner, team and due date in the lines that
// wf_ticket_markdown() has written for them, as a new string. NULL if nothing differs.
json_t *wf_ticket_markdown_updated(struct wf_arena *a, const struct wf_ticket_job *job,
                                   const char *description);

// Returns the title for GitHub, as a new string.
json_t *wf_ticket_github_title(const char *title);

#endif
