// SPDX-License-Identifier: Apache-2.0
#include "daemon/serve/options.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text/host.h"
#include "client/config.h"
#include "daemon/runtime/overlay.h"
#include "cluster/pki/cluster_file.h"

static int read_variable(const GOptionEntry *flag, struct wf_err *err)
{
    static const char *const yes[] = {"1", "true", "yes", "on", NULL};
    static const char *const no[] = {"0", "false", "no", "off", NULL};
    g_autofree char *upper = g_ascii_strup(flag->long_name, -1);
    g_autofree char *name = g_strconcat("WATCHFIRED_", g_strdelimit(upper, "-", '_'), NULL);
    const char *value = getenv(name);
    if (flag->arg == G_OPTION_ARG_FILENAME) {
        char **text = flag->arg_data;
        if (!*text)
            *text = g_strdup(value);
        if (*text && !**text)
            g_clear_pointer(text, g_free);
    } else if (flag->arg == G_OPTION_ARG_NONE && value && *value) {
        g_autofree char *word = g_ascii_strdown(value, -1);
        if (g_strv_contains(yes, word))
            *(gboolean *)flag->arg_data = TRUE;
        else if (!g_strv_contains(no, word))
            return wf_fail(err, WF_INVALID_ARGUMENT, "%s must be true or false", name);
    }
    return WF_OK;
}

void wf_serve_print_utf8(const char *text)
{
    (void)fputs(text, stdout);
}

static int read_flags(struct wf_serve_options *o, char **argv, struct wf_err *err)
{
    const GOptionArg text = G_OPTION_ARG_FILENAME; // bytes, whatever the locale
    // clang-format off
    const GOptionEntry flags[] = {
        {"dir", 0, 0, text, &o->dir, "Keys and data (~/.local/share/watchfire)", "DIR"},
        {"listen", 0, 0, text, &o->listen, "TLS port for the API and peers ([::]:7411)", "HOST:PORT"},
        {"advertise", 0, 0, text, &o->advertise, "Address for peers (this machine's IP)", "HOST:PORT"},
        {"name", 0, 0, text, &o->name, "Server name (the hostname)", "NAME"},
        {"region", 0, 0, text, &o->region, "Region of this server (local)", "NAME"},
        {"cluster", 0, 0, text, &o->cluster, "Name of a new cluster (watchfire)", "NAME"},
        {"admin", 0, 0, text, &o->admin, "First admin of a new cluster (admin)", "NAME"},
        {"ca-storage", 0, 0, text, &o->ca_storage, "Replicate a new cluster's CA key, or not (cluster)", "cluster|server"},
        {"join", 0, 0, text, &o->join, "Token from `watchfire cluster invite`", "TOKEN|@FILE"},
        {"peers", 0, 0, text, &o->peers, "Create no cluster if one of these is running", "HOST:PORT,..."},
        {"existing", 0, 0, G_OPTION_ARG_NONE, &o->existing, "Never create a cluster", NULL},
        {"prefer-config", 0, 0, text, &o->prefer_config, "If FILE exists, run as `watchfired --config FILE`", "FILE"},
        {"hide-secrets", 0, 0, G_OPTION_ARG_NONE, &o->hide_secrets, "Save the backup key in DIR; print no login link", NULL},
        {"revision", 0, 0, text, &o->revision, "Not ready for alerts until it has caught up as ID", "ID"},
        {"check", 0, 0, G_OPTION_ARG_NONE, &o->check, "Only validate an existing server's configuration", NULL},
        {"domain", 0, 0, text, &o->domain, "Obtain a public certificate by ACME", "NAME"},
        {"acme-directory", 0, 0, text, &o->acme_directory, "ACME server (Let's Encrypt)", "URL"},
        {"acme-email", 0, 0, text, &o->acme_email, "Contact address of the ACME account", "ADDRESS"},
        {"acme-ca", 0, 0, text, &o->acme_ca, "CA of a private ACME server", "FILE"},
        {"public-listen", 0, 0, text, &o->public_listen, "Port for --domain, or off ([::]:443)", "HOST:PORT"},
        {"public-url", 0, 0, text, &o->public_url, "Base of links in pages (the console's URL)", "URL"},
        {"http-listen", 0, 0, text, &o->http_listen, "Plain HTTP console, or off (127.0.0.1:8411)", "HOST:PORT"},
        {"behind-proxy", 0, 0, G_OPTION_ARG_NONE, &o->behind_proxy, "A proxy at --public-url terminates TLS", NULL},
        {"set", 0, 0, G_OPTION_ARG_FILENAME_ARRAY, &o->set, "Override a configuration key; repeatable", "KEY=VALUE"},
        {0}};
    // clang-format on
    g_autoptr(GOptionContext) parser = g_option_context_new(NULL);
    g_autoptr(GError) error = NULL;
    g_auto(GStrv) args = g_strdupv(argv);
    g_set_print_handler(wf_serve_print_utf8);
    g_set_prgname("watchfired serve");
    g_option_context_set_summary(
        parser, "Runs a server. In an empty directory, first creates or joins a cluster.");
    g_option_context_set_description(
        parser, "Each flag has an environment variable: --public-url is WATCHFIRED_PUBLIC_URL.");
    g_option_context_add_main_entries(parser, flags, NULL);
    if (!g_option_context_parse_strv(parser, &args, &error))
        return wf_fail(err, WF_INVALID_ARGUMENT, "%s", error->message);
    if (args[1])
        return wf_fail(err, WF_INVALID_ARGUMENT, "unexpected argument \"%.40s\"", args[1]);
    // `--join "$TOKEN"` with an unset variable must not create a second cluster.
    o->existing |= g_strcmp0(o->join ? o->join : getenv("WATCHFIRED_JOIN"), "") == 0;
    int rc = WF_OK;
    for (const GOptionEntry *flag = flags; rc == WF_OK && flag->long_name; flag++)
        rc = read_variable(flag, err);
    return rc;
}

