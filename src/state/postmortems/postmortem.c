// SPDX-License-Identifier: Apache-2.0
#include "state/postmortems/postmortem.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits/state.h"
#include "domain/pager/postmortem.h"
#include "proto/fields.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/core/due.h"
#include "state/core/events/events.h"
#include "state/core/private_texts.h"
#include "state/core/queries/page.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/update.h"
#include "state/incident/incident.h"
#include "state/incident/times.h"
#include "state/notices/notices.h"
#include "state/postmortems/actions.h"
#include "state/postmortems/postmortem_history.h"
#include "state/postmortems/postmortem_published.h"
#include "state/postmortems/postmortem_timeline.h"
#include "state/status_page/site.h"
#include "state/status_page/stories.h"

enum { DAY = 24 * 3600 * 1000, WEEK = 7 * DAY };

static Wf__Postmortem *read_row(struct wf_db *db, struct wf_arena *a, uint64_t incident)
{
    return wf_rows_doc(
        db, a, &wf__postmortem__descriptor,
        wf_db_query(db, "SELECT doc FROM postmortems WHERE incident = ?", "i", (int64_t)incident));
}

Wf__Postmortem *wf_postmortem_read(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc)
{
    Wf__Postmortem *p = inc ? read_row(db, a, wf_incident_number(inc->id)) : NULL;

    if (p)
        p->title = inc->title;
    return p;
}

static void store(struct wf_op *op, const Wf__Postmortem *p)
{
    struct wf_bytes doc = wf_row_pack(op->arena, &p->base);

    wf_db_run(&op->s->db, "REPLACE INTO postmortems VALUES(?, ?, ?)", "iib",
              (int64_t)wf_incident_number(p->incident_id), (int64_t)p->state, doc.data, doc.len);
}

// In older logs, the timeline begins with the incident's first event and its resolution. A private
// incident gets its post-mortem only when it is opened, which may be long after its resolution.
static void draft_timeline_before_schema_9(struct wf_op *op, Wf__Postmortem *p)
{
    struct wf_db *db = &op->s->db;
    int64_t incident = (int64_t)wf_incident_number(p->incident_id);

    p->n_timeline_seqs = 2;
    p->timeline_seqs = wf_arena_calloc(op->arena, 2, sizeof *p->timeline_seqs);
    p->timeline_seqs[0] =
        (uint64_t)wf_db_int(db, 0, "SELECT min(seq) FROM events WHERE incident = ?", "i", incident);
    p->timeline_seqs[1] =
        !wf_has_schema(op, WF_SCHEMA_7)
            ? op->s->meta.last_seq
            : (uint64_t)wf_db_int(
                  db, 0, "SELECT seq FROM events WHERE incident = ? AND kind = ? ORDER BY seq DESC",
                  "ii", incident, (int64_t)WF__EVENT__WHAT_STATE_CHANGED);
}

static Wf__Postmortem *first_draft(struct wf_op *op, const Wf__Incident *inc)
{
    Wf__Postmortem *p = WF_NEW(op->arena, Wf__Postmortem, wf__postmortem__init);

    p->incident_id = inc->id;
    p->owner = inc->commander;
    p->declared_at = inc->declared_at;
    p->drill = inc->drill;
    p->separate_versions = wf_has_schema(op, WF_SCHEMA_9);
    return p;
}

void wf_postmortem_add_note(struct wf_op *op, const Wf__Incident *inc, uint64_t seq)
{
    Wf__Postmortem *p = inc->resolved_at ? wf_postmortem_read(&op->s->db, op->arena, inc) : NULL;

    if (!p) {
        wf_postmortem_remember_note(op, inc->id, seq);
    } else if (wf_postmortem_pick(op->arena, p, seq)) {
        p->edited = p->published_at != NULL;
        p->revision++;
        store(op, p);
    }
}

