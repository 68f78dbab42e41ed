// SPDX-License-Identifier: Apache-2.0
// What becomes of a program's requests and mistakes, against a listener on loopback.
#include "check.h"

#include <stdio.h>
#include <string.h>

#include "client/watchfire.h"
#include "fake_node.h"
#include "watchfire/v1/alert.pb-c.h"

#define TRIGGER "/watchfire.v1.AlertService/TriggerAlert"
#define LIST    "/watchfire.v1.AlertService/ListAlerts"
#define WATCH   "/watchfire.v1.LogService/WatchEvents"

#define assert_invalid(code) assert_int_equal(code, WF_CLIENT_INVALID_ARGUMENT)

static struct testcert_dir certs;
static struct fake_node *node;
static struct wf_client *client;
static struct wf_client_error err;

// The alert repeats the signal. Its ID is the request ID, and its service the credential.
static void echo_alert(struct wf_call *call, const Wf__TriggerAlertRequest *request)
{
    Wf__TriggerAlertResponse response = WF__TRIGGER_ALERT_RESPONSE__INIT;
    Wf__Alert alert = WF__ALERT__INIT;
    const char *credential = wf_call_metadata(call, "authorization");

    alert.id = request->request_id;
    alert.signal = request->signal;
    alert.service = credential ? credential : "";
    response.alert = &alert;
    wf_call_reply(call, &response.base);
}

// Each page's token is one letter shorter. The token "!" fails.
static void list(struct wf_call *call, const Wf__ListAlertsRequest *request)
{
    Wf__ListAlertsResponse response = WF__LIST_ALERTS_RESPONSE__INIT;

    response.next_page_token = request->page_token + 1;
    if (*request->page_token == '!')
        wf_call_fail(call, &(struct wf_err){.code = WF_NOT_FOUND, .msg = "gone"}, NULL);
    else
        wf_call_reply(call, &response.base);
}

static void send_one_event(struct wf_call *call)
{
    Wf__WatchEventsResponse response = WF__WATCH_EVENTS_RESPONSE__INIT;
    Wf__Event event = WF__EVENT__INIT;

    event.seq = 1;
    response.event = &event;
    wf_call_send(call, &response.base);
    wf_call_fail(call, &(struct wf_err){.code = WF_NOT_FOUND, .msg = "gone"}, NULL);
}

static void on_call(void *ctx, struct wf_call *call)
{
    const char *path = wf_call_method(call)->path;

    (void)ctx;
    if (strcmp(path, TRIGGER) == 0)
        echo_alert(call, (const void *)wf_call_request(call));
    else if (strcmp(path, LIST) == 0)
        list(call, (const void *)wf_call_request(call));
    else
        send_one_event(call);
}

// The result is valid until the next call. NULL only frees it.
static const Wf__Alert *trigger(const Wf__TriggerAlertRequest *request)
{
    static ProtobufCMessage *response;

    protobuf_c_message_free_unpacked(response, NULL);
    response = NULL;
    if (!request)
        return NULL;
    assert_int_equal(wf_client_call(client, TRIGGER, &request->base, &response, NULL, &err), 0);
    return ((Wf__TriggerAlertResponse *)response)->alert;
}

static void null_strings_are_empty_and_cut_text_is_repaired(void **state)
{
    Wf__TriggerAlertRequest request = WF__TRIGGER_ALERT_REQUEST__INIT;
    Wf__Signal signal = WF__SIGNAL__INIT;
    Wf__Label label = WF__LABEL__INIT;
    char id[WF_CLIENT_REQUEST_ID_SIZE];

    (void)state;
    request.request_id = request.service = signal.key = NULL;
    request.signal = &signal;
    signal.summary = "5 € or 5 \xe2\x82";
    signal.labels = (Wf__Label *[]){&label};
    signal.n_labels = 1;
    label.more_values = (const char *[]){NULL, "Z\xc3"};
    label.n_more_values = 2;
    const Wf__Alert *alert = trigger(&request);
    assert_string_equal(alert->signal->summary, "5 € or 5 ");
    assert_string_equal(alert->signal->labels[0]->more_values[0], "");
    assert_string_equal(alert->signal->labels[0]->more_values[1], "Z");
    assert_int_equal(strlen(alert->id), 32);
    assert_string_equal(wf_client_request_id(client, id), alert->id);
}

