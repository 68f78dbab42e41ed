// SPDX-License-Identifier: Apache-2.0
#include "generate.h"

#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "state/core/db/schema.h"
#include "watchfire/internal/v1/command.pb-c.h"
#include "watchfire/v1/log.pb-c.h"

static const struct {
    const char *name;
    int kind, role;
} people[] = {
    {"ada", WF__ACTOR_KIND__USER, WF__ROLE__ADMIN},
    {"ricardo", WF__ACTOR_KIND__USER, WF__ROLE__COMMANDER},
    {"chris", WF__ACTOR_KIND__USER, WF__ROLE__COMMANDER},
    {"sam", WF__ACTOR_KIND__USER, WF__ROLE__RESPONDER},
    {"tia", WF__ACTOR_KIND__USER, WF__ROLE__RESPONDER},
    {"vic", WF__ACTOR_KIND__USER, WF__ROLE__VIEWER},
    {"bot", WF__ACTOR_KIND__SERVICE, WF__ROLE__RESPONDER},
    {"hook", WF__ACTOR_KIND__SERVICE, WF__ROLE__INGEST},
};
enum { PEOPLE = sizeof people / sizeof people[0] };

static const char *const texts[] = {
    "noted",
    "",
    "The database fell over",
    "We expect to be back in 30 minutes, it was caused by Amazon.",
    "Z\xc3\xbcrich \xe2\x86\x92 Wien",
    "two\nlines",
    "bad \xff bytes",
    "gone",
    "https://graphs.example/1",
    "open",
};
enum { TEXTS = sizeof texts / sizeof texts[0] };
enum { BEGIN_S = 1341026280 }; // when the commands begin

uint64_t generate_below(struct generator *g, uint64_t n)
{
    g->x ^= g->x << 13; // xorshift64
    g->x ^= g->x >> 7;
    g->x ^= g->x << 17;
    return (g->x >> 11) % n;
}

void generate_begin(struct generator *g, uint64_t seed)
{
    g->x = seed * 0x9e3779b97f4a7c15u + 1;
    g->made = 0;
    g->offered_role = 0;
    wf_arena_init_sure(&g->arena);
}

void generate_end(struct generator *g)
{
    wf_arena_free(&g->arena);
}

// --- fields by what they are called -------------------------------------------------------------

static char *long_text(struct generator *g)
{
    size_t n = generate_below(g, 10000);
    char *s = wf_arena_alloc(&g->arena, n + 1);

    memset(s, 'x', n);
    s[n] = '\0';
    return s;
}

static const char *any_string(struct generator *g, const char *field)
{
    static const char *const names =
        " to owner first_responder name manager members user instead_of users targets ";
    char spaced[64];

    if (generate_below(g, 60) == 0)
        return long_text(g);
    if (strcmp(field, "incident_id") == 0 || strcmp(field, "into") == 0)
        return wf_arena_printf(&g->arena, "INC-%d",
                               (int)(1 + generate_below(g, generate_below(g, 8) == 0 ? 5 : 2)));
    if (strcmp(field, "alert_id") == 0 || strcmp(field, "behind") == 0)
        return wf_arena_printf(&g->arena, "ALT-%d", (int)generate_below(g, 8));
    if (strcmp(field, "service") == 0 && generate_below(g, 4) != 0)
        return "web";
    if (strcmp(field, "group") == 0)
        return generate_below(g, 12) == 0 ? "database" : "";
    if (strcmp(field, "id") == 0 || strcmp(field, "ids") == 0)
        return wf_arena_printf(&g->arena, "tok-%d", (int)generate_below(g, 6));
    if (strcmp(field, "serial") == 0)
        return generate_below(g, 3) == 0 ? "" : generate_below(g, 2) == 0 ? "0A:1b" : "17";
    if (strcmp(field, "schedule") == 0)
        return generate_below(g, 4) == 0 ? "" : generate_below(g, 4) == 0 ? "web" : "ops";
    if (strcmp(field, "scopes") == 0)
        return generate_below(g, 5) == 0 ? "x" : "IncidentService";
    snprintf(spaced, sizeof spaced, " %s ", field);
    if (strstr(names, spaced) && generate_below(g, 12) != 0)
        return people[generate_below(g, generate_below(g, 5) == 0 ? PEOPLE : 5)].name;
    if (strcmp(field, "url") == 0 || strcmp(field, "call_url") == 0)
        return texts[8];
    return texts[generate_below(g, 8) != 0 ? 0 : generate_below(g, TEXTS)];
}

