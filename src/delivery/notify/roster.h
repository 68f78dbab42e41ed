// SPDX-License-Identifier: Apache-2.0
// Lists all members of a chat service, one request after the other, for api/jobs/chat_members.c. No I/O. Results are in
// the arena, which must not fail.
#ifndef WF_NOTIFY_ROSTER_H
#define WF_NOTIFY_ROSTER_H

#include "delivery/notify/provider.h"
#include "watchfire/internal/v1/chat_member.pb-c.h"

struct wf_chat_roster {
    // From the caller. For a service with places: where the bot is installed, and its stored base URL.
    const Wf__Provider *provider;
    Wf__ChatPlace **teams;
    size_t n_teams;
    const char *service_url;
    bool is_retry; // the last listing has failed

    // What has been found.
    Wf__ChatMember **members;
    size_t n_members;
    Wf__ChatPlacesCommand **places;
    size_t n_places;
    bool missing_scope; // the app may not read email addresses
    unsigned pause_ms;  // before the next request

    // The service's position, which starts as zeros.
    unsigned step;
    size_t team;
    const char *workspace, *cursor;
};

struct wf_roster_service {
    Wf__Channel chat;
    // False if the letter's provider lacks what the requests need.
    bool (*can_list)(const struct wf_letter *l);
    bool (*is_complete)(const struct wf_chat_roster *r);
    // Describes the next request of an incomplete roster. False if it cannot be sent.
    bool (*request)(const struct wf_letter *l, const struct wf_chat_roster *r,
                    struct wf_dispatch *e);
    // Reads its response, which has a status. Returns NULL, or why the listing has failed.
    const char *(*read)(struct wf_arena *a, struct wf_chat_roster *r,
                        const struct wf_dispatch_end *end);
};

extern const struct wf_roster_service wf_slack_roster, wf_teams_roster;

#endif
