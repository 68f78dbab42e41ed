// SPDX-License-Identifier: Apache-2.0
// Changes random configurations with failing providers, and triggers real alerts after each change.
// Every view of who would be woken must agree with the delivery attempts, in both directions.
// The schedules, policies and rules come from the generator of api.company, with few of its features.
//
//   test_api agreement [FIRST_SEED [SEEDS]]
#include <stdlib.h>
#include <string.h>

#include "cluster.h"
#include "company/generator.h"
#include "proto/arena.h"
#include "proto/time.h"
#include "query/forecast/pageable.h"
#include "watchfire/v1/preview.pb-c.h"

enum { USERS = COMPANY_USERS, SCHEDULES = COMPANY_SCHEDULES };
enum { CONTACTS = 3, HALVES = 2, CHANGES = 10, ADMIN = 0 };
static const char *const *const users = company_users;
static const char *const providers[] = {"sms", "sms2", "voice", "email", "ops", "sales"};
enum { PROVIDERS = G_N_ELEMENTS(providers) };

// What the attempts of one alert have shown, from worst to best.
enum result { NOTHING, FAILED, EMAIL_LEFT, ONLY_EMAIL, WOKEN, RESULTS };

struct attempts {
    enum result of[USERS], best;
    wf_unix_ms arrived[USERS];
    const char *through[USERS]; // the providers that gave the result, between spaces
    bool urgent;
};

struct observation {
    enum result people[USERS];
    struct attempts direct[HALVES], routed[HALVES];
};

static unsigned first_seed = 1, seeds = 4, seen[RESULTS], warned, harmless;
static struct {
    const char *story;
    bool broken[PROVIDERS], had_waking[USERS], urgent_email[USERS], worked, round_robin;
    const char *contacts[USERS][CONTACTS];
    struct attempts attempts;
    const char *summary; // of the alert that is watched
    int alerts;
} game;

#define CHECK(condition, ...)                                                                      \
    do {                                                                                           \
        if (!(condition)) {                                                                        \
            (void)fprintf(stderr, "%s\n", game.story);                                             \
            fail_msg(__VA_ARGS__);                                                                 \
        }                                                                                          \
    } while (0)
#define READ(type, ...) parse_json(&wf__##type##_response__descriptor, call(__VA_ARGS__))

static int index_in(const char *const *names, size_t n, const char *name)
{
    for (size_t i = 0; i < n; i++)
        if (strcmp(names[i], name) == 0)
            return (int)i;
    return -1;
}

// --- random changes ---

static const char *policy_p(void)
{
    const char *policy = some_policy("p");

    game.round_robin |= strstr(policy, "roundRobin") != NULL;
    return policy;
}

struct change {
    const char *method;
    const ProtobufCMessageDescriptor *type;
    const char *fields;
};
#define UPDATE(Kind, kind, ...)                                                                    \
    ((struct change){#Kind "Service/Update" #Kind, &wf__update_##kind##_request__descriptor,       \
                     TEXT(__VA_ARGS__)})

static struct change some_change(void)
{
    int user = below(USERS);
    const char *contact = game.contacts[user][below(CONTACTS)],
               *provider = providers[below(PROVIDERS)];
    const char *off = one_of("true|true|false");

    switch (below(9)) {
    case 0:
        return UPDATE(Contact, contact,
                      "'contact':{'id':'%s','disabled':%s},'updateMask':'disabled'", contact, off);
    case 1:
        return UPDATE(Contact, contact, "'contact':{'id':'%s','rules':[%s]}", contact,
                      some_rules());
    case 2:
        return UPDATE(Schedule, schedule, "%s", some_schedule(below(SCHEDULES)));
    case 3:
        return UPDATE(Policy, policy, "%s", policy_p());
    case 4:
        return UPDATE(Service, service,
                      "'service':{'name':'runtime','timeZone':'UTC','supportHours':[%s]},'"
                      "updateMask':'timeZone,supportHours'",
                      one_of("|" MORNING));
    case 5:
        return UPDATE(Route, route, "'route':{'name':'r','matchers':['env=%s']}",
                      one_of("prod|test"));
    case 6:
        return UPDATE(Provider, provider, "'provider':{'name':'%s','rank':%d}", provider,
                      1 + below(9));
    default: // nothing is known about a disabled provider, so a broken one stays off
        return UPDATE(Provider, provider,
                      "'provider':{'name':'%s','disabled':%s},'updateMask':'disabled'", provider,
                      game.broken[index_in(providers, PROVIDERS, provider)] ? "true" : off);
    }
}

