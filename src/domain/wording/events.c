// SPDX-License-Identifier: Apache-2.0
// The rules for all events but PagerRecord.
#include "domain/wording/rules.h"

#include "proto/fields.h"

#define PHRASES(...)  ((const struct wf_phrase[]){__VA_ARGS__, {0}})
#define ON(what, ...) [WF__EVENT__WHAT_##what] = PHRASES(__VA_ARGS__)

// Tokens and sessions keep their IDs, with which an operator traces a stolen credential.
static const struct wf_phrase access[] = {
    {"@ added $ as *", "{?action=CREATED}{?object=USER}{actor} added {name:user} as {2:role}"},
    {"@ deactivated $", "{?action=DEACTIVATED}{actor} deactivated {name:user}"},
    {"@ reactivated $", "{?action=REACTIVATED}{actor} reactivated {name:user}"},
    {"@ undid the offboarding of $",
     "{?action=RESTORED}{actor} undid the offboarding of {name:user}"},
    {"@ removed $ and revoked their tokens*",
     "{?action=REVOKED}{?object=USER}{actor} removed {name:user} and revoked their "
     "tokens<{2:effects}>"},
    {"@ made $ *",
     "{?action=ROLE_CHANGED}{?object=USER}{actor} set the access level of {name:user} to {2:role}"},
    {"@ made token $ (*) for $ with $", "{?object=TOKEN}{?action=CREATED}{actor} created the token "
                                        "{2} ({name}) for {3:user} with {4}"},
    {"@ made token $ (*) for $",
     "{?object=TOKEN}{?action=CREATED}{actor} created the token {2} ({name}) for {3:user}"},
    {"@ revoked token $ (*) of $, and $ made with it",
     "{?object=TOKEN}{?action=REVOKED}{actor} revoked the token {2} ({name}) of {3:user}, and {4} "
     "created with it"},
    {"@ revoked token $ (*) of *",
     "{?object=TOKEN}{?action=REVOKED}{actor} revoked the token {2} ({name}) of {3:user}"},
    {"@ made a login link for $ (tok-$)*", "{?object=SESSION}{?action=CREATED}{actor} created a "
                                           "login link for {1:user} ({name})<{3:session}>"},
    {"@ invited $ (tok-$)*",
     "{?object=SESSION}{?action=CREATED}{actor} invited {1:user} ({name})<{3:session}>"},
    {"@ logged in with * (tok-$, *); tok-$ has made room",
     "{?object=SESSION}{?action=CREATED}{actor} logged in with {1}, in {3} ({name}); an older "
     "session (tok-{4}) was ended to stay within the limit"},
    {"@ logged in with * (tok-$, *)",
     "{?action=CREATED}{?object=SESSION}{actor} logged in with {1}, in {3} ({name})"},
    {"@ logged out (tok-$)", "{?object=SESSION}{?action=REVOKED}{actor} logged out ({name})"},
    {"@ logged out * of $",
     "{?object=SESSION}{?action=REVOKED}{actor} logged out {1:which} of {2:user}"},
    {"@ ended session $ of $",
     "{?object=SESSION}{?action=REVOKED}{actor} revoked a session ({name}) of {2:user}"},
    {"@ ended all sessions of $",
     "{?object=SESSION}{?action=REVOKED}{actor} revoked all sessions of {name:user}"},
    {"@ let users log in at $, by the claim *",
     "{?object=OIDC}{?action=CREATED}{actor} set up single sign-on at {name}, with the claim {2}"},
    {"@ ended the login at $, and its sessions",
     "{?object=OIDC}{?action=REVOKED}{actor} removed single sign-on at {name}, and revoked its "
     "sessions"},
    {"@ let $ and above command incidents",
     "{actor} allowed the access level {role:lower} and above to command incidents"},
    {"@ $ the login email address of $",
     "{?object=ACCOUNT}{actor} {1} the login email address of {name:user}"},
    {"@ $ contact methods for $", "{?object=ACCOUNT}{actor} {1} contact methods for {name:user}"},
    {"@ made the routing key $ for $",
     "{?object=ROUTING_KEY}{?action=CREATED}{actor} created {name:key} for {2:service}"},
    {"@ updated the integration key $ of $; *",
     "{?object=ROUTING_KEY}{actor} updated {name:key} of {2:service}; {3}"},
    {"@ updated the integration key $ of $",
     "{?object=ROUTING_KEY}{actor} updated {name:key} of {2:service}"},
    {"@ deleted the routing key $ of $",
     "{?object=ROUTING_KEY}{?action=REVOKED}{actor} deleted {name:key} of {2:service}"},
    {"@ made the calendar $ of *",
     "{?object=CALENDAR}{?action=CREATED}{actor} created a calendar feed of {2:schedule}"},
    {"@ revoked the calendar $ of $",
     "{?object=CALENDAR}{?action=REVOKED}{actor} revoked a calendar feed of {2:user}"},
    {"@ adopted $/$ (*) from $",
     "{?action=ADOPTED}{actor} took ownership of the {name:owned} from {4:user}"},
    {"@ adopted $ (*) from $",
     "{?action=ADOPTED}{actor} took ownership of a resource ({2:resource}) from {3:user}"},
    {"@ transferred resources of $ to $",
     "{?action=ADOPTED}{actor} transferred the resources of {name:user} to {2:user}"},
    {NULL, "{?object=PROVIDER_SECRET}{?action=CREATED}{actor} set the secret of the provider "
           "{name:provider}"},
    {NULL, "{?object=PROVIDER_SECRET}{actor} removed the secret of the provider {name:provider}"},
    {0}};

