// SPDX-License-Identifier: Apache-2.0
#include "api/doctor/crash_checks.h"

#include "base/work/set_aside.h"

const char *wf_crash_key(struct wf_arena *a, const struct wf_work *work)
{
    const char *which = *work->name ? work->name : work->subject;
    return wf_arena_printf(a, "%s%s%s", wf_work_traits_of(work->kind)->code, *which ? "/" : "",
                           which);
}

const char *wf_crash_problem(struct wf_arena *a, const struct wf_crash_row *row)
{
    static const char *const causes[WF_CAUSES] = {[WF_CAUSE_CRASH] = "repeated crashes",
                                                  [WF_CAUSE_HANG] = "repeated hangs",
                                                  [WF_CAUSE_MEMORY] =
                                                      "repeatedly running out of memory",
                                                  [WF_CAUSE_KILL] = "being killed repeatedly"};
    const char *consequence = wf_work_traits_of(row->work.kind)->consequence;
    char text[WF_WORK_DESCRIPTION_SIZE];

    if (row->work.kind == WF_WORK_UNKNOWN)
        return wf_arena_printf(a, "is in safe mode after %s. %s", causes[row->cause], consequence);
    return wf_arena_printf(a, "has set aside %s after %s. %s", wf_work_describe(&row->work, text),
                           causes[row->cause], consequence);
}

void wf_doctor_check_crashes(struct wf_diagnosis *d, const char *subject)
{
    struct wf_crash_table table;

    wf_set_aside_read(&table);
    for (const struct wf_crash_row *row = table.rows; row < table.rows + table.n; row++) {
        if (row->state != WF_CRASH_SET_ASIDE)
            continue;
        Wf__DoctorFinding *f = wf_doctor_report(
            d, row->work.kind == WF_WORK_UNKNOWN ? WF_PROBLEM_SAFE_MODE : WF_PROBLEM_WORK_SET_ASIDE,
            subject, WF_FACTS(.text = wf_crash_problem(&d->arena, row)), NULL);
        if (d->api->o.port->board->schema < WF_SCHEMA_5) // older members reject unknown checks
            f->check = WF__DOCTOR_CHECK__SETTINGS;
        f->cause = WF_DOCTOR_TEXT(d, "crash/%s", wf_crash_key(&d->arena, &row->work));
    }
}
