// SPDX-License-Identifier: Apache-2.0
// `watchfire report hours` and `report interruptions`.
#include <string.h>
#include <time.h>

#include "base/limits.h"
#include "base/limits/state.h"
#include "base/text/value.h"
#include "base/text/weekly.h"
#include "cli/core/cli.h"
#include "cli/core/input/request.h"
#include "cli/core/output/table.h"
#include "cli/paging/runs.h"
#include "proto/names.h"
#include "proto/report_text.h"
#include "proto/time.h"

static void add_row(struct wf_table *t, const char *who, const Wf__PersonHours *p)
{
    const Google__Protobuf__Duration *hours[] = {p->weekday, p->night, p->weekend, p->holiday,
                                                 p->total};
    char number[16];

    wf_table_cell(t, who);
    for (size_t i = 0; i < sizeof hours / sizeof *hours; i++) {
        WF_SCOPED_BUF(text, 32);
        wf_put_hours(&text, hours[i]);
        wf_table_cell(t, wf_buf_text(&text));
    }
    snprintf(number, sizeof number, "%u", p->interruptions);
    wf_table_cell(t, number);
    snprintf(number, sizeof number, "%u", p->wake_ups);
    wf_table_cell(t, number);
}

static bool print_people(struct wf_cli *cli, const Wf__GetOnCallHoursResponse *r)
{
    struct wf_table t;

    wf_table_begin(&t,
                   WF_HEADERS("PERSON", "WEEKDAY", "NIGHT", "WEEKEND", "HOLIDAY", "TOTAL",
                              "INTERRUPTIONS", "WAKE-UPS"),
                   1);
    for (size_t i = 0; i < r->n_people; i++) {
        WF_SCOPED_BUF(name, 8 * WF_NAME_MAX);
        wf_text_clean(&name, r->people[i]->display_name, strlen(r->people[i]->display_name), true);
        add_row(&t, wf_buf_text(&name), r->people[i]);
    }
    add_row(&t, "Total", r->total);
    bool printed = wf_table_print(&t, cli->out, 0, 0, false);
    wf_table_free(&t);
    return printed;
}

// On standard error, so that they do not end up in a CSV file.
static void print_caveats(struct wf_cli *cli, const Wf__GetOnCallHoursResponse *r)
{
    char time[WF_RFC3339_SIZE];

    if (r->counted_until)
        wf_cli_aside(cli, "the period is not over: hours count until now");
    if (r->upgraded_at)
        wf_cli_aside(cli,
                     "before the upgrade on %.10s, deleted schedules and shifts older than 400 "
                     "days are missing",
                     wf_rfc3339(wf_timestamp_ms(r->upgraded_at), time));
    size_t without_team = 0, last = 0;
    for (size_t i = 0; i < r->n_schedules; i++)
        if (r->schedules[i]->counted && !*r->schedules[i]->team) {
            without_team++;
            last = i;
        }
    if (without_team > 0)
        wf_cli_aside(cli, "no holidays apply to schedules that no team owns, such as %s",
                     r->schedules[last]->name);
}

static int show_hours(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__GetOnCallHoursResponse *r = (const void *)response;

    if (*r->csv) {
        WF_SCOPED_BUF(clean, 4 * WF_RESPONSE_MAX);
        wf_text_clean(&clean, r->csv, strlen(r->csv), false);
        if (!wf_buf_cstr(&clean))
            return WF_CLI_EXIT_LOCAL;
        fputs(wf_buf_cstr(&clean), cli->out);
    } else if (!wf_cli_for_people(cli) || !r->total) {
        return wf_cli_show(cli, response);
    } else {
        wf_cli_line(cli,
                    "On-call hours from {start_date} to {end_date}. Nights are "
                    "{rules.night_starts} to {rules.night_ends}.",
                    response);
        fputc('\n', cli->out);
        if (!print_people(cli, r))
            return WF_CLI_EXIT_LOCAL;
        wf_print_staleness(&cli->printer, response);
    }
    print_caveats(cli, r);
    return WF_CLI_EXIT_OK;
}

// Returns last month in this machine's time zone, which the server does not know. NULL leaves it to the server: the
// flags choose the period or the zone, or the machine is set to UTC, as servers are wherever their users live.
static const char *local_last_month(struct wf_cli *cli, char out[WF_VALUE_SIZE])
{
    time_t now = time(NULL);
    struct tm tm;

    if (wf_cli_args_get(&cli->args, "start") || wf_cli_args_get(&cli->args, "end") ||
        wf_cli_args_get(&cli->args, "timezone") || !localtime_r(&now, &tm) || tm.tm_gmtoff == 0)
        return NULL;
    snprintf(out, WF_VALUE_SIZE, "%d-%02d", 1900 + tm.tm_year - (tm.tm_mon == 0),
             tm.tm_mon ? tm.tm_mon : 12);
    return out;
}

// Sets the fields for --month, --night and --weekend.
static int add_flags(struct wf_cli *cli, ProtobufCMessage *request, struct wf_err *err)
{
    const char *month = wf_cli_args_get(&cli->args, "month");
    const char *night = wf_cli_args_get(&cli->args, "night");
    const char *weekend = wf_cli_args_get(&cli->args, "weekend");
    struct wf_daily_window w[WF_WINDOWS_MAX];
    char date[WF_VALUE_SIZE], last_month[WF_VALUE_SIZE];
    struct wf_datetime t;
    int rc = WF_OK;

    month = month ? month : local_last_month(cli, last_month);
    snprintf(date, sizeof date, "%s-01", month ? month : "");
    if (month && (wf_cli_args_get(&cli->args, "start") || wf_cli_args_get(&cli->args, "end")))
        return wf_fail(err, WF_INVALID_ARGUMENT, "use --month, or --start and --end, not both");
    if (month && (!wf_parse_datetime(date, &t) || t.has_offset))
        return wf_fail(err, WF_INVALID_ARGUMENT, "--month: write it like 2026-12");
    if (month)
        rc = wf_cli_request_set(request, "start_date", WF_PARAM_STRING, date, err);
    if (night && (wf_parse_weekly(night, w) != 1 || w->n_days > 0))
        return wf_fail(err, WF_INVALID_ARGUMENT, "--night: write it like 22:00-07:00");
    if (night && rc == WF_OK)
        rc = wf_cli_request_set(request, "rules.night_starts", WF_PARAM_STRING, w->starts, err);
    if (night && rc == WF_OK)
        rc = wf_cli_request_set(request, "rules.night_ends", WF_PARAM_STRING, w->ends, err);
    if (weekend && !wf_parse_weekdays(weekend, w))
        return wf_fail(err, WF_INVALID_ARGUMENT, "--weekend: write it like fri,sat");
    for (size_t i = 0; weekend && i < w->n_days && rc == WF_OK; i++)
        rc = wf_cli_request_set(request, "rules.weekend", WF_PARAM_LIST,
                                wf_enum_name(&wf__weekday__descriptor, w->days[i]), err);
    return rc;
}

int wf_cli_send_hours(struct wf_cli *cli, ProtobufCMessage *request)
{
    struct wf_err err;

    if (!cli->config.timeout)
        cli->config.timeout_ms = 2 * WF_REPORT_MS;
    if (add_flags(cli, request, &err) == WF_OK)
        return wf_cli_send(cli, request,
                           request->descriptor == &wf__get_on_call_hours_request__descriptor
                               ? show_hours
                               : wf_cli_show);
    return wf_cli_report_local(cli, &err);
}
