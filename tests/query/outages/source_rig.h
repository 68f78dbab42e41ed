// SPDX-License-Identifier: Apache-2.0
// The services of outage_rig.h and "mail", each with an integration key, and a Prometheus that alerts for them.
#ifndef WF_TESTS_QUERY_SOURCE_RIG_H
#define WF_TESTS_QUERY_SOURCE_RIG_H

#include <string.h>

#include "state/core/queries/read_time.h"
#include "state/outages/outage_rig.h"

#define CASE(name) static void name(void **state [[maybe_unused]])
#define EU         "{'name':'region','value':'eu-west-1'}"
#define US         "{'name':'region','value':'us-east-1'}"

static inline const char *key_of(const char *service)
{
    return strcmp(service, "db") == 0     ? "'AgICAgICAgICAgICAgICAgICAgICAgICAgICAgICAgI='"
           : strcmp(service, "shop") == 0 ? "'AwMDAwMDAwMDAwMDAwMDAwMDAwMDAwMDAwMDAwMDAwM='"
           : strcmp(service, "mail") == 0 ? "'BAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQ='"
                                          : KEY;
}

static inline void company(void)
{
    static const char *const services[] = {"db", "shop", "mail"};

    without_dependencies();
    add_service("mail", "chris", "");
    for (size_t i = 0; i < sizeof services / sizeof *services; i++)
        ok("ada", "create_routing_key", "'service':'%s','secret_hash':%s", services[i],
           key_of(services[i]));
}

// more: further JSON of the item, beginning with a comma.
static inline void send_item(const char *service, const char *action, const char *key,
                             const char *labels, const char *more)
{
    ok(nullptr, "intake",
       "'key_hash':%s,'items':[{'action':'INTAKE_ACTION_%s','signal':{'key':'%s','summary':'%s',"
       "'severity':'ALERT_SEVERITY_CRITICAL','labels':[%s]}%s}]",
       key_of(service), action, key, key, labels, more);
}

static inline void prometheus_fires(const char *service, const char *key, const char *labels)
{
    send_item(service, "TRIGGER", key, labels, ",'from_prometheus':true");
}

static inline void source_resolves(const char *service, const char *key)
{
    send_item(service, "RESOLVE", key, "", "");
}

static inline void watchdog_pings(void)
{
    send_item("web", "PING", "prom", "", ",'from_prometheus':true");
}

// The heartbeat "prom" is pinged now, and missing seven minutes after its last ping.
static inline void watchdog(const char *labels)
{
    ok("ada", "create_heartbeat",
       "'heartbeat':{'name':'prom','service':'web','every':'120s','grace':'300s','labels':[%s]}",
       labels);
    watchdog_pings();
}

static inline void ping_until(int64_t end)
{
    for (int64_t s = (rig.w.now - rig.began) / 1000; s < end;) {
        until(s = s + 120 < end ? s + 120 : end);
        watchdog_pings();
    }
}

static inline void declare_from(int number)
{
    ok("sam", "declare_incident", "'alert_id':'ALT-%d','title':'Down','severity':'SEVERITY_SEV1'",
       number);
}

static inline void hold_place(const char *matchers)
{
    ok("sam", "hold_place", "'incident_id':'INC-1','matchers':[%s]", matchers);
    until((rig.w.now - rig.began) / 1000 + 1);
}

static inline const Wf__GetOutageResponse *outage(void)
{
    Wf__GetOutageRequest q = WF__GET_OUTAGE_REQUEST__INIT;

    q.incident_id = "INC-1";
    wf_reader_set_time(rig.w.r, rig.w.now);
    return query(&rig.w, &q.base);
}

// These tests are about what is read, whoever was paged.
static inline int close_quietly(void **state)
{
    while (next_message())
        continue;
    return rig_close(state);
}
#define SOURCE_TEST(name) cmocka_unit_test_setup_teardown(name, rig_open, close_quietly)

#endif
