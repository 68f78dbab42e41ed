// SPDX-License-Identifier: Apache-2.0
// Relates the doctor's findings to the self-monitoring alerts that report them.
#include <glib.h>
#include <string.h>

#include "api/doctor/diagnosis.h"
#include "base/text/words.h"
#include "domain/pager/finding_groups.h"
#include "state/members/problem_alerts.h"
#include "query/forecast/pageable.h"
#include "query/wording/descriptions.h"

const char *wf_subject_name(const char *subject)
{
    const char *space = strrchr(subject, ' ');
    return space ? space + 1 : "";
}

const char *wf_doctor_cause(struct wf_diagnosis *d, enum wf_problem_code code, const char *name)
{
    if (code == WF_PROBLEM_NO_PROVIDER_FOR_USER) // one missing provider affects many people
        return WF_CAUSE_NO_PROVIDER;
    if (code == WF_PROBLEM_NO_CONTACT_METHOD || code == WF_PROBLEM_NOT_A_RESPONDER)
        return WF_DOCTOR_TEXT(d, "user/%s", name);
    g_autofree char *word = g_strdelimit(g_ascii_strdown(wf_problems[code].code, -1), "_", '-');
    return WF_DOCTOR_TEXT(d, "%s%s%s", word, *name ? "/" : "", name);
}

struct wf_problem_alert *wf_doctor_alert(const struct wf_diagnosis *d, const char *key)
{
    struct wf_problem_alert *p = d->alerts;
    while (p && strcmp(p->alert->signal->key, key) != 0)
        p = p->next;
    return p;
}

static struct wf_problem_alert *alert_of(struct wf_diagnosis *d, const struct wf_problem *row,
                                         const char *id)
{
    return wf_doctor_alert(d, WF_DOCTOR_TEXT(d, "%s%s", row->alert.prefix, id));
}

void wf_doctor_explain_alert(struct wf_diagnosis *d, enum wf_problem_code code, const char *id,
                             const char *cause)
{
    struct wf_problem_alert *p = alert_of(d, &wf_problems[code], id);
    if (p)
        p->cause = *cause ? cause : wf_doctor_cause(d, WF_PROBLEM_FIRST_RESPONDER_UNREACHABLE, id);
}

int wf_doctor_check_alerts(struct wf_diagnosis *d, const char **token, struct wf_err *err)
{
    (void)err;
    *token = "";
    for (const struct wf_problem_alert *p = d->alerts; p; p = p->next) {
        Wf__Alert *m = p->alert;
        const struct wf_problem *row = wf_problem_by_key(m->signal->key);
        if (!row || !row->listed_from_alert)
            continue;
        wf_state_describe(d->reader, &d->arena, &m->base, (struct wf_time_zone){0});
        Wf__DoctorFinding *f = wf_doctor_add(d, (enum wf_problem_code)(row - wf_problems),
                                             wf_self_alert_subject(&d->arena, m->signal->key),
                                             wf_text_or(m->title, m->signal->summary), NULL);
        f->description = f->problem;
        f->cause = p->cause ? p->cause : m->signal->key;
        f->alert_id = m->id;
        f->alerting = WF__DOCTOR_ALERTING__OWN_ALERT;
        if (p->accepted_until)
            f->accepted_until = wf_arena_time(&d->arena, p->accepted_until);
    }
    return WF_OK;
}

static const struct wf_problem_alert *any_alert_of(const struct wf_diagnosis *d,
                                                   const struct wf_problem *row)
{
    const struct wf_problem_alert *p = d->alerts;
    while (p && !g_str_has_prefix(p->alert->signal->key, row->alert.prefix))
        p = p->next;
    return p;
}

const char *wf_doctor_alert_key(struct wf_diagnosis *d, const Wf__DoctorFinding *f)
{
    const struct wf_problem *row = wf_problem_by_code(f->code);
    if (!row || !row->alert.prefix || row->alerting == WF__DOCTOR_ALERTING__OWN_ALERT)
        return WF_DOCTOR_TEXT(d, WF_PROBLEM_KEY "%s", f->cause);
    const char *id = strrchr(f->cause, '/');
    if (id && !row->one_alert)
        return WF_DOCTOR_TEXT(d, "%s%s", row->alert.prefix, id + 1);
    const struct wf_problem_alert *p = any_alert_of(d, row);
    return p ? p->alert->signal->key
             : WF_DOCTOR_TEXT(d, "%s%s", row->alert.prefix, wf_subject_name(f->subject));
}

