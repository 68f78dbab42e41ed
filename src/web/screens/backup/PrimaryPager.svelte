<!-- One primary pager: the report of takeovers, and its connection. -->
<script lang="ts">
  import type { Takeover } from '$proto/primary_pager_pb';
  import { query } from '../../api/live';
  import { local, moment } from '../../api/time';
  import { capitalise, changes, count } from '../../api/words';
  import { linkTo, titleOf, type Column } from '../../forms/resource';
  import Table from '../../forms/Table.svelte';
  import PageHead from '../../parts/PageHead.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { me } from '../../shell/who.svelte';
  import Connection from './Connection.svelte';
  import InShadowMode from './InShadowMode.svelte';
  import { followShadowMode } from './shadow';
  import { primaryPagers, vendorOf, waitOf } from './status';

  const { name }: { name: string } = $props();
  let pageToken = $state('');
  const answer = query(
    async () => {
      const [{ primaryPager }, report] = await Promise.all([
        primaryPagers.getPrimaryPager({ name }),
        primaryPagers.listTakeovers({ primaryPager: name, pageSize: 25, pageToken }),
      ]);
      return { pager: primaryPager!, report };
    },
    changes('primaryPager'),
    5000,
  );
  const pager = $derived($answer.data?.pager),
    report = $derived($answer.data?.report);
  // Derived through a string, so that the pager's own refreshes read no statuses.
  const names = $derived(pager?.services.join() ?? '');
  const shadow = $derived(followShadowMode(names ? names.split(',') : []));
  const promise = $derived.by(() => {
    const silent = $shadow.data?.length;
    if (!pager || pager.disabled || silent === undefined || silent === pager.services.length) return '';
    return `${silent ? 'For its live services, ' : ''}Watchfire pages if nobody acknowledges in ${vendorOf(pager)} within ${waitOf(pager)}.`;
  });
  const columns: Column<Takeover>[] = [
    { label: 'Alert', cell: ({ summary, alertId }) => ({ text: summary, note: alertId, href: `/alerts/${alertId}` }) },
    { label: 'Service', cell: ({ service }) => linkTo('/services', service) },
    { label: 'Reason', cell: ({ description, at }) => ({ text: capitalise(description), note: local(moment(at)) }) },
  ];

  function turn(token: string) {
    pageToken = token;
    void answer.reload();
  }
</script>

<main class="page">
  <PageHead title={pager ? titleOf(pager) : 'Primary pager'} text={promise} parent={['Backup pager', '/backup-pager']}>
    {#if pager && me.admin}<a class="button" href="/backup-pager/{name}/edit">Edit</a>{/if}
  </PageHead>
  <Problem text={$answer.error} />
  <InShadowMode services={$shadow.data} />
  {#if pager?.condition && report}
    <div class="columns">
      <section class="card">
        <header>
          <h2 class="grow">Backup pager needed</h2>
          <span>{pager.condition.takeovers} of {count(Number(pager.condition.alerts), 'alert')}</span>
        </header>
        {#if report.takeovers.length}<Table items={report.takeovers} {columns} />
        {:else}<p class="body dim">Each alert for which Watchfire takes over is listed here.</p>{/if}
        {#if pageToken || report.nextPageToken}
          <footer>
            {#if pageToken}<button onclick={() => turn('')}>Newest</button>{/if}
            {#if report.nextPageToken}<button onclick={() => turn(report.nextPageToken)}>Older</button>{/if}
          </footer>
        {/if}
      </section>
      <Connection {pager} status={pager.condition} />
    </div>
  {/if}
</main>
