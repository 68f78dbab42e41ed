// SPDX-License-Identifier: Apache-2.0
// The `oncall` commands for time off. Its dates are those of the person who is away.
#include <glib.h>
#include <stdio.h>
#include <string.h>

#include "cli/core/cli.h"
#include "cli/core/input/zone_scope.h"
#include "cli/core/output/wrap.h"
#include "cli/core/warnings/shift_report.h"
#include "cli/paging/runs.h"
#include "proto/time.h"
#include "watchfire/v1/access.pb-c.h"
#include "watchfire/v1/schedule.pb-c.h"
#include "watchfire/v1/user.pb-c.h"

enum { HOUR_MS = 3600000 };

static char *local_time(const Google__Protobuf__Timestamp *t, GTimeZone *zone)
{
    g_autoptr(GDateTime) utc = g_date_time_new_from_unix_utc(t ? t->seconds : 0);
    g_autoptr(GDateTime) local = utc ? g_date_time_to_timezone(utc, zone) : NULL;

    return local ? g_date_time_format(local, "%a %-d %b %H:%M") : g_strdup("?");
}

// "Thu 7 Jan 00:00 to Fri 8 Jan 00:00 (America/Los_Angeles)", or only the zone if this machine lacks it.
static char *local_period(const Wf__TimeOff *t, const char *zone_name)
{
    g_autoptr(GTimeZone) zone = *zone_name ? g_time_zone_new_identifier(zone_name) : NULL;

    if (!zone)
        return g_strdup(zone_name);
    g_autofree char *from = local_time(t->starts_at, zone), *until = local_time(t->ends_at, zone);
    return g_strdup_printf("%s to %s (%s)", from, until, zone_name);
}

