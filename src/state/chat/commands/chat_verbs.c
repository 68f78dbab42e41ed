// SPDX-License-Identifier: Apache-2.0
#include "state/chat/commands/chat_verbs.h"

#include <string.h>
#include <strings.h>

#include "state/alerts/move.h"
#include "state/chat/commands/chat_alert_actions.h"
#include "state/chat/commands/chat_alerts.h"
#include "state/chat/commands/chat_customers.h"
#include "state/chat/commands/chat_follow_ups.h"
#include "state/chat/commands/chat_swap.h"
#include "state/chat/commands/chat_time_off.h"
#include "state/chat/forms/chat_forms.h"
#include "state/chat/commands/chat_incident.h"
#include "state/chat/commands/chat_merge.h"
#include "state/chat/commands/chat_outage.h"
#include "state/chat/commands/chat_overview.h"
#include "state/chat/commands/chat_posts.h"
#include "state/chat/commands/chat_report.h"
#include "state/chat/commands/chat_shifts.h"
#include "state/chat/commands/chat_sitrep.h"
#include "state/chat/commands/chat_who.h"

#define ALERTS(arguments, effect) .topic = WF_VERB_ALERTS, .usage = (arguments), .summary = (effect)
#define SHIFTS(arguments, effect) .topic = WF_VERB_SHIFTS, .usage = (arguments), .summary = (effect)
#define INCIDENTS(arguments, effect)                                                               \
    .topic = WF_VERB_INCIDENTS, .usage = (arguments), .summary = (effect)

