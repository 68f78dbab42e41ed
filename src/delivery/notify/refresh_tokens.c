// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/refresh_tokens.h"

#include <glib.h>
#include <inttypes.h>
#include <openssl/crypto.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>

#include "base/hash.h"
#include "base/telemetry/log.h"
#include "delivery/notify/provider_internal.h"

#define ROTATION_LINE "\n#rotated "

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static GSList *unstored; // of struct wf_oauth_secret

void wf_oauth_secret_parse(bool of_mailbox, const char *name, const char *stored,
                           struct wf_oauth_secret *out)
{
    uint8_t hash[WF_HASH_SIZE];

    *out = (struct wf_oauth_secret){.of_mailbox = of_mailbox};
    g_strlcpy(out->name, name, sizeof out->name);
    g_strlcpy(out->text, stored, sizeof out->text);
    char *line = strstr(out->text, ROTATION_LINE);
    if (line) {
        *line = '\0';
        out->origin = g_ascii_strtoull(line + strlen(ROTATION_LINE), &line, 16);
        out->rotations = g_ascii_strtoull(line, NULL, 10);
        return;
    }
    wf_hash_pair(stored, strlen(stored), "", 0, hash);
    struct wf_reader reader = wf_reader_of(hash, sizeof hash);
    out->origin = wf_get_u64(&reader);
}

bool wf_oauth_secret_format(const struct wf_oauth_secret *s, char out[WF_SECRET_MAX + 1])
{
    return snprintf(out, WF_SECRET_MAX + 1, "%s" ROTATION_LINE "%" PRIx64 " %" PRIu64, s->text,
                    s->origin, s->rotations) <= WF_SECRET_MAX;
}

// Requires the lock.
static struct wf_oauth_secret *find(const struct wf_oauth_secret *s)
{
    for (GSList *item = unstored; item; item = item->next) {
        struct wf_oauth_secret *kept = item->data;
        if (kept->of_mailbox == s->of_mailbox && kept->origin == s->origin &&
            strcmp(kept->name, s->name) == 0)
            return kept;
    }
    return NULL;
}

void wf_refresh_tokens_update(struct wf_oauth_secret *s)
{
    pthread_mutex_lock(&lock);
    const struct wf_oauth_secret *kept = find(s);
    if (kept && kept->rotations > s->rotations)
        *s = *kept;
    pthread_mutex_unlock(&lock);
}

static void keep(const struct wf_oauth_secret *s)
{
    pthread_mutex_lock(&lock);
    struct wf_oauth_secret *kept = find(s);
    if (!kept)
        unstored = g_slist_append(unstored, g_memdup2(s, sizeof *s));
    else if (kept->rotations < s->rotations)
        *kept = *s;
    pthread_mutex_unlock(&lock);
}

void wf_refresh_tokens_add(const struct wf_oauth_secret *used, const char *token)
{
    const char *old = wf_secret_second(used->text);
    size_t at = (size_t)(old - used->text);
    char stored[WF_SECRET_MAX + 1];

    if (!*old || strcmp(old, token) == 0)
        return;
    struct wf_oauth_secret next = *used;
    next.rotations++;
    g_strlcpy(next.text + at, token, sizeof next.text - at);
    if (wf_oauth_secret_format(&next, stored))
        keep(&next);
    else
        wf_log(WF_LOG_WARN,
               "a new OAuth2 refresh token is too long to store, so the old token stays in use",
               used->of_mailbox ? "mailbox" : "provider", used->name, NULL);
    OPENSSL_cleanse(&next, sizeof next);
    OPENSSL_cleanse(stored, sizeof stored);
}

bool wf_refresh_tokens_get(size_t position, struct wf_oauth_secret *out)
{
    pthread_mutex_lock(&lock);
    const struct wf_oauth_secret *kept = g_slist_nth_data(unstored, (guint)position);
    if (kept)
        *out = *kept;
    pthread_mutex_unlock(&lock);
    return kept != NULL;
}

void wf_refresh_tokens_remove(const struct wf_oauth_secret *s)
{
    pthread_mutex_lock(&lock);
    struct wf_oauth_secret *kept = find(s);
    if (kept && kept->rotations == s->rotations) {
        unstored = g_slist_remove(unstored, kept);
        OPENSSL_cleanse(kept, sizeof *kept);
        g_free(kept);
    }
    pthread_mutex_unlock(&lock);
}
