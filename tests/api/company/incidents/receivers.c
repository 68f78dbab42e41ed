// SPDX-License-Identifier: Apache-2.0
// All receivers, in place of the senders' courier and of the servers' log.
#include <jansson.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/telemetry/log.h"
#include "delivery/notify/courier.h"
#include "servers.h"

struct request {
    struct wf_courier *courier;
    bool is_mail;
    wf_trip_fn *done;
    void *ctx;
};

static struct {
    bool open;
    GQueue requests, arrivals;
    FILE *parent; // in a child process
} mock;

// --- reading messages ---

static const char *text_at(const json_t *object, const char *name)
{
    const char *text = json_string_value(json_object_get(object, name));

    return wf_arena_text(&stage.lasting, text ? text : "");
}

static const char *word_at(const char *text, const char *ends)
{
    return wf_arena_copy(&stage.lasting, text, strcspn(text, ends));
}

// Joins folded headers, and the soft line breaks of quoted-printable.
static void read_mail(struct message *m, const char *to)
{
    g_autoptr(GString) mail = g_string_new(m->text);

    g_string_replace(mail, "=\r\n", "", 0);
    g_string_replace(mail, "\r\n ", " ", 0);
    m->audience = STAKEHOLDER;
    m->to = word_at(to, "@");
    m->text = wf_arena_text(&stage.lasting, mail->str);
    m->headline = word_at(strstr(m->text, "Subject: "), "\r\n");
}

// The announcement channel also gets the cards of alerts, and their edits.
static void read_slack(struct message *m, const json_t *body)
{
    const char *channel = text_at(body, "channel");
    const json_t *card = json_array_get(json_object_get(body, "attachments"), 0);

    m->to = channel + (*channel == '#');
    m->audience = g_str_equal(m->to, "pages") ? (card ? NOBODY : CHAT)
                  : *channel == '#'           ? STAKEHOLDER
                                              : NOBODY;
    m->headline = word_at(card ? text_at(card, "fallback") : text_at(body, "text"), "\n");
}

// Its type says that a duplicate is resolved, but the incident goes on.
static void read_webhook(struct message *m, const json_t *body)
{
    const json_t *incident = json_object_get(body, "incident");
    const char *description = text_at(body, "description");

    m->audience = WEBHOOK;
    m->headline =
        wf_arena_printf(&stage.lasting, "%s %s", text_at(incident, "id"),
                        strstr(description, "merged ") ? description : text_at(body, "type"));
}

static void arrive(const char *address, const char *text)
{
    struct message *m = wf_arena_alloc(&stage.lasting, sizeof *m);
    json_t *body = json_loads(text, 0, NULL);
    const char *host = strstr(address, "://");

    *m = (struct message){NOBODY, word_at(host ? host + strlen("://") : address, "."), "",
                          wf_arena_text(&stage.lasting, text), .at = stage.now};
    if (strchr(address, '@')) {
        read_mail(m, address);
    } else if (g_str_equal(m->to, "slack")) {
        read_slack(m, body);
    } else if (g_str_equal(m->to, "ntfy")) {
        m->audience = PERSON;
        m->to = text_at(body, "topic") + strlen("topic-of-");
        m->headline = text_at(body, "title");
        m->urgent = json_integer_value(json_object_get(body, "priority")) == 5;
    } else if (json_object_get(body, "unsubscribe_url")) {
        m->audience = SUBSCRIBER;
        m->headline = text_at(body, "kind");
        m->open = json_is_true(json_object_get(body, "open"));
    } else if (body) {
        read_webhook(m, body);
    }
    json_decref(body);
    if (mock.parent)
        (void)fprintf(mock.parent, "%s%c%s%c", address, '\0', text, '\0');
    g_queue_push_tail(&mock.arrivals, m);
}

const struct message *next_arrival(void)
{
    return g_queue_pop_head(&mock.arrivals);
}

// --- in place of the courier, the log and sleep ---

// NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp): the linker's names
struct wf_courier *__wrap_wf_courier_new(uv_loop_t *loop, const char *ca);
void __wrap_wf_courier_close(struct wf_courier *courier);
struct wf_trip *__wrap_wf_courier_send(struct wf_courier *courier, const struct wf_dispatch *e,
                                       unsigned ms, wf_trip_fn *done, void *ctx);
void __wrap_wf_trip_call_off(struct wf_trip *trip);
void __wrap_wf_log(enum wf_log_level level, const char *message, ...);
void __wrap_uv_sleep(unsigned ms);

struct wf_courier *__wrap_wf_courier_new(uv_loop_t *loop, const char *ca)
{
    (void)loop;
    (void)ca;
    return g_malloc(1);
}

void __wrap_wf_courier_close(struct wf_courier *courier)
{
    for (GList *i = mock.requests.head; i; i = i->next)
        if (((struct request *)i->data)->courier == courier)
            ((struct request *)i->data)->done = NULL;
    g_free(courier);
}

struct wf_trip *__wrap_wf_courier_send(struct wf_courier *courier, const struct wf_dispatch *e,
                                       unsigned ms, wf_trip_fn *done, void *ctx)
{
    struct request r = {courier, e->kind == WF_DISPATCH_MAIL, done, ctx};

    (void)ms;
    arrive(r.is_mail ? e->to : e->url, e->body ? e->body : "");
    g_queue_push_tail(&mock.requests, g_memdup2(&r, sizeof r));
    return g_queue_peek_tail(&mock.requests);
}

void __wrap_wf_trip_call_off(struct wf_trip *trip)
{
    (void)trip; // it has already arrived
}

void __wrap_wf_log(enum wf_log_level level, const char *message, ...)
{
    g_autoptr(GString) line = g_string_new(message);
    va_list fields;

    (void)level;
    va_start(fields, message);
    for (const char *field; (field = va_arg(fields, const char *));)
        g_string_append_printf(line, " %s=%s", field, va_arg(fields, const char *));
    va_end(fields);
    if (mock.open)
        arrive("log", line->str);
}

// Only a removed server sleeps, between the beats in which it sends its last pages. Fewer beats do the same.
void __wrap_uv_sleep(unsigned ms)
{
    stage.now += MAX(ms, SECOND / 2);
    answer_requests();
}
// NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp)

bool answer_requests(void)
{
    static const char accepted[] = "{\"ok\":true,\"id\":\"1\",\"channel\":\"C1\",\"ts\":\"1.1\"}";
    bool any = !g_queue_is_empty(&mock.requests);

    for (struct request *r; (r = g_queue_pop_head(&mock.requests)); g_free(r))
        if (r->done)
            r->done(r->ctx, &(struct wf_dispatch_end){
                                .left = true,
                                .status = r->is_mail ? 250 : 200,
                                .body = {(const uint8_t *)accepted, sizeof accepted - 1}});
    return any;
}

// --- life ---

void receivers_open(void)
{
    mock.open = true;
}

void receivers_close(void)
{
    mock.open = false;
    g_queue_clear_full(&mock.requests, g_free);
    g_queue_clear(&mock.arrivals);
}

void run_in_child(void (*function)(void *ctx), void *ctx)
{
    const char *path = SCRATCH("%s/messages", stage.world->dir);
    g_autofree char *messages = NULL;
    size_t length;
    int status;

    (void)fflush(stdout);
    pid_t child = fork();
    if (child == 0) {
        mock.parent = fopen(path, "w");
        function(ctx);
        _exit(mock.parent && fclose(mock.parent) == 0 ? 0 : 1);
    }
    if (child < 0 || waitpid(child, &status, 0) != child || status != 0 ||
        !g_file_get_contents(path, &messages, &length, NULL))
        g_error("a server's process has failed");
    for (const char *address = messages; address < messages + length;) {
        const char *text = address + strlen(address) + 1;
        arrive(address, text);
        address = text + strlen(text) + 1;
    }
}
