// SPDX-License-Identifier: Apache-2.0
#include "player.h"

#include <inttypes.h>
#include <string.h>

#include "causes/causes.h"
#include "proto/arena.h"
#include "proto/fields.h"
#include "slices.h"
#include "stage.h"
#include "state/core/queries/reader.h"
#include "story.h"

// A command takes COMMAND_MS. The product has settled in a period that lasts SETTLED_MS.
enum { COMMAND_MS = 50, SETTLED_MS = 20, SAMPLES_MAX = 14 };

static struct {
    GHashTable *ids;    // by label
    GPtrArray *signals; // the service and the labels of each kind of alert so far
    struct wf_arena config, shifts, alerts;
    int64_t shifts_until;
    GPtrArray *violations;
    const char *until;
} player;

static const char *time_text(int64_t at)
{
    return wf_rfc3339(at, wf_arena_alloc(&stage.scratch, WF_RFC3339_SIZE));
}

// --- observing ---

static void read_configuration(void)
{
    struct wf_arena *a = &player.config;

    wf_arena_reset(a);
    seen.config = (struct configuration){
        READ(a, list_users, "{}"),  READ(a, list_contacts, "{}"), READ(a, list_providers, "{}"),
        READ(a, list_teams, "{}"),  READ(a, list_policies, "{}"), READ(a, list_services, "{}"),
        READ(a, list_routes, "{}"), READ(a, list_silences, "{}"), READ(a, list_maintenances, "{}")};
    player.shifts_until = 0;
    checker_note_configuration();
}

static void read_shifts(void)
{
    if (stage.now < player.shifts_until)
        return;
    wf_arena_reset(&player.shifts);
    // The private copy cannot list schedules, and they do not change without a quorum.
    seen.on_call = read_from(stage.world->api->reader, &player.shifts,
                             message_from(&wf__get_on_call_request__descriptor,
                                          SCRATCH("{'at':'%s'}", time_text(stage.now))));
    seen.shifts_changed_at = stage.now;
    player.shifts_until = NEVER;
    EACH (shift, seen.on_call, on_call)
        player.shifts_until =
            MIN(player.shifts_until, shift->until ? time_of(shift->until) : NEVER);
}

static void narrate_alert(const Wf__Alert *a)
{
    static const char *const states[] = {"", "triggered", "acknowledged", "silenced", "resolved"};
    const char *text =
        SCRATCH("%s %s of '%s' is %s, urgency %d, step %u, round %u, escalates %s %s:", a->id,
                alert_name(a), a->service, states[a->state], a->urgency, a->step, a->round,
                a->escalates_at ? time_text(time_of(a->escalates_at)) : "never",
                a->hold ? a->hold->cause : "");

    EACH (p, a, people)
        text = SCRATCH("%s %s (%s%s%s; reason %d)", text, p->user, p->why,
                       p->unreachable ? ", unreachable" : "", p->rules_done_at ? "" : ", stopped",
                       p->not_notified ? (int)p->not_notified->reason : 0);
    if (g_strcmp0(g_hash_table_lookup(player.ids, a->id), text) != 0)
        narrate("    %s", text);
    g_hash_table_insert(player.ids, g_strdup(a->id), g_strdup(text));
}

static void read_alerts(void)
{
    wf_arena_reset(&player.alerts);
    seen.alerts = READ(&player.alerts, list_alerts, "{'open':true,'pageSize':1000}");
    if (stage.verbose)
        EACH (a, seen.alerts, alerts)
            narrate_alert(a);
}

// Returns the text between the two passages, or NULL.
static const char *between(const char *page, const char *before, const char *after)
{
    const char *start = page ? strstr(page, before) : NULL;
    const char *end = start ? strstr(start + strlen(before), after) : NULL;

    return end ? wf_arena_copy(&stage.scratch, start + strlen(before),
                               (size_t)(end - start) - strlen(before))
               : NULL;
}

// Returns the text of the page behind a message's link, without its tags.
static const char *open_link(const struct inbox_message *m)
{
    char *page = (char *)request_page("GET", m->link, ""), *out = page;

    for (const char *p = page; p && *p; p++) {
        if (g_str_has_prefix(p, "</button>"))
            *out++ = '\n';
        if (*p == '<')
            p += strcspn(p, ">") - (strchr(p, '>') == NULL);
        else
            *out++ = *p;
    }
    if (out)
        *out = '\0';
    return page;
}

