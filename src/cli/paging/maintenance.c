// SPDX-License-Identifier: Apache-2.0
#include "cli/paging/maintenance.h"

#include <glib.h>
#include <string.h>

#include "base/limits/state.h"
#include "cli/core/output/text.h"
#include "cli/core/output/wrap.h"
#include "domain/wording/maintenance.h"
#include "proto/arena.h"
#include "proto/fields.h"
#include "proto/time.h"
#include "watchfire/v1/maintenance.pb-c.h"
#include "watchfire/v1/service.pb-c.h"

enum { TIME_TEXT_MAX = 100, NAMES_SHOWN = 10 };

// The texts of one command's output.
struct output {
    struct wf_cli *cli;
    struct wf_arena arena;
};
#define TEXT(o, ...) wf_arena_printf(&(o)->arena, __VA_ARGS__)

static void close_output(struct output *o)
{
    wf_arena_free(&o->arena);
}
#define SCOPED_OUTPUT(name, cli_)                                                                  \
    __attribute__((cleanup(close_output))) struct output name = {.cli = (cli_)};                   \
    wf_arena_init_sure(&(name).arena)

static void say(struct output *o, const char *text)
{
    wf_cli_put_clean(o->cli->out, "", text, o->cli->printer.width);
}

static void warn(struct output *o, const char *text)
{
    (void)fflush(o->cli->out);
    wf_cli_put_clean(o->cli->err, "Warning: ", text, o->cli->width_err);
}

static const char *moment(struct output *o, const Google__Protobuf__Timestamp *t,
                          enum wf_text_time form)
{
    WF_SCOPED_BUF(text, TIME_TEXT_MAX);

    wf_text_time(&text, wf_timestamp_ms(t), o->cli->printer.now, form);
    return TEXT(o, "%s", wf_buf_text(&text));
}

// Returns "from A until B (in 2 h)", or "until B (in 2 h)" without a start.
static const char *period(struct output *o, const Google__Protobuf__Timestamp *starts,
                          const Google__Protobuf__Timestamp *ends)
{
    const char *until = TEXT(o, "until %s", moment(o, ends, WF_TIME_BOTH));

    return starts ? TEXT(o, "from %s %s", moment(o, starts, WF_TIME_UTC), until) : until;
}

static const char *names(struct output *o, const char *const *list, size_t n)
{
    const char *text = n > 0 ? list[0] : "";

    for (size_t i = 1; i < MIN(n, NAMES_SHOWN); i++)
        text = TEXT(o, "%s, %s", text, list[i]);
    return n > NAMES_SHOWN ? TEXT(o, "%s and more", text) : text;
}

// Returns "the maintenance db, until B".
static const char *window_text(struct output *o, const Wf__MaintenanceWindow *w, bool with_services)
{
    const char *what =
        *w->silence ? TEXT(o, "the silence %s", w->silence)
                    : TEXT(o, "the maintenance%s%s", *w->maintenance ? " " : "", w->maintenance);

    if (with_services)
        what = w->n_services > 0 ? TEXT(o, "%s of %s", what, names(o, w->services, w->n_services))
                                 : TEXT(o, "the announcement %s", w->maintenance);
    return TEXT(o, "%s%s, %s%s", what, w->partial ? " (some alerts)" : "",
                period(o, w->running ? NULL : w->starts_at, w->ends_at),
                w->repeats ? ", repeating" : "");
}

// --- what the forecast says of services ---

// Returns NULL if the server does not answer, or is of release 0.7.0. The command's own result is then shown alone.
static Wf__GetServiceActivityResponse *ask_activity(struct output *o, const char **services,
                                                    size_t n)
{
    Wf__GetServiceActivityRequest q = WF__GET_SERVICE_ACTIVITY_REQUEST__INIT;
    Wf__ReadOptions read = WF__READ_OPTIONS__INIT;
    ProtobufCMessage *response = NULL;

    q.services = services;
    q.n_services = MIN(n, WF_PAGE_SIZE_MAX);
    q.list_routed = q.list_windows = true;
    read.stale = wf_cli_args_get(&o->cli->args, "stale") != NULL;
    q.read = &read;
    (void)wf_cli_look(o->cli, "/watchfire.v1.ServiceService/GetServiceActivity", &q.base, &response,
                      NULL);
    Wf__GetServiceActivityResponse *copy = response ? wf_arena_clone(&o->arena, response) : NULL;
    protobuf_c_message_free_unpacked(response, NULL);
    return copy;
}

static const Wf__ServiceActivity *activity_of(struct output *o, const char *service)
{
    static const Wf__ServiceActivity unknown = WF__SERVICE_ACTIVITY__INIT;
    const Wf__GetServiceActivityResponse *r = ask_activity(o, &service, 1);

    return r && r->n_activities > 0 ? r->activities[0] : &unknown;
}

