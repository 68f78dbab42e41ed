// SPDX-License-Identifier: Apache-2.0
// The evidence of access that ends without an event, of old, archived and erased data, and its pages and cost.
// system.evidence checks an ordinary quarter.
#include "state/paging_rig.h"

#include <stdio.h>
#include <string.h>

#include "base/text/date.h"
#include "base/text/words.h"
#include "state/core/queries/read_time.h"
#include "state/core/queries/reader.h"

#define HASH(first) "'" first "QEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE='"
#define SCIM_USER(active)                                                                          \
    "'token_hash':" KEY                                                                            \
    ",'id':7,'user':{'user_name':'noor@example.org','json':'{}','active':" active "}"

enum { DAY = 86400 };

static char text[1024 * 1024];
static unsigned pages;

// Appends a cell. A time becomes its day since the test began.
static void put_cell(const char *cell, const char *separator)
{
    size_t n = strlen(text);

    for (int day = 0; strlen(cell) == strlen("2027-01-05 19:28:33 UTC") && day < 100; day++)
        if (strstr(cell, WF_UTC_TEXT(rig.began + (int64_t)day * DAY * 1000, "%F")) == cell) {
            (void)snprintf(text + n, sizeof text - n, "day %d%s", day, separator);
            return;
        }
    (void)snprintf(text + n, sizeof text - n, "%s%s", cell, separator);
}

// Returns some columns of a table, for the period from one day until before another. Each row is a line.
static const char *table(const char *name, const char *columns, int from, int to)
{
    Wf__GetEvidenceRequest r = WF__GET_EVIDENCE_REQUEST__INIT;
    Google__Protobuf__Timestamp starts, ends;
    char token[80] = "";

    wf_timestamp_init(r.starts_at = &starts, rig.began + (int64_t)from * DAY * 1000);
    wf_timestamp_init(r.ends_at = &ends, rig.began + (int64_t)to * DAY * 1000);
    wf_reader_set_time(rig.w.r, rig.w.now);
    r.table = name;
    r.page_token = token;
    *text = '\0';
    pages = 0;
    do {
        const Wf__GetEvidenceResponse *page = query(&rig.w, &r.base);
        if (!page) {
            fail_msg("%s", rig.w.err.msg);
            break;
        }
        assert_true(wf__get_evidence_response__get_packed_size(page) < 1024 * 1024);
        for (size_t i = 0; i < page->n_rows; i++) {
            for (size_t k = 0; k < page->n_columns; k++)
                if (wf_word_among(page->columns[k], columns))
                    put_cell(page->rows[i]->cells[k], ",");
            text[strlen(text) - 1] = '\n';
        }
        (void)snprintf(token, sizeof token, "%s", page->next_page_token);
        pages++;
    } while (*token);
    return text;
}

static void assert_contains(const char *all, const char *part)
{
    if (!strstr(all, part))
        fail_msg("\"%s\" is not in:\n%s", part, all);
}

// tok-2 is created with tok-1. The last token lets the cluster delete those that have expired.
static void create_and_end_tokens(void)
{
    ok("ada", "create_token", "'secret_hash':" HASH("B") ",'request':{'name':'parent) for x'}");
    rig.w.token = 1;
    ok("ada", "create_token", "'secret_hash':" HASH("C") ",'request':{'name':'child'}");
    ok("sam", "create_token",
       "'secret_hash':" HASH("D") ",'request':{'name':'brief','expires_in':'86400s'}");
    until(2 * DAY);
    ok("ada", "revoke_token", "'id':'tok-1'");
    until(50 * DAY);
    ok("sam", "create_token", "'secret_hash':" HASH("E") ",'request':{'name':'last'}");
    assert_int_equal(wf_db_int(&rig.w.s->db, 0, "SELECT count(*) FROM tokens WHERE id = 3", ""), 0);
    until(51 * DAY);
}

#define TOKEN_COLUMNS "name owner until ended ended_by"
#define REVOKED       "parent) for x,ada,day 2,revoked,ada\nchild,ada,day 2,revoked,ada\n"

static void tokens_end_without_events(void **state)
{
    (void)state;
    create_and_end_tokens();
    assert_string_equal(table("tokens", TOKEN_COLUMNS, 0, 60),
                        REVOKED "brief,sam,day 1,expired,\nlast,sam,,,\n");
    assert_string_equal(table("tokens", "name", 3, 40), "");
}

