// SPDX-License-Identifier: Apache-2.0
#include "daemon/runtime/disk_forecast.h"

#include <glib.h>
#include <inttypes.h>
#include <string.h>

#include "base/file_write.h"

enum {
    HOUR_MS = 3600 * 1000,
    DAY_MS = 24 * HOUR_MS,
    SAMPLES_MIN = 4,
    SMALL_HEADROOM = 256 * 1024 * 1024,
};

// A warning lasts until the outlook is this much better, so that its alert does not flap.
static const double RELIEF = 1.5;

static const struct scale {
    const char *name; // in the file
    int64_t period_ms;
    size_t samples;
    double horizon; // in periods
} scales[WF_DISK_SCALES] = {{"hour", HOUR_MS, 7, 48}, {"day", DAY_MS, WF_DISK_SAMPLES_MAX, 28}};

static bool add(struct wf_disk_series *s, const struct scale *scale, int64_t period,
                int64_t headroom)
{
    while (s->n > 0 && s->samples[s->n - 1].period > period) // the clock was set back
        s->n--;
    if (s->n > 0 && s->samples[s->n - 1].period == period) {
        s->samples[s->n - 1].headroom = MAX(s->samples[s->n - 1].headroom, headroom);
        return false;
    }
    if (s->n == scale->samples)
        memmove(s->samples, s->samples + 1, --s->n * sizeof *s->samples);
    s->samples[s->n].period = period;
    s->samples[s->n++].headroom = headroom;
    return true;
}

bool wf_disk_forecast_add(struct wf_disk_forecast *f, wf_unix_ms now, int64_t headroom)
{
    bool begun = false;
    for (size_t i = 0; i < WF_DISK_SCALES; i++)
        begun |= add(&f->series[i], &scales[i], now / scales[i].period_ms, headroom);
    return begun;
}

// Returns the mean loss of headroom in one period, without the largest and the smallest loss. One large file is no
// trend, and an enlarged disk hides none.
static double loss_per_period(const struct wf_disk_series *s)
{
    double sum = 0, least = G_MAXDOUBLE, most = -G_MAXDOUBLE;
    if (s->n < SAMPLES_MIN)
        return 0;
    for (size_t i = 1; i < s->n; i++) {
        double loss = ((double)s->samples[i - 1].headroom - (double)s->samples[i].headroom) /
                      (double)(s->samples[i].period - s->samples[i - 1].period);
        sum += loss;
        least = MIN(least, loss);
        most = MAX(most, loss);
    }
    return (sum - least - most) / (double)(s->n - 3);
}

wf_unix_ms wf_disk_forecast_judge(struct wf_disk_forecast *f, wf_unix_ms now, int64_t headroom)
{
    double margin = f->warning ? RELIEF : 1;
    wf_unix_ms full_at = 0;
    for (size_t i = 0; i < WF_DISK_SCALES && headroom > 0; i++) {
        double loss = loss_per_period(&f->series[i]);
        if ((double)headroom > loss * scales[i].horizon * margin)
            continue;
        wf_unix_ms at = now + (int64_t)((double)headroom / loss * (double)scales[i].period_ms);
        full_at = full_at ? MIN(full_at, at) : at;
    }
    f->warning = full_at != 0 || (double)headroom < SMALL_HEADROOM * margin;
    return full_at;
}

// A line is the scale's name, the number of the period since 1970, and the headroom in bytes.
static void load_line(struct wf_disk_forecast *f, const char *line)
{
    g_auto(GStrv) words = g_strsplit(line, " ", 3);
    gint64 period, headroom;
    if (g_strv_length(words) != 3 ||
        !g_ascii_string_to_signed(words[1], 10, 0, INT32_MAX, &period, nullptr) ||
        !g_ascii_string_to_signed(words[2], 10, INT64_MIN, INT64_MAX, &headroom, nullptr))
        return;
    for (size_t i = 0; i < WF_DISK_SCALES; i++)
        if (strcmp(words[0], scales[i].name) == 0)
            (void)add(&f->series[i], &scales[i], period, headroom);
}

void wf_disk_forecast_load(struct wf_disk_forecast *f, const char *path)
{
    g_autofree char *text = nullptr;
    *f = (struct wf_disk_forecast){};
    if (!g_file_get_contents(path, &text, nullptr, nullptr))
        return;
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    for (char **line = lines; *line; line++)
        load_line(f, *line);
}

int wf_disk_forecast_save(const struct wf_disk_forecast *f, const char *path, struct wf_err *err)
{
    g_autoptr(GString) text = g_string_new(nullptr);
    for (size_t i = 0; i < WF_DISK_SCALES; i++)
        for (size_t k = 0; k < f->series[i].n; k++)
            g_string_append_printf(text, "%s %" PRId64 " %" PRId64 "\n", scales[i].name,
                                   f->series[i].samples[k].period,
                                   f->series[i].samples[k].headroom);
    return wf_file_write(path, text->str, text->len, 0600, true, err);
}