// Returns the alert that says that a member takes no part in the cluster, or NULL.
static struct wf_problem_alert *alert_of_member(struct wf_diagnosis *d, const char *name)
{
    static const enum wf_problem_code codes[] = {
        WF_PROBLEM_NODE_UNREACHABLE, WF_PROBLEM_NODE_STALLED, WF_PROBLEM_NODE_SPLIT_OFF};
    struct wf_problem_alert *p = NULL;
    for (unsigned i = 0; d->status && i < d->status->n; i++)
        if (strcmp(d->status->members[i].member.name, name) == 0)
            p = alert_of(d, &wf_problems[WF_PROBLEM_REGION_LOST],
                         d->status->members[i].member.region);
    for (size_t i = 0; !p && i < G_N_ELEMENTS(codes); i++)
        p = alert_of(d, &wf_problems[codes[i]], name);
    return p;
}

// Returns the alert that another rule has opened for the finding, or NULL.
static const struct wf_problem_alert *
own_alert(struct wf_diagnosis *d, const struct wf_problem *row, const Wf__DoctorFinding *f)
{
    const struct wf_problem_alert *p = wf_doctor_alert(d, f->cause);
    if (!p && row->alert.prefix && f->alerting == WF__DOCTOR_ALERTING__OWN_ALERT)
        p = alert_of(d, row, wf_subject_name(f->subject));
    if (!p && *f->subject) // a resource that is set aside also fails its checks
        p = alert_of(d, &wf_problems[WF_PROBLEM_WORK_SET_ASIDE],
                     g_strdelimit(wf_arena_text(&d->arena, f->subject), " ", '/'));
    if (!p && row->check == WF__DOCTOR_CHECK__QUORUM)
        p = alert_of_member(d, wf_subject_name(f->subject));
    if (!p && (row == &wf_problems[WF_PROBLEM_NODE_ONE_WAY] ||
               row == &wf_problems[WF_PROBLEM_NODE_UNREACHABLE]))
        p = alert_of(d, &wf_problems[WF_PROBLEM_NETWORK_ASYMMETRIC], wf_subject_name(f->subject));
    if (!p && !*f->subject && row->alert.prefix && f->alerting == WF__DOCTOR_ALERTING__OWN_ALERT)
        p = any_alert_of(d, row);
    return p && f->alerting == WF__DOCTOR_ALERTING__URGENT && p->alert->signal->ticket ? NULL : p;
}

static Wf__DoctorAlerting alerting_of(struct wf_diagnosis *d, const struct wf_problem *row,
                                      const Wf__DoctorFinding *f)
{
    if (f->starts_at && f->severity != WF__DOCTOR_SEVERITY__CRITICAL)
        return WF__DOCTOR_ALERTING__ADVICE;
    if (f->not_live && f->alerting == WF__DOCTOR_ALERTING__URGENT)
        return WF__DOCTOR_ALERTING__LOW;
    if (!row->needs_to_have_worked ||
        wf_state_has_worked(d->reader,
                            *f->user ? WF_DOCTOR_TEXT(d, "user %s", f->user) : f->subject))
        return f->alerting;
    return f->alerting == WF__DOCTOR_ALERTING__URGENT ? WF__DOCTOR_ALERTING__LOW
                                                      : WF__DOCTOR_ALERTING__ADVICE;
}

void wf_doctor_complete(struct wf_diagnosis *d, Wf__DoctorFinding *f)
{
    const struct wf_problem *row = wf_problem_by_code(f->code); // NULL: from a newer member
    wf_state_mark_not_live(d->reader, &d->arena, f);
    if (row)
        f->alerting = alerting_of(d, row, f);
    bool fault =
        f->alerting == WF__DOCTOR_ALERTING__LOW || f->alerting == WF__DOCTOR_ALERTING__URGENT;
    if (row && fault && !*f->cause)
        f->cause = wf_doctor_cause(d, (enum wf_problem_code)(row - wf_problems),
                                   g_str_has_prefix(f->subject, "node ")
                                       ? ""
                                       : wf_text_or(f->user, wf_subject_name(f->subject)));
    f->cause = wf_finding_cause(&d->arena, f);
    if (*f->alert_id || f->alerting == WF__DOCTOR_ALERTING__ADVICE)
        return;
    const struct wf_problem_alert *p = row ? own_alert(d, row, f) : NULL;
    if (p)
        f->alerting = WF__DOCTOR_ALERTING__OWN_ALERT;
    else if (fault)
        p = wf_doctor_alert(d, wf_doctor_alert_key(d, f));
    for (const struct wf_problem_alert *other = d->alerts; other && !p; other = other->next)
        if (g_strcmp0(other->cause, f->cause) == 0)
            p = other;
    f->alert_id = p ? p->alert->id : "";
    if (p && p->accepted_until)
        f->accepted_until = wf_arena_time(&d->arena, p->accepted_until);
}
