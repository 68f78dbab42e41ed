// SPDX-License-Identifier: Apache-2.0
#include "inbound/replies/slack_form.h"

#include <stdbool.h>
#include <string.h>

#include "domain/pager/delivery/chat_command.h"

enum { FIELDS = 5, OPTION_TEXT_MAX = 75, ERROR_MAX = 1000 };
enum input { LINE, TEXT, ONE, SEVERAL, CHECKBOX };

struct option {
    const char *value, *label; // a list ends with {0}
};

struct field {
    const char *name, *label;
    enum input input;
    bool optional;
    const char *hint;
    const struct option *options; // NULL: the form's choices
};

static const struct option severities[] = {{"sev1", "SEV1: most customers cannot use the product"},
                                           {"sev2", "SEV2: many customers, or a core function"},
                                           {"sev3", "SEV3: some customers, with a workaround"},
                                           {"sev4", "SEV4: no customer notices"},
                                           {0}};
static const struct option kinds[] = {{"investigating", "Investigating"},
                                      {"identified", "Identified"},
                                      {"progress", "Update"},
                                      {"resolved", "Resolved"},
                                      {0}};
static const struct option promises[] = {{"15m", "In 15 minutes"},
                                         {"30m", "In 30 minutes"},
                                         {"1h", "In 1 hour"},
                                         {"2h", "In 2 hours"},
                                         {0}};
static const struct option anyway[] = {{"yes", "Post even if the check objects"}, {0}};

// clang-format off
static const struct form {
    const char *name, *title, *submit, *main_field;
    struct field fields[FIELDS];
} forms[] = {
    {"declare", "Declare an incident", "Declare", "title", {
        {"title", "Title", LINE, .hint = "What is broken? You become the incident commander."},
        {"severity", "Severity", ONE, .options = severities},
        {"services", "Services", SEVERAL, .optional = true},
        {"call_url", "Call link", LINE, .optional = true, .hint = "Where responders talk, such as a video call."}}},
    {"note", "Add to timeline", "Add", "text", {
        {"incident", "Incident", ONE, .optional = false},
        {"text", "Note", TEXT, .optional = false}}},
    {"sitrep", "Post a sitrep", "Post", "broken", {
        {"broken", "What is broken", TEXT, .optional = false},
        {"impact", "Impact", TEXT, .optional = false},
        {"doing", "What is being done", TEXT, .optional = false},
        {"who", "Who is working on it", TEXT, .optional = false}}},
    {"update", "Update the status page", "Publish", "body", {
        {"kind", "Status", ONE, .options = kinds},
        {"body", "Message", TEXT, .hint = "Customers read this. Say what is affected, and what they can do meanwhile."},
        {"components", "Components", SEVERAL, .optional = true},
        {"next", "Next update", ONE, .optional = true, .options = promises},
        {"anyway", "Wording check", CHECKBOX, .optional = true, .options = anyway,
         .hint = "The check objects to estimates, presumed causes and blame."}}},
};
// clang-format on

static const struct form *form_named(const char *name)
{
    for (size_t i = 0; i < sizeof forms / sizeof *forms; i++)
        if (strcmp(forms[i].name, name) == 0)
            return &forms[i];
    return NULL;
}

static json_t *plain(const char *text)
{
    return json_pack("{ss ss sb}", "type", "plain_text", "text", text, "emoji", false);
}

static json_t *section(struct wf_arena *a, const char *text)
{
    return json_pack("{ss so}", "type", "section", "text",
                     plain(wf_arena_cut(a, text, WF_CHAT_FIELD_MAX)));
}

static bool is_chosen(const Wf__ChatForm *form, const struct field *f, const char *value)
{
    for (size_t i = 0; i < form->n_values; i++)
        if (strcmp(form->values[i]->name, f->name) == 0 &&
            strcmp(form->values[i]->value, value) == 0)
            return true;
    return false;
}

