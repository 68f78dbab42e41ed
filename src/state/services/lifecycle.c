// SPDX-License-Identifier: Apache-2.0
#include "state/services/lifecycle.h"

#include <glib.h>
#include <string.h>

#include "base/limits.h"
#include "base/limits/state.h"
#include "state/auth/access.h"
#include "state/core/queries/page.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/core/resources/update.h"
#include "state/incident/incident.h"
#include "state/chat/messages/chat.h"
#include "state/services/checklist.h"
#include "state/services/computed_points.h"

enum { LAST = WF__STAGE__SUNSET, OPEN_SHOWN = 11, DAY_MS = 86400000 };

// Returns the place of a point's check; n_checks: the service has none.
static size_t place_of(const Wf__Service *s, const char *point)
{
    size_t i = 0;

    while (i < s->n_checks && strcmp(s->checks[i]->point, point) != 0)
        i++;
    return i;
}

// Returns point i of the checklist as it stands for the service. It is open if it has no evidence.
static Wf__ReadinessPoint point_of(struct wf_db *db, struct wf_arena *a, const Wf__Service *s,
                                   const Wf__Checklist *c, size_t i)
{
    Wf__ReadinessPoint p = WF__READINESS_POINT__INIT;
    size_t at = place_of(s, c->points[i]->name);

    p.point = c->points[i]->name;
    p.text = c->points[i]->text;
    p.owner = at < s->n_checks ? s->checks[at]->owner : "";
    p.evidence = at < s->n_checks ? s->checks[at]->evidence : "";
    wf_point_compute(db, a, s, c, &p);
    return p;
}

static uint32_t open_points(struct wf_state_reader *r, const Wf__Service *s, const Wf__Checklist *c)
{
    uint32_t n = 0;

    for (size_t i = 0; i < c->n_points; i++)
        n += !*point_of(r->db, &r->arena, s, c, i).evidence;
    return n;
}

// --- the rule -----------------------------------------------------------------------------------

static void need_ready(struct wf_op *op, const Wf__Service *s)
{
    const Wf__Checklist *c = wf_checklist_of(&op->s->db, op->arena, (int)s->stage);
    const char *names = "";
    const char *missing = "";
    unsigned n = 0; // of open points that take evidence

    for (size_t i = 0; i < c->n_points; i++) {
        Wf__ReadinessPoint p = point_of(&op->s->db, op->arena, s, c, i);
        if (!*p.evidence && !p.computed && n++ < OPEN_SHOWN)
            names = wf_arena_printf(op->arena, "%s%s%.24s", names, n > 1 ? ", " : "", p.point);
        missing = *missing || p.waived ? missing : p.missing;
    }
    if (*missing)
        missing = wf_arena_printf(op->arena, "%c%s%s", g_ascii_tolower(*missing), missing + 1,
                                  n > 0 ? ", and " : "");
    if (n > 0)
        wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_CHECKLIST_OPEN, "stage", 0,
                     "%s is not ready for %s: %sthere is no evidence for %s%s (watchfire service "
                     "checklist %s %s)",
                     s->name, c->name, missing, names, n > OPEN_SHOWN ? " and more" : "", s->name,
                     c->name);
    else if (*missing)
        wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_CHECKLIST_OPEN, "stage", 0,
                     "%s is not ready for %s: %s", s->name, c->name, missing);
}

static void check_checks(struct wf_op *op, const Wf__Service *s)
{
    const char *points[WF_SERVICE_CHECKS_MAX];

    if (!wf_need_range(op, "checks", s->n_checks, 0, WF_SERVICE_CHECKS_MAX))
        return;
    for (size_t i = 0; i < s->n_checks && wf_fits(op); i++) {
        points[i] = s->checks[i]->point;
        wf_need_user_name(op, "checks.point", points[i]);
        wf_need_user_name(op, "checks.owner", s->checks[i]->owner);
        wf_need_line(op, "checks.evidence", s->checks[i]->evidence, 0, WF_EVIDENCE_MAX);
    }
    if (wf_fits(op))
        wf_need_names(op, "checks", points, s->n_checks);
}

void wf_lifecycle_check(struct wf_op *op, const Wf__Service *s)
{
    int64_t was = s->revision ? wf_mark(&op->s->db, WF_MARK_STAGE, s->name, "stage") : 0;

    wf_need_line(op, "board_group", s->board_group, 0, WF_NAME_MAX);
    wf_need_range(op, "stage", (uint64_t)s->stage, 0, LAST);
    check_checks(op, s);
    if (was == 0 || was == (int64_t)s->stage || !wf_fits(op))
        return;
    if (s->stage == WF__STAGE__UNSPECIFIED)
        wf_refuse_field(op, WF_WHY_REQUIRED, "stage", 0,
                        "stage is missing: %s stays on the board until it is deleted", s->name);
    else
        need_ready(op, s);
}

