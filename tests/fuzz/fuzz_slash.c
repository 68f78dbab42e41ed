// SPDX-License-Identifier: Apache-2.0
// links: wf_replies wf_tests_state
// The bytes as the form of a slash command, and as what a commander has typed. The state does not fail,
// and each answer is JSON that its text cannot break out of.
#include <jansson.h>
#include <stdlib.h>
#include <string.h>

#include "../state/world.h"
#include "base/assert.h"
#include "base/text/utf8.h"
#include "proto/arena.h"
#include "inbound/replies/slash.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void check_answer(Wf__Channel chat, const char *text)
{
    WF_SCOPED_BUF(out, SIZE_MAX / 2);
    wf_slash_answer(&out, chat, text, false, NULL);
    json_t *j = json_loadb((const char *)out.data, out.len, 0, NULL);
    const char *shown = json_string_value(json_object_get(j, "text"));
    WF_ASSERT(shown && strchr(shown + 3, '`') == shown + strlen(shown) - 3);
    WF_ASSERT(chat != WF__CHANNEL__SLACK || !strchr(shown, '<'));
    json_decref(j);
}

static struct world w;

static void close_world(void)
{
    world_close(&w);
}

// sam has a contact in Slack, commands INC-1, which has the channel #a, and is called by ALT-1.
static void open_world(struct wf_arena *a)
{
    Wf__CreateProviderRequest provider = WF__CREATE_PROVIDER_REQUEST__INIT;
    Wf__CreateContactCommand create = WF__CREATE_CONTACT_COMMAND__INIT;
    Wf__VerifyContactRequest verify = WF__VERIFY_CONTACT_REQUEST__INIT;
    Wf__CallPeopleRequest call = WF__CALL_PEOPLE_REQUEST__INIT;
    world_open(&w);
    Wf__Provider *p = provider.provider = wf_arena_message(a, &wf__provider__descriptor);
    p->name = "slack";
    p->channel = WF__CHANNEL__SLACK;
    p->incident_channels = (const char *[]){"#a"};
    p->n_incident_channels = 1;
    WF_ASSERT(world_do(&w, "ada", &provider.base) == WF_OK);
    create.code = 123456;
    create.request = wf_arena_message(a, &wf__create_contact_request__descriptor);
    create.request->contact = wf_arena_message(a, &wf__contact__descriptor);
    create.request->contact->channel = WF__CHANNEL__SLACK;
    create.request->contact->address = "Us";
    verify.contact_id = wf_arena_printf(a, "con-%d", (int)wf_state_last_seq(w.s) + 1);
    verify.code = "123456";
    call.targets = (const char *[]){"sam"};
    call.n_targets = 1;
    call.why = "come";
    WF_ASSERT(world_do(&w, "sam", &create.base) == WF_OK);
    WF_ASSERT(world_do(&w, "sam", &verify.base) == WF_OK);
    WF_ASSERT(world_do(&w, "tia", &call.base) == WF_OK);
    WF_ASSERT(declare(&w, "sam", "Down") == WF_OK);
}

// Each input finds the state as it was at first.
static void obey(Wf__ChatCommand *c, struct wf_arena *a)
{
    static unsigned id;
    uint64_t seq = wf_state_last_seq(w.s);
    c->provider = "slack";
    c->member = "Us";
    c->id = wf_arena_printf(a, "%u", ++id);
    int code = world_node(&w, &c->base);
    WF_ASSERT(code != WF_INTERNAL && code != WF_DATA_LOSS);
    if (wf_state_last_seq(w.s) != seq || id % 10000 == 0) {
        close_world();
        open_world(a);
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    Wf__ChatCommand c = WF__CHAT_COMMAND__INIT;
    struct wf_arena a;
    wf_arena_init_sure(&a);
    if (!w.s) {
        open_world(&a);
        atexit(close_world);
    }
    char *body = size > 0 ? wf_arena_copy(&a, data, size) : wf_arena_text(&a, "");
    WF_ASSERT(!wf_slash_has_token(&a, body, ""));
    (void)wf_slash_has_token(&a, body, "token");
    (void)wf_slash_read(&c, &a, WF__CHANNEL__MATTERMOST, body, NULL);
    check_answer(WF__CHANNEL__MATTERMOST, body);
    check_answer(WF__CHANNEL__SLACK, body);
    if (wf_slash_read(&c, &a, WF__CHANNEL__SLACK, body, NULL) != WF_OK) {
        wf_utf8_mend(body);
        c.text = body;
    }
    obey(&c, &a);
    wf_arena_free(&a);
    return 0;
}
