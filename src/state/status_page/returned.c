// SPDX-License-Identifier: Apache-2.0
#include "state/status_page/returned.h"

#include <string.h>
#include <strings.h>
#include <sys/param.h>

#include "base/limits/spool.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/incident/incident.h"
#include "state/alerts/ledger.h"
#include "state/responders/muster.h"
#include "state/self_monitoring/owners.h"
#include "state/contact_methods/contacts.h"
#include "state/status_page/shown.h"
#include "state/status_page/site.h"
#include "state/status_page/stories.h"

// Prefixes of the parts of WF_MARK_LATE_POSTS.
#define USER_PART     "user "
#define CALL_PART     "call "
#define IMPROVED_PART "improved "
enum {
    COMPARED = 20,             // resolved incidents, and as many open incidents
    HISTORY_BYTES = 128 * 1024 // of a story
};

// The components whose present state comes from a server that was cut off.
struct outage {
    struct wf_op *op;
    const Wf__Site *site;
    const Wf__Incident *inc;
    wf_unix_ms since; // that server knew nothing later
    uint64_t first;   // the first bulletin that has come from it
    const Wf__Bulletin *now;
    const char **names; // one NULL if the story has no components
    const char **nodes; // the server of each
    size_t n;
};

// Moves *part, which begins as NULL, to the incident's next mark with that prefix. False after the last.
static bool next_part(struct wf_op *op, const char *incident, const char *prefix, const char **part)
{
    struct wf_db *db = &op->s->db;
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT part FROM marks WHERE kind = ? AND name = ? AND part > ? ORDER BY part", "iss",
        (int64_t)WF_MARK_LATE_POSTS, incident, *part ? *part : prefix);

    *part = wf_rows_text(db, op->arena, q);
    return *part && strncmp(*part, prefix, strlen(prefix)) == 0;
}

static int64_t take_mark(struct wf_db *db, const char *incident, const char *part)
{
    int64_t value = wf_mark(db, WF_MARK_LATE_POSTS, incident, part);

    wf_mark_set(db, WF_MARK_LATE_POSTS, incident, part, 0);
    return value;
}

static void keep_lowest(struct wf_db *db, const char *incident, const char *part, int64_t value)
{
    int64_t earlier = wf_mark(db, WF_MARK_LATE_POSTS, incident, part);

    wf_mark_set(db, WF_MARK_LATE_POSTS, incident, part, earlier != 0 ? MIN(earlier, value) : value);
}

static struct wf_story read_story(struct wf_op *op, uint64_t story)
{
    struct wf_db *db = &op->s->db;
    int64_t bytes = HISTORY_BYTES;
    struct wf_story_part part = {wf_site_read(db, op->arena), story, .bytes = &bytes};
    struct wf_story s;

    wf_story_read(db, op->arena, part, &s);
    return s;
}

static struct wf_story story_of(const struct outage *o, const Wf__Incident *inc)
{
    const Wf__Bulletin *last = wf_story_newest(&o->op->s->db, o->op->arena, inc->id);

    return last ? read_story(o->op, last->story) : (struct wf_story){0};
}

static enum wf_impact impact_now(const struct wf_story *s, const char *name)
{
    return s->n > 0 ? wf_bulletin_impact(s->posts[0], name) : WF_IMPACT_NONE;
}

static bool has_components(const struct wf_story *s)
{
    for (size_t i = 0; i < s->n; i++)
        if (s->posts[i]->n_groups > 0)
            return true;
    return false;
}

// --- improvements ---

struct wf_story wf_returned_before_change(struct wf_op *op, uint64_t story)
{
    return wf_has_schema(op, WF_SCHEMA_7) && !op->s->alone ? read_story(op, story)
                                                           : (struct wf_story){0};
}

void wf_returned_after_change(struct wf_op *op, const struct wf_story *before)
{
    if (impact_now(before, NULL) == WF_IMPACT_NONE)
        return;
    const Wf__Bulletin *b = before->posts[0];
    const char *owner = wf_story_owner(&op->s->db, op->arena, b->story);
    if (wf_incident_number(owner) == 0)
        return;
    struct wf_story after = read_story(op, b->story);
    size_t n = has_components(before) ? b->n_groups : 1;
    for (size_t i = 0; i < n; i++) {
        const char *name = b->n_groups > 0 ? b->groups[i] : NULL;
        if (impact_now(&after, name) >= impact_now(before, name))
            continue;
        const char *part =
            wf_arena_printf(op->arena, IMPROVED_PART "%s/%s",
                            op->no_quorum ? op->no_quorum->node : "", name ? name : "");
        wf_mark_set(&op->s->db, WF_MARK_LATE_POSTS, owner, part, op->time);
    }
}

