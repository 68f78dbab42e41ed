<!-- Shows fields of a form. `at` is the path of the nested message that holds them, such as "layers.0". -->
<script lang="ts">
  import Field from './Field.svelte';
  import type { AnyField } from './fields';
  import type { Form } from './form.svelte';
  import { getAt } from './values';

  const { form, fields = form.fields, at = '' }: { form: Form; fields?: AnyField[]; at?: string } = $props();
</script>

<div class="fields">
  {#each fields as field, i (i)}
    {#if field.when?.(getAt(form.value, at) ?? {}) ?? true}
      <div class={{ whole: !field.half }}><Field {form} {field} {at} /></div>
    {/if}
  {/each}
</div>

<style>
  div {
    min-width: 0;
  }
  .whole {
    grid-column: 1 / -1;
  }
</style>
