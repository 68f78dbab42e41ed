// SPDX-License-Identifier: Apache-2.0
// Plays the stories of requests.h on the stage, and shows the checker the requests and the text of each message.
#include <inttypes.h>
#include <string.h>

#include "../player.h"
#include "../stage.h"
#include "../story.h"
#include "proto/fields.h"
#include "requests.h"
#include "state/core/queries/reader.h"
#include "state/paging.h"
#include "query/wording/delivery_wording.h"

static struct {
    GHashTable *ids;   // by label
    GHashTable *texts; // by the key of a message
    guint attempts_shown;
    int first_open; // the number of the oldest alert that may still change
} player;

// --- observing ---

static void keep_text(uint64_t page)
{
    struct wf_state_reader *reader = stage.world->api->reader;
    const Wf__Delivery *d;
    struct wf_err err;

    if (wf_state_delivery(reader, page, &d, &err) != WF_OK)
        g_error("%s", err.msg);
    d = wf_state_word_delivery(reader, d, (struct wf_time_zone){0}, stage.now);
    if (d->alert)
        return;
    // People are not shown a request's number, but the checker must tell requests apart.
    const Wf__MessageFacts *facts = d->page->facts;
    bool answers = facts && facts->request == WF__ALERT_KIND__RESPONDER_REQUEST;
    g_hash_table_insert(
        player.texts, g_strdup(d->page->key),
        g_strconcat(d->page->text, answers ? " request " : "", answers ? facts->id : "", NULL));
}

static void list_page(void *pages, uint64_t page, uint32_t attempt, bool awaits_receipt)
{
    if (attempt == 1 && !awaits_receipt)
        g_array_append_val(pages, page);
}

// A message's text can be read only until it has left.
static void keep_texts(const char *server)
{
    g_autoptr(GArray) pages = g_array_new(FALSE, FALSE, sizeof(uint64_t));
    struct wf_state_reader *reader = stage.world->api->reader;
    struct wf_err err;

    if (wf_state_outbox(reader, server, list_page, pages, &err) != WF_OK)
        g_error("%s", err.msg);
    for (guint i = 0; i < pages->len; i++)
        keep_text(g_array_index(pages, uint64_t, i));
}

static void end_outage(void)
{
    stage.world->failing = NULL;
    world_pass(stage.world, 0);
    for (int i = 0; i < stage.servers; i++)
        keep_texts(server_names[i]);
    regain_quorum();
}

static void show_messages(void)
{
    for (; player.attempts_shown < seen.attempts->len; player.attempts_shown++) {
        const struct attempt *a = seen.attempts->pdata[player.attempts_shown];
        const char *text = g_hash_table_lookup(player.texts, a->message);
        ringing_note_message(a);
        if (!text)
            continue;
        narrate("    to %s: %s", a->user, text);
        answers_note_message(a, text);
        stand_down_note_message(a, text);
    }
}

static void show_requests(void)
{
    char now[WF_RFC3339_SIZE];
    const Wf__GetAlertResponse *alert;
    bool all_closed = true;

    for (int n = player.first_open;
         (alert = READ(&stage.scratch, get_alert, "{'alertId':'ALT-%d'}", n)); n++) {
        answers_see_alert(alert->alert);
        stand_down_see_alert(alert->alert);
        ringing_see_alert(alert->alert);
        joining_see_alert(alert->alert);
        all_closed = all_closed && alert->alert->resolved_at;
        player.first_open += all_closed;
    }
    const Wf__ListIncidentsResponse *incidents = READ(&stage.scratch, list_incidents, "{}");
    EACH (incident, incidents, incidents) {
        answers_see_incident(incident);
        ringing_see_incident(incident);
    }
    stand_down_see_incidents(incidents);
    const Wf__ListCoverRequestsResponse *covers =
        READ(&stage.scratch, list_cover_requests, "{'schedule':'ops','user':'ricardo','at':'%s'}",
             wf_rfc3339(stage.now, now));
    if (!covers || covers->n_requests == 0)
        return;
    const Wf__GetOnCallResponse *shift =
        READ(&stage.scratch, get_on_call, "{'schedule':'ops','at':'%s'}", now);
    EACH (request, covers, requests)
        answers_see_cover_request(request, shift->on_call[0]);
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
        for (int i = 0; i < stage.servers; i++) {
            keep_texts(server_names[i]);
            busy |= work_outbox(stage.world->api->reader, server_names[i], commit_command);
        }
    }
    show_messages();
}