static uint64_t any_number(struct generator *g, const char *field)
{
    bool epoch = strcmp(field, "epoch") == 0 || strcmp(field, "role_epoch") == 0;

    switch (generate_below(g, epoch ? 40 : 12)) {
    case 0:
        return generate_below(g, UINT32_MAX);
    case 1:
        return 1000 + generate_below(g, 2000);
    case 2:
    case 3:
    case 4:
        return generate_below(g, strcmp(field, "seq") == 0 ? 200 : 5);
    default:
        return 0;
    }
}

static int any_enum(struct generator *g, const ProtobufCEnumDescriptor *e)
{
    if (generate_below(g, 80) == 0)
        return 99;
    if (e == &wf__incident_role__descriptor && generate_below(g, 4) != 0)
        return generate_below(g, 2) == 0 ? WF__INCIDENT_ROLE__COMMANDER
                                         : WF__INCIDENT_ROLE__SCRIBE; // so that answers meet offers
    if (e == &wf__role__descriptor && generate_below(g, 2) == 0)
        return WF__ROLE__COMMANDER;
    return e->values[generate_below(g, e->n_values)].value;
}

static ProtobufCMessage *any_message(struct generator *g, const ProtobufCMessageDescriptor *d);

static void fill_one(struct generator *g, const ProtobufCFieldDescriptor *f, void *at)
{
    switch (f->type) {
    case PROTOBUF_C_TYPE_STRING:
        *(const char **)at = any_string(g, f->name);
        break;
    case PROTOBUF_C_TYPE_ENUM:
        *(int *)at = strcmp(f->name, "from") == 0 && generate_below(g, 8) != 0
                         ? 0 // not checked
                         : any_enum(g, f->descriptor);
        break;
    case PROTOBUF_C_TYPE_BOOL:
        *(protobuf_c_boolean *)at = generate_below(g, 4) == 0;
        break;
    case PROTOBUF_C_TYPE_UINT32:
        *(uint32_t *)at = (uint32_t)any_number(g, f->name);
        break;
    case PROTOBUF_C_TYPE_UINT64:
        *(uint64_t *)at = any_number(g, f->name);
        break;
    case PROTOBUF_C_TYPE_MESSAGE:
        *(ProtobufCMessage **)at = generate_below(g, 6) == 0 ? NULL : any_message(g, f->descriptor);
        break;
    case PROTOBUF_C_TYPE_BYTES: {
        ProtobufCBinaryData *b = at;
        b->len = generate_below(g, 8) == 0 ? 5 : 32;
        b->data = wf_arena_alloc(&g->arena, b->len);
        memset(b->data, (int)generate_below(g, 256), b->len);
        break;
    }
    case PROTOBUF_C_TYPE_INT64: // seconds of a time: in the weeks that a test has
        *(int64_t *)at = BEGIN_S + (int64_t)generate_below(g, 60 * 86400);
        break;
    default:
        break;
    }
}

static ProtobufCMessage *any_message(struct generator *g, const ProtobufCMessageDescriptor *d)
{
    ProtobufCMessage *m = wf_arena_alloc(&g->arena, d->sizeof_message);

    protobuf_c_message_init(d, m);
    for (unsigned i = 0; i < d->n_fields; i++) {
        const ProtobufCFieldDescriptor *f = &d->fields[i];
        char *at = (char *)m + f->offset;
        if (f->label != PROTOBUF_C_LABEL_REPEATED) {
            fill_one(g, f, at);
            continue;
        }
        size_t n = generate_below(g, 3);
        *(size_t *)((char *)m + f->quantifier_offset) = n;
        size_t slots = f->type == PROTOBUF_C_TYPE_BYTES ? 2 : 1; // a length and a pointer
        void **items = wf_arena_alloc(&g->arena, (n + 1) * slots * sizeof(void *));
        for (size_t k = 0; k < n * slots; k += slots) {
            items[k] = NULL;
            fill_one(g, f, &items[k]);
            if (!items[k] && f->type == PROTOBUF_C_TYPE_MESSAGE)
                items[k] = any_message(g, f->descriptor);
        }
        *(void **)at = items;
    }
    return m;
}

// --- commands -----------------------------------------------------------------------------------

static struct wf_bytes pack(struct generator *g, const ProtobufCMessage *m)
{
    size_t len = protobuf_c_message_get_packed_size(m);
    uint8_t *bytes = wf_arena_alloc(&g->arena, len);

    protobuf_c_message_pack(m, bytes);
    return (struct wf_bytes){bytes, len};
}

static struct wf_bytes genesis(struct generator *g)
{
    Wf__Command c = WF__COMMAND__INIT;
    Wf__GenesisCommand b = WF__GENESIS_COMMAND__INIT;
    Wf__Caller node = WF__CALLER__INIT;
    Wf__User users[PEOPLE], *list[PEOPLE];
    uint8_t id[16] = {7};

