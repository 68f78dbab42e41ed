// SPDX-License-Identifier: Apache-2.0
// What an alert says: fitting a signal to the limits, and text that its source changes later.
// A change of the text pages nobody.
#ifndef WF_STATE_ALERT_TEXT_H
#define WF_STATE_ALERT_TEXT_H

#include "state/alerts/alerts.h"

// Fits a signal by the rule of the state's schema version.
Wf__Signal *wf_alert_fit(struct wf_op *op, const Wf__Signal *s);
// Logs what was cut from the alert's signal, if anything.
void wf_alert_log_cuts(struct wf_op *op, const struct wf_alert *a);

// True if s has other text than the alert shows. Here and below, empty text means "unchanged".
bool wf_alert_text_differs(const Wf__Alert *m, const Wf__Signal *s);
// Takes the text of a repeat as Alert.latest. True if that changed; the caller stores the alert.
bool wf_alert_text_update(struct wf_op *op, struct wf_alert *a, const Wf__Actor *by,
                          const Wf__Signal *s);
// The source has asked to edit the alert: changes the text of its signal, and stores it.
void wf_alert_text_edit(struct wf_op *op, struct wf_alert *a, const Wf__Actor *by,
                        const Wf__Signal *s);

// Gives a repeat of a redacted alert the redacted text. A repeat that is a different problem, because
// it ends a doubt or escapes a silence, keeps its own text.
void wf_alert_keep_redacted(Wf__Alert *m, Wf__Signal *repeat, bool different);

#endif
