<!-- Offers hours of a shift to somebody else. -->
<script lang="ts">
  import { Role, ActorKind } from '$proto/common_pb';
  import type { OnCall } from '$proto/schedule_pb';
  import { clock, wire } from '../../api/time';
  import { fromField, toField } from '../../api/words';
  import Dialog from '../../parts/Dialog.svelte';
  import { me, nameOf, people } from '../../shell/who.svelte';
  import { schedules, titleOf, type Turn } from './shifts';

  let { on, turn, onclose }: { on: OnCall; turn: Turn; onclose: () => void } = $props();
  let to = $state('');
  let from = $derived(toField(Math.max(turn.from, clock()))), until = $derived(toField(turn.until));
  const others = $derived(people().filter((u) => u.kind === ActorKind.USER && u.role >= Role.RESPONDER && u.name !== me.name));

  const submit = () => schedules.offerShift({ schedule: on.schedule, to, startsAt: wire(fromField(from)), endsAt: wire(fromField(until)) });
</script>

<Dialog title="Give the {titleOf(on)} pager away" verb="Offer it" {submit} {onclose}>
  <label>To
    <select bind:value={to}>
      <option value="">Whoever takes it first</option>
      {#each others as { name } (name)}<option value={name}>{nameOf(name)}</option>{/each}
    </select>
  </label>
  <label>From <input type="datetime-local" required bind:value={from} /></label>
  <label>Until <input type="datetime-local" required bind:value={until} /></label>
  <p class="dim">It is yours until somebody takes it.</p>
</Dialog>
