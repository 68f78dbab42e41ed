// SPDX-License-Identifier: Apache-2.0
// Edits and reads schedules in the cluster of preview_rig.h.
#ifndef WF_TESTS_API_SHIFT_RIG_H
#define WF_TESTS_API_SHIFT_RIG_H

#include "preview_rig.h"
#include "watchfire/v1/schedule.pb-c.h"

// A layer with the handoffs of "ops".
static inline const char *weekly(const char *users)
{
    return TEXT("'layers':[{'users':[%s],'unit':'TURN_UNIT_WEEK','firstHandover':'%s'}]", users,
                local_time(-2 * DAY_MS));
}

static inline Wf__CreateScheduleResponse *create(const char *name, const char *fields)
{
    return must("Schedule/CreateSchedule",
                TEXT("'schedule':{'name':'%s','timeZone':'UTC',%s}", name, fields));
}

static inline const char *edit(const char *name, const char *mask, const char *fields)
{
    return TEXT("'schedule':{'name':'%s',%s},'updateMask':'%s'", name, fields, mask);
}

static inline Wf__UpdateScheduleResponse *update(const char *name, const char *mask,
                                                 const char *fields)
{
    return must("Schedule/UpdateSchedule", edit(name, mask, fields));
}

static inline Wf__UpdateScheduleResponse *update_now(const char *name, const char *mask,
                                                     const char *fields)
{
    return must("Schedule/UpdateSchedule", TEXT("%s,'immediately':true", edit(name, mask, fields)));
}

// Returns "bo", "bo+cy" or "-".
static inline const char *on_call(const char *schedule, int64_t ms)
{
    const Wf__GetOnCallResponse *r =
        must("Schedule/GetOnCall", TEXT("'schedule':'%s','at':'%s'", schedule, timestamp(ms)));
    const char *all = "-";

    for (size_t i = 0; i < r->on_call[0]->n_users; i++)
        all = i == 0 ? r->on_call[0]->users[0] : TEXT("%s+%s", all, r->on_call[0]->users[i]);
    return all;
}

// Who is on call tomorrow, and in each of the next three weeks.
static inline const char *weeks(const char *schedule)
{
    return TEXT("%s %s %s %s", on_call(schedule, DAY_MS), on_call(schedule, 8 * DAY_MS),
                on_call(schedule, 15 * DAY_MS), on_call(schedule, 22 * DAY_MS));
}

// The fields of a CreateOverrideRequest in "ops".
static inline const char *override_of(const char *user, const char *instead_of, int64_t from,
                                      int64_t until)
{
    return TEXT("'override':{'schedule':'ops','user':'%s','insteadOf':'%s','startsAt':'%s',"
                "'endsAt':'%s'}",
                user, instead_of, timestamp(from), timestamp(until));
}

// Returns the new override's ID.
static inline const char *cover(const char *user, const char *instead_of, int64_t from,
                                int64_t until)
{
    const Wf__CreateOverrideResponse *r =
        must("Schedule/CreateOverride", override_of(user, instead_of, from, until));

    return r->override->id;
}

static inline void refuses(const char *method, const char *fields, const char *words)
{
    assert_false(succeeds(method, fields));
    assert_has(rig.answer, words);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rig_open, rig_close)

#endif
