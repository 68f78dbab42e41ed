// SPDX-License-Identifier: Apache-2.0
#include "api/doctor/crash_checks.h"

#include <glib.h>
#include <string.h>

#include "base/work/set_aside.h"

const char *wf_crash_key(struct wf_arena *a, const struct wf_work *work)
{
    const char *which = *work->name ? work->name : work->subject;
    return wf_arena_printf(a, "%s%s%s", wf_work_traits_of(work->kind)->code, *which ? "/" : "",
                           which);
}

const char *wf_crash_problem(struct wf_arena *a, const struct wf_crash_row *row)
{
    const char *cause = row->cause == WF_CAUSE_HANG     ? "repeated hangs"
                        : row->cause == WF_CAUSE_MEMORY ? "repeatedly running out of memory"
                                                        : "repeated crashes";
    char text[WF_WORK_DESCRIPTION_SIZE];

    return wf_arena_printf(a, "has set aside %s after %s. %s", wf_work_describe(&row->work, text),
                           cause, wf_work_traits_of(row->work.kind)->consequence);
}

const char *wf_restarts_problem(struct wf_arena *a, const struct wf_api *api,
                                struct wf_crash_table *table)
{
    enum { PATIENCE_MIN_MS = 15000, PATIENCE_MAX_MS = 60000 };
    uint64_t interval = api->o.reports ? wf_peer_reports_options(api->o.reports)->interval_ms : 0;
    const struct wf_crash_row *row = wf_crash_table_unreported(
        table, wf_clock_unix_ms(), (int64_t)CLAMP(interval, PATIENCE_MIN_MS, PATIENCE_MAX_MS));

    if (!row)
        return NULL;
    if (strcmp(row->work.name, WF_UNCLEAN_EXIT) == 0)
        return wf_arena_printf(a, "has restarted %u times without a clean shutdown", row->crashes);
    return wf_arena_printf(a, "has crashed and restarted%s",
                           row->cause == WF_CAUSE_CRASH
                               ? ""
                               : wf_arena_printf(a, " (%s)", wf_crash_cause_name(row->cause)));
}

void wf_doctor_check_crashes(struct wf_diagnosis *d, const char *subject)
{
    struct wf_crash_table table;

    wf_set_aside_read(&table);
    const char *restarts = wf_restarts_problem(&d->arena, d->api, &table);
    if (restarts)
        wf_doctor_report(d, WF_PROBLEM_SERVER_CRASHED, subject, WF_FACTS(.text = restarts), NULL)
            ->cause = "crash/" WF_RESTARTS_KEY;
    for (const struct wf_crash_row *row = table.rows; row < table.rows + table.n; row++) {
        if (row->state != WF_CRASH_SET_ASIDE)
            continue;
        Wf__DoctorFinding *f =
            wf_doctor_report(d, WF_PROBLEM_WORK_SET_ASIDE, subject,
                             WF_FACTS(.text = wf_crash_problem(&d->arena, row)), NULL);
        f->cause = WF_DOCTOR_TEXT(d, "crash/%s", wf_crash_key(&d->arena, &row->work));
    }
}
