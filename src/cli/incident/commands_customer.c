// SPDX-License-Identifier: Apache-2.0
// The commands of `watchfire customer` and `watchfire ticket`.
#include <string.h>

#include "base/limits/api.h"
#include "cli/core/commands/command_params.h"
#include "cli/core/output/list_entry.h"
#include "cli/core/output/print.h"
#include "cli/core/input/team_flags.h"
#include "watchfire/v1/customer.pb-c.h"
#include "watchfire/v1/support.pb-c.h"

#define CALL(m)         .service = &wf__customer_service__descriptor, .method = m
#define SUPPORT_CALL(m) .service = &wf__support_service__descriptor, .method = m
#define NAME_ARG        ARG("NAME", "name", STRING, "the customer's name")
#define SETTINGS                                                                                   \
    FLAG("display", 'd', "customer.display_name", STRING, "the name shown in the console"),        \
        OWNER_FLAGS("customer"),                                                                   \
        CLEARABLE_FLAG("component", "customer.components", LIST, "all",                            \
                       "a status page component that they use (all)"),                             \
        CLEARABLE_FLAG("contact-name", "customer.contact_name", STRING, "none",                    \
                       "whom to contact"),                                                         \
        CLEARABLE_FLAG("contact-email", "customer.contact_email", STRING, "none",                  \
                       "that person's email address"),                                             \
        CLEARABLE_FLAG("contact-phone", "customer.contact_phone", STRING, "none",                  \
                       "that person's phone number"),                                              \
        CLEARABLE_FLAG("notes", "customer.notes", STRING, "none", "what to know before calling")
#define OUTREACH_PARAMS                                                                            \
    INCIDENT_ARG, ARG("NAME", "customer", STRING, "the customer's name"),                          \
        FLAG("note", 0, "note", STRING, "what was said")
#define SELECTION                                                                                  \
    PARAMS(INCIDENT_ARG, OPT_ARG("IDS", "ids", LIST, "the tickets' IDs, with commas"),             \
           FLAG("all", 0, "all", BOOL, "all tickets of the incident"))

// Standard output gets only the reply, so that it can be piped.
static int show_reply(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__GetSupportReplyResponse *r = (const void *)response;
    WF_SCOPED_BUF(text, WF_MESSAGE_MAX);

    if (cli->printer.format != WF_PRINT_HUMAN)
        return wf_cli_show(cli, response);
    wf_text_clean(&text, r->reply, strlen(r->reply), false);
    if (*r->reply)
        fprintf(cli->out, "%s\n", wf_buf_text(&text));
    if (!*r->reply || r->outdated) {
        wf_cli_aside(cli, "%s",
                     *r->reply ? "the incident's state has changed since this status update"
                               : "there is no reply yet: it is made of the latest status update");
        wf_cli_hint(cli, "watchfire status post {INCIDENT} KIND TEXT", response);
    }
    return WF_CLI_EXIT_OK;
}

