// SPDX-License-Identifier: Apache-2.0
// The kinds of problems that Watchfire finds in itself, from domain/wording/problem_table.inc. The doctor's
// findings, cluster warnings, risks, metrics and self-monitoring alerts all name a row of that table.
// Pure, any thread.
#ifndef WF_WORDING_PROBLEMS_H
#define WF_WORDING_PROBLEMS_H

#include "watchfire/v1/doctor.pb-c.h"
#include "domain/wording/rules.h"

// Begins the key of a problem's alert, unless its row has another prefix. The cause follows.
#define WF_PROBLEM_KEY "problem/"
// Begins the cause of SUPPRESSIONS_RESTORED. From schema 10, nothing suppresses its alert.
#define WF_RESTORED_SUPPRESSIONS_CAUSE "restored-suppressions/"

enum wf_problem_code {
#define HEADING(text)
#define PROBLEM(code, ...) WF_PROBLEM_##code,
#include "domain/wording/problem_table.inc"
#undef PROBLEM
#undef HEADING
    WF_PROBLEM_CODES
};

// What a problem's findings do to the exit code of `watchfire doctor`. Scripts rely on that code, so a
// new problem changes it only while pages are being lost.
enum wf_problem_exit {
    WF_EXIT_AS_RELEASED, // critical fails, and with --strict a warning too. Not for new problems
    WF_EXIT_UNCHANGED,   // it never fails the command
    WF_EXIT_PAGES_LOST,  // critical fails. The check reports that only while pages are being lost
};

struct wf_problem {
    const char *code;
    Wf__DoctorCheck check;
    Wf__DoctorSeverity severity; // a check may choose another, as for a problem that begins later
    // LOW and URGENT problems get their alert from api/doctor/problem_watch.h. For OWN_ALERT, the
    // state machine or degraded mode has a rule. A check may choose another value for a finding.
    Wf__DoctorAlerting alerting;
    const char *runbook; // a path in the source tree, and below every node's URL
    const char *cause;   // for the reference, in Markdown
    const char *step;    // unless the check has a more exact one

    struct {
        enum wf_problem_exit rule;
        int schema; // of the release that added the problem; 0 with WF_EXIT_AS_RELEASED
    } exit;

    bool needs_to_have_worked; // otherwise URGENT becomes LOW, and LOW becomes ADVICE
    bool waits_longer;         // because ALERT_UNDELIVERABLE may come to report it
    bool listed_from_alert;    // the doctor has no check for it, and lists its open alerts
    bool listed_from_status;   // the doctor has no check for it, and lists its cluster warnings

    // The state machine uses the rest, and the runbook of a row with an alert. Only the titles and
    // risk.shown can change without a new schema version.
    bool one_alert;    // an open alert with its prefix stands for all others
    bool is_event;     // its rule alerts at each occurrence, so a resolved alert stays closed
    const char *about; // the kind of resource that the alert's ID names; "": the ID is "KIND/NAME"
    struct {
        const char *prefix; // of its key; the rest is the ID. Rows may share a prefix
        Wf__AlertKind kind;
        const char *summary;            // replaces the caller's, if set; * stands for the ID
        const struct wf_phrase *titles; // for the ID and the facts; NULL: the summary is shown
    } alert;
    struct {
        Wf__RiskKind kind;
        const char *shown;  // a template for the risk's fields; NULL: its text
        const char *stored; // the format of its text, which identifies a risk from before schema 5
    } risk;
};

extern const struct wf_problem wf_problems[WF_PROBLEM_CODES];

// Each returns the first row that matches, or NULL. A key is like "node/fra-1".
const struct wf_problem *wf_problem_by_code(const char *code);
const struct wf_problem *wf_problem_by_key(const char *key);

// True if a finding of the problem makes `watchfire doctor` fail. p is NULL for a later release's code.
bool wf_problem_fails_doctor(const struct wf_problem *p, Wf__DoctorSeverity severity, bool strict);
// True if a client of that schema version (0: the current one) must not get the finding: its release
// does not know the problem, and would fail on a finding that changes no exit code.
bool wf_problem_is_withheld(const struct wf_problem *p, Wf__DoctorSeverity severity,
                            int client_schema);

// Words a finding's problem and description from its code and these values: see wording/findings.c.
// If values is NULL, the problem is set already.
void wf_describe_finding(struct wf_audience *to, enum wf_problem_code code,
                         const Wf__MessageFacts *values, Wf__DoctorFinding *finding);
// Words a warning about the member `id`, as `other_id` sees it. NULL if the warning's own text serves.
const char *wf_describe_cluster_warning(struct wf_audience *to, enum wf_problem_code code,
                                        const Wf__MessageFacts *values);

// True if the doctor's findings open and resolve the alert with that key.
bool wf_alert_follows_findings(const char *key);
// Returns the runbook for an alert's key, or "".
const char *wf_self_alert_runbook(const char *key);
// Returns the summary for that key, or fallback where the caller words it.
const char *wf_self_alert_summary(struct wf_arena *a, const char *key, const char *fallback);
// Returns the resource that the key names, such as "service web"; or "".
const char *wf_self_alert_subject(struct wf_arena *a, const char *key);
// True if the signal's runbook_text is a problem's runbook, and its key that of a problem's alert.
bool wf_has_own_runbook(const Wf__Signal *s);
// Returns the runbook for the text of a page that a node sends in degraded mode.
const char *wf_distress_runbook(const char *text);

#endif
