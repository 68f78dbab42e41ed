// SPDX-License-Identifier: Apache-2.0
// The table: probes, and how they are shown.
#include <ctype.h>
#include <glib.h>
#include <string.h>

#include "base/demo.h"
#include "base/limits.h"
#include "base/text/host.h"
#include "cli/core/cli.h"
#include "cli/core/commands/command_params.h"
#include "cli/core/input/request.h"
#include "cli/core/output/table.h"
#include "cli/core/input/team_flags.h"
#include "cli/paging/runs.h"
#include "domain/pager/secret_header.h"
#include "proto/time.h"
#include "watchfire/v1/probe.pb-c.h"

// "https://shop.example.org/health" is called "shop.example.org-health".
static void name_of(const char *url, char name[WF_USER_NAME_MAX + 1])
{
    g_autoptr(GUri) uri = g_uri_parse(url, G_URI_FLAGS_PARSE_RELAXED | G_URI_FLAGS_ENCODED, NULL);
    g_autofree char *place =
        uri && g_uri_get_host(uri)
            ? g_uri_join(G_URI_FLAGS_ENCODED, NULL, NULL, g_uri_get_host(uri), g_uri_get_port(uri),
                         g_uri_get_path(uri), g_uri_get_query(uri), g_uri_get_fragment(uri))
            : g_strdup(url);
    size_t n = 0;
    for (const char *p = place; *p && *p != '?' && n < WF_USER_NAME_MAX; p++)
        if (isascii(*p) && (isalnum(*p) || *p == '.'))
            name[n++] = (char)tolower(*p);
        else if (n > 0 && name[n - 1] != '-')
            name[n++] = '-';
    name[n - (n > 0 && name[n - 1] == '-')] = '\0';
}

#define CREDENTIALS_HINT                                                                           \
    "the probe runs no checks until it has credentials:\n"                                         \
    "watchfire probe credentials {name} --header-file FILE"

static int show_added(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__Probe *p = ((const Wf__CreateProbeResponse *)response)->probe;
    int code = wf_cli_show(cli, response);
    if (p && p->authenticated)
        wf_cli_hint(cli, CREDENTIALS_HINT, &p->base);
    else if (p && !*p->service && !p->canary)
        wf_cli_hint(cli,
                    "it pages nobody until it has a service:\nwatchfire probe update {probe.name} "
                    "--service SERVICE",
                    response);
    else
        wf_cli_hint(cli, "watchfire probe show {probe.name}", response);
    return code;
}

static int add(struct wf_cli *cli, ProtobufCMessage *request)
{
    char name[WF_USER_NAME_MAX + 1];
    struct wf_err err;
    name_of(WF_HOST_ASCII(wf_cli_args_get(&cli->args, "URL")), name);
    if (wf_cli_args_get(&cli->args, "name") ||
        wf_cli_request_set(request, "probe.name", WF_PARAM_STRING, name, &err) == WF_OK)
        return wf_cli_send(cli, request, show_added);
    return wf_cli_report_local(cli, &err);
}

// Returns a stored secret header that the wanted list lacks, or NULL.
static const char *dropped_secret(const Wf__Probe *stored, const Wf__Probe *wanted)
{
    for (size_t i = 0; stored && i < stored->n_headers; i++) {
        bool kept = wf_header_form(stored->headers[i]) == WF_HEADER_IS_PUBLIC;
        for (size_t k = 0; k < wanted->n_headers; k++)
            kept |= wf_headers_have_same_name(stored->headers[i], wanted->headers[k]);
        if (!kept)
            return stored->headers[i];
    }
    return NULL;
}

