// SPDX-License-Identifier: Apache-2.0
// A cluster for tests of dry runs. Requests are JSON with ' for ", and "Team/CreateTeam" names a method.
//
// The responders bo, cy and di each have an ntfy contact method, for the provider "push". bo is on call
// in the weekly schedule "ops" for five more days, then cy. The service "shop" has the policy "ops",
// whose one step pages that schedule. vic is a viewer.
#ifndef WF_TESTS_API_PREVIEW_RIG_H
#define WF_TESTS_API_PREVIEW_RIG_H

#include <glib.h>
#include <string.h>

#include "api/core/authorize.h"
#include "api/core/context.h"
#include "base/clock.h"
#include "check.h"
#include "delivery/notify/key.h"
#include "proto/arena.h"
#include "proto/names.h"
#include "net/rpc/json.h"
#include "state/core/queries/reader.h"
#include "watchfire/v1/preview.pb-c.h"
#include "world_call.h"

#define HOUR_MS (3600 * 1000LL)
#define DAY_MS  (24 * HOUR_MS)

struct preview_rig {
    struct world *w;
    struct wf_arena arena; // has all results, until the rig closes
    wf_unix_ms began;      // a full minute
    const char *token;     // of the requests; NULL: the admin ricardo's certificate
    int first_uses;        // of tokens: the only commands that may be proposed during a dry run
    const char *answer;    // to the last request
};
static struct preview_rig rig;

#define TEXT(...) wf_arena_printf(&rig.arena, __VA_ARGS__)

static inline const char *full_name(const char *method)
{
    return TEXT("%.*sService%s", (int)strcspn(method, "/"), method, strchr(method, '/'));
}

static inline const struct wf_method *method_of(const char *name)
{
    const char *path = TEXT("/watchfire.v1.%s", full_name(name));
    const struct wf_method *m;

    for (size_t i = 0; (m = wf_method_at(rig.w->methods, i)); i++)
        if (strcmp(m->path, path) == 0)
            return m;
    fail_msg("there is no method %s", name);
    return NULL;
}

static inline const char *object(const char *fields)
{
    return g_strdelimit(TEXT("{%s}", fields), "'", '"');
}

static inline void *parse(const ProtobufCMessageDescriptor *type, const char *json)
{
    ProtobufCMessage *m = NULL;
    struct wf_err err;

    if (wf_json_read(rig.w->schema, type, json, strlen(json), &rig.arena, &m, &err) != WF_OK)
        fail_msg("%s: %s", err.msg, json);
    return m;
}

static inline bool succeeds(const char *method, const char *fields)
{
    struct wf_exchange *ex = world_call(rig.w, full_name(method), rig.token, object(fields));

    while (!ex->finished) {
        g_usleep(1000);
        world_step(rig.w);
    }
    bool ok = ex->status == 200;
    rig.answer = TEXT("%s", fake_text(ex));
    fake_close(ex, WF_OK);
    return ok;
}

// Returns the response, or NULL after an error.
static inline void *request(const char *method, const char *fields)
{
    return succeeds(method, fields) ? parse(method_of(method)->response, rig.answer) : NULL;
}

static inline void *must(const char *method, const char *fields)
{
    void *response = request(method, fields);

    if (!response)
        fail_msg("%s %.500s: %s", method, fields, rig.answer);
    return response;
}

static inline const char *base64(const void *data, size_t len)
{
    g_autofree char *text = g_base64_encode(data, len);

    return TEXT("%s", text);
}

// Returns a PreviewedCall as JSON.
static inline const char *call(const char *method, const char *fields)
{
    struct wf_bytes packed =
        wf_arena_pack(&rig.arena, parse(method_of(method)->request, object(fields)));

    return TEXT("{'method':'%s','request':'%s'}", full_name(method),
                base64(packed.data, packed.len));
}

static inline Wf__PreviewChangesResponse *preview(const char *fields)
{
    unsigned proposed = rig.w->proposed;
    uint64_t seq = wf_state_last_seq(rig.w->state);
    Wf__PreviewChangesResponse *r = must("Preview/PreviewChanges", fields);

    assert_int_equal(wf_state_last_seq(rig.w->state), seq);
    rig.first_uses -= (int)(rig.w->proposed - proposed);
    assert_true(rig.first_uses >= 0);
    for (size_t i = 0; i < r->n_consequences; i++)
        if (!*r->consequences[i]->description ||
            (r->consequences[i]->kind != WF__CONSEQUENCE_KIND__RULES_CHANGED &&
             (strstr(r->consequences[i]->description, "affect") ||
              strstr(r->consequences[i]->description, "changes settings"))))
            fail_msg("consequence %zu has no description of its own: %s", i, rig.answer);
    return r;
}