static const Wf__Alert *only_alert_of(const struct inbox_message *m)
{
    EACH (a, seen.alerts, alerts)
        if (m->attempt->alerts[0] == alert_name(a) && !m->attempt->alerts[1])
            return a;
    return NULL;
}

// People open the link of each message at once.
static void read_messages(void)
{
    EACH (u, seen.config.users, users) {
        struct inbox_message *m = newest_message(u->name, WF__CHANNEL__UNSPECIFIED);
        const Wf__Alert *a = m && !m->read ? only_alert_of(m) : NULL;
        const char *page = a && !spool_is_running() ? open_link(m) : NULL;
        const char *line = between(page, "Escalates ", " UTC");
        if (m)
            m->read = true;
        if (!line)
            continue;
        const char *unreachable = between(strstr(page, "Escalates "), ". ", " cannot be paged.");
        narrate("    %s's page says: Escalates %s; cannot be paged: %s", u->name, line,
                unreachable ? unreachable : "nobody");
        checker_note_link_page(a, between(line, "to ", " at "), strrchr(line, ' ') + 1,
                               unreachable);
    }
}

// --- time ---

static void settle(void)
{
    if (spool_is_running())
        run_spool();
    for (bool busy = has_quorum(); busy;) {
        busy = wf_state_next_due(stage.world->state) <= stage.now;
        if (busy)
            world_pass(stage.world, 0);
        for (int i = 0; i < stage.servers; i++)
            busy |= work_outbox(stage.world->api->reader, server_names[i], commit_command);
    }
}

static int64_t next_event(int64_t end)
{
    int64_t next = MIN(end, next_receipt());

    if (spool_is_running())
        next = MIN(next, stage.now + SECOND);
    if (!has_quorum())
        return next;
    return MIN(MIN(next, player.shifts_until),
               MAX(stage.now + 1, wf_state_next_due(stage.world->state)));
}

static bool is_over(void)
{
    return player.until && first_like(player.violations, player.until);
}

static void pass_time(int64_t ms)
{
    for (int64_t end = stage.now + ms; stage.now < end && !is_over();) {
        struct wf_arena_mark mark = wf_arena_here(&stage.scratch);
        if (seen.alerts->n_alerts > 0)
            run_health_checks(false);
        settle();
        read_shifts();
        int64_t next = next_event(end);
        if (next - stage.now >= SETTLED_MS) {
            read_alerts();
            seen.since = stage.now;
            seen.now = next - 1;
            check_period();
            seen.now = stage.now;
            read_messages();
        }
        seen.now = stage.now = next;
        wf_arena_back(&stage.scratch, mark);
    }
    settle();
}

// --- dry runs ---

static void simulate_samples(struct sample *samples, size_t n, bool after)
{
    for (struct sample *s = samples; s < samples + n; s++)
        for (int i = 0; i < SAMPLE_TIMES; i++) {
            s->at[i] = stage.now + i * 24 * HOUR / SAMPLE_TIMES;
            (after ? s->after : s->before)[i] =
                READ(&stage.scratch, simulate_alert,
                     "{'service':'%s','at':'%s','signal':{'labels':[%s]}}", s->service,
                     time_text(s->at[i]), s->labels);
        }
}

// The samples are an alert without labels for each service, an alert for each target of a route by label, and the newest kinds of real alerts.
static size_t choose_samples(struct sample samples[SAMPLES_MAX])
{
    size_t n = 0;

    EACH (s, seen.config.services, services)
        if (!g_str_equal(s->name, "watchfire"))
            samples[n++] = (struct sample){.service = SCRATCH("%s", s->name), .labels = ""};
    EACH (r, seen.config.routes, routes)
        EACH (s, seen.config.services, services)
            if (*r->to_label && n < SAMPLES_MAX - 3 && !g_str_equal(s->name, r->service) &&
                !g_str_equal(s->name, "watchfire"))
                samples[n++] = (struct sample){
                    .service = SCRATCH("%s", r->service),
                    .labels = SCRATCH("{'name':'%s','value':'%s'},{'name':'env','value':'prod'}",
                                      r->to_label, s->name)};
    for (guint i = player.signals->len; i > 0 && n < SAMPLES_MAX; i--) {
        const char *signal = player.signals->pdata[i - 1], *labels = strchr(signal, ' ');
        if (seen.config.routes->n_routes > 0)
            samples[n++] = (struct sample){
                .service = wf_arena_copy(&stage.scratch, signal, (size_t)(labels - signal)),
                .labels = labels + 1};
    }
    return n;
}

