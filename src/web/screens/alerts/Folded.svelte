<!-- What a row of a folded list stands for besides its own alert, and the cause that it waits for. -->
<script lang="ts">
  import { count } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';
  import type { Row } from './folding';

  // The row's own link opens its similar alerts.
  const { row }: { row: Row } = $props();
  const { alert, identical, differences } = $derived(row);
</script>

{#if identical}
  <span class="badge you">{identical + 1} similar alerts<Icon name="right" /></span>
  {#if differences}<small class="differences" data-technical><bdi>{differences}</bdi></small>{/if}
{/if}
{#if alert.symptoms}
  <a class="badge you" href="/alerts?behind={alert.id}">
    +{count(alert.symptoms.alerts, 'symptom')} in {count(alert.symptoms.services, 'service')}<Icon name="right" />
  </a>
{/if}
{#if alert.symptom && !alert.symptom.endedAt}
  {const { causeId, description, incidentId, place } = $derived(alert.symptom)}
  <a
    class="badge dim"
    href={!place ? `/alerts/${causeId}` : incidentId ? `/i/${incidentId}` : `/alerts?behind=${causeId}`}
  >
    <bdi>{description}</bdi>
  </a>
{/if}
{#if alert.unknownBecause}<small class="warn unknown"><bdi>{alert.unknownBecause}</bdi></small>{/if}

<style>
  .unknown {
    display: block;
    white-space: normal;
  }
  .differences {
    display: inline;
    white-space: normal;
    overflow-wrap: anywhere;
  }
  a {
    position: relative;
    z-index: 1;
    max-width: 100%;
    min-height: 1.5rem;
    white-space: normal;
  }
</style>
