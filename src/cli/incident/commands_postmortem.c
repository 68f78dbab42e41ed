// SPDX-License-Identifier: Apache-2.0
// Command table: post-mortems and their actions.
#include "cli/core/commands/command_params.h"
#include "cli/core/output/list_entry.h"
#include "cli/incident/actions.h"
#include "cli/incident/runs.h"
#include "watchfire/v1/postmortem.pb-c.h"

#define CALL(m) .service = &wf__postmortem_service__descriptor, .method = m
#define OF_ARG                                                                                     \
    KEY_ARG("INCIDENT", "postmortem.incident_id", INCIDENT, "the incident, \"INC-42\" or 42")
#define SHOW "watchfire postmortem show {postmortem.incident_id}"
#define REVISION_FLAG(path)                                                                        \
    {                                                                                              \
        .name = "revision", .field = (path), .kind = WF_PARAM_NUMBER, .flag = true, .key = true,   \
        .help = "fail if the post-mortem has changed since this revision (not checked)"            \
    }
#define VERSION_ARG ARG("NUMBER", "seq", NUMBER, "the version, from watchfire postmortem history")
#define PART(name, field, what, ...)                                                               \
    {                                                                                              \
        .noun = "postmortem", .verb = name, .summary = what, CALL("UpdatePostmortem"),             \
        .params = PARAMS(OF_ARG,                                                                   \
                         OPT_ARG("TEXT", "postmortem." field, TEXT,                                \
                                 "the section, in Markdown (opens $EDITOR)"),                      \
                         __VA_ARGS__, REVISION_FLAG("postmortem.revision")),                       \
        .view = "postmortem", .id = "postmortem.revision", .run = wf_cli_run_postmortem_write,     \
        .done = "Updated the post-mortem of {postmortem.incident_id}", .next = SHOW                \
    }
#define INTERNAL_FLAG                                                                              \
    FLAG("internal", 0, "postmortem.separate_versions", BOOL,                                      \
         "not needed: this text is always internal")

#define NUMBER_ARG   KEY_ARG("NUMBER", "action.number", NUMBER, "the action")
#define BY_HELP      "due date: 14d, 2026-12-24 or 2026-12-24T18:00"
#define TRACKER_FLAG FLAG("tracker", 0, "tracker", STRING, "the issue tracker (the team's)")
#define TICKET_HELP  "an existing ticket: OPS-12, example/shop#12, or its URL"
#define ACTION_ARGS  INCIDENT_ARG, ARG("NUMBER", "number", NUMBER, "the action")
#define ACTION_IS(name, state, what)                                                               \
    {                                                                                              \
        .noun = "action", .verb = (name), .summary = (what), CALL("UpdateAction"),                 \
        .params = PARAMS(INCIDENT_ARG, NUMBER_ARG), .presets = PRESETS({"action.state", state}),   \
        .view = "action", .id = "action.number",                                                   \
        .done = "Action {action.number} of {INCIDENT} is {action.state}: {action.title}"           \
    }