static void note_signal(const Wf__TriggerAlertRequest *r)
{
    const char *labels = "";

    EACH (l, r->signal, labels)
        labels = SCRATCH("%s%s{'name':'%s','value':'%s'}", labels, *labels ? "," : "", l->name,
                         l->value);
    const char *signal = g_intern_string(SCRATCH("%s %s", r->service, labels));
    g_ptr_array_remove(player.signals, (void *)signal);
    g_ptr_array_add(player.signals, (void *)signal);
}

static const Wf__PreviewChangesResponse *dry_run(const char *user, const char *method,
                                                 const ProtobufCMessage *request)
{
    struct wf_bytes packed = wf_arena_pack(&stage.scratch, request);
    g_autofree char *text = g_base64_encode(packed.data, packed.len);
    const Wf__PreviewChangesResponse *r =
        call_api(user, "PreviewService/PreviewChanges",
                 SCRATCH("{\"calls\":[{\"method\":\"%s\",\"request\":\"%s\"}]}", method, text));

    if (r)
        EACH (c, r, consequences)
            narrate("    dry run, severity %d: %s", c->severity, c->description);
    return r;
}

// --- calls ---

GHashTable *played_methods(void)
{
    static GHashTable *methods;

    return methods = methods ? methods : g_hash_table_new(NULL, NULL);
}

void note_played_method(const char *name, bool accepted)
{
    void *method = (void *)g_intern_string(name);

    if (accepted || !g_hash_table_contains(played_methods(), method))
        g_hash_table_insert(played_methods(), method, accepted ? method : NULL);
}

static const char *resolve(const char *name)
{
    if (g_str_equal(name, "code"))
        return SCRATCH("%" PRId64, wf_db_int(current_reader()->db, 0,
                                             "SELECT code FROM contacts ORDER BY id DESC", ""));
    EACH (a, seen.alerts, alerts)
        if (g_str_equal(name, "newest") || g_str_equal(name, a->signal->key))
            return a->id;
    const char *id = g_hash_table_lookup(player.ids, name);
    return id ? id : "none";
}

static void keep_id(const char *label, const ProtobufCMessage *response)
{
    for (struct wf_field_iter it = wf_fields_of(response); *label && wf_field_next(&it);)
        if (it.nested) {
            const char *id = wf_field_text(it.nested, "id");
            g_hash_table_insert(player.ids, g_strdup(label),
                                g_strdup(*id ? id : wf_field_text(it.nested, "incident_id")));
            return;
        }
}

static void note_command_on(const char *id, Wf__Answer answer, const ProtobufCMessage *request)
{
    const void *duration = request ? wf_field_message(request, "duration") : NULL;

    EACH (a, seen.alerts, alerts)
        if (g_str_equal(a->id, id) || alert_name(a) == id) {
            checker_note_command(a->signal->key, answer, length_of(duration, HOUR));
            if (answer == WF__ANSWER__UNSPECIFIED || answer == WF__ANSWER__ESCALATE)
                checker_note_request_to_page(a->signal->key);
        }
}

