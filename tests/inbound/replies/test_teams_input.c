// SPDX-License-Identifier: Apache-2.0
#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "check.h"
#include "domain/pager/delivery/chat_command.h"
#include "inbound/replies/chat_input.h"
#include "inbound/replies/teams_form.h"
#include "inbound/replies/teams_input.h"

#define PERSONAL "'conversation':{'id':'a:1','conversationType':'personal','tenantId':'T'}"
#define THREAD   "'conversation':{'id':'19:c;messageid=7','conversationType':'channel'}"
#define MENTION(text, id)                                                                          \
    "{'type':'mention','text':'<at>" text "</at>','mentioned':{'id':'" id "'}}"
#define BOT MENTION("Watchfire", "28:bot")

static struct wf_arena arena;
static struct wf_chat_input in;
static struct wf_teams_envelope envelope;

// members is JSON with ' for ". Its members replace the usual ones.
static char *activity(const char *type, const char *members)
{
    char *text =
        wf_arena_printf(&arena,
                        "{'type':'%s','id':'1','channelId':'msteams','from':{'id':'29:me'},"
                        "'serviceUrl':'https://s/','recipient':{'id':'28:bot'},%s}",
                        type, members);
    for (char *p = text; (p = strchr(p, '\''));)
        *p = '"';
    return text;
}

static int read_activity(const char *type, const char *members)
{
    return wf_chat_input_read(&in, &arena, WF__CHANNEL__TEAMS_BOT, activity(type, members), NULL);
}

static const char *typed(const char *text, const char *entities)
{
    const char *members =
        wf_arena_printf(&arena, THREAD ",'text':'%s','entities':[%s]", text, entities);
    assert_int_equal(read_activity("message", members), WF_OK);
    return in.command.text;
}

static int press(const char *verb, const char *data)
{
    return read_activity("invoke",
                         wf_arena_printf(&arena,
                                         PERSONAL ",'name':'adaptiveCard/action',"
                                                  "'value':{'action':{'verb':'%s','data':{%s}}}",
                                         verb, data));
}

static const char *value(const char *name)
{
    return wf_chat_value(in.command.values, in.command.n_values, name);
}

static void a_channel_is_heard_only_with_a_mention_of_the_bot(void **state)
{
    (void)state;
    assert_string_equal(typed("<at>Watchfire</at>&nbsp;ack\u00a04\\r\\n", BOT), "ack 4");
    assert_int_equal(in.source, WF_CHAT_TYPED);
    assert_string_equal(in.command.member, "29:me");
    assert_string_equal(in.command.channel_id, "19:c;messageid=7");
    assert_false(in.in_direct_chat);
    assert_string_equal(typed("ack 4 <at>Watchfire</at>", BOT), "ack 4");
    assert_string_equal(typed("<quoted messageId=\\'5\\'/> <at>Watchfire</at> who", BOT), "who");

    typed("ack 4", "");
    assert_int_equal(in.source, WF_CHAT_EVENT);
    typed("<at>Watchfire</at> ack 4", MENTION("Watchfire", "29:namesake"));
    assert_int_equal(in.source, WF_CHAT_EVENT);

    read_activity("message",
                  PERSONAL ",'text':'note a &lt; b &amp;amp; c','localTimezone':'Asia/Tokyo'");
    assert_string_equal(in.time_zone, "Asia/Tokyo");
    assert_string_equal(in.command.text, "note a < b &amp; c");
    assert_true(in.in_direct_chat);
}

static void the_bots_typed_name_is_skipped(void **state)
{
    (void)state;
    read_activity("message", PERSONAL ",'text':'@Watchfire  ack 4'");
    assert_string_equal(in.command.text, "ack 4");
    assert_string_equal(typed("<at>Watchfire</at> /watchfire who", BOT), "who");
    assert_string_equal(typed("<at>Watchfire</at> note /watchfire", BOT), "note /watchfire");
}

