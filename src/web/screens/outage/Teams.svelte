<!-- Services by team, with the time at which each team would be paged, and the button that pages it now. -->
<script lang="ts" generics="Service extends Pick<OutageService, 'service' | 'team' | 'waiting' | 'pagesAt' | 'behind'>">
  import type { Snippet } from 'svelte';
  import type { OutageService } from '$proto/alert_pb';
  import { moment, now } from '../../api/time';
  import { count, isolate } from '../../api/words';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { teamTitle } from '../../shell/teams.svelte';
  import { me } from '../../shell/who.svelte';
  import { alerts } from '../alerts/alerts';
  import { serviceList, serviceName, timeAhead } from './words';

  interface Props {
    services: Service[]; // ordered by team
    label: string;
    onchange?: () => void;
    children: Snippet<[Service]>;
  }
  interface Row {
    key: string;
    team: string;
    services: Service[];
  }
  const { services, label, onchange, children }: Props = $props();

  // Each service without a team gets a row.
  const rows = $derived.by(() => {
    const all: Row[] = [];
    for (const one of services) {
      if (one.team && one.team === all.at(-1)?.team) all.at(-1)!.services.push(one);
      else all.push({ key: one.team || `/${one.service}`, team: one.team, services: [one] });
    }
    return all;
  });

  const sending = new Sending();
  let said = $state('');
  async function page({ team, services }: Row): Promise<void> {
    const done = [];
    for (const behind of new Set(services.flatMap((one) => one.behind)))
      done.push(await alerts.releaseAlerts({ behind, team, services: team ? [] : [services[0].service] }));
    const released = done.reduce((sum, one) => sum + one.released, 0);
    said = released
      ? `${count(released, 'alert')} of ${serviceList([...new Set(done.flatMap((one) => one.services))])} stopped waiting.`
      : 'These alerts had already stopped waiting.';
  }
</script>

<ul aria-label={label}>
  {#each rows as row (row.key)}
    {const name = $derived(row.team ? isolate(teamTitle(row.team)) : '')}
    {const times = $derived(row.services.flatMap(({ pagesAt }) => (pagesAt ? [moment(pagesAt)] : [])))}
    {const waits = $derived(row.services.some(({ waiting }) => waiting))}
    <li>
      <div class="row">
        <p class="grow">
          <b>{name || 'No team'}</b>
          {#if waits && times.length}<small>
              Would page {timeAhead(Math.min(...times), $now).replace(/^at /, '')}
            </small>{/if}
        </p>
        {#if me.responds && waits}
          <button
            class="compact"
            aria-label="Page them: {name || serviceName(row.services[0].service)}"
            aria-disabled={sending.busy}
            onclick={() => sending.run(() => page(row).finally(onchange))}
          >
            Page them
          </button>
        {/if}
      </div>
      {#each row.services as service (service.service)}<div class="service">{@render children(service)}</div>{/each}
    </li>
  {/each}
</ul>
<Problem text={sending.error} />
<p class="said dim" role="status">{said}</p>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 20rem), 1fr));
    column-gap: var(--s5);
  }
  li {
    padding-block: var(--s2);
    border-top: 1px solid var(--line);
  }
  .service {
    margin-top: var(--s1);
    font-size: var(--small);
    line-height: 1.5rem;
  }
  .said:not(:empty) {
    padding-bottom: var(--s2);
    font-size: var(--small);
  }
</style>