static void tokens_from_before_the_upgrade_are_not_left_out(void **state)
{
    int newest = world_schema;

    (void)state;
    world_schema = 8;
    rig_open_in_memory();
    world_schema = newest;
    create_and_end_tokens();
    ok(NULL, "migrate", "'schema':9");
    until(53 * DAY);
    assert_string_equal(table("tokens", TOKEN_COLUMNS, 0, 60),
                        REVOKED "brief,sam,day 51,ended by then,\nlast,sam,,,\n");
    ok("sam", "revoke_token", "'id':'tok-4'");
    assert_string_equal(table("tokens", TOKEN_COLUMNS, 52, 60), "last,sam,day 53,revoked,sam\n");
    rig_discard();
}

static void deactivation_interrupts_all_access(void **state)
{
    (void)state;
    ok("ada", "create_scim_token", "'secret_hash':" KEY);
    ok(NULL, "scim", "'create':true," SCIM_USER("true"));
    ok("ada", "create_team", "'team':{'name':'db','members':['noor']}");
    ok("ada", "create_token", "'secret_hash':" HASH("B") ",'request':{'name':'t','owner':'noor'}");
    until(DAY);
    ok(NULL, "scim", SCIM_USER("false"));
    until(DAY + 60);
    ok(NULL, "scim", SCIM_USER("true"));
    until(2 * DAY);
    ok(NULL, "scim", SCIM_USER("false"));
    until(4 * DAY);
    assert_contains(table("roles", "user from granted_by until ended ended_by", 0, 9),
                    "noor,day 0,SCIM,day 1,user deactivated,SCIM\n"
                    "noor,day 1,SCIM,day 2,user deactivated,SCIM\nricardo");
    assert_string_equal(table("teams", "user from until", 0, 9),
                        "ada,day 0,\nnoor,day 0,day 1\nnoor,day 1,day 2\nada,day 2,\n");
    assert_string_equal(table("tokens", "from until", 0, 9), "day 0,day 1\nday 1,day 2\n");
    assert_null(strstr(table("roles", "user", 3, 9), "noor"));
    assert_contains(table("changes", "description details", 2, 9), "removed the access level");
    assert_null(strchr(table("changes", "description before after target", 0, 9), '@'));
}

// The first events have the whole team, and those from schema 10 only the change.
static void a_teams_history_continues_across_the_upgrade(void **state)
{
    int newest = world_schema;

    (void)state;
    world_schema = 9;
    rig_open_in_memory();
    world_schema = newest;
    ok("ada", "create_team", "'team':{'name':'db','members':['sam']}");
    until(DAY);
    ok("ada", "update_team", "'team':{'name':'db','members':['sam','tia']}");
    ok(NULL, "migrate", "'schema':10");
    until(2 * DAY);
    ok("ada", "update_team", "'team':{'name':'db','members':['tia','chris']}");
    until(3 * DAY);
    ok("ada", "update_team", "'team':{'name':'db','chat_channel':'#db'}");
    until(4 * DAY);
    ok("ada", "delete_team", "'name':'db'");
    until(5 * DAY);
    assert_string_equal(table("teams", "user from until", 0, 9),
                        "ada,day 0,day 4\nsam,day 0,day 2\ntia,day 1,day 4\nchris,day 2,day 4\n");
    assert_contains(table("changes", "before after", 2, 3),
                    "members (changed entries): sam,members (changed entries): chris\n");
    assert_contains(table("changes", "details", 3, 4), "#db");
    assert_null(strstr(text, "members"));
    rig_discard();
}

static void an_erased_user_keeps_only_the_user_name(void **state)
{
    char hash[200];

    (void)state;
    ok("chris", "update_user", "'user':{'name':'chris','display_name':'Christa Stoltz'}");
    ok("ada", "create_team", "'team':{'name':'db','members':['chris']}");
    assert_int_equal(declare(&rig.w, "chris", "Christa Stoltz broke it"), WF_OK);
    until(DAY);
    ok("ada", "revoke_role", "'name':'chris','successor':'ricardo'");
    until(3 * DAY);
    (void)snprintf(hash, sizeof hash, "%.90s",
                   strstr(table("summary", "item value", 0, 2), "Log hash at the end"));
    assert_contains(table("roles", "user name", 0, 2), "chris,Christa Stoltz\n");
    ok("ada", "erase_user", "'name':'chris'");
    until(4 * DAY);
    assert_contains(table("summary", "item value", 0, 2), hash);
    assert_contains(table("roles", "user name role until", 0, 2), "chris,,commander,day 1\n");
    for (const char *const *name =
             (const char *[]){"teams", "changes", "incidents", "incident-roles", NULL};
         *name; name++) {
        table(*name, "name actor_name title description details before after", 0, 9);
        assert_true(*text && !strstr(text, "Stolt"));
    }
}

