// SPDX-License-Identifier: Apache-2.0
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <sqlite3.h>

#include "check.h"
#include "base/limits.h"
#include "base/limits/api.h"
#include "watchfire/v1/access.pb-c.h"
#include "world_call.h"

#define INCIDENT "IncidentService/"
#define ACCESS   "AccessService/"
#define LOG      "LogService/"

static void a_write_becomes_a_command_and_its_result_the_answer(void **state)
{
    struct world *w = *state;
    int status;
    world_declare(w);
    struct wf_exchange *ex =
        world_call(w, INCIDENT "AddNote", NULL, "{\"incidentId\":\"INC-1\",\"text\":\"looking\"}");
    assert_int_equal(ex->status, 200);
    assert_has(fake_text(ex), "\"seq\"");
    char index[24];
    snprintf(index, sizeof index, "%llu", (unsigned long long)w->hub.board.applied);
    assert_string_equal(fake_answer(ex, "trailer-watchfire-index"), "");
    assert_string_equal(fake_answer(ex, "watchfire-index"), index);
    fake_close(ex, WF_OK);
    const char *t = world_text(w, INCIDENT "AddNote", NULL,
                               "{\"incidentId\":\"INC-9\",\"text\":\"looking\"}", &status);
    assert_int_equal(status, 404);
    assert_has(t, "INC-9");
}

static void a_retry_gets_the_first_answer_and_a_reused_id_none(void **state)
{
    struct world *w = *state;
    char first[512];
    int status;
    world_declare(w);
    snprintf(first, sizeof first, "%s",
             world_text(w, INCIDENT "AddNote", NULL,
                        "{\"requestId\":\"r1\",\"incidentId\":\"INC-1\",\"text\":\"a\"}", NULL));
    uint64_t seq = wf_state_last_seq(w->state);
    assert_string_equal(
        first, world_text(w, INCIDENT "AddNote", NULL,
                          "{\"requestId\":\"r1\",\"incidentId\":\"INC-1\",\"text\":\"a\"}", NULL));
    assert_int_equal(wf_state_last_seq(w->state), seq);
    world_text(w, INCIDENT "AddNote", NULL,
               "{\"requestId\":\"r1\",\"incidentId\":\"INC-1\",\"text\":\"b\"}", &status);
    assert_true(status >= 400);
    assert_int_equal(wf_state_last_seq(w->state), seq);
}

static void reads_of_one_turn_share_one_fence(void **state)
{
    struct world *w = *state;
    struct wf_exchange *ex[5];
    world_declare(w);
    unsigned before = w->reads;
    for (int i = 0; i < 5; i++) {
        ex[i] = fake_new("POST", "/watchfire.v1.IncidentService/GetIncident", 20);
        fake_header(ex[i], "content-type", "application/json");
        assert_true(fake_run(w->rpc, ex[i], "{\"incidentId\":\"INC-1\"}", 22));
    }
    world_step(w);
    assert_int_equal(w->reads, before + 1);
    assert_int_equal(ex[0]->status, 200);
    world_turn(w); // on a busy machine, the answers take several turns, each with its own fence
    world_turn(w);
    for (int i = 0; i < 5; i++) {
        assert_int_equal(ex[i]->status, 200);
        assert_has(fake_text(ex[i]), "\"node\":\"fra-1\"");
        assert_null(strstr(fake_text(ex[i]), "\"stale\":true"));
        fake_close(ex[i], WF_OK);
    }
}

static void a_stale_read_asks_nobody_and_tells_its_age(void **state)
{
    struct world *w = *state;
    world_declare(w);
    w->failing = "NO_LEADER";
    w->failing_code = WF_UNAVAILABLE;
    int status;
    const char *t = world_text(w, INCIDENT "GetIncident", NULL,
                               "{\"incidentId\":\"INC-1\",\"read\":{\"stale\":true}}", &status);
    assert_int_equal(status, 200);
    assert_has(t, "\"stale\":true");
    assert_has(t, "\"age\":\"0s\"");
    t = world_text(w, INCIDENT "GetIncident", NULL, "{\"incidentId\":\"INC-1\"}", &status);
    assert_int_equal(status, 503);
    assert_has(t, "unavailable");
}

