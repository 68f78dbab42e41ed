// SPDX-License-Identifier: Apache-2.0
// watchfire login URL: the loopback flow of RFC 8252. The console creates a token that works only
// with this process's verifier, and redirects the browser here with it, the CA and the endpoints.
// If the browser is on another machine, the user pastes the same query string instead.
#include "cli/admin/browser_login.h"

#include <arpa/inet.h>
#include <errno.h>
#include <openssl/rand.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/file_write.h"
#include "base/hash.h"
#include "base/loopback.h"
#include "base/text/base64.h"
#include "base/text/host.h"
#include "cli/admin/public_root.h"
#include "config/code/contexts.h"
#include "cli/admin/runs.h"
#include "cli/core/cli.h"
#include "watchfire/v1/access.pb-c.h"

#define WHO_AM_I "/watchfire.v1.AccessService/WhoAmI"

enum {
    SECRET_SIZE = 44,
    LINE_BYTES = 32768,
    WAIT_MINUTES = 15,
    CONNECTION_MS = 2000,
    TRIAL_MS = 5000
};

struct login {
    char verifier[SECRET_SIZE], challenge[SECRET_SIZE];
    int listener;
    unsigned port;
};

// Returns "https://HOST:PORT", or NULL if the URL is not safe for a login.
static char *origin_of(const char *url)
{
    g_autofree char *scheme = NULL, *host = NULL;
    int port;

    if (!g_uri_split_network(url, G_URI_FLAGS_NONE, &scheme, &host, &port, NULL) || !*host)
        return NULL;
    bool local = wf_is_loopback(host) || strcmp(host, "::1") == 0;
    bool safe = strcmp(scheme, "https") == 0 || (local && strcmp(scheme, "http") == 0);
    return safe ? g_uri_join(G_URI_FLAGS_NONE, scheme, NULL, host, port, "", NULL, NULL) : NULL;
}

static int start(struct login *l, struct wf_err *err)
{
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t len = sizeof address;
    uint8_t bytes[WF_HASH_SIZE];

    if (RAND_bytes(bytes, sizeof bytes) != 1)
        return wf_fail(err, WF_INTERNAL, "cannot generate a secret");
    wf_base64_url(bytes, sizeof bytes, l->verifier);
    wf_hash_pair(l->verifier, strlen(l->verifier), "", 0, bytes);
    wf_base64_url(bytes, sizeof bytes, l->challenge);
    l->listener = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    if (l->listener < 0 || bind(l->listener, (struct sockaddr *)&address, len) != 0 ||
        listen(l->listener, SOMAXCONN) != 0 ||
        getsockname(l->listener, (struct sockaddr *)&address, &len) != 0)
        return wf_fail(err, WF_INTERNAL, "cannot listen on 127.0.0.1: %s", g_strerror(errno));
    l->port = ntohs(address.sin_port);
    return WF_OK;
}

static void open_browser(struct wf_cli *cli, const struct login *l, const char *origin)
{
    bool remote = wf_cli_args_get(&cli->args, "no-browser") || g_getenv("SSH_CONNECTION");
    g_autofree char *url = g_strdup_printf("%s/login/cli?challenge=%s&port=%u", origin,
                                           l->challenge, remote ? 0 : l->port);
    char opener[] = "xdg-open", *argv[] = {opener, url, NULL};

    fprintf(cli->err, "Open this page in your browser:\n\n  %s\n\n%s\n", url,
            remote ? "Then paste the login code here:" : "Waiting for your approval...");
    fflush(cli->err);
    if (!remote && cli->terminal_err && (g_getenv("DISPLAY") || g_getenv("WAYLAND_DISPLAY")))
        g_spawn_async(NULL, argv, NULL,
                      G_SPAWN_SEARCH_PATH | G_SPAWN_STDOUT_TO_DEV_NULL | G_SPAWN_STDERR_TO_DEV_NULL,
                      NULL, NULL, NULL, NULL);
}

GHashTable *wf_cli_login_parse(const char *challenge, const char *query)
{
    // The code and the endpoints are written into a YAML file.
    static const char *const patterns[][2] = {{"code", "^wf_[A-Za-z0-9_-]{43}\\z"},
                                              {"endpoints", "^[][A-Za-z0-9_.:,-]+\\z"},
                                              {"ca", "^-----BEGIN CERTIFICATE-----"}};
    g_autoptr(GHashTable) params = g_uri_parse_params(query, (gssize)strcspn(query, " \r\n"), "&",
                                                      G_URI_PARAMS_WWW_FORM, NULL);

    if (!params || g_strcmp0(g_hash_table_lookup(params, "state"), challenge) != 0)
        return NULL;
    for (size_t i = 0; i < G_N_ELEMENTS(patterns); i++) {
        const char *value = g_hash_table_lookup(params, patterns[i][0]);
        if (!value || !g_regex_match_simple(patterns[i][1], value, G_REGEX_RAW, 0))
            return NULL;
    }
    return g_steal_pointer(&params);
}