// clang-format off
static const struct wf_verb verbs[] = {
    {"status", wf_verb_status, ALERTS("[INC-42]", "show what is open"), .access = WF_VERB_READS,
     .synonyms = "list alerts incidents"},
    {"page", wf_verb_page, ALERTS("[INC-42] WHO,WHO WHY",
     "page people, schedules, services or a team's on-call (all:TEAM pages every member)"), .synonyms = "call",
     .example = "page @ada @bo the primary is gone"},
    {"report", wf_verb_report, ALERTS("TEXT", "report a problem to whoever is on call"), .since = WF_SCHEMA_9},
    {"ack", wf_verb_ack, ALERTS("[ALT-42]", "acknowledge an alert"), .synonyms = "acknowledge"},
    {"snooze", wf_verb_snooze, ALERTS("[ALT-42] [30m]", "stop its paging for a while, by default for an hour"),
     .since = WF_SCHEMA_9, .synonyms = "pause", .label = "Snooze…", .form = &wf_form_snooze},
    {"escalate", wf_verb_escalate, ALERTS("[ALT-42]", "page the next step now"), .since = WF_SCHEMA_9,
     .label = "Escalate"},
    {"reassign", wf_verb_reassign, ALERTS("ALT-42 WHO", "give the alert to people, a team or a schedule"),
     .since = WF_SCHEMA_9, .synonyms = "assign give", .label = "Reassign…", .form = &wf_form_reassign,
     .needs_quorum = true, .on_link = WF_VERB_LINK_ALERT},
    {"move", wf_verb_move, ALERTS("ALT-42 SERVICE", "give the alert to another service, which is paged"),
     .since = WF_SCHEMA_8, .label = "Move to another service…", .form = &wf_form_move, .needs_quorum = true,
     .on_link = WF_VERB_LINK_ALERT, .applies = wf_alert_is_movable},
    {"note", wf_verb_alert_note, ALERTS("ALT-42 TEXT", "add a note to the alert"), .since = WF_SCHEMA_9,
     .about = "ALT-", .label = "Add a note…", .form = &wf_form_alert_note},
    {"silence", wf_verb_silence, ALERTS("ALT-42 [2h] [because REASON]", "silence alerts like it, by default for an hour"),
     .since = WF_SCHEMA_9, .synonyms = "mute suppress", .label = "Silence alerts like it…", .form = &wf_form_silence,
     .needs_quorum = true},
    {"unsilence", wf_verb_unsilence, ALERTS("SILENCE", "end a silence"), .since = WF_SCHEMA_9, .synonyms = "unmute",
     .needs_quorum = true},
    {"declare", wf_verb_alert_declare, .usage = "ALT-42 sev2 [TITLE]", .since = WF_SCHEMA_9, .about = "ALT-",
     .label = "Declare an incident…", .form = &wf_form_alert_declare, .applies = wf_alert_lacks_incident},
    {"commander", wf_verb_commander, ALERTS("ALT-42", "page an incident commander"), .since = WF_SCHEMA_7,
     .label = "Page a commander"},
    {"attach", wf_verb_attach, ALERTS("ALT-42 INC-4", "attach the alert to an incident"), .since = WF_SCHEMA_9,
     .synonyms = "link", .label = "Attach to an incident…", .form = &wf_form_attach, .needs_quorum = true},
    {"hold", wf_verb_hold, ALERTS("[ALT-43 ...] behind ALT-42", "name the cause, so that the others stop paging"),
     .since = WF_SCHEMA_9},
    {"cause", wf_verb_cause, .usage = "ALT-42", .since = WF_SCHEMA_9, .label = "This is the cause",
     .applies = wf_alert_can_be_cause},
    {"release", wf_verb_release, ALERTS("[team TEAM, or SERVICE ...] behind ALT-42", "page for alerts that wait"),
     .since = WF_SCHEMA_9},
    {"undo", wf_verb_undo, ALERTS("ALT-42", "take back the naming of that cause"), .since = WF_SCHEMA_10},

    {"who", wf_verb_who, SHIFTS("[TEAM, SERVICE, SCHEDULE or INC-42]", "show who is on call, and who has which role"),
     .access = WF_VERB_READS, .synonyms = "oncall on-call schedule"},
    {"cover", wf_verb_cover, SHIFTS("[SCHEDULE] [next] [2h] [@NAME] [because REASON]",
     "ask for cover for your current or next shift, or for its first hours"), .since = WF_SCHEMA_9,
     .synonyms = "swap", .form = &wf_form_cover, .needs_quorum = true, .takes_periods = true,
     .example = "cover tomorrow 6pm to 8am @ada"},
    {"swap", wf_verb_swap, SHIFTS("[SCHEDULE] [DAY] @NAME [DAY] [because REASON]",
     "ask to trade your shift for theirs, by default the next ones"), .since = WF_SCHEMA_10,
     .synonyms = "trade switch", .form = &wf_form_swap, .needs_quorum = true, .takes_periods = true,
     .example = "swap monday with @ada for 12 Aug"},
    {"away", wf_verb_away, SHIFTS("DAY [to DAY] [@NAME] [because REASON]",
     "add time off, and ask for cover for your shifts in it"), .since = WF_SCHEMA_10,
     .synonyms = "time timeoff time-off off vacation holiday leave pto ooo sick", .form = &wf_form_away,
     .needs_quorum = true, .takes_periods = true, .example = "away 2 Aug to 13 Aug, or: away until monday"},
    {"accept", wf_verb_accept_cover, SHIFTS("ovr-17", "accept a cover request"), .since = WF_SCHEMA_9,
     .about = "ovr- off-", .needs_quorum = true},
    {"decline", wf_verb_decline_cover, SHIFTS("ovr-17", "decline a cover request"), .since = WF_SCHEMA_9,
     .about = "ovr- off-", .needs_quorum = true},
    {"takeover", wf_verb_takeover, SHIFTS("SCHEDULE [2h]", "go on call now, by default for an hour"),
     .since = WF_SCHEMA_9, .synonyms = "override", .form = &wf_form_takeover, .needs_quorum = true},
    {"cancel", wf_verb_cancel_time_off, .since = WF_SCHEMA_10, .about = "off-", .needs_quorum = true},
    {"cancel", wf_verb_cancel, SHIFTS("ovr-17", "cancel your cover request, or end your takeover"), .since = WF_SCHEMA_9,
     .needs_quorum = true},
    {"handoff", wf_verb_handoff, SHIFTS("[SCHEDULE] [note TEXT]", "show the loose ends, or leave a note for the next shift"),
     .since = WF_SCHEMA_9, .synonyms = "handover", .access = WF_VERB_READS_IF_BARE, .form = &wf_form_handoff,
     .needs_quorum = true},
    {"home", wf_verb_home, .since = WF_SCHEMA_9, .access = WF_VERB_READS},

    {"declare", wf_verb_declare, INCIDENTS("[ALT-42] [sev2] [TITLE]", "declare an incident, and command it"),
     .since = WF_SCHEMA_4, .synonyms = "incident new create", .form = &wf_form_declare},
    {"brief", wf_verb_brief, INCIDENTS("[INC-42]", "show what a newcomer needs"), .since = WF_SCHEMA_4,
     .access = WF_VERB_READS},
    {"note", wf_verb_note, INCIDENTS("[INC-42] [TEXT]", "add to the timeline"), .since = WF_SCHEMA_4,
     .synonyms = "comment", .form = &wf_form_note},
    {"sitrep", wf_verb_sitrep, INCIDENTS("[INC-42] [new, or broken: ... impact: ... doing: ... who: ...]",
     "show the newest sitrep, or post one"), .access = WF_VERB_READS_IF_BARE, .form = &wf_form_sitrep},
    {"update", wf_verb_update, INCIDENTS("[INC-42] [investigating|identified|progress|resolved [next 30m]: TEXT]",
     "tell customers"), .since = WF_SCHEMA_4, .form = &wf_form_update},
    {"customers", wf_verb_customers, INCIDENTS("[INC-42]", "show what customers were told"), .since = WF_SCHEMA_9,
     .access = WF_VERB_READS},
    {"task", wf_verb_task, INCIDENTS("[INC-42] [[@NAME] TITLE, or done 3]", "list, add or close tasks"),
     .since = WF_SCHEMA_4, .access = WF_VERB_READS_IF_BARE, .synonyms = "action todo"},
    {"severity", wf_verb_severity, INCIDENTS("[INC-42] sev1", "change the severity"), .since = WF_SCHEMA_4},
    {"confirm", wf_verb_confirm, INCIDENTS("[INC-42] [REASON]", "confirm the incident"), .since = WF_SCHEMA_4},
    {"major", wf_verb_major, INCIDENTS("[INC-42] [REASON]", "make it a major incident"), .since = WF_SCHEMA_4},
    {"unconfirm", wf_verb_unconfirm, INCIDENTS("[INC-42] [REASON]", "go back to investigating"),
     .since = WF_SCHEMA_4},
    {"offer", wf_verb_offer, INCIDENTS("[INC-42] [ROLE @NAME]", "offer ic, ops, ops/GROUP, comms, scribe or liaison"),
     .since = WF_SCHEMA_4, .synonyms = "role"},
    {"accept", wf_verb_accept, INCIDENTS("[INC-42] [ROLE]", "accept an offered role"), .since = WF_SCHEMA_4,
     .on_link = WF_VERB_LINK_OFFER},
    {"decline", wf_verb_decline, INCIDENTS("[INC-42] [ROLE]", "decline an offered role"), .since = WF_SCHEMA_4,
     .on_link = WF_VERB_LINK_OFFER},
    {"take", wf_verb_take, INCIDENTS("[INC-42] ROLE [REASON]", "take a vacant role, or take over"),
     .since = WF_SCHEMA_4, .synonyms = "claim"},
    {"ic", wf_verb_ic, .since = WF_SCHEMA_4},
    {"loop", wf_verb_loop, INCIDENTS("[INC-42]", "show what the commander is asked"), .access = WF_VERB_READS},
    {"answer", wf_verb_answer, INCIDENTS("[INC-42] TEXT", "answer that question")},
    {"later", wf_verb_later, INCIDENTS("[INC-42]", "postpone that question")},
    {"prompt", wf_verb_prompt, .since = WF_SCHEMA_9},
    // These two rows only add lines to the help.
    {"hold", wf_verb_hold, INCIDENTS("[INC-42] region=eu-west-1", "let a place's alerts wait while you command"),
     .since = WF_SCHEMA_10},
    {"release", wf_verb_release, INCIDENTS("[INC-42] [region=eu-west-1]", "end the hold of a place, so that it pages"),
     .since = WF_SCHEMA_10},
    {"merge", wf_verb_merge, INCIDENTS("INC-43 into INC-42 [REASON]", "end INC-43 as a duplicate"), .since = WF_SCHEMA_9,
     .synonyms = "duplicate", .needs_quorum = true},
    {"resolve", wf_verb_resolve, INCIDENTS("[INC-42 or ALT-42] [REASON]", "resolve the incident, or an alert"),
     .since = WF_SCHEMA_4, .synonyms = "close"},
    {"keep", wf_verb_keep, INCIDENTS("INC-42 [2 5]", "keep a resolved incident's open tasks as action items"),
     .since = WF_SCHEMA_9, .needs_quorum = true},
    {"reopen", wf_verb_reopen, INCIDENTS("[INC-42] [REASON]", "reopen a resolved incident"), .since = WF_SCHEMA_4},
};
// clang-format on