static void add_contacts(int u)
{
    static const char *const channels[] = {"SMS", "EMAIL", "DISCORD", "VOICE"};
    int first = *one_of("0|0|1|1|2|3") - '0', n = *one_of("1|1|2|2|3") - '0';

    if (u == USERS - 1) // has only email
        first = n = 1;
    for (int i = 0; i < CONTACTS; i++) {
        int k = (first + i) % 4;
        const char *address = k == 1   ? TEXT("u%d@mail.test", u)
                              : k == 2 ? TEXT("%s8035111022467891%d", one_of("|ops:|sales:"), u)
                                       : TEXT("+1555123020%d", u);
        game.contacts[u][i] =
            i < n ? add_contact(users[u], channels[k], address) : game.contacts[u][0];
        game.had_waking[u] |=
            i < n && k != 1; // it is verified with the default rule, which is urgent
        if (i < n)
            call("ContactService/UpdateContact",
                 "{'contact':{'id':'%s','noUpdates':true,'rules':[%s]}}", game.contacts[u][i],
                 some_rules());
    }
}

static void furnish(void)
{
    static const char *const more[][2] = {{"sms2", "SMS','account':'AC2','sender':'+15551230198"},
                                          {"ops", "DISCORD"},
                                          {"sales", "DISCORD"}};

    for (size_t i = 0; i < G_N_ELEMENTS(more); i++) {
        call("ProviderService/CreateProvider", "{'provider':{'name':'%s','channel':'CHANNEL_%s'}}",
             more[i][0], more[i][1]);
        call("ProviderService/SetProviderSecret", "{'name':'%s','secret':'https://chat.test/a'}",
             more[i][0]);
    }
    game.had_waking[ADMIN] = true;
    disable_contact(cluster.admin_sms, true);
    disable_contact(cluster.admin_email, true);
    for (int u = 0; u < USERS; u++) {
        if (u != ADMIN)
            call("AccessService/GrantRole", "{'name':'%s','role':'ROLE_RESPONDER'}", users[u]);
        add_contacts(u);
        call("PolicyService/CreatePolicy", "{'policy':{'name':'%s','steps':[{'users':['%s']}]}}",
             users[u], users[u]);
        call("ServiceService/CreateService", "{'service':{'name':'%s','policy':'%s'}}", users[u],
             users[u]);
    }
    for (int i = 0; i < SCHEDULES; i++)
        call("ScheduleService/CreateSchedule", "{%s}", some_schedule(i));
    call("PolicyService/UpdatePolicy", "{%s}", policy_p());
    call("ServiceService/CreateService", "{'service':{'name':'router'}}");
    call("RouteService/CreateRoute",
         "{'route':{'name':'r','service':'router','toLabel':'to','matchers':['env=prod']}}");
}

// --- real alerts ---

static bool provider_accepts(const Wf__Delivery *d)
{
    bool accepts = !game.broken[index_in(providers, PROVIDERS, d->provider->name)];
    bool email = d->page->channel == WF__CHANNEL__EMAIL;
    int u = index_in(users, USERS, d->page->user);
    struct attempts *a = &game.attempts;

    // Neither the service's owner counts, nor an email address that is not meant for urgent pages.
    if (d->page->kind != WF__PAGE_KIND__ALERT ||
        g_strcmp0(d->alert->signal->summary, game.summary) != 0 ||
        strstr(d->page->text, "nobody") || (email && a->urgent && !game.urgent_email[u]))
        return accepts;
    enum result r = !accepts             ? FAILED
                    : !a->urgent         ? ONLY_EMAIL
                    : !email             ? WOKEN
                    : game.had_waking[u] ? EMAIL_LEFT
                                         : ONLY_EMAIL;
    if (r > a->of[u]) {
        a->of[u] = r;
        a->arrived[u] = cluster_now();
        a->through[u] = " ";
    }
    if (r == a->of[u])
        a->through[u] = TEXT("%s%s ", a->through[u], d->provider->name);
    a->best = MAX(a->best, r);
    return accepts;
}

