// SPDX-License-Identifier: Apache-2.0
#include "domain/wording/notices.h"

#include <string.h>

#include "proto/arena.h"
#include "domain/wording/changed_shifts.h"
#include "domain/wording/rules.h"

// Each part is a template (domain/wording/rules.h). Without a heading, the whole message is the heading.
// Without a subject, the heading is the subject.
struct form {
    const char *label, *text, *subject, *heading, *lead, *button, *path, *sender, *why;
    const char *facts[5][2];
    bool has_periods; // it says itself what MessageFacts.changed_periods has
};

#define NOTICE(kind, name, ...) [WF__NOTICE_KIND__##kind] = {.label = name, __VA_ARGS__}
#define LINK(shown, to)         .button = (shown), .path = (to)
#define PROFILE                 LINK("Open your profile", "/me")
#define POSTMORTEM(shown)       LINK(shown, "/i/{id}/review")
#define CUSTOMERS(shown)        LINK(shown, "/i/{id}?tab=customers"), .heading = "{text}"
#define INCIDENT                "Incident", "{id}"
#define DUE_DATE                "<{detail}><{!detail}{ends_at:day}>"
#define RESPONDED                                                                                  \
    "You had a role in this incident, were asked to join it, or responded to one of its alerts."
#define UNEXPECTED "If you did not expect this, tell an admin at once."
#define WHO        "<{user:user}><{user_label}>"

// Parts of the messages about shifts.
#define SCHEDULES    "{id:schedule}< and {other_id:schedule}>< and {other_number} other schedules>"
#define PERIOD       " in " SCHEDULES ", {starts_at:moment} to {ends_at:moment}."
#define STARTING     " in {id:schedule}, starting {starts_at:moment}."
#define OTHER_PERIOD "{other_starts_at:moment} to {other_ends_at:moment}"
#define RETURN       "{!other_shifts}take " OTHER_PERIOD
#define SWAP         "<{?other_starts_at}swap><{!other_starts_at}cover>"
#define SWAP_WITH    "<{?other_starts_at}swap with><{!other_starts_at}cover>"
#define STILL_ASKS   " still <{?other_starts_at}asks you to swap><{!other_starts_at}needs cover for> "
#define SHIFTS       "<{number} shifts><{!number}a shift>"
#define NEEDED                                                                                     \
    "<{shifts}><{!shifts}{number} shifts><{!number}a shift> in " SCHEDULES                         \
    "<{!shifts}, {starts_at:moment} to {ends_at:moment}>."
#define OVERRIDE                                                                                   \
    "an override (<{to_users:user} instead of {from_users:user}><{!from_users}{to_users:user} on " \
    "call><{!to_users}{from_users:user} off call>)"
#define SCHEDULE LINK("Open the schedule", "/oncall/{id}")
#define SHIFT(shown, ...)                                                                          \
    LINK(shown, "/oncall<{!other_id}{!other_number}/{id}>"),                                       \
        .facts = {{"Schedule", SCHEDULES},                                                         \
                  {"When", "{shifts}"},                                                            \
                  {"From", "{!shifts}{starts_at:moment}"},                                         \
                  {"Until", "{!shifts}{ends_at:moment}"},                                          \
                  __VA_ARGS__}
#define BY(head, rest)      .heading = WHO " " head, .text = WHO " " head rest, .sender = WHO
#define CHANGED(head, rest) BY(head, rest), SHIFT("Open the schedule")
#define CLOSED(reason)                                                                             \
    .text = "Watchfire closed your " SWAP " request" PERIOD " " reason,                            \
    .subject = "Your " SWAP " request was closed, {days}",                                         \
    .heading = "Your " SWAP " request was closed", .lead = (reason), .sender = "Watchfire",        \
    SHIFT("Open the schedule")

#define UNCOVERED(head)                                                                            \
    .text = head " <{user:user}><{!user}you> for " NEEDED " " STILL_ON_CALL,                       \
    .heading = head " <{user:user}><{!user}you>",                                                  \
    .subject = head " <{user:user}><{!user}you>, {days}", .lead = STILL_ON_CALL,                   \
    .sender = "Watchfire", SHIFT("Open the schedule")
#define STILL_ON_CALL                                                                              \
    "<{user:user} stays on call until you create an override or somebody accepts.><{!user}You "    \
    "stay "                                                                                        \
    "on call: ask a colleague directly, or the schedule's owner.>"

// Parts of the warnings that somebody with a shift cannot be paged.
#define SHIFT_TIMES                                                                                \
    {"From", "{starts_at:moment}"},                                                                \
    {                                                                                              \
        "Until", "{ends_at:moment}"                                                                \
    }
#define OWN_OBSTACLE                                                                               \
    "<{?detail=NO_CONTACT_METHOD}You have no verified contact method for urgent pages. >"          \
    "<{?detail=NO_PROVIDER_FOR_USER}No provider sends to your contact methods. >"                  \
    "<{?detail=PROVIDERS_FAIL_FOR_USER}The last page to you was not delivered. >"                  \
    "<{?detail=ONLY_EMAIL_LEFT}Only email or chat reaches you, which wakes nobody. >"              \
    "Set up a contact method in your profile, and test it."
#define OBSTACLE                                                                                   \
    "<{?detail=NO_CONTACT_METHOD}They have no verified contact method for urgent pages. >"         \
    "<{?detail=NO_PROVIDER_FOR_USER}No provider sends to their contact methods. >"                 \
    "<{?detail=PROVIDERS_FAIL_FOR_USER}The last page to them was not delivered. >"                 \
    "<{?detail=ONLY_EMAIL_LEFT}Only email or chat reaches them, which wakes nobody. >"             \
    "<{?number}They were warned too. ><{!number}Watchfire has no way to warn them. >"              \
    "Ask them to set up a contact method, or give the shift to somebody else."

