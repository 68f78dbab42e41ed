// SPDX-License-Identifier: Apache-2.0
// Counters, gauges and histograms, and their output as OpenMetrics 1.0 text. Any thread may update
// them; they are created at start. Each process passes one registry around; it is not global. A new
// metric is a row of base/telemetry/metric_table.h.
#ifndef WF_BASE_METRICS_H
#define WF_BASE_METRICS_H

#include <stdint.h>

#include "base/buf.h"
#include "base/telemetry/metric_table.h"

struct wf_metrics;
struct wf_metric;

struct wf_metrics *wf_metrics_new(void);
void wf_metrics_free(struct wf_metrics *m);

enum { WF_LABEL_MAX = 160 };
// Writes one label as key="value" with the value escaped. A value too long for WF_LABEL_MAX is cut,
// but never inside an escape.
void wf_metric_label(char out[WF_LABEL_MAX], const char *key, const char *value);

// Create a metric with a fixed set of labels, written by wf_metric_label(), or "". name is the full
// family name, such as "watchfire_commands"; the text adds "_total" to counters. The same name and
// labels return the same metric. NULL if out of memory or past WF_METRICS_MAX; updates of a NULL
// metric do nothing.
struct wf_metric *wf_counter(struct wf_metrics *m, const char *name, const char *labels,
                             const char *help);
struct wf_metric *wf_gauge(struct wf_metrics *m, const char *name, const char *labels,
                           const char *help);
// Creates a histogram. Bucket limits double from first to about last. Values are normally seconds,
// and the name then ends in "_seconds".
struct wf_metric *wf_histogram(struct wf_metrics *m, const char *name, const char *labels,
                               const char *help, double first, double last);

void wf_metric_add(struct wf_metric *c, uint64_t n);
void wf_metric_set(struct wf_metric *g, double v);
void wf_metric_hide(struct wf_metric *g); // leaves the gauge out of the text until it is set again
void wf_metric_observe(struct wf_metric *h, double v);
uint64_t wf_metric_count(const struct wf_metric *c);
// Returns the value last set for a gauge without labels. NAN if it is hidden or does not exist.
double wf_gauge_value(struct wf_metrics *m, const char *name);

// Makes fn return the gauge's value at each scrape, on the scraping thread.
void wf_metric_ask(struct wf_metric *g, double (*fn)(void *ctx), void *ctx);

// struct wf_NAME_metrics has the metrics of one group of metric_table.h, and wf_NAME_metrics_init()
// creates them. value belongs to the group's label; NULL if it has none. If m is NULL, nothing is
// counted.
#define WF_METRIC_MEMBER_(type, member, ...) struct wf_metric *member;
#define WF_METRIC_GROUP_(group, rows, heading)                                                     \
    struct wf_##group##_metrics {                                                                  \
        rows(WF_METRIC_MEMBER_)                                                                    \
    };                                                                                             \
    void wf_##group##_metrics_init(struct wf_##group##_metrics *x, struct wf_metrics *m,           \
                                   const char *value);
WF_METRIC_GROUPS(WF_METRIC_GROUP_)

// Appends the text of all metrics, with "# EOF". Returns WF_OK or WF_RESOURCE_EXHAUSTED.
int wf_metrics_write(struct wf_metrics *m, struct wf_buf *out);

#endif
