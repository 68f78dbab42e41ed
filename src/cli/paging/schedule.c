// SPDX-License-Identifier: Apache-2.0
// Changes of on-call schedules: what leaves nobody on call is said at once.
#include <glib.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits/schedules.h"
#include "base/text/date.h"
#include "cli/core/cli.h"
#include "cli/core/input/zone_scope.h"
#include "cli/core/warnings/risks.h"
#include "cli/core/warnings/shift_report.h"
#include "cli/core/output/text.h"
#include "cli/paging/runs.h"
#include "proto/fields.h"
#include "proto/time.h"
#include "watchfire/v1/schedule.pb-c.h"

static void show_other_half(struct wf_cli *cli, const Wf__DeleteOverrideResponse *r)
{
    if (r->also_cancelled)
        wf_cli_line(cli,
                    "This also cancels {id}, the other half of the swap: {instead_of} is on call "
                    "again from {starts_at} until {ends_at}",
                    &r->also_cancelled->base);
    if (r->already_served)
        wf_cli_line(cli,
                    "The other half of the swap, {id}, has ended: {user} was on call from "
                    "{starts_at} until {ends_at}",
                    &r->already_served->base);
}

static void show_passed_on(struct wf_cli *cli, const Wf__DeleteOverrideResponse *r)
{
    for (size_t i = 0; i < r->n_passed_on; i++)
        wf_cli_line(cli,
                    *r->passed_on[i]->user
                        ? "This also cancels {id}, which passed the shift on to {user}"
                        : "This also cancels {id}, which took {instead_of} off call",
                    &r->passed_on[i]->base);
}

static void show_after_deletion(struct wf_cli *cli, const Wf__DeleteScheduleResponse *r)
{
    for (size_t i = 0; i < r->n_detached_followers; i++)
        fprintf(cli->out, "The follower %s keeps its shifts, with layers of its own\n",
                r->detached_followers[i]);
    for (size_t i = 0; i < r->n_ended_calendars; i++)
        wf_cli_line(cli, "This ends the calendar feed {id} of {owner}",
                    &r->ended_calendars[i]->base);
}

static int show(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const ProtobufCFieldDescriptor *gaps =
        protobuf_c_message_descriptor_get_field_by_name(response->descriptor, "gaps");
    int code = wf_cli_show_with_shift_report(cli, response);
    if (wf_cli_for_people(cli) &&
        response->descriptor == &wf__delete_override_response__descriptor) {
        show_other_half(cli, (const void *)response);
        show_passed_on(cli, (const void *)response);
    }
    if (wf_cli_for_people(cli) && response->descriptor == &wf__delete_schedule_response__descriptor)
        show_after_deletion(cli, (const void *)response);
    if (!wf_cli_for_people(cli) || !gaps || !wf_field_is_set(gaps, response))
        return code;
    struct wf_printer p = cli->printer;
    p.out = cli->err;
    p.width = cli->width_err;
    fputs("Nobody is on call:\n", cli->err);
    wf_print_list(&p, response, gaps, 2);
    return code;
}

int wf_cli_run_schedule(struct wf_cli *cli)
{
    cli->yes |= wf_cli_is_dry_run(cli);
    return wf_cli_run_shown(cli, show);
}

// Writes t as the layer's clocks show it. out stays empty if this machine does not know their zone.
static int layer_time(struct wf_cli *cli, const char *schedule, const Wf__Layer *layer,
                      wf_unix_ms t, char out[WF_DATE_TEXT_SIZE])
{
    Wf__GetScheduleRequest get = WF__GET_SCHEDULE_REQUEST__INIT;
    ProtobufCMessage *found = NULL;
    WF_ZONE_SCOPE(scope);

    get.name = schedule;
    int code = wf_cli_call_unless(cli, "/watchfire.v1.ScheduleService/GetSchedule", &get.base,
                                  &found, WF_WHY_NONE);
    if (code != WF_CLI_EXIT_OK)
        return code;
    const Wf__Schedule *s = ((Wf__GetScheduleResponse *)found)->schedule;
    if (wf_zone_scope_enter(&scope, *layer->time_zone ? layer->time_zone : s->time_zone))
        wf_date_text(t, WF_DATE_PROCESS_ZONE, "%Y-%m-%dT%H:%M", out);
    protobuf_c_message_free_unpacked(found, NULL);
    return code;
}

