// SPDX-License-Identifier: Apache-2.0
// The settings of this process that can change while it runs. Any thread, but never the state machine.
//
// A snapshot is immutable and stays valid until the process exits, so a reader needs no lock and may
// keep its strings. A thread notices a change by comparing the snapshot's address with the last one.
#ifndef WF_PORT_SETTINGS_H
#define WF_PORT_SETTINGS_H

#include <stdbool.h>
#include <stdint.h>

#include "base/work/work.h"

// Each text is NULL if it is not set. X(member, configuration key)
#define WF_SETTINGS_TEXTS(X)                                                                       \
    X(public_url, "pager.public_url")                                                              \
    X(public_name, "public.name")                                                                  \
    X(public_listen, "public.listen")                                                              \
    X(public_console, "public.console")                                                            \
    X(acme_directory, "public.acme_directory")                                                     \
    X(acme_email, "public.acme_email")                                                             \
    X(http_listen, "http.listen")                                                                  \
    X(proxy_url, "http.proxy_url")                                                                 \
    X(heartbeat_url, "pager.heartbeat_url")                                                        \
    X(log_level, "log.level")                                                                      \
    X(backup_key, "backup.key")                                                                    \
    X(s3_url, "backup.s3_url")                                                                     \
    X(s3_endpoint, "backup.s3_endpoint")                                                           \
    X(s3_region, "backup.s3_region")                                                               \
    X(s3_access_key_id, "backup.s3_access_key_id")                                                 \
    X(s3_secret_access_key, "backup.s3_secret_access_key")

// The values of SettingSource in settings.proto.
enum wf_setting_source {
    WF_SETTING_UNSET,
    WF_SETTING_LOCAL,
    WF_SETTING_CLUSTER,
    WF_SETTING_DEFAULT
};

struct wf_settings {
#define WF_SETTINGS_MEMBER_(member, key) const char *member;
    WF_SETTINGS_TEXTS(WF_SETTINGS_MEMBER_)
#undef WF_SETTINGS_MEMBER_
    const char *console_url;  // base of links to the console in notifications
    const char *recovery_key; // belongs to backup_key
    bool uploads_suspended;   // revoked credentials have set both the backup key and the bucket
    struct wf_work work;      // for a thread that puts these settings into effect
    // Where each text comes from. A listener that a flag switches off is NULL and WF_SETTING_LOCAL.
    struct {
#define WF_SETTINGS_SOURCE_(member, key) enum wf_setting_source member;
        WF_SETTINGS_TEXTS(WF_SETTINGS_SOURCE_)
#undef WF_SETTINGS_SOURCE_
    } source;
};

// Returns the current snapshot, which is empty before the first wf_settings_publish().
const struct wf_settings *wf_settings_now(void);

// Makes a copy of settings the current snapshot. Returns false, and keeps the current snapshot, if
// nothing differs. One thread at a time.
bool wf_settings_publish(const struct wf_settings *settings);

// The log index up to which the current snapshot includes the cluster's changes. UINT64_MAX until it is first set.
uint64_t wf_settings_index(void);
void wf_settings_set_index(uint64_t index);

#endif
