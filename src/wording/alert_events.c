// SPDX-License-Identifier: Apache-2.0
// The rules for PagerRecord: the lines of an alert's notification log.
#include "wording/rules.h"

#define ON(action, ...)                                                                            \
    [WF__PAGER_ACTION__##action] = (const struct wf_phrase[])                                      \
    {                                                                                              \
        __VA_ARGS__,                                                                               \
        {                                                                                          \
            0                                                                                      \
        }                                                                                          \
    }

// "ALT-4 to ada by SMS: twilio has taken it"
#define PAGE(stored, shown)                                                                        \
    {                                                                                              \
        "* to * by $: " stored, "{1:page} to {2:user} by {3:channel}: " shown                      \
    }

static const struct wf_phrase *const by_action[] = {
    ON(TRIGGERED,
       {"$ is a call by *: *", "{2:user} requested responders in {alert_id}: {3:summary}"},
       {"$ of $ is now $: *", "{alert_id} on {service:service} is now {3:lower}: {4:summary}"},
       {"$ of $ (shadow) is now $: *",
        "{alert_id} on {service:service} (shadow) is now {3:lower}: {4:summary}"},
       {"$ of $ is $: *", "{alert_id} triggered on {service:service} ({3:lower}): {4:summary}"},
       {"$ of $ (shadow) is $: *",
        "{alert_id} triggered on {service:service} ({3:lower}, shadow): {4:summary}"}),
    ON(SUPPRESSED,
       {"$ is held back by * until $ at the latest",
        "{alert_id} is suppressed by {2:hold} until {3:time} at the latest"},
       {"$ is held back by * until $", "{alert_id} is suppressed by {2:hold} until {3:time}"},
       {"$ is held back by *", "{alert_id} is suppressed by {2:hold}"},
       {"$ has low urgency by its severity", "{alert_id} has low urgency because of its severity"},
       {"$ has low urgency until the support hours begin at $",
        "{alert_id} has low urgency until the support hours begin at {2:time}"},
       {"A spooled alert pages nobody: $ was resolved after it. It said: *",
        "An alert that was accepted without a quorum pages nobody, because {1} was resolved later: "
        "{2}"}),
    ON(FLAPPING,
       {"$ waits $ s less before paging, because its key was firing shortly before",
        "{alert_id} waits {2} s less before paging, because its key was firing shortly before"}),
    ON(ROUTED,
       {"$ came from $ by the route $",
        "{alert_id} was routed from {2:service} by the route {3:route}"},
       {"$ follows the escalation policy $, chosen by the route $",
        "{alert_id} follows the escalation policy {2:policy}, chosen by the route {3:route}"}),
    ON(UNMATCHED,
       {"$ is not routed*: $ has too many open alerts",
        "{alert_id} is not routed<{2}>: {3:service} has too many open alerts"},
       {"$ is not routed to every recipient: no route takes *, and $ cannot page",
        "{alert_id} is not routed to every recipient: no route takes {2}, and {3:service} cannot "
        "page"},
       {"$ is not attached to $: the team $ restricts it",
        "{alert_id} is not attached to {2}: the team {3:team} restricts it"}),
    ON(UPDATED, {"$ has new text (update $): *", "{alert_id} was updated (update {2}): {3}"},
       {"key-$ changed the * of ALT-$",
        "The integration< {/actor.name:integration!}> changed the {2} of {alert_id}"}),
    ON(TRUNCATED, {"$ was cut to fit: *", "{alert_id} was truncated: {2}"}),
    ON(NOTED, {"@ added a note to $: *", "{actor} added a note to {alert_id}: {2}"}),
    ON(ESCALATED, {"$ comes to *", "{alert_id} is assigned to {2:people}"},
       {"$ would come to *", "{alert_id} would be assigned to {2:people}"}),
    ON(NOBODY,
       {"$ cannot reach $ any more: their contacts or their role are gone",
        "{alert_id} can no longer page {2:user}: their contact methods or their role were removed"},
       {"$ cannot reach *: no contact for $ urgency",
        "{alert_id} cannot page {2:people}: no contact method for {3} urgency"},
       {"$ at step $: *", "{alert_id} at step {2}: {3:gap}"},
       {"$ lacks somebody: *", "{alert_id} cannot page everybody: {2:gap}"},
       {"$ pages nobody: its policy has no steps",
        "{alert_id} pages nobody: its escalation policy has no steps"},
       {"$ pages nobody: its service has no policy",
        "{alert_id} pages nobody: its service has no escalation policy"},
       {"$ does not wait: *", "{alert_id} escalates at once: {2}"},
       {"A spooled command is refused: *",
        "A request that was accepted without a quorum was rejected later: {1}"},
       {"*", "{1:notice}"}),
    ON(ACKNOWLEDGED, {"@ acknowledged ALT-$", "{actor} acknowledged {alert_id}"},
       {"@ snoozed ALT-$", "{actor} snoozed {alert_id}"},
       {"@ is coming for ALT-$", "{actor} accepted {alert_id}"},
       {"@ comes later for ALT-$", "{actor} will respond to {alert_id} later"},
       {"@ acknowledged an earlier firing of ALT-$",
        "{actor} acknowledged an earlier firing of {alert_id}"},
       {"@ came too late to acknowledge ALT-$",
        "{actor} acknowledged {alert_id} too late: the alert had changed"}),
    ON(EXTENDED,
       {"$ stays acknowledged during *", "{alert_id} stays acknowledged during {2:hold}"}),
    ON(DECLINED, {"@ escalated ALT-$", "{actor} escalated {alert_id}"},
       {"@ cannot come for ALT-$", "{actor} declined {alert_id}"}),
    ON(REASSIGNED, {"@ reassigned ALT-$", "{actor} reassigned {alert_id}"}),
    ON(LINKED,
       {"@ called the incident commander for $: see $",
        "{actor} paged the incident commander for {alert_id}: see {2}"},
       {"@ attached ALT-$ to $", "{actor} attached {alert_id} to {2}"},
       {"@ merged ALT-$ into $", "{actor} merged {alert_id} into {2}"},
       {"$ has other recipients, who have their own alerts in *",
        "{alert_id} has other recipients, who have their own alerts in {2:services}"},
       {"$ will be resolved when $ stops repeating it",
        "{alert_id} will be resolved when the integration< {2:integration!}> stops repeating it"}),
    ON(HELD, {"Pages to $ by $ wait $ s for the limit on how often a phone rings",
              "Pages to {1:user} by {2:channel} wait {3} s because of the rate limit"}),
    ON(LIMIT_EXCEEDED,
       {"$ is critical, so the page to $ by $ exceeds the rate limit",
        "{alert_id} is critical, so the page to {2:user} by {3:channel} exceeds the rate limit"}),
    ON(NOT_NOTIFIED,
       {"$ stopped paging before $ could be notified",
        "{alert_id} stopped paging before {2:user} could be notified"},
       {"$ stopped paging before $ and $ more could be notified",
        "{alert_id} stopped paging before {2:user} and {3} more could be notified"}),
    ON(REOPENED, {"$ is at its first step: *", "{alert_id} restarts its escalation: {2:cause}"},
       {"* had $ ALT-$ with an access that is revoked",
        "{1:user} had {2} {alert_id} with a credential that is now revoked"}),
    ON(DOUBTED, {"$ *: its next firing pages", "{alert_id} {2:cause}: its next firing pages"}),
    ON(RESOLVED, {"ALT-$ is over (*)", "{alert_id} is resolved ({2:cause})"},
       {"@ resolved ALT-$", "{actor} resolved {alert_id}"}),
    ON(ATTEMPT,
       PAGE("$ sends through *",
            "sending through {provider:provider} (from server {node})<{?repeat}, may be a repeat>"),
       PAGE("$ sent through *",
            "tried through {provider:provider} (from server {node})<{?repeat}, a repeat>")),
    ON(SENT, PAGE("*", "{4:delivery}")),
    ON(DELIVERED, PAGE("*", "{4:delivery}")),
    ON(FAILED, PAGE("*", "{4:delivery}")),
    ON(CANCELLED, PAGE("*", "{4:delivery}")),
    ON(GIVEN_UP, PAGE("*", "undeliverable, {4}")),
    ON(CHANGE, {"Change of $: *", "Change to {1:service}: {2}"}),
    ON(HANDOFF_NOTE,
       {"@ wrote a handoff note in $", "{actor} wrote a handoff note in {1:schedule}"},
       {"@ deleted a handoff note in $", "{actor} deleted a handoff note in {1:schedule}"}),
    ON(NEAR_LIMIT, {"*", "{1:trouble}"}),
    ON(ON_CALL, {"*", "{1:notice}"}),
    ON(RETENTION,
       {"@ has resolved alerts kept for ever",
        "{actor} turned off the deletion of resolved alerts"},
       {"@ has resolved alerts kept for *", "{actor} set resolved alerts to be kept for {1}"}),
};

const struct wf_phrase *wf_alert_event_phrases(Wf__PagerAction action)
{
    return (size_t)action < sizeof by_action / sizeof by_action[0] ? by_action[action] : NULL;
}