void wf_postmortem_begin(struct wf_op *op, const Wf__Incident *inc)
{
    Wf__Postmortem *p = wf_postmortem_read(&op->s->db, op->arena, inc);
    bool first = p == NULL;

    if (first)
        p = first_draft(op, inc);
    if (wf_has_schema(op, WF_SCHEMA_9)) {
        wf_postmortem_draft_timeline(op, p, first);
        p->edited = p->published_at != NULL;
    } else if (first) {
        draft_timeline_before_schema_9(op, p);
    }
    p->waived_because = inc->drill ? "it was a drill"
                        : inc->duplicate_of[0] != '\0'
                            ? wf_arena_printf(op->arena, "it goes on as %s", inc->duplicate_of)
                            : "";
    bool owed = p->waived_because[0] == '\0';
    p->state = owed ? WF__POSTMORTEM_STATE__DRAFT : WF__POSTMORTEM_STATE__WAIVED;
    p->resolved_at = inc->resolved_at;
    p->revision++;
    store(op, p);
    wf_due_set(op, WF_DUE_OWED, inc->id, owed ? op->time + DAY : 0);
}

void wf_postmortem_fall_due(struct wf_op *op, const char *id)
{
    const Wf__Incident *inc =
        wf_incident_read(&op->s->db, op->arena, wf_incident_number(id), false);
    const Wf__Postmortem *p = wf_postmortem_read(&op->s->db, op->arena, inc);

    if (!p || !inc->resolved_at || p->state != WF__POSTMORTEM_STATE__DRAFT)
        return;
    int64_t waited = op->time - wf_timestamp_ms(inc->resolved_at);
    const char *text = wf_arena_printf(
        op->arena,
        "The post-mortem of %s is yours, and not published: %s. See watchfire postmortem show %s",
        id, inc->title, id);
    wf_notices_tell(
        op, p->owner, WF__PAGE_KIND__REMINDER,
        WF_NOTICE(POSTMORTEM_DUE, text, .id = id, .text = inc->title, .drill = inc->drill));
    wf_due_set(op, WF_DUE_OWED, id,
               op->time + (waited < DAY    ? DAY
                           : waited < WEEK ? waited
                                           : WEEK));
}

// --- changes ------------------------------------------------------------------------------------

Wf__Postmortem *wf_postmortem_load(struct wf_op *op, const char *field, const char *id)
{
    const Wf__Incident *inc = wf_need_incident_at(op, field, id) ? wf_incident_load(op, id) : NULL;
    Wf__Postmortem *p = wf_postmortem_read(&op->s->db, op->arena, inc);

    if (inc && !p)
        wf_refuse_at(op, WF_NOT_FOUND, WF_WHY_NO_POSTMORTEM, field, 0, WF_NO_POSTMORTEM_YET, id);
    return p;
}

// Checks that the caller is the owner, the incident's commander or an admin.
static bool may_decide(struct wf_op *op, const char *owner)
{
    if (wf_is(op, owner) || wf_commands(op, op->incident) || wf_as_admin(op))
        return true;
    return wf_refuse_holder(op, WF_PERMISSION_DENIED, WF_WHY_NOT_OWNER, owner, 0,
                            "%s owns the post-mortem of %s: ask them", wf_display_name(op, owner),
                            op->incident->id);
}

// In the order of the fields of wf_postmortem_update().
enum {
    OWNER = 1,
    APOLOGY = 2,
    WHAT_HAPPENED = 4,
    REMEDY = 8,
    TIMELINE = 16,
    SEPARATE = 32,
    PUBLIC_TITLE = 64,
    PUBLIC_WHAT_HAPPENED = 128,
    PUBLIC_REMEDY = 256,
    PUBLIC_PARTS = APOLOGY | PUBLIC_TITLE | PUBLIC_WHAT_HAPPENED | PUBLIC_REMEDY,
};

static uint32_t internal_parts(const Wf__Postmortem *p)
{
    return WHAT_HAPPENED | REMEDY | TIMELINE | (p->separate_versions ? 0 : APOLOGY);
}

