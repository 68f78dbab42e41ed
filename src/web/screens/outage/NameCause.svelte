<!-- Offers to name the cause of alerts that began together, and reports what naming has done. -->
<script lang="ts">
  import type { AlertingService } from '$proto/alert_pb';
  import { numberOf } from '../../api/incident';
  import { link } from '../../api/link';
  import { MINUTE, moment } from '../../api/time';
  import { count, isolate } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { alerts } from '../alerts/alerts';
  import type { Naming } from './naming.svelte';
  import { alertsIn, ofTeams, serviceList, serviceName } from './words';

  // quiet: the screen has its own button for the dialog.
  const { naming, quiet = false }: { naming: Naming; quiet?: boolean } = $props();
  const APART_SHOWN = 3;
  const { around, onchange } = $derived(naming.screen());
  const result = $derived(naming.result);
  const alone = $derived($link.state === 'no quorum');
  const apart = $derived(around.alerting.filter(({ keptApart }) => keptApart));
  const began = $derived.by(() => {
    const rows = around.alerting,
      times = rows.map(({ alert }) => moment(alert!.triggeredAt));
    const minutes = Math.max(1, Math.ceil((Math.max(...times) - Math.min(...times)) / MINUTE));
    return `${count(new Set(rows.map(({ alert }) => alert!.service)).size, 'service')} began alerting within ${count(minutes, 'minute')}.`;
  });
  const outage = $derived(around.outages.find(({ cause }) => cause!.id === result?.cause!.id));
  const isUnattended = $derived(!!result?.unattended && !outage?.cause!.symptoms);

  const sending = new Sending();
  const holdToo = (row: AlertingService): Promise<boolean> =>
    sending.run(() => naming.name(around.proposedCause!, [row], around.alerting));
  const acknowledge = (alertId: string): Promise<boolean> =>
    sending.run(() => alerts.acknowledgeAlert({ alertId }).then(onchange));
  let undone = $state('');
  const undo = (behind: string): Promise<boolean> =>
    sending.run(async () => {
      // Services that were named earlier stay as they are.
      await alerts.releaseAlerts({ behind, services: result!.services, undo: true });
      undone = `The alerts of ${serviceList(result!.services)} no longer wait for ${behind}.`;
      naming.result = undefined;
      onchange();
    });
  const reveal = (element: HTMLElement): void => element.scrollIntoView({ block: 'center' });
</script>

{#if result}
  {const { id, service } = $derived(result.cause!)}
  <div {@attach reveal}>
    <div class={['notice', isUnattended || result.skipped.length || !result.services.length ? 'warn' : 'ok']}>
      <div class="grow" role="status">
        <p>
          {#if !result.services.length}<b>No alert is waiting for {serviceName(service)} because of this.</b>
          {:else if isUnattended}
            <b>The alerts of {serviceList(result.services)} keep paging</b> until somebody acknowledges
            <a class="link" href="/alerts/{numberOf(id)}">{id}</a>, because nobody is working on it.
          {:else}
            <b>You named {serviceName(service)} ({id}) as the cause.</b>
            {alertsIn(result.alerts, result.services.length)}{ofTeams(result.teams)} stopped paging.
          {/if}
        </p>
        {#each result.skipped as one (one.alertId)}
          <p>
            Skipped: <a class="link" href="/alerts/{numberOf(one.alertId)}">{one.alertId}</a>
            ({serviceName(one.service)}) <bdi>{one.reason}</bdi>.
          </p>
        {/each}
        {#if result.services.length}
          <div class="actions">
            {#if isUnattended}<button class="compact" onclick={() => acknowledge(id)}>Acknowledge {id}</button>{/if}
            <button class="compact" aria-disabled={sending.busy} onclick={() => undo(id)}>
              {isUnattended ? 'Undo' : 'Undo: page them again'}
            </button>
          </div>
        {/if}
      </div>
      <button class="square plain" aria-label="Dismiss" onclick={() => ((naming.result = undefined), (undone = ''))}>
        <Icon name="x" />
      </button>
    </div>
  </div>
{:else if undone}<p class="dim" role="status">{undone}</p>{/if}
<Problem text={sending.error} />
{#if naming.possible}
  {#each apart.slice(0, APART_SHOWN) as row (row.alert!.id)}
    {const name = $derived(`${serviceName(row.alert!.service)}${row.place && ` in ${isolate(row.place)}`}`)}
    <div class="outage-row">
      <p>
        <b>{name} still pages,</b> although it depends on {serviceName(around.proposedCause!.service)}:
        <a href="/alerts/{numberOf(row.alert!.id)}">{row.alert!.id}</a>
        <bdi>{row.reason}</bdi>.
      </p>
      <button
        class="compact"
        aria-label="Hold it too: {name}"
        aria-disabled={sending.busy}
        disabled={alone}
        onclick={() => holdToo(row)}
      >
        Hold it too
      </button>
    </div>
  {/each}
  {#if !quiet && !result}
    <div class="outage-row">
      <p>
        {began}
        <small>{alone ? 'Naming their cause needs a quorum.' : 'If they have one cause, the others can wait.'}</small>
      </p>
      <button class="compact" disabled={alone} onclick={() => (naming.asking = true)}>Name the cause</button>
    </div>
  {/if}
{/if}
{#if naming.asking}
  {#await import('./CauseDialog.svelte') then { default: CauseDialog }}<CauseDialog {naming} />{:catch}
    <Problem text="The form could not be loaded. Check your connection and reload." />
  {/await}
{/if}

<style>
  div .notice {
    flex-wrap: nowrap;
    align-items: start;
  }
  div .notice button {
    margin: 0;
  }
  .notice .grow > * + * {
    margin-top: var(--s2);
  }
</style>
