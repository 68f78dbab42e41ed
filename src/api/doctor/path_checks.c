// SPDX-License-Identifier: Apache-2.0
// The doctor's findings from all members' path tests.
#include <string.h>

#include "api/doctor/diagnosis.h"
#include "api/doctor/path_results.h"
#include "cluster/port/settings.h"

#define RUNBOOK "; see docs/runbooks/broken-path.md"

struct survey {
    struct wf_diagnosis *d;
    const struct wf_node_status *s;
    struct wf_path_evidence evidence;
};

// Returns the member's index, or -1.
static int find_member(const struct survey *v, const char *name)
{
    for (unsigned i = 0; i < v->s->n; i++)
        if (strcmp(v->s->members[i].member.name, name) == 0)
            return (int)i;
    return -1;
}

static enum wf_problem_code code_of(const Wf__PathTest *t)
{
    bool address = t->kind == WF__PATH_KIND__ADDRESS;
    if (wf_path_certificate_failed(t))
        return address ? WF_PROBLEM_CERTIFICATE_INVALID : WF_PROBLEM_PUBLIC_CERTIFICATE_INVALID;
    switch (t->outcome) {
    case WF__PATH_OUTCOME__DNS_FAILED:
        return WF_PROBLEM_DNS_FAILING;
    case WF__PATH_OUTCOME__REJECTED:
        return WF_PROBLEM_TEST_ALERT_REJECTED;
    case WF__PATH_OUTCOME__WRONG_SERVER:
        return WF_PROBLEM_WRONG_SERVER;
    default:
        return address                            ? WF_PROBLEM_ADDRESS_UNREACHABLE
               : t->kind == WF__PATH_KIND__PUBLIC ? WF_PROBLEM_PUBLIC_PORT_UNREACHABLE
                                                  : WF_PROBLEM_PUBLIC_URL_UNREACHABLE;
    }
}

// True if the member is shut out because of its CA. It then cannot ask for a renewal either.
static bool has_other_ca(const struct survey *v, const Wf__PathTest *t)
{
    return t->kind == WF__PATH_KIND__ADDRESS &&
           t->outcome == WF__PATH_OUTCOME__CERTIFICATE_UNTRUSTED &&
           wf_member_is_down(v->evidence.node, t->server);
}

static const char *certificate_fix(const struct survey *v, const Wf__PathTest *t)
{
    int i = find_member(v, t->server);
    if (t->kind != WF__PATH_KIND__ADDRESS)
        return t->outcome == WF__PATH_OUTCOME__CERTIFICATE_UNTRUSTED
                   ? "install a certificate from a public CA, with its whole chain; if senders "
                     "trust a private CA, set checks.ca to it" RUNBOOK
                   : "install a valid certificate for the public hostname; with ACME, `watchfire "
                     "cluster status` shows why the order fails" RUNBOOK;
    if (has_other_ca(v, t))
        return "the two servers trust different CAs. If one was restored from a snapshot from "
               "before a CA rotation, it cannot renew its certificate: replace that server; see "
               "docs/operate/membership.md";
    if (i >= 0 && v->d->reports[i] ? v->d->reports[i]->serve : wf_doctor_is_serve(v->d))
        return "run `watchfire cluster renew`" RUNBOOK;
    return WF_DOCTOR_TEXT(v->d,
                          "run `watchfire init --ca DIR --renew %s`, copy the files to that "
                          "server, and send it SIGHUP" RUNBOOK,
                          t->server);
}

static const char *fix_of(const struct survey *v, const Wf__PathTest *t)
{
    if (wf_path_certificate_failed(t))
        return certificate_fix(v, t);
    if (t->outcome != WF__PATH_OUTCOME__UNREACHABLE)
        return NULL;
    return WF_DOCTOR_TEXT(
        v->d, "check that something listens at %s, and that firewalls admit it%s%s" RUNBOOK,
        t->address, t->kind == WF__PATH_KIND__URL ? ", or remove the address from DNS" : "",
        t->worked_before ? "" : "; it has never worked, so a firewall may block only the servers");
}

// Returns a report's test that has the same destination and result, or NULL.
static const Wf__PathTest *alike(const Wf__MemberReport *report, const Wf__PathTest *t)
{
    for (size_t i = 0; report && i < report->n_tests; i++)
        if (report->tests[i]->outcome == t->outcome && wf_path_same(report->tests[i], t))
            return report->tests[i];
    return NULL;
}

