// SPDX-License-Identifier: Apache-2.0
#include "state/members/liveness.h"

#include <inttypes.h>
#include <string.h>

#include "base/certificate_end.h"
#include "base/node_condition.h"
#include "state/core/events/audit.h"
#include "state/core/due.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/streaks.h"
#include "state/self_monitoring/owners.h"

#define SAY(...) wf_arena_printf(op->arena, __VA_ARGS__)
#define UP       WF__MEMBER_HEALTH__UP
#define DOWN     WF__MEMBER_HEALTH__DOWN

enum { AGAIN_MS = 25 * 3600 * 1000 }; // a call has ended by then
enum { RECHECK_MS = 15000 }; // members with one cause recover within this time of each other

static const struct {
    const char *word, *means;
} healths[] = {
    [UP] = {"up", ""},
    [DOWN] = {"down", ""},
    [WF__MEMBER_HEALTH__SUSPECT] = {"suspect", ": it is silent, but too few nodes say so"},
    [WF__MEMBER_HEALTH__UDP_IMPAIRED] = {"udp-impaired", ": is its port open for UDP?"},
    [WF__MEMBER_HEALTH__ASYMMETRIC] = {"asymmetric", ": it is cut from some nodes, or one way"},
};

Wf__MemberVerdict wf_liveness_of(struct wf_state *s, const char *name)
{
    Wf__MemberVerdict v = WF__MEMBER_VERDICT__INIT;
    int64_t health = wf_mark(&s->db, WF_MARK_MEMBER, name, "health");

    v.name = name;
    v.health =
        health > UP && health <= WF__MEMBER_HEALTH__ASYMMETRIC ? (Wf__MemberHealth)health : UP;
    v.skew_ms = wf_mark(&s->db, WF_MARK_MEMBER, name, "skew");
    v.digest_differs = wf_mark(&s->db, WF_MARK_MEMBER, name, "digest") != 0;
    v.disk_low = wf_mark(&s->db, WF_MARK_MEMBER, name, "disk") != 0;
    v.stands_still = wf_mark(&s->db, WF_MARK_MEMBER, name, "still") != 0;
    v.apart = wf_mark(&s->db, WF_MARK_MEMBER, name, "apart") != 0;
    v.certificate_end = (uint32_t)wf_mark(&s->db, WF_MARK_MEMBER, name, "certificate");
    v.certificate = (uint32_t)wf_mark(&s->db, WF_MARK_MEMBER, name, "which");
    v.backups_fail = wf_mark(&s->db, WF_MARK_MEMBER, name, "backup") != 0;
    v.rolled_back_ms = wf_mark(&s->db, WF_MARK_MEMBER, name, "rolled_back");
    v.conditions = (uint32_t)wf_mark(&s->db, WF_MARK_MEMBER, name, "conditions");
    return v;
}

wf_unix_ms wf_state_rolled_back_at(struct wf_state_reader *r, const char *name)
{
    struct wf_err ignored; // a damaged state is reported by the next query
    wf_unix_ms at = wf_mark(r->db, WF_MARK_MEMBER, name, "rolled_back");

    (void)wf_reader_finish(r, WF_OK, &ignored);
    return at;
}

static int64_t role_of(struct wf_op *op, const char *name)
{
    return wf_db_int(&op->s->db, 0, "SELECT role FROM members WHERE name = ?", "s", name);
}

static const char *region_of(struct wf_op *op, const char *name)
{
    struct wf_db *db = &op->s->db;
    const char *region = wf_rows_text(
        db, op->arena, wf_db_query(db, "SELECT region FROM members WHERE name = ?", "s", name));

    return region ? region : "";
}

// Returns a sentence that says why a member is down, or NULL if that is not known.
static const char *why_down(struct wf_op *op, const char *name)
{
    Wf__MemberVerdict v = wf_liveness_of(op->s, name);

    if (!wf_has_schema(op, WF_SCHEMA_5))
        return NULL;
    const char *exit = wf_node_exit_text(v.conditions);
    if (exit)
        return SAY("Server %s %s", name, exit);
    return v.disk_low ? SAY("Server %s is down, and its disk was almost full", name) : NULL;
}

static const char *with_cause(struct wf_op *op, const char *summary, const char *cause)
{
    return cause ? SAY("%s. %s", summary, cause) : summary;
}

