// SPDX-License-Identifier: Apache-2.0
#include "state/world.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits/state.h"
#include "state/core/queries/reader.h"
#include "query/search/search.h"

// A limit that is over after it was looked at so many times.
static bool count_down(void *ctx)
{
    unsigned *left = ctx;

    return *left == 0 || --*left == 0;
}

static bool never(void *ctx)
{
    (void)ctx;
    return false;
}

static const struct wf_state_limit no_limit = {never, NULL};

static Wf__SearchEventsResponse *search(struct world *w, Wf__SearchEventsRequest *r,
                                        const struct wf_state_limit *limit)
{
    if (wf_state_search(w->r, &r->base, limit, &w->query, &w->err) != WF_OK)
        w->query = NULL;
    return (Wf__SearchEventsResponse *)w->query;
}

static void fill_index(struct world *w)
{
    bool complete;

    if (wf_state_index(w->r, &no_limit, &complete, &w->err) != WF_OK)
        fail_msg("%s", w->err.msg);
    assert_true(complete);
}

static Wf__SearchEventsResponse *find(struct world *w, const char *words, const char *in)
{
    Wf__SearchEventsRequest r = WF__SEARCH_EVENTS_REQUEST__INIT;

    r.query = words;
    r.incident_id = in;
    fill_index(w);
    Wf__SearchEventsResponse *a = search(w, &r, &no_limit);
    if (!a)
        fail_msg("%s: %s", words, w->err.msg);
    assert_false(a->incomplete);
    return a;
}

static size_t hits(struct world *w, const char *words)
{
    return find(w, words, "")->n_hits;
}

static void fill(struct world *w)
{
    declare(w, "ricardo", "Widespread application outage");
    note(w, "sam", "The database replica fell behind its primary");
    note(w, "tia", "Zürich saw nothing");
    sitrep(w, "ricardo", "routers restarted");
    status(w, "ricardo", WF__STATUS_KIND__ISSUE, "Deploys are paused.");
    declare(w, "chris", "Slow builds");
}

// The thing stands in one of several fields that share their place.
static void what_is_configured_is_found_once(void **state)
{
    Wf__CreateTeamRequest r = WF__CREATE_TEAM_REQUEST__INIT;
    Wf__Team t = WF__TEAM__INIT;
    struct world w;

    (void)state;
    world_open(&w);
    t.name = "runtime";
    r.team = &t;
    assert_int_equal(world_do(&w, "sam", &r.base), WF_OK);
    Wf__SearchEventsResponse *a = find(&w, "runtime", "");
    assert_int_equal(a->n_hits, 1);
    const char *found = strstr(a->hits[0]->snippet, "«runtime»");
    assert_non_null(found);
    assert_null(strstr(found + 1, "«runtime»"));
    world_close(&w);
}

static void everything_written_is_found(void **state)
{
    struct world w;

    (void)state;
    world_open_dir(&w);
    fill(&w);
    Wf__SearchEventsResponse *a = find(&w, "database replica", "");
    assert_int_equal(a->n_hits, 1);
    assert_int_equal(a->indexed_seq, count_events(&w));
    assert_non_null(strstr(a->hits[0]->snippet, "«database» «replica»"));
    assert_string_equal(a->hits[0]->event->note->text,
                        "The database replica fell behind its primary");
    assert_int_equal(hits(&w, "ZURICH"), 1);
    assert_int_equal(hits(&w, "\"replica fell\""), 1);
    assert_int_equal(hits(&w, "\"fell replica\""), 0);
    assert_int_equal(hits(&w, "rout*"), 1);
    assert_int_equal(hits(&w, "rout"), 0);
    assert_int_equal(hits(&w, "paused"), 1);
    assert_int_equal(hits(&w, "outage"), 1);
    assert_int_equal(find(&w, "builds", "INC-1")->n_hits, 0);
    assert_int_equal(find(&w, "builds", "INC-2")->n_hits, 1);
    note(&w, "sam", "a new replica");
    assert_int_equal(hits(&w, "replica"), 2);
    world_reopen(&w);
    assert_int_equal(hits(&w, "replica"), 2);
    world_close(&w);
}