// Completes ":7411" and "7411" with the default host, and checks the address.
static int read_address(const char *flag, char **address, const char *default_host,
                        struct wf_err *err)
{
    char host[WF_ADDRESS_MAX + 1];
    if (!*address)
        return WF_OK;
    const char *port = *address + (**address == ':');
    if (default_host && !port[strspn(port, "0123456789")]) {
        char *complete = g_strconcat(default_host, ":", port, NULL);
        g_free(*address);
        *address = complete;
    }
    g_autofree char *typed = *address;
    *address = g_strdup(WF_HOST_ASCII(typed));
    if (wf_cluster_host(*address, host, err) == WF_OK)
        return WF_OK;
    return wf_fail(err, WF_INVALID_ARGUMENT, "%s must be HOST:PORT, not \"%s\"", flag, *address);
}

static bool is_wildcard(const char *address)
{
    const char *start = address + (*address == '[');
    g_autofree char *host = g_strndup(start, strcspn(start, *address == '[' ? "]" : ":"));
    struct in_addr v4;
    struct in6_addr v6;
    return (inet_aton(host, &v4) && v4.s_addr == INADDR_ANY) ||
           (inet_pton(AF_INET6, host, &v6) == 1 && IN6_IS_ADDR_UNSPECIFIED(&v6));
}

static int check(struct wf_serve_options *o, struct wf_err *err)
{
    const char *const names[][2] = {
        {"node", o->name}, {"region", o->region}, {"cluster", o->cluster}, {"user", o->admin}};
    int rc = read_address("--listen", &o->listen, "[::]", err);
    if (rc == WF_OK)
        rc = read_address("--advertise", &o->advertise, NULL, err);
    if (rc == WF_OK && g_strcmp0(o->http_listen, "off") != 0)
        rc = read_address("--http-listen", &o->http_listen, o->behind_proxy ? "[::]" : "127.0.0.1",
                          err);
    if (rc == WF_OK && g_strcmp0(o->public_listen, "off") != 0)
        rc = read_address("--public-listen", &o->public_listen, "[::]", err);
    for (size_t i = 0; rc == WF_OK && i < G_N_ELEMENTS(names); i++)
        if (names[i][1])
            rc = wf_cluster_check_name(names[i][0], names[i][1], err);
    if (rc == WF_OK && o->ca_storage && strcmp(o->ca_storage, "cluster") != 0 &&
        strcmp(o->ca_storage, "server") != 0)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "--ca-storage must be cluster or server, not \"%.40s\"", o->ca_storage);
    if (rc == WF_OK && o->advertise && is_wildcard(o->advertise))
        return wf_fail(
            err, WF_INVALID_ARGUMENT,
            "other servers cannot connect to --advertise %s: give this machine's hostname "
            "or IP address",
            o->advertise);
    if (rc == WF_OK && o->listen && g_strcmp0(o->listen, o->http_listen) == 0)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "--listen and --http-listen are both %s: give them different ports",
                       o->listen);
    if (rc == WF_OK && o->behind_proxy && !o->public_url)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "--behind-proxy needs the proxy's address: add --public-url https://NAME");
    return rc;
}

