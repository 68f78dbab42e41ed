<!-- The entries of a dry run, in the server's words and order. -->
<script lang="ts">
  import { ConsequenceSeverity, type Consequence } from '$proto/preview_pb';
  import Icon from '../parts/Icon.svelte';

  const { consequences }: { consequences: Consequence[] } = $props();
  const PER_KIND = 3; // so that a hundred services do not hide a lost secret
  let expanded = $state(false);
  const shown = $derived(
    consequences.filter(({ kind, severity }, i) => {
      const earlier: Consequence | undefined = consequences[i - PER_KIND];
      return expanded || earlier?.kind !== kind || earlier?.severity !== severity;
    }),
  );
</script>

<ul class="list top">
  {#each shown as { severity, description, unpageable }, i (i)}
    {const warns = $derived(unpageable || severity === ConsequenceSeverity.WARNING)}
    <li>
      <span class={unpageable ? 'fire' : warns ? 'warn' : 'dim'}><Icon name={warns ? 'warning' : 'arrow'} /></span>
      <p class="grow">
        {#if warns}<span class="off">Warning:</span>{/if}
        {description}
      </p>
    </li>
  {/each}
  {#if shown.length < consequences.length}
    <li>
      <p>
        <button type="button" class="link" onclick={() => (expanded = true)}>
          Show {consequences.length - shown.length} more
        </button>
      </p>
    </li>
  {/if}
</ul>

<style>
  li p {
    margin: 0;
    color: var(--ink);
    position: relative;
    overflow-wrap: anywhere;
  }
  :global(.boxed) > .list > li {
    padding-inline: 0.75rem;
  }
</style>
