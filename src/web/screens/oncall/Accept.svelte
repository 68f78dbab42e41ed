<!-- Accepts one request, or the requests of somebody's time off: whole, or some of the hours. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Override } from '$proto/schedule_pb';
  import { clock, fromField, moment, toField, wire } from '../../api/time';
  import Choose from '../../parts/Choose.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { resourceName } from '../../shell/names.svelte';
  import { DryRun } from './checks.svelte';
  import Conflicts from './Conflicts.svelte';
  import { addressOf, spanOfAll } from './requests';
  import { names, periodOf, schedules } from './shifts';

  interface Props {
    requests: Override[];
    checked?: Awaited<ReturnType<typeof schedules.acceptShift>>; // a dry run of accepting all
    onclose: () => void;
  }
  const { requests, checked, onclose }: Props = $props();
  const all = untrack(() => requests),
    { insteadOf, inReturn } = all[0];
  let one = $state('');
  const chosen = $derived(all.filter(({ id }) => !one || id === one));
  const whole = $derived({
    from: toField(Math.max(clock(), moment(spanOfAll(chosen).startsAt))),
    until: toField(moment(spanOfAll(chosen).endsAt)),
  });
  let from = $derived(whole.from),
    until = $derived(whole.until);
  const request = $derived({
    ...addressOf(chosen),
    startsAt: from && from !== whole.from ? wire(fromField(from)) : undefined,
    endsAt: until && until !== whole.until ? wire(fromField(until)) : undefined,
  });
  const check = new DryRun(
    () => ({ ...request, dryRun: true }),
    schedules.acceptShift,
    (response) => response.shiftReport,
  );
  check.result = untrack(() => checked);
  const label = (part: Override) => `${resourceName('schedule', part.schedule)}: ${periodOf(part)}`;

  async function submit() {
    await check.confirm();
    await schedules.acceptShift(request);
  }
</script>

<Dialog
  title="{inReturn ? 'Swap with' : 'Cover for'} {names([insteadOf])}"
  verb={check.conflicts.length ? 'Accept anyway' : 'Accept'}
  {submit}
  {onclose}
>
  {#if all.length > 1}
    <Choose
      label="Shifts"
      choices={[['', `All ${all.length} shifts`], ...all.map((part): [string, string] => [part.id, label(part)])]}
      bind:value={one}
    />
  {:else}
    <p>{label(all[0])}</p>
  {/if}
  {#if inReturn}
    <p>In return, {names([insteadOf])} takes {periodOf(inReturn)}.</p>
  {:else}
    <div class="fields">
      <label>From <input type="datetime-local" required bind:value={from} /></label>
      <label>Until <input type="datetime-local" required min={from} bind:value={until} /></label>
    </div>
    <p class="dim">You take the shifts between these times. The other hours stay requested.</p>
  {/if}
  <Conflicts of={check.result?.shiftReport} />
  <Problem text={check.error} />
</Dialog>
