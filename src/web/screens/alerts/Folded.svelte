<!-- What a row of a folded list stands for besides its own alert, and the cause that it waits for. -->
<script lang="ts">
  import type { Alert } from '$proto/alert_pb';
  import { count } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';

  // The row's own link opens its identical alerts.
  const { alert, identical = 0 }: { alert: Alert; identical?: number } = $props();
</script>

{#if identical}<span class="badge you">{identical + 1} identical alerts<Icon name="right" /></span>{/if}
{#if alert.symptoms}
  <a class="badge you" href="/alerts?behind={alert.id}">
    +{count(alert.symptoms.alerts, 'symptom')} in {count(alert.symptoms.services, 'service')}<Icon name="right" />
  </a>
{:else if alert.symptom && !alert.symptom.endedAt}
  <a class="badge dim" href="/alerts/{alert.symptom.causeId}"><bdi>{alert.symptom.description}</bdi></a>
{/if}

<style>
  a {
    position: relative;
    z-index: 1;
    max-width: 100%;
    min-height: 1.5rem;
    white-space: normal;
  }
</style>
