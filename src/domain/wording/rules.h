// SPDX-License-Identifier: Apache-2.0
// The rules by which src/domain/wording builds a sentence. The first rule of a list that applies wins.
//
// `stored` is the format of the whole stored sentence, or NULL if the typed fields say everything:
//
//     $   one word          *   any text          @   the name of the actor
//
// A display name may contain any words, so rules with @ also test the typed fields that tell them apart.
//
// `shown` is the result. A rule does not apply if one of its values is empty:
//
//     {1}            the first $ or * of `stored`
//     {actor}        who did it
//     {it}, {its}    in a finding: its subject
//     {title}        a field of the subject, such as Event.declared; {/seq} is one of the event
//     {owner:user}   a value through a filter: user, time, day, clock, moment, lower, reason, or a list in
//                    wf_phrase_lists. The values of a repeated field are joined with commas
//     {days}         in MessageFacts: from starts_at to ends_at, as "14 to 18 Jan"
//     {shifts}       in MessageFacts: "7 shifts, 09:00 to 18:00, Mon 18 to Sun 24 Jan (CET)"; also {other_shifts}
//     {people}       in a PagerRecord: its users, each with the reason why they are paged
//     {1:service}    an ID as its display name. Also team, schedule, policy, route, probe, heartbeat,
//                    vital, provider, integration, stakeholder, webhook, checklist, silence,
//                    runbook, maintenance and site
//     {1:service!}   the same, but empty if the resource is gone or has no display name
//     {resource}     in a ConfigChanged: the resource's display name then, or else now
//     {1:where}      "schedule ops" as "schedule Operations"; see wf_resource_phrase_lists
//     {?closed}      only a condition: the field is set. {?to=MAJOR}: it has that value
//     {!closed}      the opposite. A zero counts as not set only in an int32
//     {?to_person}   the audience's medium is WF_MEDIUM_PERSON
//     <: {reason}>   a part that is left out if one of its values is empty
#ifndef WF_WORDING_RULES_H
#define WF_WORDING_RULES_H

#include "domain/wording/describe.h"

enum { WF_FIELD_SHOWN = 300 }; // bytes of a field, as in the stored sentences

// For a message with the field `recurrence`: " (every day, 14 times in all)", or nothing.
#define WF_RECURRENCE                                                                              \
    "<{?recurrence} (><{?recurrence.daily}every day, ><{recurrence.per_week} a week, >"            \
    "<{recurrence.count} times in all)>"

struct wf_phrase {
    const char *stored, *shown; // a list ends with {0}
};

// Parts that occur in several sentences. Text that no phrase matches stays as it is.
struct wf_phrase_list {
    const char *name;
    const struct wf_phrase *phrases;
};
extern const struct wf_phrase_list wf_phrase_lists[], wf_resource_phrase_lists[];

// Returns the rules for an event, or NULL, and sets *subject to the message that their fields are in.
const struct wf_phrase *wf_event_phrases(const Wf__Event *e, const ProtobufCMessage **subject);
const struct wf_phrase *wf_alert_event_phrases(Wf__PagerAction action);

struct wf_wording_input {
    const char *stored;
    const ProtobufCMessage *subject; // may be NULL
    const Wf__Event *event;          // may be NULL
    const char *name;                // for {it} and {its}; NULL: those words themselves
};

// Returns the result of the first rule that applies, or NULL.
const char *wf_phrases_apply(struct wf_audience *to, const struct wf_phrase *phrases,
                             const struct wf_wording_input *in);
// The same for a text without fields. Returns that text if no rule applies.
const char *wf_phrases_reword(struct wf_audience *to, const struct wf_phrase *phrases,
                              const char *stored);

// Applies a single rule to a text without fields. NULL if it does not apply.
static inline const char *wf_phrase_apply(struct wf_audience *to, const char *format,
                                          const char *shown, const char *stored)
{
    return wf_phrases_apply(to, (const struct wf_phrase[]){{format, shown}, {0}},
                            &(struct wf_wording_input){.stored = stored});
}

// Fills a template from a message's fields. NULL if shown is NULL, or one of its values is empty.
static inline const char *wf_template_apply(struct wf_audience *to, const char *shown,
                                            const ProtobufCMessage *subject)
{
    return wf_phrases_apply(to, (const struct wf_phrase[]){{NULL, shown}, {0}},
                            &(struct wf_wording_input){.stored = "", .subject = subject});
}

// Returns the current display name of the person or service account that caused the event, or NULL.
const char *wf_actor_name(struct wf_audience *to, const Wf__Event *e);

#endif
