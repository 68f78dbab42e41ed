// SPDX-License-Identifier: Apache-2.0
// Plays the stories of shifts.h on the stage.
#include <inttypes.h>
#include <string.h>

#include "../facts.h"
#include "../player.h"
#include "../stage.h"
#include "../story.h"
#include "outside.h"
#include "shifts.h"
#include "state/core/queries/reader.h"
#include "watchfire/v1/account.pb-c.h"
#include "watchfire/v1/availability.pb-c.h"
#include "watchfire/v1/scim.pb-c.h"

#define IS g_str_equal

static struct {
    const char *scim_token;
    GHashTable *scim_ids; // by user
} player;

// --- placeholders ---

static const char *time_text(int64_t at)
{
    return wf_rfc3339(at, wf_arena_alloc(&stage.scratch, WF_RFC3339_SIZE));
}

static const char *schedule_name(const char *display_name)
{
    return seen_schedule(display_name) ? seen_schedule(display_name)->name : display_name;
}

static const char *about_shifts(const char *name, size_t k)
{
    const Wf__GetShiftsResponse *r =
        READ(&stage.scratch, get_shifts, "{'schedule':'%s','startsAt':'%s','endsAt':'%s'}",
             schedule_name("r0"), time_text(stage.now), time_text(stage.now + 1000 * HOUR));
    const Wf__Shift *s = r && k < r->n_shifts ? r->shifts[k] : NULL;

    if (IS(name, "from") || IS(name, "to"))
        return time_text(s ? time_of(IS(name, "from") ? s->starts_at : s->ends_at) : stage.now);
    if (IS(name, "user"))
        return s && s->n_users > 0 ? s->users[0] : "bo";
    if (r && r->n_overrides > 0 && IS(name, "override"))
        return r->overrides[k % r->n_overrides]->id;
    for (size_t i = r ? r->n_overrides : 0; i-- > 0;)
        if (r->overrides[i]->offered)
            return IS(name, "offer")        ? r->overrides[i]->id
                   : *r->overrides[i]->user ? r->overrides[i]->user
                                            : "fay";
    return "bo";
}

static const char *absent_user(bool removed)
{
    const Wf__ListUsersResponse *all = READ(&stage.scratch, list_users, "{}");

    for (int i = 1; i < SHIFT_USERS; i++) {
        const Wf__User *found = NULL;
        EACH (u, all, users)
            found = IS(u->name, shift_users[i]) ? u : found;
        if (removed ? !found : found && found->deactivation)
            return shift_users[i];
    }
    return "di";
}

static const char *resolve(const char *full)
{
    size_t length = strcspn(full, "0123456789");
    const char *name = SCRATCH("%.*s", (int)length, full);

    if (IS(name, "code") || IS(name, "contact"))
        return SCRATCH("%s%" PRId64, IS(name, "code") ? "" : "con-",
                       wf_db_int(current_reader()->db, 0,
                                 IS(name, "code") ? "SELECT code FROM contacts ORDER BY id DESC"
                                                  : "SELECT max(id) FROM contacts",
                                 ""));
    if (IS(name, "r"))
        return schedule_name(SCRATCH("%s", full));
    if (IS(name, "gone") || IS(name, "removed"))
        return absent_user(IS(name, "removed"));
    if (!IS(name, "off"))
        return about_shifts(name, full[length] ? (size_t)(full[length] - '0') : 0);
    const Wf__ListTimeOffResponse *r =
        READ(&stage.scratch, list_time_off, "{'startsAt':'%s'}", time_text(stage.now));
    return r && r->n_time_off > 0 ? r->time_off[0]->id : "none";
}

// --- time ---

static void settle(void)
{
    for (bool busy = true; busy;) {
        busy = wf_state_next_due(stage.world->state) <= stage.now;
        if (busy)
            world_pass(stage.world, 0);
        busy |= work_outbox(stage.world->api->reader, server_names[0], commit_command);
    }
}

static void pass_time(int64_t ms)
{
    for (int64_t end = stage.now + ms; stage.now < end;) {
        struct wf_arena_mark mark = wf_arena_here(&stage.scratch);
        seen.now = stage.now = MIN(end, MAX(stage.now + 1, wf_state_next_due(stage.world->state)));
        settle();
        check_told(NULL, NULL);
        wf_arena_back(&stage.scratch, mark);
    }
}

// --- commands ---