static void bots_and_edits_give_no_commands(void **state)
{
    (void)state;
    read_activity("message", PERSONAL ",'text':'ack 4','from':{'id':'28:other'}");
    assert_int_equal(in.source, WF_CHAT_EVENT);
    read_activity("messageUpdate", PERSONAL ",'text':'ack 4'");
    assert_int_equal(in.source, WF_CHAT_EVENT);
    read_activity("message", PERSONAL ",'text':'ack 4','id':''");
    assert_int_equal(in.source, WF_CHAT_EVENT);
}

static void every_mention_is_one_word(void **state)
{
    (void)state;
    assert_string_equal(
        typed("<at>Watchfire</at> page <at>Alex</at><at>Alex</at>, <at>Cy Li</at>help", BOT
              "," MENTION("Alex", "29:a") "," MENTION("Alex", "29:b") "," MENTION("Cy Li", "29:c")),
        "page <@29:a|Alex> <@29:b|Alex>, <@29:c|Cy\u00a0Li> help");
    assert_string_equal(
        typed("<at>Watchfire</at> page <at>Ada</at>&nbsp;<at>Lovelace</at> <at>db</at> now", BOT
              "," MENTION("Ada", "29:a") "," MENTION("Lovelace", "29:a") "," MENTION("db", "dGFn")),
        "page <@29:a|Ada\u00a0Lovelace> @db now");
    assert_string_equal(
        typed("<at>Watchfire</at> page <at>bob</at>", BOT "," MENTION("bob", "29:guest")),
        "page <@29:guest|Bob>");

    const char *name = wf_arena_printf(&arena, "%0300d&gt;|", 0);
    const char *text = typed(wf_arena_printf(&arena, "<at>Watchfire</at> <at>%s</at>", name),
                             wf_arena_printf(&arena, BOT "," MENTION("%s", "29:a"), name));
    assert_string_equal(wf_mention_member(&arena, text), "29:a");
}

static void the_id_is_the_activitys_in_its_conversation(void **state)
{
    (void)state;
    read_activity("message", PERSONAL ",'text':'ack'");
    const char *id = in.command.id;
    read_activity("message", PERSONAL ",'text':'ack'");
    assert_string_equal(in.command.id, id);
    read_activity("message", PERSONAL ",'text':'ack','id':'2'");
    assert_string_not_equal(in.command.id, id);
    typed("<at>Watchfire</at> ack", BOT);
    assert_string_not_equal(in.command.id, id);
}

static void buttons_are_answers_or_commands(void **state)
{
    (void)state;
    assert_int_equal(press("resolve", "'token':'t'"), WF_OK);
    assert_int_equal(in.source, WF_CHAT_ALERT_BUTTON);
    assert_int_equal(in.answer, WF__ANSWER__RESOLVE);
    assert_string_equal(in.token, "t");

    assert_int_equal(press("command", "'command':'ALT-7','menu':'m1','m0':'move','m1':'snooze'"),
                     WF_OK);
    assert_string_equal(in.command.text, "snooze ALT-7");
    assert_true(in.command.pressed);
    assert_int_equal(press("command", "'command':'without-quorum note INC-1 x'"), WF_OK);
    assert_true(in.command.without_quorum);
    assert_string_equal(in.command.text, "note INC-1 x");

    assert_int_equal(press("command", "'command':'ALT-7','menu':'m1'"), WF_INVALID_ARGUMENT);
    assert_int_equal(press("other", "'command':'ack'"), WF_INVALID_ARGUMENT);
    assert_int_equal(press("form", "'form':'declare'"), WF_INVALID_ARGUMENT);
}

