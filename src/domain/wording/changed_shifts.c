// SPDX-License-Identifier: Apache-2.0
#include "domain/wording/changed_shifts.h"

#include <string.h>

#include "domain/wording/notices.h"
#include "domain/wording/rules.h"

#define PERIOD                                                                                     \
    "<{?immediate}now><{!immediate}{starts_at:moment}>< until {ends_at:moment}><{!ends_at} "       \
    "onwards>"

static const char *fill(struct wf_audience *to, const char *shown, const ProtobufCMessage *m)
{
    const char *text = wf_template_apply(to, shown, m);

    return text ? text : "";
}

// "from now until Mon 18 Jan, 09:00 CET in Primary, instead of Bo". The schedule is left out if the message names it.
static const char *describe(struct wf_audience *to, const Wf__MessageFacts *f,
                            const Wf__ChangedPeriod *p)
{
    const char *where = *p->deleted_schedule ? " in {deleted_schedule}, which was deleted"
                        : strcmp(p->schedule, f->id) != 0 ? " in {schedule:schedule}"
                                                          : "";
    const char *others = p->gained               ? ", instead of {other_users:user}"
                         : p->n_other_users == 1 ? " ({other_users:user} takes over)"
                                                 : " ({other_users:user} take over)";

    return wf_arena_printf(to->arena, "from %s%s%s", fill(to, PERIOD, &p->base),
                           fill(to, where, &p->base), fill(to, others, &p->base));
}

// "12 more changes in Primary, Secondary", or "".
static const char *describe_rest(struct wf_audience *to, const Wf__MessageFacts *f)
{
    bool named = f->n_more_schedules == 1 && strcmp(f->more_schedules[0], f->id) == 0;

    return f->more_changes == 0
               ? ""
               : wf_arena_printf(to->arena, "%d more change%s%s", f->more_changes,
                                 f->more_changes == 1 ? "" : "s",
                                 named ? "" : fill(to, " in {more_schedules:schedule}", &f->base));
}

const char *wf_append_changed_shifts(struct wf_audience *to, const char *text,
                                     const Wf__MessageFacts *f)
{
    const char *rest = describe_rest(to, f);

    if (f->n_changed_periods == 0)
        return text;
    for (size_t i = 0; i < f->n_changed_periods; i++) {
        const Wf__ChangedPeriod *p = f->changed_periods[i];
        const char *lead = p->gained ? " You are on call" : " You are no longer on call";
        bool repeats = i > 0 && f->changed_periods[i - 1]->gained == p->gained;
        if (repeats || (i == 0 && text[strlen(text) - 1] != '.'))
            lead = "";
        text = wf_arena_printf(to->arena, "%s%s%s %s", text,
                               repeats ? ";"
                               : i > 0 ? "."
                                       : "",
                               lead, describe(to, f, p));
    }
    return wf_arena_printf(to->arena, *rest ? "%s. Check your shifts for %s." : "%s.%s", text,
                           rest);
}

void wf_notice_add_changed_shifts(struct wf_audience *to, Wf__Notice *n, const Wf__MessageFacts *f)
{
    for (size_t i = 0; i < f->n_changed_periods; i++) {
        const Wf__ChangedPeriod *p = f->changed_periods[i];
        wf_notice_add(to->arena, n, p->gained ? "On call" : "No longer on call",
                      wf_arena_printf(to->arena, "F%s", describe(to, f, p) + 1));
    }
    wf_notice_add(to->arena, n, "Later", describe_rest(to, f));
}
