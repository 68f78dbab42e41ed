<script lang="ts">
  import type { InputProps } from '../fields';

  type Value = string | number;
  const { field, value, onchange, control }: InputProps<Value | Value[], 'choice'> = $props();
  const chosen = $derived([value ?? []].flat());
  const current = $derived(field.choices.find((choice) => (choice.value || '') === (value || '')));

  function toggle(one: Value) {
    if (!field.many) onchange(one);
    else onchange(chosen.includes(one) ? chosen.filter((other) => other !== one) : [...chosen, one]);
  }
</script>

{#if field.many || field.choices.some((choice) => choice.hint)}
  <div class="choices">
    {#each field.choices as choice (choice.value)}
      <label class="check">
        <input
          type={field.many ? 'checkbox' : 'radio'}
          name={control.id}
          required={field.required && !field.many}
          checked={field.many ? chosen.includes(choice.value) : choice === current}
          onchange={() => toggle(choice.value)}
        />
        <span class="grow">
          {choice.label}{#if choice.hint}<small>{choice.hint}</small>{/if}
        </span>
      </label>
    {/each}
  </div>
{:else}
  <select {...control} bind:value={() => current?.value ?? '', onchange}>
    {#if !current}<option value="">{value || field.placeholder || 'Choose…'}</option>{/if}
    {#each field.choices as choice (choice.value)}<option value={choice.value}>{choice.label}</option>{/each}
  </select>
{/if}
