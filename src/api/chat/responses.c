// SPDX-License-Identifier: Apache-2.0
#include "api/chat/responses.h"

#include <glib.h>
#include <openssl/crypto.h>
#include <string.h>
#include <strings.h>

#include "api/chat/periods.h"
#include "api/chat/requests.h"
#include "api/chat/service.h"
#include "api/core/pending_posts.h"
#include "api/core/spooled_brief.h"
#include "api/core/spooling.h"
#include "api/core/vitals.h"
#include "api/core/zones.h"
#include "base/limits.h"
#include "base/text/span.h"
#include "documents/markdown/markdown.h"
#include "cluster/port/settings.h"
#include "proto/names.h"
#include "query/chat/outage_cards.h"
#include "state/chat/commands/chat_brief.h"
#include "query/chat/chat_responders.h"
#include "state/chat/commands/chat_verbs.h"
#include "query/chat/chat_status.h"
#include "query/chat/chat_reply.h"
#include "query/wording/delivery_wording.h"
#include "query/wording/filtered.h"
#include "state/paging.h"

bool wf_chat_letter(struct wf_api *api, struct wf_arena *a, const char *provider,
                    struct wf_letter *l)
{
    const struct wf_settings *settings = wf_settings_now();
    char *secret = wf_arena_alloc(a, WF_SECRET_MAX + 1);
    const Wf__Provider *p = NULL;
    struct wf_bytes sealed;
    struct wf_err err;
    if (wf_state_provider(api->reader, provider, &p, &sealed, &err) != WF_OK ||
        wf_pager_key_unseal(api->o.pager_key, provider, sealed, secret, &err) != WF_OK)
        return false;
    *l = (struct wf_letter){.arena = a,
                            .provider = wf_arena_clone(a, &p->base),
                            .secret = secret,
                            .public_url = settings->public_url,
                            .console_url = settings->console_url};
    return true;
}

void wf_chat_letter_wipe(struct wf_letter *l)
{
    OPENSSL_cleanse((char *)(uintptr_t)l->secret, WF_SECRET_MAX + 1);
}

// --- the text ---

// Below its first line, a sitrep is Markdown. In a duplicate's channel, a line about the merge comes before it.
static const char *without_markdown(struct wf_visit *v, const char *text)
{
    const char *end = g_str_has_prefix(text, "This channel's ") ? strchr(text, '\n') : NULL;
    const char *sitrep = end ? end + 1 : text;
    const char *body = g_str_has_prefix(sitrep, "Sitrep ") ? strchr(sitrep, '\n') : NULL;
    WF_SCOPED_BUF(plain, WF_MARKDOWN_OUTPUT_MAX(strlen(text)));
    if (!body)
        return text;
    wf_markdown_plain(&plain, body + 1);
    return plain.failed ? text
                        : wf_arena_printf(v->arena, "%.*s\n%s", (int)(body - text), text,
                                          wf_buf_text(&plain));
}

// Without a quorum, the private copy has the newest alerts.
static const char *with_open_alerts(struct wf_visit *v, const char *text,
                                    const Wf__ChatStatus *asked)
{
    struct wf_state_reader *real = wf_spool_view(v->api, v->spooled);
    text = wf_state_with_open_alerts(v->api->reader, v->arena, text, asked);
    wf_spool_unview(v->api, real);
    return text;
}

// The state does not know the product's health: that is worked out here, when somebody asks.
static const char *with_health(struct wf_visit *v, const char *text)
{
    Wf__VitalReading *all[WF_VITALS_MAX];
    struct wf_err err;
    size_t n;
    if (wf_vitals_read(v->api, v->arena, all, &n, &err) != WF_OK)
        return text;
    while (n-- > 0)
        text = wf_arena_printf(v->arena, "%s is %s: %s%s%s\n%s", all[n]->display_name,
                               wf_enum_name(&wf__vital_level__descriptor, (int)all[n]->level),
                               *all[n]->value ? all[n]->value : all[n]->why,
                               *all[n]->value && *all[n]->unit ? " " : "",
                               *all[n]->value ? all[n]->unit : "", text);
    return text;
}