// A stream of Connect's, asked for with {}.
static struct wf_exchange *begin_stream(struct world *w, const char *method)
{
    char path[128];
    snprintf(path, sizeof path, "/watchfire.v1.%s", method);
    struct wf_exchange *ex = fake_new("POST", path, 20);
    fake_header(ex, "content-type", "application/connect+json");
    assert_true(fake_run(w->rpc, ex, "\0\0\0\0\2{}", 7));
    return ex;
}

static struct wf_exchange *stream(struct world *w, const char *method)
{
    struct wf_exchange *ex = begin_stream(w, method);
    world_turn(w);
    return ex;
}

static bool says(const struct wf_exchange *ex, const char *text)
{
    return ex->body.len > 0 && memmem(ex->body.data, ex->body.len, text, strlen(text));
}

static void wait_idle(struct world *w)
{
    while (!wf_api_idle(w->api)) {
        world_turn(w);
        usleep(1000);
    }
}

// Each holds a thread of the pool that state images need too.
static void one_backup_at_a_time(void **state)
{
    struct world *w = *state;
    world_declare(w);
    struct wf_exchange *first = begin_stream(w, "ClusterService/TakeBackup");
    struct wf_exchange *second = stream(w, "ClusterService/TakeBackup");
    assert_true(says(second, "BACKUP_RUNNING"));
    assert_false(says(first, "BACKUP_RUNNING"));
    fake_close(second, WF_OK);
    fake_close(first, WF_CANCELLED);
    wait_idle(w);
    struct wf_exchange *third = stream(w, "ClusterService/TakeBackup");
    assert_false(says(third, "BACKUP_RUNNING"));
    fake_close(third, WF_CANCELLED);
    wait_idle(w);
}

// A full disk would end the node.
static void no_backup_without_room_for_it(void **state)
{
    struct world *w = *state;
    world_declare(w);
    unsigned proposed = w->proposed;
    world_disk_free = WF_DISK_LOW + 4096;
    struct wf_exchange *ex = stream(w, "ClusterService/TakeBackup");
    while (!ex->finished) {
        world_turn(w);
        usleep(1000);
    }
    assert_true(says(ex, "NO_ROOM"));
    assert_int_equal(w->proposed, proposed); // and the record tells of none
    fake_close(ex, WF_OK);
    world_disk_free = UINT64_C(1) << 40;
    wait_idle(w);
}

// The last piece goes out when there is room again, and the call ends with it.
static void a_backup_waits_for_a_slow_reader(void **state)
{
    struct world *w = *state;
    world_declare(w);
    struct wf_exchange *ex = begin_stream(w, "ClusterService/TakeBackup");
    ex->queued = SIZE_MAX;
    for (int i = 0; i < 100 && ex->body.len == 0; i++) {
        world_turn(w);
        usleep(1000);
    }
    assert_int_equal(ex->body.len, 0);
    ex->queued = 0;
    while (!ex->finished) {
        ex->handler->writable(ex, ex->user);
        ex->queued = SIZE_MAX; // one piece each time
        world_turn(w);
        usleep(1000);
        ex->queued = 0;
    }
    assert_true(says(ex, "{}"));
    fake_close(ex, WF_OK);
    wait_idle(w);
}

