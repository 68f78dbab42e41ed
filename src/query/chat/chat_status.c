// SPDX-License-Identifier: Apache-2.0
#include "query/chat/chat_status.h"

#include <glib.h>
#include <inttypes.h>
#include <string.h>

#include "domain/pager/alert_kind.h"
#include "domain/pager/outage_text.h"
#include "domain/pager/waiting.h"
#include "domain/wording/alerts.h"
#include "domain/wording/folded.h"
#include "domain/wording/subject.h"
#include "domain/pager/alert_status.h"
#include "proto/arena.h"
#include "query/outages/outage_summary.h"
#include "state/chat/commands/chat_commands.h"
#include "state/core/queries/audience.h"
#include "state/core/queries/reader.h"
#include "state/alert_rules/matches.h"

// Causes come first, and do not count against the rows for other problems.
enum { CAUSES_SHOWN = 10, OTHERS_SHOWN = 10, REQUESTS_SHOWN = 3, SUMMARY_SHOWN = 120 };
// The rows of each incident, if the command has named none.
enum { INCIDENT_ROWS = 5 };

struct status {
    struct wf_state_reader *reader;
    struct wf_arena *a;
    GString *text;
    const char **matchers;
    size_t n_matchers;
    GHashTable *shown; // the ids of the rows that incidents have
};

// --- one row ------------------------------------------------------------------------------------

static const char *standing_of(const struct status *s, const Wf__Alert *m)
{
    if (wf_alert_is_waiting(m))
        return "waiting";
    if (*m->acknowledged_by)
        return wf_arena_printf(s->a, "%s by %s", wf_alert_status_word(m, false),
                               wf_display_name_of(s->reader->db, s->a, "user", m->acknowledged_by));
    return m->hold ? "silenced" : "NOT acknowledged";
}

static const char *origin_of(const struct status *s, const Wf__Alert *m)
{
    const char *place = wf_subject_place(s->a, m, "");

    if (!*m->service)
        return "Watchfire";
    return wf_arena_printf(s->a, "%s%s%s",
                           wf_display_name_of(s->reader->db, s->a, "service", m->service),
                           *place ? " in " : "", place);
}

static void put_row(const struct status *s, const Wf__ListAlertsResponse *found, size_t row)
{
    Wf__Alert *m = found->alerts[row];
    struct wf_state_audience audience;

    wf_describe_alert(wf_state_audience_init(&audience, s->reader->db, s->a), m);
    if (wf_alert_asks(m)) {
        g_string_append_printf(s->text, "%s, not answered: %s\n", m->kind_label,
                               wf_arena_cut(s->a, wf_alert_title(m), SUMMARY_SHOWN));
        return;
    }
    const char *note = wf_folded_note(s->a, found, row);
    g_string_append_printf(s->text, "%s %s, %s: %s%s%s\n", m->id, origin_of(s, m),
                           standing_of(s, m), wf_arena_cut(s->a, wf_alert_title(m), SUMMARY_SHOWN),
                           *note ? "\n    " : "", note);
    if (*m->unknown_because)
        g_string_append_printf(s->text, "    %s\n", m->unknown_because);
}

// --- lists --------------------------------------------------------------------------------------

// Returns a copy of the response, or NULL.
static const Wf__ListAlertsResponse *list(const struct status *s, const Wf__ListAlertsRequest *q)
{
    ProtobufCMessage *response;
    struct wf_err err;

    return wf_state_query(s->reader, &q->base, &response, &err) == WF_OK
               ? wf_arena_clone(s->a, response)
               : NULL;
}

static Wf__ListAlertsRequest problems_request(const struct status *s)
{
    Wf__ListAlertsRequest q = WF__LIST_ALERTS_REQUEST__INIT;

    q.open = q.fold = q.fold_merged = q.count = q.urgent_first = true;
    q.category = WF__ALERT_CATEGORY__PROBLEMS;
    q.matchers = s->matchers;
    q.n_matchers = s->n_matchers;
    return q;
}

// What the rows so far stand for.
struct tally {
    uint32_t problems, triggered;
};