// The subject of these rules is the resource.
static const struct wf_phrase config[] = {
    {"@ made the $ $", "{?/config.action=CREATED}{actor} created the {1:noun} {resource}"},
    {"@ changed the profile of $", "{actor} updated the profile of {name:user}"},
    {"@ gave the auditor permission to $", "{actor} gave the auditor permission to {name:user}"},
    {"@ revoked the auditor permission of $",
     "{actor} revoked the auditor permission of {name:user}"},
    {"@ changed the cluster settings: *", "{actor} changed the cluster settings: {1}"},
    {"@ changed the $ $", "{?/config.action=UPDATED}{actor} updated the {1:noun} {resource}"},
    {"@ deleted the $ $", "{?/config.action=DELETED}{actor} deleted the {1:noun} {resource}"},
    {"@ renamed the *", "{?/config.action=UPDATED}{actor} renamed the {1}"},
    {"@ replaced $ in the $ $", "{actor} replaced {1:user} in the {2:noun} {resource}"},
    {"@ removed $ from the $ $", "{actor} removed {1:user} from the {2:noun} {resource}"},
    {"@ moved the service $ to *", "{actor} moved the service {resource} to {2}"},
    {"@ gave the point $ of the service $ to *",
     "{actor} assigned the checklist item {1} of the service {resource} to {3}"},
    {"@ $ the point $ of the service $",
     "{actor} {1} the checklist item {2} of the service {resource}"},
    {"@ $ the credentials of the probe $", "{actor} {1} the credentials of the probe {resource}"},
    {"@ opted the stakeholder $ in to *", "{actor} opted the stakeholder {resource} in to {2}"},
    {"@ moved webhook $ to *", "{actor} moved the webhook {resource} to {2}"},
    {"@ set the * of webhook $", "{actor} set the {1} of the webhook {resource}"},
    {"@ removed the * of webhook $", "{actor} removed the {1} of the webhook {resource}"},
    {"@ set the secret of mailbox $", "{actor} set the secret of the mailbox {resource}"},
    {"@ removed the secret of mailbox $", "{actor} removed the secret of the mailbox {resource}"},
    {"Single sign-on updated the members of the team $",
     "Single sign-on updated the members of the team {resource}"},
    {"The $ $ has ended, and is deleted", "The {1:noun} {resource} has expired and was deleted"},
    {"The $ $ is over, and is deleted", "The {1:noun} {resource} has ended and was deleted"},
    {"The silence $ is over and deleted, *", "The silence {resource} was deleted, {2}"},
    {"@ $ the maintenance $", "{actor} {1} the maintenance {resource}"},
    {"@ $ a window of the maintenance $", "{actor} {1} a window of the maintenance {resource}"},
    {"@ resumed the service $", "{actor} resumed the service {resource}"},
    {"The maintenance $ was created from the window of the service $",
     "The maintenance {resource} was created from the window of the service {2:service}"},
    {"The maintenance of $ *", "The maintenance of {resource} {2}"},
    {"The maintenance $ *", "The maintenance {resource} {2}"},
    {0}};

