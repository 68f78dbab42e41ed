// SPDX-License-Identifier: Apache-2.0
#include "daemon/runtime/settings.h"

#include "port/settings.h"

void wf_settings_from_config(const struct wf_config *config)
{
    static const char *const levels[] = {"debug", "info", "warn", "error"};
    struct wf_settings s = {.public_url = config->pager.public_url,
                            .http_listen = config->http.listen,
                            .proxy_url = config->http.proxy_url,
                            .heartbeat_url = config->pager.heartbeat_url,
                            .log_level = levels[config->log.level - WF_LOG_DEBUG]};
    if (config->public) {
        s.public_name = config->public->name;
        s.public_listen = config->public->listen;
        s.acme_directory = config->public->acme_directory;
        s.acme_email = config->public->acme_email;
    }
    if (config->backup) {
        s.s3_url = config->backup->s3_url;
        s.s3_endpoint = config->backup->s3_endpoint;
        s.s3_region = config->backup->s3_region;
        s.s3_access_key_id = config->backup->s3_access_key_id;
        s.s3_secret_access_key = config->backup->s3_secret_access_key;
    }
    wf_settings_publish(&s);
}