// Parts of the answers to requests for a commander, responders or a role.
#define THEY "{to_users:user}< and {other_number} more>"
#define YOUR_REQUEST                                                                               \
    "<{?request=COMMANDER_REQUEST}your request for a commander>"                                   \
    "<{?request=COMMANDER_REQUEST} for {id}>"                                                      \
    "<{?request=RESPONDER_REQUEST}your responder request>"                                         \
    "<{?request=HANDOFF}{!detail}your offer of command><your offer of the {detail:duty} role>< "   \
    "in {other_id}>"
#define WHAT_NEXT                                                                                  \
    "< Still waiting for {from_users:user}.>"                                                      \
    "<{!from_users}{!number}{?request=COMMANDER_REQUEST}{!other_id} Declare the incident and "     \
    "command it yourself.>"                                                                        \
    "<{!from_users}{!number}{?request=COMMANDER_REQUEST}{?other_id} Add responders, or phone "     \
    "somebody.>"                                                                                   \
    "<{!from_users}{?request=RESPONDER_REQUEST} If you still need help, add other responders, or " \
    "phone them.>"                                                                                 \
    "<{?request=HANDOFF} Offer it to somebody else.>"
#define ANSWER(head, rest)                                                                         \
    .text = head "." rest, .heading = (head), .lead = (rest),                                      \
    LINK("Open the <{?other_id}incident><{!other_id}alert>",                                       \
         "</i/{other_id}><{!other_id}/alerts/{id}>")

// Parts of the messages about credentials that expire.
#define REPLACE_TOKEN                                                                              \
    "After the expiry, its requests will be refused. Give whatever uses it a new token, or log "   \
    "the CLI in again."
#define REPLACE_CERTIFICATE                                                                        \
    "After the expiry, its requests will be refused. Ask an admin for a new certificate, and "     \
    "install it wherever you use it."
#define EXPIRY_FACTS                                                                               \
    {"Expires", "{ends_at:moment}"},                                                               \
    {                                                                                              \
        "Last used", "{starts_at:day}"                                                             \
    }

