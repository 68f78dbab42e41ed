// SPDX-License-Identifier: Apache-2.0
#include "state/customers/affected.h"

#include <string.h>

#include "base/limits/delivery.h"
#include "base/limits/state.h"
#include "base/limits/customers.h"
#include "base/text/words.h"
#include "domain/pager/bulletin.h"
#include "domain/pager/delivery/way.h"
#include "proto/time.h"
#include "state/core/due.h"
#include "state/core/events/events.h"
#include "state/core/hooks.h"
#include "state/core/resources/ownership.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/resources/things.h"
#include "state/incident/incident.h"
#include "state/notices/notices.h"
#include "state/outbox/outbox.h"
#include "state/providers/recovery.h"
#include "state/degraded/lost_time.h"
#include "state/status_page/site.h"
#include "state/status_page/status.h"

enum { NAMES_SHOWN = 5, POSTS_READ = 20, OWNERS_PER_TICK = 25, CUSTOMERS_PER_WORK = 10 };
// A message to an owner that failed, or met the hourly limit, is retried until a day after the resolution.
enum { RETRY_MS = 10 * 60000, GIVE_UP_MS = 24 * 3600000 };

// --- entries ------------------------------------------------------------------------------------

static Wf__AffectedCustomer *find(struct wf_op *op, int64_t incident, const char *name)
{
    return wf_rows_doc(&op->s->db, op->arena, &wf__affected_customer__descriptor,
                       wf_db_query(&op->s->db,
                                   "SELECT doc FROM affected_customers WHERE incident = ?"
                                   " AND customer = ?",
                                   "is", incident, name));
}

static int64_t count_entries(struct wf_db *db, int64_t incident)
{
    return wf_db_int(db, 0, "SELECT count(*) FROM affected_customers WHERE incident = ?", "i",
                     incident);
}

static size_t load_all(struct wf_op *op, int64_t incident, Wf__AffectedCustomer ***out)
{
    struct wf_db *db = &op->s->db;
    size_t n = 0, room = (size_t)count_entries(db, incident);
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT doc FROM affected_customers WHERE incident = ? ORDER BY customer",
                    "i", incident);

    *out = wf_arena_calloc(op->arena, room + 1, sizeof(void *));
    while (wf_db_next(db, q)) {
        Wf__AffectedCustomer *e = wf_row_doc(db, op->arena, &wf__affected_customer__descriptor, q);
        if (e && n < room)
            (*out)[n++] = e;
    }
    op->work += (unsigned)(n / CUSTOMERS_PER_WORK);
    return n;
}

static void store(struct wf_op *op, int64_t incident, const Wf__AffectedCustomer *e)
{
    struct wf_bytes doc = wf_row_pack(op->arena, &e->base);

    wf_db_run(&op->s->db, "INSERT OR REPLACE INTO affected_customers VALUES(?, ?, ?, ?)", "isib",
              incident, e->name, (int64_t)e->outreach, doc.data, doc.len);
}

// Copies the customer's display name and owner. True if that changes the entry.
static bool follow(struct wf_op *op, Wf__AffectedCustomer *e, const Wf__Customer *c)
{
    const char *owner = wf_owner_person(&op->s->db, op->arena, &c->base);
    const char *shown = wf_text_or(c->display_name, c->name);
    bool new_owner = strcmp(e->owner, owner) != 0;
    bool changed = new_owner || strcmp(e->display_name, shown) != 0;

    e->name = c->name;
    e->display_name = shown;
    e->owner = owner;
    if (new_owner) {
        e->owner_notified_at = NULL;
        e->owner_unreachable = e->owner_delivery_failed = false;
        e->owner_page = 0;
    }
    return changed;
}

static Wf__AffectedCustomer *new_entry(struct wf_op *op)
{
    Wf__AffectedCustomer *e = WF_NEW(op->arena, Wf__AffectedCustomer, wf__affected_customer__init);

    e->outreach = WF__OUTREACH__WAITING;
    return e;
}

// Returns "A, B and 3 more" for `all` names, of which the list has the first NAMES_SHOWN.
static const char *in_words(struct wf_arena *a, const char *names[NAMES_SHOWN + 1], size_t all)
{
    if (all <= NAMES_SHOWN)
        return wf_bulletin_list(a, names, all);
    names[NAMES_SHOWN] = wf_arena_printf(a, "%zu more", all - NAMES_SHOWN);
    return wf_bulletin_list(a, names, NAMES_SHOWN + 1);
}

