// SPDX-License-Identifier: Apache-2.0
// Looks up the traits in the table of methods.
#include <glib.h>
#include <string.h>

#include "state/core/method_table.h"
#include "watchfire/internal/v1/command.pb-c.h"

// The names that the table uses.
#define SHORT_NAME(name) name = WF_TRAIT_##name,
enum : uint32_t { PLAIN, WF_METHOD_TRAITS(SHORT_NAME) };

#define SKIP_ROW(...)

bool wf_command_is(int command_case, uint32_t traits)
{
#define WRITE_ROW(service, method, least, its, name, ...) [WF__COMMAND__REQUEST_##name] = (its),
#define NODE_ROW(name, member, its, rule)                 [WF__COMMAND__REQUEST_##name] = (its),
    static const uint32_t by_case[] = {
        WF_METHODS(WRITE_ROW, WRITE_ROW, SKIP_ROW, SKIP_ROW, SKIP_ROW, NODE_ROW)};

    return (size_t)command_case < G_N_ELEMENTS(by_case) && (by_case[command_case] & traits) != 0;
}

bool wf_method_is(const char *path, uint32_t traits)
{
#define ROW(service, method, least, its, ...) {WF_METHOD_PATH(service, method), (its)},
    static const struct {
        const char *path;
        uint32_t traits;
    } rows[] = {WF_METHODS(ROW, ROW, ROW, ROW, ROW, SKIP_ROW)};

    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++)
        if ((rows[i].traits & traits) != 0 && strcmp(rows[i].path, path) == 0)
            return true;
    return false;
}
