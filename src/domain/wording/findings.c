// SPDX-License-Identifier: Apache-2.0
// Risks, doctor findings, cluster warnings and owned resources.
#include <string.h>

#include "domain/pager/delivery/phone_error.h"
#include "domain/wording/problems.h"
#include "domain/wording/rules.h"

static const char *describe(struct wf_audience *to, const struct wf_phrase *phrases,
                            const ProtobufCMessage *subject, const char *stored)
{
    return wf_phrases_apply(to, phrases,
                            &(struct wf_wording_input){.stored = stored, .subject = subject});
}

void wf_describe_risk(struct wf_audience *to, Wf__Risk *risk)
{
    risk->description = risk->text;
    for (const struct wf_problem *t = wf_problems; t < wf_problems + WF_PROBLEM_CODES; t++) {
        // Before schema 5, the stored response of a write has only the text.
        if (!*risk->code && t->risk.stored && t->risk.kind == risk->kind &&
            wf_phrase_apply(to, t->risk.stored, "", risk->text)) {
            const char *provider = wf_phrase_apply(to, t->risk.stored, "{2}", risk->text);
            risk->code = t->code;
            risk->provider =
                provider && t->risk.kind == WF__RISK_KIND__ONE_PROVIDER ? provider : "";
        }
        const char *text = t->risk.shown && strcmp(risk->code, t->code) == 0
                               ? wf_template_apply(to, t->risk.shown, &risk->base)
                               : NULL;
        if (text)
            risk->description = text;
    }
}

void wf_describe_conflict(struct wf_audience *to, Wf__Conflict *conflict)
{
    static const struct wf_phrase phrases[] = {
        {NULL,
         "{?kind=TIME_OFF}{user:user} is on call in {schedule:schedule} during their time off"},
        {NULL, "{?kind=OWN_BACKUP}{user:user} is their own backup: on call in both "
               "{other_schedule:schedule} and {schedule:schedule}"},
        {NULL, "{?kind=OWN_BACKUP}{user:user} is their own backup: on call in {schedule:schedule}, "
               "and also paged directly< by {policy:policy}>"},
        {NULL, "{user:user} is on call in {schedule:schedule}, but cannot be paged"},
        {0}};
    const char *text = describe(to, phrases, &conflict->base, "");
    conflict->description = text ? text : "";
}

void wf_describe_expected_page(struct wf_audience *to, Wf__ExpectedPage *page)
{
    static const struct wf_phrase phrases[] = {
        {NULL, "{channel:channel} through {provider:provider}<{!wakes}, which wakes nobody><; "
               "provider {failing_provider:provider} fails>"},
        {NULL, "provider {failing_provider:provider} fails"},
        {NULL, "{?problem=NO_PROVIDER_FOR_USER}no provider for their contact methods"},
        {NULL, "{?problem=NOT_A_RESPONDER}has left, or lacks the responder access level"},
        {NULL, "no contact method for this urgency"},
        {0}};
    const char *text = describe(to, phrases, &page->base, "");
    page->description = text ? text : "";
}

