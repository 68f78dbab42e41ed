// SPDX-License-Identifier: Apache-2.0
#include "base/work/task.h"

#include <semaphore.h>
#include <unistd.h>

#include "check.h"

struct observer {
    sem_t may_end;
    struct wf_work seen;
};

static void observe(void *ctx)
{
    struct observer *o = ctx;
    sem_wait(&o->may_end);
    o->seen = wf_work_current();
}

static void a_task_names_its_work_and_can_start_again(void **state)
{
    static const char *const names[] = {"first", "second"};
    struct wf_task task = {0};
    struct observer o = {0};
    (void)state;
    sem_init(&o.may_end, 0, 0);
    assert_true(wf_task_ended(&task));
    for (int i = 0; i < 2; i++) {
        struct wf_work work = wf_work_of(WF_WORK_JOB, names[i], "", 0);
        assert_int_equal(wf_task_start(&task, &work, WF_HANG_NEVER, observe, &o), 0);
        assert_false(wf_task_ended(&task));
        sem_post(&o.may_end);
        while (!wf_task_ended(&task))
            usleep(1000);
        assert_string_equal(o.seen.name, names[i]);
    }
    wf_task_join(&task);
    sem_destroy(&o.may_end);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_task_names_its_work_and_can_start_again),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
