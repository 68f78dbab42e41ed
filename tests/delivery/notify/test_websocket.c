// SPDX-License-Identifier: Apache-2.0
// The WebSocket protocol, with the examples of RFC 6455, and the messages of Slack's Socket Mode.
#include <string.h>

#include "check.h"

#include "delivery/notify/socket/session.h"
#include "delivery/notify/socket/slack.h"

#define BYTES(literal) ((struct wf_bytes){(const uint8_t *)(literal), sizeof(literal) - 1})
#define UPGRADE        "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\n"
#define ACCEPTED       UPGRADE "sec-websocket-accept:  s3pPLMBiTxaQ9kYGzzhZRbK+xOo=\r\n\r\n"

static void collect(void *texts, struct wf_bytes text)
{
    wf_buf_append(texts, text.data, text.len);
    wf_buf_putc(texts, '|');
}

static void start(struct wf_websocket_session *s, struct wf_buf *texts)
{
    assert_true(wf_websocket_session_init(s, "https://example.org:8443/link/?ticket=1",
                                          (const uint8_t *)"the sample nonce", collect, texts));
}

static void the_handshake_and_frames_may_arrive_in_any_pieces(void **state)
{
    const struct wf_bytes stream = BYTES(ACCEPTED "\x81\x05Hello"
                                                  "\x01\x03Hel"
                                                  "\x89\x02hi"
                                                  "\x80\x02lo"
                                                  "\x82\x01x");
    (void)state;
    for (size_t piece = 1; piece <= stream.len; piece++) {
        WF_SCOPED_BUF(texts, 100);
        struct wf_websocket_session s;
        start(&s, &texts);
        assert_non_null(strstr(wf_buf_text(&s.out),
                               "GET /link/?ticket=1 HTTP/1.1\r\nHost: example.org:8443\r\n"));
        assert_non_null(strstr(wf_buf_text(&s.out), "Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n"));
        assert_false(wf_websocket_session_send(&s, "too early"));
        wf_buf_reset(&s.out);
        for (size_t at = 0; at < stream.len; at += piece) {
            size_t n = stream.len - at < piece ? stream.len - at : piece;
            assert_null(wf_websocket_session_feed(&s, (struct wf_bytes){stream.data + at, n}));
        }
        assert_string_equal(wf_buf_text(&texts), "Hello|Hello|");
        assert_int_equal(s.out.len, 8); // a masked pong
        assert_memory_equal(s.out.data, "\x8a\x82", 2);
        assert_int_equal(s.out.data[6] ^ s.out.data[2], 'h');
        wf_websocket_session_free(&s);
    }
}

