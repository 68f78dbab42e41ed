// SPDX-License-Identifier: Apache-2.0
// Programs that were built with another version of the library, and those with an event loop of
// their own.
#include "check.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/version.h"
#include "client/internal.h"
#include "client/program.h"
#include "fake_node.h"
#include "watchfire/v1/incident.pb-c.h"

static struct testcert_dir certs;
static const char add_note[] = "/watchfire.v1.IncidentService/AddNote";

static void answer(void *ctx, struct wf_call *call)
{
    Wf__AddNoteResponse note = WF__ADD_NOTE_RESPONSE__INIT;
    (void)ctx;
    note.seq = 12;
    wf_call_reply(call, &note.base);
}

static struct wf_client *client_of(struct fake_node *node)
{
    struct wf_client *c;
    const char *endpoint = fake_node_address(node);
    struct wf_client_options o = {.size = sizeof o, .endpoints = &endpoint, .n_endpoints = 1};
    o.ca_file = testcert_file(&certs, "ca", ".pem");
    assert_int_equal(wf_client_new(&c, NULL, &o, NULL), WF_CLIENT_OK);
    return c;
}

static void structs_grow(void **state)
{
    (void)state;
    struct {
        struct wf_client_call_options known;
        int wish;
    } newer = {.known = {.size = sizeof newer, .timeout_ms = 7}};
    struct wf_client_call_options ours;
    struct wf_err err;
    assert_int_equal(wf_program_struct(&ours, sizeof ours, &newer, &err), WF_OK);
    assert_int_equal(ours.timeout_ms, 7);
    newer.wish = 1;
    assert_int_equal(wf_program_struct(&ours, sizeof ours, &newer, &err), WF_INVALID_ARGUMENT);
    assert_int_equal(ours.timeout_ms, 0);

    struct wf_client_call_options older = {.timeout_ms = 7, .endpoint = "not there yet"};
    older.size = offsetof(struct wf_client_call_options, endpoint);
    assert_int_equal(wf_program_struct(&ours, sizeof ours, &older, &err), WF_OK);
    assert_int_equal(ours.timeout_ms, 7);
    assert_null(ours.endpoint);
    older.size = 0;
    assert_int_equal(wf_program_struct(&ours, sizeof ours, &older, &err), WF_INVALID_ARGUMENT);
}

static void errors_grow(void **state)
{
    (void)state;
    struct {
        struct wf_client_error known;
        int more;
    } newer = {.known = {.size = sizeof newer}, .more = 1};
    struct wf_client_error failure = WF_CLIENT_ERROR_INIT;
    Wf__ErrorDetail empty = WF__ERROR_DETAIL__INIT, *detail = malloc(sizeof *detail);
    *detail = empty;
    failure.code = WF_CLIENT_ABORTED;
    failure.detail = detail;
    wf_program_error(&newer.known, &failure);
    assert_int_equal(newer.known.size, sizeof newer);
    assert_int_equal(newer.known.code, WF_CLIENT_ABORTED);
    assert_int_equal(newer.more, 0); // which this library does not know
    assert_ptr_equal(newer.known.detail, detail);
    assert_null(failure.detail);
    wf_client_error_clear(&newer.known);
    assert_null(newer.known.detail);
}

// Each is told what is wrong where it looks for errors.
static void who_forgets_a_size_is_told(void **state)
{
    (void)state;
    struct fake_node *node = fake_node_start(&certs, answer, NULL);
    struct wf_client *c = client_of(node), *none;
    struct wf_client_error err = WF_CLIENT_ERROR_INIT;
    Wf__AddNoteRequest request = WF__ADD_NOTE_REQUEST__INIT;
    struct wf_client_call_options o = {.once = true};
    assert_int_equal(wf_client_call(c, add_note, &request.base, NULL, &o, &err),
                     WF_CLIENT_INVALID_ARGUMENT);
    assert_non_null(strstr(err.message, ".size = sizeof"));
    struct wf_client_options all = {.timeout_ms = 1};
    assert_int_equal(wf_client_new(&none, NULL, &all, &err), WF_CLIENT_INVALID_ARGUMENT);
    assert_non_null(strstr(err.message, ".size = sizeof"));
    wf_client_free(c);
    fake_node_stop(node);
}

static void on_closed(void *ctx, const struct wf_client_error *err)
{
    ++*(int *)ctx;
    assert_int_equal(err->code, WF_CLIENT_INVALID_ARGUMENT);
    assert_non_null(strstr(err->message, ".size = sizeof"));
}

