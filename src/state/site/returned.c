// SPDX-License-Identifier: Apache-2.0
#include "state/site/returned.h"

#include <string.h>
#include <sys/param.h>

#include "base/limits/spool.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/incident/incident.h"
#include "state/paging/alerts/ledger.h"
#include "state/paging/alerts/muster.h"
#include "state/paging/alerts/owners.h"
#include "state/paging/delivery/contacts.h"
#include "state/site/shown.h"
#include "state/site/site.h"
#include "state/site/stories.h"

#define USER_PART "user "
enum {
    COMPARED = 20,
    HISTORY_BYTES = 128 * 1024
}; // resolved and open incidents; of each one's story

// The components whose present state comes from a server that was cut off.
struct outage {
    struct wf_op *op;
    const Wf__Site *site;
    const Wf__Incident *inc;
    wf_unix_ms since; // that server knew nothing later
    const char *node;
    const Wf__Bulletin *now;
    const char **names; // one NULL if the story has no components
    size_t n;
};

void wf_returned_look(struct wf_op *op, const Wf__Incident *inc)
{
    struct wf_db *db = &op->s->db;
    const Wf__SpooledPost *post = op->spooled->post;
    int64_t earlier = wf_mark(db, WF_MARK_RETURNED, inc->id, "since");
    int64_t since = wf_db_int(db, 1, "SELECT at FROM events WHERE seq <= ? ORDER BY seq DESC", "i",
                              (int64_t)post->known_seq);

    wf_mark_set(db, WF_MARK_RETURNED, inc->id, "since", earlier != 0 ? MIN(earlier, since) : since);
    wf_mark_set(db, WF_MARK_RETURNED, inc->id,
                wf_arena_printf(op->arena, USER_PART "%s", post->commander), 1);
    wf_due_set(op, WF_DUE_RETURNED, inc->id, op->time + WF_MERGE_WAIT_MS);
}

static struct wf_story story_of(const struct outage *o, const Wf__Incident *inc)
{
    const Wf__Bulletin *last = wf_story_newest(&o->op->s->db, o->op->arena, inc->id);
    struct wf_story s = {0};
    int64_t bytes = HISTORY_BYTES;

    if (last)
        wf_story_read(&o->op->s->db, o->op->arena,
                      (struct wf_story_part){o->site, last->story, .bytes = &bytes}, &s);
    return s;
}

// True if an update that the server has not seen has improved the component.
static bool has_improved(const struct outage *o, const struct wf_story *s, const char *name)
{
    for (size_t i = 0; i + 1 < s->n; i++) {
        const Wf__Bulletin *b = s->posts[i];
        if (b->at_ms > o->since && !(b->no_quorum && strcmp(b->no_quorum->node, o->node) == 0) &&
            wf_bulletin_impact(b, name) < wf_bulletin_impact(s->posts[i + 1], name))
            return true;
    }
    return false;
}

// Fills in the outage. True if the incident itself had improved one of its components meanwhile.
static bool find_outage(struct outage *o)
{
    struct wf_story s = story_of(o, o->inc);
    bool returned = false;

    if (s.n == 0 || s.posts[0]->level == 0)
        return false;
    o->now = s.posts[0];
    o->names = (const char **)wf_arena_calloc(o->op->arena, o->now->n_groups + 1, sizeof(char *));
    for (size_t i = 0; i == 0 || i < o->now->n_groups; i++) {
        const char *name = o->now->n_groups > 0 ? o->now->groups[i] : NULL;
        enum wf_impact impact = wf_bulletin_impact(o->now, name);
        size_t first = 0;
        while (first + 1 < s.n && wf_bulletin_impact(s.posts[first + 1], name) >= impact)
            first++;
        const Wf__Bulletin *b = s.posts[first];
        if (!b->view || b->view->at_ms < o->since)
            continue;
        o->names[o->n++] = name;
        o->node = b->no_quorum->node;
        // An edit or a withdrawal leaves no update behind, but the author still saw the old state.
        returned |=
            has_improved(o, &s, name) ||
            wf_bulletin_impact(wf_author_saw(o->site, o->op->arena, b->view), name) >= impact;
    }
    return returned;
}

// For an incident that has told customers nothing.
static bool is_related(const struct outage *o, const Wf__Incident *other, const char *name)
{
    size_t n = other->n_component_groups;
    const char **names = wf_components_current(o->site, o->op->arena, other->component_groups, n);

    for (size_t i = 0; i < o->inc->n_services; i++)
        if (wf_group_place(other->services, other->n_services, o->inc->services[i]) <
            other->n_services)
            return true;
    return name && wf_group_place(names, n, name) < n;
}

static bool has_ended(const struct outage *o, const Wf__Incident *other)
{
    bool resolved = wf_timestamp_ms(other->resolved_at) > o->since, has_components = false;
    struct wf_story s = story_of(o, other);

    for (size_t k = 0; k < s.n; k++)
        has_components |= s.posts[k]->n_groups > 0;
    for (size_t i = 0; i < o->n; i++) {
        const char *name = has_components ? o->names[i] : NULL;
        if (resolved && s.n == 0 && is_related(o, other, o->names[i]))
            return true;
        for (size_t k = 0; resolved && k < s.n; k++)
            if (wf_bulletin_impact(s.posts[k], name) != WF_IMPACT_NONE)
                return true;
        if (has_improved(o, &s, name) &&
            wf_bulletin_impact(s.posts[0], name) < wf_bulletin_impact(o->now, o->names[i]))
            return true;
    }
    return false;
}

