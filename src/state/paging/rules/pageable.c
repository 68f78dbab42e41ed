// SPDX-License-Identifier: Apache-2.0
#include "state/paging/rules/pageable.h"

#include <glib.h>
#include <string.h>

#include "base/limits/alerts.h"
#include "proto/time.h"
#include "state/core/queries/reader.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/oncall/shifts.h"
#include "state/paging/alerts/owners.h"
#include "state/paging/delivery/contacts.h"
#include "state/paging/delivery/low_urgency.h"
#include "state/paging/delivery/outbox.h"
#include "state/paging/delivery/soundings.h"
#include "state/paging/rules/policy.h"
#include "state/paging/rules/risks.h"
#include "state/paging/rules/service.h"
#include "state/paging/rules/silence.h"

enum {
    PAGES_READ = 8,           // to get past those whose first attempt is still in flight
    RECEIPT_MS = 3600 * 1000, // a provider may report a failure this long after accepting a page
    SETUP_MS = 10 * 60 * 1000,
    DAY_MS = 24 * 3600 * 1000,
    WEEK_MS = 7 * DAY_MS,
};

#define LATEST "SELECT max(id) FROM pages WHERE contact = ?1 AND id < ?4 AND kind = "

// Returns the contact method's latest page or test that has a result, without an attempt in flight; or NULL.
static const Wf__Page *last_result(struct wf_state_reader *r, const Wf__Contact *c)
{
    int64_t id = INT64_MAX;

    for (int i = 0; i < PAGES_READ && id != 0; i++) {
        id = wf_db_int(r->db, 0,
                       "SELECT max(coalesce((" LATEST "?2), 0), coalesce((" LATEST "?3), 0))",
                       "iiii", wf_contact_number(c->id), (int64_t)WF__PAGE_KIND__ALERT,
                       (int64_t)WF__PAGE_KIND__TEST, id);
        Wf__Page *page = id != 0 ? wf_outbox_read(r->db, &r->arena, id) : NULL;
        if (!page || page->n_attempts == 0)
            continue;
        page->n_attempts -= !page->attempts[page->n_attempts - 1]->outcome;
        if (page->n_attempts > 0)
            return page;
    }
    return NULL;
}

// Returns the error with which the provider failed to deliver the page, or NULL if it has delivered
// something since. If only this recipient was refused, other people's messages prove nothing for a day.
static const char *failure_of(struct wf_state_reader *r, const char *provider, const Wf__Page *page)
{
    const char *failure = NULL;

    // A timeout or HTTP 500 leaves the result open, so it counts only when it is repeated.
    if (!page || !(wf_way_lost(page) || (page->n_attempts > 1 && !wf_way_left(page))))
        return NULL;
    for (size_t i = 0; i < page->n_attempts; i++)
        if (strcmp(page->attempts[i]->provider, provider) == 0)
            failure = page->attempts[i]->detail;
    bool stands =
        failure && wf_db_int(r->db, 0,
                             "SELECT succeeded_at < ?1 + iif(failed_at < ?1, ?2, failing * ?3)"
                             " FROM conditions WHERE provider = ?4",
                             "iiis", wf_outbox_answerable(r->db, page) - WF_ANSWER_MS,
                             (int64_t)DAY_MS, (int64_t)RECEIPT_MS, provider);
    return stands ? failure : NULL;
}

// One running node without a failed health check is enough, because a page moves between nodes.
static enum wf_pageable_level health_of(struct wf_state_reader *r, Wf__Provider *provider)
{
    enum wf_pageable_level best = WF_PAGEABLE_FAILING;
    Wf__Sounding **checks;

    wf_unix_ms sent = wf_db_int(r->db, 0, "SELECT succeeded_at FROM conditions WHERE provider = ?",
                                "s", provider->name);
    if (!wf_is_probed(provider))
        return sent != 0 ? WF_PAGEABLE_YES : WF_PAGEABLE_UNTESTED;
    // A new provider may deliver a verification code before its first health check.
    int64_t age = sent - wf_timestamp_ms(provider->updated_at);
    size_t n = wf_soundings_read(r, &provider, 1, &checks);
    if (n == 0 && provider->n_nodes == 0) // no member is recorded yet
        return WF_PAGEABLE_UNTESTED;
    for (size_t i = 0; i < n; i++) {
        if (checks[i]->state == WF__SOUNDING_STATE__GOOD)
            return WF_PAGEABLE_YES;
        if (checks[i]->state == WF__SOUNDING_STATE__UNKNOWN &&
            !wf_liveness_is_down(r->db, checks[i]->node))
            best = age >= 0 && age < SETUP_MS ? WF_PAGEABLE_YES : WF_PAGEABLE_UNTESTED;
    }
    return best;
}