#define CONTACT "a contact method ({channel:channel}) of {user:user}"
static const struct wf_phrase contact[] = {
    {"An answer by phone $ the contact *", "A reply by phone {1} " CONTACT},
    {"The end of its subscription disabled the contact *",
     "An expired push subscription disabled " CONTACT},
    {"@ gave new default rules to the contact *",
     "{?/config.action=UPDATED}{actor} applied new default notification rules to " CONTACT},
    {"The * account of $ is matched *",
     "The {1} account of {user:user} was matched by email address"},
    {"The * account of $ is no longer *",
     "The {1} account of {user:user} is no longer matched by email address"},
    {"@ added the contact *", "{?/config.action=CREATED}{actor} added " CONTACT},
    {"@ confirmed the contact *", "{?/config.action=CREATED}{actor} confirmed " CONTACT},
    {"@ verified the contact *", "{?/config.action=UPDATED}{actor} verified " CONTACT},
    {"@ changed the contact *", "{?/config.action=UPDATED}{actor} updated " CONTACT},
    {"@ deleted the contact *", "{?/config.action=DELETED}{actor} deleted " CONTACT},
    {0}};

#define PERIOD    "in {schedule:schedule} from {starts_at:time} until {ends_at:time}"
#define SWAP_HALF "The swap that put {user:user} on call instead of {instead_of:user} " PERIOD
static const struct wf_phrase override[] = {
    {"@ took $ off call in *", "{actor} took {instead_of:user} off call " PERIOD},
    {"@ put $ on call *",
     "{actor} put {user:user} on call<{?taken} alone>< instead of {instead_of:user}> " PERIOD},
    {"@ took back ovr-*", "{?/config.action=DELETED}{?offered}{actor} cancelled the cover request "
                          "of {instead_of:user} " PERIOD},
    {"@ took back ovr-*",
     "{?/config.action=DELETED}{actor} cancelled the override< for {user:user}> " PERIOD},
    {"@ offered $ their hours in *", "{actor} requested cover< from {user:user}> " PERIOD},
    {"@ requested cover in *", "{actor} requested cover " PERIOD},
    {"* requested cover for $ in *", "Cover was requested for {instead_of:user} " PERIOD},
    {"$ still needs cover in *", "{instead_of:user} still needs cover " PERIOD},
    {"@ $ the cover request ovr-*", "{actor} {1} the cover request of {instead_of:user} " PERIOD},
    {"The cover request $ was closed: its shift has moved",
     "The cover request of {instead_of:user} " PERIOD " was closed, because the shift has moved"},
    {"The cover request $ was closed, because $ replaces it",
     "The cover request of {instead_of:user} " PERIOD
     " was closed, because an override replaces it"},
    {"The swap $ was ended: $ can no longer be on call",
     SWAP_HALF " was ended, because {2:user} can no longer be on call"},
    {"The swap $ was ended: *", SWAP_HALF " was ended, because {2}"},
    {"@ declined ovr-*", "{actor} declined the cover request of {instead_of:user} " PERIOD},
    {"@ $ the override $ in $, because $ leaves",
     "{actor} {1} the override " PERIOD ", because {4:user} leaves"},
    {NULL, "{?/config.action=DELETED}{?offered}The cover request of {instead_of:user} " PERIOD
           " was closed"},
    {0}};