// Reads until the text contains end, or the sender pauses: browsers open connections in advance.
static void read_until(int fd, const char *end, char text[LINE_BYTES + 1])
{
    struct pollfd readable = {.fd = fd, .events = POLLIN};
    size_t len = 0;
    ssize_t n;

    memset(text, 0, LINE_BYTES + 1);
    while (!strstr(text, end) && poll(&readable, 1, CONNECTION_MS) > 0 &&
           (n = read(fd, text + len, LINE_BYTES - len)) > 0)
        len += (size_t)n;
}

static GHashTable *accept_browser(const struct login *l, const char *origin)
{
    static const char prefix[] = "GET /?";
    int fd = accept4(l->listener, NULL, NULL, SOCK_CLOEXEC);

    if (fd < 0)
        return NULL;
    char request[LINE_BYTES + 1];
    read_until(fd, "\r\n\r\n", request);
    GHashTable *params = g_str_has_prefix(request, prefix)
                             ? wf_cli_login_parse(l->challenge, request + strlen(prefix))
                             : NULL;
    g_autofree char *status =
        params ? g_strdup_printf("303 See Other\r\nLocation: %s/login/cli?done=1", origin)
               : g_strdup("400 Bad Request");
    g_autofree char *reply =
        g_strdup_printf("HTTP/1.1 %s\r\nContent-Length: 0\r\nConnection: close\r\n\r\n", status);
    if (*request) // the login succeeds even if the browser is gone
        (void)send(fd, reply, strlen(reply), MSG_NOSIGNAL);
    close(fd);
    return params;
}

// Returns NULL after WAIT_MINUTES without input.
static GHashTable *await_response(struct wf_cli *cli, const struct login *l, const char *origin)
{
    struct pollfd inputs[] = {{.fd = l->listener, .events = POLLIN},
                              {.fd = fileno(cli->in), .events = POLLIN}};
    GHashTable *params = NULL;

    while (!params && poll(inputs, G_N_ELEMENTS(inputs), WAIT_MINUTES * 60000) > 0) {
        if (inputs[0].revents) {
            params = accept_browser(l, origin);
            continue;
        }
        char line[LINE_BYTES + 1];
        read_until(inputs[1].fd, "\n", line);
        if (!*line)
            inputs[1].fd = -1;
        else if (!(params = wf_cli_login_parse(l->challenge, g_strstrip(line))))
            fputs("That is not this login's code. Copy the whole code and paste it again:\n",
                  cli->err);
    }
    return params;
}

static int write_config(const char *path, const struct wf_client_config *c, struct wf_err *err)
{
    g_autoptr(GString) yaml = g_string_new("endpoints:\n");
    g_autofree char *ca = g_path_get_basename(c->ca);
    g_autofree char *backup = g_strconcat(path, ".bak", NULL);

    for (unsigned i = 0; i < c->n_endpoints; i++)
        g_string_append_printf(yaml, "  - \"%s\"\n", c->endpoints[i]);
    g_string_append_printf(yaml, "ca: %s\ntoken: %s\n", ca, c->token);
    if (rename(path, backup) != 0 && errno != ENOENT)
        return wf_fail(err, WF_FAILED_PRECONDITION, "cannot rename %s: %s", path,
                       g_strerror(errno));
    return wf_file_write(path, yaml->str, yaml->len, 0600, true, err);
}

// Saves the CAs, and makes the configuration that of this run.
static int configure(struct wf_cli *cli, const char *path, const char *token, const char *endpoints,
                     const char *pem, struct wf_err *err)
{
    g_autofree char *dir = g_path_get_dirname(path);
    g_autofree char *digest = g_compute_checksum_for_string(G_CHECKSUM_SHA256, pem, -1);
    g_autofree char *ca = g_strdup_printf("%s/ca-%.8s.pem", dir, digest);
    struct wf_client_config *c = &cli->config;
    unsigned timeout_ms = c->timeout_ms;

    wf_client_config_free(c);
    c->timeout_ms = timeout_ms;
    if (!wf_client_config_endpoints(c, endpoints) ||
        !wf_client_config_fill(c, &(struct wf_client_source){.ca = ca, .token = token}))
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    int rc = wf_file_mkdirs(dir, 0700, err);
    return rc == WF_OK ? wf_file_write(ca, pem, strlen(pem), 0644, true, err) : rc;
}

// A proxy in front of the console may not pass the CLI's calls.
static bool first_endpoint_answers(const struct wf_client_config *c)
{
    const struct wf_client_options options = {.size = sizeof options,
                                              .endpoints = (const char *const *)c->endpoints,
                                              .n_endpoints = 1,
                                              .ca_file = c->ca,
                                              .token = c->token,
                                              .timeout_ms = TRIAL_MS,
                                              .no_leader_hints = true};
    Wf__WhoAmIRequest request = WF__WHO_AM_IREQUEST__INIT;
    ProtobufCMessage *response = NULL;
    struct wf_client *client = NULL;
    bool answers =
        wf_client_new(&client, NULL, &options, NULL) == WF_CLIENT_OK &&
        wf_client_call(client, WHO_AM_I, &request.base, &response, NULL, NULL) == WF_CLIENT_OK;
    protobuf_c_message_free_unpacked(response, NULL);
    wf_client_free(client);
    return answers;
}

