// SPDX-License-Identifier: Apache-2.0
// Predicts when a node's disk will be too full, from the headroom that it had in the last hours and days. Headroom is
// the free space minus what the node needs, and may be negative. One thread at a time.
#ifndef WF_DAEMON_DISK_FORECAST_H
#define WF_DAEMON_DISK_FORECAST_H

#include <stddef.h>
#include <stdint.h>

#include "base/clock.h"
#include "base/result.h"

enum { WF_DISK_SAMPLES_MAX = 15, WF_DISK_SCALES = 2 };

// Each period keeps its highest headroom, so that temporary files do not count.
struct wf_disk_series {
    struct {
        int64_t period, headroom;
    } samples[WF_DISK_SAMPLES_MAX];
    size_t n;
};

// Zeroed, it is an empty history.
struct wf_disk_forecast {
    struct wf_disk_series series[WF_DISK_SCALES]; // by hour, and by day
    bool warning;
};

// Adds a measurement. Returns true if a new hour has begun, so that the history is worth saving.
bool wf_disk_forecast_add(struct wf_disk_forecast *f, wf_unix_ms now, int64_t headroom);

// Updates f->warning, which is set if the headroom is small, or will be used up within four weeks at the rate of the
// last days, or within two days at the rate of the last hours. Returns when it will be used up, or 0 if not that soon.
wf_unix_ms wf_disk_forecast_judge(struct wf_disk_forecast *f, wf_unix_ms now, int64_t headroom);

// These block. A missing or damaged file is an empty history.
void wf_disk_forecast_load(struct wf_disk_forecast *f, const char *path);
int wf_disk_forecast_save(const struct wf_disk_forecast *f, const char *path, struct wf_err *err);

#endif
