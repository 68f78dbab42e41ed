// SPDX-License-Identifier: Apache-2.0
// Reads long lists page by page, and shows the record in the right order.
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/assert.h"
#include "base/limits/state.h"
#include "cli/core/cli.h"
#include "cli/core/input/request.h"
#include "cli/core/runs.h"
#include "proto/fields.h"
#include "proto/time.h"
#include "watchfire/v1/alert.pb-c.h"
#include "watchfire/v1/log.pb-c.h"
#include "watchfire/v1/probe.pb-c.h"
#include "watchfire/v1/report.pb-c.h"

static size_t *count_of(ProtobufCMessage *msg, const char *list)
{
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field_by_name(msg->descriptor, list);
    WF_ASSERT(f && f->label == PROTOBUF_C_LABEL_REPEATED);
    return (size_t *)((char *)msg + f->quantifier_offset);
}

// Move the items of a page to the end of all.
static bool append(ProtobufCMessage *all, ProtobufCMessage *page, const char *list)
{
    size_t *n = count_of(all, list), *more = count_of(page, list);
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field_by_name(all->descriptor, list);
    size_t size = f->type == PROTOBUF_C_TYPE_UINT32 ? sizeof(uint32_t) : sizeof(void *);
    char **to = wf_field_at(all, list), **from = wf_field_at(page, list);
    char *grown = realloc(*to, (*n + *more + 1) * size);
    if (!grown)
        return false;
    *to = grown;
    if (*more > 0)
        memcpy(grown + *n * size, *from, *more * size);
    *n += *more;
    *more = 0;
    return true;
}

// True if the last event is from before that time.
static bool ends_before(const Wf__ListEventsResponse *r, wf_unix_ms since)
{
    return r->n_events > 0 && wf_timestamp_ms(r->events[r->n_events - 1]->at) < since;
}

// Events are read back to that time; 0: everything is read.
static int call_pages(struct wf_cli *cli, const char *method, ProtobufCMessage *request,
                      const char *list, wf_unix_ms since, ProtobufCMessage **response)
{
    const char **token = wf_field_at(request, "page_token"), *begin = *token;
    ProtobufCMessage *page = NULL, *last = NULL;
    int code;
    do {
        code = wf_cli_call_unless(cli, method, request, &page, WF_WHY_NONE);
        if (code == WF_CLI_EXIT_OK && *response &&
            (!append(*response, page, list) ||
             (page->descriptor == &wf__list_conflicts_response__descriptor &&
              !append(*response, page, "incomplete_schedules")))) {
            struct wf_err err;
            wf_fail(&err, WF_RESOURCE_EXHAUSTED, "out of memory");
            code = wf_cli_report_local(cli, &err);
        }
        if (last != *response)
            protobuf_c_message_free_unpacked(last, NULL);
        last = page;
        if (!*response)
            *response = page;
        *token = page ? *(const char **)wf_field_at(page, "next_page_token") : "";
        page = NULL;
    } while (code == WF_CLI_EXIT_OK && **token &&
             !(since && ends_before((const void *)*response, since)));
    *token = begin;
    if (last != *response)
        protobuf_c_message_free_unpacked(last, NULL);
    return code;
}

static uint32_t *page_size_of(ProtobufCMessage *request)
{
    return protobuf_c_message_descriptor_get_field_by_name(request->descriptor, "page_size")
               ? wf_field_at(request, "page_size")
               : NULL;
}

int wf_cli_call_pages(struct wf_cli *cli, const char *method, ProtobufCMessage *request,
                      const char *list, ProtobufCMessage **response)
{
    uint32_t *size = page_size_of(request);
    if (size && (*size == 0 || *size > WF_PAGE_SIZE_MAX))
        *size = WF_PAGE_SIZE_MAX;
    return call_pages(cli, method, request, list, 0, response);
}

bool wf_cli_spans_pages(ProtobufCMessage *request)
{
    const uint32_t *size = page_size_of(request);
    const ProtobufCFieldDescriptor *teams =
        protobuf_c_message_descriptor_get_field_by_name(request->descriptor, "teams");
    return size &&
           (*size > WF_PAGE_SIZE_MAX || *wf_field_text(request, "search") ||
            *wf_field_text(request, "member") || (teams && wf_field_is_set(teams, request)));
}

bool wf_cli_page_is_short(ProtobufCMessage *request, const ProtobufCMessage *response)
{
    if (response->descriptor != &wf__list_probes_response__descriptor)
        return false;
    const Wf__ListProbesResponse *page = (const void *)response;
    uint32_t limit = ((Wf__ListProbesRequest *)request)->page_size;
    return *page->next_page_token && page->n_probes < (limit ? limit : WF_PAGE_SIZE_DEFAULT);
}

// The fields of a response that continue on its next page. The limit counts the first.
struct paged_fields {
    const char *names[5];
};

static struct paged_fields paged_fields_of(const ProtobufCMessageDescriptor *d)
{
    unsigned i = 0;
    if (d == &wf__get_pager_report_response__descriptor)
        return (struct paged_fields){{"services", "teams", "people"}};
    if (d == &wf__get_shadow_report_response__descriptor)
        return (struct paged_fields){{"steps"}};
    if (d == &wf__list_alerts_response__descriptor)
        return (struct paged_fields){{"alerts", "folded", "identical", "differences"}};
    if (d == &wf__list_probes_response__descriptor)
        return (struct paged_fields){{"probes", "heartbeats"}};
    while (i + 1 < d->n_fields && d->fields[i].label != PROTOBUF_C_LABEL_REPEATED)
        i++;
    return (struct paged_fields){{d->fields[i].name}};
}