static bool url_works(const Wf__MemberReport *report)
{
    for (size_t i = 0; i < report->n_tests; i++)
        if (report->tests[i]->kind == WF__PATH_KIND__URL &&
            report->tests[i]->outcome == WF__PATH_OUTCOME__OK)
            return true;
    return false;
}

static bool url_has_worked(const Wf__MemberReport *report)
{
    for (size_t i = 0; i < report->n_tests; i++)
        if (report->tests[i]->kind == WF__PATH_KIND__URL && report->tests[i]->worked_before)
            return true;
    return url_works(report);
}

// Only a path that has worked gets an alert from state/members/paths.h. Senders may not need a
// path that a firewall closes only for some servers, or a public port behind a working URL.
static void note_never_worked(const struct survey *v, const Wf__MemberReport *by,
                              const Wf__PathTest *t, Wf__DoctorFinding *f)
{
    bool harmless = wf_path_passes_elsewhere(&v->evidence, t) ||
                    (t->kind == WF__PATH_KIND__PUBLIC && url_has_worked(by));
    f->alerting = harmless ? WF__DOCTOR_ALERTING__ADVICE : WF__DOCTOR_ALERTING__LOW;
    if (!harmless)
        f->description = WF_DOCTOR_TEXT(v->d, "this address has never worked: %s", f->problem);
    // A public port is dialled by its server's name, so a failed lookup is not the hostname's fault.
    if (!harmless &&
        (t->kind == WF__PATH_KIND__URL ||
         (t->kind == WF__PATH_KIND__PUBLIC && t->outcome != WF__PATH_OUTCOME__DNS_FAILED)))
        f->cause = WF_CAUSE_PUBLIC_HOSTNAME;
}

// A port that cannot be opened is only advice until a path fails, because a balancer may lead senders
// to another port. Its finding then comes first in the path's group, and so names the cause.
static void blame_port(struct wf_diagnosis *d, const Wf__PathTest *t, const Wf__DoctorFinding *f)
{
    Wf__DoctorFinding *port =
        wf_path_unavailable_port(&d->arena, d->response.findings, d->response.n_findings, t);
    if (port && port->alerting == WF__DOCTOR_ALERTING__ADVICE) {
        port->cause = f->cause;
        port->alerting = f->alerting;
    }
}

// Adds one finding for all members that have the failure t, unless an earlier one than `by` has it.
static void add_failure(const struct survey *v, unsigned by, Wf__PathTest t)
{
    struct wf_diagnosis *d = v->d;
    const char *from = NULL;
    bool url = t.kind == WF__PATH_KIND__URL;
    int member = find_member(v, t.server);
    bool down = wf_member_is_down(v->evidence.node, t.server) && !wf_path_certificate_failed(&t);
    if (!url && (member < 0 || (down && t.outcome == WF__PATH_OUTCOME__UNREACHABLE)))
        return; // it was removed, or NODE_UNREACHABLE says the same
    for (unsigned i = 0; i < v->s->n; i++) {
        const Wf__PathTest *other = alike(d->reports[i], &t);
        if (other && i < by)
            return;
        if (other) {
            t.worked_before |= other->worked_before;
            from = from ? WF_DOCTOR_TEXT(d, "%s, %s", from, other->from) : other->from;
        }
    }
    // A firewall may explain a path that has never worked, and a private CA an untrusted certificate.
    bool certain = t.worked_before || (t.kind != WF__PATH_KIND__ADDRESS &&
                                       t.outcome == WF__PATH_OUTCOME__CERTIFICATE_INVALID);
    Wf__DoctorCheck check = wf_path_certificate_failed(&t)     ? WF__DOCTOR_CHECK__CERTIFICATES
                            : t.kind == WF__PATH_KIND__ADDRESS ? WF__DOCTOR_CHECK__INTAKE
                                                               : WF__DOCTOR_CHECK__PUBLIC_URL;
    Wf__DoctorFinding *f =
        wf_doctor_critical_if(certain && (!down || (url && !url_works(d->reports[by]))),
                              wf_doctor_add(d, code_of(&t),
                                            url ? WF_DOCTOR_TEXT(d, "url %s", t.url)
                                                : WF_DOCTOR_TEXT(d, "node %s", t.server),
                                            wf_path_problem(&d->arena, &t, from), fix_of(v, &t)));
    f->check = check;
    f->description = f->problem;
    f->cause = down ? wf_doctor_down_cause(d, v->s, t.server)
                    : WF_DOCTOR_TEXT(d, "path/%s", wf_path_cause(&d->arena, &v->evidence, &t).key);
    if (!t.worked_before && !wf_member_is_down(v->evidence.node, t.server))
        note_never_worked(v, d->reports[by], &t, f);
    blame_port(d, &t, f);
}

