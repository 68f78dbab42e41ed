// SPDX-License-Identifier: Apache-2.0
#include "cluster.h"

#include <inttypes.h>
#include <string.h>

#include "api/doctor/problem_watch.h"
#include "api/http/intake.h"
#include "api/jobs/jobs.h"
#include "api/services/reports.h"
#include "base/work/set_aside.h"
#include "proto/arena.h"
#include "net/rpc/json.h"
#include "state/paging.h"
#include "net/tls/revoked.h"

struct cluster cluster;

// --- calls and commands ---

const char *json_bool(bool value)
{
    return value ? "true" : "false";
}

static const char *with_double_quotes(const char *json)
{
    return g_strdelimit(TEXT("%s", json), "'", '"');
}

void *parse_json(const ProtobufCMessageDescriptor *type, const char *json)
{
    ProtobufCMessage *message = NULL;
    struct wf_err err;
    if (wf_json_read(cluster.world->schema, type, json, strlen(json), &cluster.arena, &message,
                     &err) != WF_OK)
        fail_msg("%s in %s", err.msg, json);
    return message;
}

wf_unix_ms cluster_now(void)
{
    return wf_clock_unix_ms() + cluster.world->ahead_ms;
}

const char *time_in(int64_t ms)
{
    return wf_rfc3339((cluster_now() + ms) / MINUTE_MS * MINUTE_MS,
                      wf_arena_alloc(&cluster.arena, WF_RFC3339_SIZE));
}

void call_with_token(const char *method, const char *json)
{
    int status;
    const char *text =
        world_text(cluster.world, method, cluster.token, with_double_quotes(json), &status);
    if (status != 200)
        fail_msg("%s: %s", method, text);
}

void revoke_token(void)
{
    call("AccessService/RevokeToken", "{'id':'%s'}", cluster.token_id);
}

const char *id_in(const char *response)
{
    char id[32];
    world_value(response, "id", id, sizeof id);
    return TEXT("%s", id);
}

static void on_result(struct wf_ask *ask)
{
    const Wf__Result **result = ask->user;
    *result =
        wf_arena_unpack(&cluster.arena, &wf__result__descriptor, ask->result.len, ask->result.data);
    wf_ask_free(ask);
}

static const char *caller_of(const char *by)
{
    if (strchr(by, '-'))
        return TEXT("'name':'%s','kind':'ACTOR_KIND_NODE'", by);
    return TEXT("'name':'%s','kind':'ACTOR_KIND_USER','serial':'%x'", by, g_str_hash(by));
}

void command(const char *by, const char *name, const char *json, ...)
{
    const Wf__Result *result = NULL;
    va_list args;
    va_start(args, json);
    g_autofree char *fields = g_strdup_vprintf(json, args);
    va_end(args);
    const char *whole = TEXT("{'requestIdAssigned':true,'sender':'fra-1','caller':{%s},'%s':%s}",
                             caller_of(by), name, fields);
    struct wf_command c = {
        .m = *(Wf__Command *)parse_json(&wf__command__descriptor, with_double_quotes(whole))};
    assert_int_equal(
        wf_port_ask(&cluster.world->port, wf_ask_command(&c, on_result, (void *)&result)), WF_OK);
    world_turn(cluster.world);
    if (!result || result->code != WF_OK)
        fail_msg("%s: %s", name, result ? result->messages[0] : "no result");
}

const char *add_contact(const char *user, const char *channel, const char *address)
{
    const char *id = TEXT("con-%" PRIu64, wf_state_last_seq(cluster.world->state) + 1);
    command(user, "createContact",
            "{'code':123456,'request':{'contact':{'channel':'CHANNEL_%s','address':'%s'}}}",
            channel, address);
    pass_time(1);
    command(user, "verifyContact", "{'contactId':'%s','code':'123456'}", id);
    return id;
}

void disable_contact(const char *id, bool disabled)
{
    call("ContactService/UpdateContact",
         "{'contact':{'id':'%s','disabled':%s},'updateMask':'disabled'}", id, json_bool(disabled));
}

void disable_provider(const char *name, bool disabled)
{
    call("ProviderService/UpdateProvider",
         "{'provider':{'name':'%s','disabled':%s},'updateMask':'disabled'}", name,
         json_bool(disabled));
}

void update_service(const char *field, const char *value)
{
    call("ServiceService/UpdateService", "{'service':{'name':'runtime','%s':%s},'updateMask':'%s'}",
         field, value, field);
}

void trigger_alert(void)
{
    call("AlertService/TriggerAlert", "{'service':'runtime','signal':{'summary':'Disk full'}}");
}