// Without --start, the first turn begins with the period.
int wf_cli_send_temporary_rules(struct wf_cli *cli, ProtobufCMessage *request)
{
    const Wf__Schedule *s = ((Wf__UpdateScheduleRequest *)request)->schedule;
    Wf__Layer *layer = s->temporary && s->temporary->n_layers > 0 ? s->temporary->layers[0] : NULL;
    char start[WF_DATE_TEXT_SIZE] = "";

    cli->yes |= wf_cli_is_dry_run(cli);
    if (!layer || *layer->first_handover)
        return wf_cli_send(cli, request, show);
    const char *given = layer->first_handover;
    int code = layer_time(cli, s->name, layer, wf_timestamp_ms(s->temporary->starts_at), start);
    layer->first_handover = start;
    if (code == WF_CLI_EXIT_OK)
        code = wf_cli_send(cli, request, show);
    layer->first_handover = given; // the caller frees the request
    return code;
}

int wf_cli_send_override(struct wf_cli *cli, ProtobufCMessage *request)
{
    Wf__CreateOverrideRequest *create = (Wf__CreateOverrideRequest *)request;
    bool adds = wf_cli_args_get(&cli->args, "add") != NULL;

    if (adds && *create->override->instead_of)
        return wf_cli_report_local(cli,
                                   &(struct wf_err){.code = WF_INVALID_ARGUMENT,
                                                    .msg = "give --add or --instead-of, not both"});
    cli->yes |= wf_cli_is_dry_run(cli);
    create->replace = !adds && !*create->override->instead_of;
    return wf_cli_send(cli, request, show);
}

static void print_valid_overrides(struct wf_cli *cli, const Wf__GetShiftsResponse *r)
{
    Wf__GetShiftsResponse valid = WF__GET_SHIFTS_RESPONSE__INIT;
    g_autofree Wf__Override **list = g_new(Wf__Override *, r->n_overrides + 1);
    valid.overrides = list;
    for (size_t i = 0; i < r->n_overrides; i++)
        if (!r->overrides[i]->swap && !r->overrides[i]->no_effect)
            list[valid.n_overrides++] = r->overrides[i];
    if (valid.n_overrides == 0)
        return;
    fputs("\nOverrides:\n", cli->out);
    wf_print_named_list(&cli->printer, &valid.base, "overrides", 2);
    for (size_t i = 0; i < valid.n_overrides; i++)
        if (list[i]->n_passed_on_to > 0)
            wf_cli_line(cli, "  {user} has passed on hours of {id} to {passed_on_to}",
                        &list[i]->base);
}

static void print_overrides_without_effect(struct wf_cli *cli, const Wf__GetShiftsResponse *r)
{
#define PERIOD "  {id}, {no_effect_from} to {ends_at}: "
    for (size_t i = 0, shown = 0; i < r->n_overrides; i++) {
        const Wf__Override *o = r->overrides[i];
        if (!o->no_effect)
            continue;
        if (shown++ == 0)
            fputs("\nOverrides without effect:\n", cli->out);
        wf_cli_line(
            cli,
            o->no_effect == WF__NO_EFFECT__NO_SHIFT      ? PERIOD "{instead_of} has no shift then"
            : o->no_effect == WF__NO_EFFECT__UNAVAILABLE ? PERIOD "{user} cannot be on call"
                                                         : PERIOD "later overrides replace {user}",
            &o->base);
    }
#undef PERIOD
}

// Each half has the whole swap, so the first one in the list is enough.
static void print_swaps(struct wf_cli *cli, const Wf__GetShiftsResponse *r)
{
    g_autoptr(GHashTable) shown = g_hash_table_new(g_str_hash, g_str_equal);
    for (size_t i = 0; i < r->n_overrides; i++) {
        const Wf__Override *o = r->overrides[i];
        if (!o->swap || !g_hash_table_add(shown, (void *)o->swap->id))
            continue;
        if (g_hash_table_size(shown) == 1)
            fputs("\nSwaps:\n", cli->out);
        wf_cli_line(cli, "  {swap.id}: {user} takes {starts_at} to {ends_at}, and", &o->base);
        wf_cli_line(cli, "    {instead_of} takes {in_return.starts_at} to {in_return.ends_at}",
                    &o->base);
    }
}