static void a_hit_that_was_corrected_says_so(void **state)
{
    Wf__CorrectEventRequest c = WF__CORRECT_EVENT_REQUEST__INIT;
    struct world w;

    (void)state;
    world_open(&w);
    fill(&w);
    Wf__SearchEventsResponse *a = find(&w, "replica", "");
    c.seq = a->hits[0]->event->seq;
    c.incident_id = INC;
    c.text = "The cache fell behind";
    assert_int_equal(a->hits[0]->event->corrected_by, 0);
    assert_int_equal(world_do(&w, "sam", &c.base), WF_OK);
    uint64_t correction = w.result->seq;
    assert_int_equal(find(&w, "replica", "")->hits[0]->event->corrected_by, correction);
    world_close(&w);
}

static void nothing_typed_is_an_operator(void **state)
{
    static const char *const odd[] = {
        "a AND", "NOT", "(",      ")",         "\"", "a\"b", "*", "a*b",
        "^a",    "a:b", "text:x", "NEAR(a b)", "-",  "--",   "'", "; DROP TABLE words",
        "\"a",   "{x}", "a + b"};
    struct world w;
    Wf__SearchEventsRequest r = WF__SEARCH_EVENTS_REQUEST__INIT;
    char longer[WF_SEARCH_QUERY_MAX + 2];

    (void)state;
    world_open(&w);
    fill(&w);
    fill_index(&w);
    for (size_t i = 0; i < sizeof odd / sizeof odd[0]; i++) {
        r.query = odd[i];
        if (!search(&w, &r, &no_limit) && w.err.code != WF_INVALID_ARGUMENT)
            fail_msg("%s: %s", odd[i], w.err.msg);
    }
    r.query = "  ";
    assert_null(search(&w, &r, &no_limit));
    assert_string_equal(w.err.reason, "REQUIRED");
    memset(longer, 'a', sizeof longer);
    longer[WF_SEARCH_QUERY_MAX + 1] = '\0';
    r.query = longer;
    assert_null(search(&w, &r, &no_limit));
    assert_string_equal(w.err.reason, "TOO_LONG");
    assert_int_equal(hits(&w, "replica"), 1);
    world_close(&w);
}

static void a_damaged_index_is_made_again(void **state)
{
    struct world w;
    char command[128];

    (void)state;
    world_open_dir(&w);
    fill(&w);
    assert_int_equal(hits(&w, "replica"), 1);
    wf_state_reader_close(w.r);
    snprintf(command, sizeof command, "head -c 30000 /dev/urandom > %s/search.db", w.dir);
    assert_int_equal(system(command), 0);
    assert_int_equal(wf_state_reader_open(&w.r, w.s, &w.err), WF_OK);
    assert_int_equal(hits(&w, "replica"), 1);
    world_close(&w);
}

static void another_history_starts_it_over(void **state)
{
    struct world w, other;
    struct wf_state_image *image;
    char path[128];
    uint8_t hash[WF_HASH_SIZE];
    uint64_t size;

    (void)state;
    world_open_dir(&w);
    world_open_dir(&other);
    declare(&other, "ricardo", "wholly different");
    for (int i = 0; i < 20; i++)
        note(&other, "sam", "words");
    declare(&w, "ricardo", "first");
    assert_int_equal(hits(&w, "first"), 1);
    snprintf(path, sizeof path, "%s/image", w.dir);
    assert_int_equal(wf_state_image_begin(other.s, &image, &w.err), WF_OK);
    assert_int_equal(wf_state_image_write(image, path, &size, hash, &w.err), WF_OK);
    wf_state_image_end(image);
    assert_int_equal(wf_state_install(w.s, path, &w.err), WF_OK);
    assert_int_equal(hits(&w, "first"), 0);
    assert_int_equal(hits(&w, "wholly"), 1);
    world_close(&other);
    world_close(&w);
}

// n notes "again 0", "again 1" ... in one batch.
static void many_notes(struct world *w, unsigned n)
{
    struct wf_bytes *commands = calloc(n, sizeof *commands);
    struct wf_bytes *results = calloc(n, sizeof *results);
    Wf__AddNoteRequest r = WF__ADD_NOTE_REQUEST__INIT;
    char text[32];

    r.incident_id = INC;
    r.text = text;
    for (unsigned i = 0; i < n; i++) {
        snprintf(text, sizeof text, "again %u", i);
        commands[i].data = world_pack(w, "sam", &r.base, &commands[i].len);
    }
    assert_int_equal(world_batch(w, commands, n, results), WF_OK);
    for (unsigned i = 0; i < n; i++)
        free((void *)commands[i].data);
    free(commands);
    free(results);
}