// Moves a page's rows and token to all, and frees the page.
static int join(struct wf_cli *cli, ProtobufCMessage *all, ProtobufCMessage *page)
{
    struct paged_fields fields = paged_fields_of(all->descriptor);
    const char **token = wf_field_at(all, "next_page_token"), *used = *token;
    const char **next = wf_field_at(page, "next_page_token");
    bool joined = true;
    struct wf_err err;
    for (size_t i = 0; joined && fields.names[i]; i++)
        joined = append(all, page, fields.names[i]);
    *token = *next;
    *next = used;
    if (wf_field_flag(all, "incomplete") != wf_field_flag(page, "incomplete"))
        *(protobuf_c_boolean *)wf_field_at(all, "incomplete") = wf_field_flag(page, "incomplete");
    protobuf_c_message_free_unpacked(page, NULL);
    if (joined)
        return WF_CLI_EXIT_OK;
    wf_fail(&err, WF_RESOURCE_EXHAUSTED, "out of memory");
    return wf_cli_report_local(cli, &err);
}

int wf_cli_call_joined(struct wf_cli *cli, ProtobufCMessage *request, ProtobufCMessage **response)
{
    const char **token = wf_field_at(request, "page_token"), *first = *token;
    uint32_t *size = page_size_of(request);
    size_t limit = !size ? SIZE_MAX : *size ? *size : WF_PAGE_SIZE_DEFAULT, n = 0;
    int code;
    *response = NULL;
    do {
        ProtobufCMessage *page = NULL;
        if (size)
            *size = (uint32_t)MIN(limit - n, WF_PAGE_SIZE_MAX);
        code = wf_cli_call(cli, request, *response ? &page : response);
        if (code == WF_CLI_EXIT_OK && page)
            code = join(cli, *response, page);
        if (code != WF_CLI_EXIT_OK) {
            protobuf_c_message_free_unpacked(*response, NULL);
            *response = NULL;
            break;
        }
        n = *count_of(*response, paged_fields_of((*response)->descriptor).names[0]);
        *token = wf_field_text(*response, "next_page_token");
    } while (**token && n < limit);
    *token = first;
    return code;
}

// --- the record ----------------------------------------------------------------------------------

// The newest page has the newest event first. People read the oldest event first.
static int show_in_order(struct wf_cli *cli, const ProtobufCMessage *response)
{
    Wf__ListEventsResponse *r = (void *)response;
    const char *token = r->next_page_token;
    bool told = wf_cli_for_people(cli) && *token;
    for (size_t i = 0, k = r->n_events; i + 1 < k; i++) {
        Wf__Event *e = r->events[i];
        r->events[i] = r->events[--k];
        r->events[k] = e;
    }
    if (told)
        r->next_page_token = "";
    int code = wf_cli_show(cli, response);
    r->next_page_token = token;
    if (told)
        wf_cli_hint(cli,
                    "earlier events:\n"
                    "watchfire log show {INCIDENT} --before {events.seq}",
                    response);
    return code;
}

// Show all events since that time, or from the first on if it is 0.
static int show_all(struct wf_cli *cli, Wf__ListEventsRequest *request, wf_unix_ms since)
{
    ProtobufCMessage *response = NULL;
    bool turn = since && !request->newest_first;
    request->newest_first = request->newest_first || since;
    request->page_size = 1000;
    int code = call_pages(cli, "/watchfire.v1.LogService/ListEvents", &request->base, "events",
                          since, &response);
    if (code == WF_CLI_EXIT_OK) {
        Wf__ListEventsResponse *all = (void *)response;
        const char *token = all->next_page_token;
        size_t n = all->n_events;
        while (since && ends_before(all, since))
            all->n_events--;
        all->next_page_token = "";
        code = turn ? show_in_order(cli, response) : wf_cli_show(cli, response);
        all->next_page_token = token; // what is freed is what was unpacked
        all->n_events = n;
    }
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

// Sets *since to the time that --since names, or to 0.
static int get_since(struct wf_cli *cli, wf_unix_ms *since)
{
    const char *text = wf_cli_args_get(&cli->args, "since");
    uint64_t s = 0;
    struct wf_err err;
    if (text && wf_cli_duration(text, 60, UINT32_MAX, &s, &err) != WF_OK)
        return wf_cli_report_local(cli, &err);
    *since = text ? cli->printer.now - (int64_t)s * 1000 : 0;
    return WF_CLI_EXIT_OK;
}

int wf_cli_run_log(struct wf_cli *cli)
{
    ProtobufCMessage *request;
    wf_unix_ms since;
    int code = get_since(cli, &since);
    if (code == WF_CLI_EXIT_OK)
        code = wf_cli_request(cli, &request);
    if (code != WF_CLI_EXIT_OK)
        return code;
    Wf__ListEventsRequest *r = (void *)request;
    if (since || wf_cli_args_get(&cli->args, "all")) {
        code = show_all(cli, r, since);
        protobuf_c_message_free_unpacked(request, NULL);
        return code;
    }
    bool as_they_come = r->newest_first || wf_cli_args_get(&cli->args, "after");
    r->newest_first = r->newest_first || !as_they_come;
    return wf_cli_run_request(cli, request, as_they_come ? wf_cli_show : show_in_order);
}