static void count_row(struct tally *t, const Wf__ListAlertsResponse *found, size_t row)
{
    t->problems++;
    if (found->alerts[row]->state == WF__ALERT_STATE__TRIGGERED)
        t->triggered += 1 + found->identical[row];
}

static void put_rest(const struct status *s, const Wf__ListAlertsResponse *found,
                     struct tally shown, const char *where)
{
    if (found->problems <= shown.problems)
        return;
    uint32_t more = found->problems - shown.problems;
    g_string_append_printf(s->text, "%u more %s open", more,
                           more == 1 ? "problem is" : "problems are");
    if (found->counts->triggered > shown.triggered) {
        uint32_t triggered = found->counts->triggered - shown.triggered;
        g_string_append_printf(s->text, ", with %u %s NOT acknowledged", triggered,
                               triggered == 1 ? "alert" : "alerts");
    }
    g_string_append_printf(s->text, ": %s.\n", where);
}

// The list of all problems gives a symptom no row of its own, even if its incident's list does.
static bool stands_behind_cause(const Wf__Alert *m)
{
    return wf_alert_is_waiting(m) && m->symptom && !*m->symptom->place && !m->symptoms;
}

// Says what is broken, recovered and unknown. That is about the whole incident, so matchers leave it out.
static void put_summary(const struct status *s, uint64_t number, bool named)
{
    struct wf_outage_line lines[WF_OUTAGE_GROUPS];

    if (s->n_matchers > 0)
        return;
    bool begun = wf_reader_begin(s->reader);
    size_t n = wf_outage_lines(wf_outage_summary(s->reader, number, WF_SUMMARY_COUNTS), lines);
    if (n > 0 && !named)
        g_string_append_printf(s->text, "\nServices of INC-%" PRIu64 ":\n", number);
    for (size_t i = 0; i < n; i++)
        g_string_append_printf(s->text, "%s: %s.\n", lines[i].name, lines[i].text);
    (void)wf_reader_end(s->reader, begun, WF_OK, &(struct wf_err){});
}

// Adds the incident's rows to *all. Returns false if it has no open alerts.
static bool put_incident(const struct status *s, uint64_t number, bool named, struct tally *all)
{
    Wf__ListAlertsRequest q = problems_request(s);
    struct tally own = {};

    q.incident_id = wf_arena_printf(s->a, "INC-%" PRIu64, number);
    q.page_size = named ? CAUSES_SHOWN + OTHERS_SHOWN : INCIDENT_ROWS;
    const Wf__ListAlertsResponse *found = list(s, &q);
    if (!found || found->n_alerts == 0)
        return false;
    g_string_append_printf(s->text, "\nAlerts of %s:\n", q.incident_id);
    for (size_t i = 0; i < found->n_alerts; i++) {
        put_row(s, found, i);
        count_row(&own, found, i);
        if (!stands_behind_cause(found->alerts[i]))
            count_row(all, found, i);
        g_hash_table_add(s->shown, (void *)(uintptr_t)found->alerts[i]->id);
    }
    put_rest(s, found, own,
             named ? "see the console" : wf_arena_printf(s->a, "type status %s", q.incident_id));
    return true;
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
        put_row(s, found, i);
    if (found && *found->next_page_token)
        g_string_append(s->text, "More requests are unanswered: see the console.\n");
}

