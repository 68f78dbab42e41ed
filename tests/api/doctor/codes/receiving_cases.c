// SPDX-License-Identifier: Apache-2.0
// Problems of services, integration keys, monitors, mailboxes and hotlines.
#include <inttypes.h>
#include <string.h>

#include "cases.h"
#include "base/limits/alerts.h"
#include "proto/arena.h"
#include "state/integrations/mailbox.h"

static void no_service(bool broken)
{
    if (broken)
        call("ServiceService/DeleteService", "{'name':'runtime'}");
    else
        call("ServiceService/CreateService", "{'service':{'name':'runtime','policy':'p'}}");
}

static void no_policy(bool broken)
{
    update_service("policy", broken ? "''" : "'p'");
}

static void no_runbook(bool broken)
{
    if (broken)
        call("ServiceService/CreateService",
             "{'service':{'name':'db','policy':'p','stage':'STAGE_PRODUCTION'}}");
    else
        call("ServiceService/UpdateService",
             "{'service':{'name':'db','runbookUrl':'https://wiki.test/db'}}");
}

static void shadow_mode(bool broken)
{
    update_service("shadow", json_bool(broken));
}

static void routed_to_shadow(bool broken)
{
    if (!broken) {
        call("RouteService/DeleteRoute", "{'name':'db'}");
        return;
    }
    call("ServiceService/CreateService", "{'service':{'name':'db','policy':'p','shadow':true}}");
    call("RouteService/CreateRoute",
         "{'route':{'name':'db','service':'runtime','matchers':['team=db'],'toService':'db'}}");
}

static void in_maintenance(bool broken)
{
    update_service("maintenanceEndsAt", broken ? TEXT("'%s'", time_in(DAY_MS)) : "null");
}

static void restored_with_silence(bool broken)
{
    const char *members = "";
    if (!broken) {
        call("SilenceService/DeleteSilence", "{'name':'old'}");
        return;
    }
    call("SilenceService/CreateSilence",
         "{'silence':{'name':'old','service':'runtime','matchers':['host=db1'],'endsAt':'%s'}}",
         time_in(DAY_MS));
    pass_time(MINUTE_MS);
    for (unsigned i = 0; i < cluster.node.status.n; i++) {
        const struct wf_member *m = &cluster.node.status.members[i].member;
        members = TEXT("%s%s{'name':'%s','region':'%s','address':'%s','role':%d}", members,
                       i ? "," : "", m->name, m->region, m->address, (int)wf_member_role(m->role));
    }
    command("fra-1", "members",
            "{'incarnation':2,'configuration':99,'restored':true,'members':[%s]}", members);
}

static void silenced(bool broken)
{
    if (broken)
        call("SilenceService/CreateSilence",
             "{'silence':{'name':'all','service':'runtime','endsAt':'%s'}}", time_in(DAY_MS));
    else
        call("SilenceService/DeleteSilence", "{'name':'all'}");
}

// --- integration keys ---

static void send_event(int status)
{
    post("/v2/enqueue",
         "{'routing_key':'" OUTSIDE_KEY "','event_action':'trigger','dedup_key':'load',"
         "'payload':{'summary':'High load','source':'db1','severity':'critical'}}",
         status);
}

static void alert_without_steps(bool broken)
{
    no_policy(broken);
    if (broken)
        send_event(202);
}

static const char *base64(struct wf_bytes bytes)
{
    g_autofree char *text = g_base64_encode(bytes.data, bytes.len);
    return TEXT("%s", text);
}

static void send_batch(const char *action, int first)
{
    uint8_t hash[WF_HASH_SIZE];
    g_autoptr(GString) items = g_string_new("");
    wf_hash_pair(OUTSIDE_KEY, strlen(OUTSIDE_KEY), "", 0, hash);
    for (int i = 0; i < WF_INTAKE_MAX; i++)
        g_string_append_printf(
            items,
            ",{'action':'INTAKE_ACTION_%s','signal':{'key':'%d','summary':'A','ticket':true}}",
            action, first + i);
    command("fra-1", "intake", "{'keyHash':'%s','items':[%s]}",
            base64((struct wf_bytes){hash, sizeof hash}), items->str + 1);
}

