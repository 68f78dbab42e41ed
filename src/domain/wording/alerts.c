// SPDX-License-Identifier: Apache-2.0
#include "domain/wording/alerts.h"

#include <string.h>

#include "domain/pager/alert_kind.h"
#include "domain/pager/match/place.h"
#include "domain/wording/rules.h"
#include "domain/wording/problems.h"
#include "domain/wording/subject.h"

#define DRILL_MARK "[DRILL] "

// The titles of Watchfire's requests to people, from their facts. The first that applies wins.
static const struct {
    Wf__AlertKind kind;
    const char *shown;
} titles[] = {
    {WF__ALERT_KIND__COMMANDER_ASSIGNED, "{to_users:user} is the commander of {id}: {text}"},
    {WF__ALERT_KIND__HANDOFF,
     "{?number=1}{user:user} can no longer command {id}: {to_users:user} is asked to take command"},
    {WF__ALERT_KIND__HANDOFF,
     "{user:user} asks {to_users:user} to take the {detail:duty} role in {id}"},
    {WF__ALERT_KIND__HANDOFF, "{user:user} asks {to_users:user} to take command of {id}"},
    {WF__ALERT_KIND__HANDOFF, "Nobody has accepted the handoff of {id}: choose the next commander"},
    {WF__ALERT_KIND__TAKEOVER,
     "{user:user} is taking over the {detail:duty} role in {id} from {to_users:user}"},
    {WF__ALERT_KIND__TAKEOVER, "{user:user} is taking over command of {id} from {to_users:user}"},
    {WF__ALERT_KIND__COMMAND_CHANGE,
     "{?number=3}{id} is resolved. Rejected: {user:user} {text} without a quorum"},
    {WF__ALERT_KIND__COMMAND_CHANGE,
     "{?number=2}{to_users:user} commands {id}. Rejected: {user:user} {text} without a quorum"},
    {WF__ALERT_KIND__COMMAND_CHANGE,
     "{?number=1}{id} was merged into {other_id} while {user:user} {text} without a quorum"},
    {WF__ALERT_KIND__COMMAND_CHANGE,
     "{?number=1}{id} is resolved. Superseded: {user:user} {text} without a quorum"},
    {WF__ALERT_KIND__COMMAND_CHANGE,
     "{to_users:user} commands {id}. Superseded: {user:user} {text} without a quorum"},
    {WF__ALERT_KIND__COMMAND_CHANGE,
     "{user:user} is acting in the {detail:duty} role in {id}, in place of {to_users:user}"},
    {WF__ALERT_KIND__COMMAND_CHANGE,
     "{user:user} is acting commander of {id}, in place of {to_users:user}"},
    {WF__ALERT_KIND__SITREP_DUE, "A sitrep is due for {id}"},
    {WF__ALERT_KIND__HOLD_ENDING, "{?number}{other_id} has held {text} for a day. Its alerts page "
                                  "at {ends_at:clock}, unless you release it and hold it again"},
    {WF__ALERT_KIND__HOLD_ENDING, "{text} pages its teams at {ends_at:clock}, unless you confirm "
                                  "that you are still working on {other_id}"},
    {WF__ALERT_KIND__MAINTENANCE_CAUSE,
     "Is your work the cause of the alerts in {detail}? {other_id:service} is in maintenance "
     "({text}). If so, they wait for up to two hours. Without an answer, their teams are paged in "
     "ten minutes"},
    {WF__ALERT_KIND__OUTAGE_RETURNED,
     "The status page shows an outage< of {text}> again: a server that was cut off posted to {id}. "
     "If the outage ended with {other_id}, merge {id} into {other_id}"},
    {WF__ALERT_KIND__OUTAGE_RETURNED,
     "The status page shows an outage< of {text}><{?number} again>: a server that was cut off "
     "posted to {id}. If the outage is over, post a status update"},
    {WF__ALERT_KIND__COMMANDER_REQUEST,
     "{user:user} needs an incident commander for {id} of {other_id:service}: {text}"},
    {WF__ALERT_KIND__COMMANDER_REQUEST, "{!id}{user:user} needs an incident commander<: {text}>"},
    {WF__ALERT_KIND__COMMANDER_REQUEST,
     "{!user}No incident commander has accepted {id}: find a commander yourself"},
    {WF__ALERT_KIND__SELF_MONITORING,
     "The shifts of {id:schedule} are planned only until {ends_at:time}: "
     "check that tzdata is installed on the servers"},
};

