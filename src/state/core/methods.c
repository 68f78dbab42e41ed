// SPDX-License-Identifier: Apache-2.0
#include "state/core/methods.h"

#include <string.h>

#include "proto/fields.h"
#include "proto/names.h"
#include "proto/previewable.h"
#include "state/core/mcp_scopes.h"
#include "watchfire/internal/v1/command.pb-c.h"
#include "watchfire/v1/log.pb-c.h"

const char *wf_target_of(const ProtobufCMessage *request)
{
    static const char *const names[] = {"incident_id", "id", "serial", "owner", "name", "node"};
    const ProtobufCMessageDescriptor *d = request->descriptor;
    const char *target = "";

    for (size_t i = 0; i < sizeof names / sizeof *names && target[0] == '\0'; i++)
        target = wf_field_text(request, names[i]);
    // Otherwise use the object that the request changes, or the request to which the front has
    // added data.
    for (unsigned i = 0; i < d->n_fields && target[0] == '\0'; i++) {
        const ProtobufCMessage *m = wf_field_message(request, d->fields[i].name);
        target = m ? wf_target_of(m) : target;
    }
    return target;
}

bool wf_role_suffices(int role, int least)
{
    return least == WF__ROLE__UNSPECIFIED || (role != WF__ROLE__INGEST && role >= least);
}

int wf_check_role(const char *name, int role, int least, struct wf_err *err)
{
    const ProtobufCEnumDescriptor *d = &wf__role__descriptor;

    if (wf_role_suffices(role, least))
        return WF_OK;
    if (role == WF__ROLE__UNSPECIFIED)
        return wf_fail_reason(err, WF_PERMISSION_DENIED, WF_WHY_NO_ROLE,
                              "%s has no role in this cluster; an admin gives one with "
                              "\"watchfire user set %s ROLE\"; this needs %s",
                              name, name, wf_enum_name(d, least));
    return wf_fail_reason(err, WF_PERMISSION_DENIED, WF_WHY_ROLE_TOO_LOW,
                          "%s has the role %s; this needs %s: ask an admin for it", name,
                          wf_enum_name(d, role), wf_enum_name(d, least));
}

static bool in_scope(const struct wf_principal *who, const char *path)
{
    // In "/watchfire.v1.LogService/Search", the service's name is between the last '.' and '/'.
    const char *slash = strrchr(path, '/'), *dot = slash;

    while (dot > path && dot[-1] != '.')
        dot--;
    size_t n = (size_t)(slash - dot);
    for (int i = 0; i < who->n_scopes; i++)
        if ((strlen(who->scopes[i]) == n && memcmp(who->scopes[i], dot, n) == 0) ||
            wf_mcp_scope_covers(who->scopes[i], path) ||
            (strcmp(path, WF_METHOD_PATH(Preview, PreviewChanges)) == 0 &&
             wf_previewable_service(who->scopes[i])))
            return true;
    return false;
}

static int check_role_or_auditor(const struct wf_principal *who, const char *path, int least,
                                 struct wf_err *err)
{
    if (wf_role_suffices(who->role, least) || !wf_role_suffices(who->role, WF__ROLE__VIEWER) ||
        !wf_method_is(path, WF_TRAIT_AUDITOR))
        return wf_check_role(who->name, who->role, least, err);
    if (who->auditor)
        return WF_OK;
    if (who->lesser)
        return wf_fail_reason(err, WF_PERMISSION_DENIED, WF_WHY_ROLE_TOO_LOW,
                              "this needs the admin role or the auditor permission, and %s has "
                              "neither: use a token with the full role of an admin or auditor",
                              who->token_id);
    return wf_fail_reason(
        err, WF_PERMISSION_DENIED, WF_WHY_ROLE_TOO_LOW,
        "%s has the role %s; this needs ADMIN or the auditor permission: an admin "
        "gives it with \"watchfire user profile %s --auditor\"",
        who->name, wf_enum_name(&wf__role__descriptor, who->role), who->name);
}

int wf_check_call(const struct wf_principal *who, const char *path, int least, struct wf_err *err)
{
    int rc = check_role_or_auditor(who, path, least, err);

    if (rc == WF_OK && who->n_scopes > 0 && !in_scope(who, path))
        rc = wf_fail_reason(err, WF_PERMISSION_DENIED, WF_WHY_OUT_OF_SCOPE,
                            "token %s is not for this service", who->token_id);
    if (rc == WF_OK && who->provisional && !wf_method_is(path, WF_TRAIT_PROVISIONAL))
        rc = wf_fail_reason(err, WF_PERMISSION_DENIED, WF_WHY_PROVISIONAL_SESSION,
                            "you logged in without a quorum, so you can only read, respond, page "
                            "and post: log in again when the quorum is back");
    return rc;
}

int wf_check_credential(const struct wf_principal *who, int command_case, struct wf_err *err)
{
    if (who->held && !wf_command_is(command_case, WF_TRAIT_HELD))
        return wf_fail_reason(err, WF_PERMISSION_DENIED, WF_WHY_NO_ROLE,
                              "your account is deactivated, so you can only answer pages: ask an "
                              "admin");
    if (who->credential == 0 || wf_command_is(command_case, who->credential))
        return WF_OK;
    return wf_fail_reason(
        err, WF_PERMISSION_DENIED, WF_WHY_OUT_OF_SCOPE, "%s: log in to the console for that",
        who->credential == WF_TRAIT_SHARED_LINK ? "this link was posted in a shared channel"
                                                : "this needs a login");
}