// Puts the console's address before the nodes' own if it serves the API with a public certificate,
// because a firewall may hide the nodes' port.
static int save(struct wf_cli *cli, const char *path, const char *origin, const struct login *l,
                GHashTable *params, struct wf_err *err)
{
    const char *pem = g_hash_table_lookup(params, "ca");
    const char *nodes = g_hash_table_lookup(params, "endpoints");
    g_autofree char *token = g_strconcat(g_hash_table_lookup(params, "code"), l->verifier, NULL);
    g_autoptr(GUri) uri = g_uri_parse(origin, G_URI_FLAGS_NONE, NULL);
    const char *host = g_uri_get_host(uri);
    g_autofree char *console = g_strdup_printf(strchr(host, ':') ? "[%s]:%d" : "%s:%d", host,
                                               g_uri_get_port(uri) < 0 ? 443 : g_uri_get_port(uri));
    g_autofree char *root =
        g_str_has_prefix(origin, "https://") ? wf_cli_public_root(console) : NULL;
    g_autofree char *endpoints = g_strconcat(console, ",", nodes, NULL);
    g_autofree char *both = g_strconcat(pem, "\n", root, NULL);

    int rc = root ? configure(cli, path, token, endpoints, both, err) : WF_OK;
    if (rc == WF_OK && !(root && first_endpoint_answers(&cli->config)))
        rc = configure(cli, path, token, nodes, pem, err);
    return rc == WF_OK ? write_config(path, &cli->config, err) : rc;
}

static char *config_path(const struct wf_cli *cli)
{
    g_autofree char *named = NULL;

    (void)wf_cli_config_file(&cli->args, getenv, &named,
                             NULL); // it succeeded when the command began
    return named && *named
               ? g_strdup(named)
               : g_build_filename(g_get_user_config_dir(), "watchfire", "config.yaml", NULL);
}

// True if the file was chosen only by `context use`, and already names a cluster.
static bool replaces_current_context(const struct wf_cli *cli)
{
    g_autofree char *named = NULL;
    g_autofree char *current = NULL;

    (void)wf_contexts_choose(wf_cli_args_get(&cli->args, "config"),
                             wf_cli_args_get(&cli->args, "context"), false, getenv, &named, NULL);
    (void)wf_cli_config_file(&cli->args, getenv, &current, NULL);
    return current && !named && cli->config.n_endpoints > 0;
}

static int log_in(struct wf_cli *cli, struct login *l, const char *url, struct wf_err *err)
{
    static const char *const link_flags[] = {"user", "role", "within", "expires"};
    g_autofree char *origin = origin_of(WF_HOST_ASCII(url));
    g_autofree char *path = config_path(cli);

    for (size_t i = 0; i < G_N_ELEMENTS(link_flags); i++)
        if (wf_cli_args_get(&cli->args, link_flags[i]))
            return wf_fail(err, WF_INVALID_ARGUMENT, "--%s cannot be combined with a URL",
                           link_flags[i]);
    if (!origin)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "the console's URL must begin with https://, or http:// for localhost");
    if (cli->config.cert && g_strcmp0(cli->config.path, path) == 0 && !cli->yes)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "%s already has a certificate: add --yes to replace that file", path);
    if (replaces_current_context(cli) && !cli->yes)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "this would replace the login of the current context: choose a context with "
                       "--context, or add --yes");
    int rc = start(l, err);
    if (rc != WF_OK)
        return rc;
    open_browser(cli, l, origin);
    g_autoptr(GHashTable) params = await_response(cli, l, origin);
    if (!params)
        return wf_fail(err, WF_DEADLINE_EXCEEDED, "the login was not approved within %d minutes",
                       WAIT_MINUTES);
    if ((rc = save(cli, path, origin, l, params, err)) == WF_OK)
        wf_cli_aside(cli, "saved %s", path);
    return rc;
}

int wf_cli_run_login(struct wf_cli *cli)
{
    const char *url = wf_cli_args_get(&cli->args, "PAGE");
    Wf__WhoAmIRequest request = WF__WHO_AM_IREQUEST__INIT;
    ProtobufCMessage *response = NULL;
    struct login l = {.listener = -1};
    struct wf_err err;

    if (!url || *url == '/' || !strstr(url, "://"))
        return wf_cli_default_run(cli);
    int rc = log_in(cli, &l, url, &err);
    if (l.listener >= 0)
        close(l.listener);
    if (rc != WF_OK)
        return wf_cli_report_local(cli, &err);
    int code = wf_cli_call_unless(cli, WHO_AM_I, &request.base, &response, WF_WHY_NONE);
    if (code == WF_CLI_EXIT_OK && cli->printer.format != WF_PRINT_HUMAN)
        code = wf_cli_show(cli, response);
    else if (code == WF_CLI_EXIT_OK)
        wf_cli_line(cli, "Logged in as {actor.name} with the token {token_id}", response);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}
