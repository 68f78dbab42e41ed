// SPDX-License-Identifier: Apache-2.0
// The parts that occur in several sentences.
#include "domain/wording/rules.h"
#include "proto/on_call_label.h"

static const struct wf_phrase channels[] = {{"SMS", "SMS"},
                                            {"PUSHOVER", "Pushover"},
                                            {"BARK", "Bark"},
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
                                            {"TEAMS_BOT", "Microsoft Teams bot"},
                                            {"$", "{1:lower}"},
                                            {0}};

// Stored text says "node". Use this list only for sentences about servers that quote no user's text.
static const struct wf_phrase servers[] = {{"Node $ *", "Server {1} {2:server}"},
                                           {"* node *", "{1:server} server {2:server}"},
                                           {"* node's *", "{1:server} server's {2:server}"},
                                           {"* nodes *", "{1} servers {2:server}"},
                                           {"* nodes: *", "{1} servers: {2:server}"},
                                           {"* nodes", "{1} servers"},
                                           {"* node", "{1} server"},
                                           {0}};

// "ada (step 1, by name), bob (step 1, by name) and 3 more"
static const struct wf_phrase people[] = {
    {"$ (*), *", "{1:user} ({2:reason}), {3:people}"},
    {"$ (*) and $ more", "{1:user} ({2:reason}) and {3} more"},
    {"$ (*)", "{1:user} ({2:reason})"},
    {0}};

static const struct wf_phrase names[] = {
    {"$" WF_DEACTIVATED_LABEL ", *", "{1:user}" WF_DEACTIVATED_LABEL ", {2:names}"},
    {"$, *", "{1:user}, {2:names}"},
    {"$" WF_DEACTIVATED_LABEL, "{1:user}" WF_DEACTIVATED_LABEL},
    {"$", "{1:user}"},
    {0}};

// Why a step pages nobody.
static const struct wf_phrase gaps[] = {
    {"nobody came, and the service has no manager",
     "nobody acknowledged, and the service has no owner"},
    {"nobody is in team $", "the team {1:team} has no members"},
    {"nobody is by name", "nobody is named"},
    {"nobody is on call in $", "nobody is on call in {1:schedule}"},
    {"the service $ pages nobody", "the service {1:service} pages nobody"},
    {"nobody is manager of team $", "the team {1:team} has no owner"},
    {"there is no commander rotation (watchfire *)", "there is no commander rotation"},
    {0}};

// Hold.cause.
static const struct wf_phrase holds[] = {
    {"the silence $", "the silence {1:silence}"},
    {"the maintenance of $", "the maintenance of {1:service}"},
    {"the wait before paging of the route $", "the wait before paging of the route {1:route}"},
    {"the wait before paging of $", "the wait before paging of {1:service}"},
    {"the wait for the primary pager of $", "the wait for the primary pager of {1:service}"},
    {"the time outside the support hours of $",
     "the time outside the support hours of {1:service}"},
    {"the wait for the next ping of $", "the wait for the next ping of {1:heartbeat}"},
    {"ALT-$ of its dependency $", "ALT-{1} of its dependency {2:service}"},
    {"ALT-$ of its group in $", "ALT-{1} of its group in {2:service}"},
    {0}};

