// SPDX-License-Identifier: Apache-2.0
// Command table: how browsers get in.
#include "cli/command_params.h"
#include "cli/runs.h"
#include "watchfire/v1/session.pb-c.h"

#define SESSION_CALL(m) .service = &wf__session_service__descriptor, .method = m
#define BROWSER_ROLES   "viewer, responder, commander, admin"

static const struct wf_cli_command commands[] = {
    {.noun = "login",
     .summary = "Print a link that logs one browser in to the console",
     SESSION_CALL("CreateLoginLink"),
     .params =
         PARAMS(OPT_ARG("PAGE", "next", STRING, "the page that opens, such as /i/42"),
                FLAG("user", 'u', "owner", STRING, "whom it logs in (you)"),
                CHOSEN_FLAG("role", "role", BROWSER_ROLES, "at most this role"),
                FLAG("within", 0, "link_life", SECONDS, "the link ends after this (10m)"),
                FLAG("expires", 0, "session_life", SECONDS, "the session ends after this (14d)")),
     .view = "session",
     .id = "url",
     .done = "{url}",
     .next =
         "open it in a browser: it logs in as {session.owner}, once, until {session.expires_at}"},
    {.noun = "session",
     .verb = "list",
     .alias = "ls",
     .summary = "Browsers that are logged in, and unused links",
     SESSION_CALL("ListSessions"),
     .params = PARAMS(OPT_ARG("USER", "owner", STRING, "whose (yours)"),
                      FLAG("all", 'a', "all_owners", BOOL, "everybody's"), PAGE_FLAGS),
     .view = "sessions",
     .id = "sessions.id"},
    {.noun = "session",
     .verb = "revoke",
     .alias = "rm end",
     .summary = "End a session on every node, or all of a user",
     SESSION_CALL("RevokeSessions"),
     .params = PARAMS(OPT_ARG("SESSION", "id", STRING, "\"tok-17\""),
                      FLAG("all", 'a', "all", BOOL, "all sessions and links of the user"),
                      FLAG("user", 'u', "owner", STRING, "with --all: whose (yours)")),
     .traits = WF_CLI_CONFIRM,
     .warning = "The browsers will be logged out at once, and tokens made in them will end",
     .id = "revoked",
     .done = "Sessions ended: {revoked}"},
    {.noun = "oidc",
     .verb = "show",
     .summary = "The provider at which people log in",
     SESSION_CALL("GetOidc"),
     .params = PARAMS(STALE_FLAG),
     .view = "oidc",
     .id = "oidc.issuer"},
    {.noun = "oidc",
     .verb = "set",
     .summary = "Set the provider; reads the client's secret from standard input",
     SESSION_CALL("SetOidc"),
     .params = PARAMS(
         ARG("ISSUER", "oidc.issuer", STRING, "\"https://accounts.example.com\""),
         NEED_FLAG("client", 0, "oidc.client_id", STRING, "the client id that it gave you"),
         FLAG("claim", 0, "oidc.claim", STRING, "the claim with the user's name (email)"),
         FLAG("suffix", 0, "oidc.suffix", STRING, "what follows the name: \"@example.com\""),
         FLAG("scope", 0, "oidc.scopes", LIST, "to ask for besides openid (email, profile)"),
         CHOSEN_FLAG("role", "oidc.role", BROWSER_ROLES, "its sessions have at most this role"),
         FLAG("expires", 0, "oidc.session_life", SECONDS, "they end after this (14d)"),
         FLAG("display", 'd', "oidc.display_name", STRING, "its name on the button"),
         FLAG("no-secret", 0, NULL, BOOL, "the client is a public one")),
     .view = "oidc",
     .id = "oidc.issuer",
     .done = "People can log in at {oidc.issuer}",
     .next = "let it redirect to https://HOST:PORT/login/oidc/callback for each node",
     .run = wf_cli_run_oidc},
    {.noun = "oidc",
     .verb = "remove",
     .alias = "rm",
     .summary = "Remove the provider, and end its sessions",
     SESSION_CALL("SetOidc"),
     .params = PARAMS({0}),
     .traits = WF_CLI_CONFIRM,
     .warning = "Everybody who has logged in at the provider will be logged out",
     .done = "Nobody can log in by OpenID Connect any more"},
    {0},
};

const struct wf_cli_part wf_cli_session = {
    .nouns = NOUNS({"session", NULL, "Browsers that are logged in"},
                   {"oidc", NULL, "Login by OpenID Connect"}),
    .commands = commands,
    .tables =
        TABLES({&wf__session__descriptor,
                COLUMNS(TEXT("ID", "id"), TEXT("USER", "owner"), TEXT("ROLE", "role"),
                        TEXT("BY", "method"), AGO("BEGAN", "created_at"), AGO("ENDS", "expires_at"),
                        {.header = "BROWSER", .path = "browser", .empty = "not used yet"})})};
