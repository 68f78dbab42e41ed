// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/courier.h"

#include <poll.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "check.h"
#include "delivery/notify/access_tokens.h"
#include "delivery/notify/flight.h"

enum { LONG_MS = 600000 };

static uv_loop_t loop;
static struct wf_courier *courier;
static int server;
static char http[64], smtp[64];
static struct wf_dispatch_end last;
static bool ended;

static int begin(void **state)
{
    struct sockaddr_in at = {.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
    (void)state;
    signal(SIGPIPE, SIG_IGN);
    server = socket(AF_INET, SOCK_STREAM, 0);
    assert_int_equal(bind(server, (struct sockaddr *)&at, sizeof at), 0);
    assert_int_equal(listen(server, 8), 0);
    getsockname(server, (struct sockaddr *)&at, &(socklen_t){sizeof at});
    snprintf(http, sizeof http, "http://127.0.0.1:%d/", ntohs(at.sin_port));
    snprintf(smtp, sizeof smtp, "smtp://127.0.0.1:%d/", ntohs(at.sin_port));
    uv_loop_init(&loop);
    courier = wf_courier_new(&loop, NULL);
    return 0;
}

static int end(void **state)
{
    (void)state;
    wf_courier_close(courier);
    close(server);
    uv_run(&loop, UV_RUN_DEFAULT);
    return uv_loop_close(&loop);
}

static void on_done(void *ctx, const struct wf_dispatch_end *e)
{
    (void)ctx;
    last = *e;
    ended = true;
}

static struct wf_trip *start(struct wf_dispatch e, unsigned ms)
{
    ended = false;
    return wf_courier_send(courier, &e, ms, on_done, NULL);
}

static void finish(void)
{
    while (!ended) {
        uv_run(&loop, UV_RUN_NOWAIT);
        uv_sleep(1);
    }
}

static int readable(int fd)
{
    while (poll(&(struct pollfd){.fd = fd, .events = POLLIN}, 1, 1) < 1)
        uv_run(&loop, UV_RUN_NOWAIT);
    return fd;
}

static void answer(int fd, const char *text)
{
    char heard[4096];
    assert_true(read(readable(fd), heard, sizeof heard) > 0);
    assert_int_equal(write(fd, text, strlen(text)), strlen(text));
}

static int serve(const char *text)
{
    start((struct wf_dispatch){.url = http, .body = "page"}, LONG_MS);
    int fd = accept(readable(server), NULL, NULL);
    answer(fd, text);
    return fd;
}

static void a_redirect_is_not_followed(void **state)
{
    (void)state;
    int fd = serve("HTTP/1.1 307 Go\r\nLocation: http://127.0.0.1:1/\r\nContent-Length: 0\r\n\r\n");
    finish();
    assert_int_equal(last.status, 307);
    close(fd);
}

static void an_endless_answer_is_cut(void **state)
{
    (void)state;
    static const char more[8192];
    int fd = serve("HTTP/1.1 200 OK\r\n\r\n");
    for (; !ended; uv_run(&loop, UV_RUN_NOWAIT))
        send(fd, more, sizeof more, MSG_DONTWAIT);
    assert_true(last.status == 200 && last.body.len <= WF_PROVIDER_ANSWER_MAX);
    close(fd);
}

static void it_knows_whether_the_message_has_left(void **state)
{
    (void)state;
    const char *const nowhere[] = {"http://127.0.0.1:1/", "file:///etc/passwd", smtp, http + 7};
    close(serve(""));
    finish();
    assert_true(last.left && last.failure);
    for (size_t i = 0; i < sizeof nowhere / sizeof *nowhere; i++) {
        start((struct wf_dispatch){.url = nowhere[i]}, LONG_MS);
        finish();
        assert_true(!last.left && last.failure);
    }
    wf_trip_call_off(start((struct wf_dispatch){.url = http}, LONG_MS));
    finish();
    assert_true(!last.left && last.failure);
    start((struct wf_dispatch){.url = http}, 50);
    finish();
    assert_non_null(strstr(last.failure, "in time"));
}

static void a_request_can_stop_at_its_connection(void **state)
{
    char heard[16];
    (void)state;
    start((struct wf_dispatch){.url = http, .body = "page", .stop_when_connected = true}, LONG_MS);
    int fd = accept(readable(server), NULL, NULL);
    finish();
    assert_true(last.stopped && !last.left);
    assert_int_equal(read(fd, heard, sizeof heard), 0);
    close(fd);

    start((struct wf_dispatch){WF_DISPATCH_MAIL, smtp, .body = "page\r\n", .from = "a@b",
                               .to = "c@d", .stop_when_connected = true},
          LONG_MS);
    fd = accept(readable(server), NULL, NULL);
    assert_int_equal(write(fd, "220 x\r\n", 7), 7);
    answer(fd, "250 x\r\n");
    finish();
    assert_true(last.stopped && !last.left);
    close(fd);

    start((struct wf_dispatch){.url = "http://127.0.0.1:1/", .stop_when_connected = true}, LONG_MS);
    finish();
    assert_true(!last.stopped && last.failure);
}

static int greet(const char *user)
{
    start((struct wf_dispatch){WF_DISPATCH_MAIL, smtp, user, user, "page\r\n", .from = "a@b",
                               .to = "c@d"},
          LONG_MS);
    int fd = accept(readable(server), NULL, NULL);
    assert_int_equal(write(fd, "220 x\r\n", 7), 7);
    answer(fd, "250-x\r\n250 AUTH PLAIN\r\n");
    return fd;
}

static void no_password_goes_without_tls(void **state)
{
    (void)state;
    int fd = greet("ada");
    shutdown(fd, SHUT_WR);
    finish();
    assert_true(!last.left && strstr(last.failure, "STARTTLS"));
    close(fd);
}

static void a_mail_server_that_hangs_holds_up_nothing(void **state)
{
    (void)state;
    int fd = greet(NULL);
    answer(fd, "250 from\r\n");
    answer(fd, "250 to\r\n");
    answer(fd, "354 go on\r\n");
    answer(fd, "");
    close(serve("HTTP/1.1 204 OK\r\n\r\n"));
    finish();
    assert_int_equal(last.status, 204);
    ended = false;
    assert_int_equal(write(fd, "250 x\r\n", 7), 7); // and QUIT gets no answer
    finish();
    assert_int_equal(last.status, 250);
    close(fd);
}

// Starts a process that sends a mail, and returns its connection just before DATA.
static int begin_mail_in_child(bool ordered, pid_t *child)
{
    *child = fork();
    assert_true(*child >= 0);
    if (*child == 0) {
        struct wf_dispatch e = {WF_DISPATCH_MAIL, smtp,        .body = "text\r\n",
                                .from = "a@b",    .to = "c@d", .ordered = ordered};
        struct wf_flight f = {0};
        if (wf_flight_init(&f, &e, LONG_MS, NULL))
            wf_flight_run(&f);
        _exit(0);
    }
    int fd = accept(readable(server), NULL, NULL);
    assert_int_equal(write(fd, "220 x\r\n", 7), 7);
    answer(fd, "250 x\r\n");
    answer(fd, "250 from\r\n");
    answer(fd, "250 to\r\n");
    return fd;
}

static void a_frozen_sender_abandons_only_ordered_mails(void **state)
{
    (void)state;
    struct {
        bool ordered, frozen, arrives;
        pid_t child;
        int fd;
    } cases[] = {{.ordered = true, .frozen = true},
                 {.ordered = true, .arrives = true},
                 {.frozen = true, .arrives = true}};
    for (size_t i = 0; i < 3; i++) {
        cases[i].fd = begin_mail_in_child(cases[i].ordered, &cases[i].child);
        if (cases[i].frozen)
            kill(cases[i].child, SIGSTOP);
    }
    uv_sleep(5000);
    unsigned wrong = 0;
    for (size_t i = 0; i < 3; i++) {
        char heard[16] = "";
        kill(cases[i].child, SIGCONT);
        answer(cases[i].fd, "354 go on\r\n");
        bool arrived = read(cases[i].fd, heard, sizeof heard - 1) > 0 && strstr(heard, "text");
        wrong |= (unsigned)(arrived != cases[i].arrives) << i;
        kill(cases[i].child, SIGKILL);
        waitpid(cases[i].child, NULL, 0);
        close(cases[i].fd);
    }
    assert_int_equal(wrong, 0);
}

// Accepts the one message that is under way. False if the sender abandons it.
static bool is_transmitted(enum wf_dispatch_kind kind)
{
    char heard[4096];
    int fd = accept(readable(server), NULL, NULL);
    if (kind == WF_DISPATCH_MAIL) {
        assert_int_equal(write(fd, "220 x\r\n", 7), 7);
        for (int i = 0; i < 3; i++)
            answer(fd, "250 x\r\n");
        answer(fd, "354 go on\r\n");
    }
    bool arrived = read(readable(fd), heard, sizeof heard) > 0;
    close(fd);
    finish();
    assert_int_equal(last.left, arrived);
    return arrived;
}

static bool is_transmitted_after_a_freeze(enum wf_dispatch_kind kind, bool ordered)
{
    loop.time -= 5000; // this turn of the loop has read the message, and was then frozen
    start((struct wf_dispatch){kind, kind == WF_DISPATCH_MAIL ? smtp : http, .body = "text\r\n",
                               .from = "a@b", .to = "c@d", .ordered = ordered},
          LONG_MS);
    return is_transmitted(kind);
}

static void a_freeze_before_connecting_abandons_only_ordered_messages(void **state)
{
    (void)state;
    assert_true(is_transmitted_after_a_freeze(WF_DISPATCH_MAIL, false));
    assert_true(is_transmitted_after_a_freeze(WF_DISPATCH_HTTP, false));
    assert_false(is_transmitted_after_a_freeze(WF_DISPATCH_MAIL, true));
    assert_false(is_transmitted_after_a_freeze(WF_DISPATCH_HTTP, true));
}

static void a_slow_access_token_is_not_a_freeze(void **state)
{
    (void)state;
    start((struct wf_dispatch){WF_DISPATCH_MAIL, smtp, .body = "text\r\n", .from = "a@b",
                               .to = "c@d", .ordered = true, .token_url = http, .token_form = "x",
                               .token_secret = &(struct wf_oauth_secret){0}},
          LONG_MS);
    int fd = accept(readable(server), NULL, NULL);
    for (uint64_t until = uv_now(&loop) + 4500; uv_now(&loop) < until; uv_sleep(10))
        uv_run(&loop, UV_RUN_NOWAIT);
    answer(fd, "HTTP/1.1 200 OK\r\nContent-Length: 20\r\n\r\n{\"access_token\":\"t\"}");
    assert_true(is_transmitted(WF_DISPATCH_MAIL));
    close(fd);
}

// Answers the next request, which must have that start and that text.
static void expect(const char *start, const char *text, int status, const char *body)
{
    char heard[4096] = "", reply[256];
    int fd = accept(readable(server), NULL, NULL);
    assert_true(read(readable(fd), heard, sizeof heard - 1) > 0);
    assert_memory_equal(heard, start, strlen(start));
    assert_non_null(strstr(heard, text));
    int n = snprintf(reply, sizeof reply, "HTTP/1.1 %d X\r\nContent-Length: %zu\r\n\r\n%s", status,
                     strlen(body), body);
    assert_int_equal(write(fd, reply, (size_t)n), n);
    close(fd);
}

static void start_direct_message(void)
{
    char url[sizeof http + 8];
    snprintf(url, sizeof url, "%schats", http);
    start((struct wf_dispatch){.url = url,
                               .body = "page",
                               .token_url = http,
                               .token_form = "form",
                               .token_secret = &(struct wf_oauth_secret){0},
                               .conversation = "member",
                               .conversation_path = "/posts"},
          LONG_MS);
}

static void a_token_and_a_conversation_are_cached_until_they_are_refused(void **state)
{
    static const char post[] = "POST /chats/a%3A1/posts ", chat[] = "{\"id\":\"a:1\"}";
    (void)state;
    start_direct_message();
    expect("POST / ", "form", 200, "{\"access_token\":\"t1\",\"expires_in\":3600}");
    expect("POST /chats ", "Authorization: Bearer t1\r\n", 201, chat);
    expect(post, "Authorization: Bearer t1\r\n", 201, "{}");
    finish();
    assert_true(last.left && last.status == 201);

    start_direct_message();
    expect(post, "Bearer t1", 401, "");
    finish();
    assert_true(!last.left && last.failure); // it is sent again, and is no repeat

    start_direct_message();
    expect("POST / ", "form", 200, "{\"access_token\":\"t2\",\"expires_in\":3600}");
    expect(post, "Bearer t2", 404, "");
    finish();
    assert_int_equal(last.status, 404);

    start_direct_message();
    expect("POST /chats ", "member", 403, "blocked");
    finish();
    assert_true(!last.left && !last.failure && last.status == 403);
    assert_int_equal(last.body.len, strlen("blocked"));

    start_direct_message();
    expect("POST /chats ", "member", 200, "<html>");
    finish();
    assert_true(!last.left && last.failure);

    start_direct_message(); // closing ends it while the conversation is being opened
    readable(server);
}

static void paced_requests_start_in_order_and_apart(void **state)
{
    enum { PACE_MS = 50 };
    static const char *const bodies[] = {"first", "second", "third"};
    (void)state;
    uint64_t began = uv_now(&loop);
    for (size_t i = 0; i < 3; i++)
        start((struct wf_dispatch){.url = http, .body = bodies[i], .pace_ms = PACE_MS}, LONG_MS);
    for (size_t i = 0; i < 3; i++) {
        expect("POST / ", bodies[i], 200, "");
        assert_true(uv_now(&loop) >= began + (i * PACE_MS));
    }
}

enum { LONG_TEXT = 10000 }; // fits into the sender's kernel, but not into the receiver's

// Returns the receiver's end of a connection, as soon as a long message begins to arrive.
static int begin_long_message(enum wf_dispatch_kind kind, bool ordered)
{
    static char text[LONG_TEXT + 1];
    memset(text, 'x', LONG_TEXT);
    assert_int_equal(setsockopt(server, SOL_SOCKET, SO_RCVBUF, &(int){1}, sizeof(int)), 0);
    start((struct wf_dispatch){kind, kind == WF_DISPATCH_MAIL ? smtp : http, .body = text,
                               .from = "a@b", .to = "c@d", .ordered = ordered},
          LONG_MS);
    int fd = accept(readable(server), NULL, NULL);
    if (kind == WF_DISPATCH_MAIL) {
        assert_int_equal(write(fd, "220 x\r\n", 7), 7);
        for (int i = 0; i < 3; i++)
            answer(fd, "250 x\r\n");
        answer(fd, "354 go on\r\n");
    }
    return readable(fd);
}

// Reads the rest of a connection, and closes it. False if the sender has reset it.
static bool read_to_end(int fd, size_t *bytes)
{
    char data[4096];
    ssize_t n;
    for (*bytes = 0; (n = read(readable(fd), data, sizeof data)) > 0;)
        *bytes += (size_t)n;
    close(fd);
    return n == 0;
}

static bool arrives_after_giving_up(enum wf_dispatch_kind kind, bool ordered)
{
    size_t bytes;
    int fd = begin_long_message(kind, ordered);
    wf_courier_close(courier);
    uv_run(&loop, UV_RUN_DEFAULT);
    courier = wf_courier_new(&loop, NULL);
    read_to_end(fd, &bytes);
    return bytes >= LONG_TEXT;
}

static void an_ordered_message_does_not_arrive_after_it_was_given_up(void **state)
{
    (void)state;
    assert_true(arrives_after_giving_up(WF_DISPATCH_HTTP, false)); // a late page is still useful
    assert_false(arrives_after_giving_up(WF_DISPATCH_HTTP, true));
    assert_false(arrives_after_giving_up(WF_DISPATCH_MAIL, true));
}

static void an_answered_message_closes_its_connection_normally(void **state)
{
    (void)state;
    size_t bytes;
    start((struct wf_dispatch){.url = http, .body = "update", .ordered = true}, LONG_MS);
    int fd = accept(readable(server), NULL, NULL);
    answer(fd, "HTTP/1.1 204 OK\r\n\r\n");
    finish();
    assert_true(read_to_end(fd, &bytes));

    fd = begin_long_message(WF_DISPATCH_MAIL, true);
    for (char c = 0; c != '.';)
        assert_int_equal(read(fd, &c, 1), 1);
    answer(fd, "250 queued\r\n");
    finish();
    assert_true(read_to_end(fd, &bytes));
    assert_int_equal(bytes, strlen("QUIT\r\n"));
}

static void run(const char *shell, const char *script, unsigned ms)
{
    start((struct wf_dispatch){WF_DISPATCH_PROGRAM, .argv = {shell, "-c", script}, .env = {"N=7"}},
          ms);
}

static void a_program_gets_nothing_of_ours_and_is_ended(void **state)
{
    (void)state;
    char script[80];
    snprintf(script, sizeof script, "[ -z \"$HOME\" ] && [ ! -e /dev/fd/%d ] && exit $N", server);
    run("/bin/sh", script, LONG_MS);
    finish();
    assert_int_equal(last.status, 7);
    run("/bin/no-such-program", "", LONG_MS);
    finish();
    assert_true(!last.left && last.failure);
    run("/bin/sh", "/bin/sleep 1000", 50);
    finish();
    assert_true(last.left && last.failure);
    run("/bin/sh", "/bin/sleep 1000", LONG_MS); // closing ends these two
    start((struct wf_dispatch){.url = http}, LONG_MS);
    readable(server);
}

static void retry_after_and_a_proxys_407_are_read(void **state)
{
    (void)state;
    int fd = serve("HTTP/1.1 429 Slow\r\nRetry-After: 10\r\nContent-Length: 0\r\n\r\n");
    finish();
    close(fd);
    assert_int_equal(last.retry_after_seconds, 10);
    setenv("https_proxy", http, 1);
    setenv("no_proxy", "none.test", 1);
    char https[sizeof http + 1];
    snprintf(https, sizeof https, "https%s", http + 4);
    start((struct wf_dispatch){.url = https}, LONG_MS);
    fd = accept(readable(server), NULL, NULL);
    answer(fd, "HTTP/1.1 407 Who\r\nContent-Length: 0\r\n\r\n");
    finish();
    close(fd);
    unsetenv("https_proxy");
    assert_true(!last.left && strstr(last.failure, "407"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_redirect_is_not_followed, begin, end),
        cmocka_unit_test_setup_teardown(an_endless_answer_is_cut, begin, end),
        cmocka_unit_test_setup_teardown(it_knows_whether_the_message_has_left, begin, end),
        cmocka_unit_test_setup_teardown(a_request_can_stop_at_its_connection, begin, end),
        cmocka_unit_test_setup_teardown(no_password_goes_without_tls, begin, end),
        cmocka_unit_test_setup_teardown(a_mail_server_that_hangs_holds_up_nothing, begin, end),
        cmocka_unit_test_setup_teardown(a_frozen_sender_abandons_only_ordered_mails, begin, end),
        cmocka_unit_test_setup_teardown(a_freeze_before_connecting_abandons_only_ordered_messages,
                                        begin, end),
        cmocka_unit_test_setup_teardown(
            a_token_and_a_conversation_are_cached_until_they_are_refused, begin, end),
        cmocka_unit_test_setup_teardown(paced_requests_start_in_order_and_apart, begin, end),
        cmocka_unit_test_setup_teardown(a_slow_access_token_is_not_a_freeze, begin, end),
        cmocka_unit_test_setup_teardown(an_ordered_message_does_not_arrive_after_it_was_given_up,
                                        begin, end),
        cmocka_unit_test_setup_teardown(an_answered_message_closes_its_connection_normally, begin,
                                        end),
        cmocka_unit_test_setup_teardown(a_program_gets_nothing_of_ours_and_is_ended, begin, end),
        cmocka_unit_test_setup_teardown(retry_after_and_a_proxys_407_are_read, begin, end),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
