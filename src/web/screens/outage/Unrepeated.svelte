<!-- The open alerts that a source has not repeated since it came back, and the button that resolves them all. -->
<script lang="ts">
  import type { SilentSource } from '$proto/alert_pb';
  import { numberOf } from '../../api/incident';
  import { count } from '../../api/words';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { me } from '../../shell/who.svelte';
  import { resolveAll } from '../alerts/bulk';
  import './rows.css';

  const { source, onchange }: { source: SilentSource; onchange: () => void } = $props();
  const LINKS = 8;
  const ids = $derived(source.unrepeatedAlertIds);
  const sending = new Sending();
</script>

{#if ids.length}
  <div class="outage-row">
    <p>
      <b><bdi>{source.description}</bdi></b>
      {ids.length === 1 ? 'It stays' : 'They stay'} open until somebody resolves {ids.length === 1 ? 'it' : 'them'}.
      <small>
        {#each ids.slice(0, LINKS) as id (id)}<a href="/alerts/{numberOf(id)}">{id}</a>{/each}
        {ids.length > LINKS ? `and ${ids.length - LINKS} more` : ''}
      </small>
    </p>
    {#if me.responds}
      <button
        class="compact"
        aria-disabled={sending.busy}
        onclick={() => sending.run(() => resolveAll(ids).finally(onchange))}
      >
        Resolve {count(ids.length, 'stale alert')}
      </button>
    {/if}
  </div>
{/if}
<Problem text={sending.error} />

<style>
  a {
    display: inline-block;
    margin-right: var(--s2);
    line-height: 1.5rem;
  }
</style>
