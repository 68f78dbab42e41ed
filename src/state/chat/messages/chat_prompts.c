// SPDX-License-Identifier: Apache-2.0
#include "state/chat/messages/chat_prompts.h"

#include <string.h>

#include "domain/pager/delivery/channel.h"
#include "proto/time.h"
#include "state/chat/messages/chat_matches.h"
#include "state/core/db/rows.h"
#include "state/chat/messages/chat.h"
#include "state/chat/messages/chat_edits.h"
#include "state/chat/messages/chat_queue.h"
#include "state/chat/messages/chat_rooms.h"
#include "state/contact_methods/contacts.h"

struct asked {
    Wf__Channel chat; // UNSPECIFIED: there is no row
    Wf__PromptKind kind;
    wf_unix_ms at;
    uint64_t epoch;
    const char *question, *provider, *message, *recipient;
};

// The event log has no addresses of people, so the real one is looked up when the message is sent. A bot with places also
// needs it for the edit, when another user may be commander, so its recipient is the account's ID.
static const char *recipient(struct wf_op *op, Wf__Channel chat, uint64_t incident)
{
    if (!wf_channel_of(chat)->has_places)
        return wf_arena_printf(op->arena, "the commander of INC-%llu",
                               (unsigned long long)incident);
    return wf_contact_id(op->arena, wf_db_int(&op->s->db, 0,
                                              "SELECT contact FROM chat_prompts WHERE incident = ?",
                                              "i", (int64_t)incident));
}

static struct asked read_asked(struct wf_op *op, uint64_t incident)
{
    struct asked was = {.message = ""};
    sqlite3_stmt *q = wf_db_query(&op->s->db,
                                  "SELECT chat, kind, asked_at, epoch, question, provider, message "
                                  "FROM chat_prompts WHERE incident = ?",
                                  "i", (int64_t)incident);

    if (wf_db_next(&op->s->db, q))
        was = (struct asked){(Wf__Channel)sqlite3_column_int(q, 0),
                             (Wf__PromptKind)sqlite3_column_int(q, 1),
                             sqlite3_column_int64(q, 2),
                             (uint64_t)sqlite3_column_int64(q, 3),
                             wf_arena_text(op->arena, wf_db_text(q, 4)),
                             wf_arena_text(op->arena, wf_db_text(q, 5)),
                             wf_arena_text(op->arena, wf_db_text(q, 6)),
                             NULL};
    wf_db_done(q);
    was.recipient = recipient(op, was.chat, incident);
    return was;
}

const char *wf_chat_address_of(struct wf_db *db, struct wf_arena *a, Wf__Channel chat,
                               const char *user)
{
    const Wf__Contact *account = wf_chat_account_of(db, a, chat, user);

    return account ? account->address : "";
}

static void close_prompt(struct wf_op *op, uint64_t incident, const struct asked *was)
{
    if (*was->message)
        wf_chat_edit_queue(op,
                           &(struct wf_chat_edit){was->chat, WF__CHAT_ACTION__PROMPT,
                                                  (int64_t)incident, was->question, was->recipient,
                                                  was->provider, was->message, .minor = false});
}

void wf_chat_prompt_follow(struct wf_op *op, const Wf__Incident *inc, const Wf__Prompt *p)
{
    struct wf_db *db = &op->s->db;
    uint64_t incident = wf_incident_number(inc->id);
    const struct asked was = read_asked(op, incident);

    if (p && was.kind == p->kind && was.at == wf_timestamp_ms(p->asked_at) &&
        was.epoch == inc->command_epoch)
        return;
    close_prompt(op, incident, &was);
    wf_db_run(db, "DELETE FROM chat_prompts WHERE incident = ?", "i", (int64_t)incident);
    if (!p || inc->visibility)
        return;
    WF_EACH_CHAT (chat) {
        const Wf__Contact *account = wf_room_is_served(db, chat)
                                         ? wf_chat_account_of(db, op->arena, chat, inc->commander)
                                         : NULL;
        if (!account)
            continue;
        wf_db_run(
            db,
            "INSERT INTO chat_prompts(incident, chat, kind, asked_at, epoch, question, provider,"
            " message) VALUES(?, ?, ?, ?, ?, ?, '', '')",
            "iiiiis", (int64_t)incident, (int64_t)chat, (int64_t)p->kind,
            wf_timestamp_ms(p->asked_at), (int64_t)inc->command_epoch, p->text);
        if (wf_channel_of(chat)->has_places)
            wf_db_run(db, "UPDATE chat_prompts SET contact = ? WHERE incident = ?", "ii",
                      wf_contact_number(account->id), (int64_t)incident);
        wf_chat_put_action(op, wf_room_in(op, chat, recipient(op, chat, incident)),
                           WF__CHAT_ACTION__PROMPT, incident, 0, "");
        return;
    }
}

static bool is_for(const Wf__Page *p, const struct asked *now)
{
    return now->chat == p->channel && strcmp(now->recipient, p->post->address) == 0;
}

bool wf_chat_prompt_aim(struct wf_op *op, Wf__Page *p)
{
    const struct asked now = read_asked(op, p->post->incident);

    if (!is_for(p, &now))
        return false;
    p->post->prompt = now.kind;
    p->text = now.question;
    return true;
}

void wf_chat_prompt_over(struct wf_op *op, const Wf__Page *p, const char *provider,
                         const char *message)
{
    uint64_t incident = p->post->incident;
    const struct asked now = read_asked(op, incident);
    bool stands = is_for(p, &now) &&
                  !wf_chat_waits(op, wf_room_in(op, p->channel, p->post->address),
                                 (enum wf_chat_row)(WF_CHAT_ACTION + WF__CHAT_ACTION__PROMPT),
                                 (int64_t)incident);

    if (stands)
        wf_db_run(&op->s->db,
                  "UPDATE chat_prompts SET provider = ?, message = ? WHERE incident = ?", "ssi",
                  provider, message, (int64_t)incident);
    else
        close_prompt(op, incident,
                     &(struct asked){.chat = p->channel,
                                     .question = p->text,
                                     .provider = provider,
                                     .message = message,
                                     .recipient = p->post->address});
}
