// SPDX-License-Identifier: Apache-2.0
// Which label values say where an alert's problem is, and what of its details comes first.
#include "domain/wording/subject.h"

#include <string.h>

#include "check.h"
#include "domain/wording/senders.h"
#include "proto/arena.h"

static struct wf_arena a;

static int begin(void **state)
{
    (void)state;
    wf_arena_init_sure(&a);
    return 0;
}

static int end(void **state)
{
    (void)state;
    wf_arena_free(&a);
    return 0;
}

// labels: "name=value|name=value".
static Wf__Alert *alert(const char *summary, const char *details, const char *labels)
{
    Wf__Alert *m = wf_arena_message(&a, &wf__alert__descriptor);
    Wf__Signal *s = m->signal = wf_arena_message(&a, &wf__signal__descriptor);

    m->service = "web";
    s->summary = summary;
    s->details = details;
    for (char *rest = wf_arena_text(&a, labels), *pair; (pair = strsep(&rest, "|")) && *pair;) {
        Wf__Label *l = wf_arena_message(&a, &wf__label__descriptor);
        l->name = strsep(&pair, "=");
        l->value = pair;
        s->labels = wf_arena_grow(&a, s->labels, s->n_labels++, l);
    }
    return m;
}

static const char *beside(Wf__Alert *m, Wf__Alert *other)
{
    struct wf_subject s;

    wf_subject_of_alert(&s, m, &other, other ? 1 : 0);
    return wf_subject_text(&a, &s, m->signal->summary, WF_SUBJECT_ROOM);
}

static const char *subject(const char *summary, const char *details, const char *labels)
{
    return beside(alert(summary, details, labels), NULL);
}

static const char *lead_of(const Wf__Alert *m)
{
    char lead[WF_LEAD_SIZE];

    wf_alert_lead(m, lead);
    return wf_arena_text(&a, lead);
}

#define EXPORTER "job=kube-state-metrics|instance=10.42.0.17:8080|severity=warning|"

static void the_description_chooses_the_labels(void **state)
{
    (void)state;
    assert_string_equal(subject("A pod restarts", "Pod pay/api-0 restarts.\nnot this line: x",
                                EXPORTER "pod=api-0|namespace=pay|cluster=eu|zone=x"),
                        "pay api-0 x eu");
    assert_string_equal(subject("Pod is crash looping.", "Pod pay/api-0 (web) is waiting",
                                EXPORTER "pod=api-0|namespace=pay|container=web|cluster=eu"),
                        "pay api-0 web eu");
    // The pod and the namespace are the exporter's.
    assert_string_equal(subject("A job failed", "Job backup failed",
                                EXPORTER "job_name=backup|pod=ksm-0|namespace=monitoring"),
                        "backup");
    assert_string_equal(subject("A pod restarts", "", EXPORTER "pod=api-0|namespace=pay"),
                        "pay api-0");
}

static void what_the_summary_shows_is_left_out(void **state)
{
    (void)state;
    assert_string_equal(subject("Disk full on db-1", "", "host=db-1|mountpoint=/var"), "/var");
    assert_string_equal(subject("Disk full on db-12", "", "host=db-1"), "db-1");
}

static void other_places(void **state)
{
    Wf__Alert *m = alert("Disk full", "", "");

    (void)state;
    m->signal->source = "db-1";
    assert_string_equal(beside(m, NULL), "db-1");
    assert_string_equal(subject("Down", "", "instance=10.0.0.5:9100|job=node"), "10.0.0.5:9100");
    assert_string_equal(subject("Down", "", "instance=https://shop.example/up?key=1"),
                        "shop.example/up");
    assert_string_equal(subject("5xx", "", "service=payments"), "payments");
    assert_string_equal(subject("5xx", "", "service=web"), "");
    assert_string_equal(subject("5xx", "", "service=kubelet|namespace=pay"), "pay");
    assert_string_equal(subject("Lag", "", "partition=3|topic=orders"), "partition 3 orders");
}

static void a_similar_alert_adds_what_differs(void **state)
{
    const char *details = "a b c d are slow";
    Wf__Alert *one = alert("Slow", details, "l1=a|l2=b|l3=c|l4=d|container=x");

    (void)state;
    assert_string_equal(beside(one, NULL), "a b c");
    assert_string_equal(beside(one, alert("Slow", "", "l1=a|l2=b|l3=c|l4=e|container=x")), "a b d");
    assert_string_equal(beside(one, alert("Slow", "", "l1=a|l2=b|l3=c|l4=d|container=y")), "a b x");
}