// Before schema 5, only the summary tells these requests apart. The rules see "USER: SUMMARY".
static const struct own_request {
    Wf__AlertKind kind;
    struct wf_phrase phrase;
} own_requests[] = {
    {WF__ALERT_KIND__COMMANDER_ASSIGNED,
     {"$: You are its commander. *", "{1:user} is the commander of {incident_id}: {2}"}},
    {WF__ALERT_KIND__HANDOFF,
     {"$: * offers you IC. To take it: watchfire ic accept $",
      "{2} asks {1:user} to take command of {incident_id}"}},
    {WF__ALERT_KIND__HANDOFF,
     {"$: * offers you *. To take it: watchfire role accept *",
      "{2} asks {1:user} to take the {3:duty} role in {incident_id}"}},
    {WF__ALERT_KIND__TAKEOVER,
     {"$: * claims IC. To keep it: watchfire ic refuse $",
      "{2} is taking over command of {incident_id} from {1:user}"}},
    {WF__ALERT_KIND__TAKEOVER,
     {"$: * claims *. To keep it: watchfire role refuse *",
      "{2} is taking over the {3:duty} role in {incident_id} from {1:user}"}},
    {WF__ALERT_KIND__HANDOFF,
     {"$: Nobody of the rotation takes over. Find somebody: watchfire *",
      "Nobody has accepted the handoff of {incident_id}: choose the next commander"}},
    {WF__ALERT_KIND__SITREP_DUE,
     {"$: A sitrep is due: watchfire sitrep post $", "A sitrep is due for {incident_id}"}},
    {WF__ALERT_KIND__UPDATE_OVERDUE,
     {"$: The status update for $ is overdue", "The status update for {incident_id} is overdue"}},
    {WF__ALERT_KIND__COMMANDER_REQUEST,
     {"$: No incident commander comes for $: find one yourself",
      "No incident commander has accepted {2}: find a commander yourself"}},
    {WF__ALERT_KIND__SELF_MONITORING,
     {"$: The shifts of $ are known until $ only: is tzdata installed on the nodes?",
      "The shifts of {2:schedule} are planned only until {3:time}: check that tzdata is installed "
      "on the servers"}},
};

static const char *label_of(Wf__AlertKind kind)
{
    static const char *const labels[] = {
        [WF__ALERT_KIND__UNSPECIFIED] = "",
        [WF__ALERT_KIND__RESPONDER_REQUEST] = "Responder request",
        [WF__ALERT_KIND__COMMANDER_REQUEST] = "Commander needed",
        [WF__ALERT_KIND__HANDOFF] = "Handoff",
        [WF__ALERT_KIND__TAKEOVER] = "Takeover",
        [WF__ALERT_KIND__COMMANDER_ASSIGNED] = "New incident",
        [WF__ALERT_KIND__SITREP_DUE] = "Sitrep due",
        [WF__ALERT_KIND__SELF_MONITORING] = "Self-monitoring",
        [WF__ALERT_KIND__REGION_LOST] = "Region lost",
    };
    if (kind == WF__ALERT_KIND__UPDATE_OVERDUE)
        return "Update overdue";
    if (kind == WF__ALERT_KIND__OUTAGE_RETURNED)
        return "Status page";
    if (kind == WF__ALERT_KIND__COMMAND_CHANGE)
        return "Change of command";
    if (kind == WF__ALERT_KIND__HOLD_ENDING)
        return "Hold ends";
    if (kind == WF__ALERT_KIND__MAINTENANCE_CAUSE)
        return "Maintenance";
    return labels[kind];
}

static bool starts_with(const char *text, const char *prefix)
{
    return strncmp(text, prefix, strlen(prefix)) == 0;
}

static bool is_own(const Wf__Alert *m)
{
    return strcmp(m->signal->source, "Watchfire") == 0 && m->n_routing_key_ids == 0 &&
           (!*m->service || strcmp(m->service, "watchfire") == 0);
}

// Sets the kind, and returns the title or NULL.
static const char *describe_request(struct wf_audience *to, Wf__Alert *m, const char *summary)
{
    m->kind =
        m->for_commander ? WF__ALERT_KIND__COMMANDER_REQUEST : WF__ALERT_KIND__RESPONDER_REQUEST;
    if (m->for_commander)
        return wf_phrase_apply(to, "*", "{1:summary}", summary);
    if (!is_own(m))
        return NULL;
    const struct wf_wording_input in = {
        .stored = wf_arena_printf(to->arena, "%s: %s",
                                  m->n_people > 0 ? m->people[0]->user : "somebody", summary),
        .subject = &m->base};
    for (size_t i = 0; in.stored && i < sizeof own_requests / sizeof *own_requests; i++) {
        const char *title =
            wf_phrases_apply(to, (const struct wf_phrase[]){own_requests[i].phrase, {0}}, &in);
        if (title) {
            m->kind = own_requests[i].kind;
            return title;
        }
    }
    return NULL;
}

static const char *title_from_facts(struct wf_audience *to, const Wf__Alert *m)
{
    const struct wf_problem *own = wf_problem_by_key(m->signal->key);
    const struct wf_wording_input in = {.stored = m->worded_from->id,
                                        .subject = &m->worded_from->base};
    const char *title = own ? wf_phrases_apply(to, own->alert.titles, &in) : NULL;

    for (size_t i = 0; !own && !title && i < sizeof titles / sizeof *titles; i++)
        if (titles[i].kind == m->kind)
            title = wf_template_apply(to, titles[i].shown, in.subject);
    return title;
}