// --- the list of an incident --------------------------------------------------------------------

struct listing {
    struct wf_op *op;
    const Wf__Incident *inc;
    int64_t incident;
    const Wf__Site *site;
    const char **components; // affected, under their current names
    size_t n_components;
    bool posted;
    const char **not_reached; // owners whose message has just failed
    size_t n_not_reached;
    Wf__CustomersListed *change;
};

static bool has_component(const struct listing *l, const char *name)
{
    return wf_group_place(l->components, l->n_components, wf_site_current_name(l->site, name)) <
           l->n_components;
}

static void add_components(struct listing *l, const char *const *names, size_t n)
{
    for (size_t i = 0; i < n; i++)
        if (!has_component(l, names[i]))
            l->components = wf_arena_grow(l->op->arena, l->components, l->n_components++,
                                          (void *)wf_site_current_name(l->site, names[i]));
}

// A component that has recovered since an earlier post still counts.
static void find_components(struct listing *l)
{
    struct wf_db *db = &l->op->s->db;
    int64_t seqs[POSTS_READ];
    size_t n = wf_rows_numbers(
        db,
        wf_db_query(db, "SELECT seq FROM status_posts WHERE incident = ? ORDER BY number DESC", "i",
                    l->incident),
        seqs, POSTS_READ);

    l->site = wf_site_read(db, l->op->arena);
    add_components(l, l->inc->component_groups, l->inc->n_component_groups);
    for (size_t i = 0; i < n; i++) {
        const Wf__StatusPost *post =
            wf_status_of(wf_event_read(db, l->op->arena, (uint64_t)seqs[i]));
        if (post)
            add_components(l, post->component_groups, post->n_component_groups);
        l->posted |= post != NULL;
    }
}

static bool affects(const struct listing *l, const Wf__Customer *c)
{
    for (size_t i = 0; i < c->n_components; i++)
        if (has_component(l, c->components[i]))
            return true;
    return c->n_components == 0;
}

static void remove_entry(struct listing *l, const char *name)
{
    wf_db_run(&l->op->s->db, "DELETE FROM affected_customers WHERE incident = ? AND customer = ?",
              "is", l->incident, name);
    l->change->removed++;
}

static void update_entry(struct listing *l, const Wf__Customer *c)
{
    Wf__AffectedCustomer *e = find(l->op, l->incident, c->name);

    if (!affects(l, c) && !(e && e->recorded_at)) {
        if (e)
            remove_entry(l, c->name);
        return;
    }
    if (!e) {
        e = new_entry(l->op);
        l->change->added++;
    }
    if (follow(l->op, e, c) || e->owner_knows_resolution) {
        e->owner_knows_resolution = false;
        store(l->op, l->incident, e);
    }
}

static void update_list(struct listing *l)
{
    struct wf_op *op = l->op;
    struct wf_db *db = &op->s->db;
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    Wf__AffectedCustomer **all;
    unsigned seen = 0;
    sqlite3_stmt *q = wf_db_query(db, "SELECT doc FROM things WHERE kind = ? ORDER BY name", "i",
                                  (int64_t)WF__CONFIG_CHANGED__THING_CUSTOMER);

    for (; wf_db_next(db, q); wf_arena_back(op->arena, mark)) {
        const Wf__Customer *c = wf_row_doc(db, op->arena, &wf__customer__descriptor, q);
        if (c)
            update_entry(l, c);
        op->work += ++seen % CUSTOMERS_PER_WORK == 0;
    }
    for (size_t i = 0, n = load_all(op, l->incident, &all); i < n; i++)
        if (all[i]->outreach == WF__OUTREACH__WAITING &&
            wf_thing_revision(db, &wf_kind_customer, all[i]->name) == 0)
            remove_entry(l, all[i]->name);
    wf_arena_back(op->arena, mark);
}

