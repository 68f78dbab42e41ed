// SPDX-License-Identifier: Apache-2.0
// The commands of `watchfire holidays`.
#include <stdlib.h>
#include <string.h>

#include "base/file.h"
#include "base/limits/api.h"
#include "base/limits/schedules.h"
#include "cli/core/commands/command_params.h"
#include "cli/core/input/request.h"
#include "cli/core/input/team_flags.h"
#include "cli/core/output/table.h"
#include "domain/pager/time/dates.h"
#include "proto/fields.h"
#include "cli/core/input/typed.h"
#include "watchfire/v1/holiday.pb-c.h"

#define SERVICE  "/watchfire.v1.HolidayCalendarService/"
#define CALL(m)  .service = &wf__holiday_calendar_service__descriptor, .method = m
#define NAME_KEY KEY_ARG("CALENDAR", "holiday_calendar.name", STRING, "the calendar's name")
#define FILE_HELP                                                                                  \
    "an iCalendar file, or a list with lines like \"2027-03-26 Good Friday\"; - is standard input"
#define SETTINGS                                                                                   \
    CLEARABLE_FLAG("team", "holiday_calendar.teams", LIST, "none",                                 \
                   "the teams that observe these holidays; may be repeated"),                      \
        FLAG("display", 'd', "holiday_calendar.display_name", STRING, "display name"),             \
        OWNER_FLAGS("holiday_calendar")
#define DRY_RUN_FLAG FLAG("dry-run", 0, "dry_run", BOOL, "only show the resulting holidays")

// --- changing the holidays of a calendar ----------------------------------------------------------

// What a command has read. The request that it sends borrows from both.
struct edit {
    Wf__GetHolidayCalendarResponse *current; // NULL for a new calendar
    Wf__ParseHolidaysResponse *parsed;
};

static int read_input(struct wf_cli *cli, struct wf_buf *content, struct wf_err *err)
{
    const char *path = wf_cli_args_get(&cli->args, "FILE"),
               *date = wf_cli_args_get(&cli->args, "DATE");

    if (date) {
        wf_buf_puts(content, date);
        return WF_OK;
    }
    return strcmp(path, "-") == 0 ? wf_file_load_open(cli->in, "standard input", content, err)
                                  : wf_file_load(path, content, err);
}

struct holiday_list {
    Wf__Holiday **items;
    size_t n;
};

static struct holiday_list holidays_before(const struct edit *e)
{
    const Wf__HolidayCalendar *c = e->current ? e->current->holiday_calendar : NULL;

    return c ? (struct holiday_list){c->holidays, c->n_holidays} : (struct holiday_list){0};
}

static bool has_dates(struct holiday_list list, const Wf__Holiday *h)
{
    for (size_t i = 0; i < list.n; i++)
        if (strcmp(list.items[i]->date, h->date) == 0 &&
            strcmp(list.items[i]->last_date, h->last_date) == 0)
            return true;
    return false;
}

// Names the holiday that `holidays add` has added.
static void name_new_holiday(const struct edit *e, const char *name)
{
    struct wf_err err;

    for (size_t i = 0; i < e->parsed->n_holidays; i++)
        if (!has_dates(holidays_before(e), e->parsed->holidays[i]))
            wf_cli_request_set(&e->parsed->holidays[i]->base, "name", WF_PARAM_STRING, name, &err);
}

// Prints the holidays of the list that are not in `except`. False if there are none.
static bool print_difference(struct wf_cli *cli, const char *title, struct holiday_list list,
                             struct holiday_list except)
{
    static const char *const weekdays[] = {"Thu", "Fri", "Sat", "Sun", "Mon", "Tue", "Wed"};
    struct wf_table t;
    int64_t day;

    wf_table_begin(&t, WF_HEADERS("DAY", "DATE", "UNTIL", "NAME"), WF_TABLE_ALL_LEFT);
    for (size_t i = 0; i < list.n; i++) {
        const Wf__Holiday *h = list.items[i];
        if (has_dates(except, h))
            continue;
        wf_table_cell(&t, wf_date_parse(h->date, &day) ? weekdays[day % 7] : "yearly");
        wf_table_clean_cell(&t, h->date);
        wf_table_clean_cell(&t, h->last_date);
        wf_table_clean_cell(&t, h->name);
    }
    bool any = t.n > 0;
    if (any) {
        fprintf(cli->out, "%s\n", title);
        (void)wf_table_print(&t, cli->out, 2, 0, false);
    }
    wf_table_free(&t);
    return any;
}