static void the_index_is_filled_in_steps(void **state)
{
    struct world w;
    Wf__SearchEventsRequest r = WF__SEARCH_EVENTS_REQUEST__INIT;
    bool complete = false;
    uint64_t before = 0;
    unsigned left, calls = 0;
    const struct wf_state_limit limit = {count_down, &left};

    (void)state;
    world_open_dir(&w);
    declare(&w, "ricardo", "x");
    many_notes(&w, WF_SEARCH_STEP + 100);
    r.query = "again";
    while (!complete) {
        left = 500;
        assert_true(++calls < 10);
        assert_int_equal(wf_state_index(w.r, &limit, &complete, &w.err), WF_OK);
        Wf__SearchEventsResponse *a = search(&w, &r, &no_limit);
        assert_non_null(a);
        assert_true(a->indexed_seq >= before);
        assert_int_equal(a->incomplete, !complete);
        before = a->indexed_seq;
    }
    assert_true(calls > 4);
    assert_int_equal(before, count_events(&w));
    left = 0; // however short the time, it gets on
    note(&w, "sam", "newer");
    assert_int_equal(wf_state_index(w.r, &limit, &complete, &w.err), WF_OK);
    assert_true(complete);
    world_close(&w);
}

static void the_newest_events_are_indexed_first(void **state)
{
    struct world w;
    Wf__SearchEventsRequest r = WF__SEARCH_EVENTS_REQUEST__INIT;
    bool complete;
    unsigned left = WF_SEARCH_STEP + 10;
    const struct wf_state_limit limit = {count_down, &left};

    (void)state;
    world_open_dir(&w);
    declare(&w, "ricardo", "x");
    note(&w, "sam", "quince at the start");
    many_notes(&w, 2 * WF_SEARCH_STEP + 100);
    note(&w, "sam", "quince just now");
    r.query = "quince";
    assert_int_equal(wf_state_index(w.r, &limit, &complete, &w.err), WF_OK);
    Wf__SearchEventsResponse *a = search(&w, &r, &no_limit);
    assert_true(a->incomplete);
    assert_int_equal(a->n_hits, 1);
    assert_non_null(strstr(a->hits[0]->snippet, "just now"));
    assert_int_equal(wf_state_index(w.r, &no_limit, &complete, &w.err), WF_OK);
    a = search(&w, &r, &no_limit);
    assert_false(a->incomplete);
    assert_int_equal(a->n_hits, 2);
    world_close(&w);
}

static void hits_come_newest_first_in_pages(void **state)
{
    struct world w;
    Wf__SearchEventsRequest r = WF__SEARCH_EVENTS_REQUEST__INIT;
    char token[32];
    uint64_t before = UINT64_MAX;
    size_t n = 0;

    (void)state;
    world_open_dir(&w);
    declare(&w, "ricardo", "x");
    many_notes(&w, 25);
    fill_index(&w);
    r.query = "again";
    r.page_size = 10;
    r.page_token = token;
    token[0] = '\0';
    do {
        Wf__SearchEventsResponse *a = search(&w, &r, &no_limit);
        assert_non_null(a);
        for (size_t i = 0; i < a->n_hits; i++, n++) {
            assert_true(a->hits[i]->event->seq < before);
            before = a->hits[i]->event->seq;
        }
        snprintf(token, sizeof token, "%s", a->next_page_token);
    } while (token[0] != '\0');
    assert_int_equal(n, 25);
    world_close(&w);
}

static void a_search_whose_time_is_up_gives_what_it_found(void **state)
{
    struct world w;
    Wf__SearchEventsRequest r = WF__SEARCH_EVENTS_REQUEST__INIT;
    unsigned left, n = 0, pages = 0;
    const struct wf_state_limit limit = {count_down, &left};
    char token[32] = "";

    (void)state;
    world_open_dir(&w);
    declare(&w, "ricardo", "x");
    many_notes(&w, 1000);
    fill_index(&w);
    r.query = "again";
    r.page_size = 1000;
    r.page_token = token;
    do { // its next page goes on from there
        left = 50;
        Wf__SearchEventsResponse *a = search(&w, &r, &limit);
        assert_non_null(a);
        assert_int_equal(a->incomplete, left == 0);
        assert_true(a->n_hits > 0);
        n += (unsigned)a->n_hits;
        pages++;
        snprintf(token, sizeof token, "%s", a->next_page_token);
    } while (token[0] != '\0');
    assert_true(pages > 2);
    assert_int_equal(n, 1000);
    world_close(&w);
}

