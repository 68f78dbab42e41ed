// SPDX-License-Identifier: Apache-2.0
#include "state/forecast/reach.h"

#include <string.h>

#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/contact.h"
#include "domain/pager/delivery/provider_forms.h"
#include "proto/time.h"
#include "state/auth/grants.h"
#include "state/core/db/rows.h"
#include "state/contact_methods/contacts.h"
#include "state/outbox/low_urgency.h"
#include "state/outbox/outbox.h"
#include "state/providers/provider.h"
#include "state/providers/provider_nodes.h"
#include "state/outbox/reroute.h"
#include "state/providers/soundings.h"
#include "state/providers/candidates.h"
#include "state/forecast/known_reach.h"

enum {
    PAGES_READ = 8,           // to get past those whose first attempt is still in flight
    RECENT_PAGES = 200,       // that are searched for a provider's last failure
    RECEIPT_MS = 3600 * 1000, // a provider may report a failure this long after accepting a page
    SETUP_MS = 10 * 60 * 1000,
    DAY_MS = 24 * 3600 * 1000,
};

const struct wf_reachability wf_reach_nobody = {0};

static void prepare(struct wf_forecaster *f)
{
    if (f->health)
        return;
    wf_arena_init_sure(&f->arena);
    f->health = g_hash_table_new(g_str_hash, g_str_equal);
    f->channels = g_hash_table_new(g_int_hash, g_int_equal);
    for (size_t i = 0; i < G_N_ELEMENTS(f->people); i++)
        f->people[i] = g_hash_table_new(g_str_hash, g_str_equal);
}

void wf_forecaster_clear(struct wf_forecaster *f)
{
    if (!f->health)
        return;
    g_clear_pointer(&f->health, g_hash_table_unref);
    g_hash_table_unref(f->channels);
    for (size_t i = 0; i < G_N_ELEMENTS(f->people); i++)
        g_hash_table_unref(f->people[i]);
    wf_arena_free(&f->arena);
}

// --- earlier pages ---

// Returns the page without an attempt that is in flight, or NULL if it has no other.
static const Wf__Page *read_result(struct wf_db *db, struct wf_arena *a, int64_t id)
{
    Wf__Page *page = id != 0 ? wf_outbox_read(db, a, id) : NULL;

    if (page && page->n_attempts > 0)
        page->n_attempts -= !page->attempts[page->n_attempts - 1]->outcome;
    return page && page->n_attempts > 0 ? page : NULL;
}

#define LATEST "SELECT max(id) FROM pages WHERE contact = ?1 AND id < ?4 AND kind = "

// True if a message of another kind has reached the page's contact method since.
static bool has_later_delivery(struct wf_db *db, struct wf_arena *a, const Wf__Page *page)
{
    const ProtobufCEnumDescriptor *kinds = &wf__page_kind__descriptor;

    for (unsigned i = 0; i < kinds->n_values; i++) {
        const Wf__Page *later = read_result(
            db, a,
            wf_db_int(db, 0, "SELECT max(id) FROM pages WHERE contact = ? AND kind = ? AND id > ?",
                      "iii", (int64_t)page->contact, (int64_t)kinds->values[i].value,
                      (int64_t)page->number));
        if (later && wf_way_arrived(later))
            return true;
    }
    return false;
}

// Returns the contact method's latest page or test before that ID that has a result. NULL if there is none, or if a later
// delivery has made up for it.
static const Wf__Page *last_result(struct wf_db *db, struct wf_arena *a, int64_t contact,
                                   int64_t id)
{
    const Wf__Page *page = NULL;

    for (int i = 0; i < PAGES_READ && id != 0 && !page; i++) {
        id = wf_db_int(
            db, 0, "SELECT max(coalesce((" LATEST "?2), 0), coalesce((" LATEST "?3), 0))", "iiii",
            contact, (int64_t)WF__PAGE_KIND__ALERT, (int64_t)WF__PAGE_KIND__TEST, id);
        page = read_result(db, a, id);
    }
    return page && !wf_way_left(page) && has_later_delivery(db, a, page) ? NULL : page;
}