// True if the incident has improved the outage's component i, and the server that was cut off did not know.
static bool has_improved(const struct outage *o, const Wf__Incident *inc, size_t i)
{
    struct wf_op *op = o->op;
    const char *own = wf_arena_printf(op->arena, IMPROVED_PART "%s/", o->nodes[i]);

    for (const char *part = NULL; next_part(op, inc->id, IMPROVED_PART, &part);) {
        const char *name = wf_site_current_name(o->site, strchr(part, '/') + 1);
        // An entry without components may be about any component of another entry.
        bool matches = !o->names[i] || (*name ? strcasecmp(name, o->names[i]) == 0 : inc != o->inc);
        if (matches && strncmp(part, own, strlen(own)) != 0 &&
            wf_mark(&op->s->db, WF_MARK_LATE_POSTS, inc->id, part) > o->since)
            return true;
    }
    return false;
}

// --- after a spool is merged ---

void wf_returned_look(struct wf_op *op, const Wf__Incident *inc, const Wf__Bulletin *b)
{
    struct wf_db *db = &op->s->db;
    const Wf__SpooledPost *post = op->spooled->post;
    int64_t since = wf_db_int(db, 1, "SELECT at FROM events WHERE seq <= ? ORDER BY seq DESC", "i",
                              (int64_t)post->known_seq);

    // After a restore, that number may belong to a later event.
    keep_lowest(db, inc->id, "since", MIN(since, wf_when(op)));
    keep_lowest(db, inc->id, "first", (int64_t)b->number);
    wf_mark_set(db, WF_MARK_LATE_POSTS, inc->id,
                wf_arena_printf(op->arena, USER_PART "%s", post->commander), 1);
    wf_due_set(op, WF_DUE_RETURNED, inc->id, op->time + WF_MERGE_WAIT_MS);
}