// Writing that has no spaces between words, or endings that stick to them.
static void every_script_is_searched(void **state)
{
    static const struct {
        const char *text, *words, *found;
    } rows[] = {
        {"数据库主节点故障,正在切换", "主节点", "数据库«主节点»故障"},
        {"数据库主节点故障,正在切换", "故障 数据库", "«数据库»主节点«故障»"},
        {"データベースが応答しない", "応答", "データベースが«応答»しない"},
        {"新しいDBサーバー", "db", "新しい«DB»サーバー"},
        {"ระบบล่มตั้งแต่เช้า", "ล่ม", "ระบบ«ล่ม»ตั้งแต่เช้า"},
        {"서버가 다운되었습니다", "서버", "«서버»가 다운되었습니다"},
        {"Zürich: der Server", "zurich", "«Zürich»: der Server"},
    };
    struct world w;

    (void)state;
    world_open_dir(&w);
    declare(&w, "ricardo", "x");
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        note(&w, "sam", rows[i].text);
        Wf__SearchEventsResponse *a = find(&w, rows[i].words, "");
        if (a->n_hits == 0 || !strstr(a->hits[0]->snippet, rows[i].found))
            fail_msg("%s in %s: %s", rows[i].words, rows[i].text,
                     a->n_hits > 0 ? a->hits[0]->snippet : "not found");
    }
    assert_int_equal(hits(&w, "库数"), 0);
    assert_int_equal(hits(&w, "主節点"), 0);
    world_close(&w);
}

static void a_plural_is_found_by_its_singular(void **state)
{
    struct world w;

    (void)state;
    world_open_dir(&w);
    declare(&w, "ricardo", "x");
    note(&w, "sam", "API and customer databases are lost");
    note(&w, "sam", "the database is back");
    assert_int_equal(hits(&w, "database"), 2);
    assert_int_equal(hits(&w, "Databases"), 2);
    assert_int_equal(hits(&w, "customer database"), 1);
    assert_int_equal(hits(&w, "datab"), 0);
    assert_non_null(strstr(find(&w, "database lost", "")->hits[0]->snippet,
                           "customer \xc2\xab"
                           "databases\xc2\xbb are"));
    world_close(&w);
}

// With snippet() this would take hours.
static void a_word_that_is_everywhere_is_found_in_time(void **state)
{
    static char text[8001], query[WF_SEARCH_QUERY_MAX];
    Wf__SearchEventsRequest r = WF__SEARCH_EVENTS_REQUEST__INIT;
    struct world w;

    (void)state;
    for (size_t i = 0; i < sizeof text - 1; i++)
        text[i] = "0 "[i % 2];
    memcpy(query, text, sizeof query - 1);
    world_open_dir(&w);
    declare(&w, "ricardo", "x");
    assert_int_equal(note(&w, "sam", text), WF_OK);
    assert_int_equal(hits(&w, query), 1);
    r.query = "a* b* c* d* e*";
    assert_null(search(&w, &r, &no_limit));
    world_close(&w);
}

static void an_excerpt_has_the_words_around_the_first(void **state)
{
    struct world w;

    (void)state;
    world_open_dir(&w);
    declare(&w, "ricardo", "x");
    note(&w, "sam",
         "(1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20 21 22 23 24 25 26 27 28 29 30)");
    assert_string_equal(find(&w, "11 \"25 26 27\"", "")->hits[0]->snippet,
                        "…3 4 5 6 7 8 9 10 «11» 12 13 14 15 16 17 18 19 20 21 22 23 24 «25 26»…");
    assert_string_equal(
        find(&w, "30", "INC-1")->hits[0]->snippet,
        "…7 8 9 10 11 12 13 14 15 16 17 18 19 20 21 22 23 24 25 26 27 28 29 «30»)\n");
    assert_non_null(strstr(find(&w, "- 3", "")->hits[0]->snippet, "(1 2 «3» 4"));
    world_close(&w);
}