static void so_are_streams_and_watches(void **state)
{
    (void)state;
    struct fake_node *node = fake_node_start(&certs, answer, NULL);
    struct wf_client *c = client_of(node);
    Wf__WatchEventsRequest request = WF__WATCH_EVENTS_REQUEST__INIT;
    int closed = 0;
    struct wf_client_stream_events events = {.closed = on_closed};
    struct wf_client_watch_events watch_events = {.closed = on_closed};
    struct wf_client_watch_options o = {.incident_id = "INC-1"};
    assert_non_null(wf_client_stream_open(c, "/watchfire.v1.LogService/WatchEvents", &request.base,
                                          NULL, &events, &closed));
    assert_non_null(wf_client_watch_open(c, NULL, &watch_events, &closed));
    watch_events.size = sizeof watch_events;
    assert_non_null(wf_client_watch_open(c, &o, &watch_events, &closed));
    wf_client_run(c);
    assert_int_equal(closed, 3);
    wf_client_free(c);
    fake_node_stop(node);
}

static void a_method_newer_than_the_program_is_refused(void **state)
{
    (void)state;
    static const ProtobufCMessageDescriptor *const known[] = {&wf__add_note_request__descriptor,
                                                              NULL};
    const char *endpoint = "127.0.0.1:1";
    struct wf_client_options o = {.size = sizeof o, .endpoints = &endpoint, .n_endpoints = 1};
    o.ca_file = testcert_file(&certs, "ca", ".pem");
    struct wf_client *c;
    struct wf_client_error err = WF_CLIENT_ERROR_INIT;
    Wf__AddNoteRequest request = WF__ADD_NOTE_REQUEST__INIT;
    assert_int_equal(wf_client_new_with(&c, NULL, &o, known, &err), WF_CLIENT_OK);
    assert_int_equal(wf_client_call(c, add_note, &request.base, NULL, NULL, &err),
                     WF_CLIENT_UNIMPLEMENTED);
    assert_non_null(strstr(err.message, "AddNoteResponse"));
    wf_client_free(c);
}

static void a_programs_schema_follows_its_own_descriptors(void **state)
{
    (void)state;
    ProtobufCMessageDescriptor layer = *wf_program_type(wf_client_messages, "watchfire.v1.Layer");
    const ProtobufCMessageDescriptor *const known[] = {&layer, NULL};
    const struct wf_schema_source source = wf_schema_embedded();
    struct wf_schema *own;
    struct wf_err err;
    assert_int_equal(wf_schema_new(&source, &own, &err), WF_OK);
    assert_int_equal(wf_program_schema(own, known), WF_SCHEMA_VERSION);
    // The fields before time_zone, which is from schema 4.
    const ProtobufCIntRange numbers[] = {{1, 0}, {0, 8}};
    layer.n_fields = 8;
    layer.n_field_ranges = 1;
    layer.field_ranges = numbers;
    assert_int_equal(wf_program_schema(own, known), WF_SCHEMA_3);
    wf_schema_free(own);
}

static void on_done(void *ctx, ProtobufCMessage *response, const struct wf_client_error *err)
{
    assert_int_equal(err->code, WF_CLIENT_OK);
    *(uint64_t *)ctx = ((Wf__AddNoteResponse *)response)->seq;
    protobuf_c_message_free_unpacked(response, NULL);
}

static void another_event_loop_runs_a_client(void **state)
{
    (void)state;
    struct fake_node *node = fake_node_start(&certs, answer, NULL);
    struct wf_client *c = client_of(node);
    assert_int_equal(wf_client_wait_ms(c), -1); // nothing to do
    for (int i = 0; i < 3; i++) {
        Wf__AddNoteRequest request = WF__ADD_NOTE_REQUEST__INIT;
        uint64_t seq = 0;
        assert_non_null(wf_client_start(c, add_note, &request.base, NULL, on_done, &seq));
        assert_int_equal(wf_client_wait_ms(c), 0);
        while (seq == 0) {
            struct pollfd fd = {.fd = wf_client_fd(c), .events = POLLIN};
            assert_true(poll(&fd, 1, wf_client_wait_ms(c)) >= 0);
            wf_client_dispatch(c);
        }
        assert_int_equal(seq, 12);
    }
    // An idle connection keeps nobody awake.
    for (int i = 0; i < 10 && wf_client_wait_ms(c) == 0; i++)
        wf_client_dispatch(c);
    assert_int_not_equal(wf_client_wait_ms(c), 0);
    wf_client_free(c);
    fake_node_stop(node);
}

static int set_up(void **state)
{
    (void)state;
    certs = fake_node_certs();
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    testcert_remove(&certs);
    return 0;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_programs_schema_follows_its_own_descriptors),
        cmocka_unit_test(structs_grow),
        cmocka_unit_test(errors_grow),
        cmocka_unit_test(who_forgets_a_size_is_told),
        cmocka_unit_test(so_are_streams_and_watches),
        cmocka_unit_test(a_method_newer_than_the_program_is_refused),
        cmocka_unit_test(another_event_loop_runs_a_client),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down);
}
