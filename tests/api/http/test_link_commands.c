// SPDX-License-Identifier: Apache-2.0
// A personal link reassigns and moves its alert, and answers the offer of a role.
#include <stdio.h>
#include <string.h>

#include "api/core/context.h"
#include "check.h"
#include "outside.h"
#include "state/paging.h"

static char path[100], html[32000];

// Opens the link, or posts the form there.
static int visit(struct world *w, const char *query, const char *form)
{
    char url[200];

    (void)snprintf(url, sizeof url, "%s%s", path, query);
    struct wf_exchange *ex =
        outside_send(w, fake_new(form ? "POST" : "GET", url, 20), form ? form : "");
    for (int i = 0; !ex->status && i < 100; i++)
        world_step(w);
    int status = ex->status;
    (void)snprintf(html, sizeof html, "%s", fake_text(ex));
    fake_close(ex, WF_OK);
    return status;
}

static bool shows(const char *words)
{
    return strstr(html, words) != nullptr;
}

// Opens ricardo's newest page.
static void open_page(struct world *w)
{
    char token[WF_PAGE_TOKEN_SIZE];
    const Wf__Delivery *d;
    struct wf_err err;

    world_pass(w, 61000); // a phone gets one message a minute
    for (uint64_t n = 1; wf_state_delivery(w->api->reader, n, &d, &err) == WF_OK; n++)
        if (d->page->kind == WF__PAGE_KIND__ALERT && strcmp(d->page->user, "ricardo") == 0)
            (void)snprintf(path, sizeof path, "/a/%s",
                           wf_page_token(w->api->o.pager_key, n, d->page->key, token));
    assert_int_equal(visit(w, "", nullptr), 200);
}

// cy is a responder with a phone, and has the service db. Returns her token.
static const char *add_colleagues(struct world *w)
{
    static char secret[64];
    char contact[32], verify[100];
    const Wf__Delivery *d;
    struct wf_err err;

    outside_page(w, "CHANNEL_SMS");
    outside_call(w, "AccessService/GrantRole",
                 "{'name':'cy','role':'ROLE_COMMANDER','displayName':'Cy <Ito>'}");
    outside_call(w, "AccessService/GrantRole", "{'name':'vic','role':'ROLE_VIEWER'}");
    world_value(outside_call(w, "AccessService/CreateToken", "{'name':'t','owner':'cy'}"), "secret",
                secret, sizeof secret);
    world_value(
        world_text(w, "ContactService/CreateContact", secret,
                   "{\"contact\":{\"channel\":\"CHANNEL_SMS\",\"address\":\"+15551230101\"}}",
                   nullptr),
        "id", contact, sizeof contact);
    world_pass(w, 1);
    assert_int_equal(wf_state_delivery(w->api->reader, 3, &d, &err), WF_OK);
    (void)snprintf(verify, sizeof verify, "{\"contactId\":\"%s\",\"code\":\"%06u\"}", contact,
                   d->verification_code);
    assert_has(world_text(w, "ContactService/VerifyContact", secret, verify, nullptr), "\"cy\"");
    outside_call(w, "PolicyService/CreatePolicy",
                 "{'policy':{'name':'db','steps':[{'users':['cy']}]}}");
    outside_call(w, "ServiceService/CreateService",
                 "{'service':{'name':'db','displayName':'Postgres','policy':'db'}}");
    outside_call(w, "ServiceService/CreateService",
                 "{'service':{'name':'trial','policy':'db','shadow':true}}");
    open_page(w);
    return secret;
}

static void a_link_reassigns_and_can_take_the_alert_back(void **state)
{
    struct world *w = *state;

    add_colleagues(w);
    assert_int_equal(visit(w, "", "do=ack"), 200);
    assert_true(shows("?form=reassign\">Reassign…") && shows("?form=move\">Move to another"));
    assert_int_equal(visit(w, "?form=reassign", nullptr), 200);
    assert_true(shows("<option value=\"user:cy\">Cy &lt;Ito&gt;"));
    assert_false(shows("user:vic") || shows("user:ricardo"));
    assert_int_equal(visit(w, "", "do=reassign&person=&target="), 400);
    assert_true(shows("Nothing was done: choose a person"));
    assert_int_equal(visit(w, "", "do=reassign&person=user:vic"), 400);
    assert_int_equal(visit(w, "", "do=reassign&person=%FF"), 400);
    assert_int_equal(visit(w, "", "do=reassign&page=1&alert=ALT-1&person=user:cy"), 303);
    assert_int_equal(visit(w, "?form=reassign", nullptr), 200);
    assert_true(shows("You</bdi> reassigned this alert") && shows("It is now with <b><bdi>Cy"));
    assert_false(shows("Reassign…") || shows("<select"));
    assert_int_equal(visit(w, "", "do=resolve"), 409);
    assert_int_equal(visit(w, "", "do=escalate"), 409);
    assert_int_equal(visit(w, "", "do=move&service=db"), 400);
    assert_true(shows("ALT-1 is now with Cy") && shows("Take it back"));
    assert_int_equal(visit(w, "", "do=back"), 200);
    assert_true(shows("You acknowledged"));
}

