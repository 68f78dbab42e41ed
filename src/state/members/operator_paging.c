// SPDX-License-Identifier: Apache-2.0
#include "state/members/operator_paging.h"

#include <string.h>

#include "state/core/reader.h"
#include "state/core/rows.h"
#include "state/core/things.h"
#include "state/paging/alerts/owners.h"
#include "state/paging/delivery/contacts.h"
#include "state/paging/delivery/outbox.h"
#include "state/paging/delivery/soundings.h"
#include "state/paging/rules/policy.h"

enum { PAGES_READ = 8 }; // to get past those whose first attempt is still in flight

// Returns the contact method's latest page that has a result, without an attempt in flight; or NULL.
static const Wf__Page *last_result(struct wf_state_reader *r, const Wf__Contact *c)
{
    int64_t id = INT64_MAX;

    for (int i = 0; i < PAGES_READ && id != 0; i++) {
        id = wf_db_int(r->db, 0,
                       "SELECT max(id) FROM pages WHERE contact = ? AND kind = ? AND id < ?", "iii",
                       wf_contact_number(c->id), (int64_t)WF__PAGE_KIND__ALERT, id);
        Wf__Page *page = id != 0 ? wf_outbox_read(r->db, &r->arena, id) : NULL;
        if (!page || page->n_attempts == 0)
            continue;
        page->n_attempts -= !page->attempts[page->n_attempts - 1]->outcome;
        if (page->n_attempts > 0)
            return page;
    }
    return NULL;
}

// True if the provider has failed to deliver the page, and has delivered nothing since.
static bool failed_last(struct wf_state_reader *r, const char *provider, const Wf__Page *page)
{
    bool tried = false;

    if (!page || !wf_way_lost(page))
        return false;
    for (size_t i = 0; i < page->n_attempts; i++)
        tried |= strcmp(page->attempts[i]->provider, provider) == 0;
    return tried && wf_db_int(r->db, 0,
                              "SELECT failing OR succeeded_at < ? FROM conditions"
                              " WHERE provider = ?",
                              "is", wf_outbox_answerable(r->db, page) - WF_ANSWER_MS, provider);
}

// One running node without a failed health check is enough, because a page moves between nodes.
static bool passes_health_check(struct wf_state_reader *r, Wf__Provider *provider)
{
    Wf__Sounding **checks;
    size_t n = wf_soundings_read(r, &provider, 1, &checks);

    for (size_t i = 0; i < n; i++)
        if (checks[i]->state != WF__SOUNDING_STATE__FAILING &&
            checks[i]->state != WF__SOUNDING_STATE__REFUSED &&
            !wf_liveness_is_down(r->db, checks[i]->node))
            return true;
    return !wf_is_probed(provider);
}

static bool has_working_provider(struct wf_state_reader *r, const Wf__Contact *c)
{
    const Wf__Page *page = last_result(r, c);
    sqlite3_stmt *q =
        wf_db_query(r->db, "SELECT name FROM providers WHERE channel = ? ORDER BY name", "i",
                    (int64_t)c->channel);
    bool works = false;

    while (!works && wf_db_next(r->db, q)) {
        Wf__Provider *provider =
            (Wf__Provider *)wf_thing_find(r->db, &r->arena, &wf_kind_provider, wf_db_text(q, 0));
        works =
            provider && passes_health_check(r, provider) && !failed_last(r, provider->name, page);
    }
    wf_db_done(q);
    return works;
}

// Raises *best to the result for these people.
static void try_people(struct wf_state_reader *r, const struct wf_chosen *people,
                       enum wf_operator_paging *best)
{
    for (size_t i = 0; i < people->n && *best != WF_OPERATORS_PAGEABLE; i++) {
        Wf__Contact *contacts[WF_CONTACTS_MAX];
        size_t n = wf_contacts_of(r->db, &r->arena, people->user[i], contacts);
        for (size_t k = 0; k < n && *best != WF_OPERATORS_PAGEABLE; k++) {
            const Wf__Contact *c = contacts[k];
            if (wf_contacts_have_rule(&c, 1, WF__URGENCY__HIGH))
                *best = has_working_provider(r, c) ? WF_OPERATORS_PAGEABLE : WF_OPERATORS_FAILING;
        }
    }
}

int wf_state_operator_paging(struct wf_state_reader *r, wf_unix_ms now,
                             enum wf_operator_paging *out, struct wf_err *err)
{
    struct wf_chosen admins = {0};

    wf_arena_reset(&r->arena);
    *out = WF_OPERATORS_NO_CONTACT;
    const Wf__Service *service = wf_owners(r->db, &r->arena, &admins);
    const Wf__Policy *policy = wf_policy_of(r->db, &r->arena, service);
    for (size_t i = 0; i < policy->n_steps && *out != WF_OPERATORS_PAGEABLE; i++) {
        struct wf_chosen people = {0};
        wf_step_people(r->db, &r->arena, policy->steps[i], now, &people);
        try_people(r, &people, out);
    }
    if (service)
        wf_owners_admins(r->db, &r->arena, &admins);
    try_people(r, &admins, out);
    return wf_reader_finish(r, WF_OK, err);
}