// Lists the problems that have no row yet. Returns false if they cannot be read.
static bool put_others(const struct status *s, struct tally shown, bool after_incident)
{
    Wf__ListAlertsRequest q = problems_request(s);
    unsigned before = g_hash_table_size(s->shown), causes = 0, others = 0;

    q.page_size = CAUSES_SHOWN + OTHERS_SHOWN + before;
    const Wf__ListAlertsResponse *found = list(s, &q);
    if (!found)
        return false;
    for (size_t i = 0; i < found->n_alerts && others < OTHERS_SHOWN; i++) {
        if (g_hash_table_contains(s->shown, found->alerts[i]->id))
            continue;
        if (after_incident && causes + others == 0)
            g_string_append(s->text, before > 0 ? "\nOther alerts:\n" : "\nOpen alerts:\n");
        put_row(s, found, i);
        count_row(&shown, found, i);
        causes += found->alerts[i]->symptoms != NULL;
        others += found->alerts[i]->symptoms == NULL;
    }
    if (found->problems == 0)
        g_string_append(s->text,
                        s->n_matchers > 0 ? "No open alert matches.\n" : "No alert is open.\n");
    put_rest(s, found, shown, "see the console");
    if (found->incomplete)
        g_string_append(s->text, "There are too many open alerts to read them all.\n");
    if (found->counts->other_category > 0 && s->n_matchers == 0)
        put_requests(s);
    return true;
}

// --- the reply ----------------------------------------------------------------------------------

// Blanks separate matchers, except within quotes or braces.
static void split_matchers(struct status *s, const char *typed)
{
    char *word = wf_arena_text(s->a, typed), closer = '\0';
    char *end = word + strlen(word);

    s->matchers = (const char **)wf_arena_calloc(s->a, strlen(word) + 1, sizeof *s->matchers);
    for (char *p = word; p <= end; p++) {
        if (closer && p < end) {
            closer = *p == closer && p[-1] != '\\' ? '\0' : closer;
        } else if (*p == '"' || *p == '\'' || *p == '{') {
            closer = *p == '{' ? '}' : *p;
        } else if (p == end || g_ascii_isspace(*p)) {
            *(p > word && p[-1] == ',' ? p - 1 : p) = '\0';
            if (*word)
                s->matchers[s->n_matchers++] = word;
            word = p + 1;
        }
    }
}

// Returns false after saying what is wrong with them.
static bool put_matchers(struct status *s, const Wf__ChatStatus *asked)
{
    struct wf_err err;

    if (asked->n_matchers > 0)
        split_matchers(s, asked->matchers[0]);
    if (s->n_matchers == 0)
        return true;
    if (wf_read_matchers(s->a, &s->matchers, &s->n_matchers, &err) != WF_OK) {
        g_string_printf(s->text, "Nothing was done: %s. For example: status region=eu-west-1",
                        err.msg);
        return false;
    }
    g_string_append(s->text, "Showing only alerts with");
    for (size_t i = 0; i < s->n_matchers; i++)
        g_string_append_printf(s->text, " %s", s->matchers[i]);
    g_string_append_c(s->text, '\n');
    return true;
}

// Returns false if the alerts cannot be read.
static bool put_alerts(const struct status *s, const Wf__ChatStatus *asked)
{
    struct tally shown = {};
    size_t start = s->text->len;
    bool any = false;

    for (size_t i = 0; i < asked->n_incidents; i++) {
        put_summary(s, asked->incidents[i], asked->named);
        any |= put_incident(s, asked->incidents[i], asked->named, &shown);
    }
    if (!asked->named)
        return put_others(s, shown, s->text->len > start);
    if (!any)
        g_string_append(s->text, s->n_matchers > 0 ? "None of its open alerts matches.\n"
                                                   : "It has no open alerts of its own.\n");
    return true;
}

const char *wf_state_with_open_alerts(struct wf_state_reader *r, struct wf_arena *a,
                                      const char *reply, const Wf__ChatStatus *asked)
{
    static const Wf__ChatStatus everything = WF__CHAT_STATUS__INIT;

    if (!g_str_has_suffix(reply, WF_CHAT_OPEN_ALERTS))
        return reply;
    g_autoptr(GString) text =
        g_string_new_len(reply, (gssize)(strlen(reply) - strlen(WF_CHAT_OPEN_ALERTS)));
    g_autoptr(GHashTable) shown = g_hash_table_new(g_str_hash, g_str_equal);
    struct status s = {.reader = r, .a = a, .text = text, .shown = shown};

    asked = asked ? asked : &everything;
    if (put_matchers(&s, asked) && !put_alerts(&s, asked))
        return reply;
    return wf_arena_text(a, g_strstrip(text->str));
}
