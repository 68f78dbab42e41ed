// SPDX-License-Identifier: Apache-2.0
#include "query/chat/chat_status.h"

#include <glib.h>
#include <string.h>

#include "domain/pager/alert_kind.h"
#include "domain/wording/alerts.h"
#include "domain/wording/folded.h"
#include "state/chat/commands/chat_commands.h"
#include "state/core/queries/audience.h"
#include "state/core/queries/reader.h"

// Causes come first, and do not count against the rows for other problems.
enum { CAUSES_SHOWN = 10, OTHERS_SHOWN = 10, REQUESTS_SHOWN = 3, SUMMARY_SHOWN = 120 };

struct status {
    struct wf_state_reader *reader;
    struct wf_arena *a;
    GString *text;
};

static const char *standing_of(const struct status *s, const Wf__Alert *m)
{
    if (*m->acknowledged_by)
        return wf_arena_printf(s->a, "acknowledged by %s",
                               wf_display_name_of(s->reader->db, s->a, "user", m->acknowledged_by));
    return m->hold ? "suppressed" : "NOT acknowledged";
}

static void put_alert(const struct status *s, Wf__Alert *m, uint32_t identical)
{
    struct wf_db *db = s->reader->db;
    struct wf_state_audience audience;

    wf_describe_alert(wf_state_audience_init(&audience, db, s->a), m);
    const char *note = wf_folded_note(s->a, m, identical);
    g_string_append_printf(s->text, "%s %s, %s: %s%s%s\n", m->id,
                           *m->service ? wf_display_name_of(db, s->a, "service", m->service)
                                       : "call",
                           standing_of(s, m), wf_arena_cut(s->a, wf_alert_title(m), SUMMARY_SHOWN),
                           *note ? "\n    " : "", note);
}

static const Wf__ListAlertsResponse *list(const struct status *s, const Wf__ListAlertsRequest *q)
{
    ProtobufCMessage *response;
    struct wf_err err;

    return wf_state_query(s->reader, &q->base, &response, &err) == WF_OK ? (void *)response : NULL;
}

static void put_problems(const struct status *s, const Wf__ListAlertsResponse *found)
{
    uint32_t causes = 0, others = 0, triggered = found->counts->triggered;

    for (size_t i = 0; i < found->n_alerts && others < OTHERS_SHOWN; i++) {
        Wf__Alert *m = found->alerts[i];
        put_alert(s, m, found->identical[i]);
        causes += m->symptoms != NULL;
        others += m->symptoms == NULL;
        triggered -= m->state == WF__ALERT_STATE__TRIGGERED ? 1 + found->identical[i] : 0;
    }
    uint32_t more = found->problems - causes - others;
    if (found->problems == 0)
        g_string_append(s->text, "No alert is open.\n");
    if (more == 0)
        return;
    g_string_append_printf(s->text, "%u more %s open", more,
                           more == 1 ? "problem is" : "problems are");
    if (triggered > 0)
        g_string_append_printf(s->text, ", with %u %s NOT acknowledged", triggered,
                               triggered == 1 ? "alert" : "alerts");
    g_string_append(s->text, ": see the console.\n");
}

// Requests for people, and tests, matter only until somebody answers them.
static void put_requests(const struct status *s)
{
    Wf__ListAlertsRequest q = WF__LIST_ALERTS_REQUEST__INIT;

    q.category = WF__ALERT_CATEGORY__REQUESTS;
    q.state = WF__ALERT_STATE__TRIGGERED;
    q.page_size = REQUESTS_SHOWN;
    const Wf__ListAlertsResponse *found = list(s, &q);
    for (size_t i = 0; found && i < found->n_alerts; i++)
        put_alert(s, found->alerts[i], 0);
    if (found && *found->next_page_token)
        g_string_append(s->text, "More requests are unanswered: see the console.\n");
}

const char *wf_state_with_open_alerts(struct wf_state_reader *r, struct wf_arena *a,
                                      const char *reply)
{
    Wf__ListAlertsRequest q = WF__LIST_ALERTS_REQUEST__INIT;

    if (!g_str_has_suffix(reply, WF_CHAT_OPEN_ALERTS))
        return reply;
    g_autoptr(GString) text =
        g_string_new_len(reply, (gssize)(strlen(reply) - strlen(WF_CHAT_OPEN_ALERTS)));
    const struct status s = {r, a, text};
    q.open = q.fold = q.fold_merged = q.count = true;
    q.category = WF__ALERT_CATEGORY__PROBLEMS;
    q.page_size = CAUSES_SHOWN + OTHERS_SHOWN;
    const Wf__ListAlertsResponse *found = list(&s, &q);
    if (!found)
        return reply;
    put_problems(&s, found);
    if (found->counts->other_category > 0)
        put_requests(&s);
    return wf_arena_text(a, g_strchomp(text->str));
}