static Wf__Postmortem with_only(Wf__Postmortem p, uint32_t parts)
{
    p.apology = parts & APOLOGY ? p.apology : "";
    p.what_happened = parts & WHAT_HAPPENED ? p.what_happened : "";
    p.remedy = parts & REMEDY ? p.remedy : "";
    p.public_title = parts & PUBLIC_TITLE ? p.public_title : "";
    p.public_what_happened = parts & PUBLIC_WHAT_HAPPENED ? p.public_what_happened : "";
    p.public_remedy = parts & PUBLIC_REMEDY ? p.public_remedy : "";
    return p;
}

// The versions of a post-mortem from before schema 9 may share their text. This makes what_happened and remedy
// internal, and returns SEPARATE if they were shared. The public version starts as the text that customers have
// read, without the edits since then. stored is the post-mortem as it was before the command.
static uint32_t separate_versions(struct wf_op *op, Wf__Postmortem *p, const Wf__Postmortem *stored)
{
    const Wf__Postmortem *published = stored;

    if (p->separate_versions)
        return 0;
    p->separate_versions = true;
    if (!p->on_status_site)
        return SEPARATE;
    if (p->edited) {
        const Wf__Event *e = wf_event_read(&op->s->db, op->arena, p->published_seq);
        published =
            e && e->what_case == WF__EVENT__WHAT_POSTMORTEM ? e->postmortem->postmortem : NULL;
    }
    p->public_what_happened = published ? published->what_happened : "";
    p->public_remedy = published ? published->remedy : "";
    p->public_published_at = p->published_at;
    p->public_edited = !published || strcmp(published->apology, p->apology) != 0;
    return SEPARATE;
}

static Wf__PostmortemChanged change_of(Wf__PostmortemChange change)
{
    Wf__PostmortemChanged c = WF__POSTMORTEM_CHANGED__INIT;

    c.change = change;
    return c;
}

// Stores the post-mortem, and appends the event, which shows those parts.
static void tell(struct wf_op *op, Wf__Postmortem *p, uint32_t parts, Wf__PostmortemChanged c,
                 Wf__Event *e)
{
    p->revision++;
    Wf__Postmortem shown = with_only(*p, parts);
    c.postmortem = &shown;
    e->postmortem = &c;
    wf_event_append(op, wf_incident_number(p->incident_id), e);
    store(op, p);
}

static int by_seq(const void *a, const void *b)
{
    return (*(const uint64_t *)a > *(const uint64_t *)b) -
           (*(const uint64_t *)a < *(const uint64_t *)b);
}

// Checks the picked events, and puts them in order.
static void check_timeline(struct wf_op *op, Wf__Postmortem *p)
{
    enum { PICKED_MAX_BEFORE_SCHEMA_9 = 100 };
    size_t n = p->n_timeline_seqs, kept = 0;
    size_t max = wf_has_schema(op, WF_SCHEMA_9) ? WF_PICKED_MAX : PICKED_MAX_BEFORE_SCHEMA_9;

    if (n > max) {
        wf_refuse_field(op, WF_WHY_TOO_MANY, "timeline_seqs", (int64_t)max,
                        "timeline_seqs has %zu events, at most %zu", n, max);
        return;
    }
    uint64_t *seqs = wf_arena_calloc(op->arena, n + 1, sizeof *seqs);
    for (size_t i = 0; i < n; i++)
        seqs[i] = p->timeline_seqs[i];
    qsort(seqs, n, sizeof *seqs, by_seq);
    for (size_t i = 0; i < n; i++) {
        if (!wf_db_int(&op->s->db, 0, "SELECT 1 FROM events WHERE seq = ? AND incident = ?", "ii",
                       (int64_t)seqs[i], (int64_t)wf_incident_number(p->incident_id))) {
            wf_refuse_at(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_EVENT, "timeline_seqs", 0,
                         "%s has no event %" PRIu64 ": see watchfire log show %s", p->incident_id,
                         seqs[i], p->incident_id);
            return;
        }
        if (kept == 0 || seqs[kept - 1] != seqs[i])
            seqs[kept++] = seqs[i];
    }
    p->timeline_seqs = seqs;
    p->n_timeline_seqs = kept;
}

