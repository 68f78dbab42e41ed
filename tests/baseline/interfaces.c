// SPDX-License-Identifier: Apache-2.0
// Prints the public interfaces that are tables in src/, for baseline.py. Each line has a name and
// its properties (key=value), separated by tabs. An alias gets lines of its own, so a name may
// become an alias.
#include <stdio.h>
#include <string.h>

#include "api/core/context.h"
#include "api/http/pages.h"
#include "base/telemetry/metrics.h"
#include "cli/core/commands/command.h"
#include "cli/core/exit.h"
#include "daemon/runtime/config.h"
#include "daemon/runtime/exit.h"
#include "state/core/method_table.h"
#include "state/core/methods.h"

static const char *or_empty(const char *s)
{
    return s ? s : "";
}

static void print_param_properties(const struct wf_cli_param *p)
{
    const char *takes = p->kind == WF_PARAM_BOOL                                   ? "nothing"
                        : p->kind == WF_PARAM_SECONDS                              ? "seconds"
                        : p->kind == WF_PARAM_MINUTES || p->kind == WF_PARAM_UNTIL ? "minutes"
                                                                                   : "value";

    printf("\ttakes=%s\tfield=%s%s\trequired=%d\tclears=%s\tvalues=%s\n", takes, p->off ? "!" : "",
           or_empty(p->field), p->required, or_empty(p->none), or_empty(p->values));
}

static void print_params(const char *command, const struct wf_cli_param *params)
{
    int position = 0;

    for (const struct wf_cli_param *p = params; p && p->name; p++) {
        if (p->flag)
            printf("flag %s --%s", command, p->name);
        else
            printf("flag %s #%d", command, ++position);
        print_param_properties(p);
        if (p->letter) {
            printf("flag %s -%c", command, p->letter);
            print_param_properties(p);
        }
    }
}

static void print_command(const struct wf_cli_command *c, const char *verb)
{
    char name[128];
    int required = 0;

    snprintf(name, sizeof name, "%s%s%s", c->noun, verb ? " " : "", or_empty(verb));
    for (const struct wf_cli_param *p = c->params; p && p->name; p++)
        required += p->required;
    printf("command %s\tmethod=%s\tquiet=%s\trequired=%d\tconfirms=%d\n", name, or_empty(c->method),
           or_empty(c->id), required, (c->traits & WF_CLI_CONFIRM) != 0);
    print_params(name, c->params);
}

static void print_cli(void)
{
    const struct wf_cli_command *c;

    print_params("*", wf_cli_global_flags);
    for (size_t i = 0; (c = wf_cli_command_at(i)); i++) {
        char aliases[128];
        print_command(c, c->verb);
        snprintf(aliases, sizeof aliases, "%s", or_empty(c->alias));
        for (char *rest, *a = strtok_r(aliases, " ", &rest); a; a = strtok_r(NULL, " ", &rest))
            print_command(c, a);
        if (wf_cli_noun_alias(c->noun))
            printf("command %s *\tnoun=%s\n", wf_cli_noun_alias(c->noun), c->noun);
        if (c->traits & WF_CLI_ALONE)
            printf("command %s (no verb)\tverb=%s\n", c->noun, or_empty(c->verb));
        if (c->traits & WF_CLI_IMPLIED)
            printf("command %s (implied verb)\tverb=%s\n", c->noun, or_empty(c->verb));
    }
    for (int code = WF_OK + 1; code <= WF_UNAUTHENTICATED; code++)
        printf("exit watchfire after status %d\tcode=%d\n", code, wf_cli_exit_of_call(code, ""));
}

static void print_config(void)
{
    int required = 0;

    for (const struct wf_config_key *k = wf_config_keys; k->key; k++) {
        printf("config %s.%s\trequired=%d\tpath=%d", k->section, k->key, k->needed, k->path);
        if (k->type == WF_CONFIG_NUMBER)
            printf("\tdefault=%u\tmin=%u\tmax=%u", k->standard, k->low, k->high);
        else if (k->type == WF_CONFIG_CHOICE)
            printf("\tdefault=%s", k->value);
        putchar('\n');
        required += k->needed && k->section_needed;
    }
    printf("config *\trequired=%d\n", required);
}

// The route tables are read without a running server.
struct wf_requests *no_requests(struct wf_rpc_server *s) __asm__("__wrap_wf_rpc_server_requests");
struct wf_requests *no_requests(struct wf_rpc_server *s)
{
    (void)s;
    return NULL;
}

static void print_routes(const char *listener, struct wf_routes table)
{
    for (const struct wf_http_route *r = table.rows; r < table.rows + table.n; r++) {
        char methods[64];
        if (!wf_routes_serve(&table, r))
            continue;
        snprintf(methods, sizeof methods, "%s", r->method);
        for (char *rest, *m = strtok_r(methods, ", ", &rest); m; m = strtok_r(NULL, ", ", &rest))
            printf("route %s %s %s\trole=%d\tmax=%u\n", listener, m, r->path, r->role, r->body_max);
    }
}

static void print_reason(const char *name, const char *codes)
{
    struct wf_err err = {.code = WF_UNKNOWN};

    snprintf(err.reason, sizeof err.reason, "%s", name);
    printf("reason %s\tvalues=%s\twatchfired=%d\twatchfire=%d\n", name, codes, wf_exit_of(&err),
           wf_cli_exit_of_call(err.code, name));
}

#define METRIC(type, member, name, label, ...)                                                     \
    printf("metric %s{%s}\ttype=" #type "\n", name, label);
#define METRICS(group, rows, heading)      rows(METRIC)
#define REASON(name, codes, ...)           print_reason(#name, codes);
#define REASONS(rows, ...)                 rows(REASON)
#define EXIT(name, code, text)             puts("exit watchfired " #name "\tcode=" #code);
#define METHOD(service, method, role, ...) puts("method " #service "." #method "\trole=" #role);
#define INTERNAL_COMMAND(...)

int main(void)
{
    static struct wf_api api;

    print_cli();
    print_config();
    print_routes("api", wf_api_pages(&api));
    print_routes("public", wf_api_public(&api, NULL));
    WF_METRIC_GROUPS(METRICS)
    WF_REASON_GROUPS(REASONS)
    WF_EXITS(EXIT)
    WF_METHODS(METHOD, METHOD, METHOD, METHOD, METHOD, INTERNAL_COMMAND)
    return 0;
}