// The checker looks at least once an hour, so that it also notices what the product has no timer for.
static void pass_time(int64_t ms)
{
    for (int64_t end = stage.now + ms, looked = 0;;) {
        struct wf_arena_mark mark = wf_arena_here(&stage.scratch);
        settle();
        int64_t next = MIN(MIN(end, stage.now + HOUR), next_receipt());
        if (spool_is_running())
            next = MIN(next, stage.now + SECOND);
        if (has_quorum())
            next = MIN(next, MAX(stage.now + 1, wf_state_next_due(stage.world->state)));
        if (has_quorum() && (next >= end || next - looked > 30 * SECOND)) {
            show_requests();
            looked = stage.now;
        }
        answers_check_until(next, has_quorum());
        wf_arena_back(&stage.scratch, mark);
        if (stage.now == end)
            return;
        seen.now = stage.now = next;
    }
}

// --- commands ---

static const char *resolve(const char *name)
{
    const char *id = g_hash_table_lookup(player.ids, name);

    if (g_str_equal(name, "code"))
        return SCRATCH("%" PRId64, wf_db_int(current_reader()->db, 0,
                                             "SELECT code FROM contacts ORDER BY id DESC", ""));
    return id ? id : "none";
}

// Time off, which is the last part of its response, stands for its requests.
static void keep_id(const char *label, const ProtobufCMessage *response)
{
    for (struct wf_field_iter it = wf_fields_of(response); *label && wf_field_next(&it);)
        if (it.nested && *wf_field_text(it.nested, "id"))
            g_hash_table_insert(player.ids, g_strdup(label),
                                g_strdup(wf_field_text(it.nested, "id")));
}

// Returns NULL without a quorum, and before the schedule exists.
static const Wf__OnCall *on_call_now(void)
{
    char now[WF_RFC3339_SIZE];
    const Wf__GetOnCallResponse *shift =
        has_quorum() ? READ(&stage.scratch, get_on_call, "{'schedule':'ops','at':'%s'}",
                            wf_rfc3339(stage.now, now))
                     : NULL;

    return shift ? shift->on_call[0] : NULL;
}

static void call(const struct story_command *c)
{
    g_autofree char *json = story_expand(c->argument, stage.now, resolve);
    const ProtobufCMessage *response = call_api(c->actor, c->method, json);
    void *method = (void *)g_intern_string(c->method);

    if (response || !g_hash_table_contains(played_methods(), method))
        g_hash_table_insert(played_methods(), method, response ? method : NULL);
    if (!response)
        return;
    keep_id(c->label, response);
    if (response->descriptor == &wf__verify_contact_response__descriptor) {
        Wf__Channel channel = ((const Wf__VerifyContactResponse *)response)->contact->channel;
        answers_note_contact(c->actor, channel);
        ringing_note_contact(c->actor, channel);
    }
    const ProtobufCMessage *request = message_from(request_type(c->method), json);
    answers_note_call(c->actor, c->method, request, response);
    stand_down_note_call(c->actor, request);
    ringing_note_call(c->actor, request, on_call_now());
    if (has_quorum())
        joining_note_call(c->actor, request);
}

static void perform(const struct story_command *c)
{
    if (*c->method)
        call(c);
    else if (g_str_equal(c->verb, "passes"))
        pass_time(g_ascii_strtoll(c->argument, NULL, 10) * SECOND);
    else if (g_str_equal(c->verb, "becomes"))
        set_provider_health(c->actor, c->argument);
    else if (g_str_equal(c->verb, "is"))
        (g_str_equal(c->argument, "lost") ? lose_quorum : end_outage)();
    else
        g_error("\"%s\" is no verb of requests.h", c->verb);
}

GPtrArray *play_requests_story(const GPtrArray *story, const char *until, bool verbose)
{
    enum { COMMAND_MS = 50 };
    GPtrArray *violations = g_ptr_array_new_with_free_func(violation_free);
    g_autoptr(GStringChunk) strings = g_string_chunk_new(4096);

    stage_open(verbose);
    seen = (struct observations){.now = stage.now};
    player.ids = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    player.texts = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    player.attempts_shown = 0;
    player.first_open = 1;
    providers_open();
    answers_open(violations);
    stand_down_open();
    ringing_open();
    joining_open();
    stage_set_servers(G_N_ELEMENTS(server_names));
    for (guint i = 0; i < story->len && !(until && first_like(violations, until)); i++) {
        struct story_command c = story_parse(strings, story->pdata[i]);
        narrate("%s", (char *)story->pdata[i]);
        perform(&c);
        pass_time(COMMAND_MS);
        wf_arena_reset(&stage.scratch);
    }
    joining_close();
    ringing_close();
    stand_down_close();
    answers_close();
    outage_close();
    providers_close();
    g_hash_table_unref(player.ids);
    g_hash_table_unref(player.texts);
    stage_close();
    return violations;
}