bool wf_failure_is_repeated(struct wf_db *db, struct wf_arena *a, const Wf__Page *failed)
{
    const Wf__Page *previous =
        last_result(db, a, (int64_t)failed->contact, (int64_t)failed->number);

    return previous && !wf_way_left(previous);
}

// Returns the attempt with which the provider failed to deliver the page, or NULL if it has delivered
// something since. If only this recipient was refused, other people's messages prove nothing for a day.
static const Wf__Attempt *failure_of(struct wf_db *db, const char *provider, const Wf__Page *page)
{
    Wf__Attempt *attempts[WF_ATTEMPTS_MAX];

    if (!page)
        return NULL;
    Wf__Page own = *page;
    own.attempts = attempts;
    own.n_attempts = 0;
    for (size_t i = 0; i < page->n_attempts && i < WF_ATTEMPTS_MAX; i++)
        if (strcmp(page->attempts[i]->provider, provider) == 0)
            attempts[own.n_attempts++] = page->attempts[i];
    if (own.n_attempts == 0)
        return NULL;
    const Wf__Attempt *last = attempts[own.n_attempts - 1];
    // A timeout or HTTP 500 leaves the result open, so it counts only when it is repeated. If another
    // provider took over, this one was not retried, and only a refusal counts.
    bool failed = wf_way_left(page) ? last->outcome == WF__OUTCOME__REFUSED && wf_way_lost(&own)
                                    : wf_way_lost(page) || page->n_attempts > 1;
    bool stands =
        failed && wf_db_int(db, 0,
                            "SELECT succeeded_at < ?1 + iif(failed_at < ?1, ?2, failing * ?3)"
                            " FROM conditions WHERE provider = ?4",
                            "iiis", wf_outbox_answerable(db, page) - WF_ANSWER_MS, (int64_t)DAY_MS,
                            (int64_t)RECEIPT_MS, provider);
    return stands ? last : NULL;
}

// --- providers ---

struct health {
    bool fails, tested, assumed;
    const char *failure; // of a page, if that is why it fails
    const Wf__Page *failed_page;
};

bool wf_provider_lacks_secret(struct wf_forecaster *f, const Wf__Provider *p)
{
    Wf__Vendor vendor = p->vendor == WF__VENDOR__TWILIO ? WF__VENDOR__UNSPECIFIED : p->vendor;

    prepare(f);
    return wf_provider_needs_secret(p->channel, vendor) &&
           wf_provider_secret(f->db, &f->arena, p->name).len == 0;
}

// Returns the error of a recent page for which delivery blames the provider, or NULL. A verification
// code does not count, because its address may be mistyped.
static const char *recent_failure(struct wf_forecaster *f, const char *provider,
                                  const Wf__Page **page)
{
    wf_unix_ms failed = wf_mark(f->db, WF_MARK_FAILED, provider, "");
    const Wf__Attempt *t = NULL;

    if (failed == 0)
        return NULL;
    sqlite3_stmt *q = wf_db_query(
        f->db,
        "SELECT id FROM pages WHERE id > (SELECT max(id) FROM pages) - ? AND +kind IN (?, ?, ?)"
        " AND made_at BETWEEN ? AND ? ORDER BY id DESC LIMIT ?",
        "iiiiiii", (int64_t)RECENT_PAGES, (int64_t)WF__PAGE_KIND__ALERT,
        (int64_t)WF__PAGE_KIND__TEST, (int64_t)WF__PAGE_KIND__SYNTHETIC, failed - DAY_MS, failed,
        (int64_t)PAGES_READ);
    while ((!t || t->recipient_specific) && wf_db_next(f->db, q)) {
        *page = read_result(f->db, &f->arena, sqlite3_column_int64(q, 0));
        t = failure_of(f->db, provider, *page);
    }
    wf_db_done(q);
    return t && !t->recipient_specific ? t->detail : NULL;
}

// One running server without a failed health check is enough, because a page moves between servers.
static struct health read_health(struct wf_forecaster *f, const Wf__Provider *p)
{
    Wf__Sounding *checks[WF_MEMBERS_MAX];
    size_t n = wf_soundings_of_provider(f->db, &f->arena, p, checks);
    bool possible = n == 0 && wf_provider_has_server(f->db, p, true);

