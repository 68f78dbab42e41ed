// SPDX-License-Identifier: Apache-2.0
#include "delivery/sip/control.h"

#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

json_t *wf_sip_control_receive(void)
{
    char message[32768];
    ssize_t n = recv(STDIN_FILENO, message, sizeof message, 0);
    return n > 0 ? json_loadb(message, (size_t)n, 0, NULL) : NULL;
}

static const char *text(const json_t *message, const char *name)
{
    const char *s = json_string_value(json_object_get(message, name));
    return s ? s : "";
}

struct wf_sip_request wf_sip_request_of(const json_t *message)
{
    return (struct wf_sip_request){
        .check = strcmp(text(message, "action"), "check") == 0,
        .host = text(message, "host"),
        .address = text(message, "address"),
        .transport = text(message, "transport"),
        .system_cas = text(message, "system_cas"),
        .ca_file = text(message, "ca_file"),
        .port = (int)json_integer_value(json_object_get(message, "port")),
        .response_ms = (int)json_integer_value(json_object_get(message, "response_ms")),
        .srtp = json_is_true(json_object_get(message, "srtp")),
        .registers = json_is_true(json_object_get(message, "register")),
        .domain = text(message, "domain"),
        .user = text(message, "user"),
        .extension = text(message, "extension"),
        .password = text(message, "password"),
        .from = text(message, "from"),
        .to = text(message, "to"),
        .title = text(message, "title"),
        .language = text(message, "language"),
        .voice = text(message, "voice"),
        .help = text(message, "help"),
        .keys = json_is_true(json_object_get(message, "keys")),
        .needs_key = json_is_true(json_object_get(message, "needs_key")),
        .tests_keys = json_is_true(json_object_get(message, "tests_keys")),
    };
}

static struct wf_sip_reason reason;

void wf_sip_set_reason(struct wf_sip_reason r)
{
    reason = r;
}

// A write fails only if the node has gone, which the next read notices.
void wf_sip_report_status(const char *status, int code)
{
    (void)dprintf(
        STDIN_FILENO,
        "{\"status\":\"%s\",\"code\":%d,\"reason\":\"%s\",\"cause\":%u,\"retry_after\":%u}", status,
        code, reason.text, reason.cause, reason.retry_after_seconds);
}

void wf_sip_report_key(const char *action)
{
    (void)dprintf(STDIN_FILENO, "{\"key\":\"%s\"}", action);
}