// The first template of a code that has all its values applies. They are fields of MessageFacts.
static const struct {
    enum wf_problem_code code;
    const char *shown;
} findings[] = {
    {WF_PROBLEM_OWNERS_UNREACHABLE, "the silence {id:silence} covers alerts about Watchfire "
                                    "itself, so a lost server or region would page nobody"},
    {WF_PROBLEM_OWNERS_UNREACHABLE,
     "{?number}no {text} can be woken, so a lost server or region would be reported only by email"},
    {WF_PROBLEM_OWNERS_UNREACHABLE,
     "no {text} can be paged, so a lost server or region would page nobody"},
    {WF_PROBLEM_FIRST_RESPONDER_UNREACHABLE,
     "{?number}{it} cannot wake its first responder {user:user}< through provider {id:provider}>: "
     "only email or chat is left"},
    {WF_PROBLEM_FIRST_RESPONDER_UNREACHABLE,
     "{it} cannot page its first responder {user:user} through provider {id:provider}"},
    {WF_PROBLEM_FIRST_RESPONDER_UNREACHABLE, "{?user}{it} cannot page its first responder"},
    {WF_PROBLEM_FIRST_RESPONDER_UNREACHABLE, "{?other_id}{it} has nobody on call"},
    {WF_PROBLEM_FIRST_RESPONDER_UNREACHABLE, "{it} has no escalation policy that pages anybody"},
    {WF_PROBLEM_PAGE_FAILED,
     "{it} cannot page its first responder {user:user} through provider {id:provider}<: {detail}>"},
    {WF_PROBLEM_NO_POLICY,
     "{it} has no escalation policy<{?number} for alerts that match no route>"},
    {WF_PROBLEM_SHADOW_MODE, "{it} is in shadow mode and pages nobody"},
    {WF_PROBLEM_ROUTED_TO_SHADOW,
     "{it} routes alerts to {id:service}, which is in shadow mode and pages nobody"},
    {WF_PROBLEM_NO_RUNBOOK, "{it} is in production and has no runbook"},
    {WF_PROBLEM_MAILBOX_NO_SECRET,
     "{it} has no password or OAuth2 secret, so its emails page nobody"},
    {WF_PROBLEM_PROVIDER_FAILING, "{?other_id=message}{its} last notification failed<: {detail}>"},
    {WF_PROBLEM_PROVIDER_FAILING,
     "{?other_id=check}{its} health check fails< from {text}><: {detail}>"},
    {WF_PROBLEM_PROVIDER_FAILING, "none of its servers is in the cluster"},
    {WF_PROBLEM_NO_COMPLIANCE_PROFILE, "{its} " WF_TWILIO_NO_PROFILE_TEXT},
    {WF_PROBLEM_SLACK_APP_OUTDATED,
     "{its} app works, but is outdated. After a reinstall, nobody would have to enter a member ID, "
     "and Slack would show the Home tab"},
    {WF_PROBLEM_PROVIDER_SECRET_EXPIRING,
     "{its} secret <{?number}expired><{!number}expires> on {text}<{!number}, and its messages "
     "then fail>"},
    {WF_PROBLEM_TEAMS_BOT_INCOMPLETE, "{its} setup is not finished. {text}"},
    {WF_PROBLEM_BUTTONS_FAILING, "{its} {detail} (on {text})"},
    {WF_PROBLEM_IN_MAINTENANCE, "{it} is in maintenance and pages nobody"},
    {WF_PROBLEM_MONITORS_SILENCED,
     "{it} would cover the alerts of {text:resources}<{?number}, and possibly of others>"},
    {WF_PROBLEM_MONITORS_SILENCED,
     "{it} may cover heartbeats or probes: there are too many to check"},
    {WF_PROBLEM_SERVICE_SILENCED, "{it} covers every <{?number}critical >alert of "
                                  "<{id:service}><{text}><{?other_number} during its hours>"},
    {WF_PROBLEM_HOLIDAYS_END,
     "{its} dates end with {number}, so later holidays count as working days"},
    {WF_PROBLEM_PRIMARY_NO_SECRET,
     "{it} has no webhook secret, so Watchfire also pages for alerts that are acknowledged there"},
    {WF_PROBLEM_PRIMARY_NO_KEY,
     "{it} has no integration key for {number} of its services, so <{?other_number}alerts are not "
     "forwarded><{!other_number}acknowledgements in Watchfire do not reach it>"},
    {WF_PROBLEM_NODE_FLAPPING, "{it} keeps disappearing from the cluster"},
    {WF_PROBLEM_HEARTBEAT_REFUSED,
     "{its} pings are refused, because it was deleted or moved to another service"},
    {WF_PROBLEM_HOTLINE_REFUSED, "{its} calls are refused, because their signature is wrong"},
    {WF_PROBLEM_HOTLINE_WRONG_URL,
     "{its} calls are refused, because their signature is not for the public URL"},
    {WF_PROBLEM_PRIMARY_WEBHOOK_REFUSED,
     "{its} webhooks are refused, because their signature or secret is wrong"},
    {WF_PROBLEM_PRIMARY_SILENT,
     "Watchfire has taken over an alert, because no webhook arrived from it"},
    {WF_PROBLEM_MAILBOX_SENDER_REFUSED,
     "{its} latest emails were ignored, because their sender is not allowed"},
    {WF_PROBLEM_OLD_CA_IN_USE, "TLS handshakes have failed since the old CA was dropped, so a "
                               "sender may still depend on its certificate"},
    {WF_PROBLEM_NO_CANARY, "no probe is a canary, so a region that loses its own network may page "
                           "for healthy targets"},
    {WF_PROBLEM_NO_SECOND_ADDRESS,
     "{it} has no second address, so a failure of the private network "
     "can make a server page for alerts that have ended"},
    {WF_PROBLEM_SECOND_ADDRESS_FAILING,
     "{its} second address {text} does not work from {other_id}<: {detail}>"},
    {WF_PROBLEM_PROBE_NOT_RUNNING, "{it} does not run<: {detail}>"},
    {WF_PROBLEM_PROBE_WITHOUT_SERVICE, "{it} is down, and pages nobody because it has no service"},
    {WF_PROBLEM_BACKUPS_UNSAFE, "{?other_id=none}{it} makes no backups"},
    {WF_PROBLEM_BACKUPS_UNSAFE,
     "{?other_id=migration}{its} backup from before the schema migration is missing"},
    {WF_PROBLEM_BACKUPS_UNSAFE,
     "{?other_id=own disk}{its} backups are on its own disk, and would be lost with it"},
    {WF_PROBLEM_BACKUPS_UNSAFE, "{?other_id=bundle}{it} cannot store the recovery bundle, which a "
                                "restore on a new machine needs"},
    {WF_PROBLEM_BACKUPS_UNSAFE, "{?other_id=no bundle}{its} bucket lacks the encryption key and "
                                "the CA certificate, which a restore needs"},
    {WF_PROBLEM_BACKUPS_UNSAFE, "{its} backups are failing<: {detail}>"},
    {WF_PROBLEM_DISK_LOW, "{?other_id=inodes}{its} disk has no free inodes"},
    {WF_PROBLEM_DISK_LOW, "{it} is low on disk space"},
    {WF_PROBLEM_DISK_FILLING, "{it} {detail}"},
    {WF_PROBLEM_UDP_BLOCKED,
     "{it} is reachable by TCP but not by UDP, so failures are detected later"},
    {WF_PROBLEM_NETWORK_ASYMMETRIC, "{it} is cut off from some servers, or in one direction"},
    {WF_PROBLEM_CLOCK_SKEW, "{its} clock is {text} s <{?number}behind><{!number}ahead>"},
    {WF_PROBLEM_CONNECTIONS_EXHAUSTED,
     "{it} refuses connections, because it has too many open connections or file descriptors"},
    {WF_PROBLEM_TIME_ZONES_OUTDATED,
     "{its} time zone rules (tzdata {text}) are older than {detail}, which the cluster also uses"},
    {WF_PROBLEM_TIME_ZONES_OUTDATED, "{its} time zone rules (tzdata {text}) are more than a year "
                                     "old, so handoffs may be at the wrong hour"},
    {WF_PROBLEM_TIME_ZONES_OUTDATED,
     "{it} has no time zone rules (tzdata), so it cannot plan shifts"},
    {WF_PROBLEM_RELOAD_REFUSED,
     "{it} could not reload its {detail}, so the change has no effect, and a restart may fail"},
    {WF_PROBLEM_PORT_UNAVAILABLE, "{it} {detail}"},
    {WF_PROBLEM_EXPIRED_TOKEN_IN_USE,
     "a sender still uses the expired API token {id}< ({text})> of {user:user}, so its "
     "<{?number}alerts><{!number}requests> are refused"},
    {WF_PROBLEM_TOKEN_EXPIRING,
     "the API token {id}< ({text})> of {user:user} <{?number}expired><{!number}expires> "
     "{ends_at:moment}, and was last used {starts_at:day}"},
    {WF_PROBLEM_CLIENT_CERTIFICATE_EXPIRING,
     "{its} client certificate <{?number}expired><{!number}expires> {ends_at:moment}, "
     "and was last used {starts_at:day}"},
    {WF_PROBLEM_WORK_SET_ASIDE, "{it} {text}"},
    {WF_PROBLEM_SERVER_CRASHED, "{it} {text}"},
    {WF_PROBLEM_NO_OUTSIDE_HEARTBEAT,
     "{it} sends no external heartbeat, so nobody is told if all of Watchfire is down"},
    {WF_PROBLEM_PARSER_UNCONFINED,
     "{its} parser process is not sandboxed, because the system refuses seccomp filters"},
    {WF_PROBLEM_NODE_UNREACHABLE, "{id} cannot reach {it}< at {text}><: it {detail}>"},
    {WF_PROBLEM_CERTIFICATE_EXPIRING,
     "{its} certificate or CA <{?number}expired><{!number}expires> at {text}"},
    {WF_PROBLEM_PUBLIC_CERTIFICATE_EXPIRING,
     "{its} public certificate <{?number}expired><{!number}expires> at {text}"},
    {WF_PROBLEM_OUTSIDE_HEARTBEAT_FAILING, "{its} last external heartbeat failed<: {detail}>"},
    {WF_PROBLEM_PARSER_FAILING,
     "{its} parser process does not work< ({detail})>, so it shows Markdown as typed, refuses "
     "imports, and cannot read or resolve alerts from emails"},
    {WF_PROBLEM_HOSTNAME_REMOVED, "the <{?number}public hostname><{!number}proxy> was removed from "
                                  "the settings, so alerts that are sent to it page nobody"},
    {WF_PROBLEM_BUCKET_REMOVED,
     "the backup bucket was removed from the settings, so backups are no longer uploaded"},
};

