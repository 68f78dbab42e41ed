// SPDX-License-Identifier: Apache-2.0
#include "daemon/runtime/settings.h"

#include <glib.h>
#include <openssl/crypto.h>

#include "api/services/settings.h"
#include "base/file.h"
#include "base/file_write.h"
#include "base/recovery_key.h"
#include "base/work/set_aside.h"
#include "daemon/runtime/overlay.h"
#include "domain/pager/cluster_settings.h"
#include "proto/arena.h"
#include "proto/command.h"
#include "proto/fields.h"
#include "state/members/settings.h"

enum { TRIAL_S = WF_HANG_THREAD + 10 }; // other threads may still crash or hang on new settings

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

static bool read_stored(struct wf_settings_keeper *k, struct wf_arena *a, struct wf_buf *out)
{
    struct wf_bytes sealed;
    struct wf_err err; // a damaged state stops the node elsewhere
    struct wf_backup_key_state backup;
    const Wf__ClusterSettings *cluster = wf_state_backup_key(k->reader, a, &backup, &err) == WF_OK
                                             ? wf_state_settings(k->reader, &sealed, &err)
                                             : NULL;
    if (!cluster)
        return false;
    const struct wf_bytes parts[] = {wf_arena_pack(a, &cluster->base), sealed, backup.sealed};
    wf_buf_reset(out);
    for (size_t i = 0; i < G_N_ELEMENTS(parts); i++) {
        wf_buf_put_u32(out, (uint32_t)parts[i].len);
        wf_buf_append(out, parts[i].data, parts[i].len);
    }
    wf_buf_put_u8(out, backup.suspended && backup.bucket_suspended);
    return !out->failed;
}

static struct wf_bytes next_part(struct wf_reader *r)
{
    size_t len = wf_get_u32(r);
    return (struct wf_bytes){wf_get_bytes(r, len), len};
}

// Publishes what read_stored() has written. False if that must be repeated with a newer encryption key.
static bool apply(struct wf_settings_keeper *k, struct wf_arena *a, const struct wf_buf *packed,
                  bool revoked)
{
    struct wf_reader r = wf_reader_of(packed->data, packed->len);
    struct wf_bytes doc = next_part(&r), sealed = next_part(&r);
    struct wf_backup_key_state backup = {.sealed = next_part(&r)};
    backup.suspended = backup.bucket_suspended = wf_get_u8(&r) || revoked;
    const Wf__ClusterSettings *cluster =
        r.failed ? NULL : wf_arena_unpack(a, &wf__cluster_settings__descriptor, doc.len, doc.data);
    if (!cluster)
        return false;
    publish(k, cluster, sealed, &backup);
    return !k->key ||
           (wf_pager_key_opens(k->key, sealed) && wf_pager_key_opens(k->key, backup.sealed));
}

static void save_current(struct wf_settings_keeper *k)
{
    const struct wf_buf *c = &k->current;
    struct wf_err err;
    if (c->len == 0 || (c->len == k->saved.len && memcmp(c->data, k->saved.data, c->len) == 0))
        return;
    wf_buf_reset(&k->saved);
    wf_buf_append(&k->saved, c->data, c->len);
    if (wf_file_write(k->path, c->data, c->len, 0600, true, &err) != WF_OK)
        wf_log(WF_LOG_WARN, "cannot save the settings that work", "file", k->path, "why", err.msg,
               NULL);
}

static void refresh(struct wf_settings_keeper *k)
{
    static const struct wf_work watch = {.kind = WF_WORK_JOB, .name = "settings-watch"};
    WF_WORKING_WITHIN(&watch, WF_HANG_THREAD);
    uint64_t version = wf_is_set_aside(&watch) ? 0 : wf_state_settings_version(k->reader);
    const struct wf_work current = wf_work_of(WF_WORK_SETTINGS, "cluster", "current", version),
                         previous = wf_work_of(WF_WORK_SETTINGS, "cluster", "previous", version);
    struct wf_arena a;
    if (version != k->version) {
        save_current(k);
        k->version = version;
        k->proven_at = wf_clock_mono_ns() + TRIAL_S * UINT64_C(1000000000);
    }
    wf_arena_init_sure(&a);
    k->stale = true;
    bool has_fallback = !wf_is_set_aside(&previous); // a new version also ends its alert
    if (version != 0 && !wf_is_set_aside(&current)) {
        WF_WORKING_ON(&current);
        k->stale = !read_stored(k, &a, &k->current) || !apply(k, &a, &k->current, false);
    } else {
        struct wf_backup_key_state live = {0}; // a revocation must still stop uploads
        if (version != 0)
            (void)wf_state_backup_key(k->reader, &a, &live, &(struct wf_err){0});
        WF_WORKING_ON(&previous);
        k->version = 0; // a retry begins a new trial
        if (has_fallback && k->saved.len > 0)
            apply(k, &a, &k->saved, live.suspended && live.bucket_suspended);
    }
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
    wf_buf_init(&k->saved, WF_COMMAND_MAX);
    wf_buf_init(&k->current, WF_COMMAND_MAX);
    publish(k, &none, (struct wf_bytes){NULL, 0}, &(struct wf_backup_key_state){0});
}

int wf_settings_keeper_open(struct wf_settings_keeper *k, const struct wf_state *state,
                            const struct wf_pager_key *key, struct wf_err *err)
{
    bool founds = k->config->origins.serve && k->config->bootstrap && wf_state_last_seq(state) == 0;
    k->key = key;
    k->path = g_build_filename(k->config->data_dir, "last-settings", NULL);
    (void)wf_file_load(k->path, &k->saved, &(struct wf_err){0}); // a new node has none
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
    if (wf_clock_mono_ns() > k->proven_at)
        save_current(k);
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
    wf_buf_free(&k->saved);
    wf_buf_free(&k->current);
    g_free(k->path);
    g_free(k->complaint);
}
