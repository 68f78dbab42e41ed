// SPDX-License-Identifier: Apache-2.0
// What applying an alert costs: the services and the load of paging.py, as the log delivers them,
// into a state in a directory of its own. Usage: bench_alerts [alerts [per batch]].
#include <sqlite3.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "proto/arena.h"
#include "proto/command.h"
#include "net/rpc/json.h"
#include "state/state.h"

enum { SERVICES = 200, BATCH_MAX = 512, CHECKPOINT_ALERTS = 2000 };

static char dir[] = "/tmp/watchfire-bench-XXXXXX";
static struct wf_state *state;
static struct wf_schema *schema;
static struct wf_arena arena;
static wf_unix_ms now = 1341026280000;
static struct wf_err err;

static void must(bool ok, const char *why)
{
    if (ok)
        return;
    fprintf(stderr, "bench_alerts: %s\n", why);
    exit(1);
}

static struct wf_bytes pack(const Wf__Command *c)
{
    uint8_t *bytes = wf_arena_alloc(&arena, wf__command__get_packed_size(c));

    return (struct wf_bytes){bytes, wf__command__pack(c, bytes)};
}

static void apply(const struct wf_bytes *commands, unsigned n)
{
    static struct wf_bytes results[BATCH_MAX];
    const struct wf_state_batch b = {.index = wf_state_applied(state) + 1,
                                     .term = 1,
                                     .time = ++now,
                                     .commands = commands,
                                     .n = n};

    must(wf_state_apply(state, &b, results, &err) == WF_OK, err.msg);
    for (unsigned i = 0; i < n; i++) {
        const Wf__Result *r =
            wf_arena_unpack(&arena, &wf__result__descriptor, results[i].len, results[i].data);
        must(r->code == WF_OK, r->n_messages > 0 ? r->messages[0] : "");
    }
    wf_arena_reset(&arena);
}

// Applies a command that is given as JSON, with ' for ". user NULL: a node's.
__attribute__((format(printf, 2, 3))) static void ask(const char *user, const char *fmt, ...)
{
    ProtobufCMessage *c;
    char body[512];
    va_list ap;

    va_start(ap, fmt);
    vsnprintf(body, sizeof body, fmt, ap);
    va_end(ap);
    char *json = wf_arena_printf(&arena, "{'caller':{'name':'%s','kind':'ACTOR_KIND_%s'},%s}",
                                 user ? user : "fra", user ? "USER" : "NODE", body);
    for (char *p = json; (p = strchr(p, '\''));)
        *p = '"';
    must(wf_json_read(schema, &wf__command__descriptor, json, strlen(json), &arena, &c, &err) ==
             WF_OK,
         err.msg);
    apply((struct wf_bytes[]){pack((Wf__Command *)c)}, 1);
}

static ProtobufCBinaryData key_of(unsigned service)
{
    uint8_t *hash = wf_arena_alloc(&arena, WF_HASH_SIZE);

    wf_hash_pair(&service, sizeof service, "", 0, hash);
    return (ProtobufCBinaryData){WF_HASH_SIZE, hash};
}

static void add_service(unsigned i)
{
    Wf__CreateRoutingKeyCommand key = WF__CREATE_ROUTING_KEY_COMMAND__INIT;
    struct wf_command c;
    char s[16];

    snprintf(s, sizeof s, "s%u", i);
    ask("ada", "'grant_role':{'name':'%s','kind':'ACTOR_KIND_USER','role':'ROLE_RESPONDER'}", s);
    int contact = (int)wf_state_last_seq(state) + 1;
    ask(s,
        "'create_contact':{'code':123456,'request':{'contact':{'channel':'CHANNEL_WEBHOOK',"
        "'address':'%s'}}}",
        s);
    ask(s, "'verify_contact':{'contact_id':'con-%d','code':'123456'}", contact);
    ask("ada", "'create_policy':{'policy':{'name':'%s','steps':[{'users':['%s']}]}}", s, s);
    ask("ada", "'create_service':{'service':{'name':'%s','policy':'%s'}}", s, s);
    key.service = s;
    key.secret_hash = key_of(i);
    wf_command_by_node(&c, "ada", "", WF__COMMAND__REQUEST_CREATE_ROUTING_KEY, &key);
    c.caller.kind = WF__ACTOR_KIND__USER;
    apply((struct wf_bytes[]){pack(&c.m)}, 1);
}