// Returns "in maintenance (db) until B".
static const char *hold_text(struct output *o, const Wf__Hold *h)
{
    const char *until = period(o, NULL, h->ends_at);

    if (h->kind == WF__HOLD_KIND__SILENCE)
        return TEXT(o, "covered by the silence %s %s", h->name, until);
    return *h->maintenance ? TEXT(o, "in maintenance (%s) %s", h->maintenance, until)
                           : TEXT(o, "in maintenance %s", until);
}

static void tell_routes(struct output *o, const Wf__ServiceActivity *a)
{
    if (a->n_routed_to > 0)
        say(o, TEXT(o, "Alerts that the routes of %s send to %s still page.", a->service,
                    names(o, a->routed_to, a->n_routed_to)));
    if (a->routed_by_label)
        say(o, TEXT(o, "Alerts that %s routes by label to other services still page.", a->service));
}

// --- maintenance ---

static void tell_dependents(struct output *o, const ProtobufCMessage *response, const char *owner)
{
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field_by_name(response->descriptor, "dependents");
    size_t n = f ? *(const size_t *)((const char *)response + f->quantifier_offset) : 0;

    if (n > 0)
        say(o, wf_dependents_text(&o->arena,
                                  *(const char *const *const *)((const char *)response + f->offset),
                                  n, owner));
}

static void tell_state(struct output *o, const Wf__Maintenance *m)
{
    const Wf__MaintenanceStatus *s = m->status;
    bool repeats = *m->monthly || m->n_hours > 0;

    if (s && s->state == WF__MAINTENANCE_STATE__IN_PROGRESS)
        say(o, TEXT(o, "%s is in progress %s", m->name, period(o, NULL, s->ends_at)));
    else if (s && s->state == WF__MAINTENANCE_STATE__ENDED)
        say(o, s->ends_at
                   ? TEXT(o, "%s is over: it ran %s", m->name, period(o, s->starts_at, s->ends_at))
                   : TEXT(o, "%s is over", m->name));
    else if (s)
        say(o, TEXT(o, "%s is scheduled%s %s", m->name, repeats ? ", next" : "",
                    period(o, s->starts_at, s->ends_at)));
    else // the cluster has not been upgraded yet
        say(o, TEXT(o, "%s is scheduled", m->name));
}

static void tell_effects(struct output *o, const Wf__Maintenance *m)
{
    const char *services = names(o, m->services, m->n_services);

    if (m->status && m->status->state == WF__MAINTENANCE_STATE__ENDED) {
        if (m->n_services > 0)
            say(o, TEXT(o, "It no longer silences %s.", services));
        return;
    }
    const char *customers = *m->body ? "Customers are told." : "Customers are not told.";
    if (m->n_services == 0) {
        say(o, TEXT(o, "%s Alerts still page: add --service to silence services.", customers));
        return;
    }
    say(o, TEXT(o, "It silences %s alerts of %s. %s", m->include_open_alerts ? "all" : "new",
                services, customers));
    const Wf__GetServiceActivityResponse *r = ask_activity(o, m->services, m->n_services);
    for (size_t i = 0; r && i < r->n_activities; i++) {
        Wf__ServiceActivity a = *r->activities[i];
        a.n_routed_to = 0; // a booked window will also cover its other services
        for (size_t k = 0; k < r->activities[i]->n_routed_to; k++) {
            size_t own = 0;
            while (own < m->n_services && strcmp(m->services[own], a.routed_to[k]) != 0)
                own++;
            if (own == m->n_services)
                a.routed_to[a.n_routed_to++] = a.routed_to[k];
        }
        tell_routes(o, &a);
    }
}

static void tell_window(struct output *o, const Wf__AdjustMaintenanceResponse *r)
{
    const Wf__Maintenance *m = r->maintenance;
    const char *name = wf_cli_args_get(&o->cli->args, "NAME");
    const char *times = period(o, r->window->starts_at, r->window->ends_at);
    bool cancels = strcmp(o->cli->args.command->verb, "cancel") == 0;

    if (!m)
        say(o, TEXT(o, "%s is cancelled", name));
    else if (cancels)
        say(o, TEXT(o, "The window %s is cancelled", times));
    else if ((*m->monthly || m->n_hours > 0) && m->status &&
             wf_timestamp_ms(m->status->ends_at) != wf_timestamp_ms(r->window->ends_at))
        say(o, TEXT(o, "That window is now %s", times));
}

