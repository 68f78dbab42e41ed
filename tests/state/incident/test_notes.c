// SPDX-License-Identifier: Apache-2.0
// Notes, links, tickets, impact, corrections and tasks, as the brief shows them.
#include "world.h"

#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "base/limits/state.h"

static void setup(struct world *w)
{
    world_open(w);
    assert_int_equal(declare(w, "ricardo", "x"), WF_OK);
}

static int add_link_as(struct world *w, const char *who, const char *url, const char *title)
{
    Wf__AddLinkRequest r = WF__ADD_LINK_REQUEST__INIT;

    r.incident_id = INC;
    r.url = url;
    r.title = title;
    return world_do(w, who, &r.base);
}

static int add_link(struct world *w, const char *url, const char *title)
{
    return add_link_as(w, "sam", url, title);
}

static int ticket(struct world *w, const char *who, const char *number, const char *is)
{
    Wf__AddVendorTicketRequest r = WF__ADD_VENDOR_TICKET_REQUEST__INIT;
    Wf__VendorTicket t = WF__VENDOR_TICKET__INIT;

    r.incident_id = INC;
    r.ticket = &t;
    t.vendor = "cloud";
    t.ticket = number;
    t.state = is;
    t.url = "https://cloud.example/T1";
    return world_do(w, who, &r.base);
}

static int update_ticket(struct world *w, const char *number, const char *is,
                         Google__Protobuf__FieldMask *mask)
{
    Wf__UpdateVendorTicketRequest r = WF__UPDATE_VENDOR_TICKET_REQUEST__INIT;
    Wf__VendorTicket t = WF__VENDOR_TICKET__INIT;

    r.incident_id = INC;
    r.ticket = &t;
    r.update_mask = mask;
    t.vendor = "cloud";
    t.ticket = number;
    t.state = is;
    return world_do(w, "tia", &r.base);
}

static int add_task_as(struct world *w, const char *who, const char *title, const char *owner)
{
    Wf__AddTaskRequest r = WF__ADD_TASK_REQUEST__INIT;

    r.incident_id = INC;
    r.title = title;
    r.owner = owner;
    return world_do(w, who, &r.base);
}

static int add_task(struct world *w, const char *title, const char *owner)
{
    return add_task_as(w, "sam", title, owner);
}

static int update_task(struct world *w, uint32_t number, const char *owner, bool closed)
{
    Wf__UpdateTaskRequest r = WF__UPDATE_TASK_REQUEST__INIT;
    Wf__Task t = WF__TASK__INIT;

    r.incident_id = INC;
    r.task = &t;
    t.number = number;
    t.owner = owner;
    t.closed = closed;
    return world_do(w, "sam", &r.base);
}

static int correct(struct world *w, uint64_t seq, const char *text)
{
    Wf__CorrectEventRequest r = WF__CORRECT_EVENT_REQUEST__INIT;

    r.incident_id = INC;
    r.seq = seq;
    r.text = text;
    return world_do(w, "sam", &r.base);
}

static Wf__GetBriefResponse *brief(struct world *w)
{
    Wf__GetBriefRequest r = WF__GET_BRIEF_REQUEST__INIT;

    r.incident_id = INC;
    Wf__GetBriefResponse *a = query(w, &r.base);
    assert_non_null(a);
    return a;
}

static void notes(void **state)
{
    struct world w;
    static char longer[WF_BODY_MAX + 2];

    (void)state;
    setup(&w);
    world_pass(&w, 5);
    assert_int_equal(note(&w, "sam", "first line\nsecond"), WF_OK);
    Wf__Event *e = newest_event(&w);
    assert_string_equal(e->note->text, "first line\nsecond");
    assert_string_equal(e->text, "");
    assert_string_equal(e->actor->name, "sam");
    Wf__AddNoteResponse *a =
        wf__add_note_response__unpack(NULL, w.result->response.len, w.result->response.data);
    assert_int_equal(a->seq, count_events(&w));
    assert_true(wf_timestamp_ms(a->recorded_at) == w.now);
    wf__add_note_response__free_unpacked(a, NULL);
    assert_true(wf_timestamp_ms(incident(&w, INC)->updated_at) == w.now);
    assert_int_equal(incident(&w, INC)->last_seq, count_events(&w));
    assert_int_equal(note(&w, "bot", "programs write too"), WF_OK);
    assert_int_equal(note(&w, "vic", "x"), WF_PERMISSION_DENIED);
    assert_int_equal(note(&w, "sam", ""), WF_INVALID_ARGUMENT);
    refused(&w, "REQUIRED", "text is missing");
    memset(longer, 'x', WF_BODY_MAX + 1);
    assert_int_equal(note(&w, "sam", longer), WF_INVALID_ARGUMENT);
    refused(&w, "TOO_LONG", "text has 8193 bytes, at most 8192");
    longer[WF_BODY_MAX] = '\0';
    assert_int_equal(note(&w, "sam", longer), WF_OK);
    assert_int_equal(note(&w, "sam", "a\xff"), WF_INVALID_ARGUMENT);
    refused(&w, "INVALID_UTF8", "text: not UTF-8 at byte 1");
    blamed(&w, 0, "text", 0);
    world_close(&w);
}

