<!-- A complete form in a card: the form's fields, or the children, and the buttons. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Steady from '../parts/Steady.svelte';
  import { pageWarnings } from '../parts/warningList.svelte';
  import Warnings from '../parts/Warnings.svelte';
  import Fields from './Fields.svelte';
  import type { Form } from './form.svelte';
  import FormFrame from './FormFrame.svelte';

  interface Props {
    form: Form;
    verb: string; // "Save team"
    readonly?: boolean;
    onsaved?: () => void;
    oncancel?: () => void; // without it, the form offers "Discard" and stays open
    children?: Snippet;
  }
  const { form, verb, readonly = false, onsaved, oncancel, children }: Props = $props();
  let saved = $state(false);

  function cancel() {
    form.discard();
    oncancel?.();
  }

  function finish() {
    saved = true;
    onsaved?.();
  }
</script>

<FormFrame {form} onsaved={finish}>
  <div class="card">
    <fieldset class="body stack" role="none" disabled={readonly} inert={form.busy}>
      {#if children}{@render children()}{:else}<Fields {form} />{/if}
    </fieldset>
    {#if !readonly}
      <footer>
        <Warnings list={pageWarnings} />
        <span class="grow" role="status">
          {#if form.dirty}<span class="wide">Unsaved changes</span>{:else if saved}Saved{/if}
        </span>
        <div class="actions">
          {#if oncancel || form.dirty}<button type="button" onclick={cancel}>
              {oncancel ? 'Cancel' : 'Discard'}
            </button>{/if}
          <button class="go" aria-disabled={form.busy}>
            <Steady text={form.busy ? 'Saving…' : verb} fits={[verb, 'Saving…']} />
          </button>
        </div>
      </footer>
    {/if}
  </div>
</FormFrame>

<style>
  .card {
    overflow: visible;
  }
  footer {
    position: sticky;
    bottom: var(--tabbar);
    border-radius: 0 0 var(--round-2) var(--round-2);
    background: var(--paper);
  }
  fieldset :global(:is(input, select, textarea, button)) {
    scroll-margin-bottom: calc(var(--tabbar) + 5rem);
  }
</style>
