<!-- The lifecycle board: what runs, and who owns it. -->
<script lang="ts">
  import { Stage, type BoardEntry } from '$proto/service_pb';
  import { all } from '../api/client';
  import { query } from '../api/live';
  import { localDate, moment } from '../api/time';
  import { changes, count } from '../api/words';
  import Fault from '../parts/Fault.svelte';
  import Loading from '../parts/Loading.svelte';
  import Mark from '../parts/Mark.svelte';
  import Person from '../parts/Person.svelte';
  import Title from '../parts/Title.svelte';
  import { offer } from '../shell/actions.svelte';
  import { me, nameOf } from '../shell/who.svelte';
  import '../style/sheets.css';
  import { services, stageName, stages } from './services/stages';

  const board = query(
    () => all((pageToken) => services.getBoard({ pageToken, pageSize: 1000 }), (page) => page.entries), changes('service', 'checklist'));

  let filter = $state(''), field = $state<HTMLInputElement>();
  const entries = $derived($board.data ?? []);
  const found = $derived(entries.filter((e) =>
    [e.service, e.displayName, e.team, e.boardGroup, e.manager, nameOf(e.manager)].join('\n').toLowerCase().includes(filter.trim().toLowerCase())));
  const within = (stage: Stage, some = found) => some.filter((e) => e.stage === stage);
  // By name, and those without a group last.
  const groups = (some: BoardEntry[]) => [...new Set(some.map((e) => e.boardGroup))].sort((a, b) => +!a - +!b || a.localeCompare(b));
  // Stages stand side by side while that fits on about a screen, and else one above the other.
  const columns = $derived(stages.every((stage) => within(stage, entries).length <= 12));

  offer(() => [entries.length > 0 && { label: 'Filter the services', key: '/', cli: 'service board', run: () => field?.focus() }]);
</script>

<Title text="Services" />

<main class="page">
  {#if !$board.data}
    <Loading title="Services" error={$board.error} />
  {:else}
    <header>
      <div>
        <h1>{entries.length ? `${count(entries.length, 'service')}, ${within(Stage.PRODUCTION, entries).length} in production` : 'There is no service yet'}</h1>
        <p class="dim">{#if entries.length}What runs, and who owns it{:else}Make one with <code>watchfire service create NAME --stage prototype</code>{/if}</p>
      </div>
      {#if entries.length}<input type="search" aria-label="Filter" placeholder="Name, team or owner" bind:this={field} bind:value={filter} />{/if}
    </header>

    <div class={{ columns }}>
      {#each [...stages, Stage.UNSPECIFIED] as stage (stage)}
        {const here = $derived(within(stage))}
        {#if here.length || (stage && (columns || !filter))}
          <section class={['band', { loose: !stage }]}>
            <h2 class={{ dim: !here.length }}>{stageName(stage)} <small>{here.length}</small></h2>
            <div>
              {#each groups(here) as group (group)}
                {#if group || here.some((e) => e.boardGroup)}<h3><bdi>{group || 'other'}</bdi></h3>{/if}
                <ul>
                  {#each here.filter((e) => e.boardGroup === group) as e (e.service)}
                    <li class={{ mine: e.manager === me.name }}>
                      <a href="/services/{e.service}" title={e.displayName} data-row><bdi>{e.displayName || e.service}</bdi></a>
                      <small>{#if e.manager}<Person user={e.manager} />{:else}No owner{/if}{e.team && ` · ${e.team}`}</small>
                      {#if stage === Stage.PRODUCTION && !e.policy}<small><Fault>Pages nobody</Fault></small>
                      {:else if stage === Stage.SUNSET}<small><Mark shape="tick" /> {localDate(moment(e.since))}</small>
                      {:else if e.owed}<small>Owes {count(e.owed, 'point')}</small>
                      {:else if e.nextPoints}<small>{e.nextDone === e.nextPoints ? 'Ready to advance' : `${e.nextDone} of ${e.nextPoints} to advance`}</small>{/if}
                    </li>
                  {/each}
                </ul>
              {/each}
            </div>
          </section>
        {/if}
      {/each}
      {#if filter && !found.length}<p class="none" role="status">No service matches</p>{/if}
    </div>
  {/if}
</main>

<style>
  input { flex: none; width: 16rem; min-height: var(--touch); padding: 0 var(--s3); border: 1px solid var(--edge); border-radius: var(--round); background: var(--paper); }
  .band { display: grid; grid-template-columns: 11rem minmax(0, 1fr); align-items: start; padding: var(--s3) 0; border-top: 1px solid var(--line); }
  .band h2 { justify-content: start; align-items: baseline; gap: var(--s2); margin: 0; padding: var(--s2) 0; }
  h3 { padding: var(--s2) 0; color: var(--ink-2); font-size: var(--small); font-weight: 400; line-height: calc(1.5 * var(--text)); }
  ul { display: grid; grid-template-columns: repeat(auto-fill, minmax(13rem, 1fr)); gap: var(--s2); }
  li { position: relative; padding: var(--s2) var(--s3); border-radius: var(--round); background: var(--wash); }
  .mine { background: var(--you-wash); }
  li > * { display: block; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
  a { font-weight: 600; text-decoration: none; }
  a::after { content: ""; position: absolute; inset: 0; }
  li:hover a { text-decoration: underline; }
  @media (min-width: 64rem) {
    .columns { display: grid; grid-template-columns: repeat(6, minmax(0, 1fr)); gap: var(--s6) var(--s2); }
    .columns .band { display: block; padding: 0; border-top-width: 4px; }
    .columns .band:not(.loose) ul { grid-template-columns: minmax(0, 1fr); }
    .columns .loose, .columns .none { grid-column: 1 / -1; border-top-width: 1px; }
    .columns .loose ul { grid-template-columns: repeat(6, minmax(0, 1fr)); }
    .columns h3:first-child { padding-top: 0; }
  }
  @media (max-width: 63.99rem) { .band { display: block; padding-top: var(--s1); } }
  @media (max-width: 47.99rem) {
    input { width: 100%; }
    ul { grid-template-columns: repeat(2, minmax(0, 1fr)); }
  }
</style>
