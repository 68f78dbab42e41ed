// SPDX-License-Identifier: Apache-2.0
// The subject and the text part.
#include "delivery/notify/email/email.h"

#include <glib.h>
#include <string.h>

#include "documents/markdown/markdown.h"
#include "domain/pager/bulletin.h"
#include "domain/pager/match/signal.h"

void wf_email_label_repeat(struct wf_arena *a, struct wf_email *e)
{
    const char *lead = e->lead ? e->lead : "";
    const char *gap = !*lead ? "" : strchr(".!?", lead[strlen(lead) - 1]) ? " " : ". ";

    e->lead = wf_arena_printf(a, "%s%sThis may be a repeat.", lead, gap);
}

void wf_email_fact(struct wf_email *e, const char *name, const char *value)
{
    size_t n = 0;

    while (n < WF_EMAIL_FACTS && e->facts[n].name)
        n++;
    if (n < WF_EMAIL_FACTS && wf_email_has(value))
        e->facts[n] = (struct wf_email_fact){name, value};
}

static char *one_line(struct wf_arena *a, const char *text)
{
    return g_strstrip(g_strdelimit(wf_bulletin_plain(a, text), "\n", ' '));
}

const char *wf_email_subject(struct wf_arena *a, const struct wf_email *e)
{
    enum { WORD_MAX = 15 }; // bytes that may be lost to end the subject with a whole word
    const char *subject = one_line(a, e->subject);

    if (g_utf8_strlen(subject, -1) <= WF_SUBJECT_CHARACTERS)
        return subject;
    const char *cut = g_utf8_offset_to_pointer(subject, WF_SUBJECT_CHARACTERS - 1), *end = cut;
    while (*end != ' ' && cut - end < WORD_MAX)
        end--;
    end = *end == ' ' ? end : cut;
    while (end > subject && strchr(" ,:;", end[-1]))
        end--;
    return wf_arena_printf(a, "%.*s…", (int)(end - subject), subject);
}

const char *wf_email_footer(struct wf_arena *a, const struct wf_email *e)
{
    const char *why = e->why ? e->why : "";

    if (!wf_email_has(e->time_zone))
        return why;
    const char *slash = strrchr(e->time_zone, '/');
    const char *place = g_strdelimit(wf_arena_text(a, slash ? slash + 1 : e->time_zone), "_", ' ');
    return wf_arena_printf(a, "%s%sTimes are in %s%s.", why, *why ? " " : "", place,
                           slash && strncmp(e->time_zone, "Etc/", 4) != 0 ? " time" : "");
}

struct text {
    struct wf_arena *a;
    const char *all;
    bool new_paragraph;
};

static void put(struct text *t, const char *text)
{
    if (!wf_email_has(text))
        return;
    const char *gap = !*t->all ? "" : t->new_paragraph ? "\n\n" : "\n";
    t->all = wf_arena_printf(t->a, "%s%s%s", t->all, gap, text);
    t->new_paragraph = false;
}

static void put_line(struct text *t, const char *text)
{
    put(t, text ? one_line(t->a, text) : NULL);
}

static void put_named(struct text *t, const char *name, const char *value)
{
    if (wf_email_has(value))
        put_line(t, wf_arena_printf(t->a, "%s: %s", name, value));
}

static const char *section_text(struct wf_arena *a, const struct wf_email_section *s)
{
    if (s->format == WF_EMAIL_MARKDOWN) {
        WF_SCOPED_BUF(plain, WF_MARKDOWN_OUTPUT_MAX(strlen(s->text)));
        wf_markdown_plain(&plain, s->text);
        return wf_bulletin_plain(a, plain.failed ? s->text : wf_buf_text(&plain));
    }
    char *text = g_strchomp(wf_bulletin_plain(a, s->text));
    if (s->format == WF_EMAIL_ALIGNED)
        return text;
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    g_autofree char *quoted = g_strjoinv("\n> ", lines);
    return wf_arena_printf(a, "> %s", quoted);
}

static void put_sections(struct text *t, const struct wf_email *e)
{
    for (const struct wf_email_section *s = e->sections; s < e->sections + WF_EMAIL_SECTIONS; s++) {
        if (!wf_email_has(s->text))
            continue;
        const char *text = section_text(t->a, s);
        bool block = s->format != WF_EMAIL_MARKDOWN || strchr(text, '\n');
        t->new_paragraph = true;
        put(t, wf_email_has(s->label)
                   ? wf_arena_printf(t->a, "%s:%c%s", s->label, block ? '\n' : ' ', text)
                   : text);
    }
}

static void put_items(struct text *t, const struct wf_email *e)
{
    for (const struct wf_email_item *i = e->items; i < e->items + WF_EMAIL_ITEMS && i->title; i++) {
        t->new_paragraph = wf_email_has(i->heading);
        put_line(t, i->heading);
        put_line(t, wf_arena_printf(t->a, "- %s %s", i->title, i->text));
        if (wf_email_has(i->advice))
            put(t, wf_arena_printf(t->a, "  %s", one_line(t->a, i->advice)));
    }
}

static void put_facts(struct text *t, const struct wf_email *e)
{
    t->new_paragraph = true;
    for (size_t i = 0; i < WF_EMAIL_FACTS && e->facts[i].name; i++)
        put_named(t, e->facts[i].name, e->facts[i].value);
}

static void put_actions(struct text *t, const struct wf_email *e)
{
    t->new_paragraph = true;
    put_named(t, e->button.text, e->button.url);
    put_line(t, e->note);
    put_named(t, e->other.text, e->other.url);
}

const char *wf_email_text(struct wf_arena *a, const struct wf_email *e)
{
    struct text t = {a, "", false};

    if (!strstr(wf_email_subject(a, e), one_line(a, e->heading)))
        put_line(&t, e->heading);
    put_line(&t, e->lead);
    put_items(&t, e);
    if (e->button_first) {
        put_actions(&t, e);
        put_facts(&t, e);
        put_sections(&t, e);
    } else {
        put_sections(&t, e);
        put_facts(&t, e);
        put_actions(&t, e);
    }
    t.new_paragraph = true;
    put_line(&t, wf_email_footer(a, e));
    put_named(&t, e->footer.text, e->footer.url);
    return wf_arena_printf(a, "%s\n", *t.all ? t.all : one_line(a, e->heading));
}
