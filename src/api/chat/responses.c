// SPDX-License-Identifier: Apache-2.0
#include "api/chat/responses.h"

#include <glib.h>
#include <openssl/crypto.h>
#include <string.h>
#include <strings.h>

#include "api/chat/home.h"
#include "api/chat/slack_calls.h"
#include "api/core/pending_posts.h"
#include "api/core/spooled_brief.h"
#include "api/core/spooling.h"
#include "api/core/vitals.h"
#include "api/core/zones.h"
#include "base/limits.h"
#include "base/text/span.h"
#include "documents/markdown/markdown.h"
#include "delivery/notify/chat_card.h"
#include "cluster/port/settings.h"
#include "proto/names.h"
#include "inbound/replies/slack_form.h"
#include "inbound/replies/slash.h"
#include "query/chat/outage_cards.h"
#include "state/chat/commands/chat_brief.h"
#include "query/chat/chat_responders.h"
#include "state/chat/commands/chat_verbs.h"
#include "query/chat/chat_status.h"
#include "query/chat/chat_reply.h"
#include "query/wording/delivery_wording.h"
#include "query/wording/filtered.h"
#include "state/paging.h"

// What there is to say about one command.
struct answer {
    struct wf_visit *v;
    struct wf_chat_input in;
    Wf__Channel chat;
    struct wf_time_zone zone;
    const struct wf_letter *letter; // NULL: the provider is gone
    const char *text;
    const Wf__ChatCard *card;
    const Wf__ChatForm *form;
    const char *home; // the user whose Home tab is to be published, or NULL
    bool failed;
};

bool wf_chat_letter(struct wf_visit *v, const char *provider, struct wf_letter *l)
{
    const struct wf_settings *settings = wf_settings_now();
    char *secret = wf_arena_alloc(v->arena, WF_SECRET_MAX + 1);
    const Wf__Provider *p = NULL;
    struct wf_bytes sealed;
    struct wf_err err;
    if (wf_state_provider(v->api->reader, provider, &p, &sealed, &err) != WF_OK ||
        wf_pager_key_unseal(v->api->o.pager_key, provider, sealed, secret, &err) != WF_OK)
        return false;
    *l = (struct wf_letter){.arena = v->arena,
                            .provider = wf_arena_clone(v->arena, &p->base),
                            .secret = secret,
                            .public_url = settings->public_url,
                            .console_url = settings->console_url};
    return true;
}

void wf_chat_letter_wipe(struct wf_letter *l)
{
    OPENSSL_cleanse((char *)(uintptr_t)l->secret, WF_SECRET_MAX + 1);
}

static bool read_input(struct wf_visit *v, Wf__Channel chat, struct wf_chat_input *in)
{
    const char *body = wf_buf_cstr(&v->http->body);
    return wf_chat_input_read(in, v->arena, chat, body ? body : "", NULL) == WF_OK;
}