// NULL if there is nothing to choose from.
static json_t *menu(struct wf_arena *a, const Wf__ChatForm *form, const struct field *f)
{
    json_t *options = json_array(), *chosen = json_array(), *element = NULL;
    for (size_t i = 0; f->options ? f->options[i].value != NULL : i < form->n_choices; i++) {
        struct option o = f->options
                              ? f->options[i]
                              : (struct option){form->choices[i]->value, form->choices[i]->label};
        json_t *option = json_pack(
            "{so ss}", "text", plain(wf_arena_cut(a, o.label, OPTION_TEXT_MAX)), "value", o.value);
        if (is_chosen(form, f, o.value))
            json_array_append(chosen, option);
        json_array_append_new(options, option);
    }
    const char *type = f->input == ONE       ? "static_select"
                       : f->input == SEVERAL ? "multi_static_select"
                                             : "checkboxes";
    json_t *first = json_array_get(chosen, 0);
    if (json_array_size(options) > 0)
        element = json_pack("{ss ss sO sO*}", "type", type, "action_id", "value", "options",
                            options, f->input == ONE ? "initial_option" : "initial_options",
                            f->input == ONE || !first ? first : chosen);
    json_decref(options);
    json_decref(chosen);
    return element;
}

static json_t *text_box(struct wf_arena *a, const Wf__ChatForm *form, const struct field *f)
{
    const char *value = wf_chat_value(form->values, form->n_values, f->name);
    return json_pack("{ss ss sb ss*}", "type", "plain_text_input", "action_id", "value",
                     "multiline", f->input == TEXT, "initial_value",
                     *value ? wf_arena_cut(a, value, WF_CHAT_FIELD_MAX) : NULL);
}

json_t *wf_slack_form(struct wf_arena *a, const Wf__ChatForm *form)
{
    const struct form *layout = form_named(form->name);
    if (!layout)
        return NULL;
    json_t *blocks = json_array();
    if (*form->subject)
        json_array_append_new(
            blocks, section(a, wf_arena_printf(a, "%s: %s", form->subject, form->subject_title)));
    for (const struct field *f = layout->fields; f < layout->fields + FIELDS && f->name; f++) {
        json_t *element = f->input <= TEXT ? text_box(a, form, f) : menu(a, form, f);
        if (element)
            json_array_append_new(blocks, json_pack("{ss ss so so sb so*}", "type", "input",
                                                    "block_id", f->name, "label", plain(f->label),
                                                    "element", element, "optional", f->optional,
                                                    "hint", f->hint ? plain(f->hint) : NULL));
    }
    return json_pack("{ss ss ss so so so so}", "type", "modal", "callback_id", layout->name,
                     "private_metadata", form->subject, "title", plain(layout->title), "submit",
                     plain(layout->submit), "close", plain("Cancel"), "blocks", blocks);
}

json_t *wf_slack_notice(struct wf_arena *a, const char *text)
{
    return json_pack("{ss so so s[o]}", "type", "modal", "title", plain("Watchfire"), "close",
                     plain("Close"), "blocks", section(a, text));
}

json_t *wf_slack_form_error(struct wf_arena *a, const char *form, const char *text)
{
    const struct form *layout = form_named(form);
    char *line = wf_arena_cut(a, text, ERROR_MAX);
    for (char *p = line; (p = strchr(p, '\n'));)
        *p = ' ';
    // A refusal of a field begins with its name. Menus may be missing from the view.
    const char *name = layout ? layout->main_field : "text", *refusal = strstr(line, ": ");
    for (size_t i = 0; layout && refusal && i < FIELDS && layout->fields[i].name; i++) {
        const struct field *f = &layout->fields[i];
        if (f->input <= TEXT && strncmp(refusal + 2, f->name, strlen(f->name)) == 0)
            name = f->name;
    }
    return json_pack("{ss s{ss}}", "response_action", "errors", "errors", name, line);
}