static void copy_to_survivor(const struct listing *l)
{
    struct wf_op *op = l->op;
    const Wf__Incident *into = wf_incident_survivor(&op->s->db, op->arena, l->inc);
    int64_t number = (int64_t)wf_incident_number(into->id);
    Wf__AffectedCustomer **all;

    for (size_t i = 0, n = load_all(op, l->incident, &all); i < n; i++) {
        const Wf__AffectedCustomer *there = find(op, number, all[i]->name);
        if (!there || (!there->recorded_at && all[i]->recorded_at))
            store(op, number, all[i]);
    }
    wf_affected_look(op, into);
}

// --- account owners -----------------------------------------------------------------------------

static bool owner_needs_message(const struct listing *l, const Wf__AffectedCustomer *e)
{
    if (!*e->owner || e->outreach == WF__OUTREACH__UNAFFECTED)
        return false;
    if (l->inc->resolved_at)
        return !e->owner_knows_resolution &&
               (e->owner_notified_at || e->outreach != WF__OUTREACH__WAITING);
    return !e->owner_notified_at && e->outreach == WF__OUTREACH__WAITING;
}

// True if the owner's last message said the same, and may have arrived although it failed.
static bool may_repeat(const struct listing *l, const Wf__AffectedCustomer *e)
{
    const Wf__Page *p = wf_outbox_read(&l->op->s->db, l->op->arena, (int64_t)e->owner_page);

    return wf_has_schema(l->op, WF_SCHEMA_5) && p && strcmp(p->user, e->owner) == 0 &&
           p->customers_resolved == (l->inc->resolved_at != NULL) &&
           (p->may_repeat || wf_way_may_repeat(p));
}

// Returns the page's number, or 0 if the hourly limit has dropped the message.
static uint64_t send_message(const struct listing *l, const Wf__Contact *to, const char *customers,
                             bool repeat)
{
    Wf__Page *p = wf_outbox_new(l->op, to, WF__PAGE_KIND__REMINDER);
    const char *text = wf_arena_printf(
        l->op->arena, "%s %s your key customers: %s. Incident: %s", l->inc->id,
        l->inc->resolved_at ? "is resolved. Please tell" : "affects", customers, l->inc->title);

    wf_page_set_notice(
        l->op, p,
        &(struct wf_notice){l->inc->resolved_at ? WF__NOTICE_KIND__CUSTOMERS_RESOLVED
                                                : WF__NOTICE_KIND__CUSTOMERS_AFFECTED,
                            text,
                            {.id = l->inc->id, .text = l->inc->title, .detail = customers}});
    p->customers_incident = (uint64_t)l->incident;
    p->may_repeat =
        repeat || (wf_has_schema(l->op, WF_SCHEMA_5) && wf_lost_time_had(l->op, p, l->op->due_at));
    p->customers_resolved = l->inc->resolved_at != NULL;
    if (wf_outbox_send_notice(l->op, p))
        return p->number;
    wf_due_by(l->op, WF_DUE_CUSTOMERS, l->inc->id, l->op->time + RETRY_MS);
    return 0;
}

// Sends one message about all entries of the first one's owner, and takes them off the list. False if
// no message was created.
static bool notify_owner(struct listing *l, Wf__AffectedCustomer **list, size_t n)
{
    struct wf_op *op = l->op;
    const char *owner = list[0]->owner, *names[NAMES_SHOWN + 1];
    size_t count = 0;

    for (size_t i = 0; i < n; i++)
        if (list[i] && strcmp(list[i]->owner, owner) == 0 && count++ < NAMES_SHOWN)
            names[count - 1] = list[i]->display_name;
    const Wf__Contact *contact = wf_notices_contact(op, owner);
    uint64_t page = contact ? send_message(l, contact, in_words(op->arena, names, count),
                                           may_repeat(l, list[0]))
                            : 0;
    for (size_t i = 0; i < n; i++) {
        Wf__AffectedCustomer *e = list[i];
        if (!e || strcmp(e->owner, owner) != 0)
            continue;
        if (page != 0 || e->owner_unreachable != !contact) {
            e->owner_page = page;
            e->owner_unreachable = !contact;
            store(op, l->incident, e);
        }
        list[i] = NULL;
    }
    return page != 0;
}

