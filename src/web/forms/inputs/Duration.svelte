<!-- An amount and a unit. A placeholder such as "30 minutes" names the default. -->
<script lang="ts">
  import { durationFromMs, type Duration } from '@bufbuild/protobuf/wkt';
  import { DAY, HOUR, MINUTE, span } from '../../api/time';
  import type { InputProps } from '../fields';

  const { field, value, onchange, control }: InputProps<Duration, 'duration'> = $props();
  const units: Record<string, number> = { seconds: 1000, minutes: MINUTE, hours: HOUR, days: DAY };
  let typed = $state.raw<{ amount: number | null; unit: number; ms?: number }>();
  const [placeholder, usualUnit] = $derived(field.placeholder?.split(/(?<=^\d+) /) ?? []);

  const { amount, unit } = $derived.by(() => {
    const ms = value && span(value);
    if (typed && typed.ms === ms) return typed;
    const unit = ms
      ? (Object.values(units).findLast((size) => ms % size === 0) ?? units.seconds)
      : (units[usualUnit] ?? units[`${usualUnit}s`] ?? MINUTE);
    return { amount: ms === undefined ? null : ms / unit, unit };
  });

  function set(amount: number | null, unit: number) {
    typed = { amount, unit, ms: amount === null ? undefined : Math.round(amount * unit) };
    onchange(typed.ms === undefined ? undefined : durationFromMs(typed.ms));
  }
</script>

<div class="row">
  <input
    {...control}
    {placeholder}
    type="number"
    min="0"
    max="100000000"
    step="any"
    bind:value={() => amount, (next) => set(next, unit)}
  />
  <select aria-label="{field.label}: unit" bind:value={() => unit, (next) => set(amount, next)}>
    {#each Object.entries(units) as [name, size] (name)}<option value={size}>{name}</option>{/each}
  </select>
</div>

<style>
  input {
    width: 7rem;
  }
</style>
