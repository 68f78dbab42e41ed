// SPDX-License-Identifier: Apache-2.0
#include "world.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "late_refusal.h"
#include "mark_formats.h"
#include "prepared_state.h"
#include "state/core/machine.h"

static const struct {
    const char *name, *display;
    int kind, role;
} people[] = {
    {"ada", "Ada", WF__ACTOR_KIND__USER, WF__ROLE__ADMIN},
    {"ricardo", "Ricardo", WF__ACTOR_KIND__USER, WF__ROLE__COMMANDER},
    {"chris", "Chris Stolt", WF__ACTOR_KIND__USER, WF__ROLE__COMMANDER},
    {"sam", "", WF__ACTOR_KIND__USER, WF__ROLE__RESPONDER},
    {"tia", "", WF__ACTOR_KIND__USER, WF__ROLE__RESPONDER},
    {"vic", "", WF__ACTOR_KIND__USER, WF__ROLE__VIEWER},
    {"bot", "", WF__ACTOR_KIND__SERVICE, WF__ROLE__RESPONDER},
    {"auto", "", WF__ACTOR_KIND__SERVICE, WF__ROLE__COMMANDER},
};
enum { PEOPLE = sizeof people / sizeof people[0] };

int world_schema = WF_SCHEMA_VERSION;

static void genesis(struct world *w)
{
    Wf__GenesisCommand g = WF__GENESIS_COMMAND__INIT;
    Wf__User users[PEOPLE], *list[PEOPLE];
    uint8_t id[16] = {1, 2, 3};

    for (int i = 0; i < PEOPLE; i++) {
        wf__user__init(&users[i]);
        users[i].name = people[i].name;
        users[i].display_name = people[i].display;
        users[i].kind = (Wf__ActorKind)people[i].kind;
        users[i].role = (Wf__Role)people[i].role;
        list[i] = &users[i];
    }
    g.cluster_id.data = id;
    g.cluster_id.len = sizeof id;
    g.cluster_name = "test";
    g.schema = (uint32_t)world_schema;
    g.users = list;
    g.n_users = PEOPLE;
    assert_int_equal(world_node(w, &g.base), WF_OK);
}

static void open_it(struct world *w)
{
    struct wf_err err;

    if (wf_state_open(&w->s, w->dir[0] != '\0' ? w->dir : NULL, &err) != WF_OK)
        fail_msg("%s", err.msg);
    if (wf_state_reader_open(&w->r, w->s, &err) != WF_OK)
        fail_msg("%s", err.msg);
}

static void open_new(struct world *w)
{
    static struct prepared_states prepared;
    bool is_copy = prepared_state_open(&prepared, world_schema, *w->dir ? w->dir : NULL, &w->s);

    assert_int_equal(wf_state_reader_open(&w->r, w->s, NULL), WF_OK);
    if (is_copy)
        return;
    genesis(w);
    prepared_state_keep(&prepared, world_schema, w->s);
}

void world_open(struct world *w)
{
    memset(w, 0, sizeof *w);
    w->now = 1341026280000; // 2012-06-30T03:18:00Z
    open_new(w);
}

void world_open_dir(struct world *w)
{
    memset(w, 0, sizeof *w);
    strcpy(w->dir, "/tmp/watchfire-state-XXXXXX");
    assert_non_null(mkdtemp(w->dir));
    w->now = 1341026280000;
    open_new(w);
}

static void close_it(struct world *w)
{
    wf_state_reader_close(w->r);
    wf_state_close(w->s);
}

void world_reopen(struct world *w)
{
    int64_t gasp_ms = w->s->gasp_ms;

    assert_true(w->dir[0] != '\0');
    close_it(w);
    open_it(w);
    w->s->gasp_ms = gasp_ms;
}

static void drop_result(struct world *w)
{
    if (w->result)
        wf__result__free_unpacked(w->result, NULL);
    w->result = NULL;
}

void world_close(struct world *w)
{
    char command[96];

    drop_result(w);
    assert_true(!w->s || marks_are_declared(&w->s->db));
    close_it(w);
    if (w->dir[0] == '\0')
        return;
    snprintf(command, sizeof command, "rm -rf '%s'", w->dir);
    assert_int_equal(system(command), 0);
}

void world_pass(struct world *w, int64_t s)
{
    w->now += s * 1000;
}

// --- calls --------------------------------------------------------------------------------------

int world_batch(struct world *w, const struct wf_bytes *commands, unsigned n,
                struct wf_bytes *results)
{
    uint64_t *via = malloc((n + 1) * sizeof *via);

    assert_non_null(via);
    for (unsigned i = 0; i < n; i++)
        via[i] = WORLD_VIA;
    int rc = wf_state_apply(w->s,
                            &(struct wf_state_batch){.index = wf_state_applied(w->s) + 1,
                                                     .term = 1,
                                                     .time = w->now,
                                                     .commands = commands,
                                                     .via = via,
                                                     .n = n},
                            results, &w->err);
    free(via);
    return rc;
}