static Wf__Event *update_event(struct wf_op *op, const Wf__Postmortem *p, uint32_t changed)
{
    static const struct {
        uint32_t parts;
        const char *words;
    } all[] = {{APOLOGY, "apology"},
               {WHAT_HAPPENED, "what happened"},
               {REMEDY, "remedy"},
               {TIMELINE, "timeline"},
               {PUBLIC_PARTS & ~APOLOGY, "public version"}};
    const char *what = "";

    if (changed & OWNER)
        what = wf_arena_printf(op->arena, "%s owns it", wf_display_name(op, p->owner));
    for (size_t i = 0; i < sizeof all / sizeof *all; i++)
        if (changed & all[i].parts)
            what = wf_arena_printf(op->arena, "%s%s%s", what, *what ? ", " : "", all[i].words);
    return wf_event_new(op, WF__EVENT__WHAT_POSTMORTEM, "%s changed the post-mortem: %s",
                        op->display, *what ? what : "separate internal and public versions");
}

static size_t text_bytes(const Wf__Postmortem *p)
{
    size_t bytes = 0;

    for (size_t i = 0; i < WF_POSTMORTEM_PARTS; i++)
        bytes += strlen(wf_field_text(&p->base, wf_postmortem_parts[i].field));
    return bytes;
}

// Copies the request's fields to the post-mortem, and checks them. Returns those that changed.
static uint32_t take_fields(struct wf_op *op, Wf__Postmortem *p,
                            const Wf__UpdatePostmortemRequest *r)
{
    static const char *const fields[] = {"owner",         "apology",
                                         "what_happened", "remedy",
                                         "timeline_seqs", "separate_versions",
                                         "public_title",  "public_what_happened",
                                         "public_remedy", NULL};
    const Wf__Postmortem *given = r->postmortem, stored = *p;
    size_t max = wf_has_schema(op, WF_SCHEMA_9) ? WF_POSTMORTEM_PART_MAX : WF_BODY_MAX;
    uint32_t changed = 0;

    if (given->separate_versions || *given->public_title || *given->public_what_happened ||
        *given->public_remedy)
        changed = separate_versions(op, p, &stored);
    changed |= wf_update(op, &p->base, &given->base, r->update_mask, fields);
    if (wf_has_schema(op, WF_SCHEMA_9) && !(changed & SEPARATE) &&
        (changed & (APOLOGY | WHAT_HAPPENED | REMEDY)))
        changed |= separate_versions(op, p, &stored);
    op->within = "postmortem.";
    if ((changed & OWNER) && wf_need_line(op, "owner", p->owner, 1, WF_USER_NAME_MAX))
        wf_need_recipient(op, "owner", p->owner, WF__INCIDENT_ROLE__SCRIBE);
    wf_need_text(op, "apology", p->apology, 0, max);
    wf_need_text(op, "what_happened", p->what_happened, 0, max);
    wf_need_text(op, "remedy", p->remedy, 0, max);
    if (changed & TIMELINE)
        check_timeline(op, p);
    if ((changed & SEPARATE) && !p->separate_versions)
        wf_refuse_field(op, WF_WHY_NOT_CHANGEABLE, "separate_versions", 0,
                        "separate versions cannot be joined again: copy the text instead");
    if (changed & PUBLIC_TITLE)
        wf_need_line(op, "public_title", p->public_title, 0, WF_TITLE_MAX);
    if (changed & PUBLIC_WHAT_HAPPENED)
        wf_need_text(op, "public_what_happened", p->public_what_happened, 0, max);
    if (changed & PUBLIC_REMEDY)
        wf_need_text(op, "public_remedy", p->public_remedy, 0, max);
    if (wf_fits(op) && text_bytes(p) > WF_POSTMORTEM_TEXT_MAX)
        wf_refuse(op, WF_INVALID_ARGUMENT, WF_WHY_TOO_LONG,
                  "all parts of the post-mortem have %zu bytes together, at most %d: shorten one",
                  text_bytes(p), WF_POSTMORTEM_TEXT_MAX);
    return changed;
}

