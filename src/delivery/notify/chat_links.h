// SPDX-License-Identifier: Apache-2.0
// Links in chat messages. A sender chooses the address, so a link's name always shows its host. Pure
// functions, any thread.
#ifndef WF_NOTIFY_CHAT_LINKS_H
#define WF_NOTIFY_CHAT_LINKS_H

#include "delivery/notify/provider.h"

// The facts that become named links, if they are web addresses.
enum { WF_NAMED_LINKS = 2 };

struct wf_named_link {
    const char *name; // "Runbook (wiki.example.org)"
    const char *url;  // has no character that a chat service's markup gives a meaning
};
struct wf_named_links {
    struct wf_named_link at[WF_NAMED_LINKS];
    size_t n;
    unsigned kinds; // of their facts
};
struct wf_named_links wf_chat_links(const struct wf_letter *l);

enum wf_link_syntax {
    WF_LINKS_PLAIN,    // the service has no named links
    WF_LINKS_BUTTONS,  // the driver adds them as buttons
    WF_LINKS_SLACK,    // <URL|name>, in which "&" is escaped
    WF_LINKS_ANGLES,   // <URL|name>
    WF_LINKS_MARKDOWN, // [name](URL)
};
// Returns the escaped lines below the title, without the facts of those kinds, and then a line of
// named links, which comes first on a card in Slack or Mattermost. At most max bytes;
// the links are dropped if they take over half of that.
const char *wf_chat_lines(const struct wf_letter *l, unsigned without,
                          const char *(*escape)(const struct wf_letter *, const char *),
                          enum wf_link_syntax syntax, size_t max);

// Returns the start of the first URL in s, or NULL, and sets its length. Punctuation at its end is the sentence's.
const char *wf_chat_find_url(const char *s, size_t *length);

// Escapes text for Slack, and makes its URLs links, which show the address itself.
const char *wf_slack_escape(const struct wf_letter *l, const char *s);
// Replaces the marks that could format text, for a field in which Slack interprets markup. Links and
// mentions in angle brackets stay as they are.
const char *wf_slack_unformatted(const struct wf_letter *l, const char *escaped);

#endif
