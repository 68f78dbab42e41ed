// SPDX-License-Identifier: Apache-2.0
// What the Adaptive Cards of the Teams bot and of a workflow's webhook show.
#include <jansson.h>
#include <stddef.h>
#include <string.h>

#include "base/arena.h"
#include "check.h"
#include "delivery/notify/provider.h"
#include "delivery/notify/teams/cards.h"
#include "delivery/notify/teams/page_card.h"
#include "proto/arena.h"
#include "sample.h"

static struct wf_arena a;

static void assert_has(const char *text, const char *part)
{
    if (!text || !strstr(text, part))
        fail_msg("%s is not in %s", part, text ? text : "NULL");
}

// Returns compact JSON with single quotes, and frees the value.
static const char *dump(json_t *j)
{
    assert_non_null(j);
    size_t n = json_dumpb(j, NULL, 0, JSON_COMPACT);
    char *s = wf_arena_calloc(&a, n + 1, 1);
    assert_int_equal(json_dumpb(j, s, n, JSON_COMPACT), n);
    json_decref(j);
    for (char *p = s; (p = strchr(p, '"'));)
        *p = '\'';
    return s;
}

static const char *card_of(struct sample *s)
{
    struct wf_letter l = sample_letter(s, &a);
    l.console_url = "https://p";
    return dump(s->page.channel == WF__CHANNEL__TEAMS ? wf_teams_one_way_card(&l)
                                                      : wf_teams_bot_message(&l));
}

static const char *reply_of(const char *text, const Wf__ChatCard *card)
{
    struct sample s;
    sample_init(&s, WF__CHANNEL__TEAMS_BOT);
    const struct wf_letter l = sample_letter(&s, &a);
    return dump(wf_teams_reply_card(&l, text, card, (struct wf_time_zone){0}));
}

static void make_post(struct sample *s, Wf__ChatPost *post)
{
    s->page.kind = WF__PAGE_KIND__CHAT;
    s->page.post = post;
    s->d.address = "19:ops@thread.tacv2";
    s->alert.state = WF__ALERT_STATE__TRIGGERED;
}

static void headline_and_colour_follow_the_alert(void **state)
{
    static const struct {
        const char *headline, *style;
        Wf__AlertState state;
        bool acknowledge, resolve;
    } rows[] = {
        {"'text':'Triggered: disk full", "'style':'attention'", WF__ALERT_STATE__TRIGGERED, true,
         true},
        {"'text':'Acknowledged: disk full", "'style':'warning'", WF__ALERT_STATE__ACKNOWLEDGED,
         false, true},
        {"'text':'Resolved: disk full", "'style':'good'", WF__ALERT_STATE__RESOLVED, false, false},
    };
    (void)state;
    for (size_t i = 0; i < 2 * (sizeof rows / sizeof *rows); i++) {
        bool bot = i % 2 != 0;
        struct sample s;
        Wf__ChatPost post = WF__CHAT_POST__INIT;
        sample_init(&s, bot ? WF__CHANNEL__TEAMS_BOT : WF__CHANNEL__TEAMS);
        make_post(&s, &post);
        post.card = true;
        s.alert.state = rows[i / 2].state;
        const char *card = card_of(&s);
        assert_has(card, rows[i / 2].headline);
        assert_has(card, rows[i / 2].style);
        assert_has(card, "'title':'Open ALT-4','url':'https://p/alerts/ALT-4'");
        assert_null(strstr(card, "/a/T")); // the personal link would act in somebody's name
        assert_int_equal(strstr(card, "'verb':'ack'") != NULL, bot && rows[i / 2].acknowledge);
        assert_int_equal(strstr(card, "'verb':'resolve'") != NULL, bot && rows[i / 2].resolve);
    }
}

static void a_direct_message_keeps_its_personal_link(void **state)
{
    struct sample s;
    Wf__PageEdit edit = WF__PAGE_EDIT__INIT;
    (void)state;
    sample_init(&s, WF__CHANNEL__TEAMS_BOT);
    s.alert.state = WF__ALERT_STATE__TRIGGERED;
    assert_has(card_of(&s), "'summary':'disk full");
    assert_has(card_of(&s), "'title':'Acknowledge','verb':'ack','data':{'token':'T'}");
    assert_has(card_of(&s), "'title':'Open in Watchfire','url':'https://p/a/T'");

    s.provider.one_way = true;
    assert_null(strstr(card_of(&s), "Action.Execute"));
    assert_has(card_of(&s), "'title':'Acknowledge','url':'https://p/a/T'");

    s.provider.one_way = false;
    s.d.edit = &edit;
    edit.status = "Acknowledged by Ada";
    edit.tone = WF__CHAT_TONE__AT_RISK;
    edit.answered = true;
    assert_has(card_of(&s), "'text':'Acknowledged by Ada'");
    assert_has(card_of(&s), "'style':'warning'");
    assert_has(card_of(&s), "'title':'Open in Watchfire','url':'https://p/a/T'");
    assert_null(strstr(card_of(&s), "'verb':'ack'"));
}

static void low_urgency_is_grey(void **state)
{
    struct sample s;
    (void)state;
    sample_init(&s, WF__CHANNEL__TEAMS_BOT);
    s.alert.state = WF__ALERT_STATE__TRIGGERED;
    s.alert.urgency = WF__URGENCY__LOW;
    assert_has(card_of(&s), "'style':'emphasis'");
    assert_has(card_of(&s), "'text':'Low urgency'");
    assert_null(strstr(card_of(&s), "notification"));
}