static const struct form notices[] = {
    NOTICE(REQUEST_ACCEPTED, "Accepted", ANSWER(THEY " accepted " YOUR_REQUEST, "")),
    NOTICE(REQUEST_POSTPONED, "Later",
           ANSWER(THEY " will join later, in reply to " YOUR_REQUEST, WHAT_NEXT)),
    NOTICE(REQUEST_DECLINED, "Declined", ANSWER(THEY " declined " YOUR_REQUEST, WHAT_NEXT)),
    NOTICE(REQUEST_UNANSWERED, "No answer",
           ANSWER(THEY " did not answer " YOUR_REQUEST " in time", WHAT_NEXT)),
    NOTICE(REQUEST_CLOSED, "Closed",
           ANSWER(THEY " had not accepted " YOUR_REQUEST " when it was closed", "")),
    NOTICE(COMMANDER_DECLARED, "Accepted",
           ANSWER(THEY " declared {other_id} for {id}, and is its commander", "")),
    NOTICE(COVER_REMINDER, "Reminder",
           .text = WHO STILL_ASKS NEEDED " Accept or decline under On-call in the console.",
           .subject = "Reminder: can you " SWAP_WITH "<{!other_starts_at} for> " WHO ", {days}?",
           .heading = WHO STILL_ASKS SHIFTS, .sender = "Watchfire", SHIFT("Review request")),
    NOTICE(COVER_UNANSWERED, "Not covered", UNCOVERED("Nobody has agreed to " SWAP_WITH)),
    NOTICE(COVER_ALL_DECLINED, "Not covered",
           UNCOVERED("Everybody who was asked has declined to cover")),
    NOTICE(OWN_SHIFT_UNREACHABLE, "On-call",
           .text = "You cannot be paged for your shift" STARTING " " OWN_OBSTACLE,
           .subject = "You cannot be paged for your shift, {days}",
           .heading = "You cannot be paged for your shift in {id:schedule}", .lead = OWN_OBSTACLE,
           .sender = "Watchfire", PROFILE, .facts = {SHIFT_TIMES},
           .why = "If you cannot log in, ask an admin for a new invitation."),
    NOTICE(SHIFT_UNREACHABLE, "On-call",
           .text = "{user:user} cannot be paged for their shift" STARTING " " OBSTACLE,
           .subject = "{user:user} cannot be paged for their shift, {days}",
           .heading = "{user:user} cannot be paged for their shift in {id:schedule}",
           .lead = OBSTACLE, .sender = "Watchfire", SCHEDULE, .facts = {SHIFT_TIMES},
           .why = "You get this as the schedule's owner, or as an admin if it has none."),
    NOTICE(VERIFICATION_CODE, "Verification",
           .text = "Your code is {number}. Enter it in your profile.",
           .subject = "Your Watchfire verification code is {number}",
           .heading = "Your code is {number}",
           .lead = "Enter it in your profile to verify this address.", PROFILE,
           .why = "Somebody added this address as a contact method. If that is a mistake, ignore "
                  "this email."),
    NOTICE(LOGIN_LINK, "Login", .subject = "Your Watchfire login link",
           .heading = "Log in to Watchfire",
           .lead = "This link logs you in as {id:user}. It works once, within {number} minutes.",
           .button = "Log in", .why = "If you did not ask for it, ignore this email."),
    NOTICE(INVITATION, "Invitation", .subject = WHO " invited you to Watchfire",
           .heading = "Join your team in Watchfire",
           .lead = "Your team uses Watchfire for on-call and incidents. This link logs you in as "
                   "{id:user}<{?other_number} and sets up how you are paged>. It works once, "
                   "<within {number} days><{!number}and expires soon>.",
           .button = "Accept the invitation", .sender = WHO),
    NOTICE(PROVIDER_TEST, "Test",
           .text = "This tests the provider {id:provider}. There is nothing to do.",
           .subject = "Provider test from Watchfire", LINK("Open providers", "/providers"),
           .why = "You get it because you are on call."),
    // query/wording/handoff_wording.c completes these four from the schedule.
    NOTICE(SHIFT_CHANGE, "On-call", SCHEDULE,
           .text = "On call in {id:schedule} now: <{to_users:user}><{!to_users}nobody><. No "
                   "longer: {from_users:user}>"),
    NOTICE(SHIFT_REMINDER, "Reminder",
           .text = "Your shift in {id:schedule} starts {starts_at:moment}",
           .subject = "Your shift starts {starts_at:moment}",
           .heading = "Your shift in {id:schedule} is coming up",
           .lead = "If you cannot take it, request cover or swap it.", SCHEDULE,
           .why = "You chose this reminder in your profile.",
           .facts = {{"From", "{starts_at:moment}"}}),
    NOTICE(SHIFT_ENDING, "Handoff", SCHEDULE,
           .text = "Your shift in {id:schedule} ends {ends_at:moment}<. Next: {to_users:user}>"),
    NOTICE(HANDOFF_NOTE, "Handoff", BY("left you a note in {id:schedule}", ": {text}"),
           .subject = "Handoff note from " WHO, SCHEDULE),
    NOTICE(
        COVER_REQUESTED, "<{?other_starts_at}Swap><{!other_starts_at}Cover> request",
        .text = WHO " asks <{?to_users}you><{!to_users}someone> to " SWAP " " NEEDED
                    "< In return, they take {other_shifts}.>< In return, they " RETURN
                    ".> Accept or decline under On-call in the console.< Reason: {text}>",
        .subject =
            "Can you <{?other_starts_at}swap with><{!other_starts_at}cover for> " WHO ", {days}?",
        .heading =
            WHO " <{?other_starts_at}asks you to swap><{!other_starts_at}needs cover for> " SHIFTS,
        .lead = "“{text}”", .sender = WHO,
        SHIFT("Review request",
              {"In return", "{?other_starts_at}<They take {other_shifts}><They " RETURN ">"}),
        .why =
            "{!to_users}Everybody in the schedule was asked. The first to accept takes the shift."),
    NOTICE(COVER_ACCEPTED, "Accepted",
           BY("accepted your " SWAP " request", PERIOD "< In return, you " RETURN ".>"),
           .subject = WHO " covers for you, {days}", .has_periods = true,
           SHIFT("Open the schedule", {"In return", "You " RETURN})),
    NOTICE(COVER_DECLINED, "Declined",
           CHANGED("declined your " SWAP " request", PERIOD " The shift is still yours."),
           .subject = WHO " cannot cover for you, {days}", .lead = "The shift is still yours."),
    NOTICE(COVER_CANCELLED, "Cancelled", CHANGED("cancelled a " SWAP " request", PERIOD),
           .subject = WHO " cancelled a " SWAP " request, {days}"),
    NOTICE(OVERRIDE_CREATED, "Override", CHANGED("created " OVERRIDE, PERIOD),
           .subject = "Override created in " SCHEDULES ", {days}"),
    NOTICE(OVERRIDE_DELETED, "Override", CHANGED("deleted " OVERRIDE, PERIOD),
           .subject = "Override deleted in " SCHEDULES ", {days}"),
    NOTICE(SWAP_CANCELLED, "Cancelled",
           BY("cancelled a swap", PERIOD
              "< {from_users:user} has that shift again.>< {to_users:user} is on call again "
              "from " OTHER_PERIOD ".><{!other_starts_at} The other shift of the swap has ended.>"),
           .subject = WHO " cancelled a swap, {days}", .has_periods = true,
           .lead = "{from_users:user} has this shift again.<{!other_starts_at} The other shift of "
                   "the swap has ended.>",
           SHIFT("Open the schedule", {"Also undone", "{to_users:user} has " OTHER_PERIOD})),
    NOTICE(COVER_UNAVAILABLE, "Closed",
           CLOSED("{to_users:user} can no longer be on call. <{?number}Everyone in the schedule "
                  "was asked instead. You stay on call until someone accepts.><{!number}The shift "
                  "is still yours.>")),
    NOTICE(COVER_NOT_NEEDED, "Closed", CLOSED("You are no longer on call in that period.")),
    NOTICE(SWAP_IMPOSSIBLE, "Closed",
           CLOSED("The shift that you would take in return has ended or moved. Your own shift is "
                  "still yours.")),
#define SWAP_CAUSE                                                                                 \
    "<{?text=SHIFTS}the rotation or another override has changed><{?text=SCHEDULE}the schedule "   \
    "was deleted><{?text=USER}{user:user} can no longer be on call>."
#define SWAP_OUTCOME                                                                               \
    "{to_users:user} no longer replaces {from_users:user} from {starts_at:moment} to "             \
    "{ends_at:moment}. <{?detail=UNDONE}{from_users:user} no longer replaces {to_users:user} "     \
    "from " OTHER_PERIOD ".><{?detail=WORKED}{from_users:user} has already worked " OTHER_PERIOD   \
    " for {to_users:user}><{?detail=RUNNING}{from_users:user} stays on call for {to_users:user} "  \
    "until {other_ends_at:moment}><{!detail=UNDONE}, and gets no shift in return.>"                \
    "< {other_number} more of your swaps ended too.>"
#define THE_SWAP "The swap of {to_users:user} and {from_users:user} in {id:schedule} has ended"
    NOTICE(SWAP_ENDED, "Swap ended", .text = THE_SWAP ": " SWAP_CAUSE " " SWAP_OUTCOME,
           .subject = "Your swap in {id:schedule} has ended, {days}", .heading = THE_SWAP,
           .lead = "It ended because " SWAP_CAUSE " " SWAP_OUTCOME, .sender = "Watchfire",
           LINK("Check your shifts", "/oncall<{!text=SCHEDULE}/{id}>")),
#define TIME_OFF(did, note)                                                                        \
    .text = WHO " " did ", {starts_at:moment} to {ends_at:moment}.< {?number}" note ">",           \
    .subject = WHO " " did ", {days}", .heading = WHO " " did, .lead = "{?number}" note,           \
    .sender = WHO, LINK("Open time off", "/time-off"), .facts = {SHIFT_TIMES}
#define COVER_ASKED "Cover was requested. You stay on call until someone accepts."
    NOTICE(TIME_OFF_ADDED, "Time off", TIME_OFF("added time off for you", COVER_ASKED)),
    NOTICE(TIME_OFF_CHANGED, "Time off", TIME_OFF("changed your time off", COVER_ASKED)),
    NOTICE(TIME_OFF_DELETED, "Time off",
           TIME_OFF("deleted your time off", "Cover that was accepted stays.")),
#define NEXT_STEP                                                                                  \
    "<{?number}It has requested cover. You stay on call until someone accepts.><{!number}The "     \
    "schedule has too many overrides, so request cover yourself.>"
    NOTICE(TIME_OFF_CONFLICT, "Conflict",
           .text = "Watchfire found shifts during your time off" PERIOD " " NEXT_STEP,
           .subject = "On call during your time off, {days}",
           .heading = "You are on call during your time off", .lead = NEXT_STEP,
           .sender = "Watchfire", SHIFT("Open the schedule")),
    NOTICE(SHIFTS_GAINED, "Shifts", CHANGED("gave you new shifts", STARTING),
           .subject = "New shifts in {id:schedule}"),
    NOTICE(SHIFTS_LOST, "Shifts", .text = WHO " removed shifts of yours" STARTING,
           .heading = WHO " removed some of your shifts",
           .subject = "Fewer shifts in {id:schedule}", .sender = WHO, SHIFT("Open the schedule")),
    NOTICE(SHIFTS_CHANGED, "Shifts", CHANGED("changed your shifts", STARTING),
           .subject = "Your shifts in {id:schedule} have changed"),
#define DIFFERENCE                                                                                 \
    WHO " <{?detail=ON}put you on call><{?detail=OFF}took you off call><{?detail=GAINED}gave you " \
        "new shifts><{?detail=LOST}removed shifts of yours><{?detail=BOTH}changed your shifts>< "  \
        "in {id:schedule}>"
    NOTICE(SHIFT_DIFFERENCE, "Shifts", .text = DIFFERENCE "<{!detail=ON}{!detail=OFF}.>",
           .heading = DIFFERENCE, .sender = WHO, LINK("Check your shifts", "/oncall</{id}>")),
    NOTICE(SHIFT_DIFFERENCES_OMITTED, "Shifts",
           .text = "Your shifts <{!detail}have changed again, too often for a message each time>"
                   "<{?detail}changed while your account was deactivated>. Check them "
                   "under On-call in the console.",
           .heading = "Your shifts have changed<{!detail} again>",
           .lead = "<{!detail}There were too many changes to send a message for each>"
                   "<{?detail}This happened while your account was deactivated>.",
           .sender = "Watchfire", LINK("Check your shifts", "/oncall")),
#define SUCCESSION                                                                                 \
    WHO "<{!from_users} has>< and {from_users:user} have> left. You take over their "              \
        "<{?number}on-call duties><{?number}{?other_number} and ><{?other_number}resources>."
    NOTICE(SUCCESSOR, "Offboarding", .text = SUCCESSION, .heading = SUCCESSION,
           .subject = "You take over from " WHO, LINK("Open on-call", "/oncall")),
    NOTICE(ROLES_INHERITED, "Handoff", .text = WHO " has left. Your roles in {id} are now: {text}.",
           .subject = "You take over from " WHO " in {id}", LINK("Open the incident", "/i/{id}")),
    NOTICE(UPDATE_DUE, "Reminder",
           .text = "A status update for {id} is due in {number} min: {text}",
           .subject = "Status update for {id} due in {number} min", .heading = "{text}",
           .lead = "Customers were promised an update within {number} min. Post one, even if "
                   "little has changed.",
           LINK("Post status update", "/i/{id}"), .facts = {{INCIDENT}}),
    NOTICE(DRILL_UPDATE_DUE, "Drill",
           .text = "[DRILL] A status update for {id} is due in {number} min: {text}",
           .subject = "[DRILL] Status update for {id} due in {number} min", .heading = "{text}",
           .lead = "You promised an update within {number} min.",
           LINK("Post status update", "/i/{id}")),
    NOTICE(STATUS_ENTRY_OPEN, "Reminder",
           .text = "{id} is resolved, but the status page still shows it as ongoing: {text}",
           .subject = "{id} is still open on the status page",
           .lead = "The incident is resolved, but the status page still shows it as ongoing. Post "
                   "that it is resolved. The post can give the outage's real end.",
           CUSTOMERS("Tell customers"),
           .why = "You are this incident's commander or communications lead.",
           .facts = {{INCIDENT}, {"Resolved", "{starts_at:moment}"}}),
    NOTICE(CUSTOMERS_AFFECTED, "Key customers",
           .text = "{id} affects your key customers: {detail}. Incident: {text}",
           .subject = "{id} affects {detail}",
           .lead = "This incident affects {detail}. Please contact them, and record that you did.",
           CUSTOMERS("Open the customer list"), .why = "You get this as their account owner.",
           .facts = {{INCIDENT}}),
    NOTICE(CUSTOMERS_RESOLVED, "Key customers",
           .text = "{id} is resolved. Please tell your key customers: {detail}. Incident: {text}",
           .subject = "{id} is resolved: tell {detail}",
           .lead = "This incident is resolved. Please tell {detail}.",
           CUSTOMERS("Open the customer list"), .why = "You get this as their account owner.",
           .facts = {{INCIDENT}}),
    NOTICE(TICKETS_UNANSWERED, "Support",
           .text = "{id} is resolved. Support tickets to answer: {number}. Incident: {text}",
           .subject = "{id} is resolved: answer its support tickets",
           .lead = "This incident is resolved. Its customers are waiting for an answer.",
           CUSTOMERS("Open the tickets"),
           .facts = {{INCIDENT}, {"Unanswered tickets", "{number}"}}),
    NOTICE(ACTION_ASSIGNED, "Action item",
           .text = WHO " assigned you an action item of {id}, due " DUE_DATE ": {text}",
           .subject = "Action item for you: {text}", .heading = "{text}",
           .lead = WHO " assigned you this action item.", POSTMORTEM("Open the post-mortem"),
           .sender = WHO, .facts = {{INCIDENT}, {"Due", DUE_DATE}}),
    NOTICE(TICKET_REFUSED, "Action item",
           .text = "Your action item of {id} has no ticket yet: {text}. Reason: {detail}",
           .subject = "No ticket yet for your action item: {text}", .heading = "{text}",
           .lead = "The ticket of this action item opens when an admin has fixed the problem.",
           POSTMORTEM("Open the post-mortem"),
           .facts = {{INCIDENT}, {"Issue tracker", "{other_id}"}, {"Problem", "{detail}"}}),
    NOTICE(ACTION_OVERDUE, "Reminder", .text = "Your action item of {id} is overdue: {text}",
           .subject = "Overdue action item: {text}", .heading = "{text}",
           .lead = "Your action item is overdue. If it is done, mark it as done.",
           POSTMORTEM("Open the post-mortem"), .facts = {{INCIDENT}}),
    NOTICE(POSTMORTEM_ASSIGNED, "Post-mortem",
           .text = WHO " assigned you the post-mortem of {id}<: {text}>",
           .subject = "Please write the post-mortem of {id}", .heading = "{text}",
           .lead = WHO " assigned you the post-mortem of {id}.",
           POSTMORTEM("Write the post-mortem"), .sender = WHO),
    NOTICE(POSTMORTEM_REPLACED, "Post-mortem",
           .text = WHO " replaced your text in “{detail}” of the post-mortem of {id}. Its history "
                       "still has your text.",
           .subject = "Your text in the post-mortem of {id} was replaced", .heading = "{text}",
           .lead = WHO " replaced your text in “{detail}”, perhaps without having seen it. You can "
                       "read and restore your text under History.",
           POSTMORTEM("Open the post-mortem"), .sender = WHO, .facts = {{INCIDENT}}),
    NOTICE(POSTMORTEM_DUE, "Reminder",
           .text = "The post-mortem of {id} is assigned to you, and not published: {text}",
           .subject = "The post-mortem of {id} is due", .heading = "{text}",
           .lead = "The post-mortem of {id} is assigned to you, and not published.",
           POSTMORTEM("Write the post-mortem")),
    NOTICE(RESPONSE_AFTER_HANDOVER, "Reassigned",
           .text = "Your acknowledgement does not count: {id} was given to "
                   "<{to_users:user}><{!to_users}others>. You can take it back in the console.",
           .subject = "{id} was given to others", LINK("Open the alert", "/alerts/{id}")),
    NOTICE(SPOOLED_RESPONSE_REJECTED, "Warning",
           .text = "Your {detail} at {starts_at:clock} does NOT count: it was sent without a "
                   "quorum and rejected later. Do it again",
           .subject = "Your response did not count", LINK("Open alerts", "/alerts")),
    NOTICE(ADMIN_ADDED_MEMBER, "Private incident",
           .text = "{user:user} used admin rights to <add {to_users:user} to><{!to_users}join> the "
                   "private incident {id}.",
           .subject = "An admin changed the members of {id}", LINK("Open the incident", "/i/{id}")),
    NOTICE(ADDED_TO_INCIDENT, "Private incident",
           .text = "{user:user} added you to the private incident {id}.",
           .subject = "You were added to {id}", LINK("Open the incident", "/i/{id}")),
    NOTICE(INCIDENT_RESOLVED, "Resolved",
           .text = "{id} is resolved, and you can stand down<: {text}>",
           .subject = "{id} is resolved<: {text}>", .heading = "{id} is resolved<: {text}>",
           .lead = "<{!other_id}{user:user} resolved it. ><It was merged into {other_id}, which is "
                   "resolved. >You can stand down.",
           LINK("Open the incident", "/i/{id}"), .why = RESPONDED),
    NOTICE(INCIDENT_MERGED, "Merged",
           .text = "{id} was merged into {other_id}, where the response continues<: {text}>",
           .subject = "{id} was merged into {other_id}<: {text}>",
           .heading = "{id} was merged into {other_id}<: {text}>",
           .lead = "<{user:user} merged it. >The response continues in {other_id}.",
           LINK("Open {other_id}", "/i/{other_id}"), .why = RESPONDED),
#define TASK(did)                                                                                  \
    .text = WHO " " did "<: {text}>", .heading = "<{text}><{!text}Task {number} of {id}>",         \
    .lead = WHO " " did ".", .sender = WHO, .facts = {{INCIDENT}},                                 \
    LINK("Open the tasks", "/i/{id}?tab=tasks")
    NOTICE(TASK_ASSIGNED, "Task", TASK("assigned you task {number} of {id}"),
           .subject = "Task for you in {id}<: {text}>"),
    NOTICE(TASK_REOPENED, "Task", TASK("reopened your task {number} of {id}"),
           .subject = "Your task in {id} was reopened<: {text}>"),
    NOTICE(TASK_REASSIGNED, "Task",
           TASK("<gave your task {number} of {id} to {to_users:user}><{!to_users}unassigned you "
                "from task {number} of {id}>"),
           .subject = "No longer your task in {id}<: {text}>"),
#define COVERED "{user:user} accepted for {detail:team}, so you can stand down< from {other_id}>"
    NOTICE(TEAM_REQUEST_ACCEPTED, "Accepted", .text = COVERED "<: {text}>", .heading = COVERED,
           .lead = "<The request was: {text}>",
           LINK("Open the <{?other_id}incident><{!other_id}request>",
                "</i/{other_id}><{!other_id}/alerts/{id}>"),
           .why = "You were paged for the team {detail:team}."),
#define HANDLED(state) "{id} was " state "< by {user:user}> at {starts_at:clock}"
#define PAGED_IN_VAIN(state)                                                                       \
    "A server that was cut off paged you without knowing that.< Other alerts of its pages that "   \
    "are " state ": {number}.>"
#define ALREADY(state)                                                                             \
    .text = HANDLED(state) "<: {text}>. " PAGED_IN_VAIN(state),                                    \
    .subject = "{id} is " state "<: {text}>", .heading = "{id} is " state "<: {text}>",            \
    .lead = HANDLED(state) ". " PAGED_IN_VAIN(state), LINK("Open the alert", "/alerts/{id}"),      \
    .why = "You were paged for this alert."
    NOTICE(ALERT_ALREADY_RESOLVED, "Resolved", ALREADY("resolved")),
    NOTICE(ALERT_ALREADY_ACKNOWLEDGED, "Acknowledged", ALREADY("acknowledged")),
#define WORKS_AGAIN "<{id} works again><{!id}Watchfire has a quorum, and works again>"
#define STILL_DOWN                                                                                 \
    "The page \"Watchfire needs you\" from {starts_at:clock} is over.< Servers that are still "    \
    "down: {detail}.>"
    NOTICE(ALL_CLEAR, "Resolved", .text = "All clear: " WORKS_AGAIN ". " STILL_DOWN,
           .heading = "All clear: " WORKS_AGAIN, .lead = STILL_DOWN,
           LINK("Open the servers", "/cluster"),
           .why = "You were paged about a problem of Watchfire itself."),
#define STILL_FIRING                                                                               \
    "{number} <{?number=1}alert is><{!number=1}alerts are> still firing, and will page then."
#define ALERTS_IN "{number} <{?number=1}alert><{!number=1}alerts> in {detail}"
#define THE_CAUSE                                                                                  \
    "{text}, and <{user:user} is working on it><{!user}its responders are being paged><{?user} "   \
    "in "                                                                                          \
    "{other_id}>."
#define HELD(head, start, reason)                                                                  \
    .text = start head ": " THE_CAUSE, .subject = start head, .heading = start head,               \
    .lead = "The likely cause is " THE_CAUSE " You are paged if nobody works on it, or if your "   \
            "alerts outlast it.",                                                                  \
    LINK("Not the cause? Page your team", "/alerts/{id}"), .why = (reason)
    NOTICE(SYMPTOMS_WAITING, "Waiting for you",
           .text = "Waiting for you: " ALERTS_IN ". Symptoms do not page while you work on the "
                   "cause: {text}.",
           .subject = "Waiting for you: " ALERTS_IN, .heading = "Waiting for you: " ALERTS_IN,
           .lead = "Symptoms do not page while you work on the cause: {text}.",
           LINK("See or page them", "/alerts/{id}"),
           .why = "You have this alert, or command its incident."),
    NOTICE(ALERTS_HELD, "Not paging",
           HELD(ALERTS_IN " <{?number=1}is><{!number=1}are> not paging you", "",
                "You are the first responder for these services.")),
    NOTICE(ALERTS_STOPPED, "Stand down",
           HELD(ALERTS_IN " stopped paging", "You can stand down. ",
                "You were paged for these alerts.")),
#define SAY(head, rest) .text = head ". " rest, .subject = (head), .heading = (head), .lead = (rest)
#define ALERTS          "{number} <{?number=1}alert><{!number=1}alerts>"
#define COMMANDS        "{user:user} commands that outage< in {other_id}>.< New: {detail}.>"
#define COMMANDER       .why = "You command this incident."
#define PAGE_US(reason) LINK("Not that outage? Page your team", "/alerts"), .why = (reason)
    NOTICE(PLACE_NEWS, "Waiting for you",
           SAY("{other_id} holds {text}: " ALERTS
               "<{!other_number=1} of {other_number} services> <{?number=1}waits><{!number=1}wait>",
               "<New: {detail}. >Their teams are not paged while you are at work."),
           LINK("See or page them", "/i/{other_id}"), COMMANDER),
    NOTICE(PLACE_RECOVERING, "Recovering",
           SAY("{text} has mostly recovered<: {number} of {other_number} services>",
               "New alerts from there page again. Those that already wait for {other_id} keep "
               "waiting."),
           LINK("See what is left", "/i/{other_id}"), COMMANDER),
    NOTICE(SYMPTOMS_LEFT, "Still broken",
           SAY(ALERTS_IN " will page at {ends_at:clock}",
               "Their cause has <{?other_number}ended without a sign of "
               "recovery><{!other_number}recovered>: {text}. You can keep them waiting for 30 "
               "minutes."),
           LINK("Keep waiting", "/i/{other_id}"), COMMANDER),
    NOTICE(WAIT_EXTENDED, "Not paging",
           SAY(ALERTS_IN " will not page you before {ends_at:clock}",
               "Their cause has ended: {text}. {user:user} gives them more time to recover< in "
               "{other_id}>."),
           LINK("Page your team now", "/alerts/{id}"),
           .why = "You are the first responder for these services."),
    NOTICE(PLACE_ALERTS_HELD, "Not paging",
           SAY(ALERTS " from {text} <{?number=1}is><{!number=1}are> not paging you", COMMANDS),
           PAGE_US("You are the first responder for these services.")),
    NOTICE(PLACE_ALERTS_STOPPED, "Stand down",
           SAY("You can stand down. " ALERTS " from {text} stopped paging",
               "{user:user} commands that outage< in {other_id}>.< Waiting: {detail}.>"),
           PAGE_US("You were paged for these alerts.")),
    NOTICE(POSTS_SUPERSEDED, "Warning",
           .text = "{id} has changed while a server was without a quorum. Posts that it accepted, "
                   "now superseded: {number}. People may have read them. Check the timeline, and "
                   "post again what still applies.",
           .subject = "Posts to {id} are superseded", LINK("Open the incident", "/i/{id}")),
    NOTICE(POST_REJECTED, "Warning",
           .text = "Your post at {starts_at:clock} was sent without a quorum and rejected later. "
                   "It is not in the incident's timeline.",
           .subject = "Your post was rejected", LINK("Open incidents", "/incidents")),
    NOTICE(SUSPENDED_RESPONSE_REJECTED, "Warning",
           .text = WHO
           "'s {detail} does NOT count: it depends on a revoked credential. Use the console",
           .subject = "Your response did not count", LINK("Open alerts", "/alerts")),
    NOTICE(CONTACT_SUSPENDED, "Warning",
           .text = "One of your contact methods is suspended, because the credential that added it "
                   "was revoked. Acknowledge in the console",
           .subject = "One of your contact methods is suspended", PROFILE),
    NOTICE(
        DEACTIVATIONS_HELD, "Warning",
        .text = "Over a fifth of the responders were deactivated within an hour. They keep their "
                "duties until you confirm or reactivate them",
        .subject = "Confirm the deactivation of many responders", LINK("Open People", "/people")),
    NOTICE(DEMOTIONS_HELD, "Warning",
           .text = "Responders have lost groups at the identity provider. They are still paged "
                   "until you confirm that, or restore their groups",
           .subject = "Confirm that responders lose their role or team",
           LINK("Open People", "/people")),
    NOTICE(PAGING_SUSPENDED, "Warning",
           .text = "Contact methods or providers are suspended. Pages still arrive, but cannot be "
                   "acknowledged",
           .subject = "Contact methods or providers are suspended",
           LINK("Open the dashboard", "/")),
    NOTICE(PROBLEM, "Problem", .text = "{text} ({id})",
           .subject = "Watchfire found a problem: {text}", .heading = "{text}",
           .lead = "The operators were told too. The alert has the next step.",
           LINK("Open the alert", "/alerts/{id}"),
           .why = "You get this because it affects you, or something that you own."),
    NOTICE(TOKEN_EXPIRING, "Reminder",
           .text = "Your API token {text} ({id}) expires {ends_at:moment}. " REPLACE_TOKEN,
           .subject = "Your API token {text} expires {ends_at:day}",
           .heading = "Your API token {text} expires soon", .lead = REPLACE_TOKEN, PROFILE,
           .why = "You get this once, because the token is in use.",
           .facts = {{"Token", "{id}"}, EXPIRY_FACTS}),
    NOTICE(CERTIFICATE_EXPIRING, "Reminder",
           .text = "Your client certificate expires {ends_at:moment}. " REPLACE_CERTIFICATE,
           .subject = "Your Watchfire client certificate expires {ends_at:day}",
           .heading = "Your client certificate expires soon", .lead = REPLACE_CERTIFICATE,
           LINK("Read how to replace it", "/docs/runbooks/expiring-credentials.md"),
           .why = "You get this once, because the certificate is in use.", .facts = {EXPIRY_FACTS}),
    NOTICE(LOGIN_ADDRESS_CHANGED, "Warning",
           .text = WHO " <changed your login email address to {text}><{!text}removed your login "
                       "email address>. " UNEXPECTED,
           .subject = "Your Watchfire login address was <{?text}changed><{!text}removed>",
           .heading = WHO " <{?text}changed><{!text}removed> your login email address",
           .lead = "<{?text}Whoever reads the new mailbox can log in as you. >" UNEXPECTED, PROFILE,
           .why = "You get this at your former address, and at your quiet contact methods.",
           .facts = {{"User", "{id}"}, {"Before", "{detail}"}, {"Now", "{text}"}}),
    NOTICE(PROBLEM_SUPPRESSED, "Warning",
           .text = WHO " has {detail} the self-monitoring alert {id}<: {text}>",
           .subject = WHO " has {detail} a self-monitoring alert",
           LINK("Open the alert", "/alerts/{id}"),
           .why = "You are paged about problems of Watchfire itself."),
    NOTICE(MAINTENANCE_ENDING, "Reminder",
           .text = "Maintenance ends {ends_at:clock}: {text}. " STILL_FIRING,
           .subject = "Maintenance ends {ends_at:clock}: {text}",
           .heading = "Maintenance ends {ends_at:clock}: {text}", .lead = STILL_FIRING,
           LINK("Extend it", "/maintenance/{id}"),
           .why = "You own this maintenance or its service."),
    NOTICE(MONITORING_SILENCED, "Warning",
           .text = WHO " has silenced self-monitoring alerts< until {ends_at:moment}>, with "
                       "<the silence {id:silence}><{!id}a maintenance window>.",
           .subject = WHO " has silenced self-monitoring",
           LINK("Open the service", "/services/watchfire"),
           .why = "You are paged about problems of Watchfire itself."),
};