static void a_form_gives_its_values_and_local_times(void **state)
{
    static const char data[] =
        "'form':'update','subject':'INC-4','read_seq':'12','card':'c',"
        "'zone':'Asia/Tokyo','field.body':' Down ','list.parts':'api,web',"
        "'time.from':'14:30','date.from':'2027-01-10','date.until':'2027-01-11',"
        "'date.none':'','time.none':''";
    (void)state;
    assert_int_equal(press("form", data), WF_OK);
    assert_true(in.command.from_form);
    assert_string_equal(in.command.text, "update");
    assert_string_equal(value("incident"), "INC-4");
    assert_string_equal(value("read_seq"), "12");
    assert_string_equal(value("body"), "Down");
    assert_int_equal(in.command.n_values, 7);
    assert_string_equal(in.command.values[4]->value, "web");
    assert_int_equal(in.n_local_times, 2);
    assert_string_equal(in.local_times[0]->value, "2027-01-10T14:30");
    assert_string_equal(in.local_times[1]->value, "2027-01-11T00:00");
    assert_string_equal(in.time_zone, "Asia/Tokyo");

    const char *id = in.command.id;
    press("form", data);
    assert_string_equal(in.command.id, id);
    press("form", wf_arena_printf(&arena, "%s,'card':'d'", data));
    assert_string_not_equal(in.command.id, id);
}

static bool in_tokyo(const char *name, wf_unix_ms at, int64_t *offset_ms,
                     char abbreviation[WF_ZONE_ABBREVIATION_SIZE])
{
    (void)name;
    (void)at;
    *abbreviation = '\0';
    *offset_ms = 9LL * 3600 * 1000;
    return true;
}

static void a_form_is_a_card_with_inputs(void **state)
{
    static const struct wf_chat_option kinds[] = {{"a", "A"}, {"b", "B"}, {"c", "C"}, {0}};
    static const struct wf_chat_form layout = {
        "Title",
        "Send",
        "text",
        true,
        {{"kinds", "Kinds", WF_CHAT_SEVERAL, .options = kinds},
         {"from", "From", WF_CHAT_TIME, .optional = true},
         {"service", "Service", WF_CHAT_ONE, .optional = false},
         {"omitted", "Omitted", WF_CHAT_ONE, .optional = true}}};
    Wf__ChatForm form = WF__CHAT_FORM__INIT;
    (void)state;
    form.name = "cover";
    wf_chat_value_add(&arena, &form.values, &form.n_values, "kinds", "c");
    wf_chat_value_add(&arena, &form.values, &form.n_values, "kinds", "a");
    wf_chat_value_add(&arena, &form.values, &form.n_values, "from", "1799605800"); // 18:30 UTC
    json_t *card = wf_teams_form(&arena, &layout, &form, "f1",
                                 (struct wf_time_zone){"Asia/Tokyo", in_tokyo}, json_array());
    const json_t *body = json_object_get(card, "body");
    const char *const expected[][3] = {{"Input.ChoiceSet", "list.kinds", "a,c"},
                                       {"Input.Date", "date.from", "2027-01-11"},
                                       {"Input.Time", "time.from", "03:30"},
                                       {"Input.Text", "field.service", ""}};
    assert_int_equal(json_array_size(body), 5);
    for (size_t i = 0; i < 4; i++) {
        const char *type, *id, *shown = "";
        assert_int_equal(json_unpack(json_array_get(body, i + 1), "{ss ss s?s}", "type", &type,
                                     "id", &id, "value", &shown),
                         0);
        assert_string_equal(type, expected[i][0]);
        assert_string_equal(id, expected[i][1]);
        assert_string_equal(shown, expected[i][2]);
    }
    char *data = json_dumps(
        json_object_get(json_array_get(json_object_get(card, "actions"), 0), "data"), JSON_EMBED);
    assert_int_equal(press("form", data), WF_OK);
    assert_string_equal(in.command.text, "cover");
    assert_string_equal(in.time_zone, "Asia/Tokyo");
    free(data);
    json_decref(card);
}

// Returns "KIND:ID=NAME" for each place, with "-" before a removed one.
static const char *places(const char *type, const char *members)
{
    const char *text = "";
    assert_int_equal(wf_teams_envelope_read(&envelope, &arena, activity(type, members), NULL),
                     WF_OK);
    for (size_t i = 0; i < envelope.places.n_places; i++) {
        const Wf__ChatPlace *p = envelope.places.places[i];
        text = wf_arena_printf(&arena, "%s%s%s%c:%s=%s", text, i ? " " : "", p->removed ? "-" : "",
                               "?TCP"[p->kind], p -> id, p -> name);
    }
    return text;
}