static void users_text_stays_text(void **state)
{
    static const char text[] = "[a](https://example.org) **b** <at>c</at> {{DATE(x)}}";
    Wf__ChatCard card = WF__CHAT_CARD__INIT;
    Wf__ChatFact fact = WF__CHAT_FACT__INIT;
    struct sample s;
    (void)state;
    sample_init(&s, WF__CHANNEL__TEAMS_BOT);
    s.signal.summary = s.signal.details = fact.name = fact.value = text;
    card.facts = (Wf__ChatFact *[]){&fact};
    card.n_facts = 1;
    const char *const all[] = {card_of(&s), reply_of(text, &card)};
    for (size_t i = 0; i < 2; i++) {
        assert_has(all[i], "[a](https://example.org) **b**");
        assert_true(!strstr(all[i], "TextBlock','text") && !strstr(all[i], "FactSet"));
        assert_true(!strstr(all[i], "<at>") && !strstr(all[i], "{{"));
        assert_null(strstr(all[i], "'url':'https://example.org"));
    }
}

static void only_watchfires_addresses_and_a_facts_own_are_links(void **state)
{
    Wf__ChatCard card = WF__CHAT_CARD__INIT;
    Wf__ChatFact fact = WF__CHAT_FACT__INIT;
    (void)state;
    fact.name = "Call";
    fact.value = "https://meet.example.org/1";
    card.facts = (Wf__ChatFact *[]){&fact};
    card.n_facts = 1;
    const char *reply = reply_of("See https://p.example.org/ and https://p/i/INC-4.", &card);
    assert_has(reply, "'text':'See https://p.example.org/ and '");
    assert_has(reply, "'url':'https://p/i/INC-4'}},{'type':'TextRun','text':'.'");
    assert_has(reply, "'url':'https://meet.example.org/1'");
}

static void menus_and_confirmations_unfold(void **state)
{
    Wf__ChatCard card = WF__CHAT_CARD__INIT;
    Wf__ChatButton menu = WF__CHAT_BUTTON__INIT, hold = WF__CHAT_BUTTON__INIT;
    Wf__ChatChoice choice = WF__CHAT_CHOICE__INIT;
    (void)state;
    menu.label = "More actions";
    menu.command = "ALT-4";
    menu.menu = true;
    hold.label = "Hold";
    hold.command = "hold region=a";
    hold.confirmation = "Is it down?";
    choice.label = "Snooze…";
    choice.value = "snooze";
    card.buttons = (Wf__ChatButton *[]){&menu, &hold};
    card.n_buttons = 2;
    assert_null(strstr(reply_of("Done.", &card), "More actions")); // it would be empty

    card.choices = wf_arena_grow(&a, NULL, card.n_choices++, &choice);
    const char *reply = reply_of("Done.", &card);
    assert_has(reply, "'title':'Snooze…','verb':'command','data':{'command':'snooze ALT-4'}");
    assert_has(reply, "'type':'Action.ShowCard','title':'Hold'");
    assert_has(strstr(reply, "Is it down?"), "'data':{'command':'hold region=a'}");

    while (card.n_choices < 13)
        card.choices = wf_arena_grow(&a, card.choices, card.n_choices++, &choice);
    assert_has(reply_of("Done.", &card), "'type':'Input.ChoiceSet','id':'choice0'");
    assert_has(reply_of("Done.", &card), "'data':{'command':'ALT-4','menu':'choice0'},'style'");
}

static void a_long_reply_is_cut_and_says_so(void **state)
{
    enum { LINES = 2000 };
    char *text = wf_arena_calloc(&a, LINES + 1, 2);
    (void)state;
    for (size_t i = 0; i < LINES; i++) {
        text[2 * i] = 'x';
        text[(2 * i) + 1] = '\n';
    }
    assert_has(reply_of(text, NULL), "too long for Teams");
    assert_true(strlen(reply_of(text, NULL)) < 40000);
    assert_null(strstr(reply_of("x\n", NULL), "too long"));
}

static void a_post_links_to_the_incidents_thread(void **state)
{
    struct sample s;
    Wf__ChatPost post = WF__CHAT_POST__INIT;
    (void)state;
    sample_init(&s, WF__CHANNEL__TEAMS_BOT);
    make_post(&s, &post);
    s.d.alert = NULL;
    post.action = WF__CHAT_ACTION__TEAM_POST;
    post.incident = 4;
    s.d.incident_channel = "19:inc@thread.tacv2;messageid=5";
    assert_has(card_of(&s),
               "'title':'Open the thread','url':'https://teams.microsoft.com/l/message/"
               "19%3Ainc%40thread.tacv2/5?tenantId=tenant&parentMessageId=5'");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(headline_and_colour_follow_the_alert),
        cmocka_unit_test(a_direct_message_keeps_its_personal_link),
        cmocka_unit_test(low_urgency_is_grey),
        cmocka_unit_test(users_text_stays_text),
        cmocka_unit_test(only_watchfires_addresses_and_a_facts_own_are_links),
        cmocka_unit_test(menus_and_confirmations_unfold),
        cmocka_unit_test(a_long_reply_is_cut_and_says_so),
        cmocka_unit_test(a_post_links_to_the_incidents_thread),
    };
    wf_arena_init_sure(&a);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    wf_arena_free(&a);
    return failed;
}
