// SPDX-License-Identifier: Apache-2.0
#include "daemon/admin/enrollment.h"

#include <glib.h>
#include <signal.h>
#include <string.h>
#include <unistd.h>

#include "api/services/settings.h"
#include "cluster/pki/renewal.h"

static void reload(void)
{
    kill(getpid(), SIGHUP);
}

static void share_text(GPtrArray *settings, const char *key, const char *value)
{
    if (value)
        g_ptr_array_add(settings, g_strconcat(key, "=", value, NULL));
}

static void share_number(GPtrArray *settings, const char *key, unsigned value)
{
    g_ptr_array_add(settings, g_strdup_printf("%s=%u", key, value));
}

static void share_backups(GPtrArray *settings, const struct wf_config_backup *b)
{
    share_text(settings, "backup.recovery_key", b->recovery_key);
    share_text(settings, "backup.s3_url", b->s3_url);
    share_text(settings, "backup.s3_endpoint", b->s3_endpoint);
    share_text(settings, "backup.s3_region", b->s3_region);
    share_text(settings, "backup.s3_access_key_id", b->s3_access_key_id);
    share_text(settings, "backup.s3_secret_access_key", b->s3_secret_access_key);
}

void wf_enrollment_open(struct wf_enrollment *e, const struct wf_config *c,
                        struct wf_revoked *revoked)
{
    GPtrArray *settings = g_ptr_array_new();
    share_number(settings, "raft.election_timeout_ms", c->raft.election_timeout_ms);
    share_number(settings, "raft.heartbeat_ms", c->raft.heartbeat_ms);
    if (wf_config_sets_last_gasp(c))
        share_number(settings, "pager.last_gasp_seconds", c->pager.last_gasp_seconds);
    share_number(settings, "pager.heartbeat_seconds", c->pager.heartbeat_seconds);
    share_text(settings, "pager.heartbeat_url", c->pager.heartbeat_url);
    // A node that inherits the ACME keys derives the same default.
    bool acme = c->public && c->public->name && c->public->acme_directory;
    const char *url = acme ? c->pager.public_url : wf_settings_now()->public_url;
    if (!wf_is_url_of(url, c->http.listen) && !wf_is_url_of(url, c->advertise))
        share_text(settings, "pager.public_url", url);
    if (acme) {
        share_text(settings, "public.name", c->public->name);
        share_text(settings, "public.console", c->public->console);
        share_text(settings, "public.acme_directory", c->public->acme_directory);
        share_text(settings, "public.acme_email", c->public->acme_email);
    }
    if (c->backup)
        share_backups(settings, c->backup);
    *e = (struct wf_enrollment){
        .files = {c->tls.ca, c->tls.cert, c->tls.key, c->cluster.name, revoked},
        .ca_dir = c->tls.ca_dir,
        .backup_key = c->backup ? c->backup->key : "",
        .n_settings = settings->len,
        .reload = reload};
    g_ptr_array_add(settings, NULL);
    e->settings = (const char **)g_ptr_array_free(settings, false);
    wf_renewal_recover(&e->files);
}

void wf_enrollment_close(struct wf_enrollment *e)
{
    g_strfreev((char **)e->settings);
}