static void a_bad_handshake_or_frame_ends_the_session(void **state)
{
    const struct {
        struct wf_bytes stream;
        const char *why;
    } cases[] = {
        {BYTES("HTTP/1.1 403 Forbidden\r\n\r\n"), "refuses"},
        {BYTES(UPGRADE "\r\n\x81\x01x"), "refuses"},
        {BYTES(UPGRADE "Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=x\r\n\r\n"), "refuses"},
        {BYTES(ACCEPTED "\x81\x01\xff"), "invalid"},                    // not UTF-8
        {BYTES(ACCEPTED "\x81\x81\0\0\0\0x"), "invalid"},               // masked
        {BYTES(ACCEPTED "\x81\x7f\0\0\0\0\0\x04\0\x01x"), "oversized"}, // by one byte
        {BYTES(ACCEPTED "\x88\x02\x03\xe8"), "closed"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        WF_SCOPED_BUF(texts, 100);
        struct wf_websocket_session s;
        start(&s, &texts);
        const char *why = wf_websocket_session_feed(&s, cases[i].stream);
        assert_non_null(why);
        assert_non_null(strstr(why, cases[i].why));
        assert_int_equal(texts.len, 0);
        wf_websocket_session_free(&s);
    }
}

static void the_app_token_is_any_word_of_the_secret(void **state)
{
    size_t len;
    (void)state;
    assert_string_equal(wf_slack_app_token("xoxb-1  xapp-22 signing", &len), "xapp-22 signing");
    assert_int_equal(len, 7);
    assert_null(wf_slack_app_token("xoxb-xapp-1 signing ", NULL));
    assert_null(wf_slack_app_token("", NULL));
}

static void a_connection_needs_tls_unless_the_provider_has_none(void **state)
{
    struct wf_dispatch_end end = {.status = 200,
                                  .body = BYTES("{\"ok\":true,\"url\":\"wss://a/\"}")};
    struct wf_fate f = {0};
    struct wf_arena a;
    (void)state;
    wf_arena_init_sure(&a);
    assert_string_equal(wf_slack_url_of(&a, &end, false, &(struct wf_fate){0}), "https://a/");
    end.body = BYTES("{\"ok\":true,\"url\":\"ws://a/\"}");
    assert_null(wf_slack_url_of(&a, &end, false, &(struct wf_fate){0}));
    assert_string_equal(wf_slack_url_of(&a, &end, true, &(struct wf_fate){0}), "http://a/");
    end.body = BYTES("{\"ok\":false,\"error\":\"invalid_auth\"}");
    assert_null(wf_slack_url_of(&a, &end, true, &f));
    assert_int_equal(f.outcome, WF__OUTCOME__REFUSED);
    assert_non_null(strstr(f.detail, "invalid_auth"));
    wf_arena_free(&a);
}

static void envelopes_are_read_and_acknowledged(void **state)
{
    struct wf_arena a;
    (void)state;
    wf_arena_init_sure(&a);
    struct wf_slack_message m = wf_slack_message_read(
        &a, BYTES("{\"type\":\"slash_commands\",\"envelope_id\":\"e-1\","
                  "\"accepts_response_payload\":true,\"payload\":{\"response_url\": \"u\"}}"));
    assert_true(m.type == WF_SLACK_ENVELOPE && m.accepts_response);
    assert_string_equal(m.payload, "{\"response_url\":\"u\"}");
    assert_string_equal(m.response_url, "u");
    assert_string_equal(wf_slack_acknowledgement(&a, m.envelope, BYTES("{\"text\": \"ok\"}")),
                        "{\"envelope_id\":\"e-1\",\"payload\":{\"text\":\"ok\"}}");
    assert_string_equal(wf_slack_acknowledgement(&a, m.envelope, BYTES("no JSON")),
                        "{\"envelope_id\":\"e-1\"}");

    m = wf_slack_message_read(
        &a, BYTES("{\"type\":\"events_api\",\"envelope_id\":\"2\",\"payload\":{}}"));
    assert_true(m.type == WF_SLACK_ENVELOPE && m.payload);
    m = wf_slack_message_read(&a, BYTES("{\"type\":\"new\",\"envelope_id\":\"3\",\"payload\":{}}"));
    assert_true(m.type == WF_SLACK_ENVELOPE && !m.payload);
    m = wf_slack_message_read(&a, BYTES("{\"type\":\"disconnect\",\"reason\":\"warning\"}"));
    assert_true(m.type == WF_SLACK_DISCONNECT && !m.problem);
    m = wf_slack_message_read(&a, BYTES("{\"type\":\"disconnect\",\"reason\":\"link_disabled\"}"));
    assert_non_null(strstr(m.problem, "turned off"));
    m = wf_slack_message_read(
        &a, BYTES("{\"type\":\"disconnect\",\"reason\":\"too_many_websockets\"}"));
    assert_non_null(strstr(m.problem, "10 connections"));
    wf_arena_free(&a);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_handshake_and_frames_may_arrive_in_any_pieces),
        cmocka_unit_test(a_bad_handshake_or_frame_ends_the_session),
        cmocka_unit_test(the_app_token_is_any_word_of_the_secret),
        cmocka_unit_test(a_connection_needs_tls_unless_the_provider_has_none),
        cmocka_unit_test(envelopes_are_read_and_acknowledged),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