    for (int i = 0; i < PEOPLE; i++) {
        wf__user__init(&users[i]);
        users[i].name = people[i].name;
        users[i].kind = (Wf__ActorKind)people[i].kind;
        users[i].role = (Wf__Role)people[i].role;
        list[i] = &users[i];
    }
    node.name = "fra-1";
    node.kind = WF__ACTOR_KIND__NODE;
    b.cluster_id.data = id;
    b.cluster_id.len = sizeof id;
    b.cluster_name = "twin";
    b.users = list;
    b.n_users = PEOPLE;
    c.caller = &node;
    c.request_case = WF__COMMAND__REQUEST_GENESIS;
    c.genesis = &b;
    return pack(g, &c.base);
}

static void set_caller(struct generator *g, Wf__Caller *c, bool node)
{
    size_t i = generate_below(g, 3) == 0 ? 0 : generate_below(g, PEOPLE);

    c->name = (node ? "fra-1" : people[i].name);
    c->kind = node ? WF__ACTOR_KIND__NODE : (Wf__ActorKind)people[i].kind;
    if (!node && generate_below(g, 6) == 0)
        c->token = generate_below(g, 6);
}

static void set_request(struct generator *g, Wf__Command *c)
{
    const ProtobufCMessageDescriptor *d = c->base.descriptor;
    const ProtobufCFieldDescriptor *f;

    // Every other one is of the first fields, about incidents, however many commands there are.
    unsigned among = generate_below(g, 2) == 0 ? 30 : d->n_fields;

    do // incidents must come about often enough
        f = generate_below(g, 8) == 0 ? protobuf_c_message_descriptor_get_field(d, 10)
                                      : &d->fields[generate_below(g, among)];
    while (
        !(f->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) ||
        ((f->id == WF__COMMAND__REQUEST_REVOKE_ROLE || f->id == WF__COMMAND__REQUEST_GRANT_ROLE) &&
         generate_below(g, 8) != 0));
    c->request_case = (Wf__Command__RequestCase)f->id;
    c->add_note = (void *)any_message(g, f->descriptor);
    if (c->request_case == WF__COMMAND__REQUEST_DECLARE_INCIDENT && generate_below(g, 4) != 0)
        c->declare_incident->alert_id = "";
    if (c->request_case == WF__COMMAND__REQUEST_TRIGGER_ALERT && generate_below(g, 4) != 0)
        c->trigger_alert->incident_id = "";
    if (c->request_case == WF__COMMAND__REQUEST_MERGE_ALERT)
        c->merge_alert->into = any_string(g, "alert_id");
    if (c->request_case == WF__COMMAND__REQUEST_MIGRATE) // an unknown one stops the node
        c->migrate->schema %= WF_SCHEMA_VERSION + 1;
}

// Rules that fit, with their plan: turns of a day for two people, from before the first command on.
static void make_rules(struct generator *g, Wf__Command *c)
{
    enum { DAYS = 700, MINUTES = 24 * 60 };
    Wf__Schedule *s = c->create_schedule->schedule;
    Wf__Layer *l = wf_arena_alloc(&g->arena, sizeof *l);
    Wf__SchedulePlan *p = wf_arena_alloc(&g->arena, sizeof *p);
    Wf__PlannedLayer *turns = wf_arena_alloc(&g->arena, sizeof *turns);
    const char *users[] = {people[generate_below(g, 3)].name, people[3].name};

    if (!s)
        return;
    wf__schedule__init(s);
    wf__layer__init(l);
    wf__schedule_plan__init(p);
    wf__planned_layer__init(turns);
    s->name = generate_below(g, 2) == 0 ? "ops" : "web";
    s->time_zone = "UTC";
    s->layers = wf_arena_grow(&g->arena, NULL, 0, l);
    l->users = memcpy(wf_arena_alloc(&g->arena, sizeof users), users, sizeof users);
    l->n_users = 2;
    l->unit = WF__TURN_UNIT__DAY;
    l->first_handover = "2012-06-01T00:00";
    p->time_zones = "2026a";
    p->starts = BEGIN_S / 60 - MINUTES;
    p->ends = p->starts + DAYS * MINUTES;
    p->layers = wf_arena_grow(&g->arena, NULL, 0, turns);
    turns->minutes = wf_arena_alloc(&g->arena, DAYS * sizeof *turns->minutes);
    turns->users = wf_arena_alloc(&g->arena, DAYS * sizeof *turns->users);
    for (uint32_t i = 0; i < DAYS; i++) {
        turns->minutes[i] = MINUTES;
        turns->users[i] = i % 2 + 1;
    }
    turns->n_minutes = turns->n_users = DAYS;
    s->n_layers = p->n_layers = 1;
    c->plan = p;
}

