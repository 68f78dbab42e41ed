// SPDX-License-Identifier: Apache-2.0
#include "state/chat/messages/incident_channel.h"

#include <inttypes.h>
#include <string.h>

#include "base/text/words.h"
#include "domain/pager/delivery/channel.h"
#include "state/core/db/schema.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"

#define NAME_CHARACTERS "abcdefghijklmnopqrstuvwxyz0123456789"

enum { PREFIX_MAX = 20, WORDS_MAX = 40 }; // Slack allows 80 characters in all

// Before schema 10, the table has no column for the service: only Slack created channels.
static bool has_chat_column(struct wf_db *db)
{
    return wf_schema_version(db) >= WF_SCHEMA_10;
}

bool wf_incident_channel_read(struct wf_db *db, struct wf_arena *a, Wf__Channel chat,
                              uint64_t incident, struct wf_incident_channel *out)
{
    if (wf_channel_of(chat)->incident_room == WF_ROOM_PREPARED)
        return false;
    sqlite3_stmt *q = wf_db_query(
        db,
        has_chat_column(db)
            ? "SELECT channel, provider, brief FROM chat_incidents WHERE incident = ? AND chat = ?"
            : "SELECT channel, provider, brief FROM chat_incidents WHERE incident = ? AND 6 = ?",
        "ii", (int64_t)incident, (int64_t)chat);
    if (!wf_db_next(db, q))
        return false;
    out->id = wf_arena_text(a, wf_db_text(q, 0));
    out->provider = wf_arena_text(a, wf_db_text(q, 1));
    out->brief = wf_arena_text(a, wf_db_text(q, 2));
    wf_db_done(q);
    return true;
}

void wf_incident_channel_store(struct wf_db *db, Wf__Channel chat, uint64_t incident,
                               const struct wf_incident_channel *c)
{
    bool by_chat = has_chat_column(db);

    if (c && by_chat)
        wf_db_run(db, "REPLACE INTO chat_incidents VALUES(?, ?, ?, ?, ?)", "isssi",
                  (int64_t)incident, c->id, c->provider, c->brief, (int64_t)chat);
    else if (c)
        wf_db_run(db, "REPLACE INTO chat_incidents VALUES(?, ?, ?, ?)", "isss", (int64_t)incident,
                  c->id, c->provider, c->brief);
    else if (by_chat)
        wf_db_run(db, "DELETE FROM chat_incidents WHERE incident = ? AND chat = ?", "ii",
                  (int64_t)incident, (int64_t)chat);
    else
        wf_db_run(db, "DELETE FROM chat_incidents WHERE incident = ?", "i", (int64_t)incident);
}

const char *wf_incident_threads_in(const Wf__Provider *p)
{
    if (wf_channel_of(p->channel)->incident_room != WF_ROOM_THREAD)
        return "";
    return p->n_incident_channels > 0 ? p->incident_channels[0] : p->chat_channel;
}

uint64_t wf_incident_of_channel(struct wf_db *db, const char *id)
{
    if (!*id)
        return 0;
    return (uint64_t)wf_db_int(db, 0, "SELECT incident FROM chat_incidents WHERE channel = ?", "s",
                               id);
}

// Returns "-checkout-fails": the title's first words, each after a hyphen. Words with characters
// outside ASCII are left out.
static const char *words_of(struct wf_arena *a, const char *title)
{
    static const char separators[] = " !\"#$%&'()*+,-./:;<=>?@[\\]^_`{|}~";
    const char *words = "";
    char *rest = wf_arena_text(a, title);

    for (char *p = rest; *p; p++)
        if (*p >= 'A' && *p <= 'Z')
            *p = (char)(*p - 'A' + 'a');
    for (const char *word; (word = strsep(&rest, separators));) {
        if (strlen(words) + 1 + strlen(word) > WORDS_MAX)
            break;
        if (*word && !word[strspn(word, NAME_CHARACTERS)])
            words = wf_arena_printf(a, "%s-%s", words, word);
    }
    return words;
}

const char *wf_incident_channel_name(struct wf_arena *a, const Wf__Provider *p,
                                     const Wf__Incident *inc, size_t attempt)
{
    return wf_arena_printf(a, "%s-%" PRIu64 "%s%s", wf_text_or(p->incident_channel_prefix, "inc"),
                           wf_incident_number(inc->id), words_of(a, inc->title),
                           attempt > 1 ? wf_arena_printf(a, "-%zu", attempt) : "");
}

void wf_incident_channel_check(struct wf_op *op, const Wf__Provider *p)
{
    const char *prefix = p->incident_channel_prefix;
    const struct wf_channel_info *chat = wf_channel_of(p->channel);
    const char *for_channels = *prefix                       ? "incident_channel_prefix"
                               : p->create_incident_channels ? "create_incident_channels"
                                                             : NULL;

    if (chat->incident_room == WF_ROOM_THREAD && (for_channels || p->n_incident_channels > 1))
        wf_refuse_field(
            op, WF_WHY_OUT_OF_RANGE, for_channels ? for_channels : "incident_channels", 0,
            "in %s, each incident gets a thread in chat_channel: to use another channel, "
            "name just that one in incident_channels",
            chat->service);
    else if (chat->incident_room != WF_ROOM_CHANNEL && for_channels)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, for_channels, 0,
                        "only Slack providers can create incident channels: list prepared channels "
                        "in incident_channels instead");
    else if (wf_need_line(op, "incident_channel_prefix", prefix, 0, PREFIX_MAX) &&
             prefix[strspn(prefix, NAME_CHARACTERS "-_")])
        wf_refuse_field(
            op, WF_WHY_OUT_OF_RANGE, "incident_channel_prefix", 0,
            "incident_channel_prefix may have only lower-case letters, digits, \"-\" and "
            "\"_\", such as inc");
}