bool wf_chat_respond_to_press(struct wf_visit *v, const char *provider)
{
    struct wf_chat_input in;
    struct wf_letter l;
    if (!read_input(v, WF__CHANNEL__SLACK, &in) || !in.ignores_response ||
        !wf_chat_letter(v, provider, &l))
        return false;
    wf_slack_respond(v->api, &l, in.response_url, wf_buf_text(&v->api->scratch));
    wf_chat_letter_wipe(&l);
    return true;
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

static const char *worded(const struct answer *a, const char *text)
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
static void filter_answer(struct answer *a)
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
static void read_failure(struct answer *a, const struct wf_err *err)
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

static const Wf__ChatCard *brief_card(const struct answer *a, uint64_t incident)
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

static void read_result(struct answer *a)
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

static void write_message(const struct answer *a, struct wf_buf *out, const char *text)
{
    json_t *attachments =
        a->card && a->letter ? wf_card_attachments(a->letter, a->card, a->zone) : NULL;
    wf_slash_answer(out, a->chat, text, a->in.source != WF_CHAT_TYPED, attachments);
    json_decref(attachments);
}

// Returns the fields of a command such as "snooze ALT-7", or NULL.
static const struct wf_chat_form *layout_of(const char *command)
{
    const struct wf_verb *verb = wf_verb_find(command, WF_SCHEMA_VERSION);
    return verb ? verb->form : NULL;
}

// An empty response closes the form.
static void answer_submission(const struct answer *a, struct wf_buf *out)
{
    struct wf_arena *arena = a->v->arena;
    const struct wf_chat_form *layout = layout_of(a->in.command.text);
    json_t *response = NULL;
    if (a->failed)
        response = wf_slack_form_error(arena, layout, a->text);
    else if (layout && layout->shows_reply)
        response = json_pack("{ss so}", "response_action", "update", "view",
                             wf_slack_notice(arena, a->text));
    if (response)
        wf_chat_put_json(out, response);
    json_decref(response);
}

// A shortcut outside a channel has no response_url, so only a modal can tell its user anything.
static void open_view(const struct answer *a)
{
    struct wf_arena *arena = a->v->arena;
    WF_SCOPED_BUF(fallback, WF_BUTTON_BYTES_MAX);
    write_message(a, &fallback,
                  a->form ? wf_arena_printf(arena, "Slack did not open the form. %s", a->text)
                          : a->text);
    const struct wf_chat_form *layout =
        a->form ? layout_of(wf_arena_printf(arena, "%s %s", a->form->name, a->form->subject))
                : NULL;
    wf_slack_open_view(a->v->api, a->letter, a->in.trigger,
                       layout ? wf_slack_form(arena, layout, a->form, a->in.from_home)
                              : wf_slack_notice(arena, a->text),
                       a->in.response_url, wf_buf_text(&fallback));
}

// Whoever opens the Home tab has asked for no change.
static const char *as_reason(const struct answer *a)
{
    static const char refusal[] = "Nothing was done: ";
    return strncmp(a->text, refusal, strlen(refusal)) == 0
               ? wf_arena_printf(a->v->arena, "This tab is empty: %s", a->text + strlen(refusal))
               : a->text;
}

// The Home tab has no place for a message, so it shows the reply at its top.
static void update_home(const struct answer *a)
{
    const char *member = a->in.command.member;
    if (a->home)
        wf_chat_home_publish(a->v, a->letter, member, a->home, a->in.notice);
    else if (a->in.source == WF_CHAT_HOME)
        wf_chat_home_publish(a->v, a->letter, member, NULL, as_reason(a));
    else if (a->in.from_home && !a->form && !(a->failed && a->in.source == WF_CHAT_FORM))
        wf_chat_home_refresh(a->v, a->letter->provider->name, member, a->text);
}

static void answer_event(const struct answer *a, struct wf_buf *out)
{
    json_t *response = *a->in.challenge ? json_pack("{ss}", "challenge", a->in.challenge) : NULL;
    if (response)
        wf_chat_put_json(out, response);
    json_decref(response);
}

static void deliver(const struct answer *a)
{
    struct wf_buf *out = &a->v->api->scratch;
    if (a->letter)
        update_home(a);
    if (a->in.source == WF_CHAT_EVENT || a->in.source == WF_CHAT_HOME) {
        answer_event(a, out);
    } else if (a->in.source == WF_CHAT_FORM) {
        answer_submission(a, out);
    } else if (a->letter && (a->form || a->in.source == WF_CHAT_SHORTCUT)) {
        open_view(a);
    } else {
        write_message(a, out, a->text);
        if (a->letter && a->in.ignores_response) {
            wf_slack_respond(a->v->api, a->letter, a->in.response_url, wf_buf_text(out));
            wf_buf_reset(out);
        }
    }
}

bool wf_chat_respond(struct wf_visit *v, const char *provider, Wf__Channel chat,
                     const struct wf_err *err)
{
    struct answer a = {.v = v, .chat = chat, .text = "Done."};
    struct wf_letter letter;
    if (!read_input(v, chat, &a.in))
        a.in.source = WF_CHAT_TYPED;
    const char *zone = wf_state_chat_zone(v->api->reader, v->arena, chat, a.in.command.member);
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
    a.letter = wf_chat_letter(v, provider, &letter) ? &letter : NULL;
    deliver(&a);
    if (a.letter)
        wf_chat_letter_wipe(&letter);
    return true;
}