static void celebrate(struct wf_op *op, const Wf__Service *s, wf_unix_ms first)
{
    const Wf__Team *team = (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_team, s->team);
    long long days = first != 0 ? (op->time - first) / DAY_MS : 0;
    const char *age =
        days > 1 ? wf_arena_printf(op->arena, " after %lld days on the board", days) : "";
    const char *crew = team ? wf_arena_printf(op->arena, " and %s",
                                              *team->display_name ? team->display_name : team->name)
                            : "";

    wf_chat_tell_all(op, team ? team->chat_channel : "",
                     wf_arena_printf(op->arena,
                                     "\xF0\x9F\x8C\x85 %s has reached Sunset%s. One thing less "
                                     "that can wake somebody: thank you, %s%s!",
                                     *s->display_name ? s->display_name : s->name, age,
                                     wf_display_name(op, op->actor->name), crew));
}

void wf_lifecycle_changed(struct wf_op *op, const Wf__Service *old, const Wf__Service *s)
{
    struct wf_db *db = &op->s->db;
    Wf__Stage was = old ? old->stage : WF__STAGE__UNSPECIFIED;

    if (!s)
        wf_marks_drop(db, WF_MARK_STAGE, old->name);
    if (!s || s->stage == was)
        return;
    if (old && s->stage == WF__STAGE__SUNSET)
        celebrate(op, s, wf_mark(db, WF_MARK_STAGE, s->name, "first"));
    if (was == WF__STAGE__UNSPECIFIED)
        wf_mark_set(db, WF_MARK_STAGE, s->name, "first", op->time);
    wf_mark_set(db, WF_MARK_STAGE, s->name, "stage", s->stage);
    wf_mark_set(db, WF_MARK_STAGE, s->name, "since", op->time);
}

// --- requests -----------------------------------------------------------------------------------

struct waivers {
    Wf__ReadinessPoint **points;
    size_t n;
};

// Returns the waived points of the service's own stage.
static struct waivers waivers_of(struct wf_op *op, const Wf__Service *s)
{
    const Wf__Checklist *c = wf_checklist_of(&op->s->db, op->arena, (int)s->stage);
    struct waivers found = {0};

    for (size_t i = 0; i < c->n_points; i++) {
        Wf__ReadinessPoint p = point_of(&op->s->db, op->arena, s, c, i);
        if (p.waived)
            found.points = wf_arena_grow(op->arena, found.points, found.n++,
                                         wf_arena_clone(op->arena, &p.base));
    }
    return found;
}

static const char *say_moved(struct wf_op *op, const Wf__Service *s, struct waivers waivers)
{
    const char *text = wf_arena_printf(op->arena, "%s moved the service %s to %s", op->display,
                                       s->name, wf_stage_word((int)s->stage));

    for (size_t i = 0; i < waivers.n; i++) {
        const Wf__ReadinessPoint *p = waivers.points[i];
        text = wf_arena_printf(op->arena, "%s%s %s (%c%s)", text, i == 0 ? ", waiving" : " and",
                               p->point, g_ascii_tolower(*p->missing), p->missing + 1);
    }
    return text;
}

const char *wf_lifecycle_updating(struct wf_op *op, const ProtobufCMessage *thing,
                                  const Google__Protobuf__FieldMask *mask)
{
    const Wf__Service *s = (const Wf__Service *)thing;

    (void)mask;
    if (s->n_checks == 0 ||
        wf_mark(&op->s->db, WF_MARK_STAGE, s->name, "stage") == (int64_t)s->stage)
        return NULL;
    struct waivers waivers = waivers_of(op, s);
    return waivers.n > 0 ? say_moved(op, s, waivers) : NULL;
}

Wf__Service *wf_need_advance(struct wf_op *op, const Wf__AdvanceServiceRequest *r)
{
    Wf__Service *s = (void *)wf_need_own_thing(op, &wf_kind_service, "name", r->name);

    if (!s)
        return NULL;
    if (!r->stage && (!s->stage || (int)s->stage == LAST)) {
        wf_refuse_field(op, WF_WHY_REQUIRED, "stage", 0, "stage is missing: %s %s", s->name,
                        s->stage ? "is in its last stage" : "has no stage yet, so name one");
        return NULL;
    }
    if (!wf_need_change(op, !r->stage || r->stage != s->stage, s->name))
        return NULL;
    s->stage = r->stage ? r->stage : s->stage + 1;
    wf_lifecycle_check(op, s);
    return wf_fits(op) ? s : NULL;
}

