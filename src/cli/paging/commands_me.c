// SPDX-License-Identifier: Apache-2.0
// The table: what people set up for themselves.
#include "cli/core/commands/command_params.h"
#include "cli/core/output/list_entry.h"
#include "cli/paging/runs.h"
#include "watchfire/v1/calendar.pb-c.h"
#include "watchfire/v1/contact.pb-c.h"

#define CONTACT_CALL(m)  .service = &wf__contact_service__descriptor, .method = m
#define CALENDAR_CALL(m) .service = &wf__calendar_service__descriptor, .method = m

static const struct wf_cli_command commands[] = {
    {.noun = "me",
     .verb = "show",
     .summary = "Show your contact methods and phone setup tips (also: watchfire me)",
     CONTACT_CALL("GetContactCard"),
     .params = PARAMS(STALE_FLAG),
     .id = "numbers",
     .traits = WF_CLI_ALONE,
     .show = wf_cli_show_me},
    {.noun = "me",
     .verb = "card",
     .summary = "Print a contact card with the numbers that pages come from",
     CONTACT_CALL("GetContactCard"),
     .params = PARAMS(STALE_FLAG),
     .show = wf_cli_show_card},
    {.noun = "me",
     .verb = "test",
     .summary = "Send a test to your contact methods, now or later",
     CONTACT_CALL("TestContact"),
     .params = PARAMS(OPT_ARG("CONTACT", "contact_id", STRING, "only to this one: \"con-7\""),
                      FLAG("at", 0, "at", WHEN, "send at this time: 03:00, 8h")),
     .done = "A test goes to {contact_ids}: {at}",
     .next = "check the result: watchfire me"},
    {.noun = "calendar",
     .verb = "create",
     .alias = "new add",
     .summary = "Create a calendar feed of shifts; its URL is shown once",
     CALENDAR_CALL("CreateCalendar"),
     .params = PARAMS(OPT_ARG("SCHEDULE", "schedule", STRING,
                              "all shifts of this schedule (your shifts in all schedules)")),
     .view = "calendar",
     .id = "url",
     .done = "{calendar.id} is created. Subscribe to it in your calendar:\n"
             "{url}",
     .next = "anyone with the URL can read it. To revoke: watchfire calendar revoke {calendar.id}"},
    {.noun = "calendar",
     LIST_VERB("calendars", "id"),
     .summary = "List calendar feeds, without their URLs",
     CALENDAR_CALL("ListCalendars"),
     .params = PARAMS(OPT_ARG("USER", "owner", STRING, "only theirs"), PAGE_FLAGS)},
    {.noun = "calendar",
     SHOW_ENTRY_VERB("calendars", "id"),
     .summary = "Show a calendar feed, without its URL",
     CALENDAR_CALL("ListCalendars"),
     .params = PARAMS(ENTRY_ARG("its ID, such as cal-7"), STALE_FLAG)},
    {.noun = "calendar",
     .verb = "revoke",
     .alias = "rm delete",
     .summary = "Revoke a calendar feed",
     CALENDAR_CALL("RevokeCalendar"),
     .params = PARAMS(ARG("CALENDAR", "id", STRING, "\"cal-7\"")),
     CONFIRM("The address of {CALENDAR} will not work any more"),
     .done = "{CALENDAR} is revoked"},
    {0},
};

const struct wf_cli_part wf_cli_me = {
    .nouns = NOUNS({"me", NULL, "Check that pages ring your phone in silent mode"},
                   {"calendar", NULL, "Calendar feeds of on-call shifts"}),
    .commands = commands,
    .tables = TABLES({&wf__calendar__descriptor,
                      COLUMNS(TEXT("ID", "id"), TEXT("OWNER", "owner"),
                              {.header = "SCHEDULE", .path = "schedule", .empty = "own shifts"},
                              AGO("MADE", "created_at"))})};