// Its state is wrong, and says so of itself: it is not even good for a stale answer.
static void a_fenced_node_answers_nothing_from_its_state(void **state)
{
    struct world *w = *state;
    world_declare(w);
    w->view->fenced = true;
    w->failing = "FENCED";
    w->failing_code = WF_UNAVAILABLE;
    static const struct {
        const char *method, *body;
    } calls[] = {
        {INCIDENT "GetIncident", "{\"incidentId\":\"INC-1\",\"read\":{\"stale\":true}}"},
        {INCIDENT "GetIncident", "{\"incidentId\":\"INC-1\"}"},
        {"LogService/SearchEvents", "{\"query\":\"mail\"}"},
    };
    for (size_t i = 0; i < sizeof calls / sizeof *calls; i++) {
        int status;
        assert_has(world_text(w, calls[i].method, NULL, calls[i].body, &status), "FENCED");
        assert_int_equal(status, 503);
    }
    static const char *const streams[] = {LOG "WatchEvents", LOG "ExportLog",
                                          "ClusterService/TakeBackup"};
    for (size_t i = 0; i < sizeof streams / sizeof *streams; i++) {
        struct wf_exchange *ex = stream(w, streams[i]);
        if (!says(ex, "FENCED"))
            fail_msg("%s is answered", streams[i]);
        fake_close(ex, WF_OK);
    }
}

// Only the front stands between these calls and the node.
static void a_fenced_node_vouches_for_nobody(void **state)
{
    struct world *w = *state;
    static const char *const methods[] = {
        "ClusterService/TakeSnapshot", "ClusterService/TransferLeadership", "AccessService/WhoAmI"};
    w->view->fenced = true;
    for (size_t i = 0; i < sizeof methods / sizeof *methods; i++) {
        int status;
        assert_has(world_text(w, methods[i], NULL, "{}", &status), "FENCED");
        assert_int_equal(status, 503);
    }
}

static void break_table(struct world *w)
{
    char path[128];
    sqlite3 *db;
    snprintf(path, sizeof path, "%s/state.db", w->dir);
    assert_int_equal(sqlite3_open(path, &db), SQLITE_OK);
    assert_int_equal(sqlite3_exec(db, "ALTER TABLE events RENAME TO gone", NULL, NULL, NULL),
                     SQLITE_OK);
    sqlite3_close(db);
}

static void a_watch_whose_events_cannot_be_read_ends(void **state)
{
    struct world *w = *state;
    world_declare(w);
    struct wf_exchange *first = stream(w, LOG "WatchEvents");
    assert_false(first->finished);
    break_table(w);
    struct wf_exchange *second = stream(w, LOG "WatchEvents");
    assert_true(second->finished);
    assert_false(first->finished);
    fake_close(second, WF_OK);
    fake_close(first, WF_CANCELLED);
}

static void a_watch_ends_with_its_connection_and_says_where_to_go_on(void **state)
{
    struct world *w = *state;
    world_declare(w);
    struct wf_exchange *ex = stream(w, LOG "WatchEvents");
    assert_false(ex->finished);
    ex->handler->drain(ex, ex->user);
    assert_true(ex->finished && says(ex, "DRAINING") && says(ex, "after seq"));
    fake_close(ex, WF_OK);
}

static void one_caller_leaves_watches_for_others(void **state)
{
    enum { HALF = WF_SUBSCRIBERS_MAX / 2 };
    static struct wf_exchange *all[HALF];
    struct world *w = *state;
    world_declare(w);
    for (size_t i = 0; i < HALF; i++) {
        all[i] = stream(w, LOG "WatchEvents");
        assert_false(all[i]->finished);
    }
    struct wf_exchange *more = stream(w, LOG "WatchEvents");
    assert_true(more->finished && says(more, "TOO_MANY_WATCHES"));
    fake_close(more, WF_OK);
    char secret[64], bearer[80];
    assert_has(world_text(w, "AccessService/GrantRole", NULL,
                          "{\"name\":\"vic\",\"role\":\"ROLE_VIEWER\"}", NULL),
               "vic");
    const char *made = world_text(w, "AccessService/CreateToken", NULL,
                                  "{\"name\":\"t\",\"owner\":\"vic\"}", NULL);
    assert_int_equal(sscanf(strstr(made, "\"secret\":\""), "\"secret\":\"%63[^\"]", secret), 1);
    snprintf(bearer, sizeof bearer, "Bearer %s", secret);
    more = fake_new("POST", "/watchfire.v1." LOG "WatchEvents", 20);
    fake_header(more, "content-type", "application/connect+json");
    fake_header(more, "authorization", bearer);
    assert_true(fake_run(w->rpc, more, "\0\0\0\0\2{}", 7));
    world_turn(w);
    assert_false(more->finished);
    fake_close(more, WF_CANCELLED);
    for (size_t i = 0; i < HALF; i++)
        fake_close(all[i], WF_CANCELLED);
}

