// SPDX-License-Identifier: Apache-2.0
// Risks, doctor findings, cluster warnings and owned resources.
#include <string.h>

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
        if (!t->risk.stored)
            continue;
        if (!*risk->code && t->risk.kind == risk->kind &&
            wf_phrase_apply(to, t->risk.stored, "", risk->text)) {
            const char *provider = wf_phrase_apply(to, t->risk.stored, "{2}", risk->text);
            risk->code = t->code;
            risk->provider =
                provider && t->risk.kind == WF__RISK_KIND__ONE_PROVIDER ? provider : "";
        }
        const char *text = strcmp(risk->code, t->code) == 0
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

void wf_describe_finding(struct wf_audience *to, Wf__DoctorFinding *finding)
{
    static const struct wf_phrase phrases[] = {
        {"it would suppress the alerts of *",
         "{subject:where} would suppress the alerts of {1:resources}"},
        {"it suppresses every *alert of $ *",
         "{subject:where} suppresses every <{1}>alert of {2:service} {3}"},
        {"it suppresses every *alert of $",
         "{subject:where} suppresses every <{1}>alert of {2:service}"},
        {"it *", "{subject:where} {1}"},
        {"its *", "{subject:where}’s {1}"},
        {"the silence $ suppresses *", "the silence {1:silence} suppresses {2}"},
        {"step $: *", "step {1}: {2:gap}"},
        {"$ cannot reach it at *", "{1} cannot reach {subject:where} at {2}"},
        {0}};
    static const struct wf_phrase where[] = {{"*", "{1:where}"}, {0}};
    const char *text = describe(to, phrases, &finding->base, finding->problem);
    const char *subject = wf_phrases_reword(to, where, finding->subject), *both = NULL;
    if (!text)
        text = wf_describe_cluster_warning(to, finding->problem);
    bool server = strncmp(finding->subject, "node ", strlen("node ")) == 0;
    // A client can add the subject itself, but not its display name.
    if (!server && strcmp(subject, finding->subject) != 0 && !strstr(text, subject))
        both = wf_arena_printf(to->arena, "%s: %s", subject, text);
    finding->description = both ? both : text;
}

const char *wf_describe_cluster_warning(struct wf_audience *to, const char *text)
{
    static const struct wf_phrase phrases[] = {
        {"$ was misled: *", "{1} is quarantined: {2}"},
        {"$ runs apart: *", "{1} has split off: {2}"},
        {"this node*", "this server{1:server}"},
        {"the node's *", "the server's {1}"},
        {"$ reports this node *", "{1} reports this server {2:server}"},
        {0}};
    return wf_phrases_reword(to, phrases, text);
}

void wf_describe_grant(struct wf_audience *to, Wf__Grant *grant)
{
    static const struct wf_phrase by_id[] = {{"con-*", "contact method: {what:resource}"},
                                             {"key-*", "{what:resource}< ({id:integration!})>"},
                                             {"role/*", "{what:lower} role of {1:user}"},
                                             {"oidc/*", "single sign-on at {what}"},
                                             {"*/*", "{id:owned}"},
                                             {"*", "{what:resource}"},
                                             {0}};
    const char *text = describe(to, by_id, &grant->base, grant->id);
    grant->description = text ? text : grant->what;
}