// The result, and below it what it is made of, unless that is one layer alone.
int wf_cli_show_shifts(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__GetShiftsResponse *r = (const void *)response;
    int code = wf_cli_show(cli, response);
    if (wf_cli_for_people(cli) && r->n_deactivated > 0)
        wf_cli_line(cli, "Deactivated, and not paged: {deactivated}", response);
    if (!wf_cli_for_people(cli) || (r->n_layers < 2 && r->n_overrides == 0))
        return code;
    for (size_t i = 0; i < r->n_layers; i++) {
        fprintf(cli->out, "\nLayer %zu", i + 1);
        wf_cli_line(cli, *r->layers[i]->name ? ", {name}:" : ":", &r->layers[i]->base);
        wf_print_named_list(&cli->printer, &r->layers[i]->base, "shifts", 2);
    }
    print_valid_overrides(cli, r);
    print_swaps(cli, r);
    print_overrides_without_effect(cli, r);
    return code;
}

// Take what the command line does not say from what there is. The message shares it.
static void complete(ProtobufCMessage *given, const ProtobufCMessage *old)
{
    for (unsigned i = 0; i < given->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *f = &given->descriptor->fields[i];
        if (!wf_field_is_set(f, given))
            wf_field_share(f, given, old);
    }
}

// A schedule's layers after a command. They share what does not change.
struct stack {
    Wf__Layer *list[WF_LAYERS_MAX + 1], changed;
    Wf__Hours hours, *only;
    size_t n, at; // at: the layer that the command is about
};

// which: a name, a number from 1 on, or NULL for the only layer.
static int find_layer(const Wf__Schedule *s, const char *which, size_t *at, struct wf_err *err)
{
    size_t found = 0;
    char *end;
    *at = 0;
    if (!which)
        return s->n_layers <= 1
                   ? WF_OK
                   : wf_fail(err, WF_INVALID_ARGUMENT, "%s has %zu layers: say which with --layer",
                             s->name, s->n_layers);
    size_t number = strtoul(which, &end, 10);
    bool by_number = !*end && number >= 1 && number <= s->n_layers;
    for (size_t i = 0; i < s->n_layers; i++)
        if (by_number ? i + 1 == number : strcmp(s->layers[i]->name, which) == 0) {
            *at = i;
            found++;
        }
    return found == 1 ? WF_OK
                      : wf_fail(err, WF_INVALID_ARGUMENT,
                                "%s has %s layer \"%s\": see watchfire schedule show %s", s->name,
                                found ? "more than one" : "no", which, s->name);
}

static void change_layer(const struct wf_cli_args *args, struct stack *s, const Wf__Layer *old)
{
    bool all_hours = wf_cli_args_get(args, "hours");
    Wf__Layer kept = *old;
    kept.n_hours = all_hours ? 0 : kept.n_hours;
    kept.n_skip_days = wf_cli_args_get(args, "skip-days") ? 0 : kept.n_skip_days;
    kept.time_zone = wf_cli_args_get(args, "layer-timezone") ? "" : kept.time_zone;
    kept.starts_at = wf_cli_args_get(args, "layer-start") ? NULL : kept.starts_at;
    kept.ends_at = wf_cli_args_get(args, "layer-end") ? NULL : kept.ends_at;
    kept.joins = kept.joins && !wf_cli_args_get(args, "no-joins");
    if (s->changed.n_hours == 1 && kept.n_hours == 1) {
        s->hours = *s->changed.hours[0];
        complete(&s->hours.base, &kept.hours[0]->base);
        s->only = &s->hours;
        s->changed.hours = &s->only;
    }
    complete(&s->changed.base, &kept.base);
}

static int restack(const struct wf_cli_args *args, const Wf__Schedule *old, struct stack *s,
                   struct wf_err *err)
{
    bool adds = strcmp(args->command->verb, "add-layer") == 0;
    bool removes = strcmp(args->command->verb, "remove-layer") == 0;
    const char *which = wf_cli_args_get(args, adds ? "below" : removes ? "LAYER" : "layer");
    size_t at = old->n_layers;
    if (old->n_layers > WF_LAYERS_MAX)
        return wf_fail(err, WF_INVALID_ARGUMENT, "%s has more layers than this program knows",
                       old->name);
    if ((which || !adds) && find_layer(old, which, &at, err) != WF_OK)
        return WF_INVALID_ARGUMENT;
    s->at = at;
    if (!adds && !removes && at < old->n_layers)
        change_layer(args, s, old->layers[at]);
    for (size_t i = 0; i <= old->n_layers; i++) {
        if (i == at && !removes)
            s->list[s->n++] = &s->changed;
        if (i < old->n_layers && (i != at || adds))
            s->list[s->n++] = old->layers[i];
    }
    return WF_OK;
}