static void service_full(bool broken)
{
    for (int n = 0; n < (broken ? WF_ALERTS_OPEN_MAX : 1); n += WF_INTAKE_MAX)
        send_batch(broken ? "TRIGGER" : "RESOLVE", n);
}

static void delete_keys(void)
{
    for (int i = 0; i < 2; i++)
        call("ServiceService/DeleteRoutingKey", "{'id':'%s'}",
             id_in(call("ServiceService/ListRoutingKeys", "{'service':'runtime'}")));
}

static void restore_key(void)
{
    call("ServiceService/CreateRoutingKey", "{'service':'runtime','secret':'" OUTSIDE_KEY "'}");
}

static void use_key(void)
{
    send_event(202);
    resolve_alert("load");
}

static void key_quota_exceeded(bool broken)
{
    if (!broken) {
        delete_keys();
        return;
    }
    // Sending a gigabyte would take minutes, so only the event that exceeds the quota is real.
    wf_db_run(&cluster.world->state->db, "UPDATE routing_keys SET written = ?", "i",
              (int64_t)WF_KEY_DAY_BYTES - 1);
    send_event(202);
}

static void deploy_key_sends_alerts(bool broken)
{
    (void)broken; // the first update adds "alerts:send", and the second removes it
    call("ServiceService/UpdateRoutingKey", "{'key':{'id':'%s','scopes':['changes:write']}}",
         id_in(call("ServiceService/ListRoutingKeys", "{'service':'runtime'}")));
}

static void deleted_key_in_use(bool broken)
{
    no_service(broken);
    if (broken)
        send_event(400);
    else
        restore_key();
}

static void deleted_key_refused(bool broken)
{
    if (!broken) {
        restore_key();
        return;
    }
    delete_keys();
    send_event(400);
    send_event(400);
}

static void call_with_expired_token(const char *method)
{
    int status;
    assert_has(world_text(cluster.world, method, cluster.token, "{}", &status), "expired");
}

// Neither a viewer's token nor a read is a sender's.
static void token_expiring(bool broken)
{
    if (!broken) {
        revoke_token();
        return;
    }
    const char *made = call("AccessService/CreateToken", "{'name':'cron','expiresIn':'864000s'}");
    world_value(made, "id", cluster.token_id, sizeof cluster.token_id);
    command("fra-1", "token_use", "{'ids':['%s']}", cluster.token_id);
}

static void client_certificate_expiring(bool broken)
{
    if (!broken) {
        call("AccessService/RevokeRole", "{'name':'cron'}");
        pass_time(60 * MINUTE_MS);
        return;
    }
    call("AccessService/GrantRole",
         "{'name':'cron','kind':'ACTOR_KIND_SERVICE','role':'ROLE_VIEWER'}");
    command("fra-1", "token_use",
            "{'certificates':[{'user':'cron','issuedMs':%lld,'expiresMs':%lld}]}",
            (long long)(cluster_now() - 355 * DAY_MS), (long long)(cluster_now() + 10 * DAY_MS));
}

static void expire_tokens(void)
{
    static const char *const uses[][2] = {{"VIEWER", "AlertService/TriggerAlert"},
                                          {"RESPONDER", "AlertService/ListAlerts"}};
    for (size_t i = 0; i < G_N_ELEMENTS(uses); i++) {
        const char *made = call("AccessService/CreateToken",
                                "{'name':'cron','role':'ROLE_%s','expiresIn':'60s'}", uses[i][0]);
        world_value(made, "secret", cluster.token, sizeof cluster.token);
        world_value(made, "id", cluster.token_id, sizeof cluster.token_id);
        pass_time(2 * MINUTE_MS);
        call_with_expired_token(uses[i][1]);
    }
}