static const char *worded(const struct wf_chat_answer *a, const char *text)
{
    return wf_state_word_chat_reply(a->v->api->reader, a->v->arena, a->zone, text);
}

static const char *unavailable_text(const struct wf_err *err)
{
    if (wf_reason_is(err->reason, WF_WHY_NO_QUORUM))
        return "Nothing was done: Watchfire has no quorum. This will not be sent later, so send it "
               "again when the quorum is back.";
    if (wf_reason_is(err->reason, WF_WHY_TOO_LATE))
        return "Nothing was done: the command was delayed for too long. Send it again.";
    return "The outcome is unknown: the cluster did not confirm this command, and may still apply "
           "it. Check with status or brief before you repeat it.";
}

// Every reply passes here. Without a quorum, its alerts may exist only in the private copy.
static void filter_answer(struct wf_chat_answer *a)
{
    struct wf_visit *v = a->v;
    Wf__AnswerResult all = WF__ANSWER_RESULT__INIT;
    all.text = a->text;
    all.card = (Wf__ChatCard *)(uintptr_t)a->card;
    all.form = (Wf__ChatForm *)(uintptr_t)a->form;
    struct wf_state_reader *real = wf_spool_view(v->api, v->spooled);
    const Wf__AnswerResult *filtered = wf_state_filtered(v->api->reader, v->arena, &all.base);
    wf_spool_unview(v->api, real);
    a->text = filtered->text;
    a->card = filtered->card;
    a->form = filtered->form;
}

// A form keeps its text, but the chat has discarded a typed command, so that is repeated unfiltered.
static void read_failure(struct wf_chat_answer *a, const struct wf_err *err)
{
    a->failed = true;
    a->text = err->code == WF_UNAVAILABLE
                  ? unavailable_text(err)
                  : wf_arena_printf(a->v->arena, "Nothing was done: %s", worded(a, err->msg));
    filter_answer(a);
    if ((err->code == WF_UNAVAILABLE || wf_reason_is(err->reason, WF_WHY_UNKNOWN_FIELD)) &&
        a->in.source == WF_CHAT_TYPED && a->in.command.text && *a->in.command.text)
        a->text =
            wf_arena_printf(a->v->arena, "%s\nYour command:\n%s", a->text, a->in.command.text);
}

static const char *with_quorum_warning(struct wf_visit *v, const char *text, bool stale)
{
    int64_t age = wf_board_age_ms(v->api->o.port->board);
    if (!stale)
        return wf_arena_printf(v->arena,
                               "%s\nThere is no quorum: other regions may not see this yet.", text);
    return wf_arena_printf(
        v->arena,
        "%s\nThere is no quorum, so this may be stale. Server %s was last up to date %s%s.", text,
        v->api->o.node, age < 0 ? "before it started" : WF_SPAN(age / 1000 * 1000),
        age < 0 ? "" : " ago");
}

static const Wf__ChatCard *brief_card(const struct wf_chat_answer *a, uint64_t incident)
{
    struct wf_visit *v = a->v;
    Wf__GetBriefRequest request = WF__GET_BRIEF_REQUEST__INIT;
    ProtobufCMessage *response = NULL;
    char id[WF_ID_SIZE];
    struct wf_err err;
    request.incident_id = wf_id_text("INC-", incident, id);
    struct wf_state_reader *real = wf_spool_view(v->api, wf_spool_has_incident(v->api, id));
    Wf__GetBriefResponse *brief =
        wf_state_query(v->api->reader, &request.base, &response, &err) == WF_OK
            ? wf_arena_clone(v->arena, response)
            : NULL;
    if (brief && v->api->reader == real) {
        wf_spool_complete_brief(v->api, v->arena, "", brief);
        wf_pending_posts_add(v->api, v->arena, &request.base, &brief->base);
    }
    const Wf__ChatCard *card =
        brief ? wf_state_chat_brief(v->api->reader, v->arena, brief, a->chat) : NULL;
    if (card)
        card = wf_state_chat_outage_choices(v->api->reader, v->arena, card, brief->incident);
    wf_spool_unview(v->api, real);
    if (!card)
        return NULL;
    card = wf_state_chat_responders(v->api->reader, v->arena, card, brief);
    return wf_state_chat_card_for(v->api->reader, v->arena, card, a->chat, a->in.command.member);
}