// Lists the members whose mark has that value, by name. Finds none before schema 5.
static unsigned members_with(struct wf_op *op, const char *part, int64_t value,
                             const char *names[WF_MEMBERS_MAX])
{
    unsigned n = 0;

    if (!wf_has_schema(op, WF_SCHEMA_5))
        return 0;
    sqlite3_stmt *q = wf_db_query(
        &op->s->db,
        "SELECT name FROM marks WHERE kind = ? AND part = ? AND n = ? ORDER BY name LIMIT ?",
        "isii", (int64_t)WF_MARK_MEMBER, part, value, (int64_t)WF_MEMBERS_MAX);
    while (wf_db_next(&op->s->db, q))
        names[n++] = wf_arena_text(op->arena, wf_db_text(q, 0));
    return n;
}

// Call when a shared alert may have ended: the members that remain need an alert again.
static void recheck_members_with(struct wf_op *op, const char *part, int64_t value)
{
    const char *names[WF_MEMBERS_MAX];

    for (unsigned i = members_with(op, part, value, names); i-- > 0;)
        wf_due_by(op, WF_DUE_MEMBER, names[i], op->time + RECHECK_MS);
}

// --- regions ------------------------------------------------------------------------------------

struct region_members {
    unsigned n, down;
    const char *name[WF_MEMBERS_MAX];
    const char *list;
};

static struct region_members members_in(struct wf_op *op, const char *region)
{
    struct region_members r = {.list = ""};
    sqlite3_stmt *q = wf_db_query(
        &op->s->db, "SELECT name FROM members WHERE region = ? AND role > ? ORDER BY name LIMIT ?",
        "sii", region, (int64_t)WF__MEMBER_ROLE__SPARE, (int64_t)WF_MEMBERS_MAX);

    for (; wf_db_next(&op->s->db, q); r.n++) {
        r.name[r.n] = wf_arena_text(op->arena, wf_db_text(q, 0));
        r.down += wf_liveness_of(op->s, r.name[r.n]).health == DOWN;
        r.list = SAY("%s%s%s", r.list, r.n > 0 ? ", " : "", r.name[r.n]);
    }
    return r;
}

static bool is_lost(struct wf_op *op, const char *region)
{
    return wf_mark(&op->s->db, WF_MARK_REGION, region, "") != 0;
}

static const char *loss_words(struct wf_op *op, const char *region)
{
    struct region_members r = members_in(op, region);

    return SAY("Region %s is lost: %s %s down", region, r.list, r.n == 1 ? "is" : "are");
}

static void raise_region_alert(struct wf_op *op, const char *region)
{
    struct region_members r = members_in(op, region);
    const char *cause = NULL;

    for (unsigned i = 0; i < r.n && !cause; i++)
        cause = why_down(op, r.name[i]);
    const char *summary = with_cause(op, loss_words(op, region), cause);
    wf_owners_raise(op, SAY("region/%s", region), true, summary,
                    WF_FACTS(.text = cause && r.n > 1 ? summary : cause,
                             .detail = cause ? NULL : r.list, .number = (int32_t)r.n));
}

static void follow_region(struct wf_op *op, const char *region)
{
    struct region_members r = members_in(op, region);
    const char *only = r.n == 1 ? r.name[0] : "";
    bool lost = r.n > 0 && r.down == r.n;

    if (lost == is_lost(op, region))
        return;
    wf_mark_set(&op->s->db, WF_MARK_REGION, region, "", lost);
    if (lost) {
        wf_cluster_event(op, WF__CLUSTER_ACTION__REGION_LOST, only, region, loss_words(op, region));
        return;
    }
    if (r.n > 0)
        wf_cluster_event(op, WF__CLUSTER_ACTION__REGION_BACK, only, region,
                         SAY("Region %s is back", region));
    wf_owners_resolve(op, SAY("region/%s", region),
                      r.n > 0 ? "the region is back" : "the region has no members");
    for (unsigned i = 0; i < r.n; i++)
        if (wf_liveness_of(op->s, r.name[i]).health == DOWN)
            wf_due_set(op, WF_DUE_MEMBER, r.name[i], op->time + WF_UNWELL_MS);
}

const char *wf_liveness_words(struct wf_op *op, const char *name)
{
    const char *region = region_of(op, name);
    Wf__MemberHealth health = wf_liveness_of(op->s, name).health;

    return health == DOWN && is_lost(op, region) ? SAY("region %s is lost", region)
                                                 : SAY("node %s is %s", name, healths[health].word);
}