static void note_alert_call(const char *user, const char *method, const ProtobufCMessage *request)
{
    static const Wf__Answer bulk_answers[] = {[WF__BULK_ACTION__ACKNOWLEDGE] =
                                                  WF__ANSWER__ACKNOWLEDGE,
                                              [WF__BULK_ACTION__RESOLVE] = WF__ANSWER__RESOLVE,
                                              [WF__BULK_ACTION__SNOOZE] = WF__ANSWER__SNOOZE,
                                              [WF__BULK_ACTION__MOVE] = WF__ANSWER__UNSPECIFIED};
    // Whoever declares an incident for an alert, or attaches an alert, acknowledges it.
    Wf__Answer answer =
        strstr(method, "/Acknowledge") || strstr(method, "/Declare") || strstr(method, "/Attach")
            ? WF__ANSWER__ACKNOWLEDGE
        : strstr(method, "/Resolve") ? WF__ANSWER__RESOLVE
        : strstr(method, "/Snooze")  ? WF__ANSWER__SNOOZE
                                     : WF__ANSWER__UNSPECIFIED;
    bool responds = g_str_has_prefix(method, "Alert") && !strstr(method, "/Attach") &&
                    (answer || strstr(method, "/Escalate"));

    if (responds || strstr(method, "/Declare") || strstr(method, "/Bulk"))
        checker_note_response(user, responds);
    note_command_on(wf_field_text(request, "alert_id"), answer, request);
    if (request->descriptor == &wf__bulk_update_alerts_request__descriptor) {
        const Wf__BulkUpdateAlertsRequest *bulk = (const void *)request;
        EACH (id, bulk, alert_ids)
            note_command_on(id, bulk_answers[bulk->action], request);
    }
}

static void note_configuration(const char *method)
{
    bool providers = g_str_has_prefix(method, "Provider");

    read_configuration();
    seen.changed_at = stage.now;
    if (providers || g_str_has_prefix(method, "Contact") || g_str_has_prefix(method, "Access") ||
        g_str_has_prefix(method, "User"))
        seen.ways_changed_at = stage.now;
    if (providers)
        run_health_checks(true);
}

static const ProtobufCMessage *write_call(const struct story_command *c, const char *json,
                                          const ProtobufCMessage *request)
{
    const ProtobufCMessage *response = call_api(c->actor, c->method, json);

    note_played_method(c->method, response != NULL);
    if (!response)
        return NULL;
    keep_id(c->label, response);
    causes_note_call(c->actor, request, response);
    if (g_str_has_prefix(c->method, "Alert") || g_str_has_prefix(c->method, "Incident") ||
        g_str_has_prefix(c->method, "Drill") || g_str_has_suffix(c->method, "TestContact"))
        note_alert_call(c->actor, c->method, request);
    else
        note_configuration(c->method);
    return response;
}

static void trigger(const struct story_command *c, const char *json,
                    const Wf__TriggerAlertRequest *r)
{
    Wf__SimulateAlertRequest question = WF__SIMULATE_ALERT_REQUEST__INIT;

    question.service = r->service;
    question.signal = r->signal;
    question.at = wf_arena_time(&stage.scratch, stage.now);
    const Wf__SimulateAlertResponse *said = read_state(&stage.scratch, &question.base);
    for (size_t i = 0; said && i < said->n_people; i++)
        narrate("    simulate: %s, %s, sent at %s", said->people[i]->user, said->people[i]->why,
                time_text(time_of(said->people[i]->expected->sent_at)));
    const Wf__PreviewPolicyResponse *preview =
        READ(&stage.scratch, preview_policy, "{'service':'%s','at':'%s'}", r->service,
             time_text(stage.now));
    if (said && preview)
        check_policy_preview(preview, said);
    const Wf__TriggerAlertResponse *response = (const void *)write_call(c, json, &r->base);
    if (!response)
        return;
    note_signal(r);
    checker_note_command(r->signal->key, WF__ANSWER__UNSPECIFIED, 0);
    // simulate cannot be asked about a test alert, or about a page for an incident.
    if (said && response->alert && response->alert->count == 1 && !r->signal->test &&
        !*r->incident_id && time_of(response->alert->triggered_at) == stage.now)
        checker_note_simulation(response->alert, said);
}

static const Wf__GetAlertResponse *ask_who_is_next(const char *id, const char *user)
{
    const Wf__GetAlertResponse *r =
        READ(&stage.scratch, get_alert, "{'alertId':'%s','escalatedBy':'%s'}", id, user);

    for (size_t i = 0; r && i < r->n_escalates_to; i++)
        narrate("    escalates to %s", r->escalates_to[i]);
    return r;
}

