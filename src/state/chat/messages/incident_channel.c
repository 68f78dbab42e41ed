// SPDX-License-Identifier: Apache-2.0
#include "state/chat/messages/incident_channel.h"

#include <inttypes.h>
#include <string.h>

#include "base/text/words.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"

#define NAME_CHARACTERS "abcdefghijklmnopqrstuvwxyz0123456789"

enum { PREFIX_MAX = 20, WORDS_MAX = 40 }; // Slack allows 80 characters in all

bool wf_incident_channel_read(struct wf_db *db, struct wf_arena *a, uint64_t incident,
                              struct wf_incident_channel *out)
{
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT channel, provider, brief FROM chat_incidents WHERE incident = ?",
                    "i", (int64_t)incident);

    if (!wf_db_next(db, q))
        return false;
    out->id = wf_arena_text(a, wf_db_text(q, 0));
    out->provider = wf_arena_text(a, wf_db_text(q, 1));
    out->brief = wf_arena_text(a, wf_db_text(q, 2));
    wf_db_done(q);
    return true;
}

void wf_incident_channel_store(struct wf_db *db, uint64_t incident,
                               const struct wf_incident_channel *c)
{
    if (c)
        wf_db_run(db, "REPLACE INTO chat_incidents VALUES(?, ?, ?, ?)", "isss", (int64_t)incident,
                  c->id, c->provider, c->brief);
    else
        wf_db_run(db, "DELETE FROM chat_incidents WHERE incident = ?", "i", (int64_t)incident);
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

    if (p->channel != WF__CHANNEL__SLACK && (p->create_incident_channels || *prefix))
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE,
                        *prefix ? "incident_channel_prefix" : "create_incident_channels", 0,
                        "only Slack providers can create incident channels: list prepared channels "
                        "in incident_channels instead");
    else if (wf_need_line(op, "incident_channel_prefix", prefix, 0, PREFIX_MAX) &&
             prefix[strspn(prefix, NAME_CHARACTERS "-_")])
        wf_refuse_field(
            op, WF_WHY_OUT_OF_RANGE, "incident_channel_prefix", 0,
            "incident_channel_prefix may have only lower-case letters, digits, \"-\" and "
            "\"_\", such as inc");
}