// A version whose published content was restored no longer counts as edited.
static void set_edited(struct wf_op *op, Wf__Postmortem *p, uint32_t changed)
{
    struct wf_db *db = &op->s->db;
    bool compares = wf_has_schema(op, WF_SCHEMA_9);

    if (p->published_at && (changed & internal_parts(p)))
        p->edited = !compares || !wf_postmortem_is_as_published(db, op->arena, p,
                                                                WF__POSTMORTEM_VERSION__INTERNAL);
    if (p->public_published_at && (changed & PUBLIC_PARTS))
        p->public_edited = !compares || !wf_postmortem_is_as_published(
                                            db, op->arena, p, WF__POSTMORTEM_VERSION__PUBLIC);
}

void wf_postmortem_update(struct wf_op *op, const Wf__UpdatePostmortemRequest *r)
{
    Wf__Postmortem *p;

    if (!wf_need_message(op, "postmortem", r->postmortem) ||
        !(p = wf_postmortem_load(op, "postmortem.incident_id", r->postmortem->incident_id)))
        return;
    const Wf__Postmortem before = *p;
    uint32_t changed = take_fields(op, p, r);
    if (!wf_fits(op) || !wf_need_revision(op, r->postmortem->revision, p->revision) ||
        ((changed & OWNER) && !may_decide(op, before.owner)) ||
        !wf_need_change(op, changed != 0, "the post-mortem"))
        return;
    set_edited(op, p, changed);
    Wf__Event *e = update_event(op, p, changed);
    tell(op, p, changed, change_of(WF__POSTMORTEM_CHANGE__UPDATED), e);
    if (wf_has_schema(op, WF_SCHEMA_9))
        wf_postmortem_saved(op, &before, p, e->seq, r->postmortem->revision != 0);
    if ((changed & OWNER) && p->state == WF__POSTMORTEM_STATE__DRAFT)
        wf_notices_assigned(
            op, p->owner,
            WF_NOTICE(POSTMORTEM_ASSIGNED,
                      wf_arena_printf(op->arena, "%s assigned you the post-mortem of %s: %s",
                                      op->actor->name, p->incident_id, p->title),
                      .user = op->actor->name, .id = p->incident_id, .text = p->title,
                      .drill = p->drill));
    WF_ANSWER(op, Wf__UpdatePostmortemResponse, wf__update_postmortem_response__init)->postmortem =
        p;
}

// --- publishing ---------------------------------------------------------------------------------

// What a request asks for.
struct publication {
    bool internal, public, withdraw;
    Wf__StakeholderNotice notify;
};

static bool names_no_version(const Wf__PublishPostmortemRequest *r)
{
    return r->version == WF__POSTMORTEM_VERSION__UNSPECIFIED && !r->withdraw;
}

// In older logs, publishing without a version or on_status_site removes the public version.
static bool withdraws_before_schema_9(struct wf_op *op, const Wf__Postmortem *p,
                                      const Wf__PublishPostmortemRequest *r)
{
    return !wf_has_schema(op, WF_SCHEMA_9) && names_no_version(r) && p->on_status_site &&
           !r->on_status_site;
}

// False after refusing.
static bool read_publication(struct wf_op *op, const Wf__Postmortem *p,
                             const Wf__PublishPostmortemRequest *r, struct publication *out)
{
    *out = (struct publication){
        .internal = names_no_version(r) || r->version == WF__POSTMORTEM_VERSION__INTERNAL,
        .public = r->on_status_site || r->version == WF__POSTMORTEM_VERSION__PUBLIC,
        .withdraw = r->withdraw || withdraws_before_schema_9(op, p, r),
        .notify = r->notify};
    if (r->withdraw && (out->internal || out->public))
        return wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "withdraw", 0,
                               "withdraw publishes nothing: leave out version and on_status_site");
    if (r->on_status_site && r->version == WF__POSTMORTEM_VERSION__INTERNAL)
        return wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "on_status_site", 0,
                               "the internal version never goes to the status page: publish the "
                               "public version");
    return true;
}

