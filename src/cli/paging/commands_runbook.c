// SPDX-License-Identifier: Apache-2.0
// The table: runbooks, and changes of services.
#include "cli/core/commands/command_params.h"
#include "cli/core/output/list_entry.h"
#include "cli/paging/runbook.h"
#include "watchfire/v1/change.pb-c.h"
#include "watchfire/v1/runbook.pb-c.h"

#define RUNBOOK_CALL(m) .service = &wf__runbook_service__descriptor, .method = (m)
#define CHANGE_CALL(m)  .service = &wf__change_service__descriptor, .method = (m)
#define RUNBOOK_FLAGS                                                                              \
    FILE_FLAG, FLAG("text", 0, "runbook.body", STRING, "the Markdown itself, in place of --file"), \
        FLAG("title", 0, "runbook.display_name", STRING, "its title: \"Disk is full\""),           \
        CLEARABLE_FLAG("match", "runbook.matchers", FORM, "none",                                  \
                       "alertname=DiskFull, or host=~'db.*'; may be repeated (every alert)"),      \
        FLAG("position", 0, "runbook.position", NUMBER,                                            \
             "of runbooks with as many matchers, the lowest number wins (0)")
#define SAVED "{runbook.name} is saved as revision {runbook.revision}"

static const struct wf_cli_command commands[] = {
    {.noun = "runbook",
     LIST_VERB("runbooks", "name"),
     .summary = "List runbooks",
     RUNBOOK_CALL("ListRunbooks"),
     .params =
         PARAMS(FLAG("service", 's', "service", STRING, "only this service's"), SEARCH_FLAGS)},
    {.noun = "runbook",
     SHOW_VERB("runbook", "name"),
     .summary = "Show a runbook",
     RUNBOOK_CALL("GetRunbook"),
     .run = wf_cli_run_runbook_show,
     .params = PARAMS(ARG("RUNBOOK", "name", STRING, "its name"),
                      FLAG("revision", 0, NULL, NUMBER, "an earlier version (the current one)"),
                      STALE_FLAG)},
    {.noun = "runbook",
     CREATE_VERB("runbook", "name"),
     .summary = "Create a runbook from a Markdown file",
     RUNBOOK_CALL("CreateRunbook"),
     .run = wf_cli_run_runbook_write,
     .params = PARAMS(
         ARG("RUNBOOK", "runbook.name", STRING, "permanent name: \"db-disk-full\""),
         NEED_FLAG("service", 's', "runbook.service", STRING, "the service whose alerts it is for"),
         RUNBOOK_FLAGS),
     .done = "{runbook.name} is a runbook of {runbook.service}",
     .next = "watchfire runbook show {runbook.name}"},
    {.noun = "runbook",
     .verb = "update",
     .alias = "set",
     .summary = "Change a runbook",
     RUNBOOK_CALL("UpdateRunbook"),
     .run = wf_cli_run_runbook_write,
     .params = PARAMS(KEY_ARG("RUNBOOK", "runbook.name", STRING, "its name"),
                      FLAG("service", 's', "runbook.service", STRING, "move it to this service"),
                      RUNBOOK_FLAGS),
     VIEW("runbook", "name"),
     .done = SAVED},
    {.noun = "runbook",
     .verb = "edit",
     .summary = "Change a runbook's text in your editor",
     RUNBOOK_CALL("UpdateRunbook"),
     .run = wf_cli_run_runbook_edit,
     .params = PARAMS(ARG("RUNBOOK", NULL, STRING, "its name")),
     VIEW("runbook", "name"),
     .done = SAVED},
    {.noun = "runbook",
     .verb = "history",
     .summary = "List a runbook's versions",
     RUNBOOK_CALL("ListRunbookVersions"),
     .params = PARAMS(ARG("RUNBOOK", "name", STRING, "its name"), PAGE_FLAGS),
     VIEW("versions", "runbook.revision"),
     .next = "watchfire runbook show {RUNBOOK} --revision REVISION"},
    {.noun = "runbook",
     .verb = "restore",
     .summary = "Save an earlier version of a runbook again",
     RUNBOOK_CALL("UpdateRunbook"),
     .run = wf_cli_run_runbook_restore,
     .params = PARAMS(ARG("RUNBOOK", NULL, STRING, "its name"),
                      ARG("REVISION", NULL, NUMBER, "from watchfire runbook history")),
     VIEW("runbook", "name"),
     .done = SAVED},
    {.noun = "runbook",
     DELETE_VERB("{RUNBOOK} will be deleted with its history"),
     .summary = "Delete a runbook",
     RUNBOOK_CALL("DeleteRunbook"),
     .params = PARAMS(ARG("RUNBOOK", "name", STRING, "its name")),
     .done = "{RUNBOOK} is deleted"},
    {.noun = "change",
     .verb = "report",
     .alias = "add",
     .summary = "Report a deploy or another change of a service",
     CHANGE_CALL("ReportChange"),
     .params = PARAMS(ARG("SERVICE", "service", STRING, "the service that has changed"),
                      ARG("SUMMARY", "summary", TEXT, "one line: \"4812: Retry declined cards\""),
                      FILE_FLAG, FLAG("author", 0, "author", STRING, "who made the change (you)"),
                      FLAG("url", 0, "url", STRING, "a link to the commit or pipeline"),
                      FLAG("source", 0, "source", STRING, "the system that made it: \"Argo CD\""),
                      FLAG("at", 0, "at", WHEN, "when it happened, within the last 7 days (now)")),
     .traits = WF_CLI_IMPLIED,
     VIEW("change", "seq"),
     .done = "Recorded a change of {change.service}: {change.summary}"},
    {.noun = "change",
     LIST_VERB("changes", "seq"),
     .summary = "List changes, newest first",
     CHANGE_CALL("ListChanges"),
     .params = PARAMS(FLAG("service", 's', "service", STRING, "only this service's"),
                      FLAG("alert", 0, "alert_id", ALERT, "those around this alert"),
                      FLAG("incident", 0, "incident_id", INCIDENT, "those around this incident"),
                      PAGE_FLAGS)},
    {.noun = "change",
     SHOW_ENTRY_VERB("changes", "seq"),
     .summary = "Show a reported change",
     CHANGE_CALL("ListChanges"),
     .params = PARAMS(ENTRY_ARG("its number, from `change list -q`"), STALE_FLAG)},
    {0},
};

const struct wf_cli_part wf_cli_runbook = {
    .nouns = NOUNS({"runbook", NULL, "Runbooks: what to do about a service's alerts"},
                   {"change", NULL, "Deploys and other changes, shown beside alerts"}),
    .commands = commands,
    .tables = TABLES(
        {&wf__runbook__descriptor,
         COLUMNS(TEXT("NAME", "name"), TEXT("SERVICE", "service"), TEXT("TITLE", "display_name"),
                 {.header = "MATCHERS", .path = "matchers", .empty = "(every alert)"},
                 NUMBER("POSITION", "position"), AGO("SAVED", "updated_at"))},
        {&wf__runbook_version__descriptor,
         COLUMNS(NUMBER("REVISION", "runbook.revision"), UTC("SAVED", "runbook.updated_at"),
                 TEXT("BY", "author_name"), TEXT("TITLE", "runbook.display_name"),
                 TEXT("MATCHERS", "runbook.matchers"))},
        {&wf__service_change__descriptor,
         COLUMNS(AGO("WHEN", "at"), TEXT("SERVICE", "service_name"), TEXT("CHANGE", "summary"),
                 TEXT("BY", "author_name"), TEXT("LINK", "url"))})};