static void run_health_checks(void)
{
    for (int i = 0; i < PROVIDERS; i++)
        report_health_checks(providers[i], game.broken[i] ? "REFUSED" : "GOOD",
                             game.broken[i] ? "HTTP 401" : "");
}

static void check_simulation(const Wf__SimulateAlertResponse *r, const struct attempts *a)
{
    for (int u = 0; u < USERS; u++) {
        const Wf__PagedPerson *p = NULL;
        for (size_t i = r->n_people; i-- > 0;)
            p = strcmp(r->people[i]->user, users[u]) == 0 ? r->people[i] : p;
        bool reached = p && !p->unreachable;
        CHECK(reached == (a->of[u] >= EMAIL_LEFT) &&
                  (p && p->expected->wakes) == (a->of[u] == WOKEN),
              "%s: %s has result %d, but simulate says: %s", game.summary, users[u], a->of[u],
              p ? p->expected->description : "nothing");
        if (!reached)
            continue;
        int64_t late = a->arrived[u] - wf_timestamp_ms(p->expected->sent_at);
        CHECK(strstr(a->through[u], TEXT(" %s ", p->expected->provider)) && llabs(late) < MINUTE_MS,
              "%s: %s is reached through%s%lld ms later than simulated: %s", game.summary, users[u],
              a->through[u], (long long)late, p->expected->description);
    }
}

// Triggers an alert that nobody acknowledges. *first is the best result in its first step with people, or -1.
static struct attempts trigger(const char *service, int *first)
{
    game.summary = TEXT("Alert %d of %s", ++game.alerts, service);
    const char *request =
        TEXT("{'service':'%s','signal':{'summary':'%s','severity':'ALERT_SEVERITY_CRITICAL',"
             "'labels':[{'name':'env','value':'prod'},{'name':'to','value':'runtime'}]}",
             service, game.summary);
    run_health_checks();
    const Wf__SimulateAlertResponse *simulated =
        READ(simulate_alert, "AlertService/SimulateAlert", "%s,'at':'%s'}", request,
             wf_rfc3339(cluster_now(), (char[WF_RFC3339_SIZE]){0}));
    const Wf__TriggerAlertResponse *r =
        READ(trigger_alert, "AlertService/TriggerAlert", "%s}", request);
    game.attempts = (struct attempts){.urgent = r->alert->urgency == WF__URGENCY__HIGH};
    pass_time(19 * MINUTE_MS);
    call("AlertService/ResolveAlert", "{'alertId':'%s'}", r->alert->id);
    check_simulation(simulated, &game.attempts);
    *first = -1;
    for (size_t i = 0; i < simulated->n_people; i++)
        if (strncmp(simulated->people[i]->why, simulated->people[0]->why, strlen("step 1")) == 0)
            *first = MAX(*first,
                         (int)game.attempts.of[index_in(users, USERS, simulated->people[i]->user)]);
    pass_time(40 * MINUTE_MS); // for the rate limits
    return game.attempts;
}

// Triggers an alert for each turn of the round-robin steps, and returns the worst results.
static struct attempts trigger_each_turn(const char *service, int *first)
{
    struct attempts one = trigger(service, first);
    int other_first;

    if (!game.round_robin)
        return one;
    struct attempts other = trigger(service, &other_first);
    *first = MIN(*first, other_first);
    return other.best < one.best ? other : one;
}

// --- the views ---

static void note_contacts(int u)
{
    const Wf__ListContactsResponse *r =
        READ(list_contacts, "ContactService/ListContacts", "{'user':'%s'}", users[u]);

    game.urgent_email[u] = false;
    for (size_t i = 0; i < r->n_contacts; i++)
        if (!r->contacts[i]->disabled && r->contacts[i]->rules[0]->urgency == WF__URGENCY__HIGH)
            (r->contacts[i]->channel == WF__CHANNEL__EMAIL ? game.urgent_email
                                                           : game.had_waking)[u] = true;
}

static bool wakes_operators(const char *service)
{
    const Wf__DiagnoseResponse *r = READ(diagnose, "DoctorService/Diagnose", "{}");

    assert_string_equal(r->next_page_token, "");
    for (size_t i = 0; i < r->n_findings; i++)
        if (r->findings[i]->alerting == WF__DOCTOR_ALERTING__URGENT &&
            strcmp(r->findings[i]->subject, TEXT("service %s", service)) == 0)
            return true;
    return false;
}

