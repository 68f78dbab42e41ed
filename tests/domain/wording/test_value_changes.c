// SPDX-License-Identifier: Apache-2.0
// How the differences between two versions of a resource are worded, and what they hide.
#include "check.h"

#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "domain/wording/value_changes.h"
#include "domain/wording/value_text.h"
#include "net/rpc/json.h"
#include "proto/arena.h"
#include "watchfire/v1/log.pb-c.h"

static struct wf_arena arena;
static struct wf_schema *schema;
static Wf__AuditEntry entry;

static int set_up(void **state)
{
    const struct wf_schema_source source = wf_schema_embedded();

    (void)state;
    wf_arena_init_sure(&arena);
    return wf_schema_new(&source, &schema, NULL);
}

static int tear_down(void **state)
{
    (void)state;
    wf_arena_free(&arena);
    wf_schema_free(schema);
    return 0;
}

// json has ' for ".
static ProtobufCMessage *parse(const ProtobufCMessageDescriptor *type, const char *json)
{
    char *text = wf_arena_printf(&arena, "{%s}", json);
    ProtobufCMessage *m = NULL;
    struct wf_err err;

    for (char *p = text; (p = strchr(p, '\''));)
        *p = '"';
    if (wf_json_read(schema, type, text, strlen(text), &arena, &m, &err) != WF_OK)
        fail_msg("%s", err.msg);
    return m;
}

static const char *find_name(void *ctx, const char *field, const char *id)
{
    (void)ctx;
    return strcmp(id, "ada") == 0 && strcmp(field, "name") != 0 ? "Ada Obi" : NULL;
}

// Returns all descriptions. before may be NULL.
static const char *differences(const ProtobufCMessageDescriptor *type, const char *before,
                               const char *after)
{
    const char *text = "";

    wf__audit_entry__init(&entry);
    wf_describe_differences(&arena, (struct wf_value_names){find_name, NULL},
                            before ? parse(type, before) : NULL, parse(type, after), &entry);
    for (size_t i = 0; i < entry.n_changes; i++)
        text = wf_list_append(&arena, text, " | ", entry.changes[i]->description);
    return text;
}

