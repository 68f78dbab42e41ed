// SPDX-License-Identifier: Apache-2.0
// The rules by themselves. system.wording checks them against what a real cluster stores.
#include "domain/wording/describe.h"

#include <string.h>

#include "check.h"
#include "domain/wording/problems.h"
#include "net/rpc/json.h"

#define ADA "'actor':{'name':'ada','kind':1,'role':2},"

static struct wf_arena arena;
static struct wf_schema *schema;
static struct wf_audience to;

static const char *bob; // the current display name of bob-ng

static const char *display_name(void *ctx, const char *user)
{
    (void)ctx;
    if (strcmp(user, "bob-ng") == 0)
        return bob;
    return strcmp(user, "ada") == 0    ? "Ada King"
           : strcmp(user, "dana") == 0 ? "Dana <D> {1}"
                                       : NULL;
}

// Resources whose ID contains "-1" have a display name.
static const char *resource_name(void *ctx, const char *kind, const char *id)
{
    (void)ctx;
    return strstr(id, "-1") ? wf_arena_printf(&arena, "[%s]", kind) : NULL;
}

static bool in_kolkata(const char *name, wf_unix_ms at, int64_t *offset_ms,
                       char abbreviation[WF_ZONE_ABBREVIATION_SIZE])
{
    (void)at;
    *offset_ms = 330 * 60000LL;
    memcpy(abbreviation, "IST", sizeof "IST");
    return strcmp(name, "Asia/Kolkata") == 0;
}

static int begin(void **state)
{
    struct wf_schema_source source = wf_schema_embedded();
    struct wf_err err;
    (void)state;
    wf_arena_init_sure(&arena);
    to = (struct wf_audience){.arena = &arena,
                              .display_name = display_name,
                              .resource_name = resource_name,
                              .zone = {"Asia/Kolkata", in_kolkata}};
    return wf_schema_new(&source, &schema, &err);
}

static int end(void **state)
{
    (void)state;
    wf_schema_free(schema);
    wf_arena_free(&arena);
    return 0;
}

static void *parse(const ProtobufCMessageDescriptor *type, const char *members)
{
    char *json = wf_arena_printf(&arena, "{%s}", members);
    ProtobufCMessage *m;
    struct wf_err err;
    for (char *p = json; (p = strchr(p, '\''));)
        *p = '"';
    if (wf_json_read(schema, type, json, strlen(json), &arena, &m, &err) != WF_OK)
        fail_msg("%s in %s", err.msg, json);
    return m;
}

static Wf__Event *described(const char *members)
{
    Wf__Event *e = parse(&wf__event__descriptor, members);
    const char *stored = wf_arena_text(&arena, e->text);
    wf_describe_event(&to, e);
    assert_string_equal(e->text, stored);
    return e;
}

