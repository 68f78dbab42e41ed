<script lang="ts">
  import type { InputProps } from '../fields';

  const { field, value, onchange, control }: InputProps<number | bigint, 'number'> = $props();
  let typed = $state(false);

  // The placeholder names the default that a stored 0 stands for.
  const get = () => (value === undefined || (!value && field.placeholder && !typed) ? null : globalThis.Number(value));

  function set(number: number | null) {
    typed = true;
    onchange(number ?? undefined);
  }
</script>

<div class="row">
  <input
    {...control}
    type="number"
    step={field.decimals ? 'any' : 1}
    bind:value={get, set}
    min={field.min ?? (field.decimals ? undefined : 0)}
    max={field.max ?? (field.decimals ? undefined : 2 ** 31 - 1)}
  />
  {#if field.unit}<span class="dim">{field.unit}</span>{/if}
</div>

<style>
  input {
    width: 7rem;
  }
</style>
