// SPDX-License-Identifier: Apache-2.0
#include "world_call.h"

#include <stdio.h>
#include <string.h>

#include "base/assert.h"
#include "check.h"

struct wf_exchange *world_send(struct world *w, const char *method, const char *token,
                               const char *body)
{
    char path[128], bearer[128];
    snprintf(path, sizeof path, "/watchfire.v1.%s", method);
    struct wf_exchange *ex = fake_new("POST", path, 20);
    fake_header(ex, "content-type", "application/json");
    if (token) {
        snprintf(bearer, sizeof bearer, "Bearer %s", token);
        fake_header(ex, "authorization", bearer);
    }
    bool ours = fake_run(w->rpc, ex, body, strlen(body));
    WF_ASSERT(ours);
    return ex;
}

struct wf_exchange *world_call(struct world *w, const char *method, const char *token,
                               const char *body)
{
    struct wf_exchange *ex = world_send(w, method, token, body);
    world_turn(w);
    return ex;
}

const char *world_text(struct world *w, const char *method, const char *token, const char *body,
                       int *status)
{
    static char text[1024 * 1024];
    struct wf_exchange *ex = world_call(w, method, token, body);
    snprintf(text, sizeof text, "%s", fake_text(ex));
    if (status)
        *status = ex->status;
    fake_close(ex, WF_OK);
    return text;
}

void world_value(const char *text, const char *key, char *out, size_t size)
{
    char quoted[64];
    snprintf(quoted, sizeof quoted, "\"%s\":\"", key);
    const char *p = strstr(text, quoted);
    WF_ASSERT(p);
    p += strlen(quoted);
    snprintf(out, size, "%.*s", (int)strcspn(p, "\""), p);
}

void assert_has(const char *text, const char *words)
{
    if (!strstr(text, words))
        fail_msg("\"%s\" is not in: %s", words, text);
}

void world_declare(struct world *w)
{
    int status;
    const char *t = world_text(w, "IncidentService/DeclareIncident", NULL,
                               "{\"title\":\"EU is down\"}", &status);
    assert_int_equal(status, 200);
    assert_has(t, "\"INC-1\"");
}

void world_token(struct world *w, const char *role, char secret[64], char id[32])
{
    char body[128];
    snprintf(body, sizeof body, "{\"name\":\"t\",\"role\":\"%s\"}", role);
    const char *t = world_text(w, "AccessService/CreateToken", NULL, body, NULL);
    world_value(t, "secret", secret, 64);
    world_value(t, "id", id, 32);
}
