// SPDX-License-Identifier: Apache-2.0
// What differs between the chat services when a person's request arrives: its proof, the look-ups, and the way back.
// The rules are in requests.c and responses.c, which name no service. API worker thread.
#ifndef WF_API_CHAT_SERVICE_H
#define WF_API_CHAT_SERVICE_H

#include "api/core/visit.h"
#include "delivery/notify/provider.h"
#include "domain/pager/delivery/chat_form.h"
#include "domain/wording/describe.h"
#include "inbound/replies/chat_input.h"

// What there is to say about one request.
struct wf_chat_answer {
    struct wf_visit *v;
    struct wf_chat_input in;
    Wf__Channel chat;
    struct wf_time_zone zone;
    const struct wf_letter *letter; // NULL: the provider is gone, or the request was not admitted
    const char *text;
    const Wf__ChatCard *card;
    const Wf__ChatForm *form;
    const struct wf_chat_form *layout; // of that form, or else of the submitted one; or NULL
    const char *home;                  // the user whose Home tab is to be published, or NULL
    bool failed;
    bool too_late; // the chat no longer waits for the response
};

enum wf_chat_body { WF_BODY_NONE, WF_BODY_FORM, WF_BODY_JSON };

struct wf_chat_service {
    // True if the provider's chat has sent this HTTP request. NULL: requests come only through wf_chat_relay().
    bool (*is_authentic)(struct wf_visit *v, const char *secret, const char *body);
    enum wf_chat_body button_body; // tells its requests at /chat/button from another service's
    bool shared_urls;              // it also sends commands to URLs that name no provider
    const char *signature_header;  // identifies a press that has no ID of its own; or NULL

    // These two are for begin(). They may make the visit wait, and may be NULL.
    // Returns what the service says about the sender, or NULL.
    Wf__ChatMember *(*describe_sender)(struct wf_visit *v, const struct wf_letter *l,
                                       const struct wf_chat_input *in);
    // Adds to a command what only the service knows.
    void (*complete_command)(struct wf_visit *v, Wf__ChatCommand *c);

    // These two write the response into the API worker's scratch buffer, or send the answer another way.
    void (*answer_command)(const struct wf_chat_answer *a);
    // For the button of an alert. True if the person gets the text even if it is a refusal.
    bool (*answer_press)(const struct wf_chat_answer *a);
};

extern const struct wf_chat_service wf_service_slack, wf_service_mattermost, wf_service_teams;

// Requires a channel with chat commands.
const struct wf_chat_service *wf_chat_service_of(Wf__Channel chat);

// Returns what to tell the person if a->form, or else a->text, cannot be shown in the usual way.
const char *wf_chat_fallback_text(const struct wf_chat_answer *a);
// Appends a text with the answer's card, as the response to a slash command or to its button.
void wf_chat_write_slash_answer(const struct wf_chat_answer *a, struct wf_buf *out,
                                const char *text);

#endif
