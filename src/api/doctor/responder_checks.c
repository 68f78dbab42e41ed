// SPDX-License-Identifier: Apache-2.0
// The doctor's checks of whether an urgent alert would reach the operators, and each service's first
// responder. Their findings share the cause of the provider, person or schedule that is at fault.
#include "api/doctor/diagnosis.h"
#include "domain/pager/cluster_settings.h"
#include "state/members/problem_alerts.h"
#include "state/paging/rules/pageable.h"

static const char *cause_of(struct wf_diagnosis *d, const struct wf_pageable *p)
{
    if (d->no_provider)
        return WF_CAUSE_NO_PROVIDER;
    switch (p->level) {
    case WF_PAGEABLE_FAILING:
        return p->only_recipient ? wf_doctor_cause(d, WF_PROBLEM_PAGE_FAILED, p->user)
                                 : wf_doctor_cause(d, WF_PROBLEM_PROVIDER_FAILING, p->provider);
    case WF_PAGEABLE_NO_PROVIDER:
        return wf_doctor_cause(d, WF_PROBLEM_NO_PROVIDER_FOR_USER, p->user);
    case WF_PAGEABLE_NO_CONTACT:
        return wf_doctor_cause(d, WF_PROBLEM_NO_CONTACT_METHOD, p->user);
    default:
        if (p->schedule)
            return wf_doctor_cause(d, WF_PROBLEM_GAP, p->schedule);
        return p->policy && *p->policy ? wf_doctor_cause(d, WF_PROBLEM_EMPTY_STEP, p->policy) : "";
    }
}

// A provider that fails its health check is the one critical finding, and its effects are warnings.
static void set_cause(struct wf_diagnosis *d, Wf__DoctorFinding *f, const struct wf_pageable *p)
{
    wf_doctor_critical_if(!p->provider || p->failure, f)->cause = cause_of(d, p);
}

static void check_self_monitoring_suppressed(struct wf_diagnosis *d,
                                             const struct wf_operator_paging *reach)
{
    if (reach->silence)
        wf_doctor_add(d, WF_PROBLEM_OWNERS_UNREACHABLE, "",
                      WF_DOCTOR_TEXT(d,
                                     "the silence %s suppresses alerts about Watchfire itself, so "
                                     "a lost server or region would page nobody",
                                     reach->silence),
                      WF_DOCTOR_TEXT(d,
                                     "add the matcher service!=" WF_OWNERS_SERVICE
                                     " to it, or run `watchfire silence delete %s`",
                                     reach->silence))
            ->alerting = WF__DOCTOR_ALERTING__ADVICE;
    else if (reach->in_maintenance)
        wf_doctor_add(d, WF_PROBLEM_OWNERS_UNREACHABLE, "",
                      "the service " WF_OWNERS_SERVICE
                      " is in maintenance, so a lost server or region would page nobody",
                      "when your work is done, run `watchfire service resume " WF_OWNERS_SERVICE
                      "`")
            ->alerting = WF__DOCTOR_ALERTING__ADVICE;
}

int wf_doctor_check_owners(struct wf_diagnosis *d, const char **token, struct wf_err *err)
{
    struct wf_operator_paging p;
    *token = "";
    int rc = wf_state_operator_paging(d->reader, d->now, &p, err);
    if (rc != WF_OK)
        return rc;
    if (p.any.level > WF_PAGEABLE_NO_CONTACT)
        wf_doctor_works(d, WF_SUBJECT_OPERATORS);
    if (p.first.level >= WF_PAGEABLE_UNTESTED) {
        check_self_monitoring_suppressed(d, &p);
        if (!p.takes_low_urgency)
            wf_doctor_add(d, WF_PROBLEM_OPERATORS_MISS_LOW_URGENCY, "",
                          "no operator gets low-urgency alerts, so nobody would hear of failing "
                          "backups or a full disk",
                          NULL);
        return WF_OK;
    }
    Wf__DoctorFinding *f = wf_doctor_add(
        d, WF_PROBLEM_OWNERS_UNREACHABLE, "",
        WF_DOCTOR_TEXT(d, "no %s can be paged, so a lost server or region would page nobody",
                       p.by_policy ? "operator" : "admin"),
        p.by_policy
            ? "enable a provider for their contact methods, or add a person who can be paged to "
              "the operators' escalation policy; see docs/operate/monitoring.md"
            : NULL);
    if (!wf_state_has_worked(d->reader, WF_SUBJECT_OPERATORS))
        f->alerting = WF__DOCTOR_ALERTING__ADVICE;
    if (f->alerting != WF__DOCTOR_ALERTING__ADVICE || d->no_provider || p.first.provider)
        set_cause(d, f, &p.first);
    return WF_OK;
}

static const char *problem_of(struct wf_diagnosis *d, const struct wf_pageable *p)
{
    if (p->provider)
        return WF_DOCTOR_TEXT(d, "it cannot page its first responder %s through provider %s%s%s",
                              p->user, p->provider, p->failure ? ": " : "",
                              p->failure ? p->failure : "");
    if (p->user)
        return "it cannot page its first responder";
    return p->schedule ? "it has nobody on call" : "it has no escalation policy that pages anybody";
}

static void check_first_responder(void *ctx, const char *service, const struct wf_pageable *p)
{
    struct wf_diagnosis *d = ctx;
    const char *subject = WF_DOCTOR_TEXT(d, "service %s", service);

    if (p->level == WF_PAGEABLE_YES)
        wf_doctor_works(d, subject);
    if (p->level >= WF_PAGEABLE_UNTESTED)
        return;
    wf_doctor_explain_alert(d, WF_PROBLEM_ALERT_UNDELIVERABLE, service, cause_of(d, p));
    if (wf_state_has_worked(d->reader, subject))
        set_cause(d,
                  wf_doctor_add(d,
                                p->failure ? WF_PROBLEM_PAGE_FAILED
                                           : WF_PROBLEM_FIRST_RESPONDER_UNREACHABLE,
                                subject, problem_of(d, p), NULL),
                  p);
}

int wf_doctor_check_first_responders(struct wf_diagnosis *d, const char **token, struct wf_err *err)
{
    enum { FIRST_PAGE = 500, LATER_PAGE = 3000 }; // the first may be read on the loop
    return wf_state_first_responders(d->reader, d->now, token, d->status ? FIRST_PAGE : LATER_PAGE,
                                     check_first_responder, d, err);
}