    for (size_t i = 0; i < n; i++) {
        if (checks[i]->state == WF__SOUNDING_STATE__GOOD)
            return (struct health){.tested = true};
        possible |= checks[i]->state == WF__SOUNDING_STATE__UNKNOWN &&
                    !wf_liveness_is_down(f->db, checks[i]->node);
    }
    wf_unix_ms sent =
        wf_db_int(f->db, 0, "SELECT succeeded_at FROM conditions WHERE provider = ?", "s", p->name);
    // A provider that has delivered without ever having a secret needs none.
    bool no_secret = wf_provider_lacks_secret(f, p) &&
                     (sent == 0 || wf_db_int(f->db, 0, "SELECT 1 FROM grants WHERE id = ?", "s",
                                             wf_grant_id(&f->arena, WF_GRANT_SECRET, p->name)));
    if (!possible || no_secret)
        return (struct health){.fails = true};
    const Wf__Page *page = NULL;
    const char *failure = recent_failure(f, p->name, &page);
    // A new provider may deliver a verification code before its first health check.
    int64_t age = sent - wf_timestamp_ms(p->updated_at);
    return (struct health){.fails = failure != NULL,
                           .tested = wf_is_probed(p) ? age >= 0 && age < SETUP_MS : sent != 0,
                           .failure = failure,
                           .failed_page = page};
}

static const struct health *keep_health(struct wf_forecaster *f, const char *name, struct health h)
{
    struct health *kept = wf_arena_alloc(&f->arena, sizeof *kept);

    *kept = h;
    g_hash_table_replace(f->health, wf_arena_text(&f->arena, name), kept);
    return kept;
}

static const struct health *health_of(struct wf_forecaster *f, const Wf__Provider *p)
{
    prepare(f);
    const struct health *known = g_hash_table_lookup(f->health, p->name);
    return known ? known : keep_health(f, p->name, read_health(f, p));
}

bool wf_provider_fails(struct wf_forecaster *f, const Wf__Provider *p)
{
    return health_of(f, p)->fails;
}

void wf_provider_assume(struct wf_forecaster *f, const char *provider, bool fails)
{
    prepare(f);
    keep_health(f, provider, (struct health){.fails = fails, .assumed = true});
}

struct channel_providers {
    int channel;
    size_t n;
    struct wf_way_provider all[WF_PROVIDERS_MAX];
};

static struct channel_providers providers_of(struct wf_forecaster *f, Wf__Channel channel)
{
    struct channel_providers *known = g_hash_table_lookup(f->channels, &(int){(int)channel});

    if (known)
        return *known;
    known = wf_arena_calloc(&f->arena, 1, sizeof *known);
    known->channel = (int)channel;
    for (const Wf__Provider *p = NULL;
         known->n < WF_PROVIDERS_MAX &&
         (p = wf_provider_next(f->db, &f->arena, channel, p ? p->name : ""));)
        if (wf_provider_has_server(f->db, p, false))
            known->all[known->n++].m = p;
    g_hash_table_add(f->channels, known);
    return *known;
}

// --- people ---

const struct wf_reachability *wf_reach_better(const struct wf_reachability *a,
                                              const struct wf_reachability *b)
{
    if (a->level != b->level)
        return b->level > a->level ? b : a;
    return b->obstacle > a->obstacle || b->tested > a->tested ? b : a;
}

// The result of one page to one contact method.
static struct wf_reachability try_contact(struct wf_forecaster *f, const Wf__Contact *c,
                                          struct wf_ways ways)
{
    struct wf_reachability r = {.obstacle = WF_OBSTACLE_NO_PROVIDER, .channel = c->channel};
    struct channel_providers providers = providers_of(f, c->channel);
    size_t n = wf_candidates_for_contact(f->db, &f->arena, c, providers.all, providers.n);
    const Wf__Page *page =
        n > 0 ? last_result(f->db, &f->arena, wf_contact_number(c->id), INT64_MAX) : NULL;
    size_t working = 0;

