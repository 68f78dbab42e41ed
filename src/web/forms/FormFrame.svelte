<!-- The <form> element: submits, shows the notices, and brings the first error into view. -->
<script lang="ts">
  import { tick, type Snippet } from 'svelte';
  import { reveal } from '../parts/reveal';
  import type { Form } from './form.svelte';
  import Notices from './Notices.svelte';

  const { form, id, onsaved, children }: { form: Form; id?: string; onsaved?: () => void; children: Snippet } =
    $props();
  let element: HTMLFormElement | null;

  function unfold(inner: Element) {
    for (const fold of element?.querySelectorAll('details') ?? []) fold.open ||= fold.contains(inner);
  }

  async function onsubmit(event: Event) {
    event.preventDefault();
    const saved = await form.submit();
    if (!element) return; // the user has left the page
    if (saved) return onsaved?.();
    await tick();
    const errors = [...element.querySelectorAll('[data-error]')];
    errors.forEach(unfold);
    errors[0]?.closest('.field')?.querySelector<HTMLElement>('input, select, textarea')?.focus();
    if (errors.length) reveal(errors[0]);
  }
</script>

<form
  {id}
  class="stack"
  autocomplete="off"
  bind:this={element}
  {onsubmit}
  oninvalidcapture={(event) => unfold(event.target as Element)}
>
  <Notices {form} />
  {@render children()}
</form>
