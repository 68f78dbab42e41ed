// SPDX-License-Identifier: Apache-2.0
#include "daemon/runtime/settings.h"

#include <glib.h>
#include <openssl/crypto.h>

#include "api/services/settings.h"
#include "base/recovery_key.h"
#include "daemon/runtime/overlay.h"
#include "domain/pager/cluster_settings.h"
#include "proto/command.h"
#include "proto/fields.h"
#include "state/members/settings.h"

static void log_changes(const struct wf_settings *before, const struct wf_settings *after)
{
    g_autoptr(GString) keys = g_string_new("");
#define NOTE(member, key)                                                                          \
    g_string_append(keys, g_strcmp0(before->member, after->member) != 0 ? " " key : "");
    WF_SETTINGS_TEXTS(NOTE)
    if (keys->len > 0)
        wf_log(WF_LOG_INFO, "settings changed", "keys", keys->str + 1, NULL);
}

// Every node's file has a backup key, so here the cluster's value wins.
static void choose_backup_key(const struct wf_settings_keeper *k, struct wf_arena *a,
                              const char *cluster_key, const struct wf_backup_key_state *stored,
                              struct wf_settings *s)
{
    char secret[WF_SECRET_MAX + 1];
    struct wf_err err; // doctor reports that the node stores no bundle
    if (!*cluster_key) {
        s->recovery_key = k->config->backup ? k->config->backup->recovery_key : NULL;
        return;
    }
    s->backup_key = cluster_key;
    s->source.backup_key = WF_SETTING_CLUSTER;
    s->uploads_suspended = stored->suspended && stored->bucket_suspended;
    if (wf_pager_key_unseal(k->key, WF_RECOVERY_KEY_SEAL, stored->sealed, secret, &err) == WF_OK &&
        wf_recovery_key_matches(secret, cluster_key))
        s->recovery_key = wf_arena_text(a, secret);
    OPENSSL_cleanse(secret, sizeof secret);
}

static void publish(struct wf_settings_keeper *k, const Wf__ClusterSettings *cluster,
                    struct wf_bytes sealed, const struct wf_backup_key_state *backup)
{
    const struct wf_settings *before = wf_settings_now();
    char secret[WF_SECRET_MAX + 1];
    struct wf_arena a;
    struct wf_err err;
    wf_arena_init_sure(&a);
    bool opened = wf_pager_key_unseal(k->key, WF_S3_SECRET_SEAL, sealed, secret, &err) == WF_OK;
    struct wf_overlay o = wf_overlay(&a, k->config, cluster, opened ? secret : "");
    choose_backup_key(k, &a, cluster->backup_key, backup, &o.settings);
    if (!opened && o.settings.source.s3_secret_access_key != WF_SETTING_LOCAL)
        o.unusable = wf_arena_printf(&a, "%s%sbackup.s3_secret_access_key (%s)",
                                     o.unusable ? o.unusable : "", o.unusable ? ", " : "", err.msg);
    for (enum wf_log_level level = WF_LOG_DEBUG; level < WF_LOG_NOTHING; level++)
        if (strcmp(o.settings.log_level, wf_log_level_name(level)) == 0)
            wf_log_set_level(level);
    if (wf_settings_publish(&o.settings) && before->log_level)
        log_changes(before, &o.settings);
    if (o.unusable && g_strcmp0(o.unusable, k->complaint) != 0)
        wf_log(WF_LOG_ERROR, "this node cannot use some cluster settings, and runs without them",
               "keys", o.unusable, "to_do", "correct them with `watchfire settings set`", NULL);
    g_free(k->complaint);
    k->complaint = g_strdup(o.unusable);
    OPENSSL_cleanse(secret, sizeof secret);
    wf_arena_free(&a);
}

static void refresh(struct wf_settings_keeper *k)
{
    struct wf_bytes sealed;
    struct wf_err err; // a damaged state stops the node elsewhere
    struct wf_backup_key_state backup;
    struct wf_arena a;
    wf_arena_init_sure(&a);
    const Wf__ClusterSettings *cluster = wf_state_backup_key(k->reader, &a, &backup, &err) == WF_OK
                                             ? wf_state_settings(k->reader, &sealed, &err)
                                             : NULL;
    k->stale = !cluster || (k->key && !(wf_pager_key_opens(k->key, sealed) &&
                                        wf_pager_key_opens(k->key, backup.sealed)));
    if (cluster)
        publish(k, cluster, sealed, &backup);
    wf_arena_free(&a);
}

// The configuration accepts a few values that the cluster does not. They must not cost the others.
static void drop_invalid(Wf__ClusterSettings *s)
{
    for (struct wf_field_iter it = wf_fields_of(&s->base); wf_field_next(&it);) {
        const char *expected = it.text ? wf_setting_problem(it.field->name, *it.text) : NULL;
        if (!expected)
            continue;
        wf_log(WF_LOG_WARN, "a setting applies only to this node", "setting", it.field->name,
               "the_cluster_needs", expected, NULL);
        *it.text = "";
    }
    s->behind_proxy = s->behind_proxy && wf_is_https_origin(s->public_url);
}

static int prepare_seed(struct wf_settings_keeper *k, struct wf_err *err)
{
    struct wf_command command;
    struct wf_arena a;
    wf_arena_init_sure(&a);
    Wf__ImportSettingsCommand *c = wf_settings_to_import(&a, k->config->advertise, k->key);
    drop_invalid(c->settings);
    c->settings->public_console |= !c->sets_console;
    wf_command_by_node(&command, k->config->node.name, "settings",
                       WF__COMMAND__REQUEST_SEED_SETTINGS, c);
    int rc = wf_command_append(&command, &k->seed);
    wf_arena_free(&a);
    return rc == WF_OK ? rc : wf_fail(err, rc, "out of memory");
}

void wf_settings_keeper_init(struct wf_settings_keeper *k, const struct wf_config *config)
{
    static const Wf__ClusterSettings none = WF__CLUSTER_SETTINGS__INIT;
    k->config = config;
    wf_buf_init(&k->seed, WF_COMMAND_MAX);
    publish(k, &none, (struct wf_bytes){NULL, 0}, &(struct wf_backup_key_state){0});
}

int wf_settings_keeper_open(struct wf_settings_keeper *k, const struct wf_state *state,
                            const struct wf_pager_key *key, struct wf_err *err)
{
    bool founds = k->config->origins.serve && k->config->bootstrap && wf_state_last_seq(state) == 0;
    k->key = key;
    wf_settings_set_index(wf_state_applied(state));
    int rc = founds ? prepare_seed(k, err) : WF_OK;
    if (rc == WF_OK)
        rc = wf_state_reader_open(&k->reader, state, err);
    if (rc == WF_OK)
        refresh(k);
    return rc;
}

void wf_settings_keeper_look(struct wf_settings_keeper *k, uint64_t applied)
{
    if (applied != k->applied || k->stale)
        refresh(k);
    k->applied = applied;
    wf_settings_set_index(applied);
}

void wf_settings_keeper_reload(struct wf_settings_keeper *k, struct wf_config *config)
{
    wf_config_free(k->reloaded);
    k->config = k->reloaded = config;
    refresh(k);
}

void wf_settings_keeper_close(struct wf_settings_keeper *k)
{
    wf_state_reader_close(k->reader);
    wf_config_free(k->reloaded);
    wf_buf_free(&k->seed);
    g_free(k->complaint);
}
