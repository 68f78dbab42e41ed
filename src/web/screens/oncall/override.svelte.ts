// SPDX-License-Identifier: Apache-2.0
import { ScheduleService } from '$proto/schedule_pb';
import { fromField, moment, toField, wire } from '../../api/time';
import type { Call } from '../../api/writes';
import { me } from '../../shell/who.svelte';
import { Candidates, DryRun } from './checks.svelte';
import { cut, schedules, turnOf, type Turn } from './shifts';

// An override that is being entered. The cluster works out each change as a dry run.
// Create it while a component initialises.
export function draftOverride(schedule: string, first: Turn, user = me.name) {
  const form = $state({
    user,
    insteadOf: first.users.find((one) => one !== user) ?? '',
    from: toField(first.from),
    until: toField(first.until),
    reason: '',
  });
  const time = (text: string) => (fromField(text) ? wire(fromField(text)) : undefined);
  const override = $derived({
    schedule,
    user: form.user,
    insteadOf: form.insteadOf,
    startsAt: time(form.from),
    endsAt: time(form.until),
  });
  const check = new DryRun(
    () => ({ override, dryRun: true }),
    schedules.createOverride,
    (response) => response.shiftReport,
  );
  const turns = $derived.by(() => {
    const { shifts = [], override: made } = check.result ?? {};
    return cut(shifts.map(turnOf), moment(made?.startsAt), moment(made?.endsAt));
  });
  return {
    form,
    check,
    candidates: new Candidates(() => ({
      schedule,
      from: fromField(form.from),
      until: fromField(form.until),
      insteadOf: form.insteadOf,
    })),
    get turns() {
      return turns;
    },
    get call(): Call {
      return [ScheduleService.method.createOverride, { override }];
    },
    async save() {
      await check.confirm();
      await schedules.createOverride({ override: { ...override, reason: form.reason } });
    },
  };
}

export type OverrideDraft = ReturnType<typeof draftOverride>;