// --- members ------------------------------------------------------------------------------------

static const char *health_words(struct wf_op *op, const Wf__MemberVerdict *v)
{
    if (wf_has_schema(op, WF_SCHEMA_3) && v->health == WF__MEMBER_HEALTH__SUSPECT)
        return SAY(
            "Node %s is suspect: it does not respond, but too few nodes confirm that it is down",
            v->name);
    if (wf_has_schema(op, WF_SCHEMA_3) && v->health == WF__MEMBER_HEALTH__ASYMMETRIC)
        return SAY("Node %s is asymmetric: some nodes cannot reach it, or only in one direction",
                   v->name);
    return SAY("Node %s is %s%s", v->name, healths[v->health].word, healths[v->health].means);
}

// A broken link impairs both of its ends. The first member by name gets the alert for all.
static void raise_network_alert(struct wf_op *op, const Wf__MemberVerdict *v)
{
    const char *names[WF_MEMBERS_MAX], *others = NULL;
    unsigned n = v->health > DOWN ? members_with(op, "health", v->health, names) : 0;

    for (unsigned i = 0; i < n; i++) {
        int order = strcmp(names[i], v->name);
        if (order < 0 && !wf_liveness_of(op->s, names[i]).apart)
            return;
        if (order > 0)
            others = others ? SAY("%s, %s", others, names[i]) : names[i];
    }
    wf_owners_alert(op, SAY("network/%s", v->name), false,
                    others ? SAY("%s (also affected: %s)", health_words(op, v), others)
                           : health_words(op, v));
}

static const char *clock_words(struct wf_op *op, const Wf__MemberVerdict *v)
{
    return SAY("The clock of node %s is %" PRId64 " s %s", v->name,
               v->skew_ms / (v->skew_ms < 0 ? -1000 : 1000), v->skew_ms < 0 ? "behind" : "ahead");
}

// told: the event of its region has said it.
static void tell_health(struct wf_op *op, const Wf__MemberVerdict *v, bool told)
{
    if (v->health != UP && v->health != DOWN)
        wf_cluster_event(op, WF__CLUSTER_ACTION__MEMBER_IMPAIRED, v->name, healths[v->health].word,
                         health_words(op, v));
    else if (!told)
        wf_cluster_event(
            op, v->health == UP ? WF__CLUSTER_ACTION__MEMBER_UP : WF__CLUSTER_ACTION__MEMBER_DOWN,
            v->name, region_of(op, v->name), health_words(op, v));
    if (v->health != DOWN)
        wf_owners_resolve(op, SAY("node/%s", v->name), "the node is back");
    if (v->health == UP)
        wf_owners_resolve(op, SAY("network/%s", v->name), "the node is up");
    else
        wf_due_by(op, WF_DUE_MEMBER, v->name, op->time + WF_UNWELL_MS);
}

static void tell_clock(struct wf_op *op, const Wf__MemberVerdict *v)
{
    if (v->skew_ms != 0) {
        wf_cluster_event(op, WF__CLUSTER_ACTION__CLOCK_SKEWED, v->name, SAY("%" PRId64, v->skew_ms),
                         clock_words(op, v));
        wf_due_by(op, WF_DUE_MEMBER, v->name, op->time + WF_UNWELL_MS);
        return;
    }
    wf_cluster_event(op, WF__CLUSTER_ACTION__CLOCK_RIGHT, v->name, "",
                     SAY("The clock of node %s is right again", v->name));
    wf_owners_resolve(op, SAY("clock/%s", v->name), "the clock is right");
}

static void tell_digest(struct wf_op *op, const Wf__MemberVerdict *v)
{
    const char *words = SAY("The state of node %s %s", v->name,
                            v->digest_differs ? "differs from the others': see its log"
                                              : "is the same as the others' again");

    wf_cluster_event(op,
                     v->digest_differs ? WF__CLUSTER_ACTION__DIGEST_DIFFERS
                                       : WF__CLUSTER_ACTION__DIGEST_AGREES,
                     v->name, "", words);
    if (v->digest_differs)
        wf_owners_alert(op, SAY("digest/%s", v->name), false, words);
}

