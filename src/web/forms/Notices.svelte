<!-- What concerns a whole form: a restored draft, a concurrent edit, or an error that has no field. -->
<script lang="ts">
  import { word } from '../api/words';
  import Icon from '../parts/Icon.svelte';
  import { differences } from './conflicts';
  import type { Conflict, Form } from './form.svelte';

  const { form }: { form: Form } = $props();
  const LINES = 6;

  function linesOf({ key, theirs, before }: Conflict) {
    const own = [...form.mounted].filter(({ path, field }) => path === field.key).map(({ field }) => field);
    const lines = differences(form.fields.length ? form.fields : own, before, { ...before, [key]: theirs });
    return lines.length ? lines : [{ label: word(key.replace(/[A-Z]/g, '_$&').toUpperCase()), news: 'was changed' }];
  }
</script>

{#if form.restored}
  <div class="notice" role="status">
    <p>
      Your unsaved changes were restored.{#if [...form.mounted].some(({ field }) => field.kind === 'secret')}&#32;Enter
        secrets again: they are not stored.{/if}
    </p>
    <button type="button" class="compact" onclick={() => form.discard()}>Discard changes</button>
  </div>
{/if}
{#if form.conflicts}
  <div class="notice warn" role="alert" data-error>
    <div class="stack tight grow">
      <p>
        <b>Someone else saved changes while you were editing.</b> The form now combines their changes with yours. Review it
        and save again.
      </p>
      {#each form.conflicts as conflict (conflict.key)}
        {const lines = $derived(linesOf(conflict))}
        <div class="row wrap">
          <p>
            {#each lines.slice(0, LINES) as { label, news }, i (i)}
              <span class="difference"><b>{label}</b> <bdi dir="ltr">{news}</bdi>.</span>
            {/each}
            {#if lines.length > LINES}And {lines.length - LINES} more.{/if}
            {#if conflict.clashes}Saving replaces it with your value.{/if}
          </p>
          {#if conflict.clashes}<button type="button" class="compact" onclick={() => form.useTheirs(conflict)}>
              Use their value
            </button>{/if}
        </div>
      {/each}
    </div>
  </div>
{/if}
{#if form.error}<div class="notice warn" role="alert" data-error>
    <Icon name="warning" />
    <p>{form.error}</p>
  </div>{/if}

<style>
  .difference {
    display: block;
    overflow-wrap: anywhere;
  }
</style>
