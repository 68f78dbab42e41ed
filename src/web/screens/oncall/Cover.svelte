<!-- Requests cover for a shift, or a part of it. -->
<script lang="ts">
  import { Code, ConnectError } from '@connectrpc/connect';
  import { untrack } from 'svelte';
  import type { Actions } from '../../api/actions';
  import { clock, fromField, moment, toField, wire } from '../../api/time';
  import { me } from '../../shell/who.svelte';
  import Ask from './Ask.svelte';
  import { DryRun } from './checks.svelte';
  import Conflicts from './Conflicts.svelte';
  import { schedules, type Span } from './shifts';

  const { shift, actions }: { shift: Span & { schedule: string }; actions: Actions } = $props();
  const { schedule, startsAt, endsAt } = untrack(() => shift);
  let to = $state(''),
    reason = $state(''),
    from = $state(toField(Math.max(moment(startsAt), clock()))),
    until = $state(toField(moment(endsAt)));
  const hours = $derived({ schedule, from: fromField(from), until: fromField(until), insteadOf: me.name });
  const request = $derived(
    hours.from < hours.until ? { schedule, to, startsAt: wire(hours.from), endsAt: wire(hours.until) } : undefined,
  );
  const check = new DryRun(
    () => (to && request ? { ...request, dryRun: true } : undefined),
    schedules.offerShift,
    (response) => response,
  );

  export async function submit() {
    if (!request) throw new ConnectError('Until must be later than From.', Code.InvalidArgument);
    await check.confirm();
    await schedules.offerShift({ ...request, reason });
  }
</script>

<div class="fields">
  <label>From <input type="datetime-local" required bind:value={from} /></label>
  <label>Until <input type="datetime-local" required min={from} bind:value={until} /></label>
</div>
<label>Reason (optional) <input maxlength="200" dir="auto" bind:value={reason} /></label>
<Ask bind:to {hours} {actions} />
<Conflicts of={check.result} />
