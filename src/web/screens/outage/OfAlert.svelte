<!-- The outage on an alert's screen: the cause that it waits for, its own symptoms, and naming it as the cause. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Alert, GetOutageResponse, ServiceSymptoms } from '$proto/alert_pb';
  import { numberOf } from '../../api/incident';
  import { link } from '../../api/link';
  import Icon from '../../parts/Icon.svelte';
  import Name from '../../parts/Name.svelte';
  import Cause from './Cause.svelte';
  import NameCause from './NameCause.svelte';
  import { Naming } from './naming.svelte';
  import Teams from './Teams.svelte';
  import './rows.css';

  const { around, alert, onchange }: { around: GetOutageResponse; alert: Alert; onchange: () => void } = $props();
  const naming = new Naming(() => ({ around, shown: [alert], onchange }));
  const own = $derived(around.outages.find(({ cause }) => cause!.id === alert.id));
  const waitsFor = $derived(
    alert.symptom?.endedAt
      ? undefined
      : around.outages.find(({ cause, placeHold }) => !placeHold && cause!.id === alert.symptom?.causeId),
  );
  const symptoms = $derived(own?.services.map((one) => ({ ...one, behind: [alert.id] })) ?? []);

  const countsOf = ({ waiting, released, resolved, unknown }: ServiceSymptoms): string =>
    [
      waiting && `${waiting} waiting`,
      released && `${released} no longer waiting`,
      resolved > unknown && `${resolved - unknown} recovered`,
      unknown && `${unknown} unknown`,
    ]
      .filter(Boolean)
      .join(', ');
  const linkTo = ({ service, waiting, released, alerts }: ServiceSymptoms): string =>
    waiting + released > 1 || !alerts.length ? `/alerts?service=${service}` : `/alerts/${numberOf(alerts[0].id)}`;
</script>

<NameCause {naming} quiet={!!alert.symptoms} />
{#if waitsFor}<Cause outage={waitsFor} undoable={false} {onchange} />{/if}
{#if own}
  <Cause outage={own} isShown undoable={naming.result?.cause?.id !== alert.id} {onchange} />
  <details open={untrack(() => !!alert.symptoms)}>
    <summary>
      <h2 class="grow">Symptoms by team</h2>
      <Icon name="down" />
    </summary>
    <Teams services={symptoms} label="Symptoms of {alert.id}" {onchange}>
      {#snippet children(one)}
        <a class="link" href={linkTo(one)}><Name kind="service" id={one.service} /></a>: {countsOf(one)}
      {/snippet}
    </Teams>
    {#if naming.possible}
      <button class="compact" disabled={$link.state === 'no quorum'} onclick={() => (naming.asking = true)}>
        Hold more alerts
      </button>
    {/if}
  </details>
{/if}

<style>
  summary {
    display: flex;
    align-items: center;
    gap: var(--s3);
    min-height: var(--touch-2);
  }
</style>