static void watches_that_catch_up_leave_the_front_time_for_others(void **state)
{
    enum { WATCHES = 40, NOTES = 8 };
    struct wf_exchange *all[WATCHES];
    struct world *w = *state;
    char note[WF_BODY_MAX];
    size_t done = 0;
    world_declare(w);
    for (int i = 1; i <= NOTES; i++) {
        snprintf(note, sizeof note, "{\"incidentId\":\"INC-1\",\"text\":\"%08000d%s\"}", i,
                 i == NOTES ? " the last" : "");
        assert_has(world_text(w, INCIDENT "AddNote", NULL, note, NULL), "\"seq\"");
    }
    for (size_t i = 0; i < WATCHES; i++) {
        all[i] = begin_stream(w, LOG "WatchEvents");
        all[i]->write_max = 1;
        world_turn(w);
    }
    for (size_t i = 0; i < WATCHES; i++) { // one packet opens all windows
        all[i]->write_max = all[i]->queued = 0;
        all[i]->handler->writable(all[i], all[i]->user);
        done += says(all[i], "the last");
    }
    assert_true(done < WATCHES / 2);
    fake_close(all[WATCHES - 1], WF_CANCELLED); // while it waits
    for (size_t i = 0; i < WATCHES * NOTES; i++)
        world_step(w);
    for (size_t i = 0; i < WATCHES - 1; i++) {
        assert_true(says(all[i], "the last"));
        fake_close(all[i], WF_CANCELLED);
    }
}

// A stream that shows a token.
static struct wf_exchange *stream_with(struct world *w, const char *method, const char *secret)
{
    char path[128], bearer[80];
    snprintf(path, sizeof path, "/watchfire.v1.%s", method);
    snprintf(bearer, sizeof bearer, "Bearer %s", secret);
    struct wf_exchange *ex = fake_new("POST", path, 20);
    fake_header(ex, "content-type", "application/connect+json");
    fake_header(ex, "authorization", bearer);
    assert_true(fake_run(w->rpc, ex, "\0\0\0\0\2{}", 7));
    world_turn(w);
    return ex;
}

static void a_watch_ends_when_its_access_is_taken_away(void **state)
{
    struct world *w = *state;
    char secret[64], other[64], id[32], body[64];
    world_declare(w);
    world_token(w, "ROLE_VIEWER", other, id);
    world_token(w, "ROLE_VIEWER", secret, id);
    struct wf_exchange *stays = stream_with(w, LOG "WatchEvents", other),
                       *ends = stream_with(w, LOG "WatchEvents", secret);
    wf_api_review(w->api, false);
    assert_false(stays->finished || ends->finished);
    snprintf(body, sizeof body, "{\"id\":\"%s\"}", id);
    world_text(w, ACCESS "RevokeToken", NULL, body, NULL);
    wf_api_review(w->api, false);
    assert_true(ends->finished && says(ends, "TOKEN_REVOKED") && says(ends, "unauthenticated"));
    assert_false(stays->finished);
    fake_close(ends, WF_OK);
    fake_close(stays, WF_CANCELLED);
}

// A node that is behind lets somebody in by what it knows, and knows better when it may answer.
static void a_read_is_answered_to_who_may_still_have_it(void **state)
{
    struct world *w = *state;
    char secret[64], id[32], bearer[80], body[64];
    world_declare(w);
    world_token(w, "ROLE_VIEWER", secret, id);
    snprintf(bearer, sizeof bearer, "Bearer %s", secret);
    snprintf(body, sizeof body, "{\"id\":\"%s\"}", id);
    struct wf_exchange *ex = fake_new("POST", "/watchfire.v1.IncidentService/GetIncident", 11);
    fake_header(ex, "content-type", "application/json");
    fake_header(ex, "authorization", bearer);
    static const char question[] = "{\"incidentId\":\"INC-1\"}";
    assert_true(fake_run(w->rpc, ex, question, sizeof question - 1));
    assert_false(ex->finished);
    world_text(w, ACCESS "RevokeToken", NULL, body, NULL);
    assert_true(ex->finished);
    assert_int_equal(ex->status, 401);
    assert_has(fake_text(ex), "unauthenticated");
    fake_close(ex, WF_OK);
}