int world_apply(struct world *w, const void *command, size_t len)
{
    struct wf_bytes c = {command, len}, r;

    check_late_refusal(w->s, c, w->now);
    if (world_batch(w, &c, 1, &r) != WF_OK)
        fail_msg("%s", w->err.msg);
    drop_result(w);
    w->result = wf__result__unpack(NULL, r.len, r.data);
    assert_non_null(w->result);
    return (int)w->result->code;
}

// The member of Command.request that has the type of the request.
static void set_request(Wf__Command *c, ProtobufCMessage *request)
{
    const ProtobufCMessageDescriptor *d = c->base.descriptor;

    for (unsigned i = 0; i < d->n_fields; i++)
        if (d->fields[i].descriptor == request->descriptor) {
            c->request_case = (Wf__Command__RequestCase)d->fields[i].id;
            c->tick = (Wf__TickCommand *)request; // all members share the place
            return;
        }
    fail_msg("%s is no command", request->descriptor->name);
}

static uint8_t *pack(struct world *w, const char *who, int kind, ProtobufCMessage *request,
                     size_t *len)
{
    Wf__Command c = WF__COMMAND__INIT;
    Wf__Caller caller = WF__CALLER__INIT;
    uint8_t print[WF_HASH_SIZE], *bytes;

    caller.token = w->token;
    caller.payer = w->token != 0 && who ? who : "";
    if (w->token == 0) {
        caller.name = who;
        caller.kind = (Wf__ActorKind)kind;
        caller.serial = w->serial ? w->serial : "";
    }
    c.caller = &caller;
    c.request_id = (w->request_id ? w->request_id : "srv");
    c.request_id_assigned = w->request_id == NULL;
    c.plan = w->plan;
    set_request(&c, request);
    bytes = malloc(protobuf_c_message_get_packed_size(request) + 1);
    wf_hash_pair(request->descriptor->name, strlen(request->descriptor->name), bytes,
                 protobuf_c_message_pack(request, bytes), print);
    free(bytes);
    c.fingerprint.data = print;
    c.fingerprint.len = sizeof print;
    bytes = malloc(protobuf_c_message_get_packed_size(&c.base));
    *len = protobuf_c_message_pack(&c.base, bytes);
    w->request_id = NULL;
    w->token = 0;
    w->serial = NULL;
    w->plan = NULL;
    return bytes;
}

uint8_t *world_pack(struct world *w, const char *who, ProtobufCMessage *request, size_t *len)
{
    struct wf_principal p;

    assert_int_equal(wf_state_certificate(w->r, who, WF__ACTOR_KIND__SERVICE, &p, NULL), WF_OK);
    return pack(w, who,
                p.role != WF__ROLE__UNSPECIFIED ? WF__ACTOR_KIND__SERVICE : WF__ACTOR_KIND__USER,
                request, len);
}

int world_do(struct world *w, const char *who, ProtobufCMessage *request)
{
    size_t len;
    uint8_t *bytes = world_pack(w, who, request, &len);
    int code = world_apply(w, bytes, len);

    free(bytes);
    return code;
}

int world_node(struct world *w, ProtobufCMessage *command)
{
    size_t len;
    uint8_t *bytes = pack(w, "fra-1", WF__ACTOR_KIND__NODE, command, &len);
    int code = world_apply(w, bytes, len);
    free(bytes);
    return code;
}

int world_tick(struct world *w)
{
    struct wf_bytes t = wf_state_tick(w->s);

    return world_apply(w, t.data, t.len);
}

// --- shorthands ---------------------------------------------------------------------------------

int declare(struct world *w, const char *who, const char *title)
{
    Wf__DeclareIncidentRequest r = WF__DECLARE_INCIDENT_REQUEST__INIT;

    r.title = title;
    return world_do(w, who, &r.base);
}

int change(struct world *w, const char *who, int to)
{
    Wf__ChangeIncidentStateRequest r = WF__CHANGE_INCIDENT_STATE_REQUEST__INIT;

    r.incident_id = INC;
    r.command_epoch = w->epoch;
    r.to = (Wf__IncidentState)to;
    return world_do(w, who, &r.base);
}

int offer(struct world *w, const char *who, int role, const char *group, const char *to)
{
    Wf__OfferRoleRequest r = WF__OFFER_ROLE_REQUEST__INIT;

    r.incident_id = INC;
    r.command_epoch = w->epoch;
    r.role = (Wf__IncidentRole)role;
    r.group = group;
    r.to = to;
    return world_do(w, who, &r.base);
}

