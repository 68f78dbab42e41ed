<!-- The lifecycle: services by stage and group, each stage's checklist, and what the chosen service still lacks. -->
<script lang="ts">
  import { ChecklistService } from '$proto/checklist_pb';
  import { Stage, type BoardEntry } from '$proto/service_pb';
  import { all, client } from '../../api/client';
  import { query } from '../../api/live';
  import { localDate, moment } from '../../api/time';
  import { changes, count } from '../../api/words';
  import { matches } from '../../forms/pages';
  import Icon from '../../parts/Icon.svelte';
  import PageHead from '../../parts/PageHead.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { param } from '../../shell/router.svelte';
  import { inTeam, teamTitle } from '../../shell/teams.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import Readiness from './Readiness.svelte';
  import { lifecyclePath, services, stageName, stages } from './stages';

  const SHOWN = 200; // for each stage
  const board = query(
    () =>
      all(
        (pageToken) => services.getBoard({ pageToken, pageSize: 1000 }),
        (page) => page.entries,
      ),
    changes('service', 'checklist', 'policy', 'runbook'),
    0,
    ({ length }) => length,
  );
  const checklists = query(() => client(ChecklistService).listChecklists({}), changes('checklist'));
  const search = param('q'),
    chosen = param('service');
  const entries = $derived($board.data ?? []);
  const found = $derived(
    entries.filter((e) =>
      matches(
        [e.service, e.displayName, e.team, teamTitle(e.team), e.boardGroup, e.manager, nameOf(e.manager)].join(' '),
        search.value,
      ),
    ),
  );

  function close(): void {
    document.querySelector<HTMLElement>('[data-row][aria-current]')?.focus();
    chosen.value = '';
  }

  // By name, and services without a group last.
  const groups = (some: BoardEntry[]) =>
    [...new Set(some.map((e) => e.boardGroup))].sort((a, b) => +!a - +!b || a.localeCompare(b));
</script>

{#snippet tile(e: BoardEntry)}
  <li class={{ mine: e.manager ? e.manager === me.name : inTeam(e.team) }}>
    <a
      href={lifecyclePath(e.service) + (search.value && `&q=${encodeURIComponent(search.value)}`)}
      aria-current={e.service === chosen.value || undefined}
      data-row
    >
      <b><bdi>{e.displayName || e.service}</bdi></b>
    </a>
    <small><bdi>{[nameOf(e.manager), teamTitle(e.team)].filter(Boolean).join(' · ') || 'No owner'}</bdi></small>
    {#if e.stage === Stage.PRODUCTION && !e.policy}<small class="warn">No escalation policy</small>
    {:else if e.stage === Stage.SUNSET}<small>Since {localDate(moment(e.since))}</small>
    {:else if e.owed}<small>{count(e.owed, 'checklist item')} due</small>
    {:else if e.nextPoints}<small>
        {e.nextDone === e.nextPoints ? 'Ready to advance' : `${e.nextDone} of ${e.nextPoints} to advance`}
      </small>{/if}
  </li>
{/snippet}

{#snippet checklist(stage: Stage)}
  {const name = $derived(Stage[stage].toLowerCase())}
  {const saved = $derived($checklists.data?.checklists.find((one) => one.name === name))}
  {#if saved}
    <small>
      <a href="/checklists/{name}">
        <bdi>{saved.displayName || 'Checklist'}</bdi>, {count(saved.points.length, 'item')}
      </a>
    </small>
  {:else}
    {const builtIn = $derived(stage === Stage.PRODUCTION)}
    {#if builtIn}<small>Built-in checklist</small>{/if}
    {#if me.admin}
      <small>
        <a href="/checklists/new?name={name}">
          {builtIn ? 'Replace' : 'Add'} checklist<span class="off">: {stageName(stage)}</span>
        </a>
      </small>
    {/if}
  {/if}
{/snippet}

<main class="page">
  <PageHead
    title="Lifecycle"
    text={$board.data &&
      `${count(entries.length, 'service')}, ${entries.filter((e) => e.stage === Stage.PRODUCTION).length} in production. Choose a service to see what it needs for its next stage.`}
  >
    {#if me.responds && $board.data?.length === 0}<a class="button go" href="/services/new">Create service</a>{/if}
  </PageHead>
  <Problem text={$board.error ?? $checklists.error} />
  {#if $board.data}
    <div class="toolbar" role="search">
      <label class="search">
        <Icon name="search" /><input
          type="search"
          aria-label="Search services"
          placeholder="Name, team or owner"
          bind:value={search.value}
        />
      </label>
    </div>
    <div class={{ columns: chosen.value }}>
      <div class="card board">
        {#each [...stages, Stage.UNSPECIFIED] as stage (stage)}
          {const here = $derived(found.filter((e) => e.stage === stage))}
          {const shown = $derived(here.slice(0, SHOWN))}
          <section class="body">
            <div>
              <h2>{stageName(stage)} <span class="count">{here.length}</span></h2>
              {#if stage && $checklists.data}{@render checklist(stage)}{/if}
            </div>
            <div class="stack tight">
              {#each groups(shown) as group (group)}
                {#if shown.some((e) => e.boardGroup)}<h3 class="dim"><bdi>{group || 'Other'}</bdi></h3>{/if}
                <ul>
                  {#each shown.filter((e) => e.boardGroup === group) as e (e.service)}{@render tile(e)}{/each}
                </ul>
              {/each}
              {#if here.length > SHOWN}<small>Search to find the other {here.length - SHOWN}.</small>{/if}
            </div>
          </section>
        {/each}
      </div>
      {#if chosen.value}{#key chosen.value}<Readiness name={chosen.value} onclose={close} />{/key}{/if}
    </div>
  {/if}
</main>

<style>
  section {
    display: grid;
    grid-template-columns: 11rem minmax(0, 1fr);
    gap: 0.5rem;
  }
  section + section {
    border-top: 1px solid var(--line);
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(12rem, 45%), 1fr));
    gap: 0.5rem;
  }
  li {
    position: relative;
    padding: 0.5rem 0.75rem;
    border-radius: var(--round);
    background: var(--wash);
    overflow-wrap: anywhere;
  }
  .mine {
    background: var(--you-wash);
  }
  li:has([aria-current]) {
    box-shadow: inset 0 0 0 2px var(--you);
  }
  li a::after {
    content: '';
    position: absolute;
    inset: 0;
  }
  .board {
    container-type: inline-size;
  }
  @media (min-width: 78rem) {
    .columns {
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }
  }
  @container (max-width: 40rem) {
    section {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