static void expired_token_in_use(bool broken)
{
    if (broken)
        call_with_expired_token("AlertService/TriggerAlert");
    else
        revoke_token();
}

static void alert_suspect(bool broken)
{
    if (!broken) {
        resolve_alert("access/doubted");
        return;
    }
    call_with_token("AlertService/TriggerAlert",
                    "{'service':'runtime','signal':{'key':'load','summary':'Only a test'}}");
    send_event(202);
    revoke_token();
}

static void spool_refused(bool broken)
{
    if (!broken) {
        resolve_alert("spool/");
        return;
    }
    const ProtobufCMessage *spooled = parse_json(
        &wf__command__descriptor,
        "{\"requestIdAssigned\":true,\"caller\":{\"name\":\"ada\",\"kind\":\"ACTOR_KIND_USER\"},"
        "\"triggerAlert\":{\"service\":\"deleted\",\"signal\":{\"summary\":\"Disk full\"}}}");
    command("iad-1", "spool",
            "{'items':[{'id':20000000001,'atMs':%" PRId64 ",'region':'iad','command':'%s'}]}",
            cluster_now(), base64(wf_arena_pack(&cluster.arena, spooled)));
}

// --- heartbeats and probes ---

static void add_heartbeat(void)
{
    call("HeartbeatService/CreateHeartbeat",
         "{'heartbeat':{'name':'nightly','service':'runtime','every':'86400s'}}");
    post("/ping/" OUTSIDE_KEY "/nightly", "", 200);
}

static void heartbeat_refused(bool broken)
{
    if (!broken) {
        add_heartbeat();
        return;
    }
    call("HeartbeatService/DeleteHeartbeat", "{'name':'nightly'}");
    for (int i = 0; i < 2; i++)
        post("/ping/" OUTSIDE_KEY "/nightly", "", 404);
}

static void probe_region_impaired(bool broken)
{
    command("fra-1", "probeVerdict", "{'changed':{'region':'syd','vantageImpaired':%s}}",
            json_bool(broken));
}

static void add_probe(void)
{
    call("ProbeService/CreateProbe",
         "{'probe':{'name':'shop','service':'runtime','url':'https://shop.test'}}");
}

static void probe_not_running(bool broken)
{
    char revision[24];
    world_value(call("ProbeService/GetProbe", "{'name':'shop'}"), "revision", revision,
                sizeof revision);
    if (broken)
        pass_time(10 * MINUTE_MS);
    else
        command(
            "fra-1", "probeVerdict",
            "{'revision':%s,'changed':{'probe':'shop','condition':{'verdict':'PROBE_VERDICT_UP',"
            "'votes':[{'region':'fra','node':'fra-1','vote':'VOTE_PASSES'}]}}}",
            revision);
}

static void probe_without_service(bool broken)
{
    char revision[24];
    if (!broken) {
        call("ProbeService/UpdateProbe", "{'probe':{'name':'shop','onDown':'PROBE_ACTION_NOTE'}}");
        return;
    }
    world_value(
        call("ProbeService/CreateProbe", "{'probe':{'name':'shop','url':'https://shop.test'}}"),
        "revision", revision, sizeof revision);
    command("fra-1", "probeVerdict",
            "{'revision':%s,'changed':{'probe':'shop','condition':{'verdict':'PROBE_VERDICT_DOWN',"
            "'votes':[{'region':'fra','node':'fra-1','vote':'VOTE_FAILS'}]}}}",
            revision);
}

static void no_canary(bool broken)
{
    if (broken)
        add_probe();
    else
        call("ProbeService/UpdateProbe",
             "{'probe':{'name':'shop','canary':true},'updateMask':'canary'}");
    probe_not_running(false);
}

// --- mailboxes ---

static struct wf_mailbox_row mailbox(void)
{
    struct wf_polled_mailbox m;
    assert_true(wf_state_next_mailbox(cluster.world->api->reader, "", cluster_now(), &m));
    return m.row;
}

