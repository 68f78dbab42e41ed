// SPDX-License-Identifier: Apache-2.0
#include "daemon/consensus/disk_space_watch.h"

#include <glib.h>

#include "api/doctor/local_faults.h"
#include "base/assert.h"
#include "base/disk.h"
#include "base/limits.h"
#include "base/telemetry/log.h"
#include "base/text/date.h"
#include "daemon/runtime/disk_space.h"

#define HISTORY_FILE "disk-history"

void wf_disk_space_watch_init(struct wf_disk_space_watch *w, uv_loop_t *loop, const char *dir,
                              struct wf_metrics *metrics)
{
    *w = (struct wf_disk_space_watch){.loop = loop, .dir = dir};
    wf_disk_metrics_init(&w->metric, metrics, NULL);
}

// Log a failure once, and again only after a success.
static void note_failure(struct wf_disk_space_watch *w, const struct wf_err *err)
{
    if (!w->failed)
        wf_log(WF_LOG_WARN, "cannot determine free disk space", "why", err->msg, NULL);
    w->failed = true;
}

void wf_disk_space_watch_seen(struct wf_disk_space_watch *w, int rc, uint64_t bytes,
                              const struct wf_err *err)
{
    if (rc != WF_OK) {
        note_failure(w, err);
        return;
    }
    bool low = wf_disk_space_is_low(w->low, bytes);
    if (low && !w->low)
        wf_log(WF_LOG_WARN,
               "low on disk space: free up space; a leader steps down, and writes are refused if "
               "too few voters have space",
               "data_dir", w->dir, "free_bytes", wf_log_u(bytes), "low_bytes",
               wf_log_u(WF_DISK_LOW), NULL);
    else if (!low && w->low)
        wf_log(WF_LOG_INFO, "no longer low on disk space", "data_dir", w->dir, "free_bytes",
               wf_log_u(bytes), NULL);
    w->failed = false;
    w->low = low;
    wf_metric_set(w->metric.free_bytes, (double)bytes);
    wf_metric_set(w->metric.is_low, low);
}

void wf_disk_space_watch_forecast(struct wf_disk_space_watch *w,
                                  const _Atomic uint64_t *backups_need)
{
    g_autofree char *path = g_build_filename(w->dir, HISTORY_FILE, NULL);
    wf_disk_forecast_load(&w->forecast, path);
    w->forecasts = true;
    w->backups_need = backups_need;
}

// Returns the rest of a sentence that begins with the server.
static char *describe_filling(uint64_t bytes, uint64_t needed, wf_unix_ms full_at)
{
    g_autofree char *has = g_format_size_full(bytes, G_FORMAT_SIZE_IEC_UNITS);
    g_autofree char *needs = g_format_size_full(needed, G_FORMAT_SIZE_IEC_UNITS);
    const char *what = needed > WF_DISK_LOW ? "backups" : "writes";
    if (full_at != 0)
        return g_strdup_printf(
            "has %s of free disk space, and at its present growth %s will stop around %s", has,
            what, WF_UTC_TEXT(full_at, "%Y-%m-%d"));
    return g_strdup_printf("has only %s of free disk space, and %s need %s", has, what, needs);
}

static void forecast(struct wf_disk_space_watch *w)
{
    uint64_t for_backups = w->backups_need ? *w->backups_need : 0;
    uint64_t needed = MAX(for_backups, WF_DISK_LOW);
    int64_t headroom = (int64_t)MIN(w->bytes, INT64_MAX) - (int64_t)needed;
    wf_unix_ms now = wf_clock_unix_ms();
    if ((for_backups != 0 || !w->backups_need) &&
        wf_disk_forecast_add(&w->forecast, now, headroom)) {
        g_autofree char *path = g_build_filename(w->dir, HISTORY_FILE, NULL);
        (void)wf_disk_forecast_save(&w->forecast, path,
                                    &(struct wf_err){0}); // the disk may be full
    }
    wf_unix_ms full_at = wf_disk_forecast_judge(&w->forecast, now, headroom);
    g_autofree char *text =
        w->forecast.warning ? describe_filling(w->bytes, needed, full_at) : NULL;
    wf_local_fault_set(WF_FAULT_DISK_FILLING, text);
}

static void run(uv_work_t *work)
{
    struct wf_disk_space_watch *w = work->data;
    w->rc = wf_disk_free(w->dir, &w->bytes, &w->err);
    if (w->rc == WF_OK && w->forecasts)
        forecast(w);
}

static void done(uv_work_t *work, int status)
{
    struct wf_disk_space_watch *w = work->data;
    (void)status; // never cancelled
    w->running = false;
    wf_disk_space_watch_seen(w, w->rc, w->bytes, &w->err);
}

bool wf_disk_space_watch_look(struct wf_disk_space_watch *w)
{
    uint64_t now = uv_now(w->loop);
    if (w->running || (w->looked && now - w->looked_ms < WF_DISK_LOOK_MS))
        return w->low;
    w->running = w->looked = true;
    w->looked_ms = now;
    w->work.data = w;
    int rc = uv_queue_work(w->loop, &w->work, run, done);
    WF_ASSERT(rc == 0);
    return w->low;
}
