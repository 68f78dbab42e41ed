// SPDX-License-Identifier: Apache-2.0
// What people configure, as JSON: by the example of teams.
#include <stdio.h>
#include <string.h>

#include "check.h"
#include "world_call.h"

static const char *call(struct world *w, const char *method, const char *body, int expected)
{
    char path[64];
    int status;
    snprintf(path, sizeof path, "TeamService/%s", method);
    const char *text = world_text(w, path, NULL, body, &status);
    if (status != expected)
        fail_msg("%s: %d %s", method, status, text);
    return text;
}

static void a_team_from_beginning_to_end(void **state)
{
    (void)state;
    struct world *w = world_new();
    assert_has(call(w, "CreateTeam",
                    "{\"team\":{\"name\":\"runtime\",\"chatChannel\":\"#r\"},\"dryRun\":true}",
                    200),
               "\"manager\":\"ricardo\"");
    call(w, "GetTeam", "{\"name\":\"runtime\"}", 404);
    call(w, "CreateTeam", "{\"team\":{\"name\":\"runtime\",\"chatChannel\":\"#r\"}}", 200);
    assert_has(call(w, "ListTeams", "{}", 200), "\"chatChannel\":\"#r\"");
    assert_has(call(w, "UpdateTeam",
                    "{\"team\":{\"name\":\"runtime\",\"members\":[\"ricardo\"]},"
                    "\"updateMask\":\"members,chatChannel\"}",
                    200),
               "\"members\":[\"ricardo\"]");
    assert_null(strstr(call(w, "GetTeam", "{\"name\":\"runtime\"}", 200), "chatChannel"));
    assert_has(call(w, "UpdateTeam",
                    "{\"team\":{\"name\":\"runtime\",\"displayName\":\"R\",\"revision\":\"1\"}}",
                    409),
               "STALE_REVISION");
    call(w, "DeleteTeam", "{\"name\":\"runtime\"}", 200);
    assert_has(call(w, "DeleteTeam", "{\"name\":\"runtime\"}", 404), "UNKNOWN_NAME");
    world_free(w);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_team_from_beginning_to_end),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