static void read_result(struct wf_chat_answer *a)
{
    struct wf_visit *v = a->v;
    const char *typed = a->in.command.text;
    Wf__AnswerResult *r = wf_arena_unpack(v->arena, &wf__answer_result__descriptor, v->response.len,
                                          v->response.data);
    if (!r)
        return;
    r->text = without_markdown(v, worded(a, r->text));
    wf_state_complete_chat_reply(v->api->reader, v->arena, a->zone, wf_api_time(v->api), r);
    a->text = r->text;
    a->home = *r->home ? r->home : NULL;
    if (!r->for_visitor && strncasecmp(typed + strspn(typed, " "), "status", strlen("status")) == 0)
        a->text = with_health(v, with_open_alerts(v, a->text, r->status));
    if (v->spooled && !r->rejected)
        a->text = with_quorum_warning(v, a->text, r->stale);
    a->card = r->brief ? brief_card(a, r->brief) : r->card;
    a->form = r->form;
    a->failed = r->rejected;
    filter_answer(a);
}

// --- the ways out ---

// Returns the fields of the form that the answer opens, or else of the submitted one. NULL if there is none.
static const struct wf_chat_form *layout_of(const struct wf_chat_answer *a)
{
    const char *command =
        a->form ? wf_arena_printf(a->v->arena, "%s %s", a->form->name, a->form->subject)
                : a->in.command.text;
    const struct wf_verb *verb = wf_verb_find(command, WF_SCHEMA_VERSION);
    return verb ? verb->form : NULL;
}

static bool begin_answer(struct wf_chat_answer *a, struct wf_visit *v, Wf__Channel chat,
                         const char *text)
{
    const char *body = wf_buf_cstr(&v->http->body);
    *a = (struct wf_chat_answer){
        .v = v, .chat = chat, .text = text, .too_late = wf_chat_is_too_late(v)};
    return wf_chat_input_read(&a->in, v->arena, chat, body ? body : "", NULL) == WF_OK;
}

bool wf_chat_respond(struct wf_visit *v, const char *provider, Wf__Channel chat,
                     const struct wf_err *err)
{
    struct wf_chat_answer a;
    struct wf_letter letter = {};
    if (!begin_answer(&a, v, chat, "Done."))
        a.in.source = WF_CHAT_TYPED;
    const char *zone = wf_chat_zone_of(v, chat, &a.in);
    if (zone)
        a.zone = wf_zone_named(zone);
    if (err)
        read_failure(&a, err);
    else if (a.in.source != WF_CHAT_EVENT)
        read_result(&a);
    for (size_t i = 0; a.card && i < a.card->n_facts; i++)
        if (a.card->facts[i]->markdown)
            wf_markdown_request(a.card->facts[i]->value);
    if (wf_markdown_postpone())
        return false;
    a.layout = layout_of(&a);
    a.letter = wf_chat_letter(v->api, v->arena, provider, &letter) ? &letter : NULL;
    wf_chat_service_of(chat)->answer_command(&a);
    if (a.letter)
        wf_chat_letter_wipe(&letter);
    return true;
}

bool wf_chat_respond_to_press(struct wf_visit *v, const char *provider, Wf__Channel chat,
                              const char *text)
{
    struct wf_chat_answer a;
    struct wf_letter letter = {};
    if (begin_answer(&a, v, chat, text) && provider &&
        wf_chat_letter(v->api, v->arena, provider, &letter))
        a.letter = &letter;
    bool shown = wf_chat_service_of(chat)->answer_press(&a);
    if (a.letter)
        wf_chat_letter_wipe(&letter);
    return shown;
}