static void a_link_moves_to_a_service_that_pages(void **state)
{
    struct world *w = *state;

    add_colleagues(w);
    assert_int_equal(visit(w, "?form=move", nullptr), 200);
    assert_true(shows("<option value=\"db\">Postgres"));
    assert_false(shows("\"trial\"") || shows("value=\"runtime\""));
    assert_int_equal(visit(w, "", "do=move&service=db&alert=ALT-2"), 404);
    assert_int_equal(visit(w, "", "do=move&service=db"), 200);
    assert_true(shows("You</bdi> moved this alert to <bdi>Postgres"));
    assert_false(shows("Nothing was done") || shows("NOT ack"));
}

static void a_bundles_link_goes_on_to_an_alert_that_was_not_given_away(void **state)
{
    struct world *w = *state;

    add_colleagues(w);
    // The first pages alone, and the others together a minute later.
    const char *const problems[] = {"certificate expires", "no primary", "queue is long"};
    for (size_t i = 0; i < 3; i++)
        outside_call(w, "AlertService/TriggerAlert",
                     "{'service':'runtime','signal':{'summary':'%s'}}", problems[i]);
    world_pass(w, 61000);
    open_page(w);
    assert_true(shows("Acknowledge all 2<") && shows("value=\"ALT-3\""));
    assert_int_equal(visit(w, "", "do=move&service=db&alert=ALT-3"), 200);
    visit(w, "", nullptr);
    assert_true(shows("value=\"ALT-4\""));
    assert_true(shows("Reassign…") && !shows("Acknowledge all"));
    outside_call(w, "AlertService/ReassignAlert", "{'alertId':'ALT-4','targets':['cy']}");
    visit(w, "", nullptr);
    assert_true(shows("Take it back") && shows(">ALT-3<"));
    assert_int_equal(visit(w, "", "do=back"), 200);
    assert_has(outside_call(w, "AlertService/GetAlert", "{'alertId':'ALT-3'}"),
               "\"acknowledgedBy\":\"ricardo\"");
}

static void offer(struct world *w, const char *token, const char *role)
{
    char request[200];
    int status;

    (void)snprintf(request, sizeof request,
                   "{\"incidentId\":\"INC-1\",\"role\":\"INCIDENT_ROLE_%s\",\"to\":\"ricardo\"}",
                   role);
    world_text(w, "IncidentService/OfferRole", token, request, &status);
    assert_int_equal(status, 200);
    world_pass(w, 150000); // somebody who is active is told quietly at first
    open_page(w);
}

static const char *incident(struct world *w)
{
    return outside_call(w, "IncidentService/GetIncident", "{'incidentId':'INC-1'}");
}

static void a_link_accepts_or_declines_only_its_own_offer(void **state)
{
    struct world *w = *state;
    const char *cy = add_colleagues(w);
    char declined[sizeof path];

    assert_int_equal(visit(w, "", "do=accept"), 400);
    outside_call(w, "AlertService/ResolveAlert", "{'alertId':'ALT-1'}");
    world_text(w, "IncidentService/DeclareIncident", cy, "{\"title\":\"Cards fail\"}", nullptr);
    offer(w, cy, "SCRIBE");
    assert_true(shows("Role offer") && shows("Accept: Scribe</button>"));
    assert_int_equal(visit(w, "", "do=decline"), 200);
    assert_true(shows("You have declined the role Scribe of INC-1"));
    memcpy(declined, path, sizeof path);
    offer(w, cy, "COMMANDER");
    assert_true(shows("Take command of INC-1</button>"));
    outside_expect(w, outside_send(w, fake_new("POST", declined, 20), "do=accept"), 400,
                   "no longer open");
    assert_has(incident(w), "\"commander\":\"cy\"");
    assert_int_equal(visit(w, "", "do=accept"), 200);
    assert_true(shows("You now have the role") && !shows("value=\"accept\""));
    assert_has(incident(w), "\"commander\":\"ricardo\"");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, outside_make, outside_end)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_link_reassigns_and_can_take_the_alert_back),
        TEST(a_link_moves_to_a_service_that_pages),
        TEST(a_bundles_link_goes_on_to_an_alert_that_was_not_given_away),
        TEST(a_link_accepts_or_declines_only_its_own_offer),
    };

    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