static int count_step(void *n)
{
    ++*(uint64_t *)n;
    return 0;
}

// Returns the steps that SQLite takes for all tables of day 20.
static uint64_t cost_of_one_day(void)
{
    static const char *const names[] = {"roles",     "teams",          "tokens",    "changes",
                                        "incidents", "incident-roles", "follow-ups"};
    uint64_t n = 0;

    sqlite3_progress_handler(rig.w.r->db->conn, 1, count_step, &n);
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        table(names[i], "from time", 20, 21);
    sqlite3_progress_handler(rig.w.r->db->conn, 0, NULL, NULL);
    return n;
}

static void alerts_and_other_periods_cost_nothing(void **state)
{
    char key[16], summary[2048];

    (void)state;
    rig_open_in_memory();
    ok("ada", "create_service", "'service':{'name':'other'}");
    until(20 * DAY);
    ok("ada", "set_event_archive", "'days':8");
    ok("ada", "set_retention", "'days':8");
    until(20 * DAY + 100);
    cost_of_one_day(); // prepares the statements
    uint64_t cost = cost_of_one_day();
    for (int i = 0; i < 300; i++) {
        (void)snprintf(key, sizeof key, "k%d", i);
        fire(key);
        assert_int_equal(intake("RESOLVE", key), WF_OK);
    }
    until(22 * DAY);
    (void)snprintf(summary, sizeof summary, "%s",
                   strstr(table("summary", "item value", 20, 21), "End of the period"));
    *strstr(summary, "End of the log") = '\0';
    for (int i = 0; i < 300; i++)
        ok("ada", "update_service", "'service':{'name':'other','display_name':'%d'}", i);
    until(40 * DAY);
    assert_true(wf_db_int(&rig.w.s->db, 0, "SELECT count(*) FROM event_archive", "") > 0);
    assert_in_range(cost_of_one_day(), 1, cost + cost / 10);
    assert_contains(table("summary", "item value", 20, 21), summary);
    assert_string_equal(table("changes", "after", 20, 21),
                        "age for archiving alert events: 8 days\n"
                        "age for deleting resolved alerts: 8 days\n");
    rig_discard();
}

static void long_tables_come_in_pages(void **state)
{
    enum { USERS = 3000 };
    static const char *const tables[][2] = {{"roles", "user"}, {"changes", "target"}};
    char line[16];

    (void)state;
    rig_open_in_memory();
    for (int i = 0; i < USERS; i++)
        ok("ada", "grant_role", "'name':'u%04d','role':'ROLE_VIEWER'", i);
    for (size_t i = 0; i < 2; i++) {
        const char *rest = strstr(table(tables[i][0], tables[i][1], 0, 1), "u0000\n");
        assert_true(pages > 1);
        for (int k = 0; k < USERS; k++, rest += strlen(line)) {
            (void)snprintf(line, sizeof line, "u%04d\n", k);
            assert_memory_equal(rest, line, strlen(line));
        }
    }
    rig_discard();
}

static void names_and_reasons_have_no_secrets(void **)
{
    ok("ada", "create_token", "'secret_hash':" HASH("B") ",'request':{'name':'token=quince-41'}");
    rig.change_reason = "HR-17 password=quince-42"; // as 0.8.0 stored it
    ok("ada", "grant_role", "'name':'noor','role':'ROLE_VIEWER'");
    until(1);
    assert_non_null(strstr(table("tokens", "name", 0, 1), "token=[hidden]"));
    assert_non_null(strstr(table("roles", "granted_reason", 0, 1), "HR-17 password=[hidden]"));
    assert_null(strstr(table("changes", "description reason target", 0, 1), "quince"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(names_and_reasons_have_no_secrets),
        PAGING_TEST(tokens_end_without_events),
        cmocka_unit_test(tokens_from_before_the_upgrade_are_not_left_out),
        cmocka_unit_test(a_teams_history_continues_across_the_upgrade),
        PAGING_TEST(deactivation_interrupts_all_access),
        PAGING_TEST(an_erased_user_keeps_only_the_user_name),
        cmocka_unit_test(alerts_and_other_periods_cost_nothing),
        cmocka_unit_test(long_tables_come_in_pages),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