void wf_lifecycle_advance(struct wf_op *op, const Wf__AdvanceServiceRequest *r)
{
    Wf__Service *s = wf_need_advance(op, r);

    if (!s)
        return;
    struct waivers waivers = waivers_of(op, s);
    wf_thing_replace(op, &wf_kind_service, &s->base, say_moved(op, s, waivers));
    Wf__AdvanceServiceResponse *response =
        WF_ANSWER(op, Wf__AdvanceServiceResponse, wf__advance_service_response__init);
    response->service = s;
    response->waivers = waivers.points;
    response->n_waivers = waivers.n;
}

static bool need_point(struct wf_op *op, const Wf__Service *s, const char *point)
{
    for (int stage = 1; stage <= LAST; stage++) {
        const Wf__Checklist *c = wf_checklist_of(&op->s->db, op->arena, stage);
        for (size_t i = 0; i < c->n_points; i++)
            if (strcmp(c->points[i]->name, point) == 0)
                return true;
    }
    return wf_refuse_at(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_NAME, "point", 0,
                        "no checklist has an item \"%s\": see watchfire service checklist %s",
                        wf_arena_cut(op->arena, point, WF_USER_NAME_MAX), s->name);
}

// Returns the point's check, which is added if the service has none.
static Wf__Check *check_for(struct wf_op *op, Wf__Service *s, const char *point)
{
    size_t n = s->n_checks, i = place_of(s, point);

    if (i < n)
        return s->checks[i];
    Wf__Check **all = wf_arena_calloc(op->arena, n + 1, sizeof *all);
    for (i = 0; i < n; i++)
        all[i] = s->checks[i];
    all[n] = WF_NEW(op->arena, Wf__Check, wf__check__init);
    all[n]->point = point;
    s->checks = all;
    s->n_checks++;
    return all[n];
}

static const char *say(struct wf_op *op, const Wf__Service *s, const Wf__Check *was,
                       const Wf__Check *c)
{
    if (strcmp(was->evidence, c->evidence) == 0)
        return wf_arena_printf(op->arena, "%s gave the point %s of the service %s to %s",
                               op->display, c->point, s->name, wf_display_name(op, c->owner));
    return wf_arena_printf(op->arena, "%s %s the point %s of the service %s", op->display,
                           *c->evidence ? "gave evidence for" : "reopened", c->point, s->name);
}

bool wf_owns_check(const struct wf_op *op, const Wf__Service *s, const char *point)
{
    size_t at = place_of(s, point);

    return wf_is(op, at < s->n_checks ? s->checks[at]->owner : "");
}

bool wf_need_check_right(struct wf_op *op, const Wf__Service *s, const char *point)
{
    return wf_owns_check(op, s, point) || wf_need_own_thing(op, &wf_kind_service, "name", s->name);
}

void wf_lifecycle_set_check(struct wf_op *op, const Wf__SetCheckRequest *r)
{
    Wf__Service *s = (void *)wf_need_thing(op, &wf_kind_service, "name", r->name);

    if (!s || !need_point(op, s, r->point) || !wf_need_check_right(op, s, r->point))
        return;
    Wf__Check *c = check_for(op, s, r->point), was = *c;
    c->owner = *r->owner ? r->owner : *c->owner ? c->owner : op->actor->name;
    c->evidence = r->reopen || *r->evidence ? r->evidence : c->evidence;
    if (r->reopen && *r->evidence)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "reopen", 0, "reopen excludes evidence");
    wf_need_line(op, "evidence", c->evidence, 0, WF_EVIDENCE_MAX);
    wf_need_range(op, "point", s->n_checks, 0, WF_SERVICE_CHECKS_MAX);
    bool handed = strcmp(was.owner, c->owner) != 0;
    if (!wf_fits(op) || (handed && !wf_need_person(op, "owner", c->owner)) ||
        !wf_need_change(op, handed || strcmp(was.evidence, c->evidence) != 0, r->point))
        return;
    wf_thing_replace(op, &wf_kind_service, &s->base, say(op, s, &was, c));
    WF_ANSWER(op, Wf__SetCheckResponse, wf__set_check_response__init)->check = c;
}

// --- reading ------------------------------------------------------------------------------------

// The checklists by stage. Those before the first stage and behind the last one are empty.
struct lists {
    const Wf__Checklist *of[LAST + 2];
};

static struct lists read_lists(struct wf_state_reader *r)
{
    struct lists l;

    for (int stage = 0; stage <= LAST + 1; stage++)
        l.of[stage] = wf_checklist_of(r->db, &r->arena, stage);
    return l;
}