    for (size_t i = 0; i < n; i++) {
        const Wf__Provider *p = providers.all[i].m;
        const struct health *h = health_of(f, p);
        const Wf__Attempt *t = h->fails || h->assumed ? NULL : failure_of(f->db, p->name, page);
        if (!h->fails && !t) {
            providers.all[working++].m = p;
            r.tested |= h->tested;
        } else if (!r.failing_provider) {
            r.level = WF_REACH_FAILING;
            r.obstacle = WF_OBSTACLE_FAILING;
            r.failing_provider = p->name;
            r.failure = t ? t->detail : h->failure;
            r.failed_page = t ? page : h->failed_page;
            r.only_recipient =
                t && !wf_db_int(f->db, 0, "SELECT failing FROM conditions WHERE provider = ?", "s",
                                p->name);
        }
    }
    const Wf__Provider *first =
        wf_way_provider(&(Wf__Page)WF__PAGE__INIT, providers.all, working, &(int64_t){0});
    if (!first)
        return r;
    return (struct wf_reachability){.level = wf_ways_wake(ways, c->channel) ? WF_REACH_WOKEN
                                                                            : WF_REACH_QUIET,
                                    .channel = c->channel,
                                    .provider = first->name,
                                    .tested = r.tested,
                                    .has_fallback = working > 1};
}

struct person {
    const char *user;
    Wf__Contact *contacts[WF_CONTACTS_MAX];
    struct wf_reachability
        pages[WF_CONTACTS_MAX]; // after_ms is INT64_MAX if that page is never sent
    size_t n;
    struct wf_ways ways;
};

static void hand_over_urgent(struct person *p)
{
    size_t next[WF_CONTACTS_MAX];

    for (size_t turn = 0; turn < 2 * p->n; turn++) { // the last one hands over to the first
        size_t i = turn % p->n;
        size_t n = p->pages[i].obstacle
                       ? wf_reroute_urgent(p->contacts, p->n, wf_contact_number(p->contacts[i]->id),
                                           p->ways, next)
                       : 0;
        for (size_t k = 0; k < n; k++)
            p->pages[next[k]].after_ms = MIN(p->pages[next[k]].after_ms, p->pages[i].after_ms);
    }
}

static bool is_better_page(const struct wf_reachability *page, const struct wf_reachability *than)
{
    return page->after_ms != INT64_MAX &&
           (page->level != than->level         ? page->level > than->level
            : page->obstacle != than->obstacle ? page->obstacle > than->obstacle
                                               : page->after_ms < than->after_ms);
}

static struct wf_reachability reach_urgently(struct person *p)
{
    struct wf_reachability loud = {.obstacle = WF_OBSTACLE_NO_CONTACT}, quiet = loud;
    int64_t ignored = wf_low_only_among(p->contacts, p->n);

    hand_over_urgent(p);
    for (size_t i = 0; i < p->n; i++) {
        const Wf__Contact *c = p->contacts[i];
        struct wf_reachability *best = wf_ways_wake(p->ways, c->channel) ? &loud : &quiet;
        if (!(ignored >> c->channel & 1) && is_better_page(&p->pages[i], best))
            *best = p->pages[i];
    }
    for (size_t i = 0; i < p->n && loud.provider; i++)
        if (p->pages[i].level == WF_REACH_WOKEN) {
            loud.tested |= p->pages[i].tested;
            loud.has_fallback |=
                p->pages[i].has_fallback || g_strcmp0(p->pages[i].provider, loud.provider) != 0;
        }
    struct wf_reachability r = *wf_reach_better(&loud, &quiet);
    if (r.level == WF_REACH_QUIET && p->ways.waking != WF_WAKING_NEVER) {
        r = loud;
        r.level = WF_REACH_EMAIL_LEFT;
        r.channel = quiet.channel;
        r.provider = quiet.provider;
        r.after_ms = quiet.after_ms;
    }
    r.waking = p->ways.waking;
    r.loudest = p->ways.loudest;
    return r;
}

