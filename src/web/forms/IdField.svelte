<!-- A resource's ID. It follows the name and avoids IDs that are taken, unless the user types their own. -->
<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import type { Kind } from '../shell/names.svelte';
  import type { Form } from './form.svelte';
  import { followsName, freeId, idFor } from './ids';

  interface Props {
    form: Form;
    id?: string;
    nested: boolean; // the ID of a part, such as a checklist's item. Its own form derives it, and it can always change
    kinds?: Kind[];
    children: Snippet;
  }
  const { form, id, nested, kinds, children }: Props = $props();
  const item = $derived(form.value as unknown as { name: string; displayName: string });
  const name = $derived(item.displayName);
  let taken = $state(''); // a name that another resource has

  async function derive(name: string) {
    const before = item.name;
    const free = await freeId(kinds ?? [form.base.$typeName.split('.')[2].toLowerCase() as Kind], name);
    if (!form.creating || item.displayName !== name) return;
    if (free.nameTaken) taken = name;
    if (item.name === before && followsName(before, name)) item.name = free.id;
  }

  // If the lookup fails, saving reports an ID that is taken.
  $effect(() => {
    const current = name;
    if (!nested && form.creating && idFor(current))
      form.preparing = untrack(() => derive(current)).catch(() => undefined);
  });
</script>

{#if form.creating || nested}
  <details>
    <summary>
      <small>
        {#if id}ID <code data-technical>{id}</code>{:else}The ID is derived automatically.{/if}
        <span class="link">Change ID</span>
      </small>
    </summary>
    {@render children()}
  </details>
  {#if taken && taken === name}
    <small class="warn" role="status">This name is already in use. Another name is easier to tell apart.</small>
  {/if}
{:else}
  <small class="saved">ID <code data-technical>{id}</code></small>
{/if}

<style>
  details,
  .saved {
    display: block;
    margin-top: -0.5rem;
    overflow-wrap: anywhere;
  }
  summary {
    width: fit-content;
    min-height: 1.5rem;
  }
  details[open] > summary {
    margin-bottom: var(--s2);
  }
  .link {
    margin-left: var(--s1);
  }
</style>