// Pages without facts: those that a node has worded itself, and notices from before schema 5. The
// templates take the captures of `stored`. The first row that matches is used.
static const struct plain_form {
    Wf__PageKind kind; // UNSPECIFIED: any
    const char *stored;
    struct form form;
} plain_forms[] = {
    {WF__PAGE_KIND__CODE, "*", {.label = "Verification", PROFILE}},
    {WF__PAGE_KIND__LOGIN,
     "*\n*",
     {.label = "Login", .heading = "{1}", .lead = "{2}", .button = "Log in"}},
    {WF__PAGE_KIND__TEST,
     "*",
     {.label = "Test",
      .subject = "Test notification from Watchfire",
      .lead = "Pages can reach you at this address.",
      PROFILE}},
    {WF__PAGE_KIND__CLUSTER,
     "Watchfire needs you, says $: *",
     {.label = "Degraded mode",
      .subject = "Watchfire needs you: {2:fault}",
      .why = "You are paged about problems of Watchfire itself."}},
    {WF__PAGE_KIND__CLUSTER,
     "Are you still working on $? *",
     {.label = "Hold ends",
      .subject = "Are you still working on {1}?",
      LINK("Open the incident", "/i/{1}"),
      COMMANDER}},
    {WF__PAGE_KIND__ON_CALL, "*", {.label = "On-call", LINK("Open on-call", "/oncall")}},
    {WF__PAGE_KIND__REPORT,
     "Week of $: *",
     {.label = "Report",
      .subject = "On-call report for the week of {1}",
      LINK("Open reports", "/reports")}},
    {WF__PAGE_KIND__REPORT,
     "Shadow mode: *",
     {.label = "Report", .subject = "Daily shadow mode report", LINK("Open reports", "/reports")}},
    {WF__PAGE_KIND__UNSPECIFIED, "*", {.label = "Notice", LINK("Open Watchfire", "/")}},
};

