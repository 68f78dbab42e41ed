// SPDX-License-Identifier: Apache-2.0
// Risks, doctor findings, cluster warnings and owned resources.
#include "proto/names.h"
#include "wording/rules.h"

static const char *describe(struct wf_audience *to, const struct wf_phrase *phrases,
                            const ProtobufCMessage *subject, const char *stored)
{
    return wf_phrases_apply(to, phrases,
                            &(struct wf_wording_input){.stored = stored, .subject = subject});
}

void wf_describe_risk(struct wf_audience *to, Wf__Risk *risk)
{
    // A risk is part of a write's stored response, which has no code. Otherwise the kind is the code.
    static const struct wf_phrase codes[] = {
        {"$ has no contact for urgent pages", "NO_CONTACT_METHOD"},
        {"$ has left, or is no responder", "NOT_A_RESPONDER"},
        {"no provider sends to the contacts of $", "NO_PROVIDER_FOR_USER"},
        {"the policy has no steps, and pages nobody", "NO_STEPS"},
        {"step $: *", "EMPTY_STEP"},
        {0}};
    static const struct wf_phrase phrases[] = {
        {NULL, "{?code=NO_CONTACT_METHOD}{user:user} has no contact method for urgent pages"},
        {NULL, "{?code=NOT_A_RESPONDER}{user:user} has left, or lacks the responder role"},
        {NULL,
         "{?code=NO_PROVIDER_FOR_USER}no provider sends to the contact methods of {user:user}"},
        {"$ depends on one provider, $", "{user:user} depends on one provider, {2}"},
        {"step $: *", "step {1}: {2:gap}"},
        {0}};
    const char *code = *risk->code ? risk->code : describe(to, codes, NULL, risk->text);
    risk->code = code ? code : wf_enum_name(&wf__risk_kind__descriptor, (int)risk->kind);
    const char *text = describe(to, phrases, &risk->base, risk->text);
    risk->description = text ? text : risk->text;
}

void wf_describe_finding(struct wf_audience *to, Wf__DoctorFinding *finding)
{
    static const struct wf_phrase phrases[] = {
        {"it *", "{subject} {1}"},
        {"its *", "{subject}’s {1}"},
        {"$ cannot reach it at *", "{1} cannot reach {subject} at {2}"},
        {0}};
    const char *text = describe(to, phrases, &finding->base, finding->problem);
    finding->description = text ? text : wf_describe_cluster_warning(to, finding->problem);
}

const char *wf_describe_cluster_warning(struct wf_audience *to, const char *text)
{
    static const struct wf_phrase phrases[] = {{"$ was misled: *", "{1} is quarantined: {2}"},
                                               {"$ runs apart: *", "{1} has split off: {2}"},
                                               {0}};
    return wf_phrases_reword(to, phrases, text);
}

void wf_describe_grant(struct wf_audience *to, Wf__Grant *grant)
{
    static const struct wf_phrase by_id[] = {{"con-*", "contact method: {what:resource}"},
                                             {"key-*", "{what:resource} ({id})"},
                                             {"tok-*", "{what:resource}"},
                                             {"cal-*", "{what:resource}"},
                                             {"email/*", "{what:resource}"},
                                             {"role/*", "{what:lower} role of {1:user}"},
                                             {"secret/*", "secret of the provider {1}"},
                                             {"oidc/*", "single sign-on at {what}"},
                                             {"provider/*", "provider {1}"},
                                             {"silence/*", "silence {1}"},
                                             {"drill/*", "drill {1}"},
                                             {"probe/*", "probe {1}"},
                                             {"heartbeat/*", "heartbeat {1}"},
                                             {"vital/*", "health metric {1}"},
                                             {"webhook/*", "outgoing webhook {1}"},
                                             {"stakeholder/*", "stakeholder {1}"},
                                             {0}};
    const char *text = describe(to, by_id, &grant->base, grant->id);
    grant->description = text ? text : grant->what;
}