int wf_cli_show_maintenance_change(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__Maintenance *m = (const void *)wf_field_message(response, "maintenance");
    ProtobufCMessage *const *overlaps;
    size_t n = wf_text_list(
        response, protobuf_c_message_descriptor_get_field_by_name(response->descriptor, "overlaps"),
        &overlaps);
    SCOPED_OUTPUT(o, cli);

    if (!wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    if (wf_field_message(response, "window"))
        tell_window(&o, (const void *)response);
    else if (!m && cli->args.command->done)
        wf_cli_line(cli, cli->args.command->done, response);
    if (m) {
        tell_state(&o, m);
        tell_effects(&o, m);
        tell_dependents(&o, response, m->manager);
    }
    for (size_t i = 0; i < n; i++)
        warn(&o, TEXT(&o, "a separate window overlaps, and stays as it is: %s",
                      window_text(&o, (const void *)overlaps[i], true)));
    return WF_CLI_EXIT_OK;
}

// --- services ---

static int show_window(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__UpdateServiceResponse *r = (const void *)response;
    const Wf__Service *s = r->service;
    SCOPED_OUTPUT(o, cli);

    if (!wf_cli_for_people(cli) || !s)
        return wf_cli_show(cli, response);
    bool later = wf_timestamp_ms(s->maintenance_starts_at) > wf_clock_unix_ms();
    say(&o,
        TEXT(&o, "The maintenance of %s %sends %s", s->name,
             later ? TEXT(&o, "begins %s and ", moment(&o, s->maintenance_starts_at, WF_TIME_UTC))
                   : "",
             moment(&o, s->maintenance_ends_at, WF_TIME_BOTH)));
    for (size_t i = 0; i < r->n_ended_windows; i++)
        say(&o, TEXT(&o, "It replaces %s.%s", window_text(&o, r->ended_windows[i], false),
                     later && r->ended_windows[i]->running ? " That window has ended now." : ""));
    for (size_t i = 0; i < r->n_windows; i++)
        if (strcmp(r->windows[i]->maintenance, r->maintenance) != 0 || *r->windows[i]->silence)
            say(&o, TEXT(&o, "%s also has %s.", s->name, window_text(&o, r->windows[i], false)));
    tell_routes(&o, activity_of(&o, s->name));
    tell_dependents(&o, response, "whoever booked it");
    wf_cli_hint(cli,
                later && *r->maintenance
                    ? "to call it off: watchfire maintenance cancel {maintenance}"
                    : "to end it early: watchfire service resume {service.name}",
                response);
    return WF_CLI_EXIT_OK;
}

static int show_resumed(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__UpdateServiceResponse *r = (const void *)response;
    SCOPED_OUTPUT(o, cli);

    if (!wf_cli_for_people(cli) || !r->service)
        return wf_cli_show(cli, response);
    const char *service = r->service->name;
    const Wf__Hold *hold = activity_of(&o, service)->hold;
    if (hold)
        warn(&o, TEXT(&o, "%s still pages nobody: it is %s", service, hold_text(&o, hold)));
    else
        say(&o, TEXT(&o, "%s pages again", service));
    for (size_t i = 0; i < r->n_ended_windows; i++) {
        const Wf__MaintenanceWindow *w = r->ended_windows[i];
        say(&o, w->n_services > 1 || w->announced
                    ? TEXT(&o, "%s has left the maintenance %s: see watchfire maintenance show %s",
                           service, w->maintenance, w->maintenance)
                    : TEXT(&o, "The maintenance %s has ended.", w->maintenance));
    }
    for (size_t i = 0; i < r->n_windows; i++)
        if (!hold || strcmp(r->windows[i]->silence, hold->name) != 0)
            say(&o, TEXT(&o, "%s still has %s.", service, window_text(&o, r->windows[i], false)));
    if (hold && hold->kind == WF__HOLD_KIND__SILENCE)
        wf_cli_hint(cli, TEXT(&o, "to end it: watchfire silence delete %s", hold->name), NULL);
    return WF_CLI_EXIT_OK;
}

// Such a server refuses the fields that it does not know. People need maintenance during its upgrade, too.
static bool is_release_0_7(struct wf_cli *cli)
{
    Wf__GetServiceActivityRequest q = WF__GET_SERVICE_ACTIVITY_REQUEST__INIT;
    struct wf_client_error err = WF_CLIENT_ERROR_INIT;
    ProtobufCMessage *response = NULL;

    q.list_windows = true;
    bool refused = wf_cli_look(cli, "/watchfire.v1.ServiceService/GetServiceActivity", &q.base,
                               &response, &err) != WF_CLIENT_OK &&
                   wf_reason_is(err.reason, WF_WHY_UNKNOWN_FIELD);
    protobuf_c_message_free_unpacked(response, NULL);
    wf_client_error_clear(&err);
    return refused;
}

int wf_cli_send_service_maintenance(struct wf_cli *cli, ProtobufCMessage *request)
{
    Wf__UpdateServiceRequest *r = (Wf__UpdateServiceRequest *)request;
    wf_cli_show_fn show = wf_timestamp_ms(r->service->maintenance_ends_at) > wf_clock_unix_ms()
                              ? show_window
                              : show_resumed;
    ProtobufCMessage *response = NULL;
    int code = WF_CLI_EXIT_OK;

    if (!wf_cli_client(cli, &code))
        return code;
    if (!is_release_0_7(cli))
        code = wf_cli_call_unless(cli, "/watchfire.v1.ServiceService/UpdateService", request,
                                  &response, WF_WHY_UPGRADE_PENDING);
    if (code == WF_CLI_EXIT_OK && !response) { // until the migration, a service has one window
        r->keep_booked_maintenance = false;
        return wf_cli_send(cli, request, show);
    }
    code = code == WF_CLI_EXIT_OK ? show(cli, response) : code;
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

// A service's own fields show only the window that was set through them. People see the running maintenance instead.
static void show_running_end(Wf__Service *s, const Wf__Hold *hold)
{
    s->maintenance_starts_at = NULL;
    s->maintenance_ends_at =
        hold && hold->kind == WF__HOLD_KIND__MAINTENANCE ? hold->ends_at : NULL;
}

int wf_cli_show_service_list(struct wf_cli *cli, const ProtobufCMessage *response)
{
    SCOPED_OUTPUT(o, cli);

    if (!wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    Wf__ListServicesResponse *list = wf_arena_clone(&o.arena, response);
    const char **services =
        (const char **)wf_arena_calloc(&o.arena, list->n_services + 1, sizeof *services);
    g_autoptr(GPtrArray) held = g_ptr_array_new();
    for (size_t i = 0; i < list->n_services; i++)
        services[i] = list->services[i]->name;
    for (size_t from = 0; from < list->n_services; from += WF_PAGE_SIZE_MAX) {
        const Wf__GetServiceActivityResponse *r =
            ask_activity(&o, services + from, list->n_services - from);
        for (size_t i = 0, k = from; r && i < r->n_activities; i++) {
            const Wf__ServiceActivity *a = r->activities[i];
            while (k + 1 < list->n_services && strcmp(services[k], a->service) != 0)
                k++; // a service may have been deleted meanwhile
            show_running_end(list->services[k], a->hold);
            if (a->hold)
                g_ptr_array_add(held, TEXT(&o, "%s pages nobody: it is %s", a->service,
                                           hold_text(&o, a->hold)));
        }
    }
    int code = wf_cli_show(cli, &list->base);
    (void)fputs(held->len > 0 ? "\n" : "", cli->out);
    for (unsigned i = 0; i < held->len; i++)
        say(&o, held->pdata[i]);
    return code;
}

int wf_cli_show_service_card(struct wf_cli *cli, const ProtobufCMessage *response)
{
    SCOPED_OUTPUT(o, cli);

    if (!wf_cli_for_people(cli) || !wf_field_message(response, "service"))
        return wf_cli_show(cli, response);
    Wf__GetServiceResponse *r = wf_arena_clone(&o.arena, response);
    const Wf__ServiceActivity *a = activity_of(&o, r->service->name);
    if (a->hold || a->n_windows > 0)
        show_running_end(r->service, a->hold);
    int code = wf_cli_show(cli, &r->base);
    (void)fputs(a->hold || a->n_windows > 0 ? "\n" : "", cli->out);
    if (a->hold) {
        say(&o, TEXT(&o, "New alerts page nobody: %s is %s.", a->service, hold_text(&o, a->hold)));
        tell_routes(&o, a);
    }
    for (size_t i = 0; i < a->n_windows; i++)
        say(&o, TEXT(&o, "%s: %s", a->windows[i]->running ? "Running" : "Scheduled",
                     window_text(&o, a->windows[i], false)));
    return code;
}

int wf_cli_show_test_alert(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__Alert *alert = ((const Wf__TriggerAlertResponse *)response)->alert;
    const Wf__Hold *h = alert ? alert->hold : NULL;
    SCOPED_OUTPUT(o, cli);
    int code = wf_cli_show(cli, response);

    if (h && wf_cli_for_people(cli) &&
        (h->kind == WF__HOLD_KIND__MAINTENANCE || h->kind == WF__HOLD_KIND__SILENCE))
        warn(&o, TEXT(&o, "the test pages nobody: %s is %s", alert->service, hold_text(&o, h)));
    return code;
}