// Shows what a file changes, with the warnings below it, and asks a person at a terminal.
static int review(struct wf_cli *cli, const struct edit *e)
{
    const struct holiday_list before = holidays_before(e),
                              after = {e->parsed->holidays, e->parsed->n_holidays};
    const char *file = wf_cli_args_get(&cli->args, "FILE");
    bool changes = false;

    if (file && wf_cli_for_people(cli) && !wf_cli_args_get(&cli->args, "dry-run")) {
        changes = print_difference(cli, "Holidays to remove:", before, after);
        changes |= print_difference(cli, "Holidays to add:", after, before);
        fflush(cli->out);
    }
    for (size_t i = 0; i < e->parsed->n_warnings; i++)
        wf_cli_say(cli, "Warning: ", e->parsed->warnings[i]);
    if (!changes || cli->yes || !wf_cli_was_typed(cli) || !cli->terminal_out ||
        !cli->terminal_err || strcmp(file, "-") == 0 ||
        wf_cli_agree(cli, "Save these changes? [y/N] "))
        return WF_CLI_EXIT_OK;
    fputs("Nothing was changed.\n", cli->err);
    return WF_CLI_EXIT_USAGE;
}

// The client would take a slow file for a silent node, and send it to each node in turn. So a quick
// read finds a node that works, and only that node gets the file.
static int send_file(struct wf_cli *cli, const Wf__ParseHolidaysRequest *q, struct edit *e)
{
    const struct wf_client_call_options once = {
        .size = sizeof once,
        .timeout_ms = cli->config.timeout ? 0 : WF_DEADLINE_DEFAULT_MS,
        .once = true};
    Wf__ListHolidayCalendarsRequest list = WF__LIST_HOLIDAY_CALENDARS_REQUEST__INIT;
    struct wf_client_error err = WF_CLIENT_ERROR_INIT;
    ProtobufCMessage *listed = NULL;

    list.page_size = 1;
    int code =
        wf_cli_call_unless(cli, SERVICE "ListHolidayCalendars", &list.base, &listed, WF_WHY_NONE);
    protobuf_c_message_free_unpacked(listed, NULL);
    if (code == WF_CLI_EXIT_OK &&
        wf_client_call(wf_cli_client(cli, &code), SERVICE "ParseHolidays", &q->base,
                       (ProtobufCMessage **)&e->parsed, &once, &err) != WF_CLIENT_OK)
        code = wf_cli_report_call(cli, &err, NULL);
    wf_client_error_clear(&err);
    return code;
}

static int parse(struct wf_cli *cli, struct edit *e)
{
    Wf__ParseHolidaysRequest q = WF__PARSE_HOLIDAYS_REQUEST__INIT;
    WF_SCOPED_BUF(content, WF_HOLIDAY_FILE_MAX);
    struct wf_err err = {0};

    if (read_input(cli, &content, &err) != WF_OK)
        return wf_cli_report_local(cli, &err);
    q.content = (ProtobufCBinaryData){content.len, content.data};
    q.replace = wf_cli_args_get(&cli->args, "replace") != NULL;
    if (e->current) {
        q.existing = e->current->holiday_calendar->holidays;
        q.n_existing = e->current->holiday_calendar->n_holidays;
    }
    int code = send_file(cli, &q, e);
    if (code == WF_CLI_EXIT_OK)
        code = review(cli, e);
    if (code == WF_CLI_EXIT_OK && e->current && wf_cli_args_get(&cli->args, "name"))
        name_new_holiday(e, wf_cli_args_get(&cli->args, "name"));
    return code;
}

// Drops the holidays that begin on the date. They are moved behind the list's end, and *n gets its length.
static int remove_date(struct wf_cli *cli, Wf__HolidayCalendar *c, size_t *n)
{
    const char *date = wf_cli_args_get(&cli->args, "DATE");
    struct wf_err err;

    *n = 0;
    for (size_t i = 0; i < c->n_holidays; i++) {
        Wf__Holiday *h = c->holidays[i];
        if (strcmp(h->date, date) == 0)
            continue;
        c->holidays[i] = c->holidays[*n];
        c->holidays[(*n)++] = h;
    }
    if (*n < c->n_holidays)
        return WF_CLI_EXIT_OK;
    wf_fail(&err, WF_NOT_FOUND, "no holiday of %s begins on %.20s: see watchfire holidays show %s",
            c->name, date, c->name);
    return wf_cli_report_local(cli, &err);
}