static void links(void **state)
{
    struct world w;
    char url[64];

    (void)state;
    setup(&w);
    assert_int_equal(add_link(&w, "javascript:alert(1)", ""), WF_INVALID_ARGUMENT);
    refused(&w, "BAD_URL", "https://");
    assert_int_equal(add_link(&w, "https://", ""), WF_INVALID_ARGUMENT);
    assert_int_equal(add_link(&w, "", ""), WF_INVALID_ARGUMENT);
    assert_int_equal(add_link(&w, "https://graphs.example/1", "Graphs"), WF_OK);
    assert_int_equal(add_link(&w, "HTTP://chat.example/", ""), WF_OK);
    assert_int_equal(add_link(&w, "https://graphs.example/1", "All graphs"), WF_OK);
    Wf__GetBriefResponse *b = brief(&w);
    assert_int_equal(b->n_links, 2);
    assert_string_equal(b->links[1]->title, "All graphs");
    static const char *const people[] = {"sam", "tia", "ricardo", "chris", "ada"};
    for (int i = 2; i < WF_LINKS_MAX; i++) {
        snprintf(url, sizeof url, "https://x.example/%d", i);
        if (i == WF_ADDED_BY_ONE_MAX) { // nobody fills the list alone
            assert_int_equal(add_link(&w, url, ""), WF_RESOURCE_EXHAUSTED);
            refused(&w, "TOO_MANY", "sam has added 100 of these");
        }
        assert_int_equal(add_link_as(&w, people[i / WF_ADDED_BY_ONE_MAX], url, ""), WF_OK);
    }
    assert_int_equal(add_link_as(&w, "auto", "https://y.example/", ""), WF_RESOURCE_EXHAUSTED);
    refused(&w, "TOO_MANY", "at most 500");
    assert_int_equal(add_link_as(&w, "ada", url, "known"), WF_OK);
    world_close(&w);
}

static void tickets(void **state)
{
    struct world w;

    (void)state;
    setup(&w);
    assert_int_equal(update_ticket(&w, "T1", "open", NULL), WF_NOT_FOUND);
    refused(&w, "UNKNOWN_TICKET", "no ticket \"T1\"");
    assert_int_equal(ticket(&w, "sam", "T1", "open"), WF_OK);
    assert_int_equal(ticket(&w, "tia", "T1", "pending"), WF_ALREADY_EXISTS);
    refused(&w, "TICKET_EXISTS", "update it");
    assert_int_equal(ticket(&w, "tia", "", ""), WF_INVALID_ARGUMENT);
    blamed(&w, 0, "ticket.ticket", 0);
    blamed(&w, 1, "ticket.state", 0);
    assert_int_equal(update_ticket(&w, "T1", "pending", NULL), WF_OK);
    Wf__GetBriefResponse *b = brief(&w);
    assert_int_equal(b->n_vendor_tickets, 1);
    assert_string_equal(b->vendor_tickets[0]->state, "pending");
    assert_string_equal(b->vendor_tickets[0]->opened_by, "sam");
    assert_string_equal(b->vendor_tickets[0]->url,
                        "https://cloud.example/T1"); // nothing was said of it
    assert_int_equal(update_ticket(&w, "T1", "", MASK("url")), WF_OK);
    assert_string_equal(brief(&w)->vendor_tickets[0]->url, "");
    assert_int_equal(update_ticket(&w, "T1", "", MASK("state")), WF_INVALID_ARGUMENT);
    refused(&w, "REQUIRED", "state is missing");
    world_close(&w);
}

static void impact(void **state)
{
    struct world w;
    Wf__UpdateImpactRequest r = WF__UPDATE_IMPACT_REQUEST__INIT;
    Wf__Impact i = WF__IMPACT__INIT;

    (void)state;
    setup(&w);
    assert_null(incident(&w, INC)->impact);
    r.incident_id = INC;
    r.impact = &i;
    i.support_tickets = 120;
    i.customers_affected = 3000;
    assert_int_equal(world_do(&w, "sam", &r.base), WF_OK);
    assert_int_equal(incident(&w, INC)->impact->support_tickets, 120);
    i.customers_affected = 0;
    assert_int_equal(world_do(&w, "sam", &r.base), WF_INVALID_ARGUMENT);
    refused(&w, "NOTHING_TO_CHANGE", "");
    r.update_mask = MASK("customers_affected");
    assert_int_equal(world_do(&w, "sam", &r.base), WF_OK);
    assert_int_equal(incident(&w, INC)->impact->customers_affected, 0);
    assert_int_equal(newest_event(&w)->impact->support_tickets, 120);
    world_close(&w);
}

