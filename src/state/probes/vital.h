// SPDX-License-Identifier: Apache-2.0
// Vitals: a kind of thing (state/core/resources/things.h). The state keeps the last hour of pushed numbers, and no
// event of them. What a number means is worked out when somebody asks (decision 0090).
#ifndef WF_STATE_VITAL_H
#define WF_STATE_VITAL_H

#include "base/limits/probes.h"
#include "domain/pager/gauge.h"
#include "state/state.h"
#include "watchfire/internal/v1/monitoring.pb-c.h"
#include "watchfire/v1/alert.pb-c.h"

struct wf_op;

void wf_vital_push(struct wf_op *op, const Wf__PushVitalRequest *r);
// A pushed value has become stale, or still is.
void wf_vital_fall_due(struct wf_op *op, const char *name);
// Call at the migration to schema 9, so that values from before it are watched too.
void wf_vitals_migrated(struct wf_op *op);
// The cluster's time was set back by ms: numbers keep their age.
void wf_vitals_set_back(struct wf_op *op, int64_t ms);

// Reads all vitals, by name, into an arena that does not fail. The reader's messages stay.
int wf_state_vitals(struct wf_state_reader *r, struct wf_arena *a,
                    struct wf_gauge out[WF_VITALS_MAX], size_t *n, struct wf_err *err);
// Reads the last hour of a pushed vital, which the state keeps since schema 4.
int wf_state_vital_history(struct wf_state_reader *r, const char *name,
                           struct wf_gauge_history *out, struct wf_err *err);

// --- alerts (vital_alert.c) ----------------------------------------------------------------------
// A health metric with a service has one alert, "vital/NAME". An unknown value leaves it as it is.
// Since schema 9, a pushed value that has become stale opens the low-urgency alert "vital/NAME/stale".

// Returns the level by which it alerts. Failures that only one region sees may be that region's own network fault.
Wf__VitalLevel wf_vital_alert_level(Wf__VitalLevel level, bool one_region);
// Returns UNSPECIFIED for an unknown level.
Wf__ProbeAction wf_vital_action(const Wf__Vital *v, Wf__VitalLevel level);
Wf__Signal *wf_vital_signal(struct wf_arena *a, const Wf__Vital *v, const Wf__VitalReading *r);
int64_t wf_vital_alert_after_ms(const Wf__Vital *v);

void wf_vital_measured(struct wf_op *op, const Wf__VitalMeasuredCommand *c);
// Opens, raises or resolves the alert for this value.
void wf_vital_alert_follow(struct wf_op *op, const struct wf_gauge *g);
// Sets the timer for the value's expiry. If the value is fresh, also resolves the alert about a stale value.
void wf_vital_expect_push(struct wf_op *op, const struct wf_gauge *g);
// Opens the alert about a stale value, unless it is open. False if the value needs none.
bool wf_vital_report_stale(struct wf_op *op, const struct wf_gauge *g);
// before is NULL for a new health metric, and after for a deleted one.
void wf_vital_alert_changed(struct wf_op *op, const Wf__Vital *before, const Wf__Vital *after);

struct wf_vital_alert {
    const Wf__Vital *vital;
    Wf__ProbeAction action; // see wf_monitor_alert_action()
    bool open;
};
// Like wf_state_vitals(), for those that are based on probes and have a service.
int wf_state_vital_alerts(struct wf_state_reader *r, struct wf_arena *a,
                          struct wf_vital_alert out[WF_VITALS_MAX], size_t *n, struct wf_err *err);

#endif