static struct wf_reachability reach_quietly(struct wf_forecaster *f, struct person *p)
{
    struct wf_reachability best = {.obstacle = WF_OBSTACLE_NO_CONTACT};
    Wf__Contact *stored[WF_CONTACTS_MAX];
    size_t n = wf_contacts_of(f->db, &f->arena, p->user, stored);
    enum wf_low_urgency_fit fit = WF_LOW_PROGRAM;

    for (size_t i = 0; i < p->n; i++) {
        p->pages[i].level = MIN(p->pages[i].level, WF_REACH_QUIET);
        if (is_better_page(&p->pages[i], &best))
            best = p->pages[i];
    }
    // Only a message that was sent as a fallback moves on after a failure.
    if (best.obstacle <= WF_OBSTACLE_NO_CONTACT ||
        wf_contacts_have_rule((const Wf__Contact *const *)stored, n, WF__URGENCY__LOW))
        return best;
    for (size_t i = 0; i < p->n; i++)
        if (!p->pages[i].obstacle && wf_channel_of(p->pages[i].channel)->low_urgency > fit) {
            best = p->pages[i];
            best.after_ms = 0;
            fit = wf_channel_of(best.channel)->low_urgency;
        }
    return best;
}

// Returns the delay of the person's first page, or 0 if there is none.
static int64_t first_delay(const struct person *p, bool must_wake)
{
    int64_t first = INT64_MAX;

    for (size_t i = 0; i < p->n; i++)
        if (!must_wake || wf_ways_wake(p->ways, p->contacts[i]->channel))
            first = MIN(first, p->pages[i].after_ms);
    return first != INT64_MAX ? first : 0;
}

static struct wf_reachability *read_reach(struct wf_forecaster *f, const char *user,
                                          Wf__Urgency urgency)
{
    const wf_unix_ms paged = INT64_MAX / 2; // later than every rule was added
    bool low = urgency == WF__URGENCY__LOW;
    char *name = wf_arena_text(&f->arena, user);
    struct person p = {.user = name};
    p.n = (low ? wf_contacts_with_fallback : wf_contacts_of)(f->db, &f->arena, user, p.contacts);
    p.ways = wf_ways_among(f->db, &f->arena, user, (const Wf__Contact *const *)p.contacts, p.n);
    for (size_t i = 0; i < p.n; i++) {
        wf_unix_ms at = wf_contact_next(p.contacts[i], urgency, paged, paged - 1, 0);
        p.pages[i] = try_contact(f, p.contacts[i], p.ways);
        p.pages[i].after_ms = at == INT64_MAX ? at : at - paged;
    }
    struct wf_reachability *r = wf_arena_alloc(&f->arena, sizeof *r);
    int64_t any = first_delay(&p, false), waking = first_delay(&p, true);
    *r = low ? reach_quietly(f, &p) : reach_urgently(&p);
    if (!wf_can_be_paged(r)) // a failed email is handed over before the rule is due
        waking = first_delay(&p, true);
    r->rule_ms = r->waking == WF_WAKING_NEVER ? any : waking;
    r->user = name;
    if (p.n == 0 && !wf_user_responds(f->db, user))
        r->obstacle = WF_OBSTACLE_NO_ROLE;
    return r;
}

static gboolean is_assumed(void *provider, void *health, void *unused)
{
    (void)provider, (void)unused;
    return ((const struct health *)health)->assumed;
}

const struct wf_reachability *wf_reach_of(struct wf_forecaster *f, const char *user,
                                          Wf__Urgency urgency)
{
    prepare(f);
    GHashTable *people = f->people[urgency == WF__URGENCY__LOW];
    struct wf_reachability *r = g_hash_table_lookup(people, user);
    if (r)
        return r;
    bool shared = urgency == WF__URGENCY__HIGH && !g_hash_table_find(f->health, is_assumed, NULL);
    if (!shared || !(r = wf_known_reach_find(f->db, &f->arena, user))) {
        r = read_reach(f, user, urgency);
        if (shared)
            wf_known_reach_add(f->db, r);
    }
    g_hash_table_insert(people, (char *)r->user, r);
    return r;
}
