// SPDX-License-Identifier: Apache-2.0
// Whether a page would reach a person, and whether it would wake them. This follows delivery: the
// notification rules, each contact method's candidate providers, and the contact methods that take over
// after a failure. Providers count as they work now. Rate limits only delay a page, and are ignored.
//
// From schema 6, the responses of writes store these results, so a changed rule needs a schema check.
#ifndef WF_STATE_PAGING_FORECAST_REACH_H
#define WF_STATE_PAGING_FORECAST_REACH_H

#include <glib.h>

#include "state/outbox/waking.h"
#include "state/policies/policy.h"

// Caches providers and people, so the state must not change while it is used. One thread.
struct wf_forecaster {
    struct wf_db *db;
    struct wf_on_call_source on_call; // optional: replaces the stored shifts
    bool
        rules_only; // ignores silences, maintenance and open alerts; a step with people always waits
    bool worst_turn; // a round-robin step has its worst turn instead of its next one

    // Private.
    struct wf_arena arena;
    GHashTable *people[2], *channels, *health;
};
void wf_forecaster_clear(struct wf_forecaster *f);
#define WF_SCOPED_FORECASTER(name, db_)                                                            \
    __attribute__((cleanup(wf_forecaster_clear))) struct wf_forecaster name = {.db = (db_)}

// From worst to best.
enum wf_reach_level {
    WF_REACH_NONE,    // nothing is sent
    WF_REACH_FAILING, // every attempt fails
    WF_REACH_EMAIL_LEFT, // an email or a chat message arrives, but the person has lost their ways to be woken
    WF_REACH_QUIET, // a message arrives: it has low urgency, or the person has only ever had email
    WF_REACH_WOKEN,
};

// Why a person is not woken, from the furthest from working to the nearest.
enum wf_obstacle {
    WF_OBSTACLE_NONE,
    WF_OBSTACLE_NO_ROLE,
    WF_OBSTACLE_NO_CONTACT,
    WF_OBSTACLE_NO_PROVIDER,
    WF_OBSTACLE_FAILING,
};

struct wf_reachability {
    const char *user; // NULL: there is no person to page
    enum wf_reach_level level;
    enum wf_obstacle obstacle; // below WF_REACH_QUIET
    enum wf_waking waking;     // only for an urgent alert
    enum wf_loudness loudest;  // likewise
    int64_t
        rule_ms; // the delay of their first rule that counts, whether or not its message arrives

    // From WF_REACH_EMAIL_LEFT: the first message of that level.
    Wf__Channel channel;
    const char *provider;
    int64_t after_ms;
    bool tested;       // a health check or a delivery has shown that a provider works
    bool has_fallback; // another provider could wake the person too

    // For WF_OBSTACLE_FAILING.
    const char *failing_provider;
    const char *failure;         // of the last page; NULL if the provider fails its health checks
    const Wf__Page *failed_page; // that page
    bool only_recipient;         // that failure was not the provider's
};
extern const struct wf_reachability wf_reach_nobody;

// The result is valid until the forecaster is cleared.
const struct wf_reachability *wf_reach_of(struct wf_forecaster *f, const char *user,
                                          Wf__Urgency urgency);

static inline bool wf_can_be_paged(const struct wf_reachability *r)
{
    return r->level >= WF_REACH_QUIET;
}

static inline bool wf_is_reached(const struct wf_reachability *r)
{
    return r->level >= WF_REACH_EMAIL_LEFT;
}

// True if the person has a contact method for the alert, whether or not it works.
static inline bool wf_has_contact(const struct wf_reachability *r)
{
    return r->level > WF_REACH_NONE || r->obstacle == WF_OBSTACLE_NO_PROVIDER;
}

// Returns the better result, or a if they are equal.
const struct wf_reachability *wf_reach_better(const struct wf_reachability *a,
                                              const struct wf_reachability *b);

// True if the previous page or test to the same contact method has failed too, and nothing arrived in between.
bool wf_failure_is_repeated(struct wf_db *db, struct wf_arena *a, const Wf__Page *failed);

// True if the provider is known to fail for every recipient.
bool wf_provider_fails(struct wf_forecaster *f, const Wf__Provider *p);
// True if the provider's type needs a secret, and it has none.
bool wf_provider_lacks_secret(struct wf_forecaster *f, const Wf__Provider *p);
// Replaces all that the state knows about a provider's health. Call it before the first forecast.
void wf_provider_assume(struct wf_forecaster *f, const char *provider, bool fails);

#endif