static void corrections(void **state)
{
    Wf__ListEventsRequest l = WF__LIST_EVENTS_REQUEST__INIT;
    struct world w;

    (void)state;
    setup(&w);
    declare(&w, "ricardo", "another"); // INC-2, whose events are not INC-1's
    uint64_t foreign = count_events(&w);
    note(&w, "sam", "wrnog");
    uint64_t seq = count_events(&w);
    assert_int_equal(correct(&w, seq, "wrong"), WF_OK);
    assert_int_equal(newest_event(&w)->correction->seq, seq);
    assert_int_equal(correct(&w, seq, "quite wrong"), WF_OK);
    l.newest_first = true;
    Wf__ListEventsResponse *a = query(&w, &l.base);
    assert_int_equal(a->events[2]->seq, seq);
    assert_int_equal(a->events[2]->corrected_by, seq + 2); // the newest
    assert_int_equal(a->events[1]->corrected_by, 0);
    Wf__GetBriefResponse *b = brief(&w);
    assert_int_equal(b->timeline[b->n_timeline - 3]->corrected_by, seq + 2);
    assert_int_equal(correct(&w, foreign, "x"), WF_NOT_FOUND);
    refused(&w, "UNKNOWN_EVENT", "INC-1 has no event");
    assert_int_equal(correct(&w, 0, "x"), WF_NOT_FOUND);
    assert_int_equal(correct(&w, UINT64_MAX, "x"), WF_NOT_FOUND);
    assert_int_equal(correct(&w, seq, ""), WF_INVALID_ARGUMENT);
    world_close(&w);
}

static void tasks(void **state)
{
    struct world w;

    (void)state;
    setup(&w);
    assert_int_equal(add_task(&w, "Fail the database over", ""), WF_OK);
    assert_int_equal(add_task(&w, "Call the provider", "tia"), WF_OK);
    assert_int_equal(add_task(&w, "x", "nobody"), WF_NOT_FOUND);
    refused(&w, "UNKNOWN_USER", "nobody");
    assert_int_equal(add_task(&w, "x", "vic"), WF_FAILED_PRECONDITION);
    assert_int_equal(add_task(&w, "", ""), WF_INVALID_ARGUMENT);
    assert_int_equal(incident(&w, INC)->open_tasks, 2);
    assert_int_equal(update_task(&w, 1, "", false), WF_INVALID_ARGUMENT);
    refused(&w, "NOTHING_TO_CHANGE", "task 1");
    assert_int_equal(update_task(&w, 1, "sam", false), WF_OK);
    assert_int_equal(update_task(&w, 2, "", true), WF_OK);
    assert_int_equal(update_task(&w, 2, "sam", false), WF_FAILED_PRECONDITION);
    refused(&w, "TASK_CLOSED", "task 2 of INC-1 is closed");
    assert_int_equal(update_task(&w, 3, "sam", false), WF_NOT_FOUND);
    refused(&w, "UNKNOWN_TASK", "no task 3");
    Wf__GetBriefResponse *b = brief(&w);
    assert_int_equal(b->n_tasks, 1);
    assert_string_equal(b->tasks[0]->owner, "sam");
    assert_int_equal(b->incident->open_tasks, 1);
    static const char *const people[] = {"sam", "tia", "ricardo", "chris", "ada"};
    for (int i = 1; i < WF_TASKS_MAX; i++) {
        if (i == WF_ADDED_BY_ONE_MAX) { // nobody fills the list alone
            assert_int_equal(add_task(&w, "x", ""), WF_RESOURCE_EXHAUSTED);
            refused(&w, "TOO_MANY", "sam has added 100 of these");
        }
        assert_int_equal(add_task_as(&w, people[i / WF_ADDED_BY_ONE_MAX], "x", ""), WF_OK);
    }
    assert_int_equal(add_task_as(&w, "auto", "x", ""), WF_RESOURCE_EXHAUSTED);
    refused(&w, "TOO_MANY", "at most 500");
    assert_int_equal(update_task(&w, 1, "", true), WF_OK); // closed ones take no room
    assert_int_equal(add_task(&w, "x", ""), WF_OK);
    world_close(&w);
}

static void incidents_are_listed_in_pages(void **state)
{
    struct world w;
    Wf__ListIncidentsRequest r = WF__LIST_INCIDENTS_REQUEST__INIT;
    char page[32];

    (void)state;
    setup(&w);
    for (int i = 0; i < 4; i++)
        declare(&w, "ricardo", "x");
    change(&w, "ricardo", WF__INCIDENT_STATE__RESOLVED); // INC-1
    r.page_size = 3;
    Wf__ListIncidentsResponse *a = query(&w, &r.base);
    assert_int_equal(a->n_incidents, 3);
    assert_string_equal(a->incidents[0]->id, "INC-5");
    strcpy(page, a->next_page_token);
    r.page_token = page;
    a = query(&w, &r.base);
    assert_int_equal(a->n_incidents, 2);
    assert_string_equal(a->next_page_token, "");
    r.open = true;
    a = query(&w, &r.base);
    assert_int_equal(a->n_incidents, 1);
    assert_string_equal(a->incidents[0]->id, "INC-2");
    world_close(&w);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(notes),
        cmocka_unit_test(links),
        cmocka_unit_test(tickets),
        cmocka_unit_test(impact),
        cmocka_unit_test(corrections),
        cmocka_unit_test(tasks),
        cmocka_unit_test(incidents_are_listed_in_pages),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