// Adds the owner to a list of distinct names.
static void add_owner(struct wf_arena *a, const char ***list, size_t *n, const char *owner)
{
    if (wf_group_place(*list, *n, owner) >= *n)
        *list = wf_arena_grow(a, *list, (*n)++, (void *)owner);
}

// Copies the outcome of the owner's last message to the entry. False if another message must wait.
static bool follow_message(struct listing *l, Wf__AffectedCustomer *e)
{
    struct wf_op *op = l->op;
    const Wf__Page *p =
        e->owner_page != 0 ? wf_outbox_read(&op->s->db, op->arena, (int64_t)e->owner_page) : NULL;

    if (!p || p->customers_incident == 0 || strcmp(p->user, e->owner) != 0)
        return true;
    bool accepted = wf_way_left(p), pending = wf_outbox_pending(op, p);
    bool known = p->customers_resolved ? e->owner_knows_resolution || !l->inc->resolved_at
                                       : e->owner_notified_at != NULL;
    bool failed = !accepted && (!pending || e->owner_delivery_failed);
    if (accepted && !known)
        add_owner(op->arena, &l->change->notified, &l->change->n_notified, e->owner);
    if (failed && !e->owner_delivery_failed)
        add_owner(op->arena, &l->not_reached, &l->n_not_reached, e->owner);
    if (p->customers_resolved)
        e->owner_knows_resolution = accepted && l->inc->resolved_at;
    else if (accepted != known)
        e->owner_notified_at = accepted ? wf_arena_time(op->arena, op->time) : NULL;
    if (accepted && !pending)
        e->owner_page = 0;
    if (accepted != known || failed != e->owner_delivery_failed || e->owner_page == 0) {
        e->owner_delivery_failed = failed;
        store(op, l->incident, e);
    }
    if (accepted || pending)
        return accepted;
    wf_unix_ms made = wf_outbox_answerable(&op->s->db, p) - WF_ANSWER_MS;
    wf_unix_ms recovered = wf_recovery_time(&op->s->db);
    wf_unix_ms retry_at = recovered > made && recovered <= op->time ? recovered : made + RETRY_MS;
    if (retry_at > op->time)
        wf_due_by(op, WF_DUE_CUSTOMERS, l->inc->id, retry_at);
    return retry_at <= op->time;
}

static void update_owners(struct listing *l, bool may_notify)
{
    Wf__AffectedCustomer **all;
    size_t n = load_all(l->op, l->incident, &all), sent = 0;

    for (size_t i = 0; i < n; i++)
        if (!follow_message(l, all[i]) || !may_notify || !owner_needs_message(l, all[i]))
            all[i] = NULL;
    l->change->not_reached = (uint32_t)l->n_not_reached;
    // Each message sets the timer again, so the next tick continues with the other owners.
    for (size_t i = 0; i < n && sent < OWNERS_PER_TICK; i++)
        if (all[i])
            sent += notify_owner(l, all + i, n - i);
}

// --- the timer ----------------------------------------------------------------------------------

wf_unix_ms wf_affected_since(struct wf_db *db, const Wf__Incident *inc)
{
    return wf_mark(db, WF_MARK_CUSTOMERS, inc->id, "");
}

// True if customers should hear of the incident.
static bool concerns_customers(const struct listing *l)
{
    return !l->inc->resolved_at && l->inc->severity != WF__SEVERITY__SEV4 &&
           (l->posted || l->inc->state != WF__INCIDENT_STATE__INVESTIGATING);
}

static void record_change(const struct listing *l)
{
    const Wf__CustomersListed *c = l->change;
    const char *const verbs[] = {"added to the incident", "no longer affected", "notified",
                                 "not reached"};
    const size_t counts[] = {c->added, c->removed, c->n_notified, c->not_reached};
    const char *text = "";

    for (int i = 0; i < 4; i++)
        if (counts[i] > 0)
            text = wf_arena_printf(l->op->arena, "%s%s%zu %s%s %s", text, *text ? ", " : "",
                                   counts[i], i < 2 ? "key customer" : "account owner",
                                   counts[i] == 1 ? "" : "s", verbs[i]);
    if (!*text)
        return;
    Wf__Event *e = wf_event_new(l->op, WF__EVENT__WHAT_CUSTOMERS, "%s", text);
    e->customers = l->change;
    wf_event_append(l->op, (uint64_t)l->incident, e);
}

