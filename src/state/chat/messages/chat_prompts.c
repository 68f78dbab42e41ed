// SPDX-License-Identifier: Apache-2.0
#include "state/chat/messages/chat_prompts.h"

#include "proto/time.h"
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
    const char *question, *provider, *message;
};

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
                             wf_arena_text(op->arena, wf_db_text(q, 6))};
    wf_db_done(q);
    return was;
}

const char *wf_chat_address_of(struct wf_db *db, struct wf_arena *a, Wf__Channel chat,
                               const char *user)
{
    Wf__Contact *all[WF_CONTACTS_MAX];

    if (chat == WF__CHANNEL__SLACK)
        return wf_chat_members(db, a, user);
    for (size_t i = 0, n = wf_contacts_of(db, a, user, all); i < n; i++)
        if (all[i]->channel == chat && *all[i]->address == '@')
            return all[i]->address;
    return "";
}

// The event log has no addresses of people, so the real one is looked up when the message is sent.
static const char *recipient(struct wf_op *op, uint64_t incident)
{
    return wf_arena_printf(op->arena, "the commander of INC-%llu", (unsigned long long)incident);
}

static void close_prompt(struct wf_op *op, uint64_t incident, const struct asked *was)
{
    if (*was->message)
        wf_chat_edit_queue(op, &(struct wf_chat_edit){was->chat, WF__CHAT_ACTION__PROMPT,
                                                      (int64_t)incident, was->question,
                                                      recipient(op, incident), was->provider,
                                                      was->message, .minor = false});
}

void wf_chat_prompt_follow(struct wf_op *op, const Wf__Incident *inc, const Wf__Prompt *p)
{
    static const Wf__Channel chats[] = {WF__CHANNEL__SLACK, WF__CHANNEL__MATTERMOST};
    struct wf_db *db = &op->s->db;
    uint64_t incident = wf_incident_number(inc->id);
    const struct asked was = read_asked(op, incident);

    if (p && was.kind == p->kind && was.at == wf_timestamp_ms(p->asked_at) &&
        was.epoch == inc->command_epoch)
        return;
    close_prompt(op, incident, &was);
    wf_db_run(db, "DELETE FROM chat_prompts WHERE incident = ?", "i", (int64_t)incident);
    for (size_t i = 0; p && !inc->visibility && i < sizeof chats / sizeof *chats; i++) {
        const char *room = wf_room_named(op, wf_room_in(op, chats[i], recipient(op, incident)));
        if (!room || !*wf_chat_address_of(db, op->arena, chats[i], inc->commander))
            continue;
        wf_db_run(db, "INSERT INTO chat_prompts VALUES(?, ?, ?, ?, ?, ?, '', '')", "iiiiis",
                  (int64_t)incident, (int64_t)chats[i], (int64_t)p->kind,
                  wf_timestamp_ms(p->asked_at), (int64_t)inc->command_epoch, p->text);
        wf_chat_put_action(op, room, WF__CHAT_ACTION__PROMPT, incident, 0, "");
        return;
    }
}

bool wf_chat_prompt_aim(struct wf_op *op, Wf__Page *p)
{
    const struct asked now = read_asked(op, p->post->incident);

    if (now.chat != p->channel)
        return false;
    p->post->prompt = now.kind;
    p->text = now.question;
    return true;
}

void wf_chat_prompt_over(struct wf_op *op, const Wf__Page *p, const char *provider,
                         const char *message)
{
    uint64_t incident = p->post->incident;
    bool stands = read_asked(op, incident).chat == p->channel &&
                  !wf_chat_waits(op, wf_room_in(op, p->channel, p->post->address),
                                 (enum wf_chat_row)(WF_CHAT_ACTION + WF__CHAT_ACTION__PROMPT),
                                 (int64_t)incident);

    if (stands)
        wf_db_run(&op->s->db,
                  "UPDATE chat_prompts SET provider = ?, message = ? WHERE incident = ?", "ssi",
                  provider, message, (int64_t)incident);
    else
        close_prompt(
            op, incident,
            &(struct asked){
                .chat = p->channel, .question = p->text, .provider = provider, .message = message});
}
