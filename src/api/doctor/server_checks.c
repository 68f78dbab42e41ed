// SPDX-License-Identifier: Apache-2.0
// DoctorService.GetServerChecks and RunChecks.
#include <string.h>

#include "api/doctor/diagnosis.h"
#include "api/doctor/path_results.h"
#include "api/services/rules.h"
#include "proto/time.h"

static void count(Wf__TestCount *c, bool passed)
{
    c->passed += passed;
    c->failed += !passed;
}

// A test counts for each step that it has reached: connecting, verifying, and sending the alert.
// An advertised address has no count for connecting, so its alert fails instead.
static void count_test(Wf__ServerChecks *server, const Wf__PathTest *t)
{
    bool connected =
        t->outcome != WF__PATH_OUTCOME__UNREACHABLE && t->outcome != WF__PATH_OUTCOME__DNS_FAILED;
    if (t->outcome != WF__PATH_OUTCOME__OK && !wf_path_failed(t))
        return;
    if (t->kind == WF__PATH_KIND__PUBLIC)
        count(server->public_hostname, connected);
    if (connected)
        count(server->certificate, !wf_path_certificate_failed(t));
    if (connected ? !wf_path_certificate_failed(t) : t->kind == WF__PATH_KIND__ADDRESS)
        count(server->test_alert, t->outcome == WF__PATH_OUTCOME__OK);
}

// A test that passed before its server went down says nothing about that server now.
static Wf__PathTest *as_of_now(struct wf_arena *a, const struct wf_node_ask *node, Wf__PathTest *t)
{
    if (t->outcome != WF__PATH_OUTCOME__OK ||
        (!wf_member_is_down(node, t->server) && !wf_member_is_down(node, t->from)))
        return t;
    Wf__PathTest *outdated = wf_arena_alloc(a, sizeof *outdated);
    *outdated = *t;
    outdated->outcome = WF__PATH_OUTCOME__NOT_CHECKED;
    outdated->detail = wf_arena_printf(a, "%s is unreachable",
                                       wf_member_is_down(node, t->server) ? t->server : t->from);
    return outdated;
}

static void add_tests(struct wf_arena *a, const struct wf_node_ask *node, Wf__ServerChecks *server,
                      const Wf__MemberReport *report, bool own)
{
    for (size_t i = 0; report && i < report->n_tests; i++) {
        Wf__PathTest *t = report->tests[i];
        if (t->kind == WF__PATH_KIND__URL && own) {
            server->url_tests =
                wf_arena_grow(a, server->url_tests, server->n_url_tests++, as_of_now(a, node, t));
        } else if (t->kind != WF__PATH_KIND__URL && strcmp(t->server, server->name) == 0) {
            t = as_of_now(a, node, t);
            server->tests = wf_arena_grow(a, server->tests, server->n_tests++, t);
            count_test(server, t);
        }
    }
}

static Google__Protobuf__Timestamp *time_if_known(struct wf_arena *a, wf_unix_ms t)
{
    return t > 0 && t < INT64_MAX ? wf_arena_time(a, t) : NULL;
}

static Wf__ServerChecks *describe(struct wf_diagnosis *d, const struct wf_node_ask *node,
                                  unsigned i)
{
    const struct wf_node_status *s = &node->status;
    struct wf_arena *a = &d->arena;
    const struct wf_member_status *m = &s->members[i];
    const Wf__MemberReport *report = d->reports[i];
    Wf__ServerChecks *server = wf_arena_message(a, &wf__server_checks__descriptor);
    server->name = m->member.name;
    server->region = m->member.region;
    server->address = m->member.address;
    server->connected = m->connected && !wf_member_is_down(node, m->member.name);
    server->version = m->version;
    server->public_hostname = wf_arena_message(a, &wf__test_count__descriptor);
    server->certificate = wf_arena_message(a, &wf__test_count__descriptor);
    server->test_alert = wf_arena_message(a, &wf__test_count__descriptor);
    for (unsigned k = 0; k < s->n; k++)
        add_tests(a, node, server, d->reports[k], k == i);
    if (m->connected && m->backup_age_s != WF_NO_BACKUP) {
        server->backup_age = wf_arena_alloc(a, sizeof *server->backup_age);
        wf_duration_init(server->backup_age, m->backup_age_s * INT64_C(1000));
    }
    if (report) {
        server->checked_at = time_if_known(a, report->tested_ms);
        server->certificate_expires_at = time_if_known(a, report->expires_ms);
        server->public_certificate_expires_at = time_if_known(a, report->public_expires_ms);
    }
    return server;
}

static void reply(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                  const struct wf_node_ask *answer, Wf__ReadInfo info)
{
    const struct wf_node_status *s = &answer->status;
    struct wf_diagnosis d = {.api = api};
    Wf__GetServerChecksResponse r = WF__GET_SERVER_CHECKS_RESPONSE__INIT;
    Wf__ServerChecks *servers[WF_MEMBERS_MAX];
    (void)who;
    if (!wf_api_arena(call, &d.arena))
        return;
    wf_doctor_load_reports(&d, answer);
    for (unsigned i = 0; i < s->n; i++) {
        servers[i] = describe(&d, answer, i);
        r.running |= d.reports[i] && s->self.role != WF_SPARE &&
                     d.reports[i]->completed < wf_peer_reports_requested(api->o.reports);
    }
    r.servers = servers;
    r.n_servers = s->n;
    r.read = &info;
    wf_call_reply(call, &r.base);
    wf_arena_free(&d.arena);
}

void wf_get_server_checks(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                          const Wf__ReadInfo *info)
{
    wf_doctor_with_status(api, call, who, info, reply);
}

void wf_run_checks(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    const Wf__RunChecksResponse r = WF__RUN_CHECKS_RESPONSE__INIT;
    (void)who;
    if (api->o.reports)
        wf_peer_reports_request(api->o.reports);
    wf_call_reply(call, &r.base);
}