const struct wf_verb *wf_verb_at(size_t i)
{
    return i < sizeof verbs / sizeof *verbs ? &verbs[i] : NULL;
}

static const char *next_word(const char *text)
{
    text += strspn(text, WF_BLANKS);
    text += strcspn(text, WF_BLANKS);
    return text + strspn(text, WF_BLANKS);
}

static bool begins_with_any(const char *text, const char *prefixes)
{
    for (const char *p = prefixes; *p; p = next_word(p))
        if (strncasecmp(text, p, strcspn(p, " ")) == 0)
            return true;
    return false;
}

const struct wf_verb *wf_verb_find(const char *text, int schema)
{
    const char *name = text + strspn(text, WF_BLANKS);
    size_t len = strcspn(name, WF_BLANKS);
    const struct wf_verb *v;

    for (size_t i = 0; (v = wf_verb_at(i)); i++)
        if (v->since <= schema && strlen(v->name) == len && strncasecmp(name, v->name, len) == 0 &&
            (!v->about || begins_with_any(next_word(text), v->about)))
            return v;
    return NULL;
}

bool wf_verb_only_reads(const char *text, int schema)
{
    const struct wf_verb *v = wf_verb_find(text, schema);
    const char *rest = next_word(text);

    if (strncasecmp(rest, "INC-", strlen("INC-")) == 0)
        rest = next_word(rest);
    return !v || v->access == WF_VERB_READS || (v->access == WF_VERB_READS_IF_BARE && !*rest);
}

bool wf_verb_answers_page(const char *text, int schema)
{
    const struct wf_verb *v = wf_verb_find(text, schema);

    if (v && v->run == wf_verb_resolve)
        return begins_with_any(next_word(text), "ALT-");
    return v && (v->run == wf_verb_ack || v->run == wf_verb_snooze || v->run == wf_verb_escalate ||
                 v->run == wf_verb_accept || v->run == wf_verb_decline);
}