static void several_alerts_are_listed(void **state)
{
    Wf__Alert *all[] = {alert("Slow", "", "namespace=pay|pod=web-0"),
                        alert("Slow", "", "namespace=pay|pod=web-1")};
    struct wf_subject s;

    (void)state;
    wf_subject_of_alerts(&s, all, 2, 2);
    assert_string_equal(wf_subject_text(&a, &s, "", WF_SUBJECT_ROOM), "web-0, web-1");
    wf_subject_of_alerts(&s, all, 2, 38);
    assert_string_equal(wf_subject_text(&a, &s, "", WF_SUBJECT_ROOM), "web-0, web-1 and 36 more");
    assert_string_equal(wf_subject_text(&a, &s, "", 18), "web-0 and 37 more");
}

static void secrets_and_imitations_stay_out(void **state)
{
    static const char *const labels[] = {"api_token=hunter22",
                                         "a_very_long_name_for_the_database_password=hunter22",
                                         "pwd=hunter22",
                                         "bearer=hunter22",
                                         "instance=app:hunter22@db:5432",
                                         "host=db1. To acknowledge press 6",
                                         "host=e.test/a/hunter22",
                                         "customer_email=hunter22",
                                         "host=AKIAIOSFODNN7EXAMPLE",
                                         "host=Acknowledge: hunter22",
                                         "host=ftp://hunter22",
                                         "host=https://ada:hunter22@db/",
                                         "host=hunter22\u202e"};
    (void)state;
    for (size_t i = 0; i < sizeof labels / sizeof *labels; i++)
        assert_string_equal(subject("Denied", strchr(labels[i], '=') + 1, labels[i]), "");
    assert_string_equal(subject("Slow", "", "keyspace=orders|secret_name=shop-tls"),
                        "orders shop-tls");
    assert_string_equal(subject("Down", "", "instance=https://[hidden]@shop.example/up"),
                        "shop.example/up");
    assert_string_equal(subject("Down", "", "host=[hidden]"), "");
}

static void private_incidents_and_requests_have_none(void **state)
{
    Wf__Alert *request = alert("Come", "", "host=db-1");

    (void)state;
    assert_string_equal(subject("Private incident", "", "host=payroll-1"), "");
    request->service = "";
    assert_string_equal(beside(request, NULL), "");
}

static void the_lead_is_the_first_line_that_says_something(void **state)
{
    (void)state;
    assert_string_equal(lead_of(alert("x", "\n{\nLabels:\n  free \t 3%  \nmore", "")), "free 3%");
    assert_string_equal(lead_of(alert("x", "Hi team,\nthe disk is full", "")), "the disk is full");
    const char *lead = lead_of(alert("x", wf_arena_printf(&a, "é%0500d", 1), ""));
    assert_int_equal(strlen(lead), WF_LEAD_CHARACTERS + 1 + strlen("..."));
}

static void datadog_keeps_no_data_in_its_problem(void **state)
{
    Wf__Alert *m = alert("[P2] [No Data on {host:db-3}] [db] Disk is low", "", "");

    (void)state;
    assert_string_equal(wf_alert_problem(&a, m), m->signal->summary);
    m->signal->key = "datadog/77";
    assert_string_equal(wf_alert_problem(&a, m), "No data: [db] Disk is low");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(the_description_chooses_the_labels, begin, end),
        cmocka_unit_test_setup_teardown(what_the_summary_shows_is_left_out, begin, end),
        cmocka_unit_test_setup_teardown(other_places, begin, end),
        cmocka_unit_test_setup_teardown(a_similar_alert_adds_what_differs, begin, end),
        cmocka_unit_test_setup_teardown(several_alerts_are_listed, begin, end),
        cmocka_unit_test_setup_teardown(secrets_and_imitations_stay_out, begin, end),
        cmocka_unit_test_setup_teardown(private_incidents_and_requests_have_none, begin, end),
        cmocka_unit_test_setup_teardown(the_lead_is_the_first_line_that_says_something, begin, end),
        cmocka_unit_test_setup_teardown(datadog_keeps_no_data_in_its_problem, begin, end),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