static int show_change(struct wf_cli *cli, const struct edit *e, const ProtobufCMessage *response)
{
    const Wf__HolidayCalendar *c = (const void *)wf_field_message(response, "holiday_calendar");

    if (!wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    if (wf_cli_args_get(&cli->args, "dry-run")) {
        fputs("Dry run: nothing was changed.\n", cli->out);
        return wf_cli_show(cli, response);
    }
    fprintf(cli->out, "%s has %zu holiday%s", c->name, c->n_holidays,
            c->n_holidays == 1 ? "" : "s");
    if (e->current && e->parsed)
        fprintf(cli->out, " (%u new)", e->parsed->added);
    fputc('\n', cli->out);
    wf_cli_hint(
        cli,
        c->n_teams > 0
            ? "watchfire holidays show {holiday_calendar.name}"
            : "no team observes them yet: watchfire holidays update {holiday_calendar.name} "
              "--team TEAM",
        response);
    return WF_CLI_EXIT_OK;
}

// Sends the request with these holidays, which it only borrows.
static int save(struct wf_cli *cli, ProtobufCMessage *request, const struct edit *e,
                Wf__Holiday **holidays, size_t n)
{
    Wf__HolidayCalendar *c = *(Wf__HolidayCalendar **)wf_field_at(request, "holiday_calendar");
    const char *display_name = c->display_name;
    ProtobufCMessage *response = NULL;

    c->holidays = holidays;
    c->n_holidays = n;
    if (e->current)
        c->revision = e->current->holiday_calendar->revision;
    else if (!*display_name)
        c->display_name = e->parsed->title;
    // Importing a file again is no error.
    int code = wf_cli_call_unless(
        cli, e->current ? SERVICE "UpdateHolidayCalendar" : SERVICE "CreateHolidayCalendar",
        request, &response, e->current ? WF_WHY_NOTHING_TO_CHANGE : WF_WHY_NONE);
    c->holidays = NULL;
    c->n_holidays = 0;
    c->display_name = display_name;
    if (code == WF_CLI_EXIT_OK)
        code = show_change(cli, e, response ? response : (ProtobufCMessage *)e->current);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

static int change(struct wf_cli *cli, ProtobufCMessage *request, struct edit *e, bool removes)
{
    Wf__GetHolidayCalendarRequest get = WF__GET_HOLIDAY_CALENDAR_REQUEST__INIT;
    int code = WF_CLI_EXIT_OK;
    size_t n;

    get.name = wf_field_text(wf_field_message(request, "holiday_calendar"), "name");
    if (request->descriptor == &wf__update_holiday_calendar_request__descriptor)
        code = wf_cli_call_unless(cli, SERVICE "GetHolidayCalendar", &get.base,
                                  (ProtobufCMessage **)&e->current, WF_WHY_NONE);
    if (code != WF_CLI_EXIT_OK)
        return code;
    if (removes && e->current) {
        Wf__HolidayCalendar *c = e->current->holiday_calendar;
        code = remove_date(cli, c, &n);
        return code == WF_CLI_EXIT_OK ? save(cli, request, e, c->holidays, n) : code;
    }
    code = parse(cli, e);
    return code == WF_CLI_EXIT_OK && e->parsed
               ? save(cli, request, e, e->parsed->holidays, e->parsed->n_holidays)
               : code;
}

static int run_edit(struct wf_cli *cli, bool removes)
{
    ProtobufCMessage *request;
    struct edit e = {0};
    int code = wf_cli_request(cli, &request);

    if (code != WF_CLI_EXIT_OK)
        return code;
    code = change(cli, request, &e, removes);
    protobuf_c_message_free_unpacked(request, NULL);
    protobuf_c_message_free_unpacked((ProtobufCMessage *)e.current, NULL);
    protobuf_c_message_free_unpacked((ProtobufCMessage *)e.parsed, NULL);
    return code;
}

static int run_add(struct wf_cli *cli)
{
    return run_edit(cli, false);
}

static int run_remove(struct wf_cli *cli)
{
    return run_edit(cli, true);
}

static int run_create(struct wf_cli *cli)
{
    return wf_cli_args_get(&cli->args, "FILE") ? run_add(cli) : wf_cli_default_run(cli);
}

// --- the table ------------------------------------------------------------------------------------

#define EDIT(run_)                                                                                 \
    CALL("UpdateHolidayCalendar"), .presets = PRESETS({"update_mask.paths", "holidays"}),          \
                                   .view = "holiday_calendar", .id = "holiday_calendar.name",      \
                                   .run = (run_)

static const struct wf_cli_command commands[] = {
    {.noun = "holidays",
     LIST_VERB("holiday_calendars", "name"),
     .summary = "List holiday calendars",
     CALL("ListHolidayCalendars"),
     .params = PARAMS(PAGE_FLAGS),
     .traits = WF_CLI_ALONE},
    {.noun = "holidays",
     SHOW_VERB("holiday_calendar", "name"),
     .summary = "Show a calendar and its holidays",
     CALL("GetHolidayCalendar"),
     .params = PARAMS(ARG("CALENDAR", "name", STRING, "the calendar's name"), STALE_FLAG)},
    {.noun = "holidays",
     .verb = "days",
     .summary = "List the days that are holidays",
     CALL("ListHolidays"),
     .params =
         PARAMS(TEAM_FILTER_FLAGS,
                FLAG("start", 0, "start_date", STRING, "the first day: 2027-01-01 (today)"),
                FLAG("end", 0, "end_date", STRING, "the last day (a year later)"), PAGE_FLAGS),
     VIEW("days", "date")},
    {.noun = "holidays",
     .verb = "create",
     .alias = "new",
     .summary = "Create a holiday calendar, empty or from a file",
     CALL("CreateHolidayCalendar"),
     .params =
         PARAMS(ARG("CALENDAR", "holiday_calendar.name", STRING, "permanent name: \"germany\""),
                OPT_ARG("FILE", NULL, STRING, FILE_HELP), SETTINGS, DRY_RUN_FLAG),
     VIEW("holiday_calendar", "name"),
     .run = run_create},
    {.noun = "holidays",
     .verb = "import",
     .summary = "Add the holidays of a file to a calendar",
     .params = PARAMS(
         NAME_KEY, ARG("FILE", NULL, STRING, FILE_HELP),
         FLAG("replace", 0, NULL, BOOL, "first remove the holidays that are not in the past"),
         DRY_RUN_FLAG),
     EDIT(run_add)},
    {.noun = "holidays",
     .verb = "add",
     .summary = "Add one holiday to a calendar",
     .params = PARAMS(
         NAME_KEY,
         ARG("DATE", NULL, STRING, "2027-03-26, 2027-12-24..2027-12-31, or 12-25 for every year"),
         FLAG("name", 0, NULL, STRING, "the holiday's name")),
     EDIT(run_add)},
    {.noun = "holidays",
     .verb = "remove",
     .summary = "Remove one holiday from a calendar",
     .params = PARAMS(NAME_KEY, ARG("DATE", NULL, STRING, "its first day: 2027-03-26 or 12-25")),
     EDIT(run_remove)},
    {.noun = "holidays",
     UPDATE_VERB("holiday_calendar", "name"),
     .summary = "Change a calendar's teams, display name or owner",
     CALL("UpdateHolidayCalendar"),
     .params = PARAMS(NAME_KEY, SETTINGS),
     .done = "{holiday_calendar.name} is updated"},
    {.noun = "holidays",
     .verb = "delete",
     .alias = "rm",
     .summary = "Delete a whole calendar with all its holidays",
     CALL("DeleteHolidayCalendar"),
     .params = PARAMS(ARG("CALENDAR", "name", STRING, "the calendar's name")),
     CONFIRM("This deletes the whole calendar {CALENDAR}. All its holidays will count as ordinary "
             "days, also in past reports.\n"
             "To remove one holiday instead: watchfire holidays remove {CALENDAR} DATE"),
     .done = "The calendar {CALENDAR} is deleted"},
    {0},
};

const struct wf_cli_part wf_cli_holidays = {
    .nouns = NOUNS({"holidays", NULL, "Teams' holidays, for support hours, routes and reports"}),
    .commands = commands,
    .tables = TABLES(
        {&wf__holiday_calendar__descriptor,
         COLUMNS(TEXT("NAME", "name"), TEXT("TEAMS", "teams"),
                 NUMBER("LAST YEAR", "condition.last_year"), TEXT("DISPLAY", "display_name"))},
        {&wf__holiday__descriptor,
         COLUMNS(TEXT("DATE", "date"), TEXT("UNTIL", "last_date"), TEXT("NAME", "name"))},
        {&wf__holiday_day__descriptor,
         COLUMNS(TEXT("DATE", "date"), TEXT("CALENDAR", "calendar"), TEXT("NAME", "name"))})};
