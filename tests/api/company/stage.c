// SPDX-License-Identifier: Apache-2.0
// The cluster on which stories are played, and its clocks.
#include "base/version.h"
#include "stage.h"

#include <stdio.h>
#include <string.h>

#include "api/core/visit.h"
#include "cluster/port/settings.h"
#include "net/rpc/json.h"
#include "outside.h"
#include "proto/arena.h"
#include "state/core/queries/read_time.h"
#include "story.h"

struct stage stage;
int stage_schema = WF_SCHEMA_VERSION;
struct observations seen;
const char *const server_names[3] = {"fra-1", "iad-1", "syd-1"};

// --- in place of the clocks, and of the client's certificate ---

// NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp): the linker's names
wf_unix_ms __wrap_wf_clock_unix_ms(void);
wf_mono_ns __wrap_wf_clock_mono_ns(void);
uint64_t __wrap_uv_now(const uv_loop_t *loop);
const struct wf_identity *__wrap_wf_exchange_peer(const struct wf_exchange *ex);

wf_unix_ms __wrap_wf_clock_unix_ms(void)
{
    return stage.now;
}

uint64_t __wrap_uv_now(const uv_loop_t *loop)
{
    (void)loop;
    return (uint64_t)(stage.now - STORY_BEGINS_MS + HOUR);
}

wf_mono_ns __wrap_wf_clock_mono_ns(void)
{
    return __wrap_uv_now(NULL) * 1000000;
}

const struct wf_identity *__wrap_wf_exchange_peer(const struct wf_exchange *ex)
{
    static struct wf_identity peer = {.kind = WF_ID_USER, .cluster = "test"};

    (void)ex;
    g_strlcpy(peer.name, stage.caller, sizeof peer.name);
    return &peer;
}
// NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp)

// --- life ---

void narrate(const char *format, ...)
{
    char time[WF_RFC3339_SIZE];
    va_list args;

    if (!stage.verbose)
        return;
    va_start(args, format);
    g_autofree char *text = g_strdup_vprintf(format, args);
    va_end(args);
    printf("%.8s %s\n", wf_rfc3339(stage.now, time) + sizeof "2027-03-01", text);
}

void stage_open(bool verbose)
{
    static struct wf_pager_key key;

    stage = (struct stage){.now = STORY_BEGINS_MS, .caller = "ricardo", .verbose = verbose};
    wf_arena_init_sure(&stage.lasting);
    wf_arena_init_sure(&stage.scratch);
    stage.world = world_new_at(stage_schema);
    wf_pager_key_init(&key, (const uint8_t *)OUTSIDE_KEY);
    stage.world->api->o.pager_key = &key;
    uv_timer_stop(&stage.world->api->second);
    wf_settings_publish(&(struct wf_settings){.public_url = OUTSIDE_URL});
}

void stage_close(void)
{
    world_free(stage.world);
    wf_arena_free(&stage.lasting);
    wf_arena_free(&stage.scratch);
}

void stage_set_servers(int n)
{
    const char *members = "";

    stage.servers = CLAMP(n, 1, (int)G_N_ELEMENTS(server_names));
    for (int i = 0; i < stage.servers; i++)
        members =
            SCRATCH("%s%s{'name':'%s','region':'%.3s','address':'%s.test:7411','role':"
                    "'MEMBER_ROLE_VOTER'}",
                    members, i > 0 ? "," : "", server_names[i], server_names[i], server_names[i]);
    commit_command(node_command(server_names[0], "members",
                                SCRATCH("{'incarnation':1,'configuration':%u,'members':[%s]}",
                                        ++stage.members_reported, members)));
    g_strlcpy(stage.world->view->leader, server_names[0], sizeof stage.world->view->leader);
}

// --- requests ---

void *message_from(const ProtobufCMessageDescriptor *type, const char *json)
{
    const char *text = g_strdelimit(SCRATCH("%s", json), strchr(json, '"') ? "" : "'", '"');
    ProtobufCMessage *message = NULL;
    struct wf_err err;

    if (wf_json_read(stage.world->schema, type, text, strlen(text), &stage.scratch, &message,
                     &err) != WF_OK)
        g_error("%s in %s", err.msg, text);
    return message;
}

struct wf_bytes node_command(const char *node, const char *name, const char *json)
{
    return wf_arena_pack(&stage.scratch,
                         message_from(&wf__command__descriptor,
                                      SCRATCH("{'requestIdAssigned':true,'sender':'%s','caller':{"
                                              "'name':'%s','kind':'ACTOR_KIND_NODE'},'%s':%s}",
                                              node, node, name, json)));
}

void commit_command(struct wf_bytes command)
{
    world_commit(stage.world, command);
}

void *read_from(struct wf_state_reader *reader, struct wf_arena *into,
                const ProtobufCMessage *request)
{
    ProtobufCMessage *response;
    struct wf_err err;

    wf_reader_set_time(reader, stage.now);
    return wf_state_query(reader, request, &response, &err) == WF_OK
               ? wf_arena_clone(into, response)
               : NULL;
}

void *read_state(struct wf_arena *into, const ProtobufCMessage *request)
{
    return read_from(current_reader(), into, request);
}

static const ProtobufCMessageDescriptor *type_of(const char *method, const char *suffix)
{
    const char *name = strchr(method, '/');
    const struct wf_type *type =
        name ? wf_schema_find(stage.world->schema, SCRATCH("watchfire.v1.%s%s", name + 1, suffix))
             : NULL;

    if (!type)
        g_error("there is no method %s", method);
    return type->c;
}

const ProtobufCMessageDescriptor *request_type(const char *method)
{
    return type_of(method, "Request");
}

// Some requests run on another thread. A request that stays open, as without a quorum, has failed.
const char *finish_request(struct wf_exchange *ex)
{
    wf_visits_tick(stage.world->api); // its rate limits count real seconds
    for (int turns = 0; !ex->finished && turns < 8; turns++) {
        world_turn(stage.world);
        (stage.serve ? stage.serve : serve_spool)();
        for (int kind = 0; kind < WF_POOL_KINDS; kind++)
            while (wf_pool_is_running(stage.world->api->pools[kind]))
                uv_run(stage.world->loop, UV_RUN_ONCE);
    }
    const char *text = SCRATCH("%s", fake_text(ex));
    bool accepted = ex->finished && ex->status / 100 == 2;
    if (!accepted)
        narrate("    refused: %.200s", text);
    fake_close(ex, WF_OK);
    return accepted ? text : NULL;
}

void *call_api(const char *user, const char *method, const char *json)
{
    stage.caller = user;
    const char *text = finish_request(world_send(stage.world, method, NULL, json));

    return text ? message_from(type_of(method, "Response"), text) : NULL;
}

const char *request_page(const char *http_method, const char *path, const char *body)
{
    return finish_request(outside_send(stage.world, fake_new(http_method, path, 11), body));
}