static void report_poll(const char *failure)
{
    command("fra-1", "mailbox", "{'name':'inbox','generation':%" PRId64 ",'failure':'%s'}",
            mailbox().generation, failure);
}

static void report_email(bool allowed)
{
    struct wf_mailbox_row m = mailbox();
    command("fra-1", "mailbox",
            "{'name':'inbox','generation':%" PRId64 ",'fromValidity':%u,'fromUid':%u,"
            "'to':{'validity':7,'uid':%u},%s}",
            m.generation, m.cursor->validity, m.cursor->uid, m.cursor->uid + 1,
            allowed ? "'signal':{'key':'ups','summary':'On battery'}" : "'ignored':true");
}

static void set_mailbox_secret(void)
{
    call("MailboxService/SetMailboxSecret", "{'name':'inbox','secret':'password'}");
    report_poll("");
}

static void add_mailbox(void)
{
    call("MailboxService/CreateMailbox",
         "{'mailbox':{'name':'inbox','service':'runtime','url':'imaps://mail.test',"
         "'account':'alerts','senders':['ups@mail.test']}}");
    set_mailbox_secret();
    report_email(true);
}

static void mailbox_no_secret(bool broken)
{
    if (broken) // another server must not get the secret
        call("MailboxService/UpdateMailbox",
             "{'mailbox':{'name':'inbox','url':'imaps://new.test'}}");
    else
        set_mailbox_secret();
}

static void mailbox_unreadable(bool broken)
{
    report_poll(broken ? "the login failed" : "");
}

static void mailbox_sender_refused(bool broken)
{
    for (int i = 0; i < (broken ? 3 : 1); i++)
        report_email(!broken);
    report_poll("");
}

// --- hotlines ---

static void call_hotline(const char *secret, int status)
{
    const char *form = TEXT("CallSid=CA%" PRId64 "&From=%%2B15551230150", cluster_now());
    outside_expect(cluster.world,
                   outside_twilio(cluster.world, "/twilio/hotline/support", secret, form), status,
                   "");
}

static void hotline_untested(bool broken)
{
    if (broken)
        call("HotlineService/CreateHotline",
             "{'hotline':{'name':'support','service':'runtime','provider':'voice'}}");
    else
        call_hotline("token", 200);
}

static void add_hotline(void)
{
    hotline_untested(true);
    hotline_untested(false);
}

static void hotline_unusable(bool broken)
{
    cluster.settings.public_url = broken ? NULL : OUTSIDE_URL;
}

static void hotline_rings_nobody(bool broken)
{
    disable_contact(cluster.ada_voice, broken);
}

static void hotline_skips_people(bool broken)
{
    if (broken)
        call("PolicyService/UpdatePolicy",
             "{'policy':{'name':'p','steps':[{'users':['ada','ricardo']}]}}");
    else
        add_contact("ricardo", "VOICE", "+15551230100");
}

static void hotline_refused(bool broken)
{
    for (int i = 0; i < (broken ? 3 : 1); i++)
        call_hotline(broken ? "rotated" : "token", broken ? 403 : 200);
}

// Every request of these tests has the Host "localhost".
static void call_hotline_at_localhost(void)
{
    static const char signed_text[] = "https://localhost/twilio/hotline/supportCallSidCA1";
    g_autoptr(GHmac) hmac = g_hmac_new(G_CHECKSUM_SHA1, (const guchar *)"token", strlen("token"));
    uint8_t mac[20];
    gsize size = sizeof mac;
    g_hmac_update(hmac, (const guchar *)signed_text, -1);
    g_hmac_get_digest(hmac, mac, &size);
    struct wf_exchange *ex = fake_new("POST", "/twilio/hotline/support", 11);
    fake_header(ex, "x-twilio-signature", base64((struct wf_bytes){mac, size}));
    outside_expect(cluster.world, outside_send(cluster.world, ex, "CallSid=CA1"), 403, "");
}

static void hotline_wrong_url(bool broken)
{
    if (broken) {
        call_hotline_at_localhost();
        call_hotline_at_localhost();
    } else {
        call_hotline("token", 200);
    }
}