// True if no majority of the voters has room. The leader then refuses writes.
static bool too_few_have_room(struct wf_op *op)
{
    return wf_db_int(&op->s->db, 0,
                     "SELECT 2 * count(n) >= count(*) AND count(n) FROM members m LEFT JOIN marks k"
                     " ON k.kind = ? AND k.name = m.name AND k.part = 'disk' WHERE m.role = ?",
                     "ii", (int64_t)WF_MARK_MEMBER, (int64_t)WF__MEMBER_ROLE__VOTER);
}

static void end_disk_alerts(struct wf_op *op, const char *name, const char *why)
{
    wf_owners_resolve(op, SAY("disk/%s", name), why);
    if (too_few_have_room(op))
        return;
    wf_owners_resolve(op, "disks", "most voters have room");
    recheck_members_with(op, "disk", true);
}

static void raise_disk_alerts(struct wf_op *op, const Wf__MemberVerdict *v)
{
    bool refuses = too_few_have_room(op);
    bool covered = wf_has_schema(op, WF_SCHEMA_5) && (refuses || v->health == DOWN);
    const char *inodes =
        v->conditions & WF_NODE_NO_INODES
            ? SAY("The disk of server %s has no free inodes: delete files, and check with `df -i`",
                  v->name)
            : NULL;

    if (!covered)
        wf_owners_raise(op, SAY("disk/%s", v->name), false,
                        SAY("Node %s is short of disk: make room in its data directory", v->name),
                        WF_FACTS(.text = inodes));
    if (refuses)
        wf_owners_raise(
            op, "disks", true,
            "Watchfire refuses writes, as too few voters have room on their disks: see "
            "watchfire cluster status",
            WF_FACTS(.text = inodes ? SAY("Watchfire refuses writes. %s", inodes) : NULL));
}

static const char *end_words(struct wf_op *op, const Wf__MemberVerdict *v)
{
    if (wf_has_schema(op, WF_SCHEMA_3))
        return SAY("The %s of node %s expires soon: renew it, or clients will be unable to connect",
                   v->certificate == WF_CA_CERTIFICATE       ? "CA"
                   : v->certificate == WF_PUBLIC_CERTIFICATE ? "public certificate"
                                                             : "certificate",
                   v->name);
    if (v->certificate == WF_CA_CERTIFICATE)
        return SAY("The CA of node %s ends soon, and senders then cannot reach it: see \"Another "
                   "CA\" in docs/operations.md",
                   v->name);
    if (v->certificate == WF_PUBLIC_CERTIFICATE)
        return SAY("The public certificate of node %s ends soon, and phones and senders then "
                   "cannot reach it: renew public.cert, and reload",
                   v->name);
    return SAY("The certificate of node %s ends soon, and senders then cannot reach it: watchfire "
               "init --ca DIR --renew %s",
               v->name, v->name);
}

// These have alerts, and no events of their own.
static void follow_troubles(struct wf_op *op, const Wf__MemberVerdict *is,
                            const Wf__MemberVerdict *was)
{
    bool certificate =
        is->certificate_end != was->certificate_end || is->certificate != was->certificate;

    if (is->disk_low < was->disk_low)
        end_disk_alerts(op, is->name, "the node has room");
    if (was->health > DOWN && is->health != was->health)
        recheck_members_with(op, "health", was->health);
    if (is->stands_still < was->stands_still)
        wf_owners_resolve(op, SAY("still/%s", is->name), "the node goes on, or is down");
    if (is->apart < was->apart)
        wf_owners_resolve(op, SAY("apart/%s", is->name), "the node is back, or answers no more");
    if (is->backups_fail < was->backups_fail)
        wf_owners_resolve(op, SAY("backup/%s", is->name),
                          "the node has stored one, or has started again");
    if (certificate)
        wf_owners_resolve(op, SAY("certificate/%s", is->name),
                          is->certificate_end > was->certificate_end ? "it is urgent now"
                                                                     : "it is renewed");
    if (is->disk_low > was->disk_low || is->stands_still > was->stands_still ||
        is->backups_fail > was->backups_fail || is->apart > was->apart || certificate ||
        (was->conditions & ~is->conditions & WF_NODE_SHUT_DOWN))
        wf_due_by(op, WF_DUE_MEMBER, is->name, op->time + WF_UNWELL_MS);
    if (is->health == UP && is->skew_ms == 0 && !is->disk_low && !is->stands_still &&
        !is->certificate_end && !is->backups_fail && !is->apart)
        wf_due_set(op, WF_DUE_MEMBER, is->name, 0);
}