static void change(const struct story_command *c, const char *json, const ProtobufCMessage *request)
{
    const Wf__PreviewChangesResponse *said = dry_run(c->actor, c->method, request);
    struct sample samples[SAMPLES_MAX];
    size_t n = choose_samples(samples);
    bool refuses = said && said->n_consequences > 0 && said->consequences[0]->refusal;

    for (size_t i = 0; i < n; i++)
        checker_prepare_sample(&samples[i]);
    simulate_samples(samples, n = refuses ? 0 : n, false);
    if (!write_call(c, json, request) || !said)
        return;
    simulate_samples(samples, n, true);
    check_dry_run(SCRATCH("%s %s", c->method, c->argument), said, samples, n);
}

static void call(const struct story_command *c)
{
    g_autofree char *json = story_expand(c->argument, stage.now, resolve);
    const ProtobufCMessage *request = message_from(request_type(c->method), json);

    if (g_str_equal(c->verb, "changes")) {
        change(c, json, request);
    } else if (request->descriptor == &wf__trigger_alert_request__descriptor) {
        trigger(c, json, (const void *)request);
    } else if (request->descriptor == &wf__escalate_alert_request__descriptor) {
        const Wf__GetAlertResponse *said =
            ask_who_is_next(wf_field_text(request, "alert_id"), c->actor);
        if (write_call(c, json, request) && said)
            checker_note_escalation(said, c->actor, NULL);
    } else {
        write_call(c, json, request);
    }
}

// --- other commands ---

static void note_answer(const struct inbox_message *m, char initial)
{
    Wf__Answer answer = initial == 'a'   ? WF__ANSWER__ACKNOWLEDGE
                        : initial == 'e' ? WF__ANSWER__ESCALATE
                        : initial == 's' ? WF__ANSWER__SNOOZE
                                         : WF__ANSWER__RESOLVE;

    checker_note_response(m->attempt->user, false);
    for (const char **name = m->attempt->alerts; *name; name++)
        note_command_on(*name, answer, NULL);
}

static void tap(const struct story_command *c)
{
    const struct inbox_message *m = newest_message(c->actor, WF__CHANNEL__UNSPECIFIED);
    const Wf__Alert *a = m && g_str_equal(c->argument, "escalate") ? only_alert_of(m) : NULL;
    const char *page = a ? open_link(m) : NULL;
    const char *button = between(page, "Escalate to ", " now\n");
    const Wf__GetAlertResponse *said = a ? ask_who_is_next(a->id, c->actor) : NULL;
    bool has_button =
        !a || strstr(page ? page : "", "Escalate\n") || strstr(page ? page : "", "Escalate ");
    const char *result =
        m && has_button ? request_page("POST", m->link, SCRATCH("do=%s", c->argument)) : NULL;

    if (!result || strstr(result, "already used"))
        return;
    note_answer(m, *c->argument);
    if (said)
        checker_note_escalation(said, c->actor,
                                button ? button : between(page, "Escalate to ", "\n"));
}

static void tap_about_outage(const struct story_command *c)
{
    const struct inbox_message *m = newest_message(c->actor, WF__CHANNEL__UNSPECIFIED);
    bool names = g_str_equal(c->argument, "hold");

    if (!m)
        return;
    bool done = names ? tap_to_name_cause(c->actor, m->link) : tap_to_release(m->link);
    note_played_method(names ? "the link's This is the cause" : "the link's Page them", done);
    if (done && names)
        note_answer(m, 'a');
}

static void text(const struct story_command *c)
{
    const struct inbox_message *m = newest_message(c->actor, WF__CHANNEL__SMS);
    bool answers = strlen(c->argument) == 1;

    // After an hour, the code may belong to a newer message that did not arrive.
    if (!m || !has_quorum() ||
        (answers && (m->reply_code == 0 || m->attempt->created_at < stage.now - HOUR)))
        return;
    const char *body = answers ? SCRATCH("%u%s", m->reply_code, c->argument) : c->argument;
    commit_command(
        node_command(server_names[0], "reply",
                     SCRATCH("{'provider':'%s','from':'%s','text':'%s','id':'%" PRId64 "'}",
                             m->attempt->provider, m->address, body, stage.now)));
    if (answers)
        note_answer(m, *c->argument);
    else
        note_configuration("ContactService");
}

