// SPDX-License-Identifier: Apache-2.0
#include "net/rpc/route.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "net/rpc/connect.h"

// --- content types ------------------------------------------------------------------------------

// True if s is the type, with or without parameters.
static bool is_type(const char *s, const char *type)
{
    size_t n = strlen(type);
    return strncasecmp(s, type, n) == 0 && (s[n] == '\0' || s[n] == ';' || s[n] == ' ');
}

enum wf_content wf_content_of(const char *content_type, bool *json)
{
    static const struct {
        const char *type;
        enum wf_content content;
        bool json;
    } types[] = {
        {"application/grpc", WF_CONTENT_GRPC, false},
        {"application/grpc+proto", WF_CONTENT_GRPC, false},
        {"application/grpc+json", WF_CONTENT_GRPC, true},
        {"application/proto", WF_CONTENT_CONNECT, false},
        {"application/json", WF_CONTENT_CONNECT, true},
        {"application/connect+proto", WF_CONTENT_CONNECT_STREAM, false},
        {"application/connect+json", WF_CONTENT_CONNECT_STREAM, true},
        {"application/x-www-form-urlencoded", WF_CONTENT_FORM, true},
    };

    *json = false;
    for (size_t i = 0; content_type && i < sizeof types / sizeof types[0]; i++) {
        if (!is_type(content_type, types[i].type))
            continue;
        *json = types[i].json;
        return types[i].content;
    }
    return WF_CONTENT_OTHER;
}

// --- refusals -----------------------------------------------------------------------------------

// Refuses in gRPC's form, which has HTTP status 200.
static void refuse_grpc(struct wf_exchange *ex, const struct wf_err *err)
{
    char code[4] = {0};
    struct wf_header h[] = {
        {"content-type", "application/grpc"}, {"grpc-status", code}, {"grpc-message", NULL}};

    WF_SCOPED_BUF(text, 4096);
    wf_grpc_message_put(&text, err->msg);
    const char *msg = wf_buf_cstr(&text);
    h[2].value = msg;
    snprintf(code, sizeof code, "%d", (int)err->code);
    wf_exchange_ignore(ex);
    wf_exchange_respond(ex, 200, h, msg ? 3 : 2, true);
}

// Refuses with an HTTP status and a body in Connect's form. extra may be NULL.
static void refuse_http(struct wf_exchange *ex, int status, const struct wf_err *err,
                        const struct wf_header *extra)
{
    char length[24];
    struct wf_header h[3] = {{"content-type", "application/json"}, {"content-length", length}};
    size_t n = 2;

    if (extra)
        h[n++] = *extra;
    WF_SCOPED_BUF(body, 4096);
    wf_connect_error_put(&body, NULL, err, NULL, NULL);
    snprintf(length, sizeof length, "%zu", body.len);
    wf_exchange_ignore(ex);
    if (wf_exchange_respond(ex, status, h, n, false) == WF_OK &&
        wf_exchange_write(ex, body.data, body.len) == WF_OK)
        wf_exchange_finish(ex, NULL, 0);
}

void wf_route_refuse(struct wf_exchange *ex, int status, const struct wf_err *err)
{
    bool json;

    if (wf_content_of(wf_exchange_header(ex, "content-type"), &json) == WF_CONTENT_GRPC)
        refuse_grpc(ex, err);
    else
        refuse_http(ex, status, err, NULL);
}

static void wrong_verb(struct wf_exchange *ex, const struct wf_method *m)
{
    struct wf_err err;
    bool get = m->no_side_effects && !m->client_streaming && !m->server_streaming;
    struct wf_header allow = {"allow", get ? "GET, POST" : "POST"};

    wf_fail(&err, WF_UNIMPLEMENTED, "%s is called with %s, not %.20s", m->path, allow.value,
            wf_exchange_method(ex));
    refuse_http(ex, 405, &err, &allow);
}

static void wrong_type(struct wf_exchange *ex, const struct wf_method *m)
{
    struct wf_err err;
    bool stream = m->client_streaming || m->server_streaming;
    struct wf_header accept = {
        "accept-post", stream ? "application/connect+json, application/connect+proto, "
                                "application/grpc, application/grpc+json, application/grpc+proto"
                              : "application/json, application/proto, application/grpc, "
                                "application/grpc+json, application/grpc+proto"};

    wf_fail(&err, WF_INVALID_ARGUMENT, "%s takes a content-type of: %s", m->path, accept.value);
    refuse_http(ex, 415, &err, &accept);
}

// --- the choice ---------------------------------------------------------------------------------

// True if a form comes from a program such as curl, so that its body is read as JSON. Browsers add
// an origin to forms sent from other sites; these are refused.
static bool from_curl(const struct wf_exchange *ex)
{
    return !wf_exchange_header(ex, "origin") && !wf_exchange_header(ex, "sec-fetch-site");
}

static const struct wf_codec *by_content(const struct wf_exchange *ex, const struct wf_method *m,
                                         enum wf_content content)
{
    bool stream = m->client_streaming || m->server_streaming;

    switch (content) {
    case WF_CONTENT_GRPC:
        return &wf_codec_grpc;
    case WF_CONTENT_CONNECT_STREAM:
        return stream ? &wf_codec_connect_stream : NULL;
    case WF_CONTENT_CONNECT:
        return stream ? NULL : &wf_codec_connect;
    case WF_CONTENT_FORM:
        return !stream && from_curl(ex) ? &wf_codec_connect : NULL;
    default:
        return NULL;
    }
}

const struct wf_codec *wf_route_codec(struct wf_exchange *ex, const struct wf_method *m, bool *json)
{
    enum wf_content content = wf_content_of(wf_exchange_header(ex, "content-type"), json);
    const char *verb = wf_exchange_method(ex);
    struct wf_err err;

    if (!m) {
        wf_fail(&err, WF_UNIMPLEMENTED, "there is no method %.300s", wf_exchange_path(ex));
        wf_route_refuse(ex, 404, &err);
        return NULL;
    }
    if (strcmp(verb, "GET") == 0 && content != WF_CONTENT_GRPC && m->no_side_effects &&
        !m->client_streaming && !m->server_streaming)
        return &wf_codec_connect_get;
    if (strcmp(verb, "POST") != 0) {
        wrong_verb(ex, m);
        return NULL;
    }
    const struct wf_codec *codec = by_content(ex, m, content);
    if (!codec) {
        wrong_type(ex, m);
        return NULL;
    }
    if (wf_exchange_version(ex) < 20 && (content == WF_CONTENT_GRPC || m->client_streaming)) {
        wf_fail(&err, WF_UNIMPLEMENTED, "%s needs HTTP/2 in this protocol", m->path);
        refuse_http(ex, 505, &err, NULL);
        return NULL;
    }
    return codec;
}
