// SPDX-License-Identifier: Apache-2.0
// Runs one task for guide.py, which appends the guide's functions to this file.
#include <err.h>
#include <stdio.h>
#include <string.h>
#include <watchfire/calls.h>

int print_open_alerts(struct wf_client *client, struct wf_client_error *error);
int add_note_patiently(struct wf_client *client, Wf__AddNoteRequest request,
                       struct wf_client_error *error);

static const char *argument;

static int note(struct wf_client *client, struct wf_client_error *error)
{
    Wf__AddNoteRequest request = WF__ADD_NOTE_REQUEST__INIT;
    request.incident_id = argument;
    request.text = "patient";
    return add_note_patiently(client, request, error);
}

static int trigger_cut_alert(struct wf_client *client, struct wf_client_error *error)
{
    Wf__TriggerAlertRequest request = WF__TRIGGER_ALERT_REQUEST__INIT;
    Wf__Signal signal = WF__SIGNAL__INIT;
    signal.summary = signal.details = "Zürich is down \xe2\x82";
    request.service = argument;
    request.signal = &signal;
    return wf_trigger_alert(client, &request, NULL, NULL, error);
}

static void replace_token(void *client, const char *server)
{
    if (argument && wf_client_set_token(client, argument, NULL) != WF_CLIENT_OK)
        errx(1, "the token is refused");
    argument = NULL;
    warnx("watching at %s", server);
}

static void print_note(void *client, const Wf__Event *event)
{
    (void)client;
    if (event->what_case == WF__EVENT__WHAT_NOTE)
        warnx("note: %s", event->note->text);
}

static void stop(void *client, const struct wf_client_error *error)
{
    warnx("closed: %s", wf_client_code_name(error->code));
    wf_client_stop(client);
}

static void watch(struct wf_client *client)
{
    const struct wf_client_watch_events events = {
        .size = sizeof events, .event = print_note, .connected = replace_token, .closed = stop};
    wf_client_watch_open(client, NULL, &events, client);
    wf_client_run(client);
}

int main(int argc, char **argv)
{
    struct wf_client_options options = {.size = sizeof options};
    struct wf_client_error error = WF_CLIENT_ERROR_INIT;
    struct wf_client *client;

    if (argc < 2)
        errx(2, "usage: list | note INCIDENT | cut SERVICE | watch NEXT_TOKEN");
    argument = argv[2];
    options.timeout_ms = strcmp(argv[1], "note") == 0 ? 2000 : 0;
    if (wf_client_new(&client, NULL, &options, &error) != WF_CLIENT_OK)
        errx(1, "%s", error.message);
    if (strcmp(argv[1], "list") == 0)
        print_open_alerts(client, &error);
    else if (strcmp(argv[1], "note") == 0)
        note(client, &error);
    else if (strcmp(argv[1], "cut") == 0)
        trigger_cut_alert(client, &error);
    else
        watch(client);
    wf_client_free(client);
    if (error.code != WF_CLIENT_OK)
        errx(1, "%s", error.message);
    return 0;
}
