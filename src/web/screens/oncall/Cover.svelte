<!-- Requests cover for a shift, or a part of it. -->
<script lang="ts">
  import type { UserShift } from '$proto/schedule_pb';
  import { clock, fromField, moment, toField, wire } from '../../api/time';
  import Dialog from '../../parts/Dialog.svelte';
  import Ask from './Ask.svelte';
  import { schedules, titleOf } from './shifts';

  let { shift, onclose }: { shift: UserShift; onclose: () => void } = $props();
  let to = $state(''),
    reason = $state('');
  let from = $derived(toField(Math.max(moment(shift.startsAt), clock()))),
    until = $derived(toField(moment(shift.endsAt)));

  const submit = () =>
    schedules.offerShift({
      schedule: shift.schedule,
      to,
      reason,
      startsAt: wire(fromField(from)),
      endsAt: wire(fromField(until)),
    });
</script>

<Dialog title="Request cover for {titleOf(shift)}" verb="Send request" {submit} {onclose}>
  <label>From <input type="datetime-local" required bind:value={from} /></label>
  <label>Until <input type="datetime-local" required min={from} bind:value={until} /></label>
  <Ask bind:to bind:reason />
</Dialog>