void wf_notice_add(struct wf_arena *a, Wf__Notice *n, const char *name, const char *value)
{
    if (!*value)
        return;
    Wf__NoticeFact *fact = wf_arena_message(a, &wf__notice_fact__descriptor);
    fact->name = name;
    fact->value = value;
    n->facts = wf_arena_grow(a, n->facts, n->n_facts++, fact);
}

static const struct form *notice_of(const Wf__Page *page)
{
    size_t kind = (size_t)page->notice_kind;
    return page->facts && kind < sizeof notices / sizeof *notices && notices[kind].label
               ? &notices[kind]
               : NULL;
}

// Begins a drill's text with "[DRILL]", which a title within the text then loses. text may be NULL.
static const char *marked(struct wf_audience *to, const Wf__Page *page, const char *text)
{
    static const char mark[] = "[DRILL] ";
    const char *shown = mark;

    if (!text || !page->facts || !page->facts->drill)
        return text;
    for (const char *at; shown && (at = strstr(text, mark)); text = at + strlen(mark))
        shown = wf_arena_printf(to->arena, "%s%.*s", shown, (int)(at - text), text);
    return shown ? wf_arena_printf(to->arena, "%s%s", shown, text) : NULL;
}

const char *wf_notice_text(struct wf_audience *to, const Wf__Page *page)
{
    const struct form *f = notice_of(page);
    const char *text = f ? wf_template_apply(to, f->text, &page->facts->base) : NULL;

    if (text && !f->has_periods)
        text = wf_append_changed_shifts(to, text, page->facts);
    return marked(to, page, text);
}