static bool is_blank(const char *text)
{
    return text[strspn(text, " \t\r\n")] == '\0';
}

static void need_part(struct wf_op *op, const Wf__Postmortem *p, const char *field,
                      const char *text, const char *verb)
{
    if (is_blank(text))
        wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_PARTS_MISSING, field, 0,
                     "a part is missing: watchfire postmortem %s %s TEXT", verb, p->incident_id);
}

static bool may_publish(struct wf_op *op, const Wf__Postmortem *p, struct publication what)
{
    if (!op->incident->resolved_at)
        return wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NOT_RESOLVED,
                         "%s is open again: resolve it before you publish", p->incident_id);
    if (what.public && p->drill)
        return wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_IS_A_DRILL, "on_status_site", 0,
                            "%s was a drill: customers see nothing of it", p->incident_id);
    if (what.public || !wf_has_schema(op, WF_SCHEMA_4))
        need_part(op, p, "apology", p->apology, "apology");
    if (what.internal) {
        need_part(op, p, "what_happened", p->what_happened, "happened");
        need_part(op, p, "remedy", p->remedy, "remedy");
    }
    if (what.public && p->separate_versions) {
        need_part(op, p, "public_what_happened", p->public_what_happened, "public-happened");
        need_part(op, p, "public_remedy", p->public_remedy, "public-remedy");
    }
    bool changes = what.withdraw || what.notify == WF__STAKEHOLDER_NOTICE__ALWAYS ||
                   (what.internal && (p->state != WF__POSTMORTEM_STATE__PUBLISHED || p->edited)) ||
                   (what.public && (!p->on_status_site || p->public_edited));
    return wf_fits(op) && wf_need_change(op, changes, "the post-mortem");
}

// Taking it off the site is always possible, also when it cannot be published as it stands.
static bool only_takes_off(struct wf_op *op, const Wf__Postmortem *p, struct publication what)
{
    return what.withdraw &&
           (!what.internal || !op->incident->resolved_at || is_blank(p->what_happened) ||
            is_blank(p->remedy) || (!p->separate_versions && is_blank(p->apology)));
}

static bool take_off(struct wf_op *op, Wf__Postmortem *p)
{
    if (!p->on_status_site)
        return wf_refuse(op, WF_INVALID_ARGUMENT, WF_WHY_NOTHING_TO_CHANGE,
                         "the post-mortem of %s is not on the status page", p->incident_id);
    p->on_status_site = false;
    tell(op, p, 0, change_of(WF__POSTMORTEM_CHANGE__UPDATED),
         wf_event_new(op, WF__EVENT__WHAT_POSTMORTEM,
                      "%s left the post-mortem as it is, and took it off the status site",
                      op->display));
    wf_story_postmortem(op, op->incident, p);
    return true;
}

// Decides from the post-mortem as it was before the publication.
static Wf__PostmortemVersion for_stakeholders(struct wf_op *op, const Wf__Postmortem *p,
                                              struct publication what)
{
    bool always = what.notify == WF__STAKEHOLDER_NOTICE__ALWAYS;

    if (!wf_has_schema(op, WF_SCHEMA_4) || p->drill || what.notify == WF__STAKEHOLDER_NOTICE__NEVER)
        return WF__POSTMORTEM_VERSION__UNSPECIFIED;
    if (what.internal && (always || p->state != WF__POSTMORTEM_STATE__PUBLISHED))
        return what.public && !p->separate_versions ? WF__POSTMORTEM_VERSION__PUBLIC
                                                    : WF__POSTMORTEM_VERSION__INTERNAL;
    return what.public && (always || (p->separate_versions && !p->public_published_at))
               ? WF__POSTMORTEM_VERSION__PUBLIC
               : WF__POSTMORTEM_VERSION__UNSPECIFIED;
}