// name stands for the subject; NULL: "it".
static const char *word_finding(struct wf_audience *to, enum wf_problem_code code,
                                const Wf__MessageFacts *values, const char *name)
{
    const struct wf_wording_input in = {.stored = "", .subject = &values->base, .name = name};
    const char *text = NULL;

    for (size_t i = 0; !text && i < sizeof findings / sizeof *findings; i++)
        if (findings[i].code == code)
            text = wf_phrases_apply(to, (const struct wf_phrase[]){{NULL, findings[i].shown}, {0}},
                                    &in);
    return text ? text : wf_problems[code].cause;
}

void wf_describe_finding(struct wf_audience *to, enum wf_problem_code code,
                         const Wf__MessageFacts *values, Wf__DoctorFinding *finding)
{
    const char *subject = wf_template_apply(to, "{subject:where}", &finding->base), *both = NULL;
    const char *text = values ? word_finding(to, code, values, subject) : finding->problem;
    bool server = strncmp(finding->subject, "node ", strlen("node ")) == 0;

    if (values)
        finding->problem =
            word_finding(&(struct wf_audience){.arena = to->arena}, code, values, NULL);
    // A client can add the subject itself, but not its display name.
    if (subject && !server && strcmp(subject, finding->subject) != 0 && !strstr(text, subject))
        both = wf_arena_printf(to->arena, "%s: %s", subject, text);
    finding->description = both ? both : text;
}