static void an_incomplete_request_is_refused(void **state)
{
    Wf__TriggerAlertRequest request = WF__TRIGGER_ALERT_REQUEST__INIT;
    Wf__WatchEventsRequest watch = WF__WATCH_EVENTS_REQUEST__INIT;
    Wf__Signal signal = {0};

    (void)state;
    assert_invalid(wf_client_call(NULL, TRIGGER, &request.base, NULL, NULL, &err));
    assert_invalid(wf_client_call(client, NULL, &request.base, NULL, NULL, &err));
    assert_invalid(wf_client_call(client, TRIGGER, NULL, NULL, NULL, &err));
    request.signal = &signal;
    assert_invalid(wf_client_call(client, TRIGGER, &request.base, NULL, NULL, &err));
    assert_non_null(strstr(err.message, "signal is not initialised"));
    wf__signal__init(&signal);
    signal.n_labels = 1;
    assert_invalid(wf_client_call(client, TRIGGER, &request.base, NULL, NULL, &err));
    assert_non_null(strstr(err.message, "labels is NULL"));
    signal.labels = (Wf__Label *[]){NULL};
    assert_invalid(wf_client_call(client, TRIGGER, &request.base, NULL, NULL, &err));
    watch.after_hash.len = 32;
    assert_invalid(wf_client_call(client, WATCH, &watch.base, NULL, NULL, &err));
    assert_non_null(strstr(err.message, "after_hash"));
}

static void missing_handles_are_refused_or_ignored(void **state)
{
    const struct wf_client_options unset = {.size = sizeof unset,
                                            .endpoints = (const char *[]){NULL},
                                            .n_endpoints = 1,
                                            .ca_file = testcert_file(&certs, "ca", ".pem")};
    struct wf_client *other;
    struct wf_client_reader *reader;
    ProtobufCMessage *message;

    (void)state;
    assert_invalid(wf_client_new(NULL, NULL, &unset, &err));
    assert_invalid(wf_client_new(&other, NULL, &unset, &err));
    assert_invalid(wf_client_set_token(NULL, "a", &err));
    assert_invalid(wf_client_read_open(NULL, client, WATCH, NULL, NULL, &err));
    assert_invalid(wf_client_read_open(&reader, NULL, WATCH, NULL, NULL, &err));
    assert_invalid(wf_client_read(NULL, &message, 0, &err));
    assert_invalid(wf_client_read(NULL, NULL, 0, &err));
    assert_false(wf_client_next_page(client, LIST, NULL, NULL, NULL, &err));
    assert_invalid(err.code);
    assert_null(wf_client_start(NULL, TRIGGER, NULL, NULL, NULL, NULL));
    assert_null(wf_client_stream_open(NULL, WATCH, NULL, NULL, NULL, NULL));
    assert_null(wf_client_watch_open(NULL, NULL, NULL, NULL));
    assert_string_equal(wf_client_request_id(NULL, NULL), "");
    assert_int_equal(wf_client_watch_seq(NULL), 0);
    assert_int_equal(wf_client_fd(NULL), -1);
    assert_int_equal(wf_client_wait_ms(NULL), -1);
    wf_client_request_cancel(NULL);
    wf_client_stream_pause(NULL);
    wf_client_stream_resume(NULL);
    wf_client_stream_cancel(NULL);
    wf_client_read_close(NULL);
    wf_client_watch_cancel(NULL);
    wf_client_run(NULL);
    wf_client_dispatch(NULL);
    wf_client_stop(NULL);
}