static void activities_tell_where_the_bot_is(void **state)
{
#define TEAM(more) THREAD ",'channelData':{'team':{'id':'t','name':'Ops'}" more "}"
    (void)state;
    assert_string_equal(
        places("installationUpdate", "'action':'add'," TEAM(",'channel':{'id':'t'}")),
        "T:t=Ops C:t=");
    assert_string_equal(envelope.places.service_url, "https://s/");
    assert_string_equal(places("message", TEAM(",'channel':{'id':'c'}")), "T:t=Ops");
    assert_string_equal(places("conversationUpdate", TEAM(",'channel':{'id':'c','name':'Db'}")),
                        "T:t=Ops C:c=Db");
    assert_string_equal(
        places("conversationUpdate", TEAM(",'channel':{'id':'c'},'eventType':'channelDeleted'")),
        "T:t=Ops -C:c=");
    assert_string_equal(places("conversationUpdate", "'membersRemoved':[{'id':'29:x'}]," TEAM("")),
                        "T:t=Ops");
    assert_string_equal(
        places("conversationUpdate", "'membersRemoved':[{'id':'28:bot'}]," TEAM("")), "-T:t=Ops");
    assert_string_equal(places("conversationUpdate", TEAM(",'eventType':'teamDeleted'")),
                        "-T:t=Ops");
    assert_string_equal(places("message", PERSONAL), "P:29:me=");
    assert_string_equal(places("installationUpdate", "'action':'remove'," PERSONAL), "-P:29:me=");
}

static void an_activity_has_one_tenant(void **state)
{
    (void)state;
    places("message", PERSONAL ",'channelData':{'tenant':{'id':'t'}}");
    assert_string_equal(envelope.tenant, "T");
    places("message", THREAD ",'channelData':{'tenant':{'id':'U'}}");
    assert_string_equal(envelope.tenant, "U");
    places("message", PERSONAL ",'channelData':{'tenant':{'id':'U'}}");
    assert_string_equal(envelope.tenant, "");
    assert_int_equal(wf_teams_envelope_read(&envelope, &arena,
                                            activity("message", "'channelId':'webchat'"), NULL),
                     WF_INVALID_ARGUMENT);
    assert_int_equal(wf_teams_envelope_read(&envelope, &arena, "", NULL), WF_INVALID_ARGUMENT);
}

// Each of these inputs has the same name once it is cut, and so refers to the one long date.
static void a_long_value_is_not_copied_for_each_input(void **state)
{
    enum { INPUTS = 200, DATE_BYTES = 100000, MEMORY_MAX = 20 * DATE_BYTES };
    const char *name = wf_arena_printf(&arena, "%0*d", WF_NAME_MAX, 0), *inputs = "";

    (void)state;
    for (int i = 0; i < INPUTS; i++)
        inputs = wf_arena_printf(&arena, "%s,'date.%s%d':''", inputs, name, i);
    const char *data = wf_arena_printf(&arena, "'form':'away','card':'1','date.%s':'%0*d'%s", name,
                                       DATE_BYTES, 0, inputs);
    size_t before = arena.total;
    assert_int_equal(press("form", data), WF_OK);
    assert_true(arena.total - before < MEMORY_MAX);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_channel_is_heard_only_with_a_mention_of_the_bot),
        cmocka_unit_test(the_bots_typed_name_is_skipped),
        cmocka_unit_test(bots_and_edits_give_no_commands),
        cmocka_unit_test(every_mention_is_one_word),
        cmocka_unit_test(the_id_is_the_activitys_in_its_conversation),
        cmocka_unit_test(buttons_are_answers_or_commands),
        cmocka_unit_test(a_form_gives_its_values_and_local_times),
        cmocka_unit_test(a_long_value_is_not_copied_for_each_input),
        cmocka_unit_test(a_form_is_a_card_with_inputs),
        cmocka_unit_test(activities_tell_where_the_bot_is),
        cmocka_unit_test(an_activity_has_one_tenant),
    };
    wf_arena_init_sure(&arena);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    wf_arena_free(&arena);
    return failed;
}
