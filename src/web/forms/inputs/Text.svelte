<script lang="ts">
  import type { InputProps } from '../fields';

  const { field, value, onchange, control }: InputProps<string, 'text'> = $props();
  const list = $derived(field.suggest && `${control.id}-suggestions`);
</script>

{#if field.rows}
  <textarea
    {...control}
    class={{ code: field.code }}
    rows={field.rows}
    spellcheck={!field.code}
    bind:value={() => value ?? '', onchange}></textarea>
{:else}
  <input
    {...control}
    class={{ code: field.code }}
    type={field.type ?? 'text'}
    {list}
    autocapitalize="off"
    bind:value={() => value ?? '', onchange}
  />
  {#if field.suggest}<datalist id={list}>
      {#each field.suggest() as text, i (i)}<option value={text}></option>{/each}
    </datalist>{/if}
{/if}

<style>
  .code {
    font-family: var(--mono);
  }
</style>
