// SPDX-License-Identifier: Apache-2.0
// The parts that occur in several sentences.
#include "wording/rules.h"

static const struct wf_phrase nouns[] = {
    {"policy", "escalation policy"}, {"site", "status page"}, {"vital", "health metric"}, {0}};

static const struct wf_phrase roles[] = {{"$", "{1:lower}"}, {0}};

static const struct wf_phrase channels[] = {{"SMS", "SMS"},
                                            {"PUSHOVER", "Pushover"},
                                            {"SLACK", "Slack"},
                                            {"MATTERMOST", "Mattermost"},
                                            {"TELEGRAM", "Telegram"},
                                            {"DISCORD", "Discord"},
                                            {"TEAMS", "Microsoft Teams"},
                                            {"GOOGLE_CHAT", "Google Chat"},
                                            {"MATRIX", "Matrix"},
                                            {"WEB_PUSH", "browser push"},
                                            {"VOICE", "voice call"},
                                            {"EXEC", "script"},
                                            {"$", "{1:lower}"},
                                            {0}};

// Why a person is paged.
static const struct wf_phrase reasons[] = {
    {"step $, *", "step {1}, {2:reason}"},
    {"*, by turns", "{1:reason}, round robin"},
    {"by name", "named directly"},
    {"in team $", "member of team {1}"},
    {"nobody came, manager of $", "nobody acknowledged, owner of {1}"},
    {"manager of the schedule", "owner of the schedule"},
    {"manager", "owner of the service"},
    {"a commander, and no other comes", "incident commander; nobody else has accepted"},
    {"a commander", "incident commander"},
    {"in command", "commander of the incident"},
    {"called the commander", "paged the incident commander"},
    {"$ calls, *", "requested by {1:user}, {2:reason}"},
    {"$ reassigned it, *", "reassigned by {1:user}, {2:reason}"},
    {0}};

// "ada (step 1, by name), bob (step 1, by name) and 3 more"
static const struct wf_phrase people[] = {
    {"$ (*), *", "{1:user} ({2:reason}), {3:people}"},
    {"$ (*) and $ more", "{1:user} ({2:reason}) and {3} more"},
    {"$ (*)", "{1:user} ({2:reason})"},
    {0}};

static const struct wf_phrase names[] = {{"$, *", "{1:user}, {2:names}"}, {"$", "{1:user}"}, {0}};

// Why a step pages nobody.
static const struct wf_phrase gaps[] = {{"nobody came, and the service has no manager",
                                         "nobody acknowledged, and the service has no owner"},
                                        {"nobody is in team $", "the team {1} has no members"},
                                        {"nobody is by name", "nobody is named"},
                                        {0}};

// Why an alert restarts its escalation, is resolved, or is in doubt.
static const struct wf_phrase causes[] = {
    {"* holds it back no longer", "{1} no longer suppresses it"},
    {"its acknowledgement has ended", "its acknowledgement or snooze has expired"},
    {"its policy has changed", "its escalation policy has changed"},
    {"it was over, and has fired anew", "it was resolved, and has fired again"},
    {"it was sent in other words, too", "it was also sent with a different summary or labels"},
    {"an incident needs its people", "an incident needs its responders"},
    {"it has fired anew, and goes to $", "it has fired again, and is routed to {1}"},
    {"it is worse now, and goes to $", "its severity has increased, and it is routed to {1}"},
    {"its cause is settled", "it is no longer needed"},
    {"$ has taken command of $", "{1:user} has taken command of {2}"},
    {"a new call follows", "a new request replaces it"},
    {"a newer one takes its place", "a newer alert replaces it"},
    {"the node goes on, or is down", "the node is no longer stalled, or is down"},
    {"the node is back, or answers no more", "the node has rejoined, or no longer responds"},
    {"the node has stored one, or has started again",
     "the node has made a backup, or has restarted"},
    {"most voters have room", "a majority of voters has free disk space"},
    {"no mail to subscribers fails any more", "emails to subscribers no longer fail"},
    {"the status site's copy is up to date", "the status page's mirror is up to date"},
    {"the status site is not copied any more", "the status page is no longer mirrored"},
    {"$ had passed it on with an access that is revoked",
     "{1:user} had escalated it with a credential that is now revoked"},
    {"was sent by $ with an access that is revoked",
     "was sent by {1:user} with a credential that is now revoked"},
    {"ALT-$ is over (*)", "ALT-{1} is resolved ({2:cause})"},
    {"Its source resolved $", "the integration resolved {1}"},
    {0}};