// The next command answers the last offer or claim: accept, decline, withdraw, refuse or release.
static void set_answer(struct generator *g, Wf__Command *c, Wf__Caller *caller)
{
    static const int answers[] = {
        WF__COMMAND__REQUEST_ACCEPT_ROLE,  WF__COMMAND__REQUEST_ACCEPT_ROLE,
        WF__COMMAND__REQUEST_DECLINE_ROLE, WF__COMMAND__REQUEST_WITHDRAW_OFFER,
        WF__COMMAND__REQUEST_REFUSE_CLAIM, WF__COMMAND__REQUEST_RELEASE_ROLE};
    int id = answers[generate_below(g, 6)];
    bool own = id == WF__COMMAND__REQUEST_ACCEPT_ROLE || id == WF__COMMAND__REQUEST_DECLINE_ROLE;
    ProtobufCMessage *m = any_message(
        g, protobuf_c_message_descriptor_get_field(c->base.descriptor, (unsigned)id)->descriptor);
    const ProtobufCMessageDescriptor *d = m->descriptor;

    *(char **)((char *)m +
               protobuf_c_message_descriptor_get_field_by_name(d, "incident_id")->offset) =
        g->offered_in;
    *(int *)((char *)m + protobuf_c_message_descriptor_get_field_by_name(d, "role")->offset) =
        g->offered_role;
    c->request_case = (Wf__Command__RequestCase)id;
    c->add_note = (void *)m;
    caller->name = own ? g->offered_to : "ada";
    caller->kind = WF__ACTOR_KIND__USER;
    g->offered_role = 0;
}

static void remember_offer(struct generator *g, const Wf__Command *c)
{
    if (c->request_case == WF__COMMAND__REQUEST_OFFER_ROLE) {
        snprintf(g->offered_in, sizeof g->offered_in, "%s", c->offer_role->incident_id);
        snprintf(g->offered_to, sizeof g->offered_to, "%s", c->offer_role->to);
        g->offered_role = (int)c->offer_role->role;
    } else if (c->request_case == WF__COMMAND__REQUEST_CLAIM_ROLE) {
        snprintf(g->offered_in, sizeof g->offered_in, "%s", c->claim_role->incident_id);
        snprintf(g->offered_to, sizeof g->offered_to, "%s", c->caller->name);
        g->offered_role = (int)c->claim_role->role;
    }
}

// A byte changed, or the end cut off.
static void damage(struct generator *g, struct wf_bytes *c)
{
    uint8_t *bytes = (uint8_t *)c->data;

    if (generate_below(g, 2) == 0)
        c->len = generate_below(g, c->len + 1);
    else if (c->len > 0)
        bytes[generate_below(g, c->len)] ^= (uint8_t)(1u << generate_below(g, 8));
}

static struct wf_bytes command(struct generator *g)
{
    Wf__Command c = WF__COMMAND__INIT;
    Wf__Caller caller = WF__CALLER__INIT;
    uint8_t print[4];

    c.caller = &caller;
    if (g->offered_role != 0 && generate_below(g, 3) == 0) {
        set_answer(g, &c, &caller);
    } else {
        set_request(g, &c);
        if (c.request_case == WF__COMMAND__REQUEST_CREATE_SCHEDULE && generate_below(g, 8) != 0)
            make_rules(g, &c);
        set_caller(g, &caller, (c.request_case / 10 == 6) != (generate_below(g, 20) == 0));
        remember_offer(g, &c);
    }
    c.request_id = wf_arena_printf(&g->arena, "r%d", (int)generate_below(g, 3000));
    c.request_id_assigned = generate_below(g, 2) == 0;
    memset(print, (int)generate_below(g, 3), sizeof print);
    c.fingerprint.data = print;
    c.fingerprint.len = sizeof print;
    struct wf_bytes packed = pack(g, &c.base);
    // Another bit in a migration's version rightly stops the machine.
    if (generate_below(g, 25) == 0 && c.request_case != WF__COMMAND__REQUEST_MIGRATE)
        damage(g, &packed);
    return packed;
}

void generate_batch(struct generator *g, struct generated *out)
{
    wf_arena_reset(&g->arena);
    out->later_s = generate_below(g, 40) == 0 ? 90000 : (int64_t)generate_below(g, 60);
    bool first = g->made == 0;
    out->n = first ? 1 : (unsigned)generate_below(g, 7);
    for (unsigned i = 0; i < out->n; i++)
        out->commands[i] = g->made++ == 0 ? genesis(g) : command(g);
    (first ? generate_pager_setup : generate_pager_night)(g, out);
}