void wf_affected_fall_due(struct wf_op *op, const char *incident)
{
    struct wf_db *db = &op->s->db;
    struct listing l = {.op = op, .incident = (int64_t)wf_incident_number(incident)};

    if (!*incident) {
        wf_db_run(db,
                  WF_DUE_INSERT
                  "SELECT ?, 'INC-' || id, ? FROM incidents WHERE state <> 4" WF_DUE_SOONER,
                  "ii", (int64_t)WF_DUE_CUSTOMERS, op->time);
        wf_due_count_rows(op);
        return;
    }
    if (!(l.inc = wf_incident_read(db, op->arena, (uint64_t)l.incident, false)) ||
        l.inc->visibility)
        return;
    l.change = WF_NEW(op->arena, Wf__CustomersListed, wf__customers_listed__init);
    if (*l.inc->duplicate_of) {
        copy_to_survivor(&l);
    } else if (!l.inc->resolved_at) {
        find_components(&l);
        update_list(&l);
    }
    bool concerns = concerns_customers(&l);
    bool just_resolved =
        l.inc->resolved_at && op->time - wf_timestamp_ms(l.inc->resolved_at) < GIVE_UP_MS;
    if (!l.inc->drill && !*l.inc->duplicate_of)
        update_owners(&l, concerns || just_resolved);
    record_change(&l);
    if (concerns != (wf_affected_since(db, l.inc) != 0))
        wf_mark_set(db, WF_MARK_CUSTOMERS, incident, "", concerns ? op->time : 0);
    op->s->hooks->loop_look(op, l.inc);
}

static bool has_customers(struct wf_op *op)
{
    return wf_db_int(&op->s->db, 0, "SELECT 1 FROM things WHERE kind = ?", "i",
                     (int64_t)WF__CONFIG_CHANGED__THING_CUSTOMER);
}

void wf_affected_look(struct wf_op *op, const Wf__Incident *inc)
{
    if (has_customers(op))
        wf_due_set(op, WF_DUE_CUSTOMERS, inc->id, op->time);
}

void wf_affected_look_all(struct wf_op *op)
{
    if (has_customers(op))
        wf_due_by(op, WF_DUE_CUSTOMERS, "", op->time);
}

// --- RecordOutreach -----------------------------------------------------------------------------

static const char *outreach_sentence(struct wf_op *op, const Wf__AffectedCustomer *e)
{
    static const char *const words[][2] = {
        [WF__OUTREACH__WAITING] = {"marked", " as not contacted"},
        [WF__OUTREACH__CONTACTED] = {"contacted", ""},
        [WF__OUTREACH__CALLED] = {"called", ""},
        [WF__OUTREACH__EMAILED] = {"emailed", ""},
        [WF__OUTREACH__UNAFFECTED] = {"marked", " as not affected"}};

    return wf_arena_printf(op->arena, "%s %s %s%s%s%s", op->display, words[e->outreach][0],
                           e->display_name, words[e->outreach][1], *e->note ? ": " : "",
                           wf_arena_cut(op->arena, e->note, 300));
}

static bool need_room(struct wf_op *op, const Wf__Incident *inc, int64_t incident)
{
    return count_entries(&op->s->db, incident) < WF_AFFECTED_MAX ||
           wf_refuse_at(op, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY, "customer", WF_AFFECTED_MAX,
                        "%s has reached the limit of %d key customers", inc->id, WF_AFFECTED_MAX);
}