// Entries read "GAP ops", with "!" for a warning and "*" for unpageable, or "REASON field".
static inline const char *summary(const Wf__PreviewChangesResponse *r)
{
    const char *all = "";

    for (size_t i = 0; i < r->n_consequences; i++) {
        const Wf__Consequence *c = r->consequences[i];
        all = TEXT("%s%s%s %s%s%s", all, i ? ", " : "",
                   c->refusal ? c->refusal->reason
                              : wf_enum_name(&wf__consequence_kind__descriptor, (int)c->kind),
                   c->refusal     ? c->refusal->field
                   : *c->resource ? c->resource
                                  : c->resource_kind,
                   c->severity == WF__CONSEQUENCE_SEVERITY__WARNING ? "!" : "",
                   c->unpageable ? "*" : "");
    }
    return all;
}
#define expect(response, entries) assert_string_equal(summary(response), entries)

static inline const char *with_names(const char *text, const char **names, size_t n)
{
    for (size_t i = 0; i < n; i++)
        text = TEXT("%s %s", text, names[i]);
    return TEXT("%s;", text);
}

// What a response says, apart from times, which depend on when it was asked.
static inline const char *findings(const Wf__PreviewChangesResponse *r)
{
    const char *all = summary(r);

    for (size_t i = 0; i < r->n_consequences; i++) {
        const Wf__Consequence *c = r->consequences[i];
        all = TEXT("%s\n%s %d %d %s:", all, c->resource_kind, c->cause, c->added, c->label);
        all = with_names(with_names(all, c->before, c->n_before), c->after, c->n_after);
        all = with_names(with_names(all, c->fields, c->n_fields), c->services, c->n_services);
    }
    return r->affected ? with_names(with_names(all, r->affected->users, r->affected->n_users),
                                    r->affected->resources, r->affected->n_resources)
                       : all;
}

static inline bool is_refused(const Wf__PreviewChangesResponse *r)
{
    return r->n_consequences > 0 && r->consequences[0]->refusal;
}

// Tries a change set and calls as an admin; either may be "". Checks that a survey of everything finds the same. A disabled
// provider causes such a survey, and has no consequence (query/preview/scope.c).
static inline Wf__PreviewChangesResponse *preview_as_admin(const char *changes, const char *calls)
{
    Wf__PreviewChangesResponse *r =
        preview(TEXT("'asAdmin':true,'changes':[%s],'calls':[%s]", changes, calls));
    const char *answer = rig.answer;

    if (is_refused(r))
        return r;
    const Wf__PreviewChangesResponse *whole = preview(TEXT(
        "'asAdmin':true,'changes':[%s],'calls':[%s%s%s]", changes, calls, *calls ? "," : "",
        call("Provider/CreateProvider", "'provider':{'name':'unused','channel':'CHANNEL_NTFY',"
                                        "'url':'https://unused.example.org','disabled':true}")));
    if (!is_refused(whole))
        assert_string_equal(findings(r), findings(whole));
    else // a scoped token or an old schema
        assert_true(rig.token || rig.w->hub.board.schema < WF_SCHEMA_VERSION);
    rig.answer = answer;
    return r;
}

static inline Wf__PreviewChangesResponse *preview_call(const char *method, const char *fields)
{
    return preview_as_admin("", call(method, fields));
}

static inline Wf__PreviewChangesResponse *preview_both(const char *first, const char *second)
{
    return preview_as_admin("", TEXT("%s,%s", first, second));
}

// So long after rig.began.
static inline const char *timestamp(int64_t ms)
{
    return wf_rfc3339(rig.began + ms, wf_arena_alloc(&rig.arena, WF_RFC3339_SIZE));
}

static inline const char *local_time(int64_t ms)
{
    return TEXT("%.16s", timestamp(ms));
}

// Adds a verified contact method, and returns its ID.
static inline const char *add_contact(const char *user, const char *channel, const char *address)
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

static inline const char *add_token(const char *owner, const char *role, const char *scopes)
{
    rig.token = NULL;
    const Wf__CreateTokenResponse *r =
        must("Access/CreateToken",
             TEXT("'name':'t','owner':'%s','role':'ROLE_%s','scopes':[%s]", owner, role, scopes));
    rig.first_uses++;
    return r->secret;
}

// Sends an event that opens no alert. False if the integration key is refused.
static inline bool use_key(const char *secret)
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

static inline void rig_open_at(int schema)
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

static inline int rig_open(void **state)
{
    (void)state;
    rig_open_at(WF_SCHEMA_VERSION);
    return 0;
}

static inline int rig_close(void **state)
{
    (void)state;
    world_free(rig.w);
    wf_arena_free(&rig.arena);
    return 0;
}

#endif