static bool changes_layers(const Google__Protobuf__FieldMask *mask)
{
    for (size_t i = 0; mask && i < mask->n_paths; i++)
        if (strcmp(mask->paths[i], "layers") == 0)
            return true;
    return false;
}

// A list is replaced as a whole, and a person changes one thing.
int wf_cli_send_schedule_update(struct wf_cli *cli, ProtobufCMessage *request)
{
    Wf__GetScheduleRequest get = WF__GET_SCHEDULE_REQUEST__INIT;
    ProtobufCMessage *found = NULL, *response = NULL;
    struct stack stack = {.changed = WF__LAYER__INIT};
    struct wf_err err;
    int code = WF_CLI_EXIT_OK;
    Wf__UpdateScheduleRequest update = *(Wf__UpdateScheduleRequest *)request;
    Wf__Schedule s = *update.schedule;
    update.schedule = &s;
    get.name = s.name;
    if (changes_layers(update.update_mask))
        code = wf_cli_call_unless(cli, "/watchfire.v1.ScheduleService/GetSchedule", &get.base,
                                  &found, WF_WHY_NONE);
    const Wf__Schedule *old = found ? ((Wf__GetScheduleResponse *)found)->schedule : NULL;
    if (old) {
        if (s.n_layers > 0)
            stack.changed = *s.layers[0];
        if (restack(&cli->args, old, &stack, &err) != WF_OK)
            code = wf_cli_report_local(cli, &err);
        s.layers = stack.list;
        s.n_layers = stack.n;
        s.revision = old->revision;
        if (strcmp(cli->args.command->verb, "advance") == 0)
            update.advance_layer = (uint32_t)stack.at + 1;
    }
    if (code == WF_CLI_EXIT_OK)
        code = wf_cli_call(cli, &update.base, &response);
    if (code == WF_CLI_EXIT_OK)
        code = show(cli, response);
    if (code == WF_CLI_EXIT_OK && old)
        wf_cli_tell_if_no_shift_changes(cli, response, s.name);
    if (code == WF_CLI_EXIT_OK)
        wf_cli_warn_of_risks(cli, response);
    protobuf_c_message_free_unpacked(found, NULL);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

// A secondary gets its primary's time zone, and its owner team unless another owner is named.
int wf_cli_send_secondary(struct wf_cli *cli, ProtobufCMessage *request)
{
    Wf__GetScheduleRequest get = WF__GET_SCHEDULE_REQUEST__INIT;
    Wf__CreateScheduleRequest create = *(Wf__CreateScheduleRequest *)request;
    Wf__Schedule s = *create.schedule;
    ProtobufCMessage *found = NULL;

    get.name = s.follows;
    int code = wf_cli_call_unless(cli, "/watchfire.v1.ScheduleService/GetSchedule", &get.base,
                                  &found, WF_WHY_NONE);
    if (code != WF_CLI_EXIT_OK)
        return code;
    const Wf__Schedule *primary = ((Wf__GetScheduleResponse *)found)->schedule;
    s.time_zone = primary->time_zone;
    if (!*s.manager && !*s.owner_team)
        s.owner_team = primary->owner_team;
    create.schedule = &s;
    code = wf_cli_send(cli, &create.base, show);
    protobuf_c_message_free_unpacked(found, NULL);
    return code;
}

static int show_follow(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__UpdateScheduleResponse *r = (const void *)response;
    int code = show(cli, response);

    if (!wf_cli_is_dry_run(cli) && r->shift_report && r->shift_report->n_schedules == 0 &&
        r->shift_report->omitted_count == 0 && wf_cli_for_people(cli))
        wf_cli_line(cli, "No shifts change.", response);
    return code;
}

int wf_cli_send_follow(struct wf_cli *cli, ProtobufCMessage *request)
{
    Wf__UpdateScheduleRequest *update = (Wf__UpdateScheduleRequest *)request;

    update->match_turns = !wf_cli_args_get(&cli->args, "turns-ahead");
    if (!update->match_turns && update->schedule->turns_ahead == 0)
        return wf_cli_report_local(
            cli, &(struct wf_err){
                     .code = WF_INVALID_ARGUMENT,
                     .msg = "--turns-ahead 0 would make everybody their own backup: use 1 or -1"});
    return wf_cli_send(cli, request, show_follow);
}