const char *wf_postmortem_public_url(struct wf_db *db, struct wf_arena *a, const Wf__Postmortem *p)
{
    const Wf__Site *site = p->on_status_site ? wf_site_read(db, a) : NULL;
    const Wf__Bulletin *b =
        site ? wf_bulletin_read(db, a, wf_mark(db, WF_MARK_REVIEW, p->incident_id, "")) : NULL;

    return b ? wf_arena_printf(a, "%s/incidents/%" PRIu64, site->url, b->story) : "";
}

static void mark_published(struct wf_op *op, Wf__Postmortem *p, struct publication what)
{
    if (what.internal) {
        p->state = WF__POSTMORTEM_STATE__PUBLISHED;
        p->published_at = wf_arena_time(op->arena, op->time);
        p->published_seq = op->s->meta.last_seq + 1;
        p->edited = false;
        p->waived_because = "";
    }
    if (what.public && p->separate_versions) {
        p->public_published_at = wf_arena_time(op->arena, op->time);
        p->public_edited = false;
    }
    p->on_status_site = what.public || (p->on_status_site && !what.withdraw);
}

static bool publish(struct wf_op *op, Wf__Postmortem *p, struct publication what)
{
    if (!may_publish(op, p, what))
        return false;
    Wf__PostmortemChanged c = change_of(what.internal ? WF__POSTMORTEM_CHANGE__PUBLISHED
                                                      : WF__POSTMORTEM_CHANGE__PUBLISHED_PUBLIC);
    Wf__Event *e = wf_event_new(op, WF__EVENT__WHAT_POSTMORTEM, "%s published the %s", op->display,
                                !what.internal  ? "public post-mortem on the status page"
                                : what.public   ? "post-mortem, also on the status site"
                                : what.withdraw ? "post-mortem, and took it off the status site"
                                                : "post-mortem");
    bool site_first = wf_has_schema(op, WF_SCHEMA_4); // so that the event can have the address
    c.stakeholders_get = for_stakeholders(op, p, what);
    mark_published(op, p, what);
    if (site_first && (what.public || what.withdraw)) {
        wf_story_postmortem(op, op->incident, p);
        c.url = wf_postmortem_public_url(&op->s->db, op->arena, p);
    }
    tell(op, p, (what.internal ? internal_parts(p) : 0) | (what.public ? PUBLIC_PARTS : 0), c, e);
    if (what.internal)
        wf_due_set(op, WF_DUE_OWED, p->incident_id, 0);
    if (!site_first)
        wf_story_postmortem(op, op->incident, p);
    return true;
}

// In older logs, a request that 0.2.0 could have made and accepted leaves the text shared.
static bool stays_shared_before_schema_9(struct wf_op *op, const Wf__Postmortem *p,
                                         const Wf__PublishPostmortemRequest *r, bool takes_off)
{
    return !wf_has_schema(op, WF_SCHEMA_9) && names_no_version(r) &&
           (!wf_has_schema(op, WF_SCHEMA_4) || takes_off || r->on_status_site ||
            !is_blank(p->apology));
}

void wf_postmortem_publish(struct wf_op *op, const Wf__PublishPostmortemRequest *r)
{
    Wf__Postmortem *p = wf_postmortem_load(op, "incident_id", r->incident_id);
    struct publication what;

    if (!p || !read_publication(op, p, r, &what) ||
        !wf_need_revision(op, r->revision, p->revision) || !may_decide(op, p->owner))
        return;
    bool takes_off = only_takes_off(op, p, what);
    if (!stays_shared_before_schema_9(op, p, r, takes_off))
        separate_versions(op, p, p);
    Wf__PostmortemVersion sent = for_stakeholders(op, p, what);
    if (!(takes_off ? take_off(op, p) : publish(op, p, what)))
        return;
    Wf__PublishPostmortemResponse *response =
        WF_ANSWER(op, Wf__PublishPostmortemResponse, wf__publish_postmortem_response__init);
    response->postmortem = p;
    if (!takes_off && wf_has_schema(op, WF_SCHEMA_5))
        response->stakeholders_get = sent;
}

