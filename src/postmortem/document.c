// SPDX-License-Identifier: Apache-2.0
#include "postmortem/document.h"

#include <stdio.h>
#include <string.h>

#include "base/text/utf8.h"
#include "proto/time.h"

// What stands around each kind of text.
struct format {
    const char *title[2], *heading[2], *paragraph[2], *table[2], *row[2], *head[2], *cell[2];
    const char *below_head; // of each column; NULL: nothing
    const char *signs;      // what would be markup
};

static const struct format markdown = {.title = {"# ", "\n\n"},
                                       .heading = {"## ", "\n\n"},
                                       .paragraph = {"", "\n\n"},
                                       .table = {"", "\n"},
                                       .row = {"|", "\n"},
                                       .head = {" ", " |"},
                                       .cell = {" ", " |"},
                                       .below_head = "---|",
                                       .signs = "\\`*_[]<>#|&~"};
static const struct format html = {.title = {"<h1 dir=\"auto\">", "</h1>\n"},
                                   .heading = {"<h2>", "</h2>\n"},
                                   .paragraph = {"<p dir=\"auto\">", "</p>\n"},
                                   .table = {"<table>\n", "</table>\n"},
                                   .row = {"<tr>", "</tr>\n"},
                                   .head = {"<th scope=\"col\">", "</th>"},
                                   .cell = {"<td dir=\"auto\">", "</td>"},
                                   .signs = "&<>\"'"};

static const char style[] =
    ":root{color-scheme:light dark}"
    "body{font:1rem/1.55 system-ui,sans-serif;max-width:46rem;margin:2.5rem auto;padding:0 1rem}"
    "h1{font-size:1.7rem;line-height:1.2}h2{font-size:1.15rem;margin:2.2rem 0 .5rem}"
    "h1,p{overflow-wrap:anywhere}p{white-space:pre-wrap}h1+p{opacity:.75}"
    "table{border-collapse:collapse;width:100%;font-size:.92rem;font-variant-numeric:tabular-nums}"
    "th,td{text-align:start;vertical-align:top;padding:.4rem .9rem .4rem 0;"
    "border-bottom:1px solid #8884}td:last-child{overflow-wrap:anywhere;width:55%}";

struct writer {
    struct wf_buf *out;
    const struct format *f;
    const char *escaped; // the characters to escape
};

// lines: line feeds and tabs stay.
static void text(const struct writer *w, const char *s, bool lines)
{
    uint32_t c;
    for (size_t n, left = strlen(s); left > 0; s += n, left -= n) {
        n = wf_utf8_next(s, left, &c);
        if (c == '\r' && s[1] == '\n')
            continue;
        if ((c == '\n' || c == '\t') && lines)
            wf_buf_putc(w->out, *s);
        else if (wf_utf8_is_control(c))
            wf_buf_putc(w->out, ' ');
        else if (c >= 0x80 || !strchr(w->escaped, (int)c))
            wf_buf_append(w->out, s, n);
        else if (w->f == &html)
            wf_buf_printf(w->out, "&#%u;", c);
        else
            wf_buf_printf(w->out, "\\%c", *s);
    }
}

static void put(const struct writer *w, const char *const around[2], const char *s)
{
    wf_buf_puts(w->out, around[0]);
    text(w, s, around == w->f->paragraph);
    wf_buf_puts(w->out, around[1]);
}

// cells ends with NULL.
static void row(const struct writer *w, const char *const around[2], const char *const *cells)
{
    wf_buf_puts(w->out, w->f->row[0]);
    for (const char *const *c = cells; *c; c++)
        put(w, around, *c);
    wf_buf_puts(w->out, w->f->row[1]);
}

static void begin_table(const struct writer *w, const char *heading, const char *const *heads)
{
    put(w, w->f->heading, heading);
    wf_buf_puts(w->out, w->f->table[0]);
    row(w, w->f->head, heads);
    if (!w->f->below_head)
        return;
    wf_buf_puts(w->out, w->f->row[0]);
    for (; *heads; heads++)
        wf_buf_puts(w->out, w->f->below_head);
    wf_buf_puts(w->out, w->f->row[1]);
}