static Wf__RiskKind risk_of(const char *user)
{
    const Wf__ListRisksResponse *r =
        READ(list_risks, "ScheduleService/ListRisks", "{'pageSize':100}");

    for (size_t i = 0; i < r->n_risks; i++)
        if (strcmp(r->risks[i]->user, user) == 0 &&
            r->risks[i]->kind != WF__RISK_KIND__ONE_PROVIDER)
            return r->risks[i]->kind;
    return WF__RISK_KIND__UNSPECIFIED;
}

static bool has_shifts(const char *user)
{
    return strstr(call("ScheduleService/ListSchedules", "{}"), TEXT("[\"%s\"]", user)) != NULL;
}

static enum result observe_person(int u)
{
    const char *user = users[u];
    struct wf_operator_paging operators;
    int first;

    run_health_checks();
    Wf__RiskKind risk = risk_of(user);
    bool conflict = strstr(call("AvailabilityService/ListConflicts", "{'user':'%s'}", user),
                           "KIND_UNREACHABLE") != NULL;
    bool in_policy =
        strstr(call("PolicyService/PreviewPolicy", "{'name':'%s'}", user), "unreachable") != NULL;
    bool in_list = strstr(call("ServiceService/GetServiceActivity", "{'services':['%s']}", user),
                          "unreachable") != NULL;
    assert_int_equal(
        wf_state_operator_paging(cluster.world->api->reader, cluster_now(), &operators, NULL),
        WF_OK);
    enum result r = trigger(user, &first).best;
    bool lost = r < ONLY_EMAIL;
    CHECK((risk == WF__RISK_KIND__UNREACHABLE) == lost &&
              (risk == WF__RISK_KIND__ONLY_EMAIL) == (r == ONLY_EMAIL),
          "%s has result %d, but risk %d", user, r, risk);
    CHECK(conflict == (lost && has_shifts(user)), "%s has result %d, but conflict %d", user, r,
          conflict);
    CHECK(in_policy == lost && in_list == lost, "%s has result %d, but the console differs", user,
          r);
    CHECK(u != ADMIN || wf_can_be_paged(&operators.any) == !lost,
          "the admin has result %d, but the heartbeat differs", r);
    seen[r]++;
    return r;
}

// Takes a day, and triggers alerts in both of its halves.
static struct observation observe(void)
{
    struct observation o;
    int first;

    for (int u = 0; u < USERS; u++)
        note_contacts(u);
    for (int half = 0; half < HALVES; half++) {
        pass_time(DAY_MS - (cluster_now() - half * DAY_MS / 2 - MINUTE_MS) % DAY_MS);
        run_health_checks();
        settle();
        bool alarm = wakes_operators("runtime");
        o.direct[half] = trigger_each_turn("runtime", &first);
        bool urgent = o.direct[half].urgent;
        game.worked |= urgent && first >= ONLY_EMAIL;
        // A gap wakes the operators only in a schedule that once had none.
        CHECK((urgent && first < 0) || alarm == (game.worked && urgent && first < ONLY_EMAIL),
              "the first responder has result %d, but self-monitoring says %d", first, alarm);
        o.routed[half] = trigger("router", &first);
    }
    for (int u = 0; u < USERS; u++)
        o.people[u] = observe_person(u);
    return o;
}

// 0: no warning about the resource; 1: a warning; 2: it also fails --fail-on-unpageable.
static int verdict(const Wf__PreviewChangesResponse *r, Wf__ConsequenceKind kind,
                   const char *resource)
{
    for (size_t i = 0; i < r->n_consequences; i++) {
        const Wf__Consequence *c = r->consequences[i];
        if (c->kind == kind && c->severity == WF__CONSEQUENCE_SEVERITY__WARNING &&
            strcmp(c->resource, resource) == 0)
            return 1 + c->unpageable;
    }
    return 0;
}

static int deserved(enum result was, enum result is)
{
    return is >= was ? 0 : 1 + (is < ONLY_EMAIL);
}

