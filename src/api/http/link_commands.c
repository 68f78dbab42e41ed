// SPDX-License-Identifier: Apache-2.0
#include "api/http/link_commands.h"

#include <glib.h>
#include <string.h>

#include "net/http/url.h"
#include "proto/names.h"
#include "query/actions/actions.h"
#include "query/notifications/link_choices.h"
#include "state/chat/commands/chat_verbs.h"

enum { VALUE_MAX = 200 }; // far more than a name with its prefix

static const struct wf_verb *verb_of(const char *word)
{
    const struct wf_verb *verb = wf_verb_find(word, WF_SCHEMA_VERSION);

    return verb && verb->on_link && strcmp(verb->name, word) == 0 ? verb : nullptr;
}

bool wf_link_is_command(const char *word)
{
    return verb_of(word) != nullptr;
}

bool wf_link_command_shows_itself(const char *word)
{
    const struct wf_verb *verb = verb_of(word);

    return verb && verb->on_link == WF_VERB_LINK_ALERT;
}

static const char *field(struct wf_visit *v, const char *name)
{
    char *value = nullptr;
    size_t len;

    return wf_url_param(wf_buf_cstr(&v->http->body), name, v->arena, &value, &len, nullptr) ==
                       WF_OK &&
                   value
               ? value
               : "";
}

int wf_link_add_command(struct wf_visit *v, struct wf_page_link link, const Wf__Delivery *d,
                        const char *word, struct wf_err *err)
{
    const struct wf_chat_form *form = verb_of(word)->form;
    const char *alert = field(v, WF_LINK_ALERT);
    Wf__AnswerCommand c = WF__ANSWER_COMMAND__INIT;
    Wf__ChatCommand action = WF__CHAT_COMMAND__INIT;
    Wf__ChatValue values[WF_CHAT_FIELDS], *list[WF_CHAT_FIELDS];

    if (v->api->o.port->board->schema < WF_SCHEMA_10)
        return wf_fail(err, WF_FAILED_PRECONDITION,
                       "the cluster is being upgraded: use the console for that");
    for (size_t i = 0; form && i < WF_CHAT_FIELDS && form->fields[i].name; i++) {
        list[action.n_values++] = &values[i];
        wf__chat_value__init(&values[i]);
        values[i].name = form->fields[i].name;
        values[i].value = field(v, values[i].name);
        if (strlen(values[i].value) > VALUE_MAX || !g_str_is_ascii(values[i].value))
            return wf_fail(err, WF_INVALID_ARGUMENT, "'%s' is no name: choose one from the list",
                           values[i].name);
    }
    action.text = word;
    action.values = list;
    c.action = &action;
    c.page = link.page;
    c.credential = WF__PAGE_CREDENTIAL__PERSONAL_LINK;
    c.note_alert = *alert ? (uint64_t)wf_id_number("ALT-", alert) : d->page->alert;
    return wf_visit_add(v, WF__COMMAND__REQUEST_ANSWER, &c, 1, err);
}

int wf_link_offer_commands(struct wf_visit *v, const char *opened, struct wf_link_view *view,
                           struct wf_err *err)
{
    const Wf__ObjectActions *actions = wf_state_link_actions(v->api->reader, view->delivery);
    const struct wf_verb *verb;

    for (size_t i = 0; (verb = wf_verb_at(i)) && view->n_commands < WF_LINK_COMMANDS; i++)
        if (verb->on_link == WF_VERB_LINK_ALERT && wf_action_possible(actions, verb->name))
            view->commands[view->n_commands++] = (struct wf_chat_option){verb->name, verb->label};
    if (!wf_link_command_shows_itself(opened))
        return WF_OK;
    struct wf_chat_form *form = wf_arena_calloc(v->arena, 1, sizeof *form);
    *form = *verb_of(opened)->form;
    view->form = form;
    view->form_word = opened;
    return wf_state_link_choices(v->api->reader, view->delivery, opened, form, err);
}