#define ROLE_CALL(function_, type_, init_)                                                         \
    int function_(struct world *w, const char *who, int role, const char *group)                   \
    {                                                                                              \
        type_ r;                                                                                   \
                                                                                                   \
        init_(&r);                                                                                 \
        r.incident_id = INC;                                                                       \
        r.role = (Wf__IncidentRole)role;                                                           \
        r.group = group;                                                                           \
        return world_do(w, who, &r.base);                                                          \
    }
ROLE_CALL(accept_role, Wf__AcceptRoleRequest, wf__accept_role_request__init)
ROLE_CALL(decline, Wf__DeclineRoleRequest, wf__decline_role_request__init)
ROLE_CALL(withdraw, Wf__WithdrawOfferRequest, wf__withdraw_offer_request__init)
ROLE_CALL(refuse_claim, Wf__RefuseClaimRequest, wf__refuse_claim_request__init)
ROLE_CALL(release, Wf__ReleaseRoleRequest, wf__release_role_request__init)

int claim(struct world *w, const char *who, int role, const char *group, const char *reason)
{
    Wf__ClaimRoleRequest r = WF__CLAIM_ROLE_REQUEST__INIT;

    r.incident_id = INC;
    r.role = (Wf__IncidentRole)role;
    r.group = group;
    r.reason = reason;
    return world_do(w, who, &r.base);
}

int sitrep(struct world *w, const char *who, const char *text)
{
    Wf__PostSitrepRequest r = WF__POST_SITREP_REQUEST__INIT;

    r.incident_id = INC;
    r.command_epoch = w->epoch;
    r.what_is_broken = r.impact = r.being_done = r.who = text;
    return world_do(w, who, &r.base);
}

int status(struct world *w, const char *who, int kind, const char *body)
{
    Wf__PostStatusRequest r = WF__POST_STATUS_REQUEST__INIT;
    Wf__PostStatusCommand c = WF__POST_STATUS_COMMAND__INIT;

    r.incident_id = INC;
    r.command_epoch = w->epoch;
    r.kind = (Wf__StatusKind)kind;
    r.body = body;
    c.request = &r;
    return world_do(w, who, &c.base);
}

int note(struct world *w, const char *who, const char *text)
{
    Wf__AddNoteRequest r = WF__ADD_NOTE_REQUEST__INIT;

    r.incident_id = INC;
    r.text = text;
    return world_do(w, who, &r.base);
}

int set_user(struct world *w, const char *who, const char *name, int kind, int role)
{
    Wf__GrantRoleRequest r = WF__GRANT_ROLE_REQUEST__INIT;

    r.name = name;
    r.kind = (Wf__ActorKind)kind;
    r.role = (Wf__Role)role;
    return world_do(w, who, &r.base);
}

int command_role(struct world *w, const char *who, int role)
{
    Wf__SetCommandRoleRequest r = WF__SET_COMMAND_ROLE_REQUEST__INIT;

    r.role = (Wf__Role)role;
    return world_do(w, who, &r.base);
}

void refused(struct world *w, const char *reason, const char *passage)
{
    assert_int_not_equal(w->result->code, WF_OK);
    assert_non_null(w->result->detail);
    assert_string_equal(w->result->detail->reason, reason);
    if (!strstr(w->result->messages[0], passage))
        fail_msg("\"%s\" does not say \"%s\"", w->result->messages[0], passage);
    assert_int_equal(w->result->response.len, 0);
    assert_int_equal(w->result->seq, 0);
}

void blamed(struct world *w, unsigned n, const char *field, int64_t limit)
{
    const Wf__ErrorDetail *d = w->result->detail;

    assert_non_null(d);
    assert_true(d->n_violations > n && d->n_violations == w->result->n_messages);
    assert_string_equal(d->violations[n]->field, field);
    assert_int_equal(d->violations[n]->limit, limit);
}

// --- reading ------------------------------------------------------------------------------------

void *query(struct world *w, ProtobufCMessage *request)
{
    if (wf_state_query(w->r, request, &w->query, &w->err) != WF_OK)
        w->query = NULL;
    return w->query;
}

Wf__Incident *incident(struct world *w, const char *id)
{
    Wf__GetIncidentRequest r = WF__GET_INCIDENT_REQUEST__INIT;

    r.incident_id = id;
    Wf__GetIncidentResponse *answer = query(w, &r.base);
    assert_non_null(answer);
    return answer->incident;
}

Wf__Event *newest_event(struct world *w)
{
    Wf__ListEventsRequest r = WF__LIST_EVENTS_REQUEST__INIT;

    r.newest_first = true;
    r.page_size = 1;
    Wf__ListEventsResponse *answer = query(w, &r.base);
    assert_non_null(answer);
    assert_int_equal(answer->n_events, 1);
    return answer->events[0];
}

void announced(struct world *w, const char *line)
{
    assert_string_equal(newest_event(w)->announcement, line);
}

uint64_t count_events(struct world *w)
{
    return wf_state_last_seq(w->s);
}