// A spare has no other trouble than running apart.
static void note_spare(struct wf_op *op, const Wf__MemberVerdict *v)
{
    Wf__MemberVerdict was = wf_liveness_of(op->s, v->name), is = was;

    is.apart = v->apart;
    wf_mark_set(&op->s->db, WF_MARK_MEMBER, v->name, "apart", is.apart);
    follow_troubles(op, &is, &was);
}

static bool is_unreachable(const Wf__MemberVerdict *v)
{
    return v->health == DOWN || v->health == WF__MEMBER_HEALTH__SUSPECT;
}

static void note_absence(struct wf_op *op, const Wf__MemberVerdict *is,
                         const Wf__MemberVerdict *was)
{
    if (!wf_has_schema(op, WF_SCHEMA_6))
        return;
    if ((is->health == DOWN) != (was->health == DOWN) || is->stands_still > was->stands_still)
        wf_mark_set(&op->s->db, WF_MARK_MEMBER, is->name, "absent_at", op->time);
    unsigned excuses = wf_has_schema(op, WF_SCHEMA_7) ? WF_NODE_EXCUSED : WF_NODE_SHUT_DOWN;
    if (is_unreachable(was) && !is_unreachable(is) && !(was->conditions & excuses))
        wf_streak_add(op, WF_STREAK_ABSENCE, is->name, 1);
}

void wf_liveness_note(struct wf_op *op, const Wf__LivenessCommand *c)
{
    struct wf_db *db = &op->s->db;
    struct {
        const Wf__MemberVerdict *is;
        Wf__MemberVerdict was;
        const char *region;
        bool was_lost;
    } all[WF_MEMBERS_MAX], *end = all, *m;

    if (!wf_need_range(op, "members", (int64_t)c->n_members, 1, WF_MEMBERS_MAX))
        return;
    for (size_t i = 0; i < c->n_members; i++) {
        const Wf__MemberVerdict *v = c->members[i];
        if (role_of(op, v->name) == WF__MEMBER_ROLE__SPARE)
            note_spare(op, v);
        if (role_of(op, v->name) <= WF__MEMBER_ROLE__SPARE || v->health < UP ||
            v->health > WF__MEMBER_HEALTH__ASYMMETRIC)
            continue;
        m = end++;
        m->is = v;
        m->was = wf_liveness_of(op->s, v->name);
        m->region = region_of(op, v->name);
        m->was_lost = is_lost(op, m->region);
        note_absence(op, v, &m->was);
        // See spool/covers.h.
        if (is_unreachable(v) != is_unreachable(&m->was) && wf_has_schema(op, WF_SCHEMA_3))
            wf_mark_set(db, WF_MARK_MEMBER, v->name, "down_at", is_unreachable(v) ? op->time : 0);
        wf_mark_set(db, WF_MARK_MEMBER, v->name, "health", v->health == UP ? 0 : v->health);
        wf_mark_set(db, WF_MARK_MEMBER, v->name, "skew", v->skew_ms);
        wf_mark_set(db, WF_MARK_MEMBER, v->name, "digest", v->digest_differs);
        wf_mark_set(db, WF_MARK_MEMBER, v->name, "disk", v->disk_low);
        wf_mark_set(db, WF_MARK_MEMBER, v->name, "still", v->stands_still);
        wf_mark_set(db, WF_MARK_MEMBER, v->name, "apart", v->apart);
        wf_mark_set(db, WF_MARK_MEMBER, v->name, "certificate", v->certificate_end);
        wf_mark_set(db, WF_MARK_MEMBER, v->name, "which", v->certificate);
        wf_mark_set(db, WF_MARK_MEMBER, v->name, "backup", v->backups_fail);
        if (wf_has_schema(op, WF_SCHEMA_5))
            wf_mark_set(db, WF_MARK_MEMBER, v->name, "conditions", v->conditions);
        if (v->rolled_back_ms > m->was.rolled_back_ms && wf_has_schema(op, WF_SCHEMA_4))
            wf_mark_set(db, WF_MARK_MEMBER, v->name, "rolled_back", v->rolled_back_ms);
    }
    for (m = all; m < end; m++) {
        follow_region(op, m->region);
        if (m->is->health != m->was.health)
            tell_health(op, m->is, m->was_lost != is_lost(op, m->region));
        if ((m->is->skew_ms != 0) != (m->was.skew_ms != 0))
            tell_clock(op, m->is);
        if (m->is->digest_differs != m->was.digest_differs)
            tell_digest(op, m->is);
        follow_troubles(op, m->is, &m->was);
    }
}

