// SPDX-License-Identifier: Apache-2.0
#include "state/postmortems/postmortem_published.h"

#include <string.h>

#include "domain/pager/postmortem.h"
#include "state/core/db/marks.h"
#include "state/core/events/events.h"
#include "state/status_page/stories.h"

static bool internal_as_published(struct wf_db *db, struct wf_arena *a, Wf__Postmortem *p)
{
    const Wf__Event *e = p->published_seq != 0 ? wf_event_read(db, a, p->published_seq) : NULL;

    if (!e || e->what_case != WF__EVENT__WHAT_POSTMORTEM || !e->postmortem->postmortem)
        return false;
    const Wf__Postmortem *published = e->postmortem->postmortem;
    p->state = WF__POSTMORTEM_STATE__PUBLISHED;
    p->edited = false;
    p->resolved_at = published->resolved_at;
    p->what_happened = published->what_happened;
    p->remedy = published->remedy;
    p->timeline_seqs = published->timeline_seqs;
    p->n_timeline_seqs = published->n_timeline_seqs;
    p->separate_versions = published->separate_versions;
    if (!p->separate_versions)
        p->apology = published->apology;
    return true;
}

static bool public_as_published(struct wf_db *db, struct wf_arena *a, Wf__Postmortem *p)
{
    const Wf__Bulletin *b =
        p->on_status_site ? wf_bulletin_read(db, a, wf_mark(db, WF_MARK_REVIEW, p->incident_id, ""))
                          : NULL;

    if (!b)
        return false;
    const struct wf_postmortem_text text = wf_postmortem_of_bulletin(a, b);
    if (!p->separate_versions)
        p->public_published_at = p->published_at;
    p->separate_versions = true;
    p->public_edited = false;
    p->public_title = b->headline;
    p->apology = text.sections[0].markdown;
    p->public_what_happened = text.n_sections > 1 ? text.sections[1].markdown : "";
    p->public_remedy = text.n_sections > 2 ? text.sections[2].markdown : "";
    return true;
}

bool wf_postmortem_as_published(struct wf_db *db, struct wf_arena *a, Wf__Postmortem *p,
                                Wf__PostmortemVersion version)
{
    return version == WF__POSTMORTEM_VERSION__PUBLIC ? public_as_published(db, a, p)
                                                     : internal_as_published(db, a, p);
}

bool wf_postmortem_is_as_published(struct wf_db *db, struct wf_arena *a, const Wf__Postmortem *p,
                                   Wf__PostmortemVersion version)
{
    Wf__Postmortem published = *p;

    if (!wf_postmortem_as_published(db, a, &published, version))
        return false;
    if (version == WF__POSTMORTEM_VERSION__PUBLIC)
        return strcmp(p->public_title, published.public_title) == 0 &&
               strcmp(p->apology, published.apology) == 0 &&
               strcmp(p->public_what_happened, published.public_what_happened) == 0 &&
               strcmp(p->public_remedy, published.public_remedy) == 0;
    if (p->n_timeline_seqs != published.n_timeline_seqs)
        return false;
    for (size_t i = 0; i < p->n_timeline_seqs; i++)
        if (p->timeline_seqs[i] != published.timeline_seqs[i])
            return false;
    return strcmp(p->what_happened, published.what_happened) == 0 &&
           strcmp(p->remedy, published.remedy) == 0;
}