// It has the cause of the paths that it breaks, and so shares their alert.
static void check_connections(const struct survey *v, const char *name)
{
    struct wf_diagnosis *d = v->d;
    if (!(wf_member_conditions(v->evidence.node, name) & WF_NODE_NO_DESCRIPTORS) ||
        wf_member_is_down(v->evidence.node, name))
        return;
    Wf__DoctorFinding *f = wf_doctor_report(d, WF_PROBLEM_CONNECTIONS_EXHAUSTED,
                                            WF_DOCTOR_TEXT(d, "node %s", name), NULL, NULL);
    f->cause = WF_DOCTOR_TEXT(d, "path/address/%s", name);
}

// Returns a test that has reached a result, or else another one, or NULL.
static const Wf__PathTest *best_test(const struct survey *v, const Wf__PathTest *like)
{
    const Wf__PathTest *found = NULL;
    for (unsigned i = 0; i < v->s->n; i++)
        for (size_t k = 0; v->d->reports[i] && k < v->d->reports[i]->n_tests; k++) {
            const Wf__PathTest *t = v->d->reports[i]->tests[k];
            if (!wf_path_same(t, like))
                continue;
            if (t->outcome == WF__PATH_OUTCOME__OK || wf_path_failed(t))
                return t;
            found = t;
        }
    return found;
}

static bool is_open(const Wf__PathTest *t)
{
    return t && t->outcome != WF__PATH_OUTCOME__OK && !wf_path_failed(t);
}

static void skip_untested_member(const struct survey *v, unsigned i)
{
    struct wf_diagnosis *d = v->d;
    const struct wf_member_status *m = &v->s->members[i];
    const char *node = WF_DOCTOR_TEXT(d, "node %s", m->member.name);
    Wf__PathTest like = WF__PATH_TEST__INIT;
    like.server = m->member.name;
    like.kind = WF__PATH_KIND__ADDRESS;
    const Wf__PathTest *address = m->connected ? best_test(v, &like) : NULL;
    like.kind = WF__PATH_KIND__PUBLIC;
    const Wf__PathTest *public = m->connected ? best_test(v, &like) : NULL;
    if (!address || is_open(address))
        wf_doctor_skip(d, WF__DOCTOR_CHECK__INTAKE, node,
                       address ? address->detail : wf_doctor_why_silent(m));
    if (!address || is_open(public))
        wf_doctor_skip(d, WF__DOCTOR_CHECK__PUBLIC_URL, node,
                       is_open(public) ? public->detail : wf_doctor_why_silent(m));
}

static void skip_untested_url(const struct survey *v, const Wf__MemberReport *own)
{
    const char *url = wf_settings_now()->public_url;
    bool tested = false;
    for (size_t i = 0; i < own->n_tests; i++) {
        const Wf__PathTest *t = own->tests[i];
        tested |= t->kind == WF__PATH_KIND__URL;
        if (t->kind == WF__PATH_KIND__URL && is_open(best_test(v, t)))
            wf_doctor_skip(v->d, WF__DOCTOR_CHECK__PUBLIC_URL,
                           WF_DOCTOR_TEXT(v->d, "url %s", t->url), t->detail);
    }
    if (!tested)
        wf_doctor_skip(v->d, WF__DOCTOR_CHECK__PUBLIC_URL, "",
                       !url || wf_leads_to_this_node(v->d->api, url)
                           ? "there is no public hostname to test"
                           : "the URL has not been tested yet");
}

void wf_doctor_check_paths(struct wf_diagnosis *d, const struct wf_node_ask *answer)
{
    const struct wf_node_status *s = &answer->status;
    const struct survey v = {d, s, {answer, d->reports, 0}};
    for (unsigned i = 0; i < s->n; i++)
        check_connections(&v, s->members[i].member.name);
    // A member's own failure comes first, so that it names the cause of a failure of the URL.
    for (int url = 0; url < 2; url++)
        for (unsigned i = 0; i < s->n; i++)
            for (size_t k = 0; d->reports[i] && k < d->reports[i]->n_tests; k++) {
                const Wf__PathTest *t = d->reports[i]->tests[k];
                if (wf_path_failed(t) && (t->kind == WF__PATH_KIND__URL) == url)
                    add_failure(&v, i, *t);
            }
    for (unsigned i = 0; i < s->n; i++) {
        skip_untested_member(&v, i);
        if (s->members[i].member.id == s->self.id && d->reports[i])
            skip_untested_url(&v, d->reports[i]);
    }
}