static void add_override(GPtrArray *list, const char *key, const char *value)
{
    if (value)
        g_ptr_array_add(list, g_strconcat(key, "=", value, NULL));
}

static char **list_overrides(const struct wf_serve_options *o)
{
    GPtrArray *list = g_ptr_array_new();
    const char *variable = getenv("WATCHFIRED_SET");
    g_auto(GStrv) lines = g_strsplit(variable ? variable : "", "\n", 0);
    for (char **line = lines; *line; line++)
        if (*g_strstrip(*line))
            g_ptr_array_add(list, g_strdup(*line));
    for (char **setting = o->set; setting && *setting; setting++)
        g_ptr_array_add(list, g_strdup(*setting));
    add_override(list, "listen", o->listen);
    add_override(list, "advertise", o->advertise);
    g_autofree char *acme_ca = o->acme_ca ? g_canonicalize_filename(o->acme_ca, NULL) : NULL;
    add_override(list, "public.name", o->domain);
    add_override(list, "public.acme_directory", o->acme_directory);
    add_override(list, "?public.acme_directory", o->domain ? WF_LETS_ENCRYPT : NULL);
    add_override(list, "public.acme_email", o->acme_email);
    add_override(list, "public.acme_ca", acme_ca);
    add_override(list, "public.listen",
                 g_strcmp0(o->public_listen, "off") == 0 ? "" : o->public_listen);
    add_override(list, "pager.public_url", o->public_url);
    add_override(list, "http.listen", g_strcmp0(o->http_listen, "off") == 0 ? "" : o->http_listen);
    add_override(list, "http.proxy_url", o->behind_proxy ? o->public_url : NULL);
    g_ptr_array_add(list, NULL);
    return (char **)g_ptr_array_free(list, FALSE);
}

int wf_serve_options_parse(struct wf_serve_options *o, char **argv, struct wf_err *err)
{
    *o = (struct wf_serve_options){0};
    int rc = read_flags(o, argv, err);
    if (rc != WF_OK || (rc = check(o, err)) != WF_OK)
        return rc;
    g_autofree char *dir = o->dir ? o->dir : wf_client_server_dir(getenv);
    if (!dir)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    o->dir = g_canonicalize_filename(dir, NULL);
    if (o->public_url && g_str_has_suffix(o->public_url, "/"))
        o->public_url[strlen(o->public_url) - 1] = '\0';
    o->overrides = list_overrides(o);
    for (char **setting = o->overrides; *setting; setting++)
        if (g_str_has_prefix(*setting, "data_dir="))
            return wf_fail(err, WF_INVALID_ARGUMENT, "--set cannot change data_dir: use --dir");
    return WF_OK;
}

void wf_serve_options_free(struct wf_serve_options *o)
{
    char *texts[] = {o->dir,           o->listen,         o->advertise,  o->name,
                     o->region,        o->cluster,        o->admin,      o->join,
                     o->peers,         o->domain,         o->public_url, o->http_listen,
                     o->public_listen, o->acme_directory, o->acme_email, o->acme_ca};
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++)
        g_free(texts[i]);
    g_free(o->ca_storage);
    g_free(o->prefer_config);
    g_free(o->revision);
    g_strfreev(o->set);
    g_strfreev(o->overrides);
}
