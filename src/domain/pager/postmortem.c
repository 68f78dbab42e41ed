// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/postmortem.h"

#include <string.h>

#include "domain/pager/bulletin.h"

#define HAPPENED "What happened"
#define CHANGING "What we are changing"

const struct wf_postmortem_part wf_postmortem_parts[WF_POSTMORTEM_PARTS] = {
    {"what_happened", HAPPENED},
    {"remedy", CHANGING},
    {"public_title", "Public title"},
    {"apology", "Apology"},
    {"public_what_happened", HAPPENED ", for customers"},
    {"public_remedy", CHANGING ", for customers"},
};

static void add(struct wf_postmortem_text *t, const char *heading, const char *markdown)
{
    t->sections[t->n_sections++] = (struct wf_postmortem_section){heading, markdown};
}

struct wf_postmortem_text wf_postmortem_text(const Wf__Postmortem *p, Wf__PostmortemVersion version)
{
    bool is_public = version == WF__POSTMORTEM_VERSION__PUBLIC;
    bool own_text = is_public && p->separate_versions;
    struct wf_postmortem_text t = {.title =
                                       own_text && *p->public_title ? p->public_title : p->title};

    if (is_public || (!p->separate_versions && *p->apology))
        add(&t, "", p->apology);
    add(&t, HAPPENED, own_text ? p->public_what_happened : p->what_happened);
    add(&t, CHANGING, own_text ? p->public_remedy : p->remedy);
    return t;
}

void wf_postmortem_to_bulletin(struct wf_arena *a, const Wf__Postmortem *p, Wf__Bulletin *b)
{
    struct wf_postmortem_text t = wf_postmortem_text(p, WF__POSTMORTEM_VERSION__PUBLIC);

    b->headline = p->public_title;
    b->body =
        wf_arena_printf(a, "%s" WF_BULLETIN_EVENTS "%s" WF_BULLETIN_REMEDY "%s",
                        t.sections[0].markdown, t.sections[1].markdown, t.sections[2].markdown);
}

struct wf_postmortem_text wf_postmortem_of_bulletin(struct wf_arena *a, const Wf__Bulletin *b)
{
    static const struct {
        const char *separator, *heading;
    } later[] = {{WF_BULLETIN_EVENTS, HAPPENED}, {WF_BULLETIN_REMEDY, CHANGING}};
    struct wf_postmortem_text t = {.title = *b->headline ? b->headline : b->title};
    char *rest = wf_arena_copy(a, b->body, strlen(b->body));

    add(&t, "", rest);
    for (size_t i = 0; i < sizeof later / sizeof *later; i++) {
        char *at = strstr(rest, later[i].separator);
        if (!at) // a redaction may have removed it
            continue;
        *at = '\0';
        rest = at + strlen(later[i].separator);
        add(&t, later[i].heading, rest);
    }
    return t;
}
