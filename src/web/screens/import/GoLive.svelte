<!-- Checks each service against the old pager, and ends its shadow mode. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { MigrationService, type GoLiveCheck } from '$proto/migration_pb';
  import { ServiceService } from '$proto/service_pb';
  import { all, client } from '../../api/client';
  import { query } from '../../api/live';
  import { count } from '../../api/words';
  import Dialog from '../../parts/Dialog.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Name from '../../parts/Name.svelte';
  import PageHead from '../../parts/PageHead.svelte';
  import Problem from '../../parts/Problem.svelte';
  import Segments from '../../parts/Segments.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { resourceName } from '../../shell/names.svelte';
  import { checksOf, some, type Check } from './checks';
  import Confirmations from './Confirmations.svelte';
  import { replay } from './history';
  import { PAGERS, preview } from './importer';
  import { migration } from './migration.svelte';
  import Notes from './Notes.svelte';
  import ReplayReport from './ReplayReport.svelte';

  const PAGE = 50;
  const services = client(ServiceService);
  const answer = query(
    async () => ({
      services: await all(
        (pageToken) => client(MigrationService).listGoLiveChecks({ pageToken }),
        (page) => page.services,
      ),
      keys: await all(
        (pageToken) => services.listRoutingKeys({ pageToken, pageSize: 1000 }),
        (page) => page.keys,
      ),
    }),
    ({ what }) => what.case === 'config',
    0,
    (data) => data.services.length,
  );
  const comparing = new Sending();
  let progress = $state<number>(),
    shown = $state(PAGE),
    leaving = $state.raw<GoLiveCheck>();

  const imported = $derived(
    new Set(migration.compared?.resources.filter(({ kind }) => kind === 'service').map(({ name }) => name)),
  );
  const known = $derived($answer.data?.services ?? []);
  const routing = $derived(new Set(known.flatMap(({ policies, routedFrom }) => (policies.length ? routedFrom : []))));
  // Services that only record suppressed alerts never page, so they are only named below the cards.
  const rows = $derived(
    known
      .filter(({ service, policies }) => policies.length || routing.has(service))
      .filter(
        ({ service, shadow, shadowTargets }) =>
          shadow || shadowTargets.length || imported.has(service) || migration.wentLive.includes(service),
      )
      .sort((a, b) => Number(!a.policies.length) - Number(!b.policies.length)),
  );
  const withoutPolicy = $derived(
    known.filter(({ service, shadow, policies }) => shadow && !policies.length && !routing.has(service)),
  );
  const hasHistory = $derived(migration.pager !== 'grafana-oncall');
  const checks = (row: GoLiveCheck): Check[] =>
    checksOf(row, $answer.data!.keys, migration.compared, migration.replay?.alerts).filter(
      ({ label }) => hasHistory || label !== 'Replay',
    );

  function listOf(file?: File): FileList {
    const transfer = new DataTransfer();
    if (file) transfer.items.add(file);
    return transfer.files;
  }

  function forget(): void {
    migration.compared = migration.replay = progress = undefined;
  }

  function compare(event?: SubmitEvent): void {
    event?.preventDefault();
    void comparing.run(async () => {
      const { pager, dump, keys, history } = migration;
      forget();
      answer.reload();
      const compared = (migration.compared = await preview(pager, dump!, pager === 'opsgenie' ? keys : undefined));
      if (history && hasHistory)
        migration.replay = await replay(history, pager, compared, (share) => (progress = share));
    });
  }

  async function goLive(name: string): Promise<void> {
    migration.wentLive = [...migration.wentLive, name];
    await services.updateService({ service: { name, shadow: false }, updateMask: { paths: ['shadow'] } });
  }

  onMount(() => migration.dump && compare()); // rules may have changed since the last visit
</script>

