// SPDX-License-Identifier: Apache-2.0
#include "inbound/replies/form_fields.h"

#include <string.h>

const char *wf_form_subject_line(struct wf_arena *a, const Wf__ChatForm *form)
{
    return *form->subject_title ? wf_arena_printf(a, "%s: %s", form->subject, form->subject_title)
                                : "";
}

static bool is_menu(const struct wf_chat_field *f)
{
    return f->widget == WF_CHAT_ONE || f->widget == WF_CHAT_SEVERAL ||
           f->widget == WF_CHAT_CHECKBOX;
}

bool wf_field_is_shown(const Wf__ChatForm *form, const struct wf_chat_field *f)
{
    return f->label && (!is_menu(f) || !f->optional || wf_field_has_options(form, f));
}

bool wf_field_has_options(const Wf__ChatForm *form, const struct wf_chat_field *f)
{
    struct wf_chat_option first;
    return is_menu(f) && wf_field_option(form, f, 0, &first);
}

bool wf_field_option(const Wf__ChatForm *form, const struct wf_chat_field *f, size_t i,
                     struct wf_chat_option *out)
{
    if (f->options ? !f->options[i].value : i >= form->n_choices)
        return false;
    *out = f->options ? f->options[i]
                      : (struct wf_chat_option){form->choices[i]->value, form->choices[i]->label};
    return true;
}

bool wf_field_is_chosen(const Wf__ChatForm *form, const struct wf_chat_field *f, const char *value)
{
    for (size_t i = 0; i < form->n_values; i++)
        if (strcmp(form->values[i]->name, f->name) == 0 &&
            strcmp(form->values[i]->value, value) == 0)
            return true;
    return false;
}
