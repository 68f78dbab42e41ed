// SPDX-License-Identifier: Apache-2.0
#include "state/chat/commands/chat_customers.h"

#include <string.h>

#include "base/clock.h"
#include "proto/post_label.h"
#include "proto/time.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/core/incident_ids.h"
#include "state/incident/incident.h"
#include "state/status_page/status.h"

enum { BODY_BYTES = 2500, MINUTE_MS = 60000, DUPLICATES_READ = 100 };

// The API worker shows such a time in the reader's time zone.
static const char *time_text(struct wf_arena *a, const Google__Protobuf__Timestamp *at)
{
    char *text = wf_arena_alloc(a, WF_RFC3339_SIZE);

    wf_rfc3339(wf_timestamp_ms(at) / MINUTE_MS * MINUTE_MS, text);
    return text;
}

// An incident without an open entry on the status page takes over its duplicate's entry, with that entry's updates.
static const Wf__StatusPost *newest_update(struct wf_db *db, struct wf_arena *a,
                                           const Wf__Incident *inc)
{
    const Wf__StatusPost *newest = wf_status_newest(db, a, wf_incident_number(inc->id));
    int64_t all[DUPLICATES_READ];

    if (newest && (newest->kind != WF__STATUS_KIND__RESOLVED || inc->resolved_at))
        return newest;
    size_t n = wf_rows_numbers(
        db,
        wf_db_query(db, "SELECT n FROM marks WHERE kind = ? AND name = ? ORDER BY part", "is",
                    (int64_t)WF_MARK_DUPLICATES, inc->id),
        all, DUPLICATES_READ);
    for (size_t i = 0; i < n; i++) {
        const Wf__Incident *duplicate = wf_incident_read(db, a, (uint64_t)all[i], false);
        if (!duplicate || duplicate->visibility ||
            strcmp(wf_incident_survivor(db, a, duplicate)->id, inc->id) != 0)
            continue; // it may have been reopened
        const Wf__StatusPost *post = wf_status_newest(db, a, (uint64_t)all[i]);
        if (post &&
            (!newest || wf_timestamp_ms(post->posted_at) > wf_timestamp_ms(newest->posted_at)))
            newest = post;
    }
    return newest;
}

void wf_typed_say_customer_update(struct wf_typed *t, const Wf__Incident *inc)
{
    struct wf_arena *a = t->op->arena;
    const Wf__StatusPost *post = newest_update(&t->op->s->db, a, inc);

    if (!post) {
        wf_typed_say(t, "Customers have not been told anything about %s yet.", inc->id);
        return;
    }
    if (inc->drill)
        wf_typed_say(t, WF_DRILL_MARK "Nothing was published.");
    wf_typed_say(t, "Customers were told this about %s on %s:", inc->id,
                 time_text(a, post->posted_at));
    t->reply->text =
        wf_arena_printf(a, "%s\n%s%s", t->reply->text, wf_arena_cut(a, post->body, BODY_BYTES),
                        strlen(post->body) > BODY_BYTES ? "…" : "");
    if (post->next_update_at && !inc->resolved_at)
        wf_typed_say(t, "They expect the next update by %s", time_text(a, post->next_update_at));
    if (*post->url)
        wf_typed_say(t, "Status page: %s", post->url);
}

void wf_verb_customers(struct wf_typed *t)
{
    const Wf__Incident *inc = wf_typed_incident(t);

    if (!inc)
        return;
    const Wf__Incident *kept = wf_incident_survivor(&t->op->s->db, t->op->arena, inc);
    if (kept != inc)
        wf_typed_say(t, "%s continues as %s.", inc->id, kept->id);
    wf_typed_say_customer_update(t, kept);
}