static void the_index_outlasts_a_restart(void **state)
{
    Wf__SearchEventsRequest r = WF__SEARCH_EVENTS_REQUEST__INIT;
    struct world w;

    (void)state;
    world_open_dir(&w);
    fill(&w);
    fill_index(&w);
    world_reopen(&w);
    r.query = "replica";
    assert_int_equal(search(&w, &r, &no_limit)->n_hits, 1);
    world_close(&w);
}

static void opening_a_private_incident_replaces_its_placeholders(void **state)
{
    Wf__DeclareRestrictedCommand c = WF__DECLARE_RESTRICTED_COMMAND__INIT;
    Wf__DeclareIncidentRequest r = WF__DECLARE_INCIDENT_REQUEST__INIT;
    Wf__DiscloseIncidentRequest disclose = WF__DISCLOSE_INCIDENT_REQUEST__INIT;
    uint8_t salt[WF_HASH_SIZE] = {1};
    struct world w;

    (void)state;
    world_open(&w);
    r.title = "Breach";
    c.request = &r;
    c.visibility = WF__INCIDENT_VISIBILITY__PRIVATE;
    c.salt = (ProtobufCBinaryData){sizeof salt, salt};
    assert_int_equal(world_do(&w, "ricardo", &c.base), WF_OK);
    assert_int_equal(note(&w, "ricardo", "The quince key has leaked"), WF_OK);
    assert_int_equal(hits(&w, "quince"), 0);
    assert_true(hits(&w, "\"private incident\"") >= 2);
    disclose.incident_id = INC;
    assert_int_equal(world_do(&w, "ricardo", &disclose.base), WF_OK);
    const Wf__SearchEventsResponse *a = find(&w, "quince", INC);
    assert_int_equal(a->n_hits, 1);
    assert_non_null(strstr(a->hits[0]->snippet, "The «quince» key has leaked"));
    assert_int_equal(hits(&w, "\"private incident\""), 0);
    world_close(&w);
}

static void the_index_has_no_copy_of_the_texts_after_an_upgrade(void **state)
{
    char text[4096] = "", path[200];
    struct world w;
    sqlite3 *old;

    (void)state;
    world_open_dir(&w);
    declare(&w, "ricardo", "Outage");
    memset(text, '.', sizeof text - 1);
    memcpy(text, "quince", strlen("quince"));
    for (int i = 0; i < 100; i++)
        assert_int_equal(note(&w, "sam", text), WF_OK);
    (void)snprintf(path, sizeof path, "%s/search.db", w.dir);
    assert_int_equal(sqlite3_open(path, &old), SQLITE_OK);
    assert_int_equal(
        sqlite3_exec(old, "CREATE TABLE words AS SELECT zeroblob(1000000); PRAGMA user_version = 4",
                     NULL, NULL, NULL),
        SQLITE_OK);
    assert_int_equal(sqlite3_close(old), SQLITE_OK);
    assert_true(hits(&w, "quince") > 0);
    assert_in_range(wf_db_int(&w.r->search.db, 0, "PRAGMA page_count", ""), 1, 20);
    world_close(&w);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(everything_written_is_found),
        cmocka_unit_test(what_is_configured_is_found_once),
        cmocka_unit_test(a_hit_that_was_corrected_says_so),
        cmocka_unit_test(nothing_typed_is_an_operator),
        cmocka_unit_test(a_plural_is_found_by_its_singular),
        cmocka_unit_test(opening_a_private_incident_replaces_its_placeholders),
        cmocka_unit_test(the_index_has_no_copy_of_the_texts_after_an_upgrade),
        cmocka_unit_test(a_damaged_index_is_made_again),
        cmocka_unit_test(another_history_starts_it_over),
        cmocka_unit_test(the_index_is_filled_in_steps),
        cmocka_unit_test(the_newest_events_are_indexed_first),
        cmocka_unit_test(hits_come_newest_first_in_pages),
        cmocka_unit_test(a_search_whose_time_is_up_gives_what_it_found),
        cmocka_unit_test(every_script_is_searched),
        cmocka_unit_test(the_index_outlasts_a_restart),
        cmocka_unit_test(an_excerpt_has_the_words_around_the_first),
        cmocka_unit_test(a_word_that_is_everywhere_is_found_in_time),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