// Returns the response, or NULL after an error status.
static const char *send_scim(const char *method, const char *id, const char *json)
{
    struct wf_exchange *ex =
        fake_new(method, SCRATCH("/scim/v2/Users%s%s", *id ? "/" : "", id), 11);

    fake_header(ex, "authorization", SCRATCH("Bearer %s", player.scim_token));
    fake_header(ex, "content-type", "application/scim+json");
    return finish_request(
        outside_send(stage.world, ex, g_strdelimit(SCRATCH("%s", json), "'", '"')));
}

// The identity provider learns of a user when it first acts on them, and finds them by their login address.
static bool act_as_okta(const char *verb, const char *user)
{
    const char *body = SCRATCH("{'schemas':['urn:ietf:params:scim:schemas:core:2.0:User'],"
                               "'userName':'%s@mail.test','active':",
                               user);

    if (!player.scim_token) {
        const Wf__CreateScimTokenResponse *r =
            call_api("ricardo", "ScimService/CreateScimToken", "{}");
        player.scim_token = wf_arena_text(&stage.lasting, r->secret);
    }
    if (!g_hash_table_contains(player.scim_ids, user)) {
        const char *login = SCRATCH("{\"user\":\"%s\",\"email\":\"%s@mail.test\"}", user, user);
        const char *created = call_api("ricardo", "AccountService/SetLoginEmail", login)
                                  ? send_scim("POST", "", SCRATCH("%strue}", body))
                                  : NULL;
        if (!created)
            return false;
        const char *id = strstr(created, "\"id\":\"") + strlen("\"id\":\"");
        g_hash_table_insert(player.scim_ids, g_strdup(user), g_strndup(id, strcspn(id, "\"")));
    }
    const char *id = SCRATCH("%s", (char *)g_hash_table_lookup(player.scim_ids, user));
    if (!IS(verb, "deletes"))
        return send_scim("PUT", id,
                         SCRATCH("%s%s}", body, IS(verb, "activates") ? "true" : "false"));
    g_hash_table_remove(player.scim_ids, user);
    return send_scim("DELETE", id, "");
}

// Returns the response to the dry run, if there is one.
static const ProtobufCMessage *call(const char *actor, const struct story_command *c)
{
    g_autofree char *json = story_expand(c->argument, stage.now, resolve);
    bool tries =
        protobuf_c_message_descriptor_get_field_by_name(request_type(c->method), "dry_run");

    narrate("    as %s: %s", actor, json);
    const ProtobufCMessage *said =
        tries ? call_api(actor, c->method, SCRATCH("{\"dryRun\":true,%s", json + 1)) : NULL;
    bool accepted = call_api(actor, c->method, json) != NULL;
    note_played_method(c->method, accepted);
    REQUIRE(!tries || accepted == (said != NULL), "S/verdict-differs",
            "only the %s of %s is refused", accepted ? "dry run" : "call", c->method);
    return said;
}

static void perform(const struct story_command *c)
{
    const char *actor = *c->actor == '$' ? SCRATCH("%s", resolve(c->actor + 1)) : c->actor;
    const ProtobufCMessage *said = NULL;

    if (IS(c->verb, "passes"))
        pass_time(g_ascii_strtoll(c->argument, NULL, 10) * SECOND);
    else if (*c->method)
        said = call(actor, c);
    else if (IS(c->verb, "becomes"))
        set_provider_health(actor, c->argument);
    else if (IS(actor, "okta"))
        note_played_method(
            SCRATCH("okta %s", c->verb),
            act_as_okta(c->verb, *c->argument == '$' ? resolve(c->argument + 1) : c->argument));
    else
        g_error("\"%s\" is no verb of shifts.h", c->verb);
    settle();
    check_told(actor, said);
}

GPtrArray *play_shifts_story(const GPtrArray *story, const char *until, bool verbose)
{
    enum { COMMAND_MS = 50 };
    GPtrArray *violations = g_ptr_array_new_with_free_func(violation_free);
    g_autoptr(GStringChunk) strings = g_string_chunk_new(4096);

    stage_open(verbose);
    seen = (struct observations){.now = stage.now};
    player.scim_token = NULL;
    player.scim_ids = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    providers_open();
    told_open(violations);
    stage_set_servers(1);
    for (guint i = 0; i < story->len && !(until && first_like(violations, until)); i++) {
        struct story_command c = story_parse(strings, story->pdata[i]);
        narrate("%s", (char *)story->pdata[i]);
        perform(&c);
        pass_time(COMMAND_MS);
        wf_arena_reset(&stage.scratch);
    }
    told_close();
    providers_close();
    g_hash_table_unref(player.scim_ids);
    stage_close();
    return violations;
}