// Returns another incident that has ended the outage, or NULL.
static const Wf__Incident *find_twin(const struct outage *o)
{
    static const char *const queries[] = {
        "SELECT id FROM incidents WHERE resolved_at IS NOT NULL ORDER BY resolved_at DESC, id DESC",
        "SELECT id FROM incidents WHERE state <> 4 ORDER BY id DESC"};
    struct wf_db *db = &o->op->s->db;
    int64_t numbers[COMPARED];

    for (size_t k = 0; k < sizeof queries / sizeof *queries; k++) {
        size_t n = wf_rows_numbers(db, wf_db_query(db, queries[k], ""), numbers, COMPARED);
        for (size_t i = 0; i < n; i++) {
            const Wf__Incident *other =
                wf_incident_read(db, o->op->arena, (uint64_t)numbers[i], false);
            // A duplicate that was merged into a resolved incident has ended its own story.
            const Wf__Incident *kept = other ? wf_incident_survivor(db, o->op->arena, other) : NULL;
            if (kept && !kept->drill && (kept == other || kept->resolved_at) &&
                strcmp(kept->id, o->inc->id) != 0 && has_ended(o, other))
                return kept;
        }
    }
    return NULL;
}

static void choose(struct wf_op *op, struct wf_chosen *c, const char *user)
{
    if (wf_may_hold(op, user, WF__INCIDENT_ROLE__COMMANDER))
        wf_choose(op->arena, c, &user, 1, WF_PAGE_REASON(op->arena, COMMANDER));
}

// Chooses who commanded the incident on the servers that were cut off, and forgets them.
static void choose_cut_off(struct wf_op *op, const char *incident, struct wf_chosen *c)
{
    struct wf_db *db = &op->s->db;
    const char *part = USER_PART;

    while ((part = wf_rows_text(db, op->arena,
                                wf_db_query(db,
                                            "SELECT part FROM marks WHERE kind = ? AND name = ?"
                                            " AND part > ? ORDER BY part",
                                            "iss", (int64_t)WF_MARK_RETURNED, incident, part)))) {
        choose(op, c, part + strlen(USER_PART));
        wf_mark_set(db, WF_MARK_RETURNED, incident, part, 0);
    }
}

// twin may be NULL.
static void page(const struct outage *o, const Wf__Incident *twin, bool returned,
                 const struct wf_chosen *people)
{
    struct wf_op *op = o->op;
    const char *id = o->inc->id;
    bool mergeable = twin && twin->resolved_at && !twin->visibility && !o->inc->visibility;
    const struct wf_muster_call call = {
        .by = &wf_the_pager,
        .whose = id,
        .summary = wf_arena_printf(
            op->arena, "The status page shows an outage from a server that was cut off. %s %s %s",
            mergeable ? "If it is over: watchfire incident merge"
                      : "If it is over: watchfire status post",
            id, mergeable ? twin->id : "update TEXT --operational COMPONENT"),
        .kind = WF__ALERT_KIND__OUTAGE_RETURNED,
        .facts = WF_FACTS(.id = id, .other_id = mergeable ? twin->id : "", .number = returned,
                          .text = wf_bulletin_list(op->arena, o->names, o->names[0] ? o->n : 0)),
        .incident = o->inc,
        .low = !returned};
    const Wf__Alert *m = wf_muster_call(op, &call, people);

    wf_mark_set(&op->s->db, WF_MARK_RETURNED, id, "call", returned ? wf_alert_number(m->id) : 0);
    wf_mark_set(&op->s->db, WF_MARK_RETURNED, id, "twin",
                mergeable ? (int64_t)wf_incident_number(twin->id) : 0);
}

void wf_returned_fall_due(struct wf_op *op, const char *incident)
{
    struct wf_db *db = &op->s->db;
    struct outage o = {.op = op,
                       .site = wf_site_read(db, op->arena),
                       .inc = wf_incident_read(db, op->arena, wf_incident_number(incident), false),
                       .since = wf_mark(db, WF_MARK_RETURNED, incident, "since")};
    struct wf_chosen people = {0};

    wf_mark_set(db, WF_MARK_RETURNED, incident, "since", 0);
    choose_cut_off(op, incident, &people);
    if (!o.site || !o.inc || o.inc->resolved_at ||
        wf_mark(db, WF_MARK_RETURNED, incident, "call") != 0)
        return;
    bool returned = find_outage(&o);
    if (o.n == 0)
        return;
    const Wf__Incident *twin = returned ? NULL : find_twin(&o);
    size_t cut_off = people.n;
    choose(op, &people, o.inc->commander);
    if (!returned && !twin) {
        const char *commander = o.inc->commander;
        if (people.n > cut_off && wf_contacts_reach(db, op->arena, commander, WF__URGENCY__LOW))
            page(&o, NULL, false, &WF_ONE_CHOSEN(commander, WF_PAGE_REASON(op->arena, COMMANDER)));
        return;
    }
    if (twin)
        choose(op, &people, twin->commander);
    if (people.n == 0) // they have all lost their access
        wf_owners_admins(db, op->arena, &people);
    page(&o, twin, true, &people);
}

void wf_returned_settle(struct wf_op *op, const Wf__Incident *inc)
{
    int64_t call = wf_mark(&op->s->db, WF_MARK_RETURNED, inc->id, "call");

    if (call == 0)
        return;
    wf_mark_set(&op->s->db, WF_MARK_RETURNED, inc->id, "call", 0);
    wf_mark_set(&op->s->db, WF_MARK_RETURNED, inc->id, "twin", 0);
    wf_muster_dismiss(op, call, &wf_the_pager, "its cause is settled");
}