static struct wf_bytes alert(unsigned n)
{
    Wf__IntakeCommand intake = WF__INTAKE_COMMAND__INIT;
    Wf__IntakeItem item = WF__INTAKE_ITEM__INIT, *items = &item;
    Wf__Signal signal = WF__SIGNAL__INIT;
    struct wf_command c;

    signal.key = wf_arena_printf(&arena, "%u", n);
    signal.summary = "down";
    signal.severity = WF__ALERT_SEVERITY__ERROR;
    item.action = WF__INTAKE_ACTION__TRIGGER;
    item.signal = &signal;
    intake.key_hash = key_of(n % SERVICES);
    intake.items = &items;
    intake.n_items = 1;
    wf_command_by_node(&c, "fra", "", WF__COMMAND__REQUEST_INTAKE, &intake);
    c.m.sender = "fra";
    return pack(&c.m);
}

// Returns the pages that were written. A busy node makes five checkpoints a second.
static unsigned run(unsigned total, unsigned batch)
{
    static struct wf_bytes commands[BATCH_MAX];
    static unsigned n;
    unsigned pages = 0;

    for (unsigned done = 0; done < total; done += batch) {
        for (unsigned i = 0; i < batch; i++)
            commands[i] = alert(n++);
        apply(commands, batch);
        pages += wf_state_pages_written(state);
        if (n % CHECKPOINT_ALERTS < batch)
            must(wf_state_checkpoint(dir, &err) == WF_OK, err.msg);
    }
    return pages;
}

// Of this thread: what a busy machine does not blur.
static double cpu_us(void)
{
    struct timespec t;

    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &t);
    return (double)t.tv_sec * 1e6 + (double)t.tv_nsec / 1e3;
}

// A function of its own, for callgrind's --toggle-collect.
__attribute__((noinline)) static void measure(unsigned total, unsigned batch)
{
    uint8_t digest[WF_HASH_SIZE];
    char hex[2 * WF_HASH_SIZE + 1];
    double cpu = cpu_us();
    unsigned pages = run(total, batch);

    cpu = cpu_us() - cpu;
    wf_state_digest(state, digest);
    printf("alerts=%u batch=%u cpu_us_per_alert=%.1f pages_per_alert=%.2f digest=%.16s\n", total,
           batch, cpu / total, (double)pages / total, wf_hex(digest, sizeof digest, hex));
}

int main(int argc, char **argv)
{
    unsigned total = argc > 1 ? (unsigned)atoi(argv[1]) : 50000;
    unsigned batch = argc > 2 ? (unsigned)atoi(argv[2]) : 100;
    struct wf_schema_source source = wf_schema_embedded();
    char command[64];

    must(batch > 0 && batch <= BATCH_MAX && total > 0 && total % batch == 0,
         "the alerts must fill whole batches, of 1 to 512");
    must(mkdtemp(dir), "no directory can be made in /tmp");
    (void)sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0); // as in a node
    wf_arena_init_sure(&arena);
    must(wf_schema_new(&source, &schema, &err) == WF_OK, err.msg);
    must(wf_state_open(&state, dir, &err) == WF_OK, err.msg);
    ask(NULL, "'genesis':{'cluster_id':'AQEBAQEBAQEBAQEBAQEBAQ==','cluster_name':'bench','users':"
              "[{'name':'ada','kind':'ACTOR_KIND_USER','role':'ROLE_ADMIN'}]}");
    ask(NULL, "'migrate':{'schema':%u}", wf_state_knows(state));
    ask("ada", "'create_provider':{'provider':{'name':'hook','channel':'CHANNEL_WEBHOOK',"
               "'url':'http://127.0.0.1:1/'}}");
    for (unsigned i = 0; i < SERVICES; i++)
        add_service(i);
    run(2 * SERVICES, SERVICES); // each person gets a page, and must wait a minute for the next
    measure(total, batch);
    wf_state_close(state);
    wf_schema_free(schema);
    wf_arena_free(&arena);
    snprintf(command, sizeof command, "rm -rf '%s'", dir);
    return system(command) != 0;
}