static const struct wf_cli_command commands[] = {
    {.noun = "customer",
     LIST_VERB("customers", "name"),
     .summary = "List key customers",
     CALL("ListCustomers"),
     .params = PARAMS(TEAM_FILTER_FLAGS, SEARCH_FLAGS)},
    {.noun = "customer",
     SHOW_VERB("customer", "name"),
     .summary = "Show a key customer",
     CALL("GetCustomer"),
     .params = PARAMS(NAME_ARG, STALE_FLAG)},
    {.noun = "customer",
     CREATE_VERB("customer", "name"),
     .summary = "Add a key customer, whose owner is notified of incidents",
     CALL("CreateCustomer"),
     .params = PARAMS(ARG("NAME", "customer.name", STRING, "a permanent name"), SETTINGS),
     .done = "Created key customer {customer.name}"},
    {.noun = "customer",
     UPDATE_VERB("customer", "name"),
     .summary = "Change a key customer",
     CALL("UpdateCustomer"),
     .params = PARAMS(KEY_ARG("NAME", "customer.name", STRING, "the customer's name"), SETTINGS)},
    {.noun = "customer",
     DELETE_VERB("Incidents will no longer list {NAME}"),
     .summary = "Delete a key customer",
     CALL("DeleteCustomer"),
     .params = PARAMS(NAME_ARG),
     .done = "Deleted key customer {NAME}"},
    {.noun = "customer",
     .verb = "affected",
     .summary = "List the key customers that an incident affects",
     CALL("ListAffectedCustomers"),
     .params = PARAMS(OPEN_INCIDENT_ARG,
                      FLAG("waiting", 0, "waiting", BOOL, "only those that nobody has contacted"),
                      PAGE_FLAGS),
     .traits = WF_CLI_OPEN_INCIDENT,
     VIEW("customers", "name")},
    {.noun = "customer",
     .verb = "contacted",
     .summary = "Record that you have contacted a key customer about an incident",
     CALL("RecordOutreach"),
     .params = PARAMS(OUTREACH_PARAMS, CHOSEN_FLAG("by", "outreach", "called, emailed, contacted",
                                                   "how (contacted)")),
     VIEW("customer", "name"),
     .done = "{customer.display_name}: {customer.outreach}",
     .next = "watchfire customer affected {INCIDENT} --waiting"},
    {.noun = "customer",
     .verb = "unaffected",
     .summary = "Record that an incident does not affect a key customer",
     CALL("RecordOutreach"),
     .params = PARAMS(OUTREACH_PARAMS),
     .presets = PRESETS({"outreach", "unaffected"}),
     VIEW("customer", "name"),
     .done = "{INCIDENT} does not affect {customer.display_name}"},
    {.noun = "customer",
     .verb = "waiting",
     .summary = "Record that a key customer still has to be contacted",
     CALL("RecordOutreach"),
     .params = PARAMS(OUTREACH_PARAMS),
     .presets = PRESETS({"outreach", "waiting"}),
     VIEW("customer", "name"),
     .done = "{customer.display_name} is waiting to be contacted"},

    {.noun = "ticket",
     LIST_VERB("tickets", "id"),
     .summary = "List an incident's support tickets",
     SUPPORT_CALL("ListSupportTickets"),
     .params = PARAMS(OPEN_INCIDENT_ARG,
                      FLAG("unanswered", 0, "unanswered", BOOL, "only those that need an answer"),
                      PAGE_FLAGS),
     .traits = WF_CLI_OPEN_INCIDENT},
    {.noun = "ticket",
     SHOW_ENTRY_VERB("tickets", "id"),
     .summary = "Show a support ticket",
     SUPPORT_CALL("ListSupportTickets"),
     .params = PARAMS(INCIDENT_ARG, ENTRY_ARG("its ID in the helpdesk"), STALE_FLAG)},
    {.noun = "ticket",
     .verb = "add",
     .summary = "Count a support ticket for an incident",
     SUPPORT_CALL("ReportSupportTicket"),
     .params = PARAMS(INCIDENT_ARG, ARG("ID", "ticket.id", STRING, "its ID in the helpdesk"),
                      FLAG("subject", 0, "ticket.subject", STRING, "what it is about"),
                      FLAG("url", 0, "ticket.url", STRING, "its address in the helpdesk")),
     VIEW("ticket", "id"),
     .done = "Ticket {ticket.id} counts for {incident_id}"},
    {.noun = "ticket",
     .verb = "reply",
     .summary = "Print a reply for support, made of the latest status update",
     SUPPORT_CALL("GetSupportReply"),
     .params = PARAMS(OPEN_INCIDENT_ARG,
                      FLAG("timezone", 0, "read.time_zone", STRING, "of the times in it (UTC)"),
                      STALE_FLAG),
     .traits = WF_CLI_OPEN_INCIDENT,
     .show = show_reply},
    {.noun = "ticket",
     .verb = "answered",
     .summary = "Mark support tickets as answered",
     SUPPORT_CALL("MarkSupportTickets"),
     .params = SELECTION,
     .presets = PRESETS({"mark", "answered"}),
     .done = "Marked as answered: {changed}. Still unanswered: {unanswered}"},
    {.noun = "ticket",
     .verb = "reopen",
     .summary = "Mark support tickets as unanswered",
     SUPPORT_CALL("MarkSupportTickets"),
     .params = SELECTION,
     .presets = PRESETS({"mark", "unanswered"}),
     .done = "Reopened: {changed}. Unanswered: {unanswered}"},
    {.noun = "ticket",
     DELETE_VERB("The tickets will no longer count for {INCIDENT}. They stay in the helpdesk"),
     .summary = "Remove support tickets from an incident",
     SUPPORT_CALL("MarkSupportTickets"),
     .params = SELECTION,
     .presets = PRESETS({"mark", "removed"}),
     .done = "Removed from {INCIDENT}: {changed}"},
    {0},
};

const struct wf_cli_part wf_cli_customer = {
    .nouns = NOUNS({"customer", NULL, "Key customers, and who has contacted them"},
                   {"ticket", NULL, "Customers' support tickets about an incident"}),
    .commands = commands,
    .tables = TABLES(
        {&wf__customer__descriptor,
         COLUMNS(TEXT("NAME", "name"), DESCRIBED("CUSTOMER", "display_name", "name"),
                 TEXT("OWNER", "manager"),
                 {.header = "COMPONENTS", .path = "components", .empty = "all"},
                 {.header = "CONTACT",
                  .path = "contact_name",
                  .otherwise = {"contact_email", "contact_phone"}})},
        {&wf__affected_customer__descriptor,
         COLUMNS(TEXT("NAME", "name"), TEXT("STATE", "outreach"), TEXT("BY", "recorded_by"),
                 TEXT("OWNER", "owner"),
                 {.header = "NOTIFIED",
                  .path = "owner_notified_at",
                  .time = WF_TIME_RELATIVE,
                  .empty = "no"},
                 TEXT("CONTACT", "customer.contact_name"),
                 {.header = "REACH AT",
                  .path = "customer.contact_phone",
                  .otherwise = {"customer.contact_email"}},
                 TEXT("NOTE", "note"))},
        {&wf__support_ticket__descriptor,
         COLUMNS(TEXT("ID", "id"), TEXT("ANSWERED", "answered"), AGO("REPORTED", "reported_at"),
                 TEXT("SUBJECT", "subject"), TEXT("URL", "url"))})};
