// SPDX-License-Identifier: Apache-2.0
#include "inbound/replies/teams_form.h"

#include <stdlib.h>
#include <string.h>

#include "base/clock.h"
#include "domain/pager/delivery/chat_command.h"
#include "inbound/replies/form_fields.h"

enum { OPTION_TEXT_MAX = 100, SECONDS_DIGITS_MAX = 11 };

struct card {
    struct wf_arena *arena;
    const Wf__ChatForm *form;
    struct wf_time_zone zone; // has a name
    json_t *body;
};

static const char *value_of(const struct card *c, const struct wf_chat_field *f)
{
    return wf_chat_value(c->form->values, c->form->n_values, f->name);
}

// Returns the input, which belongs to the body; or NULL.
static json_t *add_input(const struct card *c, const struct wf_chat_field *f, const char *type,
                         const char *prefix, const char *label, const char *value)
{
    json_t *input =
        json_pack("{ss ss+ ss ss* sb ss*}", "type", type, "id", prefix, f->name, "label", label,
                  "value", *value ? value : NULL, "isRequired", !f->optional, "errorMessage",
                  f->optional ? NULL : "This field is required.");
    return json_array_append_new(c->body, input) == 0 ? input : NULL;
}

static void add_text_box(const struct card *c, const struct wf_chat_field *f)
{
    json_t *input = add_input(c, f, "Input.Text", WF_TEAMS_FIELD, f->label,
                              wf_arena_cut(c->arena, value_of(c, f), WF_CHAT_FIELD_MAX));
    json_object_set_new(input, "maxLength", json_integer(WF_CHAT_FIELD_MAX));
    json_object_set_new(input, "isMultiline", json_boolean(f->widget == WF_CHAT_TEXT));
    if (f->widget == WF_CHAT_PERSON)
        json_object_set_new(input, "placeholder", json_string("Name in Watchfire"));
}

static json_t *choice(const struct card *c, const char *label, const char *value)
{
    return json_pack("{ss ss}", "title", wf_arena_cut(c->arena, label, OPTION_TEXT_MAX), "value",
                     value);
}

static void add_menu(const struct card *c, const struct wf_chat_field *f)
{
    bool several = f->widget != WF_CHAT_ONE;
    json_t *choices = json_array();
    const char *chosen = "";
    struct wf_chat_option o;

    for (size_t i = 0; wf_field_option(c->form, f, i, &o); i++) {
        json_array_append_new(choices, choice(c, o.label, o.value));
        if (wf_field_is_chosen(c->form, f, o.value) && (several || !*chosen))
            chosen = wf_arena_printf(c->arena, "%s%s%s", chosen, *chosen ? "," : "", o.value);
    }
    json_t *input = add_input(c, f, "Input.ChoiceSet", several ? WF_TEAMS_LIST : WF_TEAMS_FIELD,
                              f->label, chosen);
    json_object_set_new(input, "choices", choices);
    json_object_set_new(input, "isMultiSelect", json_boolean(several));
    json_object_set_new(input, "style",
                        json_string(f->widget == WF_CHAT_CHECKBOX ? "expanded" : "compact"));
}

// Teams' people picker returns directory IDs, which Watchfire does not know. So a name is typed, unless the command has
// mentioned somebody.
static void add_person(const struct card *c, const struct wf_chat_field *f)
{
    const char *value = value_of(c, f);

    if (!wf_mention_member(c->arena, value)) {
        add_text_box(c, f);
        return;
    }
    json_t *only = choice(c, wf_mentions_replace(c->arena, value, NULL, NULL), value);
    json_object_set_new(add_input(c, f, "Input.ChoiceSet", WF_TEAMS_FIELD, f->label, value),
                        "choices", json_pack("[o]", only));
}

static void add_time(const struct card *c, const struct wf_chat_field *f)
{
    const char *seconds = value_of(c, f), *date = "", *time = "";
    size_t digits = strspn(seconds, "0123456789");

    if (digits > 0 && digits <= SECONDS_DIGITS_MAX && !seconds[digits]) {
        char text[WF_RFC3339_SIZE], abbreviation[WF_ZONE_ABBREVIATION_SIZE];
        wf_unix_ms at = strtoll(seconds, NULL, 10) * 1000;
        int64_t offset = 0;
        if (c->zone.lookup && c->zone.lookup(c->zone.name, at, &offset, abbreviation))
            at += offset;
        date = wf_arena_cut(c->arena, wf_rfc3339(at, text), strlen("2027-01-10"));
        time = wf_arena_cut(c->arena, text + strlen("2027-01-10T"), strlen("14:30"));
    }
    add_input(c, f, "Input.Date", WF_TEAMS_DATE, f->label, date);
    add_input(c, f, "Input.Time", WF_TEAMS_TIME,
              wf_arena_printf(c->arena, "Time (%s)", c->zone.name), time);
}

static void add_field(const struct card *c, const struct wf_chat_field *f)
{
    if (f->widget == WF_CHAT_PERSON)
        add_person(c, f);
    else if (f->widget == WF_CHAT_TIME)
        add_time(c, f);
    else if (wf_field_has_options(c->form, f))
        add_menu(c, f);
    else
        add_text_box(c, f);
    if (f->hint)
        json_array_append_new(c->body, json_pack("{ss ss ss ss sb sb}", "type", "TextBlock", "text",
                                                 f->hint, "size", "Small", "spacing", "Small",
                                                 "isSubtle", true, "wrap", true));
}

json_t *wf_teams_form(struct wf_arena *a, const struct wf_chat_form *layout,
                      const Wf__ChatForm *form, const char *id, struct wf_time_zone zone,
                      json_t *introduction)
{
    const char *read_seq = wf_chat_value(form->values, form->n_values, "read_seq");
    char abbreviation[WF_ZONE_ABBREVIATION_SIZE];
    int64_t offset = 0;
    bool known = zone.name && zone.lookup && zone.lookup(zone.name, 0, &offset, abbreviation);
    const struct card c = {a, form, known ? zone : (struct wf_time_zone){.name = "UTC"},
                           json_pack("[{ss ss ss ss sb}]", "type", "TextBlock", "text",
                                     layout->title, "size", "Medium", "weight", "Bolder", "wrap",
                                     true)};

    json_array_extend(c.body, introduction);
    json_decref(introduction);
    for (size_t i = 0; i < WF_CHAT_FIELDS; i++)
        if (wf_field_is_shown(form, &layout->fields[i]))
            add_field(&c, &layout->fields[i]);
    json_t *data =
        json_pack("{ss ss ss* ss ss}", "form", form->name, "subject", form->subject, "read_seq",
                  *read_seq ? read_seq : NULL, "zone", c.zone.name, "card", id);
    return json_pack("{ss ss so s[{ss ss ss so}]}", "type", "AdaptiveCard", "version", "1.5",
                     "body", c.body, "actions", "type", "Action.Execute", "title", layout->submit,
                     "verb", "form", "data", data);
}
