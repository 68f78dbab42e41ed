// SPDX-License-Identifier: Apache-2.0
// Handovers on the page behind a link: who gave the alert away, who has it now, and the forms for a note and a snooze.
#include <string.h>

#include "inbound/replies/link_parts.h"

enum {
    HOLDERS_NAMED = 3,
    DRAFT = 50000
}; // a draft that is too long for a note still comes back whole

static bool is_one_open_alert(const struct link_page *p)
{
    return p->task == ALERTS && !p->many && !p->resolved;
}

static bool is_reader(const struct link_page *p, const char *user)
{
    return strcmp(user, p->page->user) == 0;
}

static bool is_being_paged(const struct link_page *p, const Wf__PagedPerson *who)
{
    return who != p->you && who->rules_done_at && !who->unreachable;
}

static size_t count_being_paged(const struct link_page *p)
{
    size_t n = 0;

    for (size_t i = 0; i < p->alert->n_people; i++)
        n += is_being_paged(p, p->alert->people[i]);
    return n;
}

bool wf_link_reader_handed_over(const struct link_page *p)
{
    const Wf__PagedPerson *you = p->you;

    if (!is_one_open_alert(p) || !you || you->rules_done_at)
        return false;
    // Whoever has escalated it, or had it before it paged again, stays responsible until it reaches somebody else.
    return you->relieved ||
           (p->alert->state == WF__ALERT_STATE__TRIGGERED &&
            (you->answer == WF__ANSWER__ESCALATE || you->earlier) && count_being_paged(p) > 0);
}

// --- who gave it away, and who has it -----------------------------------------------------------

static void put_actor(struct link_page *p, const struct wf_handover_actor *by, const char *did)
{
    put(p, "<bdi>", is_reader(p, by->user) ? "You" : by->name, NAME, "</bdi>");
    wf_buf_puts(p->out, did);
}

static void put_being_paged(struct link_page *p)
{
    size_t n = count_being_paged(p), named = 0;

    if (n == 0)
        wf_buf_puts(p->out, "Nobody is being paged for it at the moment.");
    for (size_t i = 0; i < p->alert->n_people && i < WF_PAGED_MAX && named < HOLDERS_NAMED; i++)
        if (is_being_paged(p, p->alert->people[i])) {
            named++;
            put(p,
                named == 1   ? "It is now with <b><bdi>"
                : named == n ? " and <b><bdi>"
                             : ", <b><bdi>",
                p->b->people[i], NAME, "</bdi></b>");
        }
    if (n > named)
        wf_buf_printf(p->out, " and %zu more", n - named);
    if (n > 0)
        wf_buf_printf(p->out, ", who %s not acknowledged yet.", n == 1 ? "has" : "have");
}

void wf_link_put_handover(struct link_page *p)
{
    const struct wf_briefing *b = &p->v->briefing;
    const Wf__Service *service = p->v->delivery->service;
    bool handed_over = wf_link_reader_handed_over(p);

    if (!is_one_open_alert(p) || !(b->mover.user || b->reassigner.user || handed_over))
        return;
    wf_buf_puts(p->out, "<p>");
    if (b->mover.user) {
        put_actor(p, &b->mover, " moved this alert to ");
        put(p, "<bdi>",
            service && *service->display_name ? service->display_name : p->alert->service, NAME,
            "</bdi>. ");
    }
    if (b->reassigner.user)
        put_actor(p, &b->reassigner,
                  p->you && !p->you->relieved && p->you->reason && *p->you->reason->reassigned_by
                      ? " reassigned this alert to you. "
                      : " reassigned this alert. ");
    if (handed_over && p->alert->state == WF__ALERT_STATE__ACKNOWLEDGED)
        put(p, "It is now with <b><bdi>", p->b->responder, NAME, "</bdi></b>.");
    else if (handed_over)
        put_being_paged(p);
    wf_buf_puts(p->out, "</p>\n");
}

const char *wf_link_handover_of(const struct link_page *p, const Wf__PagedPerson *who)
{
    const struct wf_briefing *b = &p->v->briefing;

    if (!who->relieved || !*p->alert->service)
        return NULL;
    if (b->reassigner.user && strcmp(b->reassigner.user, who->user) == 0)
        return "reassigned it";
    if (b->mover.user && strcmp(b->mover.user, who->user) == 0)
        return "moved it";
    return "had it before";
}

// --- forms --------------------------------------------------------------------------------------

static void open_form(struct link_page *p, const char *summary, bool open, const char *word,
                      const char *classes)
{
    wf_buf_printf(p->out,
                  "<details class=\"card\"%s><summary class=\"body link\">%s</summary><form "
                  "class=\"body %s\" method=\"post\" action=\"?\"><input type=\"hidden\" "
                  "name=\"" WF_LINK_FROM_PAGE "\" value=\"1\"><input type=\"hidden\" name=\"do\" "
                  "value=\"%s\">",
                  open ? " open" : "", summary, classes, word);
}

void wf_link_put_note_form(struct link_page *p)
{
    const char *draft = p->v->draft ? p->v->draft : "";

    if (!p->v->may_write || p->v->only_answers || p->task != ALERTS ||
        p->page->kind != WF__PAGE_KIND__ALERT || (p->v->no_quorum && !*draft))
        return;
    g_autofree char *summary =
        g_strconcat("Add a note", p->many ? " to " : "", p->many ? p->alert->id : "", NULL);
    open_form(p, summary, *draft, WF_LINK_NOTE, "stack tight");
    put(p, "<input type=\"hidden\" name=\"" WF_LINK_ALERT "\" value=\"", p->alert->id, NAME, "\">");
    wf_standalone_put(p->out,
                      "<textarea name=\"" WF_LINK_TEXT "\" aria-label=\"Note\" rows=\"3\" "
                      "dir=\"auto\" required>",
                      draft, DRAFT, "</textarea><button>Add note</button></form></details>\n");
}

void wf_link_put_snooze_form(struct link_page *p)
{
    static const struct {
        unsigned seconds;
        const char *label;
    } choices[] = {{15 * 60, "15 minutes"},
                   {3600, "1 hour"},
                   {4 * 3600, "4 hours"},
                   {8 * 3600, "8 hours"},
                   {86400, "1 day"}};
    bool is_theirs = p->waiting || p->many || is_reader(p, p->alert->acknowledged_by);

    if (!p->v->may_write || p->task != ALERTS || !can_respond(p) || !is_theirs ||
        wf_link_reader_handed_over(p) ||
        (p->page->answers & (1U << WF__ANSWER__SNOOZE | 1U << WF__ANSWER__RESOLVE)))
        return;
    g_autofree char *summary = g_strconcat("Snooze", p->all, NULL);
    open_form(p, summary, false, "snooze", "actions");
    for (size_t i = 0; i < G_N_ELEMENTS(choices); i++)
        wf_buf_printf(p->out, "<button name=\"" WF_LINK_SECONDS "\" value=\"%u\">%s</button>",
                      choices[i].seconds, choices[i].label);
    wf_buf_puts(p->out, "</form></details>\n");
}
