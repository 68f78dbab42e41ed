// SPDX-License-Identifier: Apache-2.0
#include "base/telemetry/recent_log.h"

#include <pthread.h>
#include <string.h>

#include "base/limits.h"
#include "base/text/words.h"

// Fields whose values come from the node, its configuration or its peers.
static const char SAFE[] =
    "after_ms ahead_by_ms alert alerts applied attempt bytes code data_dir expires file folder "
    "for_ms "
    "free_bytes has hint index is items leader limit lines loop low_bytes member method missing "
    "needed_bytes node outcome page path peer provider reason resident_mib retry_at setting signal "
    "stagger_ms state status term times_not_logged to_do";
// Elsewhere these can quote a provider's reply or a request, such as a phone number or a URL's token.
static const char SAFE_ABOUT_MACHINES[] = "why address";
static const char MACHINES[] = "peer member data_dir file path";

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct {
    size_t len;
    char text[WF_RECENT_LOG_BYTES];
} recent;

// Drops the older half of the lines when the buffer is full.
static void append(const char *line, size_t len)
{
    pthread_mutex_lock(&lock);
    if (recent.len + len > sizeof recent.text) {
        const char *last = memchr(recent.text + recent.len / 2, '\n', recent.len - recent.len / 2);
        recent.len -= (size_t)(last + 1 - recent.text);
        memmove(recent.text, last + 1, recent.len);
    }
    memcpy(recent.text + recent.len, line, len);
    recent.len += len;
    pthread_mutex_unlock(&lock);
}

void wf_recent_log_add(enum wf_log_level level, const char *time, const char *msg,
                       const char *const fields[])
{
    const char *kept[2 * WF_LOG_FIELDS_MAX + 1] = {0};
    char line[WF_LOG_LINE_MAX];
    bool about_machine = false;
    if (level < WF_LOG_INFO)
        return;
    for (int i = 0; fields[i]; i += 2)
        about_machine |= wf_word_among(fields[i], MACHINES) != 0;
    for (int i = 0; i < 2 * WF_LOG_FIELDS_MAX && fields[i]; i += 2) {
        bool safe = wf_word_among(fields[i], SAFE) ||
                    (about_machine && wf_word_among(fields[i], SAFE_ABOUT_MACHINES));
        kept[i] = fields[i];
        kept[i + 1] = safe ? fields[i + 1] : "(omitted)";
    }
    int len = wf_log_line(line, sizeof line - 1, WF_LOG_LOGFMT, level, time, "", msg, kept);
    line[len++] = '\n';
    append(line, (size_t)len);
}

void wf_recent_log_read(struct wf_buf *out)
{
    pthread_mutex_lock(&lock);
    wf_buf_append(out, recent.text, recent.len);
    pthread_mutex_unlock(&lock);
}