#define WORDED(type, before, after, text)                                                          \
    assert_string_equal(differences(&wf__##type##__descriptor, before, after), text)
#define STEP(user, s) "{'users':['" user "'],'wait':'" #s "s'}"
#define STEPS(steps)  "'steps':[" steps "]"
#define THREE         STEPS(STEP("a", 300) "," STEP("b", 300) "," STEP("c", 600))

static void steps_are_matched_with_their_earlier_versions(void **state)
{
    (void)state;
    WORDED(policy, THREE, STEPS(STEP("a", 300)), "removed two escalation steps");
    assert_string_equal(entry.changes[0]->before,
                        "1 (users: a; wait: 5m)\n2 (users: b; wait: 5m)\n3 (users: c; wait: 10m)");
    assert_string_equal(entry.changes[0]->after, "1 (users: a; wait: 5m)");
    WORDED(policy, THREE, STEPS(STEP("b", 60)),
           "removed two escalation steps | escalation step 1: changed the wait from 5m to 1m");
    WORDED(policy, THREE,
           STEPS(STEP("z", 60) "," STEP("a", 300) "," STEP("b", 300) "," STEP("c", 600)),
           "added one escalation step");
    WORDED(policy, THREE, STEPS(STEP("a", 300) "," STEP("x", 300) "," STEP("c", 600)),
           "escalation step 2: replaced b with x in the users");
    WORDED(policy, THREE ",'revision':1", THREE ",'revision':2", "");
}

static void each_kind_of_value_is_worded(void **state)
{
    (void)state;
    WORDED(team, "'manager':'a'", "'members':['ada'],'manager':'ada'",
           "changed the owner from a to Ada Obi | added Ada Obi to the members");
    assert_string_equal(entry.changes[0]->after, "ada");
    WORDED(team, "'members':['a','b']", "'members':['b','c','d'],'restricted':true",
           "replaced a with c, d in the members | turned on \"restricted\"");
    WORDED(
        service, "'runbook_url':'https://a.example/x','manager':'a'", "'policy':'p','manager':'b'",
        "changed the owner from a to b | set the escalation policy to p | removed the runbook URL");
    WORDED(schedule, "'layers':[{'name':'day','users':['a','b']}]",
           "'layers':[{'name':'day','users':['b','a'],'hours':[{'starts':'09:00'}]}]",
           "rotation day: changed the order of the users | rotation day: added one entry to the "
           "hours");
    WORDED(runbook, "'body':'one\\ntwo\\nthree'", "'body':'one\\n2\\nthree'", "edited the body");
    assert_string_equal(entry.changes[0]->before, "two");
    assert_string_equal(entry.changes[0]->after, "2");
    WORDED(team, "'chat_channel':'[redacted]'", "'chat_channel':'#a'",
           "may have changed the chat channel, which was redacted");
}

// Returns "5m" for a comment with "Absent: 5 minutes", or NULL.
static const char *stated_default(const char *comment)
{
    const char *stated = comment ? strstr(comment, "bsent: ") : NULL;
    char *unit = NULL;
    long n = stated ? strtol(stated + strlen("bsent: "), &unit, 10) : 0;

    return n > 0 ? wf_arena_printf(&arena, "%ld%c", n, unit[1]) : NULL;
}

// Returns how many of the type's durations have a default.
static int check_defaults(json_t *comments, const ProtobufCMessageDescriptor *type)
{
    int n = 0;

    for (const ProtobufCFieldDescriptor *f = type->fields; f < type->fields + type->n_fields; f++) {
        const char *value = stated_default(json_string_value(
            json_object_get(comments, wf_arena_printf(&arena, "%s.%s", type->name, f->name))));
        if (!value || f->descriptor != &google__protobuf__duration__descriptor)
            continue;
        differences(type, "", wf_arena_printf(&arena, "'%s':'7s'", f->name));
        assert_string_equal(entry.changes[0]->before,
                            wf_arena_printf(&arena, "%s (default)", value));
        n++;
    }
    return n;
}

static void an_unset_duration_shows_the_default_that_the_api_states(void **state)
{
    const ProtobufCMessageDescriptor *event = &wf__config_changed__descriptor;
    json_t *comments = wf_schema_comments(schema);
    int n = check_defaults(comments, &wf__policy_step__descriptor);

    (void)state;
    for (unsigned i = 0; i < event->n_fields; i++)
        if (event->fields[i].type == PROTOBUF_C_TYPE_MESSAGE)
            n += check_defaults(comments, event->fields[i].descriptor);
    json_decref(comments);
    assert_true(n >= 14);
    WORDED(policy, STEPS("{'users':['a']}"), STEPS(STEP("a", 720)),
           "escalation step 1: changed the wait from 5m (default) to 12m");
    WORDED(service, "'ack_timeout':'60s','idle_timeout':'60s'", "",
           "changed the ack timeout from 1m to 30m (default) | removed the idle timeout");
}

static void private_values_are_hidden(void **state)
{
    (void)state;
    WORDED(webhook, "'url':'https://h.example/a1'",
           "'url':'https://h.example/b2','headers':['X-K: v']",
           "changed the URL | added X-K: [hidden] to the headers");
    assert_string_equal(entry.changes[0]->after, "https://h.example/[hidden]");
    WORDED(stakeholder, "'emails':['a@x.example']", "'emails':['a@x.example','b@x.example']",
           "added one entry to the emails");
    assert_string_equal(entry.changes[0]->after, "[hidden], [hidden]");
    WORDED(customer, NULL, "'contact_phone':'555 0100'", "contact phone: [hidden]");
    WORDED(silence, "", "'comment':'Ask Bo <bo@x.example> or +1 (555) 123-0100, password=hunter22'",
           "set the comment to Ask Bo <[hidden]> or [hidden], password=[hidden]");
}

#define KEY_BETWEEN(key, last)                                                                     \
    "'body':'Use\\n-----BEGIN PRIVATE KEY-----\\n" key "\\n-----END PRIVATE KEY-----\\n" last "'"

static void changed_lines_show_no_part_of_a_secret(void **state)
{
    (void)state;
    WORDED(runbook, KEY_BETWEEN("MIIEold", "stop"), KEY_BETWEEN("MIIEnew", "stop"),
           "edited the body");
    assert_string_equal(entry.changes[0]->before, "[hidden]");
    assert_string_equal(entry.changes[0]->after, "[hidden]");
    WORDED(runbook, KEY_BETWEEN("MIIEold", "stop"), KEY_BETWEEN("MIIEnew", "start"),
           "edited the body");
    assert_string_equal(entry.changes[0]->before, "stop");
    assert_string_equal(entry.changes[0]->after, "start");
}

static void a_long_list_is_shortened_but_its_change_is_named(void **state)
{
    const char *members = "'u0'";

    (void)state;
    for (int i = 1; i < 999; i++)
        members = wf_arena_printf(&arena, "%s,'user-%d'", members, i);
    WORDED(team, wf_arena_printf(&arena, "'members':[%s]", members),
           wf_arena_printf(&arena, "'members':[%s,'new']", members), "added new to the members");
    assert_in_range(strlen(entry.changes[0]->after), 4000, 4100);
    WORDED(team, wf_arena_printf(&arena, "'members':[%s]", members), "",
           "removed 999 entries from the members");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(steps_are_matched_with_their_earlier_versions),
        cmocka_unit_test(each_kind_of_value_is_worded),
        cmocka_unit_test(an_unset_duration_shows_the_default_that_the_api_states),
        cmocka_unit_test(private_values_are_hidden),
        cmocka_unit_test(changed_lines_show_no_part_of_a_secret),
        cmocka_unit_test(a_long_list_is_shortened_but_its_change_is_named),
    };

    return cmocka_run_group_tests(tests, set_up, tear_down);
}
