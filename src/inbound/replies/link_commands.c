// SPDX-License-Identifier: Apache-2.0
// The commands with which the reader of a link gives an alert to others, and their forms.
#include "inbound/replies/link_parts.h"

bool wf_link_may_pass_on(const struct link_page *p)
{
    return p->task == ALERTS && p->page->kind == WF__PAGE_KIND__ALERT && !p->resolved &&
           *p->alert->service && !(p->you && p->you->relieved) && !wf_link_reader_handed_over(p);
}

void wf_link_put_commands(struct link_page *p)
{
    for (size_t i = 0; i < p->v->n_commands && wf_link_may_pass_on(p); i++)
        wf_buf_printf(p->out, "<a class=\"button compact\" href=\"?" WF_LINK_FORM "=%s\">%s</a>\n",
                      p->v->commands[i].value, p->v->commands[i].label);
}

static void put_picker(struct link_page *p, const struct wf_chat_field *f)
{
    wf_buf_printf(p->out,
                  "<label class=\"stack tight\"><b>%s</b><select name=\"%s\"%s><option "
                  "value=\"\">Choose…",
                  f->label, f->name, f->optional ? "" : " required");
    for (const struct wf_chat_option *o = f->options; o->value; o++) {
        wf_standalone_put(p->out, "<option value=\"", o->value, SIZE_MAX, "\">");
        put(p, "", o->label, NAME, "");
    }
    wf_buf_printf(p->out, "</select><small>%s</small></label>\n", f->hint ? f->hint : "");
}

void wf_link_put_command_form(struct link_page *p)
{
    const struct wf_chat_form *form = p->v->form;
    size_t shown = 0;

    wf_buf_printf(p->out, "<div><h1>%s</h1>", form->title);
    put(p, "<p class=\"dim\">", p->alert->signal->summary, LINE, "</p></div>\n");
    if (p->many)
        put(p, "<p><b>This applies only to ", p->alert->id, NAME,
            ".</b> The page's other alerts stay with you.</p>\n");
    wf_link_open_form(p, "card body stack", p->v->form_word);
    wf_link_put_field(p, WF_LINK_FROM_PAGE, "1");
    wf_link_put_field(p, WF_LINK_ALERT, p->alert->id);
    for (size_t i = 0; i < WF_CHAT_FIELDS && form->fields[i].name; i++)
        if (form->fields[i].options->value) {
            put_picker(p, &form->fields[i]);
            shown++;
        }
    if (shown > 0)
        wf_buf_printf(p->out, "<button class=\"go\">%s</button>", form->submit);
    else
        wf_buf_puts(p->out, "<p>There is nobody else who could take this alert.</p>");
    wf_buf_puts(p->out, "</form><div class=\"dock idle\"></div>\n");
}
