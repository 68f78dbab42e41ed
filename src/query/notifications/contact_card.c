// SPDX-License-Identifier: Apache-2.0
#include "query/notifications/contact_card.h"

#include <string.h>

#include "base/limits/api.h"
#include "domain/pager/delivery/contact.h"
#include "domain/pager/time/ical.h"
#include "domain/pager/delivery/mail_address.h"
#include "state/core/queries/reader.h"
#include "state/core/resources/things.h"

static const char *const tips[][2] = {
    {"iPhone", "save the card. Edit it, tap Ringtone, turn on Emergency Bypass. Do the same under "
               "Text Tone."},
    {"Android", "save the card and star it. Under Do Not Disturb, People, allow calls and messages "
                "from starred contacts. At night use Do Not Disturb, not mute."},
    {"Pushover",
     "in its settings, allow critical alerts (iPhone), or let emergency priority override "
     "Do Not Disturb (Android)."},
    {"Bark", "on an iPhone, allow Critical Alerts under Settings, Notifications, Bark."},
    {"ntfy",
     "on Android, turn on \"Keep alerting for highest priority\" in its settings, and turn up "
     "the alarm volume. Swipe the notification away to stop the sound."},
    {"Others", "do not count on web push, ntfy on an iPhone, email or chat to wake you."},
};

// Returns the senders that are addresses on that channel, each once.
static size_t senders(struct wf_state_reader *r, Wf__Channel channel, const char ***out)
{
    size_t n = 0;
    sqlite3_stmt *q =
        wf_db_query(r->db, "SELECT name FROM providers WHERE channel <> 0 ORDER BY name", "");

    *out = NULL;
    while (wf_db_next(r->db, q)) {
        const Wf__Provider *p =
            (void *)wf_thing_find(r->db, &r->arena, &wf_kind_provider, wf_db_text(q, 0));
        const char *sender = p ? wf_mail_address_parse(&r->arena, p->sender).address : "";
        bool fresh = !wf_contact_fault(channel, sender);
        for (size_t i = 0; fresh && i < n; i++)
            fresh = strcmp((*out)[i], sender) != 0;
        if (fresh)
            *out = wf_arena_grow(&r->arena, *out, n++, wf_arena_text(&r->arena, sender));
    }
    return n;
}

int wf_query_contact_card(struct wf_state_reader *r, const Wf__GetContactCardRequest *q,
                          ProtobufCMessage **out, struct wf_err *err)
{
    Wf__GetContactCardResponse *answer =
        WF_NEW(&r->arena, Wf__GetContactCardResponse, wf__get_contact_card_response__init);
    const char **mails;
    size_t n_mails = senders(r, WF__CHANNEL__EMAIL, &mails);
    struct wf_buf card;

    (void)q;
    answer->n_numbers = senders(r, WF__CHANNEL__VOICE, &answer->numbers);
    for (size_t i = 0; i < sizeof tips / sizeof *tips; i++) {
        Wf__SilentModeTip *tip = wf_arena_message(&r->arena, &wf__silent_mode_tip__descriptor);
        tip->device = tips[i][0];
        tip->instructions = tips[i][1];
        answer->tips = wf_arena_grow(&r->arena, answer->tips, answer->n_tips++, tip);
        answer->advice =
            wf_arena_grow(&r->arena, answer->advice, answer->n_advice++,
                          wf_arena_printf(&r->arena, "%s: %s", tips[i][0], tips[i][1]));
    }
    wf_buf_init(&card, WF_RESPONSE_MAX);
    wf_buf_puts(&card, "BEGIN:VCARD\r\nVERSION:3.0\r\nFN:Watchfire\r\nN:Watchfire;;;;\r\n");
    for (size_t i = 0; i < answer->n_numbers; i++)
        wf_ical_line(&card, "TEL", answer->numbers[i]);
    for (size_t i = 0; i < n_mails; i++)
        wf_ical_line(&card, "EMAIL", mails[i]);
    int rc = wf_buf_puts(&card, "END:VCARD\r\n");
    if (rc == WF_OK)
        answer->vcard = wf_arena_copy(&r->arena, card.data, card.len);
    wf_buf_free(&card);
    *out = &answer->base;
    return rc == WF_OK ? rc : wf_fail(err, rc, "the node is out of memory: try again");
}
