// SPDX-License-Identifier: Apache-2.0
// Sets the pager up while the faults go on, sends alerts to any node, acknowledges some, and sees to
// it that nothing is late.
#include "pager.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/runtime/commands.h"
#include "model.h"
#include "cluster/replication/node/node_internal.h"
#include "net/rpc/json.h"

enum { LOOK_MS = 100, STAGES = 3, LONGEST_S = 600 };
// A leader that commits so many commands, one after the other and with pauses of several of its
// ticks, has had the time for what was due before.
enum { PROBES = 5, PROBE_PAUSE_MS = 200 };

static bool runs(const struct life *l)
{
    return l && !l->fatal && l->server->paused_until <= l->sim->now;
}

struct wf_bytes sim_command(struct life *l, bool admin, const char *body,
                            uint8_t packed[SIM_COMMAND_MAX])
{
    static struct wf_schema *schema;
    struct wf_schema_source source = wf_schema_embedded();
    size_t len = 0;
    ProtobufCMessage *m;
    struct wf_arena a;
    struct wf_err err;

    wf_arena_init_sure(&a);
    char *json = wf_arena_printf(
        &a, "{'request_id_assigned':true,'sender':'%s','caller':{'name':'%s','kind':%d},%s}",
        l->server->name, admin ? "u0" : l->server->name,
        admin ? WF__ACTOR_KIND__USER : WF__ACTOR_KIND__NODE, body);
    for (char *p = json; (p = strchr(p, '\''));)
        *p = '"';
    if ((!schema && wf_schema_new(&source, &schema, &err) != WF_OK) ||
        wf_json_read(schema, &wf__command__descriptor, json, strlen(json), &a, &m, &err) != WF_OK)
        sim_fail(l->sim, "%s in %s", err.msg, json);
    else
        len = protobuf_c_message_pack(m, packed);
    wf_arena_free(&a);
    return (struct wf_bytes){packed, len};
}

void sim_propose(struct life *l, bool admin, wf_propose_cb cb, const char *request, ...)
{
    char body[SIM_COMMAND_MAX];
    uint8_t packed[SIM_COMMAND_MAX];
    va_list ap;

    va_start(ap, request);
    vsnprintf(body, sizeof body, request, ap);
    va_end(ap);
    struct wf_bytes command = sim_command(l, admin, body, packed);
    if (command.len > 0)
        wf_node_propose_own(l->node, command, cb, l);
}

// The record shows whether it has to be proposed again.
static void on_any(void *life, const struct wf_err *err, uint64_t index, struct wf_bytes result)
{
    (void)life, (void)err, (void)index, (void)result;
}

// --- the setup ---------------------------------------------------------------------------------

// A stage is repeated until all of it is committed. What is there already is refused.
static void on_set(void *life, const struct wf_err *err, uint64_t index, struct wf_bytes result)
{
    const struct life *l = life;
    struct sim_pager *p = l->sim->pager;

    (void)index, (void)result;
    p->lost |= err || l->dead;
    if (--p->asked == 0 && !p->lost)
        p->stage++;
}

#define SET(when, ...)                                                                             \
    (p->stage == (when) ? p->asked++, sim_propose(l, true, on_set, __VA_ARGS__) : (void)0)

static void set_up(struct sim_pager *p, struct life *l)
{
    p->lost = false;
    for (unsigned i = 0; i < 2; i++)
        SET(0, SIM_PROVIDER, i);
    for (unsigned i = 0; i < PEOPLE; i++) {
        SET(0, SIM_PERSON, i, "RESPONDER");
        SET(1, SIM_CONTACT, i, i);
        SET(2, SIM_VERIFY, p->pages[PEOPLE + i].contact);
    }
    for (unsigned i = 0; i < ALERTS; i++) {
        unsigned wait = p->alerts[i].wait_s;

        SET(0, "'create_policy':{'policy':{'name':'s%u'}}", i);
        SET(1, "'update_policy':" SIM_POLICY, i, i * STEPS, wait, i * STEPS + 1, wait,
            i * STEPS + 2);
        SET(1, SIM_SERVICE, i, i);
        SET(2, SIM_ROUTING_KEY, i, i);
    }
}