// The same question at the same index, but the state was replaced in between.
static void an_answer_is_not_remembered_beyond_its_state(void **state)
{
    struct world *w = *state;
    struct wf_state_image *image;
    char path[128];
    uint64_t size;
    uint8_t hash[WF_HASH_SIZE];
    static const char question[] = "{\"incidentId\":\"INC-1\",\"read\":{\"stale\":true}}";
    snprintf(path, sizeof path, "%s/image", w->dir);
    world_declare(w);
    assert_int_equal(wf_state_image_begin(w->state, &image, NULL), WF_OK);
    assert_int_equal(wf_state_image_write(image, path, &size, hash, NULL), WF_OK);
    wf_state_image_end(image);
    world_text(w, INCIDENT "AddNote", NULL, "{\"incidentId\":\"INC-1\",\"text\":\"wrong\"}", NULL);
    assert_has(world_text(w, INCIDENT "GetBrief", NULL, question, NULL), "wrong");
    uint64_t index = w->hub.board.applied;
    assert_int_equal(wf_state_install(w->state, path, NULL), WF_OK);
    world_text(w, INCIDENT "AddNote", NULL, "{\"incidentId\":\"INC-1\",\"text\":\"right\"}", NULL);
    assert_int_equal(w->hub.board.applied, index);
    assert_has(world_text(w, INCIDENT "GetBrief", NULL, question, NULL), "right");
}

static void the_leader_is_named_when_there_is_another(void **state)
{
    struct world *w = *state;
    w->failing = "NOT_LEADER";
    w->failing_code = WF_FAILED_PRECONDITION;
    const char *t =
        world_text(w, "ClusterService/TransferLeadership", NULL, "{\"to\":\"syd-1\"}", NULL);
    assert_has(t, "failed_precondition");
    assert_has(t, "watchfire.v1.ErrorDetail");
}

// The old leader gives up before it hears of the new one.
static void a_transfer_is_answered_when_the_new_leader_is_known(void **state)
{
    struct world *w = *state;
    *w->view->leader = 0;
    const char *t =
        world_text(w, "ClusterService/TransferLeadership", NULL, "{\"to\":\"iad-1\"}", NULL);
    assert_has(t, "\"leader\":\"iad-1\"");
}

static void a_member_needs_an_address_to_dial(void **state)
{
    static const char *const bad[] = {
        "nonsense", ":7411", "host:", "host:0", "host:70000", "::1:7411"};
    struct world *w = *state;
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        char body[128];
        int status;
        snprintf(body, sizeof body, "{\"name\":\"gru-1\",\"region\":\"gru\",\"address\":\"%s\"}",
                 bad[i]);
        assert_has(world_text(w, "ClusterService/AddMember", NULL, body, &status), "BAD_ADDRESS");
        assert_int_equal(status, 400);
    }
}

// A name that is cut may be another member's: 63 bytes of these 64 are.
static void a_name_that_is_none_is_refused_and_not_cut(void **state)
{
    static const char *const calls[][2] = {
        {"ClusterService/AddMember", "{\"name\":\"%s\",\"region\":\"gru\",\"address\":\"gru:1\"}"},
        {"ClusterService/AddMember",
         "{\"name\":\"gru-1\",\"region\":\"%s\",\"address\":\"gru:1\"}"},
        {"ClusterService/AssignMember", "{\"name\":\"%s\",\"role\":\"MEMBER_ROLE_VOTER\"}"},
        {"ClusterService/RemoveMember", "{\"name\":\"%s\"}"},
        {"ClusterService/TransferLeadership", "{\"to\":\"%s\"}"}};
    static const char *const bad[] = {
        "a\\\"b", "a b",  "A",
        "..",     "a\\n", "1234567890123456789012345678901234567890123456789012345678901234"};
    struct world *w = *state;
    for (size_t i = 0; i < sizeof calls / sizeof *calls; i++)
        for (size_t j = 0; j < sizeof bad / sizeof *bad; j++) {
            char body[200];
            int status, cut = (int)(strchr(calls[i][1], '%') - calls[i][1]);
            snprintf(body, sizeof body, "%.*s%s%s", cut, calls[i][1], bad[j],
                     calls[i][1] + cut + 2);
            assert_has(world_text(w, calls[i][0], NULL, body, &status), "\"invalid_argument\"");
            assert_int_equal(status, 400);
        }
}