void wf_outreach_record(struct wf_op *op, const Wf__RecordOutreachRequest *r)
{
    const Wf__Incident *inc = wf_incident_load(op, r->incident_id);

    if (!inc)
        return;
    wf_need_line(op, "customer", r->customer, 1, WF_USER_NAME_MAX);
    wf_need_range(op, "outreach", r->outreach, 0, WF__OUTREACH__UNAFFECTED);
    wf_need_line(op, "note", r->note, 0, WF_REASON_MAX);
    if (!wf_fits(op))
        return;
    inc = wf_incident_survivor(&op->s->db, op->arena, inc);
    int64_t incident = (int64_t)wf_incident_number(inc->id);
    Wf__AffectedCustomer *e = find(op, incident, r->customer);
    if (!e) {
        const Wf__Customer *c =
            (void *)wf_need_thing(op, &wf_kind_customer, "customer", r->customer);
        if (!c || !need_room(op, inc, incident))
            return;
        follow(op, e = new_entry(op), c);
    }
    e->outreach = r->outreach != 0 ? r->outreach : WF__OUTREACH__CONTACTED;
    e->note = r->note;
    e->recorded_by = op->actor->name;
    e->recorded_at = wf_arena_time(op->arena, op->time);
    // Whoever calls after the resolution has told the customer of it.
    e->owner_knows_resolution |= inc->resolved_at && !e->owner_notified_at;
    store(op, incident, e);
    Wf__Event *event = wf_event_new(op, WF__EVENT__WHAT_OUTREACH, "%s", outreach_sentence(op, e));
    event->outreach = e;
    wf_event_append(op, (uint64_t)incident, event);
    if (e->outreach == WF__OUTREACH__WAITING)
        wf_affected_look(op, inc);
    WF_ANSWER(op, Wf__RecordOutreachResponse, wf__record_outreach_response__init)->customer = e;
}

// --- reading ------------------------------------------------------------------------------------

void wf_affected_summarize(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc,
                           Wf__CustomerSummary *s)
{
    static const char count[] = "SELECT count(*) FROM affected_customers WHERE incident = ?"
                                " AND outreach BETWEEN ? AND ?";
    int64_t incident = (int64_t)wf_incident_number(inc->id), waiting = WF__OUTREACH__WAITING;
    const char *names[NAMES_SHOWN + 1];
    size_t n = 0;

    s->key_customers =
        (uint32_t)wf_db_int(db, 0, count, "iii", incident, waiting, (int64_t)WF__OUTREACH__EMAILED);
    s->waiting = (uint32_t)wf_db_int(db, 0, count, "iii", incident, waiting, waiting);
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT doc FROM affected_customers WHERE incident = ?"
                                  " AND outreach = ? ORDER BY customer LIMIT ?",
                                  "iii", incident, waiting, (int64_t)NAMES_SHOWN);
    while (wf_db_next(db, q)) {
        const Wf__AffectedCustomer *e = wf_row_doc(db, a, &wf__affected_customer__descriptor, q);
        if (e)
            names[n++] = e->display_name;
    }
    if (n > 0)
        s->waiting_names = in_words(a, names, n < NAMES_SHOWN ? n : s->waiting);
}

// The page token is the last name of the previous page.
int wf_query_affected(struct wf_state_reader *r, const Wf__ListAffectedCustomersRequest *req,
                      ProtobufCMessage **out, struct wf_err *err)
{
    Wf__ListAffectedCustomersResponse *answer = WF_NEW(&r->arena, Wf__ListAffectedCustomersResponse,
                                                       wf__list_affected_customers_response__init);
    struct wf_page page;
    uint64_t incident = 0;
    int rc = wf_page_begin(&page, req->page_size, "", err);

    *out = &answer->base;
    if (rc == WF_OK)
        rc = wf_reader_need_incident(r, req->incident_id, &incident, err);
    if (rc != WF_OK || wf_schema_version(r->db) < WF_SCHEMA_4)
        return rc;
    answer->customers = wf_reader_rows(r, page.size);
    sqlite3_stmt *q = wf_db_query(r->db,
                                  "SELECT doc FROM affected_customers WHERE incident = ?1"
                                  " AND customer > ?2 AND ?3 IN (0, outreach) ORDER BY customer",
                                  "isi", (int64_t)incident, req->page_token,
                                  (int64_t)(req->waiting ? WF__OUTREACH__WAITING : 0));
    while (wf_db_next(r->db, q)) {
        Wf__AffectedCustomer *e =
            wf_row_doc(r->db, &r->arena, &wf__affected_customer__descriptor, q);
        if (e)
            e->customer = (void *)wf_thing_find(r->db, &r->arena, &wf_kind_customer, e->name);
        if (!e || !wf_page_take(&page, &e->base, 0))
            break;
        answer->customers[answer->n_customers++] = e;
    }
    wf_db_done(q);
    if (page.more)
        answer->next_page_token = answer->customers[answer->n_customers - 1]->name;
    return WF_OK;
}