const struct problem_case receiving_cases[] = {
    CASE(NO_SERVICE, ADVICE, no_service, "no service"),
    CASE(NO_POLICY, ADVICE, no_policy, "service runtime"),
    CASE(ALERT_WITHOUT_STEPS, OWN_ALERT, alert_without_steps, "is urgent and paged nobody"),
    CASE(NO_RUNBOOK, ADVICE, no_runbook, "service db"),
    CASE(SHADOW_MODE, ADVICE, shadow_mode, "service runtime"),
    CASE(ROUTED_TO_SHADOW, ADVICE, routed_to_shadow, "routes alerts to db"),
    CASE(IN_MAINTENANCE, ADVICE, in_maintenance, "service runtime"),
    CASE(SERVICE_SILENCED, ADVICE, silenced, "every alert of runtime"),
    CASE(SUPPRESSIONS_RESTORED, URGENT, restored_with_silence, "Do they still apply?"),
    CASE(MONITORS_SILENCED, ADVICE, silenced, "nightly", add_heartbeat),
    CASE(SERVICE_FULL, OWN_ALERT, service_full, "service runtime"),
    CASE(KEY_QUOTA_EXCEEDED, OWN_ALERT, key_quota_exceeded, "service runtime", use_key),
    CASE(DEPLOY_KEY_SENDS_ALERTS, ADVICE, deploy_key_sends_alerts, "the deploy key key-"),
    CASE(DELETED_KEY_IN_USE, URGENT, deleted_key_in_use, "service runtime", use_key),
    CASE(DELETED_KEY_REFUSED, URGENT, deleted_key_refused, "service runtime", use_key),
    CASE(EXPIRED_TOKEN_IN_USE, URGENT, expired_token_in_use, "(cron)", expire_tokens),
    CASE(TOKEN_EXPIRING, ADVICE, token_expiring, "(cron)"),
    CASE(CLIENT_CERTIFICATE_EXPIRING, OWN_ALERT, client_certificate_expiring,
         "client certificate expires"),
    CASE(ALERT_SUSPECT, OWN_ALERT, alert_suspect, "ALT-1"),
    CASE(SPOOL_REFUSED, OWN_ALERT, spool_refused, "Disk full"),
    CASE(HEARTBEAT_REFUSED, LOW, heartbeat_refused, "nightly", add_heartbeat),
    CASE(PROBE_REGION_IMPAIRED, OWN_ALERT, probe_region_impaired, "syd"),
    CASE(NO_CANARY, ADVICE, no_canary, "no probe is a canary"),
    CASE(PROBE_NOT_RUNNING, LOW, probe_not_running, "probe shop", add_probe),
    CASE(PROBE_WITHOUT_SERVICE, LOW, probe_without_service, "probe shop"),
    CASE(MAILBOX_NO_SECRET, URGENT, mailbox_no_secret, "mailbox inbox", add_mailbox),
    CASE(MAILBOX_UNREADABLE, URGENT, mailbox_unreadable, "the login failed", add_mailbox),
    CASE(MAILBOX_SENDER_REFUSED, LOW, mailbox_sender_refused, "mailbox inbox", add_mailbox),
    CASE(HOTLINE_UNUSABLE, URGENT, hotline_unusable, "no public URL", add_hotline),
    CASE(HOTLINE_UNTESTED, ADVICE, hotline_untested, "hotline support"),
    CASE(HOTLINE_RINGS_NOBODY, LOW, hotline_rings_nobody, "hotline support", add_hotline),
    CASE(HOTLINE_SKIPS_PEOPLE, ADVICE, hotline_skips_people, "hotline support", add_hotline),
    CASE(HOTLINE_REFUSED, LOW, hotline_refused, "hotline support", add_hotline),
    CASE(HOTLINE_WRONG_URL, URGENT, hotline_wrong_url, "hotline support", add_hotline),
    {0},
};