static void check_dry_run(const Wf__PreviewChangesResponse *r, const struct observation *was,
                          const struct observation *is)
{
    bool misrouted = false;
    int expected = 0;

    for (int u = 0; u < USERS; u++) {
        int loss = deserved(was->people[u], is->people[u]);
        CHECK(verdict(r, WF__CONSEQUENCE_KIND__USER_UNPAGEABLE, users[u]) == loss &&
                  verdict(r, WF__CONSEQUENCE_KIND__SERVICE_UNPAGEABLE, users[u]) == loss,
              "%s went from result %d to %d", users[u], was->people[u], is->people[u]);
    }
    for (int half = 0; half < HALVES; half++) {
        const struct attempts *old = &was->direct[half], *now = &is->direct[half];
        if (now->urgent)
            expected = MAX(expected, deserved(old->urgent ? old->best : ONLY_EMAIL, now->best));
        misrouted |= was->routed[half].best == WOKEN && is->routed[half].best == NOTHING &&
                     now->best == WOKEN;
    }
    CHECK(verdict(r, WF__CONSEQUENCE_KIND__SERVICE_UNPAGEABLE, "runtime") == expected,
          "the service deserves verdict %d", expected);
    CHECK(!misrouted || verdict(r, WF__CONSEQUENCE_KIND__SERVICE_UNPAGEABLE, "r") == 2,
          "the route lost its alerts");
    ++*(r->unpageable ? &warned : &harmless);
}

static const Wf__PreviewChangesResponse *dry_run(struct change c)
{
    struct wf_bytes packed = wf_arena_pack(
        &cluster.arena, parse_json(c.type, g_strdelimit(TEXT("{%s}", c.fields), "'", '"')));
    g_autofree char *request = g_base64_encode(packed.data, packed.len);

    run_health_checks();
    struct wf_exchange *ex = world_call(
        cluster.world, "PreviewService/PreviewChanges", NULL,
        g_strdelimit(TEXT("{'calls':[{'method':'%s','request':'%s'}]}", c.method, request), "'",
                     '"'));
    while (!ex->finished) { // it runs on another thread
        g_usleep(1000);
        world_step(cluster.world);
    }
    const Wf__PreviewChangesResponse *r =
        parse_json(&wf__preview_changes_response__descriptor, TEXT("%s", fake_text(ex)));
    fake_close(ex, WF_OK);
    return r;
}

static void play(void)
{
    struct observation was;

    furnish();
    cluster.accepts = provider_accepts;
    game.broken[below(PROVIDERS)] = true;
    for (int i = 0; i < CHANGES; i++) {
        if (i % 4 == 0) {
            int provider = below(PROVIDERS);
            game.broken[provider] = true;
            game.story = TEXT("%s\n%s breaks", game.story, providers[provider]);
            was = observe();
        }
        struct change c = some_change();
        const Wf__PreviewChangesResponse *r = dry_run(c);
        if (r->n_consequences > 0 && r->consequences[0]->refusal)
            continue; // it changes nothing
        game.story = TEXT("%s\n%s", game.story, c.fields);
        for (size_t k = 0; k < r->n_consequences; k++)
            game.story = TEXT("%s\n  %s", game.story, r->consequences[k]->description);
        call(c.method, "{%s}", c.fields);
        struct observation is = observe();
        check_dry_run(r, &was, &is);
        was = is;
    }
}

static void every_view_agrees_with_the_attempts(void **state)
{
    (void)state;
    for (unsigned seed = first_seed; seed < first_seed + seeds; seed++) {
        cluster_open();
        memset(&game, 0, sizeof game);
        generator_open(seed, FEATURE(WITH_RULE_DELAYS) | FEATURE(WITH_LOW_RULES) |
                                 FEATURE(WITH_SCHEDULES) | FEATURE(WITH_ROUND_ROBIN));
        generator.now_ms = cluster_now();
        game.story = TEXT("seed %u", seed);
        play();
        generator_close();
        cluster_close();
    }
    print_message("people: %u without an attempt, %u failed, %u with email left, %u only email, %u "
                  "woken; changes: %u unpageable, %u harmless\n",
                  seen[NOTHING], seen[FAILED], seen[EMAIL_LEFT], seen[ONLY_EMAIL], seen[WOKEN],
                  warned, harmless);
    for (int r = 0; r < RESULTS && seeds > 1; r++)
        assert_true(seen[r] > 0 && warned > 0 && harmless > 0);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(every_view_agrees_with_the_attempts)};

    if (argc > 1) {
        first_seed = (unsigned)strtoul(argv[1], NULL, 10);
        seeds = argc > 2 ? (unsigned)strtoul(argv[2], NULL, 10) : 1;
    }
    return cmocka_run_group_tests(tests, NULL, NULL);
}
