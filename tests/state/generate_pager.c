// SPDX-License-Identifier: Apache-2.0
// The pager's commands, so that they fit each other: with random fields nobody is ever paged.
#include <string.h>

#include "base/assert.h"
#include "generate.h"
#include "net/rpc/json.h"

#define KEY                    "'AQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE='"
#define ADD(who, command, ...) add(g, out, who, command, wf_arena_printf(&g->arena, __VA_ARGS__))

enum { FIRST_CONTACT = 12 }; // its event follows those of the genesis and of two providers

// who NULL: a node. The body is JSON with ' for ".
static void add(struct generator *g, struct generated *out, const char *who, const char *command,
                const char *body)
{
    static struct wf_schema *schema;
    struct wf_schema_source source = wf_schema_embedded();
    ProtobufCMessage *m;
    struct wf_err err;
    char *json = wf_arena_printf(
        &g->arena,
        "{'request_id_assigned':true,'sender':'fra-1','caller':{'name':'%s','kind':%d},'%s':{%s}}",
        who ? who : "fra-1", who ? WF__ACTOR_KIND__USER : WF__ACTOR_KIND__NODE, command, body);

    for (char *p = json; (p = strchr(p, '\''));)
        *p = '"';
    WF_ASSERT(schema || wf_schema_new(&source, &schema, &err) == WF_OK);
    WF_ASSERT(wf_json_read(schema, &wf__command__descriptor, json, strlen(json), &g->arena, &m,
                           &err) == WF_OK);
    WF_ASSERT(out->n < GENERATE_BATCH_MAX);
    uint8_t *bytes = wf_arena_alloc(&g->arena, protobuf_c_message_get_packed_size(m));
    out->commands[out->n++] = (struct wf_bytes){bytes, protobuf_c_message_pack(m, bytes)};
}

static const char *const people[] = {"sam", "tia"};

void generate_pager_setup(struct generator *g, struct generated *out)
{
    for (int i = 0; i < 2; i++)
        ADD("ada", "create_provider",
            "'provider':{'name':'sms%d','channel':'CHANNEL_SMS','account':'a','sender':'s'}", i);
    for (int i = 0; i < 2; i++)
        ADD(people[i], "create_contact",
            "'code':123456,'request':{'contact':{'channel':'CHANNEL_SMS','address':'+1555123010%d'}"
            "}",
            i);
    for (int i = 0; i < 2; i++) // the attempt to send its code is an event, too
        ADD(people[i], "verify_contact", "'contact_id':'con-%d','code':'123456'",
            FIRST_CONTACT + 2 * i);
    ADD("ada", "create_policy",
        "'policy':{'name':'p','repeats':1,'steps':[{'users':['sam'],'wait':'60s'},"
        "{'users':['sam','tia'],'everybody':true},{'users':['tia','chris'],'round_robin':true}]}");
    ADD("ada", "create_service", "'service':{'name':'web','policy':'p'}");
    ADD("ada", "create_routing_key", "'service':'web','secret_hash':" KEY);
    ADD("ada", "create_heartbeat", "'heartbeat':{'name':'k0','service':'web','every':'600s'}");
}

void generate_pager_night(struct generator *g, struct generated *out)
{
    static const char *const texts[] = {"1a", "2c", "e", "later", "stop", "start", "start", "?"};
    static const char *const verbs[] = {"acknowledge_alert", "snooze_alert", "escalate_alert",
                                        "resolve_alert"};
    int a = (int)generate_below(g, 120), b = (int)generate_below(g, 120);
    int page = 1 + (int)generate_below(g, 4 + g->made / 12);

    switch (generate_below(g, 9)) {
    case 0:
    case 1:
        ADD(NULL, "intake",
            "'key_hash':" KEY ",'items':[{'action':%d,'signal':{'key':'k%d','severity':%d}}]",
            a < 80 ? WF__INTAKE_ACTION__TRIGGER : 1 + a % 6, b % 4, b % 5);
        break;
    case 2:
        ADD(NULL, "outcome",
            "'page':%d,'attempt':%d,'outcome':%d,'receipt':'r','receipt_seconds':%d", page,
            1 + (a > 90), 1 + a % 6, b % 2 * 90);
        break;
    case 3:
        ADD(NULL, "answer", "'page':%d,'answer':%d", page, 1 + a % 4);
        break;
    case 4:
        ADD(NULL, "reply", "'provider':'sms0','from':'+1555123010%d','text':'%s'", a % 2,
            texts[b % 8]);
        break;
    case 5:
        ADD(people[a % 2], verbs[b % 4], "'alert_id':'ALT-%d'", 1 + page / 5);
        break;
    case 6:
        ADD(NULL, "tick", " ");
        break;
    default:
        break;
    }
}