// True if the title names servers, and no resource that a user may have called "node".
static bool is_about_servers(const Wf__Alert *m)
{
    const struct wf_problem *own = m->kind ? wf_problem_by_key(m->signal->key) : NULL;

    return own &&
           (own->check == WF__DOCTOR_CHECK__QUORUM || own->check == WF__DOCTOR_CHECK__BACKUPS ||
            own->check == WF__DOCTOR_CHECK__CERTIFICATES);
}

// True for the alert about a lost server, unless it is a region's and names the cause.
static bool may_be_cut_off(const Wf__Alert *m)
{
    const struct wf_problem *own = m->kind ? wf_problem_by_key(m->signal->key) : NULL;

    if (own == &wf_problems[WF_PROBLEM_REGION_LOST])
        return m->worded_from && *m->worded_from->detail;
    return own == &wf_problems[WF_PROBLEM_NODE_UNREACHABLE];
}

// Lists give each environment and place its own row, so the subject never leaves them out.
static void set_subject(struct wf_arena *a, Wf__Alert *m)
{
    struct wf_subject subject;

    wf_subject_of_alert(&subject, m, NULL, 0);
    m->subject = wf_subject_text(a, &subject, wf_alert_title(m), WF_SUBJECT_ROOM);
    const char *shown = wf_arena_printf(a, "%s %s", wf_alert_title(m), m->subject);
    const char *place = shown ? wf_subject_place(a, m, shown) : "";
    const char *both =
        *place ? wf_arena_printf(a, "%s%s%s", m->subject, *m->subject ? " " : "", place) : NULL;
    if (both)
        m->subject = both;
}

static void set_place_labels(struct wf_arena *a, Wf__Alert *m)
{
    m->place_labels = (const char **)wf_arena_calloc(a, WF_PLACE_PARTS, sizeof *m->place_labels);
    m->n_place_labels = 0;
    for (enum wf_place_part part = 0; m->place_labels && part < WF_PLACE_PARTS; part++) {
        const Wf__Label *l = wf_place_label(m->signal, part);
        if (l)
            m->place_labels[m->n_place_labels++] = l->name;
    }
}

void wf_describe_alert(struct wf_audience *to, Wf__Alert *m)
{
    if (!m->signal)
        return;
    const char *summary = m->latest ? m->latest->summary : m->signal->summary, *title = NULL;
    const char *mark = m->drill && starts_with(summary, DRILL_MARK) ? DRILL_MARK : "";

    if (m->n_routing_key_ids >
        0) // an integration has changed it, so it is no longer Watchfire's own
        m->kind = WF__ALERT_KIND__UNSPECIFIED;
    if (m->worded_from && m->n_routing_key_ids == 0) {
        // An admin may have redacted only the summary, so the facts must not bring its text back.
        title = m->redacted ? wf_phrase_apply(to, "*", "{1:summary}", summary + strlen(mark))
                            : title_from_facts(to, m);
    } else if (is_own(m) && *m->signal->key) {
        m->kind = starts_with(m->signal->key, "region/") ? WF__ALERT_KIND__REGION_LOST
                                                         : WF__ALERT_KIND__SELF_MONITORING;
        title = wf_phrase_apply(to, "*", "{1:trouble}", summary);
    } else if (!*m->service) {
        title = describe_request(to, m, summary + strlen(mark));
    } else if (starts_with(m->signal->key, "probe/")) {
        const char *details =
            wf_phrase_apply(to, "The votes now: watchfire probe show $",
                            "The probe {1:probe} shows each region's result.", m->signal->details);
        m->details_description = details ? details : "";
    } else if (starts_with(m->signal->key, "provider/")) {
        title = wf_phrase_apply(to, "The test of provider $: *",
                                "The test of provider {1:provider}: {2:test_failure}", summary);
    }
    // A region that is lost through a fault of its server names that fault instead of its members.
    bool server_fault =
        m->kind == WF__ALERT_KIND__REGION_LOST && m->worded_from && !*m->worded_from->detail;
    m->kind_label = label_of(server_fault ? WF__ALERT_KIND__SELF_MONITORING : m->kind);
    if (wf_alert_is_offer(m) && *m->worded_from->detail)
        m->kind_label = "Role offer";
    if (may_be_cut_off(m))
        m->details_description = "A server that is cut off but still runs may be paging by itself, "
                                 "also for alerts that have ended.";
    if (is_about_servers(m))
        title = wf_phrase_apply(to, "*", "{1:server}", title ? title : summary);
    if (title && *mark)
        title = wf_arena_printf(to->arena, "%s%s", mark, title);
    m->title = title && strcmp(title, summary) != 0 ? title : "";
    set_subject(to->arena, m);
    set_place_labels(to->arena, m);
}
