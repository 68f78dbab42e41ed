// SPDX-License-Identifier: Apache-2.0
import { ScheduleService } from '$proto/schedule_pb';
import { fromField, moment, toField, wire } from '../../api/time';
import type { Call } from '../../api/writes';
import { me } from '../../shell/who.svelte';
import { Candidates, DryRun } from './checks.svelte';
import { cut, schedules, turnOf, type Turn } from './shifts';

// The choice of "Instead of" that lets the cluster find who is replaced. No user has this name.
export const WHOEVER = '*';

// An override that is being entered. The cluster works out each change as a dry run.
// Create it while a component initialises.
export function draftOverride(schedule: string, first: Turn, user = me.name) {
  const holder = first.users.find((one) => one !== user);
  let chosen = $state<string>();
  const form = $state({
    user,
    // Until the viewer chooses, it is the holder of the proposed shift, unless the dates have moved away from that.
    get insteadOf(): string {
      const touches = fromField(this.from) < first.until && first.from < fromField(this.until);
      return chosen ?? (holder && touches ? holder : WHOEVER);
    },
    set insteadOf(name: string) {
      chosen = name;
    },
    from: toField(first.from),
    until: toField(first.until),
    reason: '',
  });
  const time = (text: string) => (fromField(text) ? wire(fromField(text)) : undefined);
  const replace = $derived(form.insteadOf === WHOEVER);
  const override = $derived({
    schedule,
    user: form.user,
    insteadOf: replace ? '' : form.insteadOf,
    startsAt: time(form.from),
    endsAt: time(form.until),
  });
  const check = new DryRun(
    () => ({ override, replace, dryRun: true }),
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
      insteadOf: replace ? (check.result?.override?.insteadOf ?? '') : form.insteadOf,
    })),
    get turns() {
      return turns;
    },
    get call(): Call {
      return [ScheduleService.method.createOverride, { override, replace }];
    },
    async save() {
      await check.confirm();
      await schedules.createOverride({ override: { ...override, reason: form.reason }, replace });
    },
  };
}

export type OverrideDraft = ReturnType<typeof draftOverride>;