void report_members(void)
{
    struct wf_node_status *s = &cluster.node.status;
    const char *list = "";
    for (unsigned i = 0; i < s->n; i++) {
        const struct wf_member *m = &s->members[i].member;
        list = TEXT("%s%s{'name':'%s','region':'%s','address':'%s','role':%d}", list, i ? "," : "",
                    m->name, m->region, m->address, (int)wf_member_role(m->role));
    }
    command("fra-1", "members", "{'incarnation':1,'configuration':%" PRIu64 ",'members':[%s]}",
            ++s->configuration, list);
}

void report_verdict(const char *member, const char *field, const char *value)
{
    command("fra-1", "liveness", "{'members':[{'name':'%s','health':'MEMBER_HEALTH_UP','%s':%s}]}",
            member, field, value);
}

void report_health_checks(const char *provider, const char *state, const char *failure)
{
    for (unsigned i = 0; i < MEMBERS; i++)
        command(cluster.node.status.members[i].member.name, "sounding",
                "{'provider':'%s','state':'SOUNDING_STATE_%s','failure':'%s'}", provider, state,
                failure);
}

void post(const char *path, const char *body, int status)
{
    struct wf_exchange *ex = fake_new("POST", path, 11);
    outside_expect(cluster.world, outside_send(cluster.world, ex, with_double_quotes(body)), status,
                   "");
}

const Wf__Alert *open_alert(const char *prefix)
{
    const Wf__ListAlertsResponse *r = parse_json(&wf__list_alerts_response__descriptor,
                                                 call("AlertService/ListAlerts", "{'open':true}"));
    for (size_t i = 0; i < r->n_alerts; i++)
        if (g_str_has_prefix(r->alerts[i]->signal->key, prefix))
            return r->alerts[i];
    return NULL;
}

void resolve_alert(const char *prefix)
{
    const Wf__Alert *alert = open_alert(prefix);
    assert_non_null(alert);
    call("AlertService/ResolveAlert", "{'alertId':'%s'}", alert->id);
}

// --- time ---

static void note_page(void *found, uint64_t page, uint32_t attempt, bool awaited)
{
    (void)attempt;
    if (!awaited)
        *(uint64_t *)found = page;
}

static bool send_notification(const char *node)
{
    struct wf_state_reader *reader = cluster.world->api->reader;
    const Wf__Delivery *d;
    uint64_t page = 0;
    assert_int_equal(wf_state_outbox(reader, node, note_page, &page, NULL), WF_OK);
    if (page == 0)
        return false;
    assert_int_equal(wf_state_delivery(reader, page, &d, NULL), WF_OK);
    const char *outcome = "'OUTCOME_DELIVERED'";
    if (d->page->outbound)
        outcome = cluster.receiver_failure ? cluster.receiver_failure : outcome;
    else if (g_strcmp0(d->provider->name, cluster.refusing_provider) == 0 ||
             (cluster.accepts && !cluster.accepts(d)))
        outcome = "'OUTCOME_REFUSED','detail':'HTTP 401'";
    else if (d->page->post && d->page->post->group && cluster.refuses_groups)
        outcome = "'OUTCOME_REFUSED','detail':'permission_denied'";
    else if (d->page->post && cluster.refuses_posts)
        outcome = "'OUTCOME_REFUSED','detail':'is_archived','recipientSpecific':true";
    command(node, "outcome", "{'page':%" PRIu64 ",'attempt':%zu,'outcome':%s}", page,
            d->page->n_attempts, outcome);
    return true;
}

static void send_notifications(void)
{
    for (unsigned i = 0; i < MEMBERS;) // a failed attempt moves to another member
        i = send_notification(cluster.node.status.members[i].member.name) ? 0 : i + 1;
}

void pass_time(int64_t ms)
{
    cluster.skipped_ms += (uint64_t)ms;
    send_notifications();
    while (ms > 0) {
        int64_t until_due = wf_state_next_due(cluster.world->state) - cluster_now();
        int64_t step = CLAMP(until_due, 1, ms);
        world_pass(cluster.world, step);
        send_notifications();
        ms -= step;
    }
}

// The other jobs must not see the option `polls`, because they would then open connections.
static void run_jobs(void)
{
    struct wf_api *api = cluster.world->api;
    wf_intakes_tick(api);
    api->o.polls = true;
    wf_crash_alerts_job.tick(api, cluster.crash_job);
    wf_peer_reports_request(api->o.reports);
    wf_problem_watch_job.tick(api, cluster.problem_job);
    api->o.polls = false;
    world_turn(cluster.world);
    while (api->jobs > 0)
        uv_run(cluster.world->loop, UV_RUN_ONCE);
    world_turn(cluster.world);
}