// zone: the one in which the command's times were read, or "" for this machine's.
static int show_time_off(struct wf_cli *cli, const ProtobufCMessage *response, const char *zone)
{
    const Wf__RequestTimeOffResponse *r = (const void *)response;
    bool dry_run = wf_cli_is_dry_run(cli);

    if (!wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    if (!r->time_off)
        wf_cli_say(cli, "Warning: ",
                   "this time off is not stored: the cluster's upgrade is unfinished, or you have "
                   "200 upcoming periods");
    else if (!dry_run)
        wf_cli_line(cli, "Saved time off {id} for {user}, from {starts_at} until {ends_at}.",
                    &r->time_off->base);
    if (r->time_off && *zone) {
        g_autofree char *period = local_period(r->time_off, zone);
        g_autofree char *line = g_strdup_printf("For %s, that is %s.", r->time_off->user, period);
        wf_cli_put_clean(cli->out, "", line, cli->printer.width);
    }
    if (r->n_requests == 0) {
        fputs("There are no shifts in that period that still need a cover request.\n", cli->out);
        return WF_CLI_EXIT_OK;
    }
    fputs(dry_run ? "Dry run: these shifts need cover.\n"
                  : "Requested cover. No shift changes until someone accepts it.\n",
          cli->out);
    return wf_cli_show(cli, response);
}

int wf_cli_show_cancel_time_off(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__DeleteTimeOffResponse *r = (const void *)response;
    int code = wf_cli_show(cli, response);

    if (wf_cli_for_people(cli) && r->cancelled_requests > 0)
        fprintf(cli->out, "Cancelled %u pending cover request%s.\n", r->cancelled_requests,
                r->cancelled_requests > 1 ? "s" : "");
    if (wf_cli_for_people(cli) && r->remaining_overrides > 0)
        fputs("Cover that was accepted stays. To undo it: watchfire oncall cancel OVERRIDE\n",
              cli->out);
    return code;
}

int wf_cli_show_absences(struct wf_cli *cli, const ProtobufCMessage *response)
{
    Wf__ListTimeOffResponse shown = *(const Wf__ListTimeOffResponse *)response;
    g_autoptr(GPtrArray) owned = g_ptr_array_new_with_free_func(g_free);

    if (!wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    g_autofree Wf__TimeOff **rows = g_new(Wf__TimeOff *, shown.n_time_off + 1);
    for (size_t i = 0; i < shown.n_time_off; i++) {
        char *period = local_period(shown.time_off[i], shown.time_off[i]->time_zone);
        rows[i] = g_memdup2(shown.time_off[i], sizeof *rows[i]);
        rows[i]->time_zone = period;
        g_ptr_array_add(owned, period);
        g_ptr_array_add(owned, rows[i]);
    }
    shown.time_off = rows;
    return wf_cli_show(cli, &shown.base);
}

// --- reading the dates --------------------------------------------------------------------------

// Sets *here if the user is the caller and has no time zone in their profile. This machine's is then the best guess.
static int is_here(struct wf_cli *cli, const char *user, bool *here)
{
    Wf__GetUserRequest get = WF__GET_USER_REQUEST__INIT;
    Wf__WhoAmIRequest who = WF__WHO_AM_IREQUEST__INIT;
    ProtobufCMessage *profile = NULL, *caller = NULL;

    get.name = user;
    int code = wf_cli_call_unless(cli, "/watchfire.v1.AccessService/WhoAmI", &who.base, &caller,
                                  WF_WHY_NONE);
    if (caller && strcmp(((Wf__WhoAmIResponse *)caller)->actor->name, user) == 0)
        code = wf_cli_call_unless(cli, "/watchfire.v1.UserService/GetUser", &get.base, &profile,
                                  WF_WHY_NONE);
    *here = profile && !*((Wf__GetUserResponse *)profile)->user->time_zone;
    protobuf_c_message_free_unpacked(profile, NULL);
    protobuf_c_message_free_unpacked(caller, NULL);
    return code;
}

// Asks with a dry run whose time off is meant. *zone stays NULL if this machine's time zone applies.
static int find_zone(struct wf_cli *cli, const Wf__RequestTimeOffRequest *asked, char **zone)
{
    Wf__RequestTimeOffRequest trial = WF__REQUEST_TIME_OFF_REQUEST__INIT;
    Google__Protobuf__Timestamp soon;
    ProtobufCMessage *response = NULL;
    bool here = false;

    // The period that was typed may be over in this machine's zone, and not yet in theirs.
    wf_timestamp_init(&soon, cli->printer.now + HOUR_MS);
    trial.ends_at = &soon;
    trial.user = asked->user;
    trial.id = asked->id;
    trial.dry_run = true;
    int code = wf_cli_call_unless(cli, "/watchfire.v1.ScheduleService/RequestTimeOff", &trial.base,
                                  &response, WF_WHY_NONE);
    const Wf__TimeOff *t = response ? ((Wf__RequestTimeOffResponse *)response)->time_off : NULL;
    if (t && *t->time_zone && (code = is_here(cli, t->user, &here)) == WF_CLI_EXIT_OK && !here)
        *zone = g_strdup(t->time_zone);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

// Reads the command line again, as if it had been typed in that zone.
static int request_in_zone(struct wf_cli *cli, const char *name, ProtobufCMessage **request)
{
    WF_ZONE_SCOPE(scope);
    struct wf_err err;

    if (wf_zone_scope_enter(&scope, name))
        return wf_cli_request(cli, request);
    wf_fail(&err, WF_FAILED_PRECONDITION,
            "this machine does not know the user's time zone, %s: install tzdata", name);
    return wf_cli_report_local(cli, &err);
}

int wf_cli_send_time_off(struct wf_cli *cli, ProtobufCMessage *request)
{
    Wf__RequestTimeOffRequest asked = *(Wf__RequestTimeOffRequest *)request;
    ProtobufCMessage *theirs = NULL, *response = NULL;
    g_autofree char *zone = NULL;

    int code = find_zone(cli, &asked, &zone);
    if (code == WF_CLI_EXIT_OK && zone)
        code = request_in_zone(cli, zone, &theirs);
    if (code == WF_CLI_EXIT_OK && theirs) {
        asked.starts_at = ((Wf__RequestTimeOffRequest *)theirs)->starts_at;
        asked.ends_at = ((Wf__RequestTimeOffRequest *)theirs)->ends_at;
    }
    if (code == WF_CLI_EXIT_OK)
        code = wf_cli_call(cli, &asked.base, &response);
    if (code == WF_CLI_EXIT_OK)
        code = show_time_off(cli, response, zone ? zone : "");
    if (code == WF_CLI_EXIT_OK)
        wf_cli_warn_of_conflicts(cli, response);
    protobuf_c_message_free_unpacked(theirs, NULL);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}