// Why an alert restarts its escalation, is resolved, or is in doubt.
static const struct wf_phrase causes[] = {
    {"* holds it back no longer", "{1:hold} no longer keeps it from paging"},
    {"its acknowledgement has ended", "its acknowledgement or snooze has expired"},
    {"its policy has changed", "its escalation policy has changed"},
    {"it was over, and has fired anew", "it was resolved, and has fired again"},
    {"it was sent in other words, too", "it was also sent with a different summary or labels"},
    {"an incident needs its people", "an incident needs its responders"},
    {"it has fired anew, and goes to $", "it has fired again, and is routed to {1:service}"},
    {"it is worse now, and goes to $",
     "its severity has increased, and it is routed to {1:service}"},
    {"its cause is settled", "it is no longer needed"},
    {"$ has taken command of $", "{1:user} has taken command of {2}"},
    {"$ has room again", "{1:service} has room again"},
    {"a new call follows", "a new request replaces it"},
    {"a newer one takes its place", "a newer alert replaces it"},
    {"the node goes on, or is down", "the server is no longer stalled, or is down"},
    {"the node is back, or answers no more", "the server has rejoined, or no longer responds"},
    {"the node has stored one, or has started again",
     "the server has made a backup, or has restarted"},
    {"the node *", "the server {1}"},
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

// News about an alert, for a person or in a chat thread.
static const struct wf_phrase updates[] = {
    {"$ alerts were acknowledged or resolved. The time-out resolved ALT-$",
     "{1} alerts were acknowledged or have ended. ALT-{2} has expired, and may not be over"},
    {"$ alerts were acknowledged or resolved. ALT-$ was closed *",
     "{1} alerts were acknowledged or have ended. ALT-{2} was closed {3}"},
    {"$ alerts were acknowledged or resolved. *",
     "{1} alerts were acknowledged or resolved. {2:update}"},
    {"ALT-$ is over (*)", "ALT-{1} is resolved ({2:cause})"},
    {"ALT-$ comes to nobody", "ALT-{1} now pages nobody"},
    {"ALT-$ comes to *", "ALT-{1} now pages {2:people}"},
    {"Its source $ ALT-$", "The integration {1} ALT-{2}"},
    {"The time-out resolved ALT-$", "ALT-{1} has expired, and may not be over"},
    {"* is coming for ALT-$", "{1} accepted ALT-{2}"},
    {"* comes later for ALT-$", "{1} will respond to ALT-{2} later"},
    {"* cannot come for ALT-$", "{1} declined ALT-{2}"},
    {"No incident commander comes for *", "No incident commander has accepted {1}"},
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
    {"* (the node *", "{1:delivery} (the Watchfire server {2}"},
    {"$ is asked*", "being sent through {1:provider}<{2}>"},
    {"$ has taken it*", "accepted by {1:provider}<{2}>"},
    {"$ delivered it*", "delivered by {1:provider}<{2}>"},
    {"$ was not reached*", "{1:provider} was unreachable<{2}>"},
    {"$ may have it*", "no confirmation from {1:provider}<{2}>"},
    {"$ cannot take it now*", "{1:provider} is temporarily unavailable<{2}>"},
    {"$ has failed*", "failed at {1:provider}<{2}>"},
    {"not needed any more", "cancelled, no longer needed"},
    {"dropped, the contact is disabled or gone",
     "cancelled, the contact method is disabled or deleted"},
    {0}};

// Messages that are both sent to a person and recorded.
static const struct wf_phrase notices[] = {
    {"On call in $ now: *. No longer: *",
     "On call in {1:schedule} now: {2:names}. No longer: {3:names}"},
    {"On call in $ now: *", "On call in {1:schedule} now: {2:names}"},
    {"$'s * does NOT count: it rests on a revoked access. *",
     "{1:user}'s {2} does NOT count: it depends on a revoked credential. Use the console"},
    {"Too much at once, $ more not shown here: see watchfire overview",
     "Too much at once, {1} more not shown here: see the dashboard"},
    {0}};

static const struct wf_phrase cluster_faults[] = {
    {"its leader does not do what is due", "its leader is stalled"},
    {"its cluster takes no more alerts, see its disks", "the cluster accepts no more alerts"},
    {"*", "{1:server}"},
    {0}};

// An incident role's label.
static const struct wf_phrase duties[] = {
    {"IC", "Incident commander"}, {"Comms", "Communications"}, {0}};

// The holder of an incident role, from the role's label.
static const struct wf_phrase role_holders[] = {{"IC", "incident commander"},
                                                {"Comms", "communications lead"},
                                                {"Ops", "operations lead"},
                                                {"Ops (*)", "operations lead for {1}"},
                                                {"Scribe", "scribe"},
                                                {"Liaison", "liaison"},
                                                {0}};

// The summaries of self-monitoring alerts.
static const struct wf_phrase troubles[] = {
    {"Region $ is lost: *", "Watchfire has lost the region {1}: {2}"},
    {"$ of $ is urgent and reaches nobody. See watchfire *",
     "{1} of {2:service} is urgent and reaches nobody. Check its escalation policy and who is on "
     "call"},
    {"Service $ is full: *", "Service {1:service} is full: it has too many open alerts, so new "
                             "alerts are rejected and page nobody. Resolve some alerts"},
    {"Integration key $ of service $ has exceeded *",
     "The integration {1:integration} of service {2:service} has exceeded {3}"},
    {"Routing key $ has sent too much today, * watchfire key create $",
     "The integration {1:integration} of service {3:service} has exceeded its daily quota, so its "
     "alerts page nobody. Create a new key"},
    {"A sender still uses the integration key $ (*) of the deleted service *",
     "A sender still uses the integration key {2} of the deleted service {3}"},
    {"An update for tracker $ could not be delivered *",
     "A request to issue tracker {1:tracker} could not be delivered {2}"},
    {"An update for primary_pager $ could not be delivered *",
     "A request to primary pager {1:primary_pager} could not be delivered {2}"},
    {"An update for $ $ could not be delivered *",
     "An update for {?1=webhook}webhook {2:webhook} could not be delivered {3}"},
    {"An update for $ $ could not be delivered *",
     "An update for {1} {2:stakeholder} could not be delivered {3}"},
    {"* subscribers fails (provider $)",
     "Email to status page subscribers fails (provider {2:provider})"},
    {"Spooled * (*), and *: see watchfire log show*",
     "Spooled {1} ({2}), and {3}: see the event log<{4}>"},
    {"The certificate of node $ ends soon, and senders then cannot reach it: watchfire *",
     "The certificate of server {1} expires soon: renew it, or clients will be unable to connect"},
    {"*: see watchfire *", "{1}"},
    {0}};

// Why a provider's scheduled test has failed.
static const struct wf_phrase test_failures[] = {
    {"nobody on call in $ has a contact on its channel",
     "nobody on call in {1:schedule} has a contact method on its channel"},
    {0}};

// An alert's summary where it is quoted without the alert, and maybe cut. domain/wording/alerts.c has the titles.
static const struct wf_phrase summaries[] = {
    {"* offers you *. To take it:*", "{1} offers the {2:duty} role"},
    {"* claims *. To keep it:*", "{1} is taking over the {2:duty} role"},
    {"*Nobody of the rotation takes over. Find somebody: watchfire *",
     "<{1}>Nobody has accepted the handoff"},
    {"*A sitrep is due: watchfire sitrep post $", "<{1}>A sitrep is due for {2}"},
    {"* needs a commander for $ of $: *",
     "{1} needs an incident commander for {2} of {3:service}: {4}"},
    {"*", "{1:trouble}"},
    {0}};

const struct wf_phrase_list wf_phrase_lists[] = {{"channel", channels},
                                                 {"server", servers},
                                                 {"people", people},
                                                 {"names", names},
                                                 {"gap", gaps},
                                                 {"cause", causes},
                                                 {"page", pages},
                                                 {"delivery", deliveries},
                                                 {"notice", notices},
                                                 {"fault", cluster_faults},
                                                 {"duty", duties},
                                                 {"role_holder", role_holders},
                                                 {"trouble", troubles},
                                                 {"summary", summaries},
                                                 {"hold", holds},
                                                 {"update", updates},
                                                 {"test_failure", test_failures},
                                                 {0}};