static const struct wf_cli_command commands[] = {
    {.noun = "postmortem",
     SHOW_VERB("postmortem", "state"),
     .summary = "Show a post-mortem and its missing sections",
     CALL("GetPostmortem"),
     .params =
         PARAMS(INCIDENT_ARG,
                FLAG("published", 0, NULL, BOOL, "the internal version as it was last published"),
                STALE_FLAG),
     .send = wf_cli_send_postmortem},
    PART("happened", "what_happened", "Write what happened, for colleagues", FILE_FLAG,
         INTERNAL_FLAG),
    PART("remedy", "remedy", "Write the remedy, for colleagues", FILE_FLAG, INTERNAL_FLAG),
    PART("apology", "apology", "Write the public version's apology", FILE_FLAG),
    PART("public-happened", "public_what_happened", "Write what happened, for customers",
         FILE_FLAG),
    PART("public-remedy", "public_remedy", "Write the remedy, for customers", FILE_FLAG),
    {.noun = "postmortem",
     .verb = "public-title",
     .summary = "Set the public version's title",
     CALL("UpdatePostmortem"),
     .params = PARAMS(OF_ARG, ARG("TITLE", "postmortem.public_title", STRING,
                                  "one line; empty: the title on the status page")),
     VIEW("postmortem", "revision"),
     .done = "Updated the post-mortem of {postmortem.incident_id}",
     .next = SHOW},
    {.noun = "postmortem",
     .verb = "pick",
     .summary = "Add events to the timeline",
     CALL("UpdatePostmortem"),
     .params = PARAMS(OF_ARG,
                      ARG("EVENTS", "postmortem.timeline_seqs", LIST,
                          "numbers from watchfire log show, comma-separated"),
                      FLAG("drop", 0, NULL, BOOL, "remove the events instead")),
     VIEW("postmortem", "revision"),
     .run = wf_cli_run_postmortem_pick,
     .done = "The timeline has the events {postmortem.timeline_seqs}",
     .next = SHOW},
    {.noun = "postmortem",
     .verb = "history",
     .alias = "versions",
     .summary = "List the saved and published versions of the text, newest first",
     CALL("ListPostmortemHistory"),
     .params = PARAMS(INCIDENT_ARG, PAGE_FLAGS),
     VIEW("entries", "seq"),
     .show = wf_cli_show_postmortem_history,
     .next = "watchfire postmortem version {INCIDENT} NUMBER"},
    {.noun = "postmortem",
     .verb = "version",
     .summary = "Show an earlier version of the text",
     CALL("GetPostmortemHistoryEntry"),
     .params = PARAMS(INCIDENT_ARG, VERSION_ARG, STALE_FLAG),
     VIEW("entry", "seq"),
     .show = wf_cli_show_postmortem_version},
    {.noun = "postmortem",
     .verb = "restore",
     .summary = "Save an earlier version of the text again",
     CALL("GetPostmortemHistoryEntry"),
     .params =
         PARAMS(INCIDENT_ARG, VERSION_ARG,
                FLAG("part", 0, NULL, STRING, "only this part, such as happened or public-remedy")),
     .send = wf_cli_send_postmortem_restore,
     .done = "Restored version {NUMBER} in the post-mortem of {INCIDENT}",
     .next = "watchfire postmortem show {INCIDENT}"},
    {.noun = "postmortem",
     .verb = "assign",
     .alias = "owner",
     .summary = "Change the owner",
     CALL("UpdatePostmortem"),
     .params = PARAMS(OF_ARG, ARG("NAME", "postmortem.owner", STRING, "the new owner")),
     VIEW("postmortem", "owner"),
     .done = "{postmortem.owner} owns the post-mortem of {postmortem.incident_id}"},
    {.noun = "postmortem",
     .verb = "publish",
     .summary = "Publish or republish the post-mortem",
     CALL("PublishPostmortem"),
     .params = PARAMS(
         INCIDENT_ARG, FLAG("only", 0, "version", ENUM, "the version to publish (internal)"),
         FLAG("status-site", 0, "on_status_site", BOOL, "publish both versions"),
         FLAG("notify", 0, "notify", ENUM, "send stakeholders the text (only the first time)"),
         REVISION_FLAG("revision"),
         FLAG("dry-run", 0, "dry_run", BOOL, "only show who would be sent the text")),
     .show = wf_cli_show_postmortem_publish,
     VIEW("postmortem", "published_seq"),
     .done = "The post-mortem of {INCIDENT}: {postmortem.state}\n"
             "On the status page: {postmortem.on_status_site}",
     .next = "watchfire postmortem export {INCIDENT}"},
    {.noun = "postmortem",
     .verb = "withdraw",
     .summary = "Remove the public version from the status page",
     CALL("PublishPostmortem"),
     .params = PARAMS(INCIDENT_ARG),
     .presets = PRESETS({"withdraw", "true"}),
     VIEW("postmortem", "revision"),
     .done = "The post-mortem of {INCIDENT} is no longer on the status page"},
    {.noun = "postmortem",
     .verb = "waive",
     .summary = "Skip the post-mortem, with a reason",
     CALL("WaivePostmortem"),
     .params =
         PARAMS(INCIDENT_ARG, ARG("REASON", "reason", TEXT, "the reason, saved in the event log"),
                FILE_FLAG),
     VIEW("postmortem", "state"),
     .done = "The post-mortem of {INCIDENT} is skipped"},
    {.noun = "postmortem",
     .verb = "export",
     .summary = "Print it as Markdown or HTML",
     CALL("ExportPostmortem"),
     .params = PARAMS(INCIDENT_ARG, OPT_ARG("FORMAT", "format", ENUM, "output format (markdown)"),
                      FLAG("only", 0, "version", ENUM, "the version to print (internal)"),
                      FLAG("published", 0, "published", BOOL,
                           "the text as it was last published, without later changes"),
                      FLAG("timezone", 0, "read.time_zone", STRING, "of the times in HTML (UTC)"),
                      STALE_FLAG),
     .show = wf_cli_show_postmortem_export},
    {.noun = "postmortem",
     LIST_VERB("postmortems", "incident_id"),
     .summary = "List post-mortems, newest first",
     CALL("ListPostmortems"),
     .params = PARAMS(FLAG("owed", 0, "owed", BOOL, "only drafts"), PAGE_FLAGS)},

    {.noun = "action",
     .verb = "add",
     .summary = "Add an action item with an owner and a due date",
     CALL("AddAction"),
     .params =
         PARAMS(INCIDENT_ARG, ARG("TITLE", "action.title", TEXT, "what needs doing"),
                FLAG("owner", 'o', "action.owner", STRING, "the owner; needed without --team"),
                FLAG("team", 0, "action.team", STRING, "the team that owns it"),
                NEED_FLAG("by", 0, "action.due_at", WHEN, BY_HELP), TRACKER_FLAG,
                FLAG("ticket", 0, "ticket", STRING, TICKET_HELP),
                FLAG("no-ticket", 0, "no_ticket", BOOL, "open no ticket"), FILE_FLAG),
     VIEW("action", "number"),
     .send = wf_cli_send_add_action,
     .next = "watchfire action done {INCIDENT} {action.number}"},
    {.noun = "action",
     .verb = "from-tasks",
     .summary = "Give a resolved incident's open tasks a due date and a ticket",
     CALL("ConvertTasks"),
     .params = PARAMS(INCIDENT_ARG, FLAG("task", 0, NULL, STRING, "only these tasks, such as 2,5"),
                      FLAG("team", 0, "team", STRING, "the team that owns them"),
                      FLAG("by", 0, "due_at", WHEN, BY_HELP " (14d)"), TRACKER_FLAG,
                      FLAG("no-ticket", 0, "no_ticket", BOOL, "open no tickets")),
     VIEW("actions", "number"),
     .send = wf_cli_send_convert_tasks},
    {.noun = "action",
     .verb = "ticket",
     .summary = "Open a ticket for an action item, or link an existing one",
     CALL("SetActionTicket"),
     .params = PARAMS(ACTION_ARGS, OPT_ARG("TICKET", "ticket", STRING, TICKET_HELP), TRACKER_FLAG),
     VIEW("action", "number"),
     .show = wf_cli_show_action,
     .next = "watchfire action show {INCIDENT} {action.number}"},
    {.noun = "action",
     .verb = "unlink",
     .summary = "Stop following an action item's ticket",
     CALL("SetActionTicket"),
     .params = PARAMS(ACTION_ARGS),
     .presets = PRESETS({"unlink", "true"}),
     VIEW("action", "number"),
     .done = "Action {action.number} of {INCIDENT} no longer has a ticket"},
    ACTION_IS("done", "DONE", "It is done"),
    ACTION_IS("drop", "DROPPED", "Drop an action item"),
    ACTION_IS("reopen", "OPEN", "Reopen an action item"),
    {.noun = "action",
     UPDATE_VERB("action", "number"),
     .summary = "Change an action item's title, owner, team or due date",
     CALL("UpdateAction"),
     .params = PARAMS(
         INCIDENT_ARG, NUMBER_ARG, FLAG("title", 't', "action.title", STRING, "what needs doing"),
         FLAG("owner", 'o', "action.owner", STRING, "the owner; '' leaves it to the team"),
         FLAG("team", 0, "action.team", STRING, "the team that owns it; '' for none"),
         FLAG("by", 0, "action.due_at", WHEN, BY_HELP)),
     .send = wf_cli_send_update_action},
    {.noun = "action",
     LIST_VERB("actions", "number"),
     .summary = "List open action items, earliest due date first",
     CALL("ListActions"),
     .params = PARAMS(FLAG("overdue", 0, "overdue", BOOL, "only overdue ones"),
                      FLAG("all", 'a', "all", BOOL, "also those that are done or dropped"),
                      FLAG("owner", 'o', "owner", STRING, "only this person's"),
                      FLAG("team", 0, "team", STRING, "only this team's"), PAGE_FLAGS),
     .send = wf_cli_send_list_actions},
    {.noun = "action",
     SHOW_ENTRY_VERB("actions", "number"),
     .summary = "Show an action item",
     CALL("ListActions"),
     .params = PARAMS(ARG("INCIDENT", NULL, INCIDENT, "the incident, \"INC-42\" or 42"),
                      ENTRY_ARG("the action item's number"), STALE_FLAG),
     .presets = PRESETS({"all", "true"})},
    {0},
};

