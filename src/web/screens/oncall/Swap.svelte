<!-- Asks a colleague to swap one of their shifts for one of the viewer's. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { clock, DAY, moment, wire } from '../../api/time';
  import Choose from '../../parts/Choose.svelte';
  import Problem from '../../parts/Problem.svelte';
  import Unreachable from '../../parts/Unreachable.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import { Candidates, DryRun } from './checks.svelte';
  import Conflicts from './Conflicts.svelte';
  import Free from './Free.svelte';
  import { Preview } from './preview.svelte';
  import { overlaps, periodOf, schedules, type Span } from './shifts';

  interface Props {
    shift: Span & { schedule: string };
    wanted?: { user: string; from: number }; // the colleague's shift that is chosen at first
  }
  let { shift, wanted }: Props = $props();
  let to = $state(untrack(() => wanted?.user ?? '')),
    reason = $state('');
  const found = new Preview(
    () => to,
    async (user, options) => ({
      user,
      ...(await schedules.listUserShifts(
        { user, schedule: shift.schedule, endsAt: wire(clock() + 400 * DAY), pageSize: 1000 },
        options,
      )),
    }),
  );
  const theirs = $derived(
    found.result?.user === to ? found.result.shifts.filter((one) => !overlaps(one, shift)) : undefined,
  );
  let chosen = $derived(
    theirs?.find((one) =>
      to === wanted?.user ? moment(one.endsAt) > wanted.from : moment(one.startsAt) > moment(shift.startsAt),
    ) ?? theirs?.at(-1),
  );

  const candidates = new Candidates(() => ({
    schedule: shift.schedule,
    from: moment(shift.startsAt),
    until: moment(shift.endsAt),
    insteadOf: me.name,
  }));
  const request = $derived({
    schedule: shift.schedule,
    to,
    startsAt: shift.startsAt,
    endsAt: shift.endsAt,
    inReturn: { startsAt: chosen?.startsAt, endsAt: chosen?.endsAt },
  });
  const check = new DryRun(
    () => chosen && { ...request, dryRun: true },
    schedules.offerShift,
    (response) => response,
  );

  export async function submit() {
    await check.confirm();
    await schedules.offerShift({ ...request, reason });
  }
</script>

<p>Your shift: <b>{periodOf(shift)}</b></p>
<Choose label="Swap with" choices={candidates.choices(me.name)} required bind:value={to} />
<Free users={candidates.free} onchoose={(user) => (to = user)} />
<label>
  Shift that you take in return
  <select required bind:value={chosen}>
    {#each theirs ?? [] as one (one)}<option value={one}>{periodOf(one)}</option>{/each}
  </select>
</label>
{#if theirs?.length === 0}<p class="warn" role="status">
    <bdi>{nameOf(to)}</bdi> has no shifts in this schedule. Choose someone else, or request cover.
  </p>{/if}
<Problem text={found.error} />
<Conflicts of={check.result} />
<label>Reason (optional) <input maxlength="200" dir="auto" bind:value={reason} /></label>
{#if to}<p class="dim">
    This notifies <bdi>{nameOf(to)}</bdi><Unreachable user={to} />. Nothing changes until they accept.
  </p>{/if}