static void keep_best(struct wf_pageable *best, struct wf_pageable other)
{
    if (other.level > best->level)
        *best = other;
}

static void try_contact(struct wf_state_reader *r, const Wf__Contact *c, struct wf_pageable *best)
{
    const Wf__Page *page = last_result(r, c);
    sqlite3_stmt *q =
        wf_db_query(r->db, "SELECT name FROM providers WHERE channel = ? ORDER BY name", "i",
                    (int64_t)c->channel);

    keep_best(best, (struct wf_pageable){WF_PAGEABLE_NO_PROVIDER, .user = c->user});
    while (best->level != WF_PAGEABLE_YES && wf_db_next(r->db, q)) {
        Wf__Provider *p =
            (Wf__Provider *)wf_thing_find(r->db, &r->arena, &wf_kind_provider, wf_db_text(q, 0));
        if (!p)
            continue;
        struct wf_pageable result = {health_of(r, p), .user = c->user, .provider = p->name};
        if (result.level != WF_PAGEABLE_FAILING && (result.failure = failure_of(r, p->name, page)))
            result.level = WF_PAGEABLE_FAILING;
        result.only_recipient =
            result.failure &&
            !wf_db_int(r->db, 0, "SELECT failing FROM conditions WHERE provider = ?", "s", p->name);
        keep_best(best, result);
    }
    wf_db_done(q);
}

// Raises *best to the result for these people. Returns how many of them were tried.
static size_t try_people(struct wf_state_reader *r, const struct wf_chosen *people,
                         struct wf_pageable *best)
{
    size_t i = 0;

    for (; i < people->n && best->level != WF_PAGEABLE_YES; i++) {
        Wf__Contact *contacts[WF_CONTACTS_MAX];
        size_t n = wf_contacts_of(r->db, &r->arena, people->user[i], contacts);
        keep_best(best, (struct wf_pageable){WF_PAGEABLE_NO_CONTACT, .user = people->user[i]});
        for (size_t k = 0; k < n && best->level != WF_PAGEABLE_YES; k++) {
            const Wf__Contact *c = contacts[k];
            if (wf_contacts_have_rule(&c, 1, WF__URGENCY__HIGH))
                try_contact(r, c, best);
        }
    }
    return i;
}

// --- operators ---

static void find_suppression(struct wf_state_reader *r, const Wf__Service *service, wf_unix_ms now,
                             struct wf_operator_paging *out)
{
    Wf__Signal lost = WF__SIGNAL__INIT;
    struct wf_case c = {r->db, &r->arena, service, &lost, now, .steps = WF_SILENCE_STEPS};

    lost.summary = "Region example is lost";
    lost.source = "Watchfire";
    lost.severity = WF__ALERT_SEVERITY__CRITICAL;
    const Wf__Hold *hold = wf_silence_hold(&c, 0);
    out->silence = hold ? hold->name : NULL;
    out->in_maintenance = wf_service_pages_from(service, now) > now;
}

int wf_state_operator_paging(struct wf_state_reader *r, wf_unix_ms now,
                             struct wf_operator_paging *out, struct wf_err *err)
{
    struct wf_chosen people = {0}, admins = {0};

    wf_arena_reset(&r->arena);
    *out = (struct wf_operator_paging){0};
    const Wf__Service *service = wf_owners(r->db, &r->arena, &people);
    const Wf__Policy *policy = wf_policy_of(r->db, &r->arena, service);
    for (size_t i = 0; i < policy->n_steps; i++)
        wf_step_people(r->db, &r->arena, policy->steps[i], now, &people);
    for (size_t i = 0; i < people.n && !out->takes_low_urgency; i++) {
        Wf__Contact *all[WF_CONTACTS_MAX];
        size_t n = wf_operator_contacts(r->db, &r->arena, people.user[i], all);
        out->takes_low_urgency =
            wf_contacts_have_rule((const Wf__Contact *const *)all, n, WF__URGENCY__LOW);
    }
    try_people(r, &people, &out->first);
    out->any = out->first;
    if (service)
        wf_owners_admins(r->db, &r->arena, &admins);
    try_people(r, &admins, &out->any);
    out->by_policy = service && out->first.level > WF_PAGEABLE_NO_CONTACT;
    if (out->by_policy)
        find_suppression(r, service, now, out);
    else
        out->first = out->any;
    return wf_reader_finish(r, WF_OK, err);
}

// --- first responders ---

static bool has_worked(struct wf_state_reader *r, const char *kind, const char *name)
{
    return wf_mark(r->db, WF_MARK_WORKED, wf_arena_printf(&r->arena, "%s %s", kind, name), "") != 0;
}