// As the daemon does. The state chooses the senders among them.
void sim_record_members(struct life *l)
{
    uint64_t incarnation, configuration;
    struct wf_node_status st;
    struct wf_buf b;

    wf_node_status(l->node, &st);
    wf_state_membership(l->state, &incarnation, &configuration);
    wf_buf_init(&b, WF_COMMAND_MAX);
    if (st.configuration > configuration &&
        wf_command_members(&st, 1, "", (struct wf_bytes){0}, &b) == WF_OK)
        wf_node_propose_own(l->node, (struct wf_bytes){b.data, b.len}, on_any, l);
    wf_buf_free(&b);
}

// --- lateness ----------------------------------------------------------------------------------

static void on_probed(void *life, const struct wf_err *err, uint64_t index, struct wf_bytes result)
{
    const struct life *l = life;
    struct sim_pager *p = l->sim->pager;

    (void)index, (void)result;
    p->probing = false;
    p->probes = err || l->dead ? 0 : p->probes + 1;
    p->probe_at = l->sim->now + MS(PROBE_PAUSE_MS);
}

static void check_lateness(struct sim *s, struct life *leader)
{
    struct sim_pager *p = s->pager;
    wf_unix_ms due = sim_pages_due(p), late = wf_node_time(leader->node) - due;
    uint64_t term = wf_raft_term(node_raft(leader->node));

    if (p->probing || s->now < p->probe_at)
        return;
    if (late < LOOK_MS || due != p->probed_due || term != p->probed_term)
        p->probes = 0;
    p->probed_due = due;
    p->probed_term = term;
    if (p->probes == PROBES)
        sim_fail(s, "a step or a page is %lld ms late, though %s leads and commits",
                 (long long)late, leader->server->name);
    p->probing = late >= LOOK_MS;
    if (p->probing)
        sim_propose(leader, false, on_probed, "'token_use':{}");
}

// --- the night ---------------------------------------------------------------------------------

static void act(struct sim *s, unsigned i)
{
    const struct sim_alert *a = &s->pager->alerts[i];
    struct life *l = s->servers[sim_random(s, 0, s->n_servers - 1)].life;

    if (!runs(l) || !sim_chance(s, 400))
        return;
    if (!a->id[0] && s->now >= a->fires)
        sim_propose(l, false, on_any, SIM_INTAKE, i);
    else if (a->id[0] && !a->acknowledged && s->now >= a->answered && !s->healed)
        sim_propose(l, true, on_any, "'acknowledge_alert':{'alert_id':'%s'}", a->id);
}

static void look(struct sim *s, struct event *e)
{
    struct sim_pager *p = s->pager;
    struct life *leader = sim_leader(s);
    bool busy = sim_pages_due(p) != INT64_MAX;

    (void)e;
    sim_at(s, s->now + MS(LOOK_MS), look, NULL);
    if (runs(leader) && s->model->genesis) {
        sim_record_members(leader);
        if (p->stage < STAGES && p->asked == 0)
            set_up(p, leader);
        check_lateness(s, leader);
    }
    for (unsigned i = 0; i < ALERTS; i++) {
        busy |= !p->alerts[i].id[0];
        if (p->stage == STAGES)
            act(s, i);
    }
    p->busy_at = busy ? s->now : p->busy_at;
    if (p->busy_at > SEC(LONGEST_S))
        sim_fail(s, "an alert has not come in, or a page has not gone out, long after the heal");
}

bool sim_pager_busy(const struct sim *s)
{
    return s->pager && s->now < s->pager->busy_at + SEC(1);
}

void sim_pager_start(struct sim *s)
{
    if (!(s->pager = calloc(1, sizeof *s->pager)))
        abort();
    for (struct sim_alert *a = s->pager->alerts; a < s->pager->alerts + ALERTS; a++) {
        a->wait_s = (unsigned)sim_random(s, 1, 5);
        a->fires = sim_random(s, SEC(1), MS(FAULTS_MS - 5000));
        a->answered = a->fires + sim_random(s, 0, SEC(25));
    }
    sim_at(s, MS(300), look, NULL);
}