void wf_postmortem_waive(struct wf_op *op, const Wf__WaivePostmortemRequest *r)
{
    Wf__Postmortem *p = wf_postmortem_load(op, "incident_id", r->incident_id);

    if (!p || !wf_need_line(op, "reason", r->reason, 1, WF_TITLE_MAX) || !may_decide(op, p->owner))
        return;
    if (p->state != WF__POSTMORTEM_STATE__DRAFT) {
        wf_refuse(op, WF_INVALID_ARGUMENT, WF_WHY_NOTHING_TO_CHANGE,
                  "the post-mortem of %s is no longer due", p->incident_id);
        return;
    }
    p->state = WF__POSTMORTEM_STATE__WAIVED;
    p->waived_because = r->reason;
    tell(op, p, 0, change_of(WF__POSTMORTEM_CHANGE__WAIVED),
         wf_event_new(op, WF__EVENT__WHAT_POSTMORTEM, "%s waived the post-mortem: %s", op->display,
                      r->reason));
    wf_due_set(op, WF_DUE_OWED, p->incident_id, 0);
    WF_ANSWER(op, Wf__WaivePostmortemResponse, wf__waive_postmortem_response__init)->postmortem = p;
}

// --- reading ------------------------------------------------------------------------------------

void wf_postmortem_add_times(struct wf_arena *a, const Wf__Incident *inc, Wf__Postmortem *p)
{
    p->started_at = wf_arena_time(a, wf_incident_start(inc));
    p->ended_at = inc->ended_at ? inc->ended_at : p->resolved_at;
}

void wf_postmortem_overview(struct wf_db *db, Wf__GetOverviewResponse *o)
{
    o->postmortems_owed = (uint32_t)wf_db_int(
        db, 0, "SELECT count(*) FROM (SELECT 1 FROM postmortems WHERE state = 1 LIMIT 1000)", "");
    o->actions_overdue = (uint32_t)wf_db_int(
        db, 0, "SELECT count(*) FROM (SELECT 1 FROM actions WHERE state = 0 LIMIT 1000)", "");
}

int wf_query_postmortems(struct wf_state_reader *r, const Wf__ListPostmortemsRequest *req,
                         ProtobufCMessage **out, struct wf_err *err)
{
    struct wf_arena *a = &r->arena;
    Wf__ListPostmortemsResponse *answer =
        WF_NEW(a, Wf__ListPostmortemsResponse, wf__list_postmortems_response__init);
    struct wf_page page;
    int rc = wf_page_begin(&page, req->page_size, req->page_token, err);

    if (rc != WF_OK)
        return rc;
    answer->postmortems = wf_reader_rows(r, page.size);
    sqlite3_stmt *q = wf_db_query(r->db,
                                  req->owed ? "SELECT incident FROM postmortems WHERE state = 1"
                                              " AND incident < ? ORDER BY incident DESC"
                                            : "SELECT incident FROM postmortems"
                                              " WHERE incident < ? ORDER BY incident DESC",
                                  "i", page.below);
    while (wf_db_next(r->db, q)) {
        int64_t id = sqlite3_column_int64(q, 0);
        const Wf__Incident *inc = wf_incident_read(r->db, a, (uint64_t)id, false);
        Wf__Postmortem *p = wf_postmortem_read(r->db, a, inc);
        // Counted with its parts, which have been read.
        if (!p || !wf_page_take(&page, &p->base, id))
            break;
        *p = with_only(*p, 0);
        p->n_timeline_seqs = 0;
        answer->postmortems[answer->n_postmortems++] = p;
        wf_postmortem_add_times(a, inc, p);
    }
    wf_db_done(q);
    answer->next_page_token = wf_page_next(&page, a);
    *out = &answer->base;
    return WF_OK;
}