const char *wf_describe_cluster_warning(struct wf_audience *to, enum wf_problem_code code,
                                        const Wf__MessageFacts *values)
{
    static const char *const shown[WF_PROBLEM_CODES] = {
        [WF_PROBLEM_NODE_QUARANTINED] =
            "{id} is quarantined: it accepted data from a removed or revoked peer",
        [WF_PROBLEM_NODE_SPLIT_OFF] = "{id} has split off: it does not list {other_id} as a "
                                      "member: possible split brain (docs/runbooks/split-brain.md)",
        [WF_PROBLEM_NODE_REPORTS_QUARANTINE] = "{id} reports this server as quarantined; check the "
                                               "other servers (docs/runbooks/quarantined-node.md)",
    };
    return wf_template_apply(to, shown[code], &values->base);
}

void wf_describe_grant(struct wf_audience *to, Wf__Grant *grant)
{
    static const struct wf_phrase by_id[] = {{"con-*", "contact method: {what:resource}"},
                                             {"key-*", "{what:resource}< ({id:integration!})>"},
                                             {"role/*", "{what:lower} access level of {1:user}"},
                                             {"oidc/*", "single sign-on at {what}"},
                                             {"scim/*", "SCIM token"},
                                             {"*/*", "{id:owned}"},
                                             {"*", "{what:resource}"},
                                             {0}};
    const char *text = describe(to, by_id, &grant->base, grant->id);
    grant->description = text ? text : grant->what;
}