static void send_event(const struct story_command *c)
{
    g_autofree char *json = story_expand(c->argument, stage.now, resolve);
    const char *action = between(json, "\"event_action\":\"", "\"");

    if (request_page("POST", "/v2/enqueue", json))
        checker_note_command(between(json, "\"dedup_key\":\"", "\""),
                             *action == 'a'   ? WF__ANSWER__ACKNOWLEDGE
                             : *action == 'r' ? WF__ANSWER__RESOLVE
                                              : WF__ANSWER__UNSPECIFIED,
                             0);
}

static void perform(const struct story_command *c)
{
    int64_t number = g_ascii_strtoll(c->argument, NULL, 10);

    run_health_checks(false);
    if (*c->method) {
        call(c);
    } else if (g_str_equal(c->verb, "passes")) {
        pass_time(number * SECOND - COMMAND_MS);
    } else if (g_str_equal(c->verb, "taps")) {
        bool about_outage = g_str_equal(c->argument, "hold") || g_str_equal(c->argument, "release");
        (about_outage ? tap_about_outage : tap)(c);
    } else if (g_str_equal(c->verb, "texts")) {
        text(c);
    } else if (g_str_equal(c->verb, "sends")) {
        send_event(c);
    } else if (g_str_equal(c->verb, "becomes")) {
        set_provider_health(c->actor, c->argument);
        note_configuration("ProviderService");
    } else if (g_str_equal(c->verb, "has")) {
        stage_set_servers((int)number);
    } else if (g_str_equal(c->verb, "slices")) {
        stage.world->state->slicing = (struct wf_slicing){.alerts = 1, .pause_ms = number * SECOND};
    } else if (g_str_equal(c->verb, "receives")) {
        g_autofree char *json = story_expand(c->argument, stage.now, resolve);
        trigger_at_fra(json);
    } else if (g_str_equal(c->verb, "is") && g_str_equal(c->actor, "fra")) {
        if (g_str_equal(c->argument, "back"))
            reconnect_fra();
        else
            cut_off_fra(g_str_equal(c->argument, "offline"));
    } else if (g_str_equal(c->verb, "is")) {
        (g_str_equal(c->argument, "lost") ? lose_quorum : regain_quorum)();
    } else {
        g_error("\"%s\" is no verb of story.h", c->verb);
    }
}

const struct violation *first_like(const GPtrArray *violations, const char *prefix)
{
    for (guint i = 0; i < violations->len; i++)
        if (g_str_has_prefix(((struct violation *)violations->pdata[i])->kind, prefix))
            return violations->pdata[i];
    return NULL;
}

GPtrArray *play_story(const GPtrArray *story, const char *until, bool verbose)
{
    GPtrArray *violations = g_ptr_array_new_with_free_func(violation_free);
    g_autoptr(GStringChunk) strings = g_string_chunk_new(4096);
    struct wf_arena *arenas[] = {&player.config, &player.shifts, &player.alerts};

    stage_open(verbose);
    seen = (struct observations){.now = stage.now};
    player.ids = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    player.signals = g_ptr_array_new();
    player.violations = violations;
    player.until = until;
    for (size_t i = 0; i < G_N_ELEMENTS(arenas); i++)
        wf_arena_init_sure(arenas[i]);
    providers_open();
    checker_open(violations);
    stage_set_servers(1);
    read_configuration();
    read_alerts();
    for (guint i = 0; i < story->len && !is_over(); i++) {
        struct story_command c = story_parse(strings, story->pdata[i]);
        narrate("%s", (char *)story->pdata[i]);
        perform(&c);
        pass_time(COMMAND_MS);
        wf_arena_reset(&stage.scratch);
    }
    checker_close();
    outage_close();
    providers_close();
    for (size_t i = 0; i < G_N_ELEMENTS(arenas); i++)
        wf_arena_free(arenas[i]);
    g_hash_table_unref(player.ids);
    g_ptr_array_unref(player.signals);
    stage_close();
    return violations;
}