// --header replaces the list, and nobody can read a secret header back.
static int update(struct wf_cli *cli, ProtobufCMessage *request)
{
    const Wf__UpdateProbeRequest *r = (const void *)request;
    Wf__GetProbeRequest q = WF__GET_PROBE_REQUEST__INIT;
    ProtobufCMessage *response = NULL;
    struct wf_err err;

    if (r->probe->n_headers == 0 || r->delete_credentials)
        return wf_cli_send(cli, request, wf_cli_show);
    q.name = r->probe->name;
    q.days = 1;
    int code = wf_cli_call_unless(cli, "/watchfire.v1.ProbeService/GetProbe", &q.base, &response,
                                  WF_WHY_UNKNOWN_NAME);
    const char *line =
        dropped_secret(response ? ((Wf__GetProbeResponse *)response)->probe : NULL, r->probe);
    if (line) {
        (void)wf_fail(&err, WF_FAILED_PRECONDITION,
                      "--header replaces all headers of probe %s, and would delete a secret one: "
                      "add --header '%s' to keep it, or --delete-credentials",
                      q.name, line);
        code = wf_cli_report_local(cli, &err);
    }
    protobuf_c_message_free_unpacked(response, NULL);
    return code == WF_CLI_EXIT_OK ? wf_cli_send(cli, request, wf_cli_show) : code;
}

static int show_list(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__ListProbesResponse *r = (const void *)response;
    int code = wf_cli_show(cli, response);
    if (wf_cli_for_people(cli) && r->n_heartbeats > 0) {
        fputs("\nHeartbeats:\n", cli->out);
        wf_print_named_list(&cli->printer, response, "heartbeats", 0);
    }
    if (wf_cli_for_people(cli) && r->n_impaired_regions > 0)
        wf_cli_line(cli, "vantage-impaired regions, which do not vote: {impaired_regions}",
                    response);
    return code;
}

static int send_list(struct wf_cli *cli, ProtobufCMessage *request)
{
    ((Wf__ListProbesRequest *)request)->hours = 24;
    return wf_cli_send(cli, request, show_list);
}

static const Wf__ProbeHistory *history_of(const ProtobufCMessage *probe)
{
    const Wf__ProbeCondition *c = ((const Wf__Probe *)probe)->condition;
    return c ? c->history : NULL;
}

// "99.93 %", or "100.00 % (3 h)" if only some hours have results. Valid until the next call.
static const char *uptime_cell(const ProtobufCMessage *probe)
{
    static char text[48];
    const Wf__ProbeHistory *h = history_of(probe);
    size_t known = 0;
    if (!h)
        return "";
    for (size_t i = 0; i < h->n_checks; i++)
        known += h->checks[i] > 0;
    unsigned basis_points = h->availability_ppm / 100; // never up to 100
    int n = snprintf(text, sizeof text, "%u.%02u %%", basis_points / 100, basis_points % 100);
    if (known < h->n_checks)
        snprintf(text + n, sizeof text - (size_t)n, " (%zu h)", known);
    return text;
}

static const char *latency_cell(const ProtobufCMessage *probe)
{
    static char text[32];
    const Wf__ProbeHistory *h = history_of(probe);
    if (!h || h->mean_micros == 0)
        return "";
    snprintf(text, sizeof text, "%.*f ms", h->mean_micros < 10000, h->mean_micros / 1e3);
    return text;
}

static void put_number(struct wf_table *t, double n, int decimals, const char *unit)
{
    char text[48];
    snprintf(text, sizeof text, "%.*f%s", decimals, n, unit);
    wf_table_cell(t, text);
}

static void print_days(struct wf_cli *cli, const Wf__GetProbeResponse *r)
{
    struct wf_table t;
    wf_table_begin(
        &t, WF_HEADERS("DAY", "REGION", "CHECKS", "FAILED", "AVAILABLE", "P50", "P90", "P99"), 2);
    for (size_t i = 0; i < r->n_days; i++) {
        const Wf__ProbeDay *d = r->days[i];
        uint32_t us[] = {d->p50_micros, d->p90_micros, d->p99_micros};
        wf_table_clean_cell(&t, d->day);
        wf_table_clean_cell(&t, *d->region ? d->region : "(all)");
        put_number(&t, (double)d->checks, 0, "");
        put_number(&t, (double)d->failed, 0, "");
        put_number(&t, (d->availability_ppm - d->availability_ppm % 100) / 1e4, 2,
                   " %"); // never up to 100
        for (int k = 0; k < 3; k++)
            if (us[k] > 0)
                put_number(&t, us[k] / 1e3, us[k] < 10000, " ms");
            else
                wf_table_clean_cell(&t, "");
    }
    fputc('\n', cli->out);
    wf_table_print(&t, cli->out, 0, 0, cli->printer.color);
    wf_table_free(&t);
}

