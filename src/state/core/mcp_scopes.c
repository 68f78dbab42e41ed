// SPDX-License-Identifier: Apache-2.0
#include "state/core/mcp_scopes.h"

#include <stdio.h>
#include <string.h>

#include "proto/fields.h"
#include "state/core/method_table.h"

bool wf_is_mcp_scope(const char *scope)
{
    return strcmp(scope, WF_SCOPE_MCP_READ) == 0 || strcmp(scope, WF_SCOPE_MCP_WRITE) == 0;
}

bool wf_mcp_scope_covers(const char *scope, const char *path)
{
    return (wf_is_mcp_scope(scope) && wf_method_is(path, WF_TRAIT_MCP_READ)) ||
           (strcmp(scope, WF_SCOPE_MCP_WRITE) == 0 && wf_method_is(path, WF_TRAIT_MCP_WRITE));
}

static bool covers(const struct wf_principal *who, const char *path)
{
    struct wf_err why;

    return wf_check_call(who, path, WF__ROLE__UNSPECIFIED, &why) == WF_OK;
}

bool wf_reads_part_of_log(const struct wf_principal *who)
{
    for (int i = 0; who && i < who->n_scopes; i++)
        if (wf_is_mcp_scope(who->scopes[i]))
            return !covers(who, WF_METHOD_PATH(Log, ExportLog));
    return false;
}

enum access { NO_METHOD, REFUSED, COVERED };

// Looks for the methods that read a type: GetService and ListServices for Service.
static enum access access_to(const struct wf_principal *who, const ProtobufCMessage *m)
{
#define ROW(service, method, ...) {#method, WF_METHOD_PATH(service, method)},
#define SKIP(...)
    static const char *const methods[][2] = {WF_METHODS(SKIP, SKIP, ROW, ROW, ROW, SKIP)};
    enum access access = NO_METHOD;
    char get[64], list[64];

    (void)snprintf(get, sizeof get, "Get%s", m->descriptor->short_name);
    (void)snprintf(list, sizeof list, "List%ss", m->descriptor->short_name);
    for (size_t i = 0; i < sizeof methods / sizeof *methods && access != COVERED; i++)
        if (strcmp(methods[i][0], get) == 0 || strcmp(methods[i][0], list) == 0)
            access = covers(who, methods[i][1]) ? COVERED : REFUSED;
    return access;
}

// A part of an incident is readable if the brief has its type, or if no other method guards it.
// NOLINTNEXTLINE(misc-no-recursion): the API's messages do not contain themselves
static bool may_read_part(const struct wf_principal *who, const ProtobufCMessage *m)
{
    const ProtobufCMessageDescriptor *brief = &wf__get_brief_response__descriptor;

    for (unsigned i = 0; i < brief->n_fields; i++)
        if (brief->fields[i].descriptor == m->descriptor)
            return true;
    for (struct wf_field_iter it = wf_fields_of(m); wf_field_next(&it);)
        if (it.nested && !may_read_part(who, it.nested))
            return false;
    return access_to(who, m) != REFUSED;
}

bool wf_may_read_event(const struct wf_principal *who, const Wf__Event *e)
{
    if (!wf_reads_part_of_log(who))
        return true;
    if (e->what_case == WF__EVENT__WHAT_PAGER && *e->pager->alert_id)
        return covers(who, WF_METHOD_PATH(Alert, ProveAlert));
    if (e->what_case != WF__EVENT__WHAT_CONFIG)
        return *e->incident_id && may_read_part(who, &e->base);
    for (struct wf_field_iter it = wf_fields_of(&e->config->base); wf_field_next(&it);)
        if (it.nested)
            return access_to(who, it.nested) == COVERED;
    return false;
}