static void count_own_id(void *ctx, ProtobufCMessage *response, const struct wf_client_error *error)
{
    char id[WF_CLIENT_REQUEST_ID_SIZE];

    assert_int_equal(error->code, WF_CLIENT_OK);
    assert_string_equal(wf_client_request_id(client, id),
                        ((Wf__TriggerAlertResponse *)response)->alert->id);
    protobuf_c_message_free_unpacked(response, NULL);
    ++*(int *)ctx;
}

static void calls_with_and_without_callbacks_keep_their_ids(void **state)
{
    const Wf__TriggerAlertRequest request = WF__TRIGGER_ALERT_REQUEST__INIT;
    const Wf__WatchEventsRequest watch = WF__WATCH_EVENTS_REQUEST__INIT;
    char id[WF_CLIENT_REQUEST_ID_SIZE];
    int done = 0;

    (void)state;
    assert_non_null(wf_client_watch_open(client, NULL, NULL, NULL));
    assert_non_null(wf_client_stream_open(client, WATCH, &watch.base, NULL, NULL, NULL));
    assert_non_null(wf_client_start_typed(client, TRIGGER, &request.base, NULL, NULL, NULL, NULL));
    for (int i = 0; i < 3; i++)
        wf_client_start(client, TRIGGER, &request.base, NULL, count_own_id, &done);
    while (done < 3) {
        const Wf__Alert *alert = trigger(&request);
        assert_string_equal(wf_client_request_id(client, id), alert->id);
    }
}

static int count_pages(const char *first_token)
{
    Wf__ListAlertsRequest request = WF__LIST_ALERTS_REQUEST__INIT;
    ProtobufCMessage *page = NULL;
    int pages = 0;

    request.page_token = first_token;
    while (wf_client_next_page(client, LIST, &request.base, &page, NULL, &err))
        pages++;
    assert_null(page);
    return pages;
}

static void a_list_ends_with_its_last_page_or_an_error(void **state)
{
    (void)state;
    assert_int_equal(count_pages("ab!"), 2);
    assert_int_equal(err.code, WF_CLIENT_NOT_FOUND);
    assert_int_equal(count_pages("abc"), 3);
    assert_int_equal(err.code, WF_CLIENT_OK);
}

static void only_a_valid_token_replaces_the_token(void **state)
{
    const Wf__TriggerAlertRequest request = WF__TRIGGER_ALERT_REQUEST__INIT;

    (void)state;
    assert_int_equal(wf_client_set_token(client, "first", &err), WF_CLIENT_OK);
    assert_invalid(wf_client_set_token(client, "second\n", &err));
    assert_string_equal(trigger(&request)->service, "Bearer first");
    assert_int_equal(wf_client_set_token(client, NULL, &err), WF_CLIENT_OK);
    assert_string_equal(trigger(&request)->service, "");
}

static int set_up(void **state)
{
    (void)state;
    certs = fake_node_certs();
    node = fake_node_start(&certs, on_call, NULL);
    const struct wf_client_options options = {.size = sizeof options,
                                              .endpoints =
                                                  (const char *[]){fake_node_address(node)},
                                              .n_endpoints = 1,
                                              .ca_file = testcert_file(&certs, "ca", ".pem")};
    return wf_client_new(&client, NULL, &options, &err);
}

static int tear_down(void **state)
{
    (void)state;
    trigger(NULL);
    wf_client_error_clear(&err);
    wf_client_free(client);
    fake_node_stop(node);
    testcert_remove(&certs);
    return 0;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(null_strings_are_empty_and_cut_text_is_repaired),
        cmocka_unit_test(an_incomplete_request_is_refused),
        cmocka_unit_test(missing_handles_are_refused_or_ignored),
        cmocka_unit_test(calls_with_and_without_callbacks_keep_their_ids),
        cmocka_unit_test(a_list_ends_with_its_last_page_or_an_error),
        cmocka_unit_test(only_a_valid_token_replaces_the_token),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down);
}