static Wf__BoardEntry *entry_of(struct wf_state_reader *r, const struct lists *l,
                                const Wf__Service *s)
{
    Wf__BoardEntry *e = WF_NEW(&r->arena, Wf__BoardEntry, wf__board_entry__init);

    e->service = s->name;
    e->display_name = s->display_name;
    e->stage = s->stage;
    e->board_group = s->board_group;
    e->team = s->team;
    e->manager = s->manager;
    e->policy = s->policy;
    if (s->stage == WF__STAGE__UNSPECIFIED)
        return e;
    e->since = wf_arena_time(&r->arena, wf_mark(r->db, WF_MARK_STAGE, s->name, "since"));
    e->owed = open_points(r, s, l->of[s->stage]);
    e->next_points = (uint32_t)l->of[s->stage + 1]->n_points;
    e->next_done = e->next_points - open_points(r, s, l->of[s->stage + 1]);
    return e;
}

// Returns the next stage with a checklist, or else the service's own.
static int stage_ahead(const struct lists *l, const Wf__Service *s)
{
    for (int stage = (int)s->stage + 1; stage <= LAST; stage++)
        if (l->of[stage]->n_points > 0)
            return stage;
    return (int)s->stage;
}

int wf_query_readiness(struct wf_state_reader *r, const Wf__GetReadinessRequest *q,
                       ProtobufCMessage **out, struct wf_err *err)
{
    Wf__GetReadinessResponse *answer =
        WF_NEW(&r->arena, Wf__GetReadinessResponse, wf__get_readiness_response__init);
    ProtobufCMessage *thing;
    int rc = wf_thing_get(r, &wf_kind_service, q->name, &thing, err);

    if (rc != WF_OK)
        return rc;
    if ((unsigned)q->stage > LAST)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                              "stage: there is no such stage");
    const Wf__Service *s = (Wf__Service *)thing;
    struct lists l = read_lists(r);
    answer->stage = q->stage ? q->stage : (Wf__Stage)stage_ahead(&l, s);
    const Wf__Checklist *c = l.of[answer->stage];
    answer->entry = entry_of(r, &l, s);
    answer->open = open_points(r, s, c);
    answer->points = wf_reader_rows(r, c->n_points + 1);
    for (size_t i = 0; i < c->n_points; i++) {
        Wf__ReadinessPoint *p = WF_NEW(&r->arena, Wf__ReadinessPoint, wf__readiness_point__init);
        *p = point_of(r->db, &r->arena, s, c, i);
        answer->points[answer->n_points++] = p;
    }
    *out = &answer->base;
    return WF_OK;
}

// The token is the last row's key: the digit of its stage, and its name. A page is measured by its
// services, since these are what takes time to read.
int wf_query_board(struct wf_state_reader *r, const Wf__GetBoardRequest *q, ProtobufCMessage **out,
                   struct wf_err *err)
{
    Wf__GetBoardResponse *answer =
        WF_NEW(&r->arena, Wf__GetBoardResponse, wf__get_board_response__init);
    struct wf_page page;
    const char *last = "";
    int rc = wf_page_begin(&page, q->page_size, "", err);

    if (rc != WF_OK)
        return rc;
    struct lists l = read_lists(r);
    answer->entries = wf_reader_rows(r, page.size);
    for (int stage = 0; stage <= LAST && !page.more; stage++) {
        int resumed = *q->page_token - '0';
        if (stage < resumed)
            continue;
        sqlite3_stmt *rows = wf_db_query(
            r->db,
            "SELECT t.doc FROM things t LEFT JOIN marks m ON m.kind = ? AND m.name = t.name"
            " AND m.part = 'stage' WHERE t.kind = ? AND t.name > ? AND coalesce(m.n, 0) = ?"
            " ORDER BY t.name",
            "iisi", (int64_t)WF_MARK_STAGE, (int64_t)WF__CONFIG_CHANGED__THING_SERVICE,
            stage == resumed ? q->page_token + 1 : "", (int64_t)stage);
        while (wf_db_next(r->db, rows)) {
            const Wf__Service *s = wf_row_doc(r->db, &r->arena, &wf__service__descriptor, rows);
            if (!s || !wf_page_take(&page, &s->base, stage))
                break;
            answer->entries[answer->n_entries++] = entry_of(r, &l, s);
            last = s->name;
        }
        wf_db_done(rows);
    }
    if (page.more)
        answer->next_page_token = wf_arena_printf(&r->arena, "%d%s", (int)page.last, last);
    *out = &answer->base;
    return WF_OK;
}