// Three voters in touch, seen by the first.
static struct wf_node_status three_voters(void)
{
    static const char *const names[] = {"fra-1", "iad-1", "syd-1"};
    struct wf_node_status s = {.n = 3, .serving = true, .leader_id = 1};
    for (unsigned i = 0; i < 3; i++) {
        struct wf_member_status *m = &s.members[i];
        m->member = (struct wf_member){.id = i + 1, .role = WF_VOTER};
        snprintf(m->member.name, sizeof m->member.name, "%s", names[i]);
        snprintf(m->member.region, sizeof m->member.region, "%.3s", names[i]);
        m->connected = true;
    }
    s.self = s.members[0].member;
    return s;
}

static void the_status_says_whose_backups_fail(void **state)
{
    struct world *w = *state;
    struct wf_node_status s = three_voters();
    w->status = &s;
    assert_has(world_text(w, "ClusterService/GetClusterStatus", NULL, "{}", NULL),
               "fra-1 has no backups");
    s.members[1].backup_age_s = WF_BACKUP_LATE_MS;
    assert_has(world_text(w, "ClusterService/GetClusterStatus", NULL, "{}", NULL),
               "backups are failing on iad-1");
    w->status = NULL;
}

static void the_status_says_who_was_misled(void **state)
{
    static const char method[] = "ClusterService/GetClusterStatus";
    struct world *w = *state;
    struct wf_node_status s = three_voters();
    w->status = &s;
    s.members[1].accuses = true;
    assert_has(world_text(w, method, NULL, "{}", NULL), "iad-1 reports this node as quarantined");
    assert_has(world_text(w, method, NULL, "{}", NULL), "\"quorum\":true");
    s.members[1].misled = s.members[2].misled = s.members[2].proven = true;
    const char *t = world_text(w, method, NULL, "{}", NULL);
    assert_has(t, "iad-1 may have accepted data from a removed or revoked peer");
    assert_has(t, "syd-1 was misled");
    assert_null(strstr(t, "\"quorum\":true"));
    w->status = NULL;
}

static void the_status_says_whose_pagers_key_differs(void **state)
{
    static const char method[] = "ClusterService/GetClusterStatus";
    struct world *w = *state;
    struct wf_node_status s = three_voters();
    w->status = &s;
    s.members[0].pager_key = s.members[1].pager_key = 7;
    *s.members[0].version = *s.members[1].version = '1'; // the third has not told yet
    assert_null(strstr(world_text(w, method, NULL, "{}", NULL), "pager"));
    *s.members[2].version = '1';
    assert_has(world_text(w, method, NULL, "{}", NULL), "syd-1 has no encryption key");
    s.members[1].pager_key = s.members[2].pager_key = 8;
    assert_has(world_text(w, method, NULL, "{}", NULL), "fra-1 has another encryption key");
    w->status = NULL;
}