static void print_hours(struct wf_cli *cli, const Wf__GetProbeResponse *r)
{
    struct wf_table t;
    wf_table_begin(&t, WF_HEADERS("HOUR (UTC)", "REGION", "CHECKS", "FAILED", "AVAILABLE", "MEAN"),
                   2);
    for (size_t i = 0; i < r->n_hours; i++) {
        const Wf__ProbeHour *h = r->hours[i];
        uint64_t basis_points = h->checks ? (h->checks - h->failed) * 10000 / h->checks : 0;
        char hour[WF_RFC3339_SIZE];
        wf_rfc3339(wf_timestamp_ms(h->starts_at), hour);
        hour[strlen("2026-12-24")] = ' ';
        hour[strlen("2026-12-24 18:00")] = '\0';
        wf_table_clean_cell(&t, hour);
        wf_table_clean_cell(&t, h->region);
        put_number(&t, (double)h->checks, 0, "");
        put_number(&t, (double)h->failed, 0, "");
        put_number(&t, (double)basis_points / 100, 2, " %");
        if (h->mean_micros > 0)
            put_number(&t, h->mean_micros / 1e3, h->mean_micros < 10000, " ms");
        else
            wf_table_clean_cell(&t, "");
    }
    fputc('\n', cli->out);
    wf_table_print(&t, cli->out, 0, 0, cli->printer.color);
    wf_table_free(&t);
}

// Returns what to do about a failure that may be the probe's or the node's, or NULL.
static const char *advice_for(const Wf__Probe *p)
{
    static const struct {
        const char *error, *scheme, *advice;
    } known[] = {
        {"no-credentials", "", "a server cannot decrypt the credentials: check its pager.key_file"},
        {"local", "icmp:", "the server could not ping: is its group in net.ipv4.ping_group_range?"},
        {"local", "",
         "the server could not start the check: check its IPv6 route and socket limit, and run "
         "`watchfire doctor` to see whether the probe is set aside"},
        {"forbidden", "",
         "the address is closed to probes: see probes.allow in docs/guides/probe-checks.md"},
        {"blocked-in-demo", "", WF_DEMO_CALLS_NOTHING ": try http://shop.example"},
        {"cert-chain", "",
         "if the target has a CA of its own:\n"
         "watchfire probe update {name} --trust=\"$(cat ca.pem)\""},
        {"status 30", "", "to follow redirects:\nwatchfire probe update {name} --redirects 5"},
    };
    if (p->authenticated && p->condition && !*p->condition->credentials)
        return CREDENTIALS_HINT;
    for (size_t i = 0; p->condition && i < p->condition->n_votes; i++)
        for (size_t k = 0; k < sizeof known / sizeof *known; k++)
            if (strncmp(p->condition->votes[i]->error, known[k].error, strlen(known[k].error)) ==
                    0 &&
                strncmp(p->url, known[k].scheme, strlen(known[k].scheme)) == 0)
                return known[k].advice;
    return NULL;
}

