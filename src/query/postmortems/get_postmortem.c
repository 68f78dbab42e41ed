// SPDX-License-Identifier: Apache-2.0
// GetPostmortem, which state/postmortems/postmortem.h declares.
#include <string.h>

#include "query/outages/outage_summary.h"
#include "query/postmortems/follow_ups.h"
#include "state/core/events/events.h"
#include "state/core/private_texts.h"
#include "state/core/queries/reader.h"
#include "state/incident/incident.h"
#include "state/postmortems/actions.h"
#include "query/incident/alert_timeline.h"
#include "state/postmortems/postmortem.h"
#include "state/postmortems/postmortem_published.h"
#include "state/status_page/stories.h"

enum { LINE_MAX_BYTES = 1000 };

// What was corrected is not shown without its correction.
static Wf__TimelineLine *line_of(struct wf_db *db, struct wf_arena *a, const Wf__Event *e)
{
    Wf__TimelineLine *l = wf_event_timeline_line(a, e);
    const Wf__Event *fix = e->corrected_by != 0 ? wf_event_read(db, a, e->corrected_by) : NULL;

    if (fix && fix->what_case == WF__EVENT__WHAT_CORRECTION)
        l->text = wf_arena_printf(a, "%s (Corrected: %s)",
                                  wf_arena_cut(a, l->text, LINE_MAX_BYTES / 2 - 20),
                                  wf_arena_cut(a, fix->correction->text, LINE_MAX_BYTES / 2));
    else if (strlen(l->text) > LINE_MAX_BYTES)
        l->text = wf_arena_printf(a, "%s…", wf_arena_cut(a, l->text, LINE_MAX_BYTES - strlen("…")));
    return l;
}

// The title that wf_story_postmortem() would give the story. The incident's own title is internal.
static const char *story_title(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc)
{
    const Wf__Bulletin *last = wf_story_newest(db, a, inc->id);
    Wf__Bulletin first = WF__BULLETIN__INIT;

    first.groups = inc->component_groups;
    first.n_groups = inc->n_component_groups;
    return last ? last->title : wf_story_title(db, a, &first);
}

int wf_query_postmortem(struct wf_state_reader *r, const Wf__GetPostmortemRequest *q,
                        ProtobufCMessage **out, struct wf_err *err)
{
    struct wf_arena *a = &r->arena;
    Wf__GetPostmortemResponse *answer =
        WF_NEW(a, Wf__GetPostmortemResponse, wf__get_postmortem_response__init);
    uint64_t number;
    int rc = wf_reader_need_incident(r, q->incident_id, &number, err);

    if (rc != WF_OK)
        return rc;
    const Wf__Incident *inc = wf_incident_read(r->db, a, number, false);
    Wf__Postmortem *p = wf_postmortem_read(r->db, a, inc);
    if (wf_is_private(inc))
        return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_PRIVATE_INCIDENT,
                              "%s is private, and everyone can read post-mortems: its commander "
                              "must open it to everyone first",
                              inc->id);
    if (!p)
        return wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_NO_POSTMORTEM, WF_NO_POSTMORTEM_YET,
                              q->incident_id);
    if (q->published && !wf_postmortem_as_published(r->db, a, p, q->published))
        return wf_fail_reason(
            err, WF_NOT_FOUND, WF_WHY_NO_POSTMORTEM,
            "the %s version of the post-mortem of %s is not published",
            q->published == WF__POSTMORTEM_VERSION__PUBLIC ? "public" : "internal", inc->id);
    p->timeline = wf_reader_rows(r, p->n_timeline_seqs + 1);
    p->n_timeline = 0;
    for (size_t i = 0; i < p->n_timeline_seqs; i++) {
        const Wf__Event *e = wf_event_read(r->db, a, p->timeline_seqs[i]);
        if (e)
            p->timeline[p->n_timeline++] = line_of(r->db, a, e);
    }
    if (q->with_alerts) {
        wf_timeline_add_alerts(r->db, a, p);
        answer->default_public_title = story_title(r->db, a, inc);
    }
    if (q->published != WF__POSTMORTEM_VERSION__PUBLIC)
        answer->outage_summary = wf_outage_summary(r, number, WF_SUMMARY_FULL);
    answer->public_url = wf_postmortem_public_url(r->db, a, p);
    p->n_actions = wf_actions_of(r->db, a, number, &p->actions);
    if (q->with_tasks)
        wf_follow_ups_add_tasks(r->db, a, p);
    wf_postmortem_add_times(a, inc, p);
    answer->postmortem = p;
    *out = &answer->base;
    return WF_OK;
}