static const struct wf_phrase time_off[] = {
    {"@ $ time off for $ from $ until $",
     "{actor} {1} time off for {user:user} from {starts_at:time} until {ends_at:time}"},
    {0}};

static const struct wf_phrase cluster[] = {
    {NULL, "{?action=MIGRATED}The data was migrated to schema version {detail}"},
    {"@ took a backup of everything from node $",
     "{actor} downloaded a full backup from server {node}"},
    {NULL, "{?action=KEY_ROTATION_STARTED}{actor} started a rotation of the encryption key"},
    {NULL, "{?action=KEY_ROTATED}The encryption key was rotated; its fingerprint is {detail}"},
    {NULL, "{?action=CA_STORAGE_SET}{actor} set the storage of the CA key to {detail}"},
    {NULL, "{?action=CA_SHARED}Server {node} replicated the CA key"},
    {NULL, "{?action=CA_ADDED}{actor} added the CA {detail}"},
    {NULL, "{?action=CA_DROPPED}{actor} dropped the CA {detail}"},
    {NULL, "{?action=RENEWAL_REQUESTED}{actor} requested new certificates for all servers"},
    {"@ skipped *, which crashed the servers at log entry $",
     "{actor} skipped {1}, which crashed the servers at log entry {detail}"},
    {NULL, "{?action=WORK_UNSKIPPED}{actor} unblocked all skipped work"},
    {NULL,
     "{?action=SECOND_ADDRESS_SET}{actor} <set the second address of server {node} to {detail}>"
     "<{!detail}removed the second address of server {node}>"},
    {"@ switched the autopilot $", "{actor} turned the autopilot {detail}"},
    {"Time zones of $ moved hand-overs of $, the first one on $",
     "The time zone database {1} moved handoffs of {detail:schedule}, the first one on {3:time}"},
    {"The shifts of $ are known until $ only: *",
     "The shifts of {1:schedule} are known only until {2:time}: {3}"},
    {NULL, "{?action=DIGEST_DIFFERS}The data of server {node} differs from the other servers': see "
           "its log"},
    {NULL, "{?action=DIGEST_AGREES}The data of server {node} matches the other servers' again"},
    {0}};