static void events_are_worded_from_their_fields(void **state)
{
    static const char *const cases[][2] = {
        {ADA "'text':'Ada L made the routing key key-9 for "
             "web','access':{'object':5,'action':1,'name':'key-9'}",
         "Ada King created an integration key for web"},
        {ADA
         "'text':'Ada L made the vital signups','config':{'action':1,'vital':{'name':'signups'}}",
         "Ada King created the health metric signups"},
        {ADA "'text':'x','incidentId':'INC-4','stateChanged':{'from':4,'to':1,'reason':'back'}",
         "Ada King reopened INC-4: back"},
        {ADA "'text':'x','sitrep':{'number':2,'version':1,'whatIsBroken':'DNS'}",
         "Ada King posted sitrep 2: DNS"},
        {ADA "'text':'Ada L corrected INC-4: severity: SEV1','updated':{'id':'INC-4'}",
         "Ada King changed the severity of INC-4 to SEV1"},
        {ADA "'text':'Ada L corrected INC-4: severity: SEV1, services','updated':{'id':'INC-4'}",
         "Ada King updated INC-4: severity: SEV1, services"},
        {ADA "'note':{'text':'Rolled back'}", "Ada King added a note: Rolled back"},
        {"'actor':{'name':'ada','kind':1,'role':4},'text':'Ada (admin) resolved INC-4',"
         "'incidentId':'INC-4','stateChanged':{'from':1,'to':4}",
         "Ada King (admin) resolved INC-4"},
        {"'text':'ALT-1 comes to dana (a commander, and no other comes), bob (step 2, by name) and "
         "3 more','pager':{'action':2,'alertId':'ALT-1'}",
         "ALT-1 is assigned to Dana <D> {1} (incident commander; nobody else has accepted), bob "
         "(step 2, named directly) and 3 more"},
        {"'text':'ALT-1 to ada by EMAIL: mail has taken it (250 OK)','pager':{'action':9}",
         "ALT-1 to Ada King by email: accepted by mail (250 OK)"},
        {"'actor':{'name':'key-9','kind':2,'role':5},'text':'Its source resolved ALT-1',"
         "'pager':{'action':7,'alertId':'ALT-1'}",
         "The integration resolved ALT-1"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        assert_string_equal(described(cases[i][0])->description, cases[i][1]);
    assert_false(to.has_time);
}

static void resources_are_shown_by_their_display_names(void **state)
{
    static const char *const cases[][2] = {
        {"'text':'ALT-1 of s-1 is ERROR: x','pager':{'action':1,'alertId':'ALT-1','service':'s-1'}",
         "ALT-1 triggered on [service] (error): x"},
        {"'text':'ALT-2 is held back by ALT-1 of its dependency "
         "s-1','pager':{'action':20,'alertId':'ALT-2'}",
         "ALT-2 is waiting for ALT-1 of its dependency [service]"},
        {"'text':'ALT-1 to ada by SMS: vm sends through "
         "p-1','pager':{'action':8,'node':'vm','provider':'p-1'}",
         "ALT-1 to Ada King by SMS: sending through [provider] (from server vm)"},
        {ADA "'text':'Ada made the team t-1','config':{'action':1,'team':{'name':'t-1'}}",
         "Ada King created the team [team]"},
        {ADA "'text':'ada added action 2 (ada, by 2027-01-30): "
             "T','action':{'number':2,'owner':'ada','title':'T'}",
         "Ada King added action 2 (Ada King, by 2027-01-30): T"},
        {"'text':'Probe p-1 is down','probe':{'probe':'p-1'}", "Probe [probe] is down"},
        {ADA "'note':{'text':'ALT-3 of s-1 belongs to this: 5xx'}",
         "Ada King attached ALT-3 on [service]: 5xx"},
        {ADA "'text':'Ada deleted the team "
             "t','config':{'action':3,'team':{'name':'t','displayName':'Ops'}}",
         "Ada King deleted the team Ops"},
        {ADA "'text':'Ada made the routing key key-1 for "
             "s-1','access':{'object':5,'action':1,'name':'key-1'}",
         "Ada King created the integration key [integration] for [service]"},
        {ADA "'text':'Ada adopted silence/q-1 (silence of s) from "
             "dana','access':{'object':200,'action':200,'name':'silence/q-1'}",
         "Ada King took ownership of the silence [silence] from Dana <D> {1}"},
        {ADA "'text':'Ada removed bob and revoked their tokens; still named by team t-1, schedule "
             "s-1 and 2 more; "
             "nobody is on call in s-1 from 2027-01-04T00:00:00Z until 2027-01-05T00:00:00Z',"
             "'access':{'object':1,'action':3,'name':'bob'}",
         "Ada King removed bob and revoked their tokens; still named by team [team], schedule "
         "[schedule] and 2 more; "
         "nobody is on call in [schedule] from 2027-01-04 05:30 IST until 2027-01-05 05:30 IST"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        assert_string_equal(described(cases[i][0])->description, cases[i][1]);
}

static void findings_name_their_subject(void **state)
{
    static const struct {
        enum wf_problem_code code;
        const char *finding, *values, *problem, *description;
    } cases[] = {
        {WF_PROBLEM_NO_POLICY, "'subject':'service s-1'", "", "it has no escalation policy",
         "service [service] has no escalation policy"},
        {WF_PROBLEM_GAP, "'subject':'schedule s-1','problem':'nobody is on call'", NULL,
         "nobody is on call", "schedule [schedule]: nobody is on call"},
        {WF_PROBLEM_MONITORS_SILENCED, "'subject':'silence q-1'",
         "'text':'probe p-1 and health metric v-1'",
         "it would cover the alerts of probe p-1 and health metric v-1",
         "silence [silence] would cover the alerts of probe [probe] and health metric [vital]"},
        {WF_PROBLEM_BACKUPS_UNSAFE, "'subject':'node fra-1'", "'detail':'<{it}>'",
         "its backups are failing: <{it}>", "server fra-1’s backups are failing: <{it}>"},
        {WF_PROBLEM_MAILBOX_UNREADABLE, "'subject':'mailbox m-1','problem':'it is locked'", NULL,
         "it is locked", "mailbox [mailbox]: it is locked"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        Wf__DoctorFinding *f = parse(&wf__doctor_finding__descriptor, cases[i].finding);
        wf_describe_finding(
            &to, cases[i].code,
            cases[i].values ? parse(&wf__message_facts__descriptor, cases[i].values) : NULL, f);
        assert_string_equal(f->problem, cases[i].problem);
        assert_string_equal(f->description, cases[i].description);
    }
}

static void times_are_in_the_given_zone(void **state)
{
    static const char held[] =
        "'text':'ALT-1 is held back by the silence x until 2026-12-30T20:00:00Z [no quorum, region "
        "fra, 09:05:07 UTC]','pager':{'action':20,'alertId':'ALT-1','noQuorum':'fra',"
        "'spooledAt':'2026-12-30T09:05:07Z'}";
    (void)state;
    assert_string_equal(described(held)->description,
                        "ALT-1 is silenced by the silence x until 2026-12-31 01:30 IST [no "
                        "quorum, region fra, 2026-12-30 14:35:07 IST]");
    assert_true(to.has_time);
    to.zone.name = "Nowhere/Else";
    assert_non_null(strstr(described(held)->description, "until 2026-12-30 20:00 UTC"));
}

static void users_text_stays_as_it_is(void **state)
{
    Wf__Page chat = WF__PAGE__INIT;
    (void)state;
    assert_string_equal(
        described("'text':'ALT-1 of web is CRITICAL: x is now ERROR: {actor} comes "
                  "to $ * <a>','pager':{'action':1,'alertId':'ALT-1','service':'web'}")
            ->description,
        "ALT-1 triggered on web (critical): x is now ERROR: {actor} comes to $ * <a>");
    chat.kind = WF__PAGE_KIND__CHAT;
    chat.text = "New: Ada declared INC-1: Billing comes to a halt";
    assert_string_equal(wf_describe_page(&to, &chat), chat.text);
    chat.alert = 4;
    chat.text = "ALT-4 comes to ada (step 2, by name)";
    assert_string_equal(wf_describe_page(&to, &chat),
                        "ALT-4 now pages Ada King (step 2, named directly)");
}

static void quoted_text_and_names_do_not_change_the_action(void **state)
{
    static const char *const cases[][2] = {
        {ADA "'text':'Ada gave task 1 to Ada: who added task "
             "queues','task':{'number':1,'title':'T','owner':'ada'}",
         "Ada King assigned task 1 to Ada King: T"},
        {ADA "'text':'Ada adopted tok-6 (token of bob: x revoked token a (b) of c) from bob',"
             "'access':{'object':200,'action':200,'name':'tok-6'}",
         "Ada King took ownership of a resource (token of bob: x revoked token a (b) of c) from "
         "bob"},
        {ADA "'text':'E added the contact x deleted the contact con-9 (SMS) of ada',"
             "'config':{'action':3,'contact':{'id':'con-9','user':'ada','channel':2}}",
         "Ada King deleted a contact method (SMS) of Ada King"},
        {ADA "'text':'The time-out resolved ALT-4','pager':{'action':7,'alertId':'ALT-4'}",
         "Ada King resolved ALT-4"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        assert_string_equal(described(cases[i][0])->description, cases[i][1]);
}

// then: his name in the sentence, as JSON. now: his name today, or NULL if he has left.
static const char *by_bob(const char *then, const char *now, const char *format)
{
    bob = now;
    return described(wf_arena_printf(&arena, "'actor':{'name':'bob-ng','kind':1,'role':4},%s",
                                     wf_arena_printf(&arena, format, then)))
        ->description;
}

static void punctuation_in_a_name_does_not_change_the_wording(void **state)
{
    static const char *const names[][2] = {{"Robert \\\"Bob\\\" Ng", "Robert \"Bob\" Ng"},
                                           {"Robert Bob Ng: SRE", "Robert Bob Ng: SRE"},
                                           {"Bob (he/him)", "Bob (he/him)"}};
    static const char key[] =
        "'text':'%s made the routing key key-12 for s-1',"
        "'access':{'object':'ACCESS_OBJECT_ROUTING_KEY','action':1,'name':'key-12'}";
    static const char *const cases[][2] = {
        {key, "%s created the integration key [integration] for [service]"},
        {"'text':'%s (admin) added a link: x','link':{'title':'x'}", "%s (admin) added a link: x"},
        {"'text':'%s added 2: a, b','tickets':{'tickets':2}",
         "%s added 2 of the support tickets. Total: 2, unanswered: 0"},
        {"'text':'ALT-4 is a call by %s: Help','pager':{'action':1,'alertId':'ALT-4'}",
         "%s requested responders in ALT-4: Help"},
    };
    (void)state;
    for (size_t n = 0; n < sizeof names / sizeof *names; n++) {
        for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
            assert_string_equal(by_bob(names[n][0], names[n][1], cases[i][0]),
                                wf_arena_printf(&arena, cases[i][1], names[n][1]));
        assert_string_equal(by_bob(names[n][0], "Robert", key),
                            wf_arena_printf(&arena, cases[0][1], "Robert"));
        assert_string_equal(by_bob(names[n][0], NULL, key),
                            wf_arena_printf(&arena, cases[0][1], names[n][1]));
    }
}

static void the_stored_text_is_the_fallback(void **state)
{
    static const char *const cases[] = {
        "'text':'An event of a later version'",
        ADA "'text':'Ada did something new','access':{'object':2}",
        "'text':'An action without a rule','pager':{'action':22}",
        // Bob has left, and only the sentence still has his name.
        "'actor':{'name':'bob','kind':1},'text':'Bob B added a link: x','link':{'title':'x'}",
        ADA "'text':'[redacted]','redactedBy':9,'link':{'title':'secret'}",
        ADA "'text':'Ada added task [redacted]','redactedBy':9,'task':{'title':'secret'}",
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const Wf__Event *e = described(cases[i]);
        assert_string_equal(e->description, e->text);
    }
}

static void a_timeline_gets_the_text_without_its_actor(void **state)
{
    (void)state;
    assert_string_equal(described(ADA "'text':'x','link':{'url':'https://x'}")->short_description,
                        "added a link: https://x");
    assert_string_equal(
        described(ADA "'text':'x','announcement':'@all: IC -> Ada','role':{}")->short_description,
        "Ada is now the incident commander");
    assert_string_equal(described("'actor':{'name':'fra-1','kind':'ACTOR_KIND_NODE'},"
                                  "'text':'Watchfire offered IC to Ada','role':{}")
                            ->short_description,
                        "offered IC to Ada");
}

static void a_timeline_has_no_shorthand(void **state)
{
    static const char *const cases[][2] = {
        {"@all: IC -> Ada King", "Ada King is now the incident commander"},
        {"[DRILL] @all: Ops (db) -> Ada", "Ada is now the operations lead for db"},
        {"@all: Scribe -> nobody", "The incident has no scribe now"},
        {"@all: Incident Resolved", "Incident Resolved"},
        {"@all: INC-2 Is a Duplicate of INC-1", "INC-2 was merged into INC-1"}};

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        Wf__TimelineLine line = WF__TIMELINE_LINE__INIT;
        line.text = cases[i][0];
        wf_describe_timeline_line(
            &to, &line,
            described(wf_arena_printf(&arena, ADA "'text':'x','announcement':'%s','role':{}",
                                      line.text)));
        assert_string_equal(line.description, cases[i][1]);
    }
}

static void a_long_field_is_cut_between_characters(void **state)
{
    const char *text = "x";
    (void)state;
    for (int i = 0; i < 400; i++)
        text = wf_arena_printf(&arena, "%sż", text);
    const Wf__Event *e = described(wf_arena_printf(&arena, ADA "'note':{'text':'%s'}", text));
    assert_string_equal(e->description,
                        wf_arena_printf(&arena, "Ada King added a note: %.299s…", text));
}

static void an_audit_entry_keeps_its_token(void **state)
{
    Wf__AuditEntry entry = WF__AUDIT_ENTRY__INIT;
    (void)state;
    entry.message = "Ada made the policy p [tok-3]";
    wf_describe_audit_entry(
        &to, &entry,
        described(ADA
                  "'text':'Ada made the policy p','config':{'action':1,'policy':{'name':'p'}}"));
    assert_string_equal(entry.description, "Ada King created the escalation policy p [tok-3]");
    wf_describe_audit_entry(&to, &entry, NULL);
    assert_string_equal(entry.description, entry.message);
}

static void risks_get_codes(void **state)
{
    Wf__Risk *r = parse(&wf__risk__descriptor,
                        "'kind':2,'user':'ada','text':'ada has no contact for urgent pages'");
    (void)state;
    wf_describe_risk(&to, r);
    assert_string_equal(r->code, "NO_CONTACT_METHOD");
    assert_string_equal(r->description, "Ada King has no contact method for urgent pages");
    r = parse(&wf__risk__descriptor, "'kind':1,'text':'nobody is on call'");
    wf_describe_risk(&to, r);
    assert_string_equal(r->code, "GAP");
    assert_string_equal(r->description, r->text);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, end)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(events_are_worded_from_their_fields),
        TEST(resources_are_shown_by_their_display_names),
        TEST(findings_name_their_subject),
        TEST(times_are_in_the_given_zone),
        TEST(users_text_stays_as_it_is),
        TEST(quoted_text_and_names_do_not_change_the_action),
        TEST(punctuation_in_a_name_does_not_change_the_wording),
        TEST(the_stored_text_is_the_fallback),
        TEST(a_timeline_gets_the_text_without_its_actor),
        TEST(a_timeline_has_no_shorthand),
        TEST(a_long_field_is_cut_between_characters),
        TEST(an_audit_entry_keeps_its_token),
        TEST(risks_get_codes),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