{#snippet shadowTargets({ shadowTargets }: GoLiveCheck)}
  {#if shadowTargets.length}
    <p class="warn">
      Alerts that it routes to <bdi>{some(shadowTargets.map((name) => resourceName('service', name)))}</bdi> page nobody until
      shadow mode ends there too.
    </p>
  {/if}
{/snippet}

{#snippet fileField(label: string, key: 'dump' | 'history')}
  <label class="field">
    <span>{label}</span>
    <input
      type="file"
      required={key === 'dump'}
      bind:files={() => listOf(migration[key]), (files) => (migration[key] = files?.[0])}
    />
  </label>
{/snippet}

<main class="page">
  <PageHead title="Go live" text="Check each service against your old pager, then let it page.">
    <a class="button" href="/settings/import">Import again</a>
  </PageHead>
  <Confirmations />

  <div class="stack">
    <form class="card" onsubmit={compare} onchange={forget}>
      <header><h2>Compare with your old pager</h2></header>
      <fieldset class="body stack" disabled={comparing.busy}>
        <Segments label="Pager" choices={PAGERS} bind:value={migration.pager} />
        <div class="checks files">
          {@render fileField(`Dump of ${PAGERS[migration.pager]}`, 'dump')}
          {#if hasHistory}{@render fileField('Alert history (optional)', 'history')}{/if}
        </div>
        <small>
          {#if hasHistory}
            For the last 30 days of alerts, run the export script with <code data-technical>
              --history history.jsonl
            </code>.
          {/if}
          The comparison stores nothing and pages nobody.
        </small>
        <Problem text={comparing.error} />
        <div>
          <button class={{ go: !migration.compared }}>{migration.compared ? 'Compare again' : 'Compare'}</button>
          {#if comparing.busy}<progress value={progress ?? 0} aria-label="Comparing"></progress>{/if}
        </div>
      </fieldset>
    </form>

    {#if migration.replay}<ReplayReport replay={migration.replay} />{/if}

    <Problem text={$answer.error} />
    {#each rows.slice(0, shown) as row (row.service)}
      {const results = $derived(checks(row))}
      <section class="card" aria-label={resourceName('service', row.service)}>
        <header>
          <h2 class="grow"><a href="/services/{row.service}"><Name kind="service" id={row.service} /></a></h2>
          {#if row.shadow}
            <button
              class={['compact', { go: results.every(({ tone }) => tone === 'ok') }]}
              onclick={() => (leaving = row)}
            >
              Go live
            </button>
          {:else}
            <span class="badge ok">Live</span>
          {/if}
        </header>
        <div class="body stack tight">
          <dl class="checks">
            {#each results as { label, tone, text, href } (label)}
              <div>
                <dt><small>{label}</small></dt>
                <dd class={tone}>
                  {#if tone}<Icon name={tone === 'ok' ? 'check' : 'warning'} />{/if}
                  {#if href}<a {href}><bdi>{text}</bdi></a>{:else}<bdi>{text}</bdi>{/if}
                </dd>
              </div>
            {/each}
          </dl>
          {#each results.filter(({ advice }) => advice) as { label, advice } (label)}<small>{advice}</small>{/each}
          {@render shadowTargets(row)}
        </div>
      </section>
    {:else}
      {#if $answer.data && !withoutPolicy.length}<p class="card empty">No service is waiting in shadow mode.</p>{/if}
    {/each}
    {#if rows.length > shown}<button onclick={() => (shown += PAGE)}>Show more services</button>{/if}
    {#if withoutPolicy.length}
      <div class="notice warn">
        <p>
          {count(withoutPolicy.length, 'service is', 'services are')} still in shadow mode, without an escalation policy:
          <bdi>
            {some(
              withoutPolicy.map(({ service }) => resourceName('service', service)),
              10,
            )}
          </bdi>. Give a
          <a href="/services">service</a> a policy if it should page.
        </p>
      </div>
    {/if}
    {#if migration.compared}<Notes preview={migration.compared} />{/if}
  </div>
</main>

{#if leaving}
  <Dialog
    title="Go live with {resourceName('service', leaving.service)}?"
    verb="Go live"
    submit={() => goLive(leaving!.service)}
    onclose={() => (leaving = undefined)}
  >
    <p>Its alerts will page. Alerts that are still open page at once, so resolve stale alerts first.</p>
    {#each checks(leaving).filter(({ tone }) => tone !== 'ok') as { label, tone, text, advice } (label)}
      <p class={tone}><b>{label}:</b> <bdi>{text}</bdi>{advice ? `. ${advice}` : ''}</p>
    {/each}
    {@render shadowTargets(leaving)}
  </Dialog>
{/if}

<style>
  .page {
    max-width: 56rem;
  }
  .checks {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(9rem, 1fr));
    gap: 0.75rem 1rem;
  }
  .files {
    grid-template-columns: repeat(auto-fit, minmax(15rem, 1fr));
  }
  dd {
    display: flex;
    gap: 0.375rem;
    font-size: var(--small);
  }
  dd a {
    color: inherit;
    text-decoration: underline;
  }
  input {
    padding: 0.375rem;
    font-size: var(--small);
  }
</style>
