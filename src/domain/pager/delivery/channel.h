// SPDX-License-Identifier: Apache-2.0
// The properties of the notification channels in domain/pager/delivery/channel_table.h. Constant; any thread.
#ifndef WF_PAGER_CHANNEL_H
#define WF_PAGER_CHANNEL_H

#include <stdbool.h>

#include "watchfire/v1/provider.pb-c.h"

// What a provider's receipt confirms.
enum wf_receipt_kind {
    WF_RECEIPT_NONE,
    WF_RECEIPT_DELIVERY, // the message has reached the phone
    WF_RECEIPT_PICKUP,   // somebody has answered; a call may ring without it
    WF_RECEIPT_ACK,      // the person has acknowledged; the message arrives without it
};

// How well a channel suits a low-urgency alert that no notification rule sends there. Higher is better.
enum wf_low_urgency_fit {
    WF_LOW_UNFIT,   // it may wake the person, or posts to a shared chat channel
    WF_LOW_PROGRAM, // is told the urgency, but may ignore it
    WF_LOW_DIRECT_MESSAGE,
    WF_LOW_QUIET_PUSH,
    WF_LOW_EMAIL,
};

// The room that a chat service can create for an incident.
enum wf_incident_room {
    WF_ROOM_PREPARED, // none: the incident takes one of the provider's incident_channels
    WF_ROOM_CHANNEL, // a channel with invitations and a pinned brief, if the provider asks for that
    WF_ROOM_THREAD,  // a thread that begins with the brief
};

enum { WF_THROTTLE_WINDOWS = 3 };

struct wf_channel_info {
    // A contact method's address.
    bool (*valid)(const char *address);
    bool (*is_shared)(const char *address);   // more people than its owner read it; NULL: never
    const char *address;                      // what it is, for help
    const char *example;                      // for the error about an invalid address
    const char *label, *address_label, *hint; // for forms

    // A provider's settings: fields of Provider, separated by spaces. Each may be NULL.
    const char *required, *optional;
    const char *secret; // what it is, for help

    enum wf_low_urgency_fit low_urgency;
    enum wf_receipt_kind receipt;
    int throttle
        [WF_THROTTLE_WINDOWS]; // pages in each window of domain/pager/delivery/throttle.h; 0: no such limit
    unsigned concurrency; // requests at once; 0: WF_PROVIDER_FLIGHTS

    const char *chat_prefix; // of its chat channels; NULL: it has none
    int chat_pause_ms;       // between two posts to a chat channel; 0: WF_CHAT_PAUSE_MS
    bool per_webhook; // each provider posts to one chat channel, so an address names a provider

    // A chat service with commands. Rules ask for these properties, and never for a service by name.
    bool chat;
    bool (*is_member)(const char *address); // the address is a person's account
    const char *service;                    // its name in sentences
    const char *command;                    // what people type before a command
    enum wf_incident_room incident_room;
    int edit_interval_ms, edit_burst; // the pace of all edits together, and how many may go at once
    bool matches_members;             // it confirms its members' email addresses
    bool needs_scopes;                // its app may lack the permission to read those addresses
    bool page_buttons;                // a direct message has buttons for its recipient
    bool
        signs_requests; // it proves each press, which has an ID; otherwise the button's token is the proof
    bool forms;         // a command or a button can open a form
    bool message_shortcuts; // a command can be run on a message
    bool home_tab;
    bool user_groups;                // they can follow schedules
    bool has_places;                 // see state/chat/messages/chat_places.h
    bool webhook_ignores_address;    // a provider may be a webhook that posts to its own channel
    bool only_webhooks_reach_people; // its bots, which have a url, post only to channels

    bool quiet;           // wakes nobody
    bool workplace;       // a workplace chat, which people mute at night
    bool spoken;          // gets no updates
    bool reply_codes;     // pages are answered by text
    bool slow;            // attempts may be renewed
    bool check_needs_url; // without a url there is no server for a health check
};

// Never returns NULL. An unknown channel has no special properties.
const struct wf_channel_info *wf_channel_of(Wf__Channel channel);

// Return the channels that have the property, as a set with the bit 1 << channel for each.
int64_t wf_channels_quiet(void);
int64_t wf_channels_workplace(void);
int64_t wf_channels_spoken(void);

// Returns the first chat service with commands after that channel, or UNSPECIFIED. Start with UNSPECIFIED.
Wf__Channel wf_chat_after(Wf__Channel channel);
#define WF_EACH_CHAT(chat)                                                                         \
    for (Wf__Channel chat = WF__CHANNEL__UNSPECIFIED; ((chat) = wf_chat_after(chat));)

// True if providers of the channel must have that field of Provider; or must or may have it.
bool wf_channel_requires(Wf__Channel channel, const char *field);
bool wf_channel_accepts(Wf__Channel channel, const char *field);
// The same for the provider's channel and vendor.
bool wf_provider_requires(const Wf__Provider *p, const char *field);
bool wf_provider_accepts(const Wf__Provider *p, const char *field);

#endif
