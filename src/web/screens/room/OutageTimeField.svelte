<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- The start or the end of an outage, with the time that the status page shows and the proposal. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { fromField, toField, wallClock, zoneName } from '../../api/time';
  import type { OutageTime } from './outage';

  interface Props {
    label: string;
    time: OutageTime;
    keepShown: boolean; // somebody has chosen the shown time, so the proposal is only offered
    initial?: number;
    onchange: (ms: number) => void; // 0: the shown time stays
  }
  const { label, time, keepShown, initial, onchange }: Props = $props();
  const id = $props.id();
  // Until the user types, the field follows somebody else's correction.
  let typed = $state(untrack(() => (initial ? toField(initial) : undefined)));
  const text = $derived(typed ?? toField((keepShown && time.shown) || time.proposed || time.shown));
  const holds = (ms: number) => ms !== 0 && text === toField(ms);
  // The field has no seconds, which the two known times keep.
  $effect(() => onchange(holds(time.shown) ? 0 : holds(time.proposed) ? time.proposed : fromField(text)));
</script>

<div class="field">
  <label class="field">
    <span>{label} ({zoneName(fromField(text) || undefined)})</span>
    <input type="datetime-local" required aria-describedby={id} bind:value={() => text, (value) => (typed = value)} />
  </label>
  <small {id}>
    {#if time.proposed}{time.source}: {wallClock(time.proposed)}.{/if}
    {#if time.shown}The page shows {wallClock(time.shown)}.{/if}
  </small>
</div>