static void the_status_says_whose_disk_is_short_of_room(void **state)
{
    struct world *w = *state;
    struct wf_node_status s = three_voters();
    w->status = &s;
    const char *t = world_text(w, "ClusterService/GetClusterStatus", NULL, "{}", NULL);
    assert_null(strstr(t, "diskLow"));
    assert_null(strstr(t, "disk"));
    s.members[1].disk_low = true;
    t = world_text(w, "ClusterService/GetClusterStatus", NULL, "{}", NULL);
    assert_has(t, "\"diskLow\":true");
    assert_has(t, "a member is low on disk space");
    s.members[2].disk_low = s.disk_low = true;
    t = world_text(w, "ClusterService/GetClusterStatus", NULL, "{}", NULL);
    assert_has(t, "writes are refused: too few voters have free disk space");
    assert_null(strstr(t, "a member is low on disk space"));
    assert_null(strstr(t, "advertise"));
    strcpy(s.self.address, "elsewhere:7411");
    assert_has(world_text(w, "ClusterService/GetClusterStatus", NULL, "{}", NULL), "advertise");
    w->status = NULL;
}

static void a_full_node_says_so_at_once(void **state)
{
    struct world *w = *state;
    int status;
    world_declare(w);
    world_fill(w, true);
    const char *t = world_text(w, INCIDENT "AddNote", NULL,
                               "{\"incidentId\":\"INC-1\",\"text\":\"x\"}", &status);
    assert_int_equal(status, 429);
    assert_has(t, "resource_exhausted");
    world_text(w, INCIDENT "GetIncident", NULL, "{\"incidentId\":\"INC-1\"}", &status);
    assert_int_equal(status, 429);
    world_fill(w, false);
}

static void who_am_i(void **state)
{
    struct world *w = *state;
    const char *t = world_text(w, ACCESS "WhoAmI", NULL, "{}", NULL);
    assert_has(t, "\"ricardo\"");
    assert_has(t, "\"ROLE_ADMIN\"");
    assert_has(t, "\"CREDENTIAL_KIND_CERTIFICATE\"");
}

// A first page in one call; what all see is shared, who asks is added.
static void the_overview_has_what_is_open_and_who_asks(void **state)
{
    struct world *w = *state;
    world_declare(w);
    const char *t = world_text(w, INCIDENT "GetOverview", NULL, "{}", NULL);
    assert_has(t, "\"open\":[{\"incident\":{\"id\":\"INC-1\"");
    assert_has(t, "\"caller\":{\"name\":\"ricardo\",\"kind\":\"ACTOR_KIND_USER\","
                  "\"role\":\"ROLE_ADMIN\"}");
    assert_has(t, "\"commandRole\":\"ROLE_RESPONDER\"");
    char seq[48];
    snprintf(seq, sizeof seq, "\"read\":{\"seq\":\"%llu\"",
             (unsigned long long)wf_state_last_seq(w->state));
    assert_has(t, seq);
}

// Somebody who has seen an event sees it everywhere, without asking the leader where it is there.
static void a_read_has_the_event_that_it_wants(void **state)
{
    struct world *w = *state;
    char json[120];
    int status;
    world_declare(w);
    unsigned reads = w->reads;
    unsigned long long last = wf_state_last_seq(w->state);
    snprintf(json, sizeof json,
             "{\"incidentId\":\"INC-1\",\"read\":{\"stale\":true,\"minSeq\":%llu}}", last);
    assert_has(world_text(w, INCIDENT "GetIncident", NULL, json, &status), "\"stale\":true");
    assert_int_equal(w->reads, reads);
    snprintf(json, sizeof json,
             "{\"incidentId\":\"INC-1\",\"read\":{\"stale\":true,\"minSeq\":%llu}}", last + 1);
    assert_has(world_text(w, INCIDENT "GetIncident", NULL, json, &status), "OTHER_RECORD");
    assert_int_equal(w->reads, reads + 1);
}

// The answer was lost, and the member is gone by then.
static void who_asks_again_for_a_change_of_members_gets_the_first_answer(void **state)
{
    static const char again[] = "{\"requestId\":\"r1\",\"name\":\"syd-1\"}";
    struct world *w = *state;
    int status;
    w->view->leading = true;
    world_text(w, "ClusterService/RemoveMember", NULL, again, &status);
    assert_int_equal(status, 200);
    w->member_code = WF_NOT_FOUND;
    world_text(w, "ClusterService/RemoveMember", NULL, again, &status);
    assert_int_equal(status, 200);
    world_text(w, "ClusterService/RemoveMember", NULL, "{\"name\":\"syd-1\"}", &status);
    assert_int_equal(status, 404);
    w->member_code = 0;
    w->view->leading = false;
}