// Fills in the outage. True if the incident itself had improved one of its components meanwhile.
static bool find_outage(struct outage *o)
{
    struct wf_arena *a = o->op->arena;
    struct wf_story s = story_of(o, o->inc);
    bool returned = false;

    if (s.n == 0 || s.posts[0]->level == 0)
        return false;
    o->now = s.posts[0];
    o->names = (const char **)wf_arena_calloc(a, o->now->n_groups + 1, sizeof(char *));
    o->nodes = (const char **)wf_arena_calloc(a, o->now->n_groups + 1, sizeof(char *));
    for (size_t i = 0; i == 0 || i < o->now->n_groups; i++) {
        const char *name = o->now->n_groups > 0 ? o->now->groups[i] : NULL;
        enum wf_impact impact = wf_bulletin_impact(o->now, name);
        size_t first = 0;
        while (first + 1 < s.n && wf_bulletin_impact(s.posts[first + 1], name) >= impact)
            first++;
        const Wf__Bulletin *b = s.posts[first];
        if (!b->view || b->number < o->first)
            continue;
        o->names[o->n] = name;
        o->nodes[o->n] = b->no_quorum->node;
        // If the author saw that state already, a post of the other side had overruled it.
        returned |= has_improved(o, o->inc, o->n) ||
                    wf_bulletin_impact(wf_author_saw(o->site, a, b->view), name) >= impact;
        o->n++;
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

// kept is the incident in which the other incident goes on, or that incident itself.
static bool has_ended(const struct outage *o, const Wf__Incident *other, const Wf__Incident *kept)
{
    bool resolved = kept->resolved_at && wf_timestamp_ms(other->resolved_at) > o->since;
    struct wf_story s = story_of(o, other);

    for (size_t i = 0; i < o->n; i++) {
        const char *name = has_components(&s) ? o->names[i] : NULL;
        if (resolved && s.n == 0 && is_related(o, other, o->names[i]))
            return true;
        for (size_t k = 0; resolved && k < s.n; k++)
            if (wf_bulletin_impact(s.posts[k], name) != WF_IMPACT_NONE)
                return true;
        if (has_improved(o, other, i) &&
            impact_now(&s, o->names[i]) < wf_bulletin_impact(o->now, o->names[i]))
            return true;
    }
    return false;
}

static void choose(struct wf_op *op, struct wf_chosen *c, const char *user)
{
    if (wf_may_hold(op, user, WF__INCIDENT_ROLE__COMMANDER))
        wf_choose(op->arena, c, &user, 1, WF_PAGE_REASON(op->arena, COMMANDER));
}

// Chooses the commanders of the other incidents that have ended the outage. Returns one of those incidents, if possible
// the last that was resolved; or NULL.
static const Wf__Incident *choose_twins(const struct outage *o, struct wf_chosen *people)
{
    static const char *const queries[] = {
        "SELECT id FROM incidents WHERE resolved_at IS NOT NULL ORDER BY resolved_at DESC, id DESC",
        "SELECT id FROM incidents WHERE state <> 4 ORDER BY id DESC"};
    struct wf_db *db = &o->op->s->db;
    const Wf__Incident *twin = NULL;
    int64_t numbers[COMPARED];

    for (size_t k = 0; k < sizeof queries / sizeof *queries; k++) {
        size_t n = wf_rows_numbers(db, wf_db_query(db, queries[k], ""), numbers, COMPARED);
        for (size_t i = 0; i < n; i++) {
            const Wf__Incident *other =
                wf_incident_read(db, o->op->arena, (uint64_t)numbers[i], false);
            if (!other || other->drill || strcmp(other->id, o->inc->id) == 0)
                continue;
            const Wf__Incident *kept = wf_incident_survivor(db, o->op->arena, other);
            if (!has_ended(o, other, kept))
                continue;
            choose(o->op, people, kept->commander);
            if (!twin || !twin->resolved_at)
                twin = kept;
        }
    }
    return twin;
}

// twin may be NULL.
static void page(const struct outage *o, const Wf__Incident *twin, bool returned,
                 const struct wf_chosen *people)
{
    struct wf_op *op = o->op;
    const char *id = o->inc->id;
    bool mergeable = twin && twin->resolved_at && !o->inc->resolved_at && !twin->visibility &&
                     !o->inc->visibility;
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
        .incident = o->inc->resolved_at ? NULL : o->inc, // that would end the call at once
        .low = !returned};
    const Wf__Alert *m = wf_muster_call(op, &call, people);

    if (returned)
        wf_mark_set(&op->s->db, WF_MARK_LATE_POSTS, id,
                    wf_arena_printf(op->arena, CALL_PART "%s", m->id), wf_alert_number(m->id));
    if (mergeable)
        wf_mark_set(&op->s->db, WF_MARK_LATE_POSTS, id, "twin",
                    (int64_t)wf_incident_number(twin->id));
}

void wf_returned_fall_due(struct wf_op *op, const char *incident)
{
    struct wf_db *db = &op->s->db;
    struct outage o = {.op = op,
                       .site = wf_site_read(db, op->arena),
                       .inc = wf_incident_read(db, op->arena, wf_incident_number(incident), false)};
    struct wf_chosen people = {0};

    o.since = take_mark(db, incident, "since");
    o.first = (uint64_t)take_mark(db, incident, "first");
    for (const char *part = NULL; next_part(op, incident, USER_PART, &part);) {
        choose(op, &people, part + strlen(USER_PART));
        wf_mark_set(db, WF_MARK_LATE_POSTS, incident, part, 0);
    }
    if (!o.site || !o.inc || wf_timestamp_ms(o.inc->resolved_at) > o.since)
        return;
    bool returned = find_outage(&o);
    if (o.n == 0)
        return;
    size_t cut_off = people.n;
    choose(op, &people, o.inc->commander);
    const Wf__Incident *twin = choose_twins(&o, &people);
    if (!returned && !twin) {
        const char *commander = o.inc->commander;
        if (people.n > cut_off && wf_contacts_reach(db, op->arena, commander, WF__URGENCY__LOW))
            page(&o, NULL, false, &WF_ONE_CHOSEN(commander, WF_PAGE_REASON(op->arena, COMMANDER)));
        return;
    }
    if (people.n == 0) // they have all lost their access
        wf_owners_admins(db, op->arena, &people);
    page(&o, returned ? NULL : twin, true, &people);
}

void wf_returned_settle(struct wf_op *op, const Wf__Incident *inc)
{
    struct wf_db *db = &op->s->db;

    for (const char *part = NULL; next_part(op, inc->id, CALL_PART, &part);) {
        wf_mark_set(db, WF_MARK_LATE_POSTS, inc->id, "twin", 0);
        wf_muster_dismiss(op, take_mark(db, inc->id, part), &wf_the_pager, "its cause is settled");
    }
}