// Returns true, and sets the timer, if the member's mark is less than grace_ms old.
static bool await_return(struct wf_op *op, const char *name, const char *mark, int64_t grace_ms)
{
    wf_unix_ms since = wf_mark(&op->s->db, WF_MARK_MEMBER, name, mark);
    // The cluster's time may have been set back.
    if (op->time < since || op->time >= since + grace_ms)
        return false;
    wf_due_set(op, WF_DUE_MEMBER, name, since + grace_ms);
    return true;
}

static const char *stall_summary(struct wf_op *op, const char *name)
{
    return SAY(
        wf_has_schema(op, WF_SCHEMA_6)   ? "Node %s is stalled: it responds, but applies no changes"
        : wf_has_schema(op, WF_SCHEMA_3) ? "Node %s is stalled: check its disk and its log"
                                         : "Node %s stands still: see to its disk and its log",
        name);
}

void wf_liveness_fall_due(struct wf_op *op, const char *name)
{
    Wf__MemberVerdict v = wf_liveness_of(op->s, name);
    const char *region = region_of(op, name);

    follow_region(op, region); // it may have a new member
    if ((v.conditions & WF_NODE_SHUT_DOWN) && !v.apart &&
        await_return(op, name, "down_at", WF_SHUTDOWN_GRACE_MS))
        return;
    if ((v.health == DOWN || v.stands_still) && !v.apart && !(v.conditions & WF_NODE_EXITS) &&
        await_return(op, name, "absent_at", WF_ABSENT_MS))
        return;
    if (v.apart)
        wf_owners_alert(
            op, SAY("apart/%s", name), true,
            SAY("Node %s runs apart, and there may be two clusters. Compare the nodes before you "
                "stop one: see \"A member that runs apart\" in docs/operations.md",
                name));
    if (is_lost(op, region))
        raise_region_alert(op, region);
    else if (v.health == DOWN)
        wf_owners_alert(op, SAY("node/%s", name), role_of(op, name) == WF__MEMBER_ROLE__VOTER,
                        with_cause(op, health_words(op, &v), why_down(op, name)));
    else if (v.health != UP && !v.apart)
        raise_network_alert(op, &v);
    if (v.skew_ms != 0)
        wf_owners_alert(op, SAY("clock/%s", name), false, clock_words(op, &v));
    if (v.stands_still && (v.health == UP || v.health == WF__MEMBER_HEALTH__UDP_IMPAIRED))
        wf_owners_alert(op, SAY("still/%s", name), role_of(op, name) == WF__MEMBER_ROLE__VOTER,
                        stall_summary(op, name));
    if (v.certificate_end)
        wf_owners_alert(op, SAY("certificate/%s", name), v.certificate_end >= WF_ENDS_NOW,
                        end_words(op, &v));
    if (v.backups_fail && !(v.disk_low && wf_has_schema(op, WF_SCHEMA_5)))
        wf_owners_alert(op, SAY("backup/%s", name), false,
                        SAY("The backups of node %s fail: its log says why", name));
    if (v.disk_low)
        raise_disk_alerts(op, &v);
    wf_due_set(op, WF_DUE_MEMBER, name, op->time + AGAIN_MS);
}

void wf_liveness_forget(struct wf_op *op, const char *name)
{
    static const char *const kinds[] = {"node",        "network", "clock", "still",
                                        "certificate", "backup",  "apart"};
    Wf__MemberHealth health = wf_liveness_of(op->s, name).health;

    wf_marks_drop(&op->s->db, WF_MARK_MEMBER, name);
    wf_streak_forget(op, WF_STREAK_ABSENCE, name);
    if (health > DOWN)
        recheck_members_with(op, "health", health);
    wf_due_set(op, WF_DUE_MEMBER, name, 0);
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++)
        wf_owners_resolve(op, SAY("%s/%s", kinds[i], name), "the node was removed");
    end_disk_alerts(op, name, "the node was removed");
    follow_region(op, region_of(op, name));
}