void settle(void)
{
    wf_settings_publish(&cluster.settings);
    run_jobs();
    pass_time(3 * MINUTE_MS);
    run_jobs();
}

// --- setup ---

static wf_unix_ms certificate_end(void)
{
    return cluster.certificate_end;
}

static unsigned trusted_cas(void)
{
    return cluster.trusted_cas;
}

static void add_members(void)
{
    static const struct wf_member members[MEMBERS] = {
        {1, "fra-1", "fra", "fra-1.test:7411", WF_VOTER},
        {2, "iad-1", "iad", "iad-1.test:7411", WF_VOTER},
        {3, "syd-1", "syd", "syd-1.test:7411", WF_VOTER},
        {4, "iad-2", "iad", "iad-2.test:7411", WF_STANDBY},
    };
    struct wf_node_ask *node = &cluster.node;
    node->status = (struct wf_node_status){
        .self = members[FRA], .n = MEMBERS, .serving = true, .leader_id = 1};
    node->gossip.n = MEMBERS;
    for (unsigned i = 0; i < MEMBERS; i++) {
        node->status.members[i] = (struct wf_member_status){
            .member = members[i], .connected = true, .pager_key = 1, .version = "0.3.0"};
        node->gossip.members[i].member.id = members[i].id;
        node->gossip.members[i].health = WF_HEALTH_UP;
    }
    cluster.world->status = &node->status;
    cluster.world->gossip = &node->gossip;
    cluster.world->api->o.advertise = members[FRA].address;
    report_members();
}

static void add_provider(const char *name, const char *fields)
{
    call("ProviderService/CreateProvider", "{'provider':{'name':'%s',%s}}", name, fields);
    call("ProviderService/SetProviderSecret", "{'name':'%s','secret':'token'}", name);
    report_health_checks(name, "GOOD", "");
}

static void add_people(void)
{
    add_provider("sms", "'channel':'CHANNEL_SMS','account':'AC1','sender':'+15551230199'");
    add_provider("voice", "'channel':'CHANNEL_VOICE','account':'AC1','sender':'+15551230199'");
    add_provider("email",
                 "'channel':'CHANNEL_EMAIL','url':'smtps://mail.test','sender':'w@mail.test'");
    call("AccessService/GrantRole",
         "{'name':'ada','kind':'ACTOR_KIND_USER','role':'ROLE_RESPONDER'}");
    cluster.admin_sms = add_contact("ricardo", "SMS", "+15551230100");
    cluster.admin_email = add_contact("ricardo", "EMAIL", "ricardo@mail.test");
    cluster.ada_sms = add_contact("ada", "SMS", "+15551230101");
    cluster.ada_voice = add_contact("ada", "VOICE", "+15551230101");
    call("PolicyService/UpdatePolicy", "{'policy':{'name':'p','steps':[{'users':['ada']}]}}");
    world_token(cluster.world, "ROLE_ADMIN", cluster.token, cluster.token_id);
}

void cluster_open(void)
{
    void *world;
    outside_make(&world);
    cluster = (struct cluster){
        .world = world,
        .settings = {.public_url = OUTSIDE_URL},
        .backups = {.log = wf_clock_unix_ms(), .lock = PTHREAD_MUTEX_INITIALIZER},
        .certificate_end = INT64_MAX / 2,
        .trusted_cas = 1,
        .problem_job = g_malloc0(wf_problem_watch_job.size),
        .crash_job = g_malloc0(wf_crash_alerts_job.size),
    };
    wf_arena_init_sure(&cluster.arena);
    struct wf_api *api = cluster.world->api;
    uv_timer_stop(&api->second); // jobs run only when the test says so
    api->o.expires = certificate_end;
    api->o.cas = trusted_cas;
    api->o.backups = &cluster.backups;
    api->o.revoked = wf_revoked_new();
    api->o.reports = wf_peer_reports_new(&(struct wf_check_options){.interval_ms = MINUTE_MS});
    wf_pulse_metrics_init(&cluster.heartbeat, api->o.metrics, NULL);
    // Begins at 01:00 UTC, so that no daily quota is reset during a case.
    world_pass(cluster.world, DAY_MS - cluster_now() % DAY_MS + 60 * MINUTE_MS);
    add_members();
    add_people();
}

void cluster_close(void)
{
    static const struct wf_crash_table no_crashes;
    struct wf_api_options options = cluster.world->api->o;
    wf_problem_watch_job.stop(cluster.world->api, cluster.problem_job);
    world_free(cluster.world);
    wf_peer_reports_free(options.reports);
    wf_revoked_free(options.revoked);
    g_free(cluster.problem_job);
    g_free(cluster.crash_job);
    wf_arena_free(&cluster.arena);
    wf_set_aside_load(&no_crashes, "");
}