struct source {
    struct wf_audience *to;
    const Wf__Page *page;
    const char *stored; // the format of its text; NULL: it has facts
};

// Returns "" if the form lacks the part, or one of its values is empty.
static const char *part(const struct source *s, const char *shown)
{
    const char *text = s->stored ? wf_phrase_apply(s->to, s->stored, shown, s->page->text)
                                 : wf_template_apply(s->to, shown, &s->page->facts->base);
    return text ? text : "";
}

const char *wf_describe_notice(struct wf_audience *to, const Wf__Page *page, Wf__Notice *n)
{
    const struct form *f = notice_of(page);
    const char *text = wf_describe_page(to, page);
    struct source s = {.to = to, .page = page};

    for (const struct plain_form *p = plain_forms; !f; p++)
        if (!p->kind || (p->kind == page->kind && wf_phrase_apply(to, p->stored, "", page->text))) {
            f = &p->form;
            s.stored = p->stored;
        }
    const char *heading = part(&s, f->heading);
    n->label = part(&s, f->label);
    n->heading = *heading ? marked(to, page, heading) : text;
    n->lead = part(&s, f->lead);
    n->lead += *n->lead == ' '; // it may also continue the text
    n->button = part(&s, f->button);
    n->path = part(&s, f->path);
    n->sender = part(&s, f->sender);
    n->why = part(&s, f->why);
    for (size_t i = 0; i < sizeof f->facts / sizeof *f->facts && f->facts[i][0]; i++)
        wf_notice_add(to->arena, n, f->facts[i][0], part(&s, f->facts[i][1]));
    if (page->facts && !f->has_periods)
        wf_notice_add_changed_shifts(to, n, page->facts);
    if (page->kind == WF__PAGE_KIND__REPORT) {
        size_t first_line = strcspn(text, "\n");
        n->heading = wf_arena_copy(to->arena, text, first_line);
        n->table = text + first_line + strspn(text + first_line, "\n");
        if (page->report)
            *n = *page->report;
        n->why = "You get this report as an owner of a team or service. To unsubscribe, turn off "
                 "reports in your profile.";
    }
    if (!page->report)
        n->subject = f->subject ? marked(to, page, part(&s, f->subject)) : n->heading;
    return text;
}
