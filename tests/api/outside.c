// SPDX-License-Identifier: Apache-2.0
#include "outside.h"

#include <openssl/hmac.h>
#include <stdio.h>
#include <string.h>

#include "api/core/context.h"
#include "check.h"
#include "cluster/port/settings.h"
#include "state/paging.h"

const char *outside_call(struct world *w, const char *method, const char *body, ...)
{
    char json[1024];
    va_list args;
    int status;
    va_start(args, body);
    vsnprintf(json, sizeof json, body, args);
    va_end(args);
    for (char *p = json; (p = strchr(p, '\''));)
        *p = '"';
    const char *text = world_text(w, method, NULL, json, &status);
    if (status != 200)
        fail_msg("%s: %s", method, text);
    return text;
}

int outside_make(void **state)
{
    static struct wf_pager_key key;
    struct world *w = *state = world_new();
    wf_pager_key_init(&key, (const uint8_t *)OUTSIDE_KEY);
    w->api->o.pager_key = &key;
    wf_settings_publish(&(struct wf_settings){.public_url = OUTSIDE_URL});
    outside_call(w, "PolicyService/CreatePolicy",
                 "{'policy':{'name':'p','steps':[{'users':['ricardo'],'wait':'600s'}]}}");
    outside_call(w, "ServiceService/CreateService", "{'service':{'name':'runtime','policy':'p'}}");
    for (int i = 0; i < 2; i++)
        outside_call(w, "ServiceService/CreateRoutingKey", "{'service':'runtime','secret':'%s'}",
                     i ? OUTSIDE_OTHER_KEY : OUTSIDE_KEY);
    w->proposed = w->reads = 0;
    return 0;
}

int outside_end(void **state)
{
    world_free(*state);
    return 0;
}

struct wf_exchange *outside_send(struct world *w, struct wf_exchange *ex, const char *body)
{
    wf_api_page(w->api, ex);
    if (*body)
        fake_data(ex, body, strlen(body));
    fake_end(ex);
    return ex;
}

struct wf_exchange *outside_twilio(struct world *w, const char *path, const char *secret,
                                   const char *form)
{
    struct wf_exchange *ex = fake_new("POST", path, 11);
    char text[400], *end = stpcpy(stpcpy(text, OUTSIDE_URL), path);
    uint8_t mac[20], signature[29];
    for (const char *p = form; *p; p += *p == '%' ? 3 : 1)
        if (!strchr("&=", *p))
            *end++ = *p == '%' ? '+' : *p;
    HMAC(EVP_sha1(), secret, (int)strlen(secret), (uint8_t *)text, (size_t)(end - text), mac, NULL);
    EVP_EncodeBlock(signature, mac, sizeof mac);
    fake_header(ex, "x-twilio-signature", (char *)signature);
    return outside_send(w, ex, form);
}

void outside_expect(struct world *w, struct wf_exchange *ex, int status, const char *words)
{
    for (int i = 0; !ex->status && (i < 100 || w->api->jobs > 0); i += w->api->jobs == 0)
        world_step(w);
    assert_has(fake_text(ex), words);
    assert_int_equal(ex->status, status);
    fake_close(ex, WF_OK);
}

static const Wf__Page *page(struct world *w, uint64_t number)
{
    const Wf__Delivery *d;
    struct wf_err err;
    world_pass(w, 1);
    assert_int_equal(wf_state_delivery(w->api->reader, number, &d, &err), WF_OK);
    return d->page;
}

const char *outside_page(struct world *w, const char *channel)
{
    static char token[WF_PAGE_TOKEN_SIZE];
    char contact[32], code[7] = "";
    outside_call(
        w, "ProviderService/CreateProvider",
        "{'provider':{'name':'twilio','channel':'%s','account':'AC1','sender':'+15551230199'}}",
        channel);
    outside_call(w, "ProviderService/SetProviderSecret", "{'name':'twilio','secret':'token'}");
    world_value(outside_call(w, "ContactService/CreateContact",
                             "{'contact':{'channel':'%s','address':'+15551230100'}}", channel),
                "id", contact, sizeof contact);
    for (const char *p = page(w, 1)->text; *p && !code[5]; p++)
        if (*p >= '0' && *p <= '9')
            code[strlen(code)] = *p;
    outside_call(w, "ContactService/VerifyContact", "{'contactId':'%s','code':'%s'}", contact,
                 code);
    world_pass(w, 61000); // a phone gets one message a minute
    outside_call(w, "AlertService/TriggerAlert",
                 "{'service':'runtime','signal':{'summary':'disk <full>'}}");
    w->proposed = w->reads = 0;
    return wf_page_token(w->api->o.pager_key, 2, page(w, 2)->key, token);
}
