// SPDX-License-Identifier: Apache-2.0
// What makes the alerts of a storm cheap changes nothing else (decision 0118).
#include <stdio.h>
#include <string.h>

#include "generate.h"
#include "paging_rig.h"
#include "state/core/machine.h"
#include "state/core/db/rows.h"

static int count_statement(unsigned what, void *n, void *statement, void *sql)
{
    (void)what, (void)statement, (void)sql;
    ++*(int *)n;
    return 0;
}

static void an_alert_that_joins_others_takes_few_statements(void **state)
{
    enum { OF_AN_ALERT = 16, OF_AN_ENTRY = 5, OF_THE_RIG = 3 };
    int n = 0;

    (void)state;
    contact("sam", "SMS", "");
    steps(STEP("sam", 3000));
    fire("a");
    got("0 sam SMS ALT-1");
    fire("b");
    sqlite3_trace_v2(rig.w.s->db.conn, SQLITE_TRACE_STMT, count_statement, &n);
    fire("c");
    sqlite3_trace_v2(rig.w.s->db.conn, 0, NULL, NULL);
    assert_in_range(n, 1, OF_AN_ALERT + OF_AN_ENTRY + OF_THE_RIG);
    until(60);
    got("60 sam SMS ALT-2+1");
}

// Plays twenty minutes of alerts and answers. Returns how many alerts found their contact resting.
static int play(uint64_t seed, bool rests, uint8_t digest[WF_HASH_SIZE])
{
    struct generator g;
    int resting = 0, alerts = 0;

    rig_open(NULL);
    generate_begin(&g, seed);
    struct wf_db *db = &rig.w.s->db;
    int services = 1 + (int)seed;
    contact("sam", "SMS", "");
    contact("sam", "NTFY", AFTER(900));
    steps(STEP("sam", 3000));
    for (int i = 0; i < services; i++)
        ok("ada", "create_service", "'service':{'name':'s%d','policy':'p','urgent_from':2}", i);
    for (int64_t s = 0; s < 1200; s += (int64_t)generate_below(&g, 12)) {
        until(s);
        if (!rests)
            wf_db_run(db, "DELETE FROM marks WHERE kind = ?", "i", (int64_t)WF_MARK_RESTS);
        resting += (int)wf_db_int(db, 0, "SELECT 1 FROM marks WHERE kind = ? AND n > ?", "ii",
                                  (int64_t)WF_MARK_RESTS, rig.w.now);
        int service = (int)generate_below(&g, 1 + generate_below(&g, (uint64_t)services));
        if (alerts > 0 && generate_below(&g, 4) == 0)
            ask("tia", "resolve_alert", "'alert_id':'ALT-%d'", alerts);
        else
            ok("ada", "trigger_alert", "'service':'s%d','signal':{'key':'%d','severity':%d}",
               service, ++alerts, 1 + (int)generate_below(&g, 3));
    }
    while (next_message())
        continue;
    recorded("no contact for low urgency");
    wf_state_digest(rig.w.s, digest);
    generate_end(&g);
    rig_close(NULL);
    return resting;
}

static void looking_at_the_contact_for_each_alert_comes_to_the_same(void **state)
{
    uint8_t with[WF_HASH_SIZE], without[WF_HASH_SIZE];

    (void)state;
    for (uint64_t seed = 0; seed < 6; seed++) {
        assert_true(play(seed, true, with) > 10);
        assert_int_equal(play(seed, false, without), 0);
        assert_memory_equal(with, without, WF_HASH_SIZE);
    }
}

static void alerts_are_found_in_every_era(void **state)
{
    static const int64_t before[] = {4094, 4096 * 5, 1000000};
    Wf__ListAlertsRequest q = WF__LIST_ALERTS_REQUEST__INIT;
    char found[128] = "", token[64] = "";

    (void)state;
    int sams = contact("sam", "NTFY", AFTER(3000));
    steps(STEP("sam", 6000));
    fire("");
    for (size_t i = 0; i < sizeof before / sizeof *before; i++) {
        wf_db_run(&rig.w.s->db, "INSERT INTO alerts SELECT ?, 'other', 0, doc FROM alerts LIMIT 1",
                  "i", before[i]);
        fire("");
        fire("");
    }
    q.service = "web";
    q.page_size = 2;
    q.page_token = token;
    do {
        const Wf__ListAlertsResponse *r = query(&rig.w, &q.base);
        for (size_t i = 0; i < r->n_alerts; i++)
            strcat(strcat(found, " "), r->alerts[i]->id + strlen("ALT-"));
        snprintf(token, sizeof token, "%s", r->next_page_token);
    } while (token[0] != '\0');
    assert_string_equal(found, " 1000002 1000001 20482 20481 4096 4095 1");
    ok("sam", "update_contact", "'contact':{'id':'con-%d','rules':[%s]}", sams, AFTER(60));
    until(60);
    got("60 sam NTFY ALT-1+6");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(an_alert_that_joins_others_takes_few_statements),
        cmocka_unit_test(looking_at_the_contact_for_each_alert_comes_to_the_same),
        PAGING_TEST(alerts_are_found_in_every_era),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
