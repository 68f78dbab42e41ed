// SPDX-License-Identifier: Apache-2.0
// In each situation of a cause, `simulate` and Symptom.pages_at give the time at which a new symptom really pages.
#include "outage_rig.h"

#include <string.h>

#include "state/core/machine.h"

static void paged(void)
{
    raise_in("db");
}

static void acknowledged(void)
{
    paged();
    until(40);
    act("sam", "acknowledge", 1);
}

static void acknowledged_briefly(void)
{
    change_service("db", "ackTimeout", "'420s'");
    acknowledged();
}

static void acknowledged_for_long(void)
{
    change_service("db", "ackTimeout", "'7200s'");
    acknowledged();
}

static void acknowledged_without_a_phone(void)
{
    ok("ada", "create_provider",
       "'provider':{'name':'mail','channel':'CHANNEL_EMAIL','sender':'a@example.org','url':"
       "'smtp://mail.example.org'}");
    contact("ada", "EMAIL", AFTER(0));
    paged();
    act("ada", "acknowledge", 1);
}

static void snoozed(void)
{
    paged();
    ok("sam", "snooze_alert", "'alert_id':'ALT-1','duration':'600s'");
}

static void commanded(void)
{
    acknowledged();
    ok("sam", "declare_incident", "'alert_id':'ALT-1','severity':'SEVERITY_SEV3'");
    until(200);
    ok("sam", "add_note", "'incident_id':'INC-1','text':'restoring'");
}

static void commanded_and_snoozed(void)
{
    commanded();
    ok("sam", "snooze_alert", "'alert_id':'ALT-1','duration':'7200s'");
}

static void recovered(void)
{
    acknowledged();
    recover(1);
}

static void worsened(void)
{
    raise_with("db", "db", "ERROR", "");
    until(100);
    paged();
}

static void paged_twice(void)
{
    paged();
    until(200);
    raise_with("db", "disk", "CRITICAL", "");
}

static void answered_twice(void)
{
    paged_twice();
    ok("sam", "snooze_alert", "'alert_id':'ALT-2','duration':'7200s'");
    until(250);
    act("sam", "acknowledge", 2);
    ok("sam", "snooze_alert", "'alert_id':'ALT-1','duration':'60s'");
}

static void limited(void)
{
    change_service("shop", "inhibitFor", "'500s'");
    acknowledged();
}

static void named(void)
{
    change_service("shop", "dependsOn", "[]");
    acknowledged();
    raise_with("shop", "first", "CRITICAL", "");
    ok("sam", "hold_alerts", "'behind':'ALT-1'");
    recover(2);
}

static const struct situation {
    const char *name;
    void (*bring_about)(void);
} situations[] = {
#define S(name)                                                                                    \
    {                                                                                              \
#name, name                                                                                \
    }
    S(paged),
    S(acknowledged),
    S(acknowledged_briefly),
    S(acknowledged_for_long),
    S(acknowledged_without_a_phone),
    S(snoozed),
    S(commanded),
    S(commanded_and_snoozed),
    S(recovered),
    S(worsened),
    S(paged_twice),
    S(answered_twice),
    S(limited),
    S(named),
};

static int64_t simulated(void)
{
    Wf__SimulateAlertRequest q = WF__SIMULATE_ALERT_REQUEST__INIT;
    Google__Protobuf__Timestamp at;

    wf_timestamp_init(q.at = &at, rig.w.now);
    q.service = "shop";
    const Wf__SimulateAlertResponse *r = query(&rig.w, &q.base);
    return seconds_of(r->people[0]->paged_at);
}

static int last_alert(void)
{
    return (int)wf_db_int(&rig.w.s->db, 0, "SELECT max(id) FROM alerts", "");
}

// Takes all messages, and returns the time of the first that pages ricardo for the alert.
static int64_t paged_for(int number)
{
    char wanted[40];
    int64_t at = -1;

    snprintf(wanted, sizeof wanted, " ricardo NTFY ALT-%d", number);
    for (const struct message *m; (m = next_message());)
        if (at < 0 && strcmp(strchr(m->line, ' '), wanted) == 0)
            at = strtoll(m->line, NULL, 10);
    return at;
}

static void compare(const struct situation *s, int64_t opens, bool widespread)
{
    rig_open_in_memory();
    with_dependencies();
    s->bring_about();
    until(opens);
    if (widespread)
        raise_in("web");
    int64_t forecast = simulated();
    raise_in("shop");
    int number = last_alert();
    int64_t shown = alert(number)->symptom ? predicted(number) : opens;
    until(4000);
    int64_t real = paged_for(number);
    rig_discard();
    if (forecast != real || shown != real)
        fail_msg("%s, opens at %lld, widespread %d: simulate says %lld and the alert %lld, but it "
                 "pages at %lld",
                 s->name, (long long)opens, widespread, (long long)forecast, (long long)shown,
                 (long long)real);
}

static void the_forecasts_agree_with_the_page(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof situations / sizeof *situations; i++) {
        compare(&situations[i], 300, false);
        compare(&situations[i], 300, true);
        compare(&situations[i], 850, true);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_forecasts_agree_with_the_page)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
