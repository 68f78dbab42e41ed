// SPDX-License-Identifier: Apache-2.0
#include "preview_rig.h"

#include <string.h>

#include "api/core/authorize.h"
#include "api/core/context.h"
#include "base/clock.h"
#include "notify/key.h"
#include "proto/arena.h"
#include "rpc/json.h"
#include "state/core/reader.h"

struct preview_rig rig;

static const char *full_name(const char *method)
{
    return TEXT("%.*sService%s", (int)strcspn(method, "/"), method, strchr(method, '/'));
}

static const struct wf_method *method_of(const char *name)
{
    const char *path = TEXT("/watchfire.v1.%s", full_name(name));
    const struct wf_method *m;

    for (size_t i = 0; (m = wf_method_at(rig.w->methods, i)); i++)
        if (strcmp(m->path, path) == 0)
            return m;
    fail_msg("there is no method %s", name);
    return NULL;
}

static const char *object(const char *fields)
{
    return g_strdelimit(TEXT("{%s}", fields), "'", '"');
}

static void *parse(const ProtobufCMessageDescriptor *type, const char *json)
{
    ProtobufCMessage *m = NULL;
    struct wf_err err;

    if (wf_json_read(rig.w->schema, type, json, strlen(json), &rig.arena, &m, &err) != WF_OK)
        fail_msg("%s: %s", err.msg, json);
    return m;
}

void *request(const char *method, const char *fields)
{
    struct wf_exchange *ex = world_call(rig.w, full_name(method), rig.token, object(fields));

    while (!ex->finished) {
        g_usleep(1000);
        world_step(rig.w);
    }
    bool ok = ex->status == 200;
    rig.answer = TEXT("%s", fake_text(ex));
    fake_close(ex, WF_OK);
    return ok ? parse(method_of(method)->response, rig.answer) : NULL;
}

void *must(const char *method, const char *fields)
{
    void *response = request(method, fields);

    if (!response)
        fail_msg("%s %.500s: %s", method, fields, rig.answer);
    return response;
}

const char *base64(const void *data, size_t len)
{
    g_autofree char *text = g_base64_encode(data, len);

    return TEXT("%s", text);
}

const char *call(const char *method, const char *fields)
{
    struct wf_bytes packed =
        wf_arena_pack(&rig.arena, parse(method_of(method)->request, object(fields)));

    return TEXT("{'method':'%s','request':'%s'}", full_name(method),
                base64(packed.data, packed.len));
}

Wf__PreviewChangesResponse *preview(const char *fields)
{
    unsigned proposed = rig.w->proposed;
    uint64_t seq = wf_state_last_seq(rig.w->state);
    Wf__PreviewChangesResponse *r = must("Preview/PreviewChanges", fields);

    assert_int_equal(wf_state_last_seq(rig.w->state), seq);
    if (!rig.token) // any read records the first use of a token
        assert_int_equal(rig.w->proposed, proposed);
    for (size_t i = 0; i < r->n_consequences; i++)
        if (!*r->consequences[i]->description ||
            (r->consequences[i]->kind != WF__CONSEQUENCE_KIND__RULES_CHANGED &&
             strstr(r->consequences[i]->description, "affect")))
            fail_msg("consequence %zu has no description of its own: %s", i, rig.answer);
    return r;
}

Wf__PreviewChangesResponse *preview_call(const char *method, const char *fields)
{
    return preview(TEXT("'asAdmin':true,'calls':[%s]", call(method, fields)));
}

const char *timestamp(int64_t ms)
{
    return wf_rfc3339(rig.began + ms, wf_arena_alloc(&rig.arena, WF_RFC3339_SIZE));
}

const char *local_time(int64_t ms)
{
    return TEXT("%.16s", timestamp(ms));
}

const char *add_contact(const char *user, const char *channel, const char *address)
{
    const Wf__CreateContactResponse *r =
        must("Contact/CreateContact",
             TEXT("'contact':{'user':'%s','channel':'CHANNEL_%s','address':'%s'}", user, channel,
                  address));
    int code =
        (int)wf_db_int(rig.w->api->reader->db, 0, "SELECT code FROM contacts ORDER BY id DESC", "");

    must("Contact/VerifyContact", TEXT("'contactId':'%s','code':'%d'", r->contact->id, code));
    return r->contact->id;
}

const char *add_token(const char *owner, const char *role, const char *scopes)
{
    rig.token = NULL;
    const Wf__CreateTokenResponse *r =
        must("Access/CreateToken",
             TEXT("'name':'t','owner':'%s','role':'ROLE_%s','scopes':[%s]", owner, role, scopes));
    return r->secret;
}

bool use_key(const char *secret)
{
    uint8_t hash[WF_HASH_SIZE];

    wf_token_hash(secret, hash);
    const char *json =
        object(TEXT("'caller':{'name':'fra-1','kind':'ACTOR_KIND_NODE'},'intake':{'keyHash':'%s',"
                    "'items':[{'action':'INTAKE_ACTION_RESOLVE','signal':{'key':'a'}}]}",
                    base64(hash, sizeof hash)));
    return world_commit(rig.w, wf_arena_pack(&rig.arena, parse(&wf__command__descriptor, json))) ==
           WF_OK;
}

void rig_open_at(int schema)
{
    static const char *const responders[] = {"bo", "cy", "di"};
    static struct wf_pager_key key;

    rig = (struct preview_rig){.w = world_new_at(schema),
                               .began = wf_clock_unix_ms() / 60000 * 60000};
    wf_arena_init_sure(&rig.arena);
    wf_pager_key_init(&key, (uint8_t[WF_HASH_SIZE]){1});
    rig.w->api->o.pager_key = &key;
    rig.w->hub.board.schema = schema;
    must("Provider/CreateProvider",
         "'provider':{'name':'push','channel':'CHANNEL_NTFY','url':'https://push.example.org'}");
    must("Access/GrantRole", "'name':'vic','role':'ROLE_VIEWER'");
    for (size_t i = 0; i < G_N_ELEMENTS(responders); i++) {
        must("Access/GrantRole", TEXT("'name':'%s','role':'ROLE_RESPONDER'", responders[i]));
        add_contact(responders[i], "NTFY", TEXT("topic-of-%s", responders[i]));
    }
    must("Schedule/CreateSchedule",
         TEXT("'schedule':{'name':'ops','timeZone':'UTC','layers':[{'users':['bo','cy'],"
              "'unit':'TURN_UNIT_WEEK','firstHandover':'%s'}]}",
              local_time(-2 * DAY_MS)));
    must("Policy/CreatePolicy", "'policy':{'name':'ops','steps':[{'schedules':['ops']}]}");
    must("Service/CreateService", "'service':{'name':'shop','policy':'ops'}");
}

int rig_open(void **state)
{
    (void)state;
    rig_open_at(WF_SCHEMA_VERSION);
    return 0;
}

int rig_close(void **state)
{
    (void)state;
    world_free(rig.w);
    wf_arena_free(&rig.arena);
    return 0;
}
