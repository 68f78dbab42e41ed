// SPDX-License-Identifier: Apache-2.0
// The doctor's checks of whether an urgent alert would reach the operators, and each service's first
// responder. Their findings share the cause of the provider, person or schedule that is at fault.
#include "api/doctor/diagnosis.h"
#include "domain/pager/cluster_settings.h"
#include "state/members/problem_alerts.h"
#include "query/forecast/pageable.h"
#include "state/policies/risks.h"

const char *wf_doctor_person_cause(struct wf_diagnosis *d, const struct wf_reachability *r)
{
    if (r->obstacle != WF_OBSTACLE_FAILING)
        return wf_doctor_cause(d, wf_obstacle_problem(r->obstacle), r->user);
    return r->only_recipient ? wf_doctor_cause(d, WF_PROBLEM_PAGE_FAILED, r->user)
                             : wf_doctor_cause(d, WF_PROBLEM_PROVIDER_FAILING, r->failing_provider);
}

static const char *cause_of(struct wf_diagnosis *d, const struct wf_first_responder *p)
{
    if (d->no_provider)
        return WF_CAUSE_NO_PROVIDER;
    if (p->reach.user)
        return wf_doctor_person_cause(d, &p->reach);
    if (p->schedule)
        return wf_doctor_cause(d, WF_PROBLEM_GAP, p->schedule);
    return p->policy && *p->policy ? wf_doctor_cause(d, WF_PROBLEM_EMPTY_STEP, p->policy) : "";
}

// A provider that fails its health check is the one critical finding, and its effects are warnings.
static void set_cause(struct wf_diagnosis *d, Wf__DoctorFinding *f,
                      const struct wf_first_responder *p)
{
    wf_doctor_critical_if(!p->reach.failing_provider || p->reach.failure, f)->cause =
        cause_of(d, p);
    if (p->missed_once)
        f->alerting = WF__DOCTOR_ALERTING__LOW;
}

static void check_self_monitoring_suppressed(struct wf_diagnosis *d,
                                             const struct wf_operator_paging *reach)
{
    if (reach->silence)
        wf_doctor_report(d, WF_PROBLEM_OWNERS_UNREACHABLE, "", WF_FACTS(.id = reach->silence),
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
    if (wf_has_contact(&p.any))
        wf_doctor_works(d, WF_SUBJECT_OPERATORS);
    if (wf_can_be_paged(&p.first)) {
        check_self_monitoring_suppressed(d, &p);
        if (!p.takes_low_urgency)
            wf_doctor_add(d, WF_PROBLEM_OPERATORS_MISS_LOW_URGENCY, "",
                          "no operator gets low-urgency alerts, so nobody would hear of failing "
                          "backups or a full disk",
                          NULL);
        return WF_OK;
    }
    Wf__DoctorFinding *f = wf_doctor_report(
        d, WF_PROBLEM_OWNERS_UNREACHABLE, "",
        WF_FACTS(.text = p.by_policy ? "operator" : "admin", .number = wf_is_reached(&p.first)),
        p.by_policy
            ? "enable a provider for their contact methods, or add a person who can be paged to "
              "the operators' escalation policy; see docs/operate/monitoring.md"
            : NULL);
    if (!wf_state_has_worked(d->reader, WF_SUBJECT_OPERATORS))
        f->alerting = WF__DOCTOR_ALERTING__ADVICE;
    if (f->alerting != WF__DOCTOR_ALERTING__ADVICE || d->no_provider || p.first.failing_provider)
        set_cause(d, f, &(struct wf_first_responder){.reach = p.first});
    return WF_OK;
}

static void check_first_responder(void *ctx, const char *service,
                                  const struct wf_first_responder *p)
{
    struct wf_diagnosis *d = ctx;
    const char *subject = WF_DOCTOR_TEXT(d, "service %s", service);
    const struct wf_reachability *r = &p->reach;

    if (wf_can_be_paged(r) && r->tested)
        wf_doctor_works(d, subject);
    if (wf_can_be_paged(r))
        return;
    wf_doctor_explain_alert(d, WF_PROBLEM_ALERT_UNDELIVERABLE, service, cause_of(d, p));
    if (wf_state_has_worked(d->reader, subject))
        set_cause(d,
                  wf_doctor_report(
                      d,
                      r->failure ? WF_PROBLEM_PAGE_FAILED : WF_PROBLEM_FIRST_RESPONDER_UNREACHABLE,
                      subject,
                      WF_FACTS(.user = r->user, .id = r->failing_provider, .detail = r->failure,
                               .other_id = p->schedule, .number = wf_is_reached(r)),
                      NULL),
                  p);
}

int wf_doctor_check_first_responders(struct wf_diagnosis *d, const char **token, struct wf_err *err)
{
    enum { FIRST_PAGE = 500, LATER_PAGE = 3000 }; // the first shares a queue with short reads
    return wf_state_first_responders(d->reader, d->now, token, d->status ? FIRST_PAGE : LATER_PAGE,
                                     check_first_responder, d, err);
}