static bool is_meant_to_page(struct wf_state_reader *r, const Wf__Service *s, wf_unix_ms now)
{
    Wf__Signal critical = WF__SIGNAL__INIT;
    wf_unix_ms rises;

    critical.severity = WF__ALERT_SEVERITY__CRITICAL;
    return !s->shadow && s->stage != WF__STAGE__DEACTIVATED && s->stage != WF__STAGE__SUNSET &&
           (*s->policy || strcmp(s->name, WF_OWNERS_SERVICE) != 0) &&
           wf_service_pages_from(s, now) <= now &&
           wf_service_urgency(r->db, &r->arena, s, &critical, now, &rises) == WF__URGENCY__HIGH;
}

// Returns NULL if nobody is on call, and the policy's schedules have always had gaps.
static struct wf_pageable *first_responder(struct wf_state_reader *r, const Wf__Policy *policy,
                                           wf_unix_ms now, size_t *work)
{
    struct wf_pageable *best = wf_arena_calloc(&r->arena, 1, sizeof *best);
    struct wf_chosen people = {0};
    bool has_schedule = false;

    best->policy = policy->name;
    for (size_t i = 0; i < policy->n_steps && people.n == 0; i++) {
        const Wf__PolicyStep *step = policy->steps[i];
        wf_step_people(r->db, &r->arena, step, now, &people);
        has_schedule |= step->n_schedules > 0;
        for (size_t k = 0; people.n == 0 && k < step->n_schedules && !best->schedule; k++)
            if (has_worked(r, "schedule", step->schedules[k]))
                best->schedule = step->schedules[k];
    }
    *work += 2 * try_people(r, &people, best);
    return people.n == 0 && has_schedule && !best->schedule ? NULL : best;
}

int wf_state_first_responders(struct wf_state_reader *r, wf_unix_ms now, const char **after,
                              size_t budget, wf_first_responder_fn *each, void *ctx,
                              struct wf_err *err)
{
    g_autoptr(GHashTable) by_policy = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    bool begun = wf_reader_begin(r);
    const char *name = *after;

    for (size_t work = 0;
         work < budget && (name = wf_thing_after(r->db, &r->arena, &wf_kind_service, name));
         work++) {
        const Wf__Service *s =
            (Wf__Service *)wf_thing_find(r->db, &r->arena, &wf_kind_service, name);
        if (!s || !is_meant_to_page(r, s, now))
            continue;
        if (!g_hash_table_contains(by_policy, s->policy))
            g_hash_table_insert(by_policy, g_strdup(s->policy),
                                first_responder(r, wf_policy_of(r->db, &r->arena, s), now, &work));
        const struct wf_pageable *result = g_hash_table_lookup(by_policy, s->policy);
        if (result)
            each(ctx, name, result);
    }
    *after = name ? name : "";
    return wf_reader_end(r, begun, WF_OK, err);
}

int wf_state_newly_working(struct wf_state_reader *r, wf_unix_ms now,
                           void (*each)(void *ctx, const char *subject), void *ctx,
                           struct wf_err *err)
{
    const struct wf_shifts_asked week = {
        .from = now, .until = now + WEEK_MS, .max = 1, .which = WF_SHIFTS_GAPS};
    bool begun = wf_reader_begin(r);
    struct wf_arena *a = &r->arena;
    const char *name = "";
    Wf__Shift **gaps;

    while ((name = wf_rows_text(
                r->db, a,
                wf_db_query(r->db, "SELECT user FROM contacts WHERE user > ? ORDER BY user LIMIT 1",
                            "s", name))))
        if (!has_worked(r, "user", name) && !wf_user_unreachable(r->db, a, name))
            each(ctx, wf_arena_printf(a, "user %s", name));
    for (name = ""; (name = wf_thing_after(r->db, a, &wf_kind_schedule, name));) {
        struct wf_arena_mark mark = wf_arena_here(a);
        if (!has_worked(r, "schedule", name) && wf_shifts_find(r->db, a, name, &week, &gaps) == 0)
            each(ctx, wf_arena_printf(a, "schedule %s", name));
        wf_arena_back(a, mark);
    }
    return wf_reader_end(r, begun, WF_OK, err);
}

bool wf_state_is_part_time(struct wf_state_reader *r, const char *schedule)
{
    const Wf__Schedule *s =
        (Wf__Schedule *)wf_thing_find(r->db, &r->arena, &wf_kind_schedule, schedule);
    size_t limited = 0;

    for (size_t i = 0; s && i < s->n_layers; i++)
        limited += s->layers[i]->n_hours > 0;
    return limited > 0 && limited == s->n_layers;
}
