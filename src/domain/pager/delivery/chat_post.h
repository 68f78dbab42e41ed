// SPDX-License-Identifier: Apache-2.0
// What a page to a chat channel does. Pure, any thread. post may be NULL.
#ifndef WF_DOMAIN_PAGER_DELIVERY_CHAT_POST_H
#define WF_DOMAIN_PAGER_DELIVERY_CHAT_POST_H

#include <stdbool.h>
#include <string.h>

#include "base/arena.h"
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

// A thread's address is its channel's ID, this, and the ID of its first message.
#define WF_THREAD_SEPARATOR ";messageid="

// Returns the ID of the thread's channel, or any other address unchanged.
static inline const char *wf_thread_channel(struct wf_arena *a, const char *address)
{
    const char *end = strstr(address, WF_THREAD_SEPARATOR);

    return end ? wf_arena_copy(a, address, (size_t)(end - address)) : address;
}

// Returns the ID of the thread's first message, or "" for any other address.
static inline const char *wf_thread_root(const char *address)
{
    const char *end = strstr(address, WF_THREAD_SEPARATOR);

    return end ? end + strlen(WF_THREAD_SEPARATOR) : "";
}

#endif