enum { DATE = 10, MINUTE = 16 };

// Returns "2012-06-30 03:18", or so many bytes of it.
static const char *utc(const Google__Protobuf__Timestamp *t, size_t len, char out[WF_RFC3339_SIZE])
{
    wf_rfc3339(wf_timestamp_ms(t), out);
    out[DATE] = ' ';
    out[len] = '\0';
    return out;
}

static void facts(const struct writer *w, const Wf__Postmortem *p)
{
    char from[WF_RFC3339_SIZE], to[WF_RFC3339_SIZE], published[WF_RFC3339_SIZE], line[300];
    bool final = p->state == WF__POSTMORTEM_STATE__PUBLISHED && !p->edited;
    snprintf(line, sizeof line, "Post-mortem of %s, from %s to %s UTC. Owner: %s. %s%s.",
             p->incident_id, utc(p->declared_at, MINUTE, from), utc(p->resolved_at, MINUTE, to),
             p->owner, final ? "Published " : "DRAFT, not published",
             final ? utc(p->published_at, DATE, published) : "");
    put(w, w->f->paragraph, line);
}

static void part(const struct writer *w, const char *heading, const char *s)
{
    put(w, w->f->heading, heading);
    put(w, w->f->paragraph, *s ? s : "(not written yet)");
}

static void timeline(const struct writer *w, const Wf__Postmortem *p)
{
    char at[WF_RFC3339_SIZE];
    begin_table(w, "Timeline", (const char *const[]){"UTC", "Who", "What", NULL});
    for (size_t i = 0; i < p->n_timeline; i++) {
        const Wf__TimelineLine *l = p->timeline[i];
        row(w, w->f->cell,
            (const char *const[]){utc(l->at, MINUTE, at), l->actor,
                                  *l->description ? l->description : l->text, NULL});
    }
    wf_buf_puts(w->out, w->f->table[1]);
}

static void actions(const struct writer *w, const Wf__Postmortem *p)
{
    char by[WF_RFC3339_SIZE];
    begin_table(w, "Actions", (const char *const[]){"State", "Owner", "By", "Action", NULL});
    for (size_t i = 0; i < p->n_actions; i++) {
        const Wf__Action *x = p->actions[i];
        const char *state = x->overdue                           ? "OVERDUE"
                            : x->state == WF__ACTION_STATE__OPEN ? "open"
                            : x->state == WF__ACTION_STATE__DONE ? "done"
                                                                 : "dropped";
        row(w, w->f->cell,
            (const char *const[]){state, x->owner, utc(x->due_at, DATE, by), x->title, NULL});
    }
    wf_buf_puts(w->out, w->f->table[1]);
}

void wf_document_write(struct wf_buf *out, const Wf__Postmortem *p, Wf__DocumentFormat format)
{
    const struct format *f = format == WF__DOCUMENT_FORMAT__HTML ? &html : &markdown;
    const struct writer w = {out, f, f->signs};
    const struct writer prose = {out, f, f == &markdown ? "" : f->signs};
    const struct writer cells = {out, f, f == &markdown ? "|" : f->signs};
    if (w.f == &html) {
        wf_buf_puts(out, "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n"
                         "<meta name=\"viewport\" content=\"width=device-width\">\n");
        put(&w, (const char *const[]){"<title>Post-mortem: ", "</title>\n"}, p->title);
        wf_buf_printf(out, "<style>%s</style>\n", style);
    }
    put(&w, w.f->title, p->title);
    facts(&w, p);
    part(&prose, "Our apology", p->apology);
    part(&prose, "What happened", p->what_happened);
    if (p->n_timeline > 0)
        timeline(&w, p);
    part(&prose, "The remedy", p->remedy);
    if (p->n_actions > 0)
        actions(&cells, p);
}