static int show_one(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__GetProbeResponse *r = (const void *)response;
    if (!wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    if (r->heartbeat)
        wf_print_card(&cli->printer, &r->heartbeat->base, 0);
    if (r->probe) {
        Wf__Probe p = *r->probe;
        p.ca = *p.ca ? "its own" : "";
        wf_print_card(&cli->printer, &p.base, 0);
    }
    if (r->pending_failure) {
        fputs("\nThis failure has not changed the verdict yet:\n", cli->out);
        wf_print_card(&cli->printer, &r->pending_failure->base, 0);
    }
    if (r->n_hours > 0)
        print_hours(cli, r);
    else if (r->n_days > 0)
        print_days(cli, r);
    wf_print_staleness(&cli->printer, response);
    const char *advice = r->probe ? advice_for(r->probe) : NULL;
    if (advice)
        wf_cli_hint(cli, advice, &r->probe->base);
    return WF_CLI_EXIT_OK;
}

#define PROBE_CALL(m) .service = &wf__probe_service__descriptor, .method = m
#define PROBE_ARG     KEY_ARG("PROBE", "probe.name", STRING, "its name")
#define PROBE_FLAGS                                                                                \
    FLAG("service", 's', "probe.service", STRING, "the service that gets the alerts"),             \
        CLEARABLE_FLAG("every", "probe.every", SECONDS, "none default",                            \
                       "interval between checks, across all regions (10s)"),                       \
        CLEARABLE_FLAG("within", "probe.timeout", SECONDS, "none default",                         \
                       "timeout of one check (5s)"),                                               \
        CLEARABLE_FLAG("down-after", "probe.down_after", SECONDS, "none default 0 0s 0m",          \
                       "how long a failure must last before it alerts (30s)"),                     \
        CLEARABLE_FLAG("proxy", "probe.proxy", STRING, "none",                                     \
                       "check through this HTTP proxy: http://HOST:PORT"),                         \
        CLEARABLE_FLAG("family", "probe.family", ENUM, "none default any", "IP version (any)"),    \
        FLAG("address", 0, "probe.address", STRING, "connect to this host; DNS: ask this server"), \
        CLEARABLE_FLAG("method", "probe.method", STRING, "none default", "of HTTP (GET)"),         \
        CLEARABLE_FLAG("header", "probe.headers", FORM, "none default",                            \
                       "\"Name: value\"; public unless it is secret, such as Authorization"),      \
        FLAG("send", 0, "probe.send", STRING, "the body, or what TCP sends first"),                \
        FLAG("expect", 0, "probe.expect", STRING, "text that the response must contain"),          \
        FLAG("pattern", 0, "probe.pattern", STRING,                                                \
             "a regular expression for a part of the body"),                                       \
        FLAG("expect-absent", 0, "probe.expect_absent", BOOL,                                      \
             "HTTP: fail if --expect or --pattern is found"),                                      \
        FLAG("expect-failure", 0, "probe.expect_failure", BOOL,                                    \
             "the probe is up while its check fails"),                                             \
        CLEARABLE_FLAG("status", "probe.statuses", LIST, "none default",                           \
                       "accepted status codes; 3 means 300 to 399 (2)"),                           \
        CLEARABLE_FLAG("redirects", "probe.redirects", NUMBER, "none default",                     \
                       "maximum number of redirects to follow (5)"),                               \
        CLEARABLE_FLAG("condition", "probe.json_conditions", FORM, "none",                         \
                       "on the JSON body, such as 'db.lag < 5'; repeatable, or none"),             \
        CLEARABLE_FLAG("max-latency-ms", "probe.max_latency_ms", NUMBER, "none",                   \
                       "fail a check that takes longer, or none"),                                 \
        CLEARABLE_FLAG("region", "probe.regions", LIST, "all",                                     \
                       "check only from these regions (all)"),                                     \
        CLEARABLE_FLAG("trust", "probe.ca", STRING, "none default",                                \
                       "trust only these CAs: \"$(cat ca.pem)\""),                                 \
        FLAG("any-certificate", 0, "probe.insecure", BOOL, "skip certificate verification"),       \
        CLEARABLE_FLAG("warn-days", "probe.warn_days", NUMBER, "none default",                     \
                       "open a low-urgency alert when the certificate has fewer days left"),       \
        CLEARABLE_FLAG("fail-days", "probe.fail_days", NUMBER, "none default",                     \
                       "fail when the certificate has fewer days left"),                           \
        CLEARABLE_FLAG("down-from", "probe.down_from", ENUM, "none default",                       \
                       "which regions must fail (majority)"),                                      \
        CLEARABLE_FLAG("on-down", "probe.on_down", ENUM, "default", "the action to take (page)"),  \
        CLEARABLE_FLAG("on-partial", "probe.on_partial", ENUM, "default",                          \
                       "the action to take (ticket)"),                                             \
        CLEARABLE_FLAG("on-unknown", "probe.on_unknown", ENUM, "default",                          \
                       "the action to take (ticket)"),                                             \
        CLEARABLE_FLAG("on-flapping", "probe.on_flapping", ENUM, "default",                        \
                       "the action to take (page for crashes if down pages, else ticket)"),        \
        FLAG("canary", 0, "probe.canary", BOOL,                                                    \
             "use as a canary: a region that fails all canaries does not vote"),                   \
        OWNER_FLAGS("probe"),                                                                      \
        CLEARABLE_FLAG("label", "probe.labels", LIST, "none", "labels of its alert: env=prod"),    \
        FLAG("display", 'd', "probe.display_name", STRING, "display name")

static const struct wf_cli_command commands[] = {
    {.noun = "probe",
     LIST_VERB("probes", "name"),
     .summary = "List probes and heartbeats with their status",
     PROBE_CALL("ListProbes"),
     .params = PARAMS(TEAM_FILTER_FLAGS, SEARCH_FLAGS),
     .send = send_list},
    {.noun = "probe",
     .verb = "show",
     .alias = "get",
     .summary = "Show votes, availability and latency by region and day",
     PROBE_CALL("GetProbe"),
     .params =
         PARAMS(ARG("PROBE", "name", STRING, "its name"),
                FLAG("days", 0, "days", NUMBER, "days of history, at most 90 (7)"),
                FLAG("hours", 0, "hours", NUMBER, "show hourly statistics instead, at most 168"),
                STALE_FLAG),
     .id = "probe.name",
     .show = show_one},
    {.noun = "probe",
     .verb = "failures",
     .summary = "List when a probe was not up, newest first",
     PROBE_CALL("ListProbeFailures"),
     .params = PARAMS(ARG("PROBE", "name", STRING, "its name"),
                      FLAG("start", 0, "starts_at", WHEN, "start of the period"),
                      FLAG("until", 0, "ends_at", WHEN, "end of the period (now)"), PAGE_FLAGS),
     VIEW("failures", "starts_at")},
    {.noun = "probe",
     .verb = "add",
     .alias = "create new",
     .summary = "Watch a target from every region",
     PROBE_CALL("CreateProbe"),
     .params = PARAMS(
         ARG("URL", "probe.url", STRING, "http, https, tcp, tls, grpc, grpcs, dns or icmp://..."),
         FLAG("name", 0, "probe.name", STRING, "permanent name (from the URL)"),
         FLAG("authenticated", 0, "probe.authenticated", BOOL,
              "run no checks until `probe credentials` is used"),
         PROBE_FLAGS),
     VIEW("probe", "name"),
     .done = "{probe.name} is created",
     .send = add},
    {.noun = "probe",
     UPDATE_VERB("probe", "name"),
     .summary = "Change a probe",
     PROBE_CALL("UpdateProbe"),
     .params = PARAMS(PROBE_ARG, FLAG("url", 0, "probe.url", STRING, "the target"), PROBE_FLAGS,
                      OFF_FLAG("check-certificate", "probe.insecure", "verify the certificate"),
                      OFF_FLAG("expect-present", "probe.expect_absent",
                               "fail if --expect or --pattern is not found"),
                      OFF_FLAG("expect-success", "probe.expect_failure",
                               "the probe is up while its check passes"),
                      OFF_FLAG("no-canary", "probe.canary", "stop using it as a canary"),
                      FLAG("delete-credentials", 0, "delete_credentials", BOOL,
                           "allow a change that deletes its credentials, and so stops its checks")),
     .send = update},
    {.noun = "probe",
     .verb = "credentials",
     .alias = "secret",
     .summary = "Replace a probe's encrypted credentials",
     PROBE_CALL("SetProbeCredentials"),
     .params = PARAMS(
         ARG("PROBE", "name", STRING, "the probe's name"),
         FLAG("header-file", 0, NULL, STRING,
              "a file of \"Name: value\" lines (\"-\": standard input)"),
         FLAG("username", 0, "username", STRING,
              "for basic authentication; reads the password from standard input"),
         FLAG("client-cert", 0, NULL, STRING, "a PEM file with the TLS client certificate"),
         FLAG("client-key", 0, NULL, STRING, "a PEM file with its key, if separate"),
         FLAG("proxy-username", 0, "proxy_username", STRING, "the user name for the probe's proxy"),
         FLAG("proxy-password-file", 0, NULL, STRING,
              "a file with the proxy's password (\"-\": standard input)"),
         FLAG("clear", 0, NULL, BOOL, "remove the credentials")),
     VIEW("probe", "name"),
     .done = "Updated the credentials of {probe.name}",
     .next = "watchfire probe show {probe.name}",
     .send = wf_cli_send_probe_credentials},
    {.noun = "probe",
     .verb = "pause",
     .summary = "Check nothing",
     PROBE_CALL("UpdateProbe"),
     .params = PARAMS(PROBE_ARG),
     .presets = PRESETS({"probe.paused", "true"}),
     VIEW("probe", "name"),
     .done = "{probe.name} is paused",
     .next = "watchfire probe resume {probe.name}"},
    {.noun = "probe",
     .verb = "resume",
     .summary = "Check again",
     PROBE_CALL("UpdateProbe"),
     .params = PARAMS(PROBE_ARG),
     .presets = PRESETS({"probe.paused", "false"}),
     VIEW("probe", "name"),
     .done = "{probe.name} is checked again"},
    {.noun = "probe",
     DELETE_VERB("{PROBE} and its history will be deleted, and nobody is paged when it is down"),
     .summary = "Delete a probe",
     PROBE_CALL("DeleteProbe"),
     .params = PARAMS(ARG("PROBE", "name", STRING, "its name")),
     .done = "{PROBE} is deleted"},
    {0},
};

const struct wf_cli_part wf_cli_probe = {
    .nouns = NOUNS({"probe", NULL, "Probes: watch a target from every region"}),
    .commands = commands,
    .tables = TABLES(
        {&wf__probe__descriptor,
         COLUMNS(TEXT("NAME", "name"), {.header = "SERVICE", .path = "service", .empty = "none"},
                 TEXT("ALERT", "condition.alert_id"), AGO("SINCE", "condition.since"),
                 {.header = "UPTIME 24H",
                  .path = "condition.history.availability_ppm",
                  .instead = uptime_cell},
                 {.header = "LATENCY",
                  .path = "condition.history.mean_micros",
                  .right = true,
                  .instead = latency_cell},
                 TEXT("OWNER", "manager"), TEXT("VERDICT", "condition.summary"))},
        {&wf__probe_vote__descriptor, COLUMNS(TEXT("REGION", "region"), TEXT("NODE", "node"),
                                              TEXT("VOTE", "vote"), TEXT("WHY", "error"))},
        {&wf__probe_failure__descriptor,
         COLUMNS(UTC("START", "starts_at"), UTC("END", "ends_at"), TEXT("VERDICT", "verdict"),
                 TEXT("ALERT", "alert_id"), TEXT("REGIONS", "votes.region"),
                 TEXT("WHY", "votes.error"))},
        {&wf__probe_day__descriptor,
         COLUMNS(TEXT("DAY", "day"), TEXT("REGION", "region"), NUMBER("CHECKS", "checks"),
                 NUMBER("FAILED", "failed"))})};