const struct wf_cli_part wf_cli_postmortem = {
    .nouns = NOUNS({"postmortem", "pm", "Post-mortems: write, publish, export"},
                   {"action", NULL, "Action items from post-mortems"}),
    .commands = commands,
    .tables =
        TABLES({&wf__postmortem__descriptor,
                COLUMNS(TEXT("INCIDENT", "incident_id"), TEXT("STATE", "state"),
                        TEXT("OWNER", "owner"), AGO("RESOLVED", "resolved_at"),
                        TEXT("ON SITE", "on_status_site"), TEXT("TITLE", "title"))},
               {&wf__postmortem_history_entry__descriptor,
                COLUMNS(NUMBER("#", "seq"), UTC("TIME", "at"), TEXT("BY", "author"),
                        TEXT("CHANGE", "change"), TEXT("PARTS (CHARACTERS)", "parts.field"))},
               {&wf__action__descriptor,
                COLUMNS(TEXT("INCIDENT", "incident_id"), NUMBER("#", "number"),
                        TEXT("STATE", "state"), TEXT("OVERDUE", "overdue"), TEXT("OWNER", "owner"),
                        TEXT("TEAM", "team"), TEXT("DUE", "due_date"), TEXT("TICKET", "ticket.key"),
                        TEXT("ACTION", "title"), TEXT("TICKET PROBLEM", "ticket.problem"))})};
