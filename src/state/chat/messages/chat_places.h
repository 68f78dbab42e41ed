// SPDX-License-Identifier: Apache-2.0
// Where a chat bot is installed: its teams with their channels, the people who have the app themselves, and the base URL
// of its requests. Nodes report what the service tells them. Only for services with has_places, and from schema 10.
//
// - A channel can be named as "Team/Channel", in any case. "Team" alone is the team's General channel.
// - A name stays with the first channel that had it, until that is deleted or another channel of its team takes the name.
//   So a rename breaks no setting, and a second team of the same name gets no alerts.
// - Another tenant or client ID is another bot, which has no places yet.
#ifndef WF_STATE_CHAT_MESSAGES_CHAT_PLACES_H
#define WF_STATE_CHAT_MESSAGES_CHAT_PLACES_H

#include "state/core/machine.h"
#include "watchfire/internal/v1/chat_member.pb-c.h"

enum { WF_CHAT_PLACES_AT_ONCE = 250 };

void wf_chat_places_update(struct wf_op *op, const Wf__ChatPlacesCommand *c);
// before or after is NULL if the provider was created or deleted.
void wf_chat_places_provider_changed(struct wf_op *op, const Wf__Provider *before,
                                     const Wf__Provider *after);

// Returns the ID of the channel with that name, and any other address unchanged.
const char *wf_chat_channel_id(struct wf_db *db, struct wf_arena *a, Wf__Channel chat,
                               const char *address);
// Returns "Team/Channel" for the ID of a known channel or of a thread in it, and any other address unchanged.
const char *wf_chat_channel_name(struct wf_db *db, struct wf_arena *a, Wf__Channel chat,
                                 const char *address);
// True if the setting, a name or an ID, means the channel with that ID, or the channel of that thread.
bool wf_chat_channel_is(struct wf_db *db, struct wf_arena *a, Wf__Channel chat, const char *setting,
                        const char *channel_id);
// Returns "" if the service has not called yet.
const char *wf_chat_service_url(struct wf_db *db, struct wf_arena *a, const char *provider);
// True if the member has installed the provider's app for themselves.
bool wf_chat_has_own_app(struct wf_db *db, const char *provider, const char *member);
// Returns a number that changes when the app is added to a team or removed from one.
int64_t wf_chat_teams_hash(struct wf_db *db);
// Adds what is known about the provider's installation to its condition.
void wf_chat_places_describe(struct wf_db *db, struct wf_arena *a, Wf__ProviderCondition *c);

// For API workers. Results are in the given arena.

// True if the command would change anything, and so must be proposed.
bool wf_state_chat_places_differ(struct wf_state_reader *r, const Wf__ChatPlacesCommand *c);
// Lists the teams that have the provider's app.
size_t wf_state_chat_teams(struct wf_state_reader *r, struct wf_arena *a, const char *provider,
                           Wf__ChatPlace ***out);
// As wf_chat_service_url() and wf_chat_channel_id().
const char *wf_state_chat_service_url(struct wf_state_reader *r, struct wf_arena *a,
                                      const char *provider);
const char *wf_state_chat_address(struct wf_state_reader *r, struct wf_arena *a, Wf__Channel chat,
                                  const char *address);

#endif
