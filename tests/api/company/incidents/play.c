// SPDX-License-Identifier: Apache-2.0
// Plays a story of incidents, and shows the checker what happens.
#include <inttypes.h>
#include <jansson.h>
#include <string.h>

#include "company/player.h"
#include "company/story.h"
#include "incidents.h"
#include "outside.h"
#include "proto/arena.h"
#include "proto/fields.h"
#include "servers.h"
#include "state/core/queries/reader.h"

enum { COMMAND_MS = 50, FIRST_CLOSING_MARKER = 900 };

static const char *const users[] = {OPERATOR, "bo", "cy", "di", "vic"};

static struct {
    GPtrArray *violations;
    const char *until;
    GHashTable *ids; // of what is no incident, by label
    GStringChunk *strings;
    struct wf_arena incidents;
    struct wf_edition *pages[SIDES];
    const char *cause; // of a change of the status pages
    bool has_secrets;
} player;

#define READ_ON(side, into, type, ...)                                                             \
    read_on(side, into, message_from(&wf__##type##_request__descriptor, SCRATCH(__VA_ARGS__)))

// --- observing ---

static const Wf__Incident *read_incident(int side, struct wf_arena *into, const char *id)
{
    const Wf__GetIncidentResponse *r = READ_ON(side, into, get_incident, "{'incidentId':'%s'}", id);

    return r ? r->incident : NULL;
}

static void read_incidents(void)
{
    wf_arena_reset(&player.incidents);
    for (int i = 0; i < history.n_incidents; i++) {
        struct incident *inc = &history.incidents[i];
        inc->now = inc->lost ? NULL : read_incident(CLUSTER, &player.incidents, inc->first_id);
        if (inc->now && !inc->id)
            note_identity(i, inc->now->id);
    }
}

static const Wf__ListEventsResponse *read_events(void)
{
    Wf__ListEventsResponse *all =
        WF_NEW(&stage.scratch, Wf__ListEventsResponse, wf__list_events_response__init);

    for (int i = 0; i < history.n_incidents; i++) {
        const char *id = history.incidents[i].id;
        if (!id || incident_named(id) != i)
            continue;
        const Wf__ListEventsResponse *r = READ_ON(CLUSTER, &stage.scratch, list_events,
                                                  "{'incidentId':'%s','pageSize':1000}", id);
        EACH (e, r, events)
            all->events = wf_arena_grow(&stage.scratch, all->events, all->n_events++, e);
    }
    return all;
}

static const char *file_of(const struct wf_edition *e, const char *path)
{
    const struct wf_site_file *file = wf_edition_find(e, path);

    return wf_arena_copy(&stage.scratch, file->body.data, file->body.len);
}

// Watchfire's own updates have no marker, and would not show whose entry it is.
static const json_t *newest_post(const json_t *updates)
{
    for (size_t i = 0; i < json_array_size(updates); i++) {
        const json_t *update = json_array_get(updates, i);
        if (incidents_posted_in(json_string_value(json_object_get(update, "body"))))
            return update;
    }
    return json_array_get(updates, 0);
}

static struct status_page parse_status_page(const struct wf_edition *e)
{
    static const char *const impacts[] = {"operational", "degraded_performance", "partial_outage",
                                          "major_outage"};
    struct status_page page = {.available = true, .open_entries = ""};
    json_t *summary = json_loads(file_of(e, "/api/v2/summary.json"), 0, NULL);
    const json_t *entries = json_object_get(summary, "incidents");

    for (int c = 0; c < COMPONENTS; c++) {
        const json_t *component = json_array_get(json_object_get(summary, "components"), (size_t)c);
        const char *status = json_string_value(json_object_get(component, "status"));
        while (!g_str_equal(impacts[page.impact[c]], status))
            page.impact[c]++;
    }
    for (size_t i = 0; i < json_array_size(entries); i++) {
        const json_t *entry = json_array_get(entries, i);
        const json_t *newest = newest_post(json_object_get(entry, "incident_updates"));
        page.open_entries = wf_arena_printf(&stage.lasting, "%s %s (%s)", page.open_entries,
                                            json_string_value(json_object_get(entry, "shortlink")),
                                            json_string_value(json_object_get(newest, "body")));
    }
    json_decref(summary);
    return page;
}

static void read_status_page(int side)
{
    struct wf_edition *e = take_status_page(side);
    struct status_page *page = &history.pages[side];

    if (e != player.pages[side]) {
        *page =
            e && !e->incomplete ? parse_status_page(e) : (struct status_page){.open_entries = ""};
        if (page->available)
            check_figures(side, file_of(e, "/"), file_of(e, "/api/v2/incidents.json"),
                          file_of(e, "/api/v2/uptime.json"));
        if (e && player.has_secrets)
            check_public_text("the status page", file_of(e, "/api/v2/incidents.json"));
        if (e)
            narrate("    %s shows %d %d %d:%s", side_names[side], page->impact[0], page->impact[1],
                    page->impact[2], page->open_entries);
    }
    wf_edition_unref(player.pages[side]);
    player.pages[side] = e;
    check_status_page(side, player.cause);
}

static void read_messages(void)
{
    for (const struct message *m; (m = next_arrival());) {
        bool is_whole = m->audience == PERSON || m->audience == SUBSCRIBER || !*m->headline;
        if (!g_str_has_prefix(m->text, "attempt to ")) // in the log
            narrate("    %s %s: %s", m->urgent ? "PAGES" : "to", m->to,
                    is_whole ? m->text : m->headline);
        note_message(m);
    }
}

static void read_urgent_alerts(void)
{
    const Wf__ListAlertsResponse *r =
        READ_ON(CLUSTER, &stage.lasting, list_alerts, "{'pageSize':1000}");

    EACH (a, r, alerts)
        if (a->urgency == WF__URGENCY__HIGH && a->n_people > 0 &&
            g_str_equal(a->people[0]->user, OPERATOR)) {
            struct message *m = wf_arena_alloc(&stage.lasting, sizeof *m);
            *m = (struct message){NOBODY, "alerts", "", a->signal->summary, .at = stage.now};
            narrate("    to alerts: %s", m->text);
            note_message(m);
        }
}

// --- time ---

static void merge(int side)
{
    const struct status_page before = history.pages[CLUSTER];
    int64_t cut_at = history.cut_at[side];

    merge_spool(side);
    if (cut_at == NEVER || holds_spool(side))
        return;
    player.cause = "spool";
    read_incidents();
    note_merge(side, read_events());
    read_status_page(CLUSTER);
    check_returned_outages(side, cut_at, &before);
}

static void settle(void)
{
    seen.now = stage.now;
    run_servers();
    read_messages();
    for (int side = 0; side < SIDES; side++)
        if (side != CLUSTER && !is_cut(side))
            merge(side);
    for (int side = 0; side < SIDES; side++)
        read_status_page(side);
    check_expected_pages();
    player.cause = "time";
}

static bool is_over(void)
{
    return player.until && first_like(player.violations, player.until);
}

static void pass_time(int64_t ms)
{
    for (int64_t end = stage.now + ms; stage.now < end && !is_over();) {
        struct wf_arena_mark mark = wf_arena_here(&stage.scratch);
        stage.now = MIN(end, next_server_event());
        settle();
        wf_arena_back(&stage.scratch, mark);
    }
}

// --- calls ---

static const char *resolve(const char *name)
{
    if (g_str_equal(name, "code"))
        return SCRATCH("%" PRId64, wf_db_int(stage.world->api->reader->db, 0,
                                             "SELECT code FROM contacts ORDER BY id DESC", ""));
    for (int i = 0; i < history.n_incidents; i++)
        if (g_str_equal(history.incidents[i].label, name))
            return history.incidents[i].first_id;
    const char *id = g_hash_table_lookup(player.ids, name);
    return id ? id : "none";
}

static const char *marker_in(const char *text)
{
    for (const char *p = text; (p = strchr(p, '\'')); p++)
        if (g_str_has_prefix(p, "'text") || g_str_has_prefix(p, "'secret")) {
            size_t length = strcspn(p + 1, "'");
            if (g_ascii_isdigit(p[length]))
                return wf_arena_copy(&stage.lasting, p + 1, length);
        }
    return "";
}

static int side_named(const char *name)
{
    for (int side = 0; side < SIDES; side++)
        if (g_str_equal(side_names[side], name))
            return side;
    g_error("there is no server %s", name);
}

static int add_incident(const char *label, const Wf__Incident *inc, int side)
{
    int i = history.n_incidents++;

    g_assert(i < INCIDENTS_MAX);
    history.incidents[i] =
        (struct incident){.label = g_intern_string(label),
                          .first_id = g_intern_string(inc->id),
                          .id = side == CLUSTER ? g_intern_string(inc->id) : NULL,
                          .is_private = inc->visibility == WF__INCIDENT_VISIBILITY__PRIVATE,
                          .family = BIT(i),
                          .leads_to = BIT(i)};
    return i;
}

static void note_response(const struct story_command *c, struct action *a,
                          const ProtobufCMessage *response)
{
    const Wf__StatusPost *post =
        AS(a, PostStatus, post_status) ? (const void *)wf_field_message(response, "post") : NULL;
    struct wf_field_iter first = wf_fields_of(response);

    if (strstr(c->method, "/Declare"))
        a->incident =
            add_incident(c->label, (const void *)wf_field_message(response, "incident"), a->side);
    else if (*c->label && wf_field_next(&first) && first.nested)
        g_hash_table_insert(player.ids, g_strdup(c->label),
                            g_strdup(wf_field_text(first.nested, "id")));
    a->url = post ? wf_arena_text(&stage.lasting, post->url) : "";
    a->number = post ? post->number : 0;
    const ProtobufCMessage *changed = wf_field_message(response, "post");
    a->entry_url = changed ? wf_arena_text(&stage.lasting, wf_field_text(changed, "url")) : "";
    a->entry_was_open = changed && history.pages[CLUSTER].available &&
                        strstr(history.pages[CLUSTER].open_entries, SCRATCH("%s ", a->entry_url));
    if (AS(a, CallPeople, call_people) && a->side != CLUSTER && a->before &&
        a->before->visibility == WF__INCIDENT_VISIBILITY__PRIVATE)
        REQUIRE(*wf_field_text(response, "warning"), "F/sender-not-warned",
                "%s believes that %s can be read", a->author, a->marker);
    note_action(a);
    read_incidents();
}

static const char *incident_in(const ProtobufCMessage *request)
{
    const ProtobufCMessage *inc = wf_field_message(request, "incident");

    return inc ? wf_field_text(inc, "id") : wf_field_text(request, "incident_id");
}

// At a server that is cut off, people confirm their posts.
static const char *with_confirmation(const char *json, const ProtobufCMessageDescriptor *type)
{
    return protobuf_c_message_descriptor_get_field_by_name(type, "without_quorum")
               ? SCRATCH("{\"withoutQuorum\":true,%s", json + 1)
               : json;
}

static void read_briefs(const Wf__MergeIncidentRequest *r, const Wf__GetBriefResponse *out[2])
{
    out[0] = READ_ON(CLUSTER, &stage.lasting, get_brief, "{'incidentId':'%s'}", r->incident_id);
    out[1] = READ_ON(CLUSTER, &stage.lasting, get_brief, "{'incidentId':'%s'}", r->into);
}

// The ordinary seeds fail unless one of their merges has had all kinds of work to move.
static void observe_merge(const Wf__MergeIncidentRequest *r,
                          const Wf__GetBriefResponse *const before[2])
{
    const Wf__GetBriefResponse *after[2];

    read_briefs(r, after);
    note_played_method("MergeIncident with a request, an alert and a task",
                       check_moved_work(before, after));
}

static bool call(const struct story_command *c)
{
    const char *at = strchr(c->actor, '@');
    int side = at && is_cut(side_named(at + 1)) ? side_named(at + 1) : CLUSTER;

    if (side == CLUSTER ? !cluster_has_quorum() : is_removed(side))
        return false;
    g_autofree char *json = story_expand(c->argument, stage.now, resolve);
    struct action *a = wf_arena_calloc(&stage.lasting, 1, sizeof *a);
    a->request = wf_arena_clone(&stage.lasting, message_from(request_type(c->method), json));
    a->marker = marker_in(c->argument);
    a->side = side;
    a->at = stage.now;
    a->incident = incident_named(incident_in(a->request));
    a->before = read_incident(side, &stage.lasting, incident_in(a->request));
    a->author = wf_arena_copy(&stage.lasting, c->actor, strcspn(c->actor, "@"));
    if (g_str_equal(a->author, "commander"))
        a->author = a->before ? a->before->commander : OPERATOR;
    const Wf__MergeIncidentRequest *merging = AS(a, MergeIncident, merge_incident);
    const Wf__GetBriefResponse *briefs[2] = {0};
    if (merging)
        read_briefs(merging, briefs);
    use_server(side);
    const ProtobufCMessage *response =
        call_api(a->author, c->method,
                 side == CLUSTER ? json : with_confirmation(json, a->request->descriptor));
    use_server(CLUSTER);
    note_played_method(side == CLUSTER ? c->method : SCRATCH("%s without a quorum", c->method),
                       response != NULL);
    if (response)
        note_response(c, a, response);
    if (response && merging)
        observe_merge(merging, briefs);
    player.cause = merging ? "merge" : "command";
    return response != NULL;
}

static void type_in_slack(const struct story_command *c)
{
    g_autofree char *text = g_uri_escape_string(c->argument, NULL, FALSE);
    const char *stamp = SCRATCH("%" PRId64, stage.now / SECOND);
    const char *body = SCRATCH("user_id=U0%c&trigger_id=%" PRId64 "&text=%s",
                               g_ascii_toupper(*c->actor), stage.now, text);
    g_autofree char *signature =
        g_compute_hmac_for_string(G_CHECKSUM_SHA256, (const guchar *)"signing", strlen("signing"),
                                  SCRATCH("v0:%s:%s", stamp, body), -1);

    if (!cluster_has_quorum())
        return;
    struct wf_exchange *ex = fake_new("POST", "/chat/command/slack", 11);
    fake_header(ex, "x-slack-request-timestamp", stamp);
    fake_header(ex, "x-slack-signature", SCRATCH("v0=%s", signature));
    const char *reply = finish_request(outside_send(stage.world, ex, body));
    if (!reply || strstr(reply, "verified contact"))
        g_error("Slack is not set up: %s", reply);
    narrate("    %s", reply);
}

// --- other commands ---

static bool perform(const char *line);

static void change_server(int side, const char *change)
{
    player.cause = "server";
    if (g_str_equal(change, "cut") && cut_server(side)) {
        history.cut_at[side] = MIN(history.cut_at[side], stage.now);
        history.interrupted_at = cluster_has_quorum() ? history.interrupted_at : stage.now;
    } else if (g_str_equal(change, "back") && reconnect_server(side)) {
        note_reconnection(side);
    } else if (g_str_equal(change, "removed") && remove_server(side)) {
        note_removal(side);
    } else if (g_str_equal(change, "restarted") && restart_server(side)) {
        player.cause = "restart";
        read_status_page(side); // before its spool's first beat
    }
}

static void change_cluster(const char *change)
{
    int64_t backup_at;

    if (g_str_equal(change, "saved")) {
        back_up_cluster();
        return;
    }
    read_urgent_alerts(); // the operators have got them, though the restore loses them
    if (restore_cluster(&backup_at)) {
        player.cause = "restore";
        note_restore(backup_at);
        read_incidents();
    }
}

// NOLINTNEXTLINE(misc-no-recursion): it performs a call
static void end_returned_outage(void)
{
    int returned, ended;

    if (!cluster_has_quorum() || !take_returned_outage(&returned, &ended))
        return;
    const char *id = g_intern_string(survivor_of(returned)->id);
    bool merged = perform(SCRATCH(OPERATOR " calls IncidentService/MergeIncident "
                                           "{'incidentId':'%s','into':'%s'}",
                                  id, survivor_of(ended)->id));
    REQUIRE(merged && !(incidents_posted_in(history.pages[CLUSTER].open_entries) & BIT(returned)),
            "D/returned-outage-stays", "one merge does not end the outage of %s", id);
}

// False if a call is refused.
// NOLINTNEXTLINE(misc-no-recursion): as above
static bool perform(const char *line)
{
    struct story_command c = story_parse(player.strings, line);
    bool accepted = true;

    narrate("%s", line);
    player.has_secrets |= g_str_has_prefix(marker_in(line), "secret");
    if (*c.method)
        accepted = call(&c);
    else if (g_str_equal(c.verb, "passes"))
        pass_time(g_ascii_strtoll(c.argument, NULL, 10) * SECOND);
    else if (g_str_equal(c.verb, "types"))
        type_in_slack(&c);
    else if (g_str_equal(c.verb, "ends"))
        end_returned_outage();
    else if (g_str_equal(c.verb, "is") && g_str_equal(c.actor, "cluster"))
        change_cluster(c.argument);
    else if (g_str_equal(c.verb, "is"))
        change_server(side_named(c.actor), c.argument);
    else
        g_error("\"%s\" is no verb of incidents.h", c.verb);
    settle();
    if (*c.method && accepted && history.pages[CLUSTER].available)
        check_outage_times(history.actions->pdata[history.actions->len - 1],
                           file_of(player.pages[CLUSTER], "/api/v2/incidents.json"));
    pass_time(COMMAND_MS);
    return accepted;
}

// --- the beginning and the end of every story ---

static void perform_or_abort(const char *line)
{
    if (!perform(line))
        g_error("refused: %s", line);
}
#define SET_UP(...) perform_or_abort(SCRATCH(__VA_ARGS__))

static void add_contact(const char *user, const char *channel, const char *address)
{
    SET_UP("c=%s calls ContactService/CreateContact {'contact':{'channel':'CHANNEL_%s','address':"
           "'%s'}}",
           user, channel, address);
    SET_UP("%s calls ContactService/VerifyContact {'contactId':'$c','code':'$code'}", user);
}

static void grant_roles(void)
{
    for (size_t i = 1; i < G_N_ELEMENTS(users); i++)
        perform(SCRATCH(OPERATOR " calls AccessService/GrantRole {'name':'%s','role':'ROLE_%s'}",
                        users[i], g_str_equal(users[i], "vic") ? "VIEWER" : "COMMANDER"));
}

static void set_up_helper(void)
{
    SET_UP(OPERATOR " calls AccessService/GrantRole {'name':'" HELPER "','role':'ROLE_RESPONDER'}");
    add_contact(HELPER, "NTFY", "topic-of-" HELPER);
    SET_UP(HELPER " calls ContactService/UpdateContact {'contact':{'id':'$c','rules':[%s]},"
                  "'updateMask':'rules'}",
           "{'urgency':'URGENCY_HIGH'},{'urgency':'URGENCY_HIGH','after':'120s'},"
           "{'urgency':'URGENCY_HIGH','after':'240s'},{'urgency':'URGENCY_HIGH','after':'360s'}");
    SET_UP(OPERATOR " calls PolicyService/CreatePolicy {'policy':{'name':'shop','steps':[{'users':"
                    "['" HELPER "'],'wait':'1800s'}]}}");
    SET_UP(OPERATOR " calls ServiceService/CreateService {'service':{'name':'shop','policy':"
                    "'shop','ackTimeout':'60s'}}");
}

static void set_up(void)
{
    static const char *const writes[] = {
        "ProviderService/CreateProvider {'provider':{'name':'push','channel':'CHANNEL_NTFY',"
        "'url':'https://ntfy.test'}}",
        "ProviderService/CreateProvider {'provider':{'name':'email','channel':'CHANNEL_EMAIL',"
        "'url':'smtps://mail.test','sender':'watchfire@mail.test'}}",
        "ProviderService/CreateProvider {'provider':{'name':'slack','channel':'CHANNEL_SLACK',"
        "'url':'https://slack.test','chatChannel':'#pages'}}",
        "ProviderService/SetProviderSecret {'name':'slack','secret':'xoxb-1 signing'}",
        "ServiceService/CreateService {'service':{'name':'web'}}",
        "SiteService/CreateSite {'site':{'name':'status','url':'https://status.test','groups':"
        "['API','Web','Database']}}"};

    for (size_t i = 0; i < G_N_ELEMENTS(writes); i++)
        SET_UP(OPERATOR " calls %s", writes[i]);
    grant_roles();
    for (size_t i = 0; i < G_N_ELEMENTS(users) - 1; i++)
        add_contact(users[i], "NTFY", SCRATCH("topic-of-%s", users[i]));
    add_contact("bo", "SLACK", "U0B");
    set_up_helper();
}

static void read_as_each_user(void)
{
    for (size_t i = 0; player.has_secrets && i < G_N_ELEMENTS(users); i++) {
        const char *text = "";
        stage.caller = users[i];
        const char *const reads[] = {"LogService/ListEvents", "IncidentService/ListIncidents",
                                     "AlertService/ListAlerts"};
        for (size_t k = 0; k < G_N_ELEMENTS(reads); k++) {
            const char *response =
                finish_request(world_send(stage.world, reads[k], NULL, "{\"pageSize\":1000}"));
            if (!response)
                g_error("%s cannot call %s", users[i], reads[k]);
            text = SCRATCH("%s%s", text, response);
        }
        check_text_read_by(users[i], text);
    }
}

// Subscribers are not notified of a withdrawal, so its author has to post the resolution.
static bool needs_resolved_post(int incident)
{
    incident_set family = history.incidents[incident].family;

    EACH_ACTION (a)
        if (AS(a, WithdrawStatusPost, withdraw_status_post) && (family & BIT(a->incident)))
            return true;
    return incidents_posted_in(history.pages[CLUSTER].open_entries) & family;
}

// As the console does it: nobody opens a duplicate to resolve its alerts.
static void resolve_alerts_of(const struct incident *inc)
{
    const Wf__ListAlertsResponse *r =
        inc->now && !*inc->now->duplicate_of
            ? READ_ON(CLUSTER, &stage.lasting, list_alerts,
                      "{'open':true,'incidentId':'%s','service':'shop'}", inc->now->id)
            : NULL;

    for (size_t i = 0; r && i < r->n_alerts; i++)
        perform(SCRATCH(OPERATOR " calls AlertService/ResolveAlert {'alertId':'%s'}",
                        r->alerts[i]->id));
}

static void end_all_incidents(void)
{
    for (int i = 0; i < history.n_incidents; i++)
        if (history.incidents[i].now && !history.incidents[i].now->resolved_at)
            perform(SCRATCH("commander calls IncidentService/ChangeIncidentState {'incidentId':"
                            "'%s','to':'INCIDENT_STATE_RESOLVED'}",
                            history.incidents[i].first_id));
    for (int i = 0; i < history.n_incidents; i++)
        resolve_alerts_of(&history.incidents[i]);
    for (int i = 0; i < history.n_incidents; i++)
        if (history.incidents[i].now && !*history.incidents[i].now->duplicate_of &&
            needs_resolved_post(i))
            perform(SCRATCH("commander calls StatusService/PostStatus {'incidentId':'%s','kind':"
                            "'STATUS_KIND_RESOLVED','body':'text%d','overrideFindings':true}",
                            history.incidents[i].first_id, FIRST_CLOSING_MARKER + i));
}

static void wind_up(void)
{
    for (int side = 0; side < SIDES; side++)
        if (is_cut(side) && !is_removed(side))
            perform(SCRATCH("%s is back", side_names[side]));
    perform("time passes 80");
    grant_roles();
    read_as_each_user();
    end_all_incidents();
    int64_t ended_at = stage.now;
    perform("time passes 150");
    if (is_over())
        return;
    check_pages_after_the_end(ended_at,
                              READ_ON(CLUSTER, &stage.lasting, list_alerts, "{'pageSize':1000}"));
    REQUIRE(!*history.pages[CLUSTER].open_entries, "D/cannot-be-ended", "still open:%s",
            history.pages[CLUSTER].open_entries);
    read_urgent_alerts();
    check_endings();
    check_unsent_corrections();
    check_commanders(read_events());
    check_raised_severities();
}

GPtrArray *play_incident_story(const GPtrArray *story, const char *until, bool verbose)
{
    player =
        (__typeof__(player)){.violations = g_ptr_array_new_with_free_func(violation_free),
                             .until = until,
                             .ids = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free),
                             .strings = g_string_chunk_new(4096)};
    wf_arena_init_sure(&player.incidents);
    stage_open(false);
    seen = (struct observations){.now = stage.now};
    facts_open(player.violations);
    history_open();
    receivers_open();
    servers_open();
    settle();
    set_up();
    stage.verbose = verbose;
    for (guint i = 0; i < story->len && !is_over(); i++) {
        wf_arena_reset(&stage.scratch);
        perform(story->pdata[i]);
    }
    if (!is_over())
        wind_up();
    for (int side = 0; side < SIDES; side++)
        wf_edition_unref(player.pages[side]);
    servers_close();
    receivers_close();
    history_close();
    facts_close();
    stage_close();
    wf_arena_free(&player.incidents);
    g_hash_table_unref(player.ids);
    g_string_chunk_free(player.strings);
    return player.violations;
}
