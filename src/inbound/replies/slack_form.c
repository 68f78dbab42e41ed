// SPDX-License-Identifier: Apache-2.0
#include "inbound/replies/slack_form.h"

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "domain/pager/delivery/chat_command.h"
#include "inbound/replies/form_fields.h"

enum { OPTION_TEXT_MAX = 75, ERROR_MAX = 1000 };

static json_t *plain(const char *text)
{
    return json_pack("{ss ss sb}", "type", "plain_text", "text", text, "emoji", false);
}

static json_t *section(struct wf_arena *a, const char *text)
{
    return json_pack("{ss so}", "type", "section", "text",
                     plain(wf_arena_cut(a, text, WF_CHAT_FIELD_MAX)));
}

static json_t *menu(struct wf_arena *a, const Wf__ChatForm *form, const struct wf_chat_field *f)
{
    json_t *options = json_array(), *chosen = json_array();
    struct wf_chat_option o;
    for (size_t i = 0; wf_field_option(form, f, i, &o); i++) {
        json_t *option = json_pack(
            "{so ss}", "text", plain(wf_arena_cut(a, o.label, OPTION_TEXT_MAX)), "value", o.value);
        if (wf_field_is_chosen(form, f, o.value))
            json_array_append(chosen, option);
        json_array_append_new(options, option);
    }
    const char *type = f->widget == WF_CHAT_ONE       ? "static_select"
                       : f->widget == WF_CHAT_SEVERAL ? "multi_static_select"
                                                      : "checkboxes";
    json_t *first = json_array_get(chosen, 0);
    json_t *element =
        json_pack("{ss ss sO sO*}", "type", type, "action_id", "value", "options", options,
                  f->widget == WF_CHAT_ONE ? "initial_option" : "initial_options",
                  f->widget == WF_CHAT_ONE || !first ? first : chosen);
    json_decref(options);
    json_decref(chosen);
    return element;
}

static json_t *text_box(struct wf_arena *a, const Wf__ChatForm *form, const struct wf_chat_field *f)
{
    const char *value = wf_chat_value(form->values, form->n_values, f->name);
    return json_pack("{ss ss sb ss*}", "type", "plain_text_input", "action_id", "value",
                     "multiline", f->widget == WF_CHAT_TEXT, "initial_value",
                     *value ? wf_arena_cut(a, value, WF_CHAT_FIELD_MAX) : NULL);
}

static json_t *person_picker(struct wf_arena *a, const char *mention)
{
    return json_pack("{ss ss ss*}", "type", "users_select", "action_id", "value", "initial_user",
                     wf_mention_member(a, mention));
}

static json_t *time_picker(const char *seconds)
{
    return json_pack("{ss ss so*}", "type", "datetimepicker", "action_id", "value",
                     "initial_date_time",
                     *seconds ? json_integer(strtoll(seconds, NULL, 10)) : NULL);
}

static json_t *element_of(struct wf_arena *a, const Wf__ChatForm *form,
                          const struct wf_chat_field *f)
{
    const char *value = wf_chat_value(form->values, form->n_values, f->name);
    if (f->widget == WF_CHAT_PERSON)
        return person_picker(a, value);
    if (f->widget == WF_CHAT_TIME)
        return time_picker(value);
    return wf_field_has_options(form, f) ? menu(a, form, f) : text_box(a, form, f);
}

json_t *wf_slack_form(struct wf_arena *a, const struct wf_chat_form *layout,
                      const Wf__ChatForm *form, bool from_home)
{
    json_t *blocks = json_array();
    if (*form->subject_title)
        json_array_append_new(blocks, section(a, wf_form_subject_line(a, form)));
    if (*form->text)
        json_array_append_new(blocks, section(a, form->text));
    for (size_t i = 0; i < WF_CHAT_FIELDS; i++) {
        const struct wf_chat_field *f = &layout->fields[i];
        json_t *element = wf_field_is_shown(form, f) ? element_of(a, form, f) : NULL;
        if (element)
            json_array_append_new(blocks, json_pack("{ss ss so so sb so*}", "type", "input",
                                                    "block_id", f->name, "label", plain(f->label),
                                                    "element", element, "optional", f->optional,
                                                    "hint", f->hint ? plain(f->hint) : NULL));
    }
    const char *read_seq = wf_chat_value(form->values, form->n_values, "read_seq");
    const char *subject =
        *read_seq ? wf_arena_printf(a, "%s" WF_SLACK_READ_SEQ "%s", form->subject, read_seq)
                  : form->subject;
    return json_pack("{ss ss ss+ so so so so}", "type", "modal", "callback_id", form->name,
                     "private_metadata", subject, from_home ? WF_SLACK_FROM_HOME : "", "title",
                     plain(layout->title), "submit", plain(layout->submit), "close",
                     plain("Cancel"), "blocks", blocks);
}

json_t *wf_slack_notice(struct wf_arena *a, const char *text)
{
    return json_pack("{ss so so s[o]}", "type", "modal", "title", plain("Watchfire"), "close",
                     plain("Close"), "blocks", section(a, text));
}

json_t *wf_slack_form_error(struct wf_arena *a, const struct wf_chat_form *layout, const char *text)
{
    char *line = wf_arena_cut(a, text, ERROR_MAX);
    for (char *p = line; (p = strchr(p, '\n'));)
        *p = ' ';
    // A refusal of a field begins with its name. Menus may be missing from the view.
    const char *name = layout ? layout->main_field : "text", *refusal = strstr(line, ": ");
    for (size_t i = 0; layout && refusal && i < WF_CHAT_FIELDS && layout->fields[i].name; i++) {
        const struct wf_chat_field *f = &layout->fields[i];
        if (f->label && f->widget <= WF_CHAT_TEXT &&
            strncmp(refusal + 2, f->name, strlen(f->name)) == 0)
            name = f->name;
    }
    return json_pack("{ss s{ss}}", "response_action", "errors", "errors", name, line);
}
