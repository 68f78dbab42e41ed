// SPDX-License-Identifier: Apache-2.0
// Three services for the tests of causes and symptoms. web and shop depend on db.
//
//     db pages sam.  web pages tia, and chris after five minutes.  shop pages ricardo.
#ifndef WF_TESTS_STATE_OUTAGE_RIG_H
#define WF_TESTS_STATE_OUTAGE_RIG_H

#include "paging_rig.h"

#define is(n, wanted) assert_int_equal(alert(n)->state, WF__ALERT_STATE__##wanted)
#define quiet()       got("nothing")
#define LATE          86400

static inline void add_service(const char *name, const char *user, const char *more)
{
    ok("ada", "create_policy", "'policy':{'name':'%s','steps':[{'users':['%s'],'wait':'86400s'}]}",
       name, user);
    ok("ada", "create_service", "'service':{'name':'%s','policy':'%s'%s}", name, name, more);
}

static inline void change_service(const char *name, const char *field, const char *json)
{
    ok("ada", "update_service", "'service':{'name':'%s','%s':%s},'update_mask':'%s'", name, field,
       json, field);
}

static inline void without_dependencies(void)
{
    contact("sam", "NTFY", "");
    contact("tia", "NTFY", "");
    contact("chris", "NTFY", "");
    contact("ricardo", "NTFY", "");
    steps(STEP("tia", 300) "," STEP("chris", 86400));
    add_service("db", "sam", "");
    add_service("shop", "ricardo", "");
}

static inline void with_dependencies(void)
{
    without_dependencies();
    change_service("web", "dependsOn", "['db']");
    change_service("shop", "dependsOn", "['db']");
}

// more: further JSON of the signal, beginning with a comma.
static inline void raise_with(const char *service, const char *key, const char *severity,
                              const char *more)
{
    ok("ada", "trigger_alert",
       "'service':'%s','signal':{'key':'%s','summary':'%s fails','severity':'ALERT_SEVERITY_%s'%s}",
       service, key, key, severity, more);
}

static inline void raise_in(const char *service)
{
    raise_with(service, service, "CRITICAL", "");
}

// Its monitoring resolves the alert.
static inline void recover(int number)
{
    ok("bot", "resolve_alert", "'alert_id':'ALT-%d'", number);
}

// ALT-1 of db has paged sam, and ALT-2 of web and ALT-3 of shop wait for it.
static inline void unanswered_outage(void)
{
    with_dependencies();
    raise_in("db");
    got("0 sam NTFY ALT-1");
    raise_in("web");
    raise_in("shop");
}

static inline void answered_outage(void)
{
    unanswered_outage();
    act("sam", "acknowledge", 1);
}

static inline int64_t seconds_of(const Google__Protobuf__Timestamp *t)
{
    assert_non_null(t);
    return (wf_timestamp_ms(t) - rig.began) / 1000;
}

static inline int64_t predicted(int number)
{
    const Wf__Symptom *s = alert(number)->symptom;

    assert_non_null(s);
    return seconds_of(s->pages_at);
}

#endif