static const struct wf_phrase *const by_kind[] = {
    ON(DECLARED,
       {NULL, "{?recorded_afterwards}{actor} recorded {id} afterwards: {title} ({severity})"},
       {NULL, "{actor} declared {id}: {title_placeholder} ({severity})"},
       {NULL, "{actor} declared {id}: {title} ({severity})"}),
    ON(ANNOUNCED, {NULL, "{actor} announced {id}: {title} ({severity})"}),
    ON(PRIVACY, {NULL, "{?action=MEMBERS_ADDED}{actor} added {users:user} to {/incident_id}"},
       {NULL, "{?action=MEMBER_REMOVED}{actor} removed {users:user} from {/incident_id}"},
       {NULL, "{?action=ADMIN_JOINED}{actor} joined {/incident_id} as an admin"},
       {NULL, "{?action=DISCLOSED}{actor} opened {/incident_id} to everyone"}),
    ON(STATE_CHANGED, {NULL, "{actor} merged {/incident_id} into {duplicate_of}<: {reason}>"},
       {NULL, "{?from=RESOLVED}{actor} reopened {/incident_id}<: {reason}>"},
       {NULL, "{?to=MAJOR}{actor} escalated {/incident_id}<: {reason}>"},
       {NULL, "{?from=MAJOR}{?to=CONFIRMED}{actor} downgraded {/incident_id}<: {reason}>"},
       {NULL, "{?to=CONFIRMED}{actor} confirmed {/incident_id}<: {reason}>"},
       {NULL, "{?to=INVESTIGATING}{actor} set {/incident_id} back to investigating<: {reason}>"},
       {"@ resolved INC-*", "{actor} resolved {/incident_id}<: {reason}>"}),
    ON(UPDATED, {"@ corrected INC-$: severity: $", "{actor} changed the severity of {id} to {2}"},
       {"@ corrected INC-$: *", "{actor} updated {id}: {2}"}),
    ON(ROLE, {"@ offered * to *", "{?action=OFFERED}{actor} offered {1} to {to:user}"},
       {"@ accepted * from *", "{?action=ACCEPTED}{actor} accepted {1} from {from:user}"},
       {"@ accepted *", "{?action=ACCEPTED}{actor} accepted {1}"},
       {"@ declined *", "{?action=DECLINED}{actor} declined {1}"},
       {"@ claims *", "{?action=CLAIMED}{actor} claimed {1}"},
       {"The offer of * to * lapsed", "The offer of {1} to {to:user} expired"},
       {"@ gave up *", "{?action=RELEASED}{actor} released {1}"}),
    ON(SITREP, {NULL, "{?number=0}{actor} posted a sitrep: {what_is_broken}"},
       {NULL, "{?version=1}{actor} posted sitrep {number}: {what_is_broken}"},
       {NULL, "{actor} amended sitrep {number} (version {version}): {what_is_broken}"}),
    ON(STATUS, {NULL, "{?number=0}{actor} published a status post ({kind:lower}): {body}"},
       {NULL, "{actor} published status post {number} ({kind:lower}): {body}"}),
    ON(STATUS_CHANGED, {NULL, "{?withdrawn_at}{actor} withdrew status post {number}"},
       {NULL, "{actor} edited status post {number}: {body}"}),
    ON(NOTE, {"", "{actor} {text:note}"}),
    ON(LINK, {NULL, "{actor} added a link: {title}"}, {NULL, "{actor} added a link: {url}"}),
    ON(VENDOR_TICKET, {NULL, "{actor} recorded the ticket {ticket} with {vendor}: {state}"}),
    ON(IMPACT, {NULL, "{actor} recorded the impact. Support tickets: {support_tickets}, "
                      "customers affected: {customers_affected}"}),
    ON(PLACE_HOLD, {"@ holds *", "{actor} held {place}: alerts with {matchers} wait"},
       {NULL, "{?state=ACTIVE}The hold of {place} goes on: alerts with {matchers} wait"},
       {NULL, "{?state=UNATTENDED}The alerts of {place} page, because the commander is not active"},
       {NULL, "{?state=RELEASED}{released_by:user} ended the hold of {place}: its alerts page"},
       {NULL, "{?state=RESOLVED}The hold of {place} ended with the incident: alerts that are still "
              "open page within 10 minutes"},
       {NULL, "{?state=EXPIRED}The hold of {place} reached its limit of a day: its alerts page"},
       {NULL, "The hold of {place} ended, because its credential was revoked: its alerts page"}),
    ON(OUTREACH, {NULL, "{?outreach=CALLED}{actor} called {display_name}<: {note}>"},
       {NULL, "{?outreach=EMAILED}{actor} emailed {display_name}<: {note}>"},
       {NULL, "{?outreach=CONTACTED}{actor} contacted {display_name}<: {note}>"},
       {NULL, "{?outreach=UNAFFECTED}{actor} marked {display_name} as not affected<: {note}>"},
       {NULL, "{actor} marked {display_name} as waiting to be contacted<: {note}>"}),
    ON(TICKETS,
       {"@ $ $: *",
        "{actor} {1} {2} of the support tickets. Total: {tickets}, unanswered: {unanswered}"},
       {NULL, "Support tickets: {tickets}, unanswered: {unanswered}"}),
    ON(UPDATE_OVERDUE,
       {NULL, "{?paged}The promised status update is overdue. Watchfire paged {owner:user}."},
       {NULL, "The promised status update is overdue. {owner:user} cannot be paged."}),
    ON(TASK,
       {"@ turned task $ into action item $: *",
        "{actor} turned task {number} into action item {2}: {title}"},
       {NULL, "{?closed}{actor} closed task {number}: {title}"},
       {"@ added task *", "{actor} added task {number}: {title}<, for {owner:user}>"},
       {"@ reopened task *", "{actor} reopened task {number}: {title}<, for {owner:user}>"},
       {"@ moved task $ of $ here as *",
        "{actor} moved task {1} of {2} here as task {number}: {title}<, for {owner:user}>"},
       {"@ left task *", "{actor} unassigned task {number}: {title}"},
       {"@ gave task *", "{actor} assigned task {number} to {owner:user}: {title}"}),
    ON(ACTION,
       {"@ made task $ due on *", "{actor} made task {task_number} due on {due_date}: {title}"},
       {"@ $ action $ (*, by $): *",
        "{!owner}{actor} {1} action {number} (team {team:team}, by {4}): {title}"},
       {"@ $ action $ (*, by $): *",
        "{actor} {1} action {number} ({owner:user}, by {4}): {title}"}),
    ON(CORRECTION, {NULL, "{actor} corrected event {seq}: {text}"}),
    ON(PROMPT, {NULL, "{?later}{actor} postponed \"{question}\"<: {answer}>"},
       {NULL, "{actor} answered \"{question}\"<: {answer}>"}),
    ON(LOOP, {NULL, "{?off}{actor} turned off the commander's prompts"},
       {"@ set the loop to a question every *",
        "{actor} set the commander's prompts to every {1}"}),
    ON(POSTMORTEM, {"@ changed the post-mortem: *", "{actor} changed the post-mortem: {1}"},
       {"@ waived the post-mortem: *", "{actor} waived the post-mortem: {1}"},
       {"@ published the post-mortem", "{actor} published the post-mortem"},
       {"@ published the public post-mortem on the status page",
        "{actor} published the public post-mortem on the status page"},
       {"@ left the post-mortem as it is, and took it off the status site",
        "{actor} removed the post-mortem from the status page"},
       {"@ published the post-mortem, also on the status site",
        "{actor} published the post-mortem, also on the status page"},
       {"@ published the post-mortem, and took it off the status site",
        "{actor} published the post-mortem, and removed it from the status page"}),
    ON(PROBE, {"Probe $ is *", "Probe {probe:probe} is {2}"}),
    ON(SITE, {NULL, "The status page was updated automatically: {post.body}"}),
};

static const ProtobufCMessage *oneof_message(const ProtobufCMessage *m, unsigned number)
{
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field(m->descriptor, number);
    return f ? wf_field_message(m, f->name) : NULL;
}

const struct wf_phrase *wf_event_phrases(const Wf__Event *e, const ProtobufCMessage **subject)
{
    *subject = oneof_message(&e->base, e->what_case);
    if (!*subject)
        return NULL;
    switch (e->what_case) {
    case WF__EVENT__WHAT_PAGER:
        return wf_alert_event_phrases(e->pager->action);
    case WF__EVENT__WHAT_ACCESS:
        return access;
    case WF__EVENT__WHAT_CLUSTER:
        return cluster;
    case WF__EVENT__WHAT_CONFIG:
        *subject = oneof_message(*subject, e->config->thing_case);
        return e->config->thing_case == WF__CONFIG_CHANGED__THING_CONTACT    ? contact
               : e->config->thing_case == WF__CONFIG_CHANGED__THING_OVERRIDE ? override
               : e->config->thing_case == WF__CONFIG_CHANGED__THING_TIME_OFF ? time_off
                                                                             : config;
    default:
        return e->what_case < sizeof by_kind / sizeof by_kind[0] ? by_kind[e->what_case] : NULL;
    }
}