// What a notification is about.
static const struct wf_phrase pages[] = {
    {"News of $", "Update on {1}"},
    {"News that the cluster does not work", "Warning about the cluster"},
    {"News", "Message"},
    {"A code", "Verification code"},
    {"A test", "Test page"},
    {"Who is on call", "On-call notice"},
    {"A reminder", "Reminder"},
    {"A report", "Report"},
    {"A reply", "Reply"},
    {"A login link", "Login link"},
    {"A synthetic page", "Synthetic page"},
    {0}};

// What became of a notification. A provider's own words follow in parentheses.
static const struct wf_phrase deliveries[] = {
    {"$ is asked*", "being sent through {1}<{2}>"},
    {"$ has taken it*", "accepted by {1}<{2}>"},
    {"$ delivered it*", "delivered by {1}<{2}>"},
    {"$ was not reached*", "{1} was unreachable<{2}>"},
    {"$ may have it*", "no confirmation from {1}<{2}>"},
    {"$ cannot take it now*", "{1} is temporarily unavailable<{2}>"},
    {"$ has failed*", "failed at {1}<{2}>"},
    {"not needed any more", "cancelled, no longer needed"},
    {"dropped, the contact is disabled or gone",
     "cancelled, the contact method is disabled or deleted"},
    {0}};

// Messages that are both sent to a person and recorded.
static const struct wf_phrase notices[] = {
    {"On call in $ now: *. No longer: *", "On call in {1} now: {2:names}. No longer: {3:names}"},
    {"On call in $ now: *", "On call in {1} now: {2:names}"},
    {"$'s * does NOT count: it rests on a revoked access. *",
     "{1:user}'s {2} does NOT count: it depends on a revoked credential. {3}"},
    {0}};

static const struct wf_phrase sessions[] = {
    {"; $ has made room", "; the session {1} was ended to stay within the limit"}, {0}};

// Grant.what.
static const struct wf_phrase resources[] = {
    {"routing key of $", "integration key of {1}"},
    {"token of $: *", "token of {1:user}: {2}"},
    {"calendar of $", "calendar feed of {1:user}"},
    {"login email of $", "login email address of {1:user}"},
    {"silence of *", "silence of {1}"},
    {"$ of $", "{1:channel} of {2:user}"},
    {0}};

static const struct wf_phrase cluster_faults[] = {
    {"its leader does not do what is due", "its leader is stalled"},
    {"its cluster takes no more alerts, see its disks",
     "the cluster accepts no more alerts; check its disks"},
    {0}};

// An incident role's label.
static const struct wf_phrase duties[] = {
    {"IC", "Incident commander"}, {"Comms", "Communications"}, {0}};

// The summaries of self-monitoring alerts.
static const struct wf_phrase troubles[] = {
    {"Region $ is lost: *", "Watchfire has lost the region {1}: {2}"},
    {"$ of $ is urgent and reaches nobody. See watchfire *",
     "{1} of {2} is urgent and reaches nobody. Check its escalation policy and who is on call"},
    {0}};

// An alert's summary where it is quoted without the alert. wording/alerts.c has the titles.
static const struct wf_phrase summaries[] = {
    {"* offers you *. To take it: watchfire *", "{1} offers the {2:duty} role"},
    {"* claims *. To keep it: watchfire *", "{1} is taking over the {2:duty} role"},
    {"*Nobody of the rotation takes over. Find somebody: watchfire *",
     "<{1}>Nobody has accepted the handoff"},
    {"*A sitrep is due: watchfire sitrep post $", "<{1}>A sitrep is due for {2}"},
    {"*", "{1:trouble}"},
    {0}};

const struct wf_phrase_list wf_phrase_lists[] = {{"noun", nouns},         {"role", roles},
                                                 {"channel", channels},   {"reason", reasons},
                                                 {"people", people},      {"names", names},
                                                 {"gap", gaps},           {"cause", causes},
                                                 {"page", pages},         {"delivery", deliveries},
                                                 {"notice", notices},     {"session", sessions},
                                                 {"resource", resources}, {"fault", cluster_faults},
                                                 {"duty", duties},        {"trouble", troubles},
                                                 {"summary", summaries},  {0}};
