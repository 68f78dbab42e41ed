// SPDX-License-Identifier: Apache-2.0
// What a page to a chat channel does. Pure, any thread. post may be NULL.
#ifndef WF_DOMAIN_PAGER_DELIVERY_CHAT_POST_H
#define WF_DOMAIN_PAGER_DELIVERY_CHAT_POST_H

#include <stdbool.h>

#include "watchfire/internal/v1/pager.pb-c.h"

// True if ChatPost.message is the message that the page replaces. Otherwise the page answers it in a thread, or pins it.
static inline bool wf_post_is_editable(const Wf__ChatPost *post)
{
    return post &&
           (post->card || post->action == WF__CHAT_ACTION__BRIEF ||
            post->action == WF__CHAT_ACTION__SYMPTOMS || post->action == WF__CHAT_ACTION__PROMPT ||
            post->action == WF__CHAT_ACTION__TEAM_POST ||
            post->action == WF__CHAT_ACTION__EDIT_PAGE);
}

static inline bool wf_post_is_edit(const Wf__ChatPost *post)
{
    return wf_post_is_editable(post) && *post->message;
}

// True if the page adds a message to its channel or to a thread.
static inline bool wf_post_is_new_message(const Wf__ChatPost *post)
{
    return post && !post->group && !wf_post_is_edit(post) &&
           post->action != WF__CHAT_ACTION__CREATE_CHANNEL &&
           post->action != WF__CHAT_ACTION__INVITE && post->action != WF__CHAT_ACTION__PIN;
}

#endif
