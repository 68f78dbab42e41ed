// SPDX-License-Identifier: Apache-2.0
#include "daemon/runtime/config_report.h"

#include <glib.h>

#include "base/text/words.h"
#include "cluster/port/settings.h"

static const char HARMLESS[] =
    "listen advertise user refuse_nodes cluster.name cluster.id node.name node.region "
    "join.endpoints front.proxies backup.compression backup.s3_region pager.public_url "
    "pager.public_addresses public.name public.listen public.console http.listen http.proxy_url "
    "probes.allow probes.deny log.level log.format";

// A setting that can change while the node runs replaces the value that the node started with.
static const char *current_text(const char *name, const char *at_start)
{
    const struct wf_settings *now = wf_settings_now();
#define CURRENT(member, key)                                                                       \
    if (strcmp(name, key) == 0)                                                                    \
        return now->member;
    WF_SETTINGS_TEXTS(CURRENT)
#undef CURRENT
    return at_start;
}

// Returns NULL if the key has no value. The caller frees the result.
static char *text_at_start(const struct wf_config *c, const struct wf_config_key *key)
{
    const char *section = (const char *)c + key->section_at;
    if (key->apart)
        section = *(const char *const *)section;
    if (!section)
        return NULL;
    const void *value = section + key->at;
    if (key->type == WF_CONFIG_NUMBER)
        return g_strdup_printf("%u", *(const unsigned *)value);
    if (key->type == WF_CONFIG_TEXT)
        return g_strdup(*(const char *const *)value);
    if (value == &c->log.format)
        return g_strdup(c->log.format == WF_LOG_JSON ? "json" : "logfmt");
    if (key->type != WF_CONFIG_TEXTS)
        return NULL;
    const struct wf_config_join *list = value; // any list: the texts, then their number
    GString *out = g_string_new(NULL);
    for (unsigned i = 0; i < list->endpoints_count; i++)
        g_string_append_printf(out, "%s%s", i > 0 ? ", " : "", list->endpoints[i]);
    return g_string_free(out, out->len == 0);
}

void wf_config_report(const struct wf_config *config, struct wf_buf *out)
{
    for (const struct wf_config_key *key = wf_config_keys; key->key; key++) {
        g_autofree char *name = strcmp(key->section, "top") == 0
                                    ? g_strdup(key->key)
                                    : g_strconcat(key->section, ".", key->key, NULL);
        g_autofree char *at_start = text_at_start(config, key);
        const char *text = current_text(name, at_start);
        if (!text)
            continue;
        bool shown = key->path || key->type == WF_CONFIG_NUMBER ||
                     (wf_word_among(name, HARMLESS) && !strchr(text, '@')); // a URL's password
        g_autofree char *valid = g_utf8_make_valid(shown ? text : "(omitted)", -1);
        wf_buf_printf(out, "%s: %s\n", name, valid);
    }
}
