// SPDX-License-Identifier: Apache-2.0
#include "query/status_page/entry_reading.h"

#include "domain/pager/outage_times.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/private_texts.h"
#include "state/core/queries/reader.h"
#include "state/incident/incident.h"
#include "state/responders/merge_plan.h"
#include "state/status_page/added_components.h"
#include "state/status_page/shown.h"
#include "state/status_page/site.h"
#include "state/status_page/stories.h"

// Returns the present state of the incident's story if that is open, or NULL.
static const Wf__Bulletin *open_state(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc)
{
    const Wf__Bulletin *last = wf_story_newest(db, a, inc->id);
    const Wf__Bulletin *now =
        last && last->level != 0 ? wf_story_present(db, a, last->story) : NULL;

    return now && now->level != 0 ? now : NULL;
}

static Wf__StatusEntry *entry_of(struct wf_arena *a, const Wf__Bulletin *now)
{
    if (!now)
        return NULL;
    Wf__StatusEntry *entry = WF_NEW(a, Wf__StatusEntry, wf__status_entry__init);
    entry->title = now->title;
    entry->component_groups = now->groups;
    entry->n_component_groups = now->n_groups;
    entry->states = WF_NEW(a, Wf__ComponentStates, wf__component_states__init);
    for (size_t i = 0; i < now->n_groups; i++)
        wf_states_add(a, entry->states, wf_bulletin_impact(now, now->groups[i]), now->groups[i]);
    return entry;
}

static void add_outage_times(struct wf_db *db, struct wf_arena *a, Wf__GetBriefResponse *brief)
{
    const Wf__Bulletin *last = wf_story_newest(db, a, brief->incident->id);
    struct wf_outage_period *periods;

    if (!last)
        return;
    const struct wf_story shown = wf_story_whole(db, a, last->story, NULL);
    size_t n = wf_story_periods(a, &shown, &periods);
    if (n == 0)
        return;
    brief->status_outage = WF_NEW(a, Wf__OutageTimes, wf__outage_times__init);
    brief->status_outage->started_at = wf_arena_time(a, periods[0].from);
    if (periods[n - 1].closing)
        brief->status_outage->ended_at = wf_arena_time(a, periods[n - 1].to);
    brief->status_outage_set = wf_story_has_set_times(&shown);
}

void wf_entry_brief(struct wf_db *db, struct wf_arena *a, Wf__GetBriefResponse *brief)
{
    const Wf__Incident *twin = wf_incident_twin(db, a, brief->incident);

    brief->status_entry = entry_of(a, open_state(db, a, brief->incident));
    Wf__StatusEntry *entry = brief->status_entry;
    if (entry)
        entry->added_groups =
            wf_added_components(db, a, brief->incident, entry->component_groups,
                                entry->n_component_groups, &entry->n_added_groups);
    add_outage_times(db, a, brief);
    brief->possible_duplicate_of = twin ? twin->id : "";
    brief->possible_duplicate_commander = twin ? twin->commander : "";
}

// --- PreviewMerge --------------------------------------------------------------------------------

static void say(struct wf_arena *a, Wf__PreviewMergeResponse *answer, const char *sentence)
{
    answer->effects = (const char **)wf_arena_grow(a, (void *)answer->effects, answer->n_effects++,
                                                   (void *)sentence);
}

// Returns "API (Major outage) and Web (Degraded performance)", or the state of a story without components.
static const char *states_in_words(struct wf_arena *a, const Wf__Bulletin *b)
{
    const char **words = (const char **)wf_arena_calloc(a, b->n_groups + 1, sizeof(char *));

    for (size_t i = 0; i < b->n_groups; i++)
        words[i] = wf_arena_printf(a, "%s (%s)", b->groups[i],
                                   wf_impact_words(wf_bulletin_impact(b, b->groups[i])));
    return b->n_groups > 0 ? wf_bulletin_list(a, words, b->n_groups)
                           : wf_impact_words(wf_bulletin_impact(b, NULL));
}

static void preview_page(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc,
                         const Wf__Incident *into, Wf__PreviewMergeResponse *answer)
{
    const Wf__Bulletin *own = open_state(db, a, inc), *kept = open_state(db, a, into);
    bool passes_on = wf_schema_version(db) >= WF_SCHEMA_7;

    if (!own) {
        say(a, answer, "The status page will not change.");
    } else if (!kept && into->resolved_at) {
        say(a, answer,
            wf_arena_printf(a, "Customers will see \"%s\" as resolved. That ends: %s.", own->title,
                            states_in_words(a, own)));
    } else if (!kept) {
        kept = own;
        say(a, answer,
            wf_arena_printf(a,
                            "Customers will still see \"%s\": %s. Its next update comes from %s.",
                            own->title, states_in_words(a, own), into->id));
    } else {
        const Wf__Bulletin *merge = wf_bulletin_of_merge(a, kept, own->story);
        struct wf_story_part part = {wf_site_read(db, a), kept->story, .newer = &merge,
                                     .n_newer = passes_on};
        kept = wf_story_read(db, a, part, NULL);
        say(a, answer,
            wf_arena_printf(a, "Customers will see \"%s\": %s. \"%s\" will link to it.",
                            kept->title, states_in_words(a, kept), own->title));
        if (!passes_on)
            say(a, answer,
                "Until the upgrade is finished, the duplicate's other components become "
                "operational.");
    }
    if (kept && into->resolved_at)
        say(a, answer,
            wf_arena_printf(a, "The entry stays open until you post that %s is resolved.",
                            into->id));
    answer->status_entry = entry_of(a, kept);
}

int wf_query_merge_preview(struct wf_state_reader *r, const Wf__PreviewMergeRequest *req,
                           ProtobufCMessage **out, struct wf_err *err)
{
    struct wf_arena *a = &r->arena;
    Wf__PreviewMergeResponse *answer =
        WF_NEW(a, Wf__PreviewMergeResponse, wf__preview_merge_response__init);
    uint64_t number, kept;
    int rc = wf_reader_need_incident(r, req->incident_id, &number, err);

    if (rc != WF_OK || (rc = wf_reader_need_incident(r, req->into, &kept, err)) != WF_OK)
        return rc;
    const Wf__Incident *inc = wf_incident_read(r->db, a, number, false);
    const Wf__Incident *into = wf_incident_read(r->db, a, kept, false);
    bool passes_on = wf_schema_version(r->db) >= WF_SCHEMA_7;
    *out = &answer->base;
    // MergeIncident says why it refuses these.
    if (!inc || !into || number == kept || inc->resolved_at || *into->duplicate_of || inc->drill ||
        into->drill || wf_is_private(inc) || wf_is_private(into) ||
        (into->visibility && !inc->visibility) || (into->resolved_at && !passes_on))
        return WF_OK;
    if (wf_schema_version(r->db) >= WF_SCHEMA_9) {
        const struct wf_merge_plan plan = wf_merge_plan(r->db, a, inc, into);
        answer->n_moves = wf_merge_plan_describe(r->db, a, &plan, &answer->moves);
    }
    if (wf_site_read(r->db, a))
        preview_page(r->db, a, inc, into, answer);
    if (passes_on && !inc->visibility)
        say(a, answer,
            wf_arena_printf(a,
                            into->resolved_at
                                ? "Everybody who follows %s will be told that %s is resolved."
                                : "Everybody who follows %s will get the updates of %s.",
                            inc->id, into->id));
    return WF_OK;
}