// A request with fields of a newer client is not carried out without them.
static void an_unknown_field_is_refused(void **state)
{
    struct world *w = *state;
    int status;
    const char *t =
        world_text(w, INCIDENT "AddNote", NULL,
                   "{\"incidentId\":\"INC-1\",\"text\":\"x\",\"mood\":\"bad\"}", &status);
    assert_int_equal(status, 400);
    assert_has(t, "\"violations\":[{\"field\":\"mood\",\"reason\":\"UNKNOWN_FIELD\"");
}

static void drafts_are_checked_without_a_node(void **state)
{
    struct world *w = *state;
    world_fill(w, true);
    const char *t = world_text(
        w, "StatusService/CheckStatusDraft", NULL,
        "{\"body\":\"We expect to be back in 20 minutes. This was caused by Amazon.\"}", NULL);
    assert_has(t, "DRAFT_FINDING_KIND_ETA");
    assert_has(t, "20 minutes");
    static char flood[WF_BODY_MAX + 20];
    snprintf(flood, sizeof flood, "{\"body\":\"%*s\"}", WF_BODY_MAX, "a");
    for (int i = 0; i < 1000 && !strstr(t, "QUEUE_FULL"); i++)
        t = world_text(w, "StatusService/CheckStatusDraft", NULL, flood, NULL);
    assert_has(t, "for one caller");
    world_fill(w, false);
}

static void the_chain_is_checked_on_the_pool(void **state)
{
    struct world *w = *state;
    world_declare(w);
    struct wf_exchange *ex = world_call(w, LOG "VerifyLog", NULL, "{}");
    while (!ex->finished)
        uv_run(w->loop, UV_RUN_ONCE);
    assert_has(fake_text(ex), "\"valid\":true");
    fake_close(ex, WF_OK);
}

static int set_up(void **state)
{
    *state = world_new();
    return 0;
}

static int tear_down(void **state)
{
    world_free(*state);
    return 0;
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_write_becomes_a_command_and_its_result_the_answer),
        TEST(a_retry_gets_the_first_answer_and_a_reused_id_none),
        TEST(reads_of_one_turn_share_one_fence),
        TEST(a_stale_read_asks_nobody_and_tells_its_age),
        TEST(a_fenced_node_answers_nothing_from_its_state),
        TEST(a_fenced_node_vouches_for_nobody),
        TEST(an_answer_is_not_remembered_beyond_its_state),
        TEST(a_watch_whose_events_cannot_be_read_ends),
        TEST(a_watch_ends_with_its_connection_and_says_where_to_go_on),
        TEST(watches_that_catch_up_leave_the_front_time_for_others),
        TEST(one_caller_leaves_watches_for_others),
        TEST(a_watch_ends_when_its_access_is_taken_away),
        TEST(a_read_is_answered_to_who_may_still_have_it),
        TEST(the_leader_is_named_when_there_is_another),
        TEST(a_transfer_is_answered_when_the_new_leader_is_known),
        TEST(a_member_needs_an_address_to_dial),
        TEST(a_name_that_is_none_is_refused_and_not_cut),
        TEST(the_status_says_whose_backups_fail),
        TEST(the_status_says_who_was_misled),
        TEST(the_status_says_whose_pagers_key_differs),
        TEST(the_status_says_whose_disk_is_short_of_room),
        TEST(a_full_node_says_so_at_once),
        TEST(who_am_i),
        TEST(the_overview_has_what_is_open_and_who_asks),
        TEST(a_read_has_the_event_that_it_wants),
        TEST(who_asks_again_for_a_change_of_members_gets_the_first_answer),
        TEST(an_unknown_field_is_refused),
        TEST(drafts_are_checked_without_a_node),
        TEST(the_chain_is_checked_on_the_pool),
        TEST(one_backup_at_a_time),
        TEST(no_backup_without_room_for_it),
        TEST(a_backup_waits_for_a_slow_reader),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
