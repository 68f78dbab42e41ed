// SPDX-License-Identifier: Apache-2.0
// Mattermost's part in a person's request: its tokens, and the posts that a note quotes.
#include <openssl/crypto.h>
#include <string.h>

#include "api/chat/responses.h"
#include "api/chat/sender.h"
#include "api/chat/service.h"
#include "delivery/notify/chat_card.h"
#include "delivery/notify/provider_internal.h"
#include "domain/pager/match/signal.h"
#include "inbound/replies/button.h"
#include "inbound/replies/slash.h"

static bool is_proof(const char *shown, const char *right)
{
    return *right && strlen(shown) == strlen(right) &&
           CRYPTO_memcmp(shown, right, strlen(right)) == 0;
}

static bool is_authentic(struct wf_visit *v, const char *secret, const char *body)
{
    const char *proof = wf_chat_signing_secret(secret);
    struct wf_chat_input in;
    if (*body != '{')
        return wf_slash_has_token(v->arena, body, proof);
    return wf_chat_input_read(&in, v->arena, WF__CHANNEL__MATTERMOST, body, NULL) == WF_OK &&
           in.source == WF_CHAT_BUTTON &&
           is_proof(in.token, wf_card_proof(v->arena, proof, in.command_in_proof));
}

static struct wf_bytes get(struct wf_visit *v, const struct wf_letter *l, const char *collection,
                           const char *id)
{
    struct wf_dispatch request = {
        .url = wf_letter_url(l, "", wf_arena_printf(l->arena, "/api/v4/%s/%s", collection, id))};
    wf_dispatch_header(l, &request, "Authorization: Bearer", wf_secret_first(l));
    struct wf_bytes body = wf_chat_look_up(v, &request);
    body.data = wf_arena_copy(l->arena, body.len ? body.data : (const uint8_t *)"", body.len);
    return body;
}

// Mattermost has no message shortcuts, so a note that is only a link to a post quotes the post. If the
// bot cannot read it, the note is the link.
static void quote_linked_post(struct wf_visit *v, Wf__ChatCommand *c)
{
    const char *link, *id = wf_linked_post(v->arena, c, &link);
    struct wf_letter l;
    if (!id || !wf_chat_letter(v->api, v->arena, c->provider, &l))
        return;
    if (*l.provider->url && !wf_is_web_url(wf_secret_first(&l))) {
        struct wf_bytes post = get(v, &l, "posts", id);
        const char *author = wf_post_author(v->arena, c, post);
        if (author)
            wf_quote_post(v->arena, c, link, post, get(v, &l, "users", author));
    }
    wf_chat_letter_wipe(&l);
}

static void answer_command(const struct wf_chat_answer *a)
{
    wf_chat_write_slash_answer(a, &a->v->api->scratch, wf_chat_fallback_text(a));
}

static bool answer_press(const struct wf_chat_answer *a)
{
    wf_button_answer(&a->v->api->scratch, a->text);
    return false;
}

const struct wf_chat_service wf_service_mattermost = {.is_authentic = is_authentic,
                                                      .button_body = WF_BODY_JSON,
                                                      .complete_command = quote_linked_post,
                                                      .answer_command = answer_command,
                                                      .answer_press = answer_press};
