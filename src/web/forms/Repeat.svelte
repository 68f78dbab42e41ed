<!-- An ordered list of nested messages. -->
<script lang="ts">
  import Icon from '../parts/Icon.svelte';
  import Fields from './Fields.svelte';
  import type { AnyField } from './fields';
  import type { Form } from './form.svelte';
  import { getAt, join, setAt } from './values';

  const { form, field, path }: { form: Form; field: Extract<AnyField, { kind: 'repeat' }>; path: string } = $props();
  const items = $derived((getAt(form.value, path) ?? []) as object[]);

  function splice(start: number, count: number, ...added: object[]) {
    setAt(form.value, path, [...items.slice(0, start), ...added, ...items.slice(start + count)]);
    form.errors = {}; // they refer to positions
  }
</script>

{#each items as item, i (item)}
  {const name = $derived(`${field.noun} ${i + 1}`)}
  <div class="item" role="group" aria-label={name}>
    <div class="row">
      <b class="grow">{name}</b>
      {#if i > 0}<button
          type="button"
          class="plain compact"
          aria-label="Move up {name}"
          onclick={() => splice(i - 1, 2, item, items[i - 1])}
        >
          Move up
        </button>{/if}
      <button type="button" class="square plain" aria-label="Remove {name}" onclick={() => splice(i, 1)}>
        <Icon name="x" />
      </button>
    </div>
    <Fields {form} fields={field.fields} at={join(path, i)} />
  </div>
{/each}
{#if items.length < (field.max ?? Infinity)}
  <div>
    <button type="button" class="compact add" onclick={() => splice(items.length, 0, field.blank?.() ?? {})}>
      <Icon name="plus" />Add {field.noun}
    </button>
  </div>
{/if}

<style>
  .item {
    margin-bottom: 0.25rem;
    padding: 0.25rem 0.75rem 0.75rem;
    border: 1px solid var(--line);
    border-radius: 0.5rem;
    background: var(--canvas);
  }
  b {
    font-size: var(--small);
  }
  b::first-letter {
    text-transform: uppercase;
  }
</style>
