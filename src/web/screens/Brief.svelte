<!-- Everything that somebody who joins an incident needs, on one page that updates itself. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { consoleBase } from '../api/bases';
  import { briefOf, idOf, isLocked, roomOf } from '../api/incident';
  import { local, moment, zoneName } from '../api/time';
  import { Timeline, correctedAmong } from '../api/timeline';
  import Health from '../parts/Health.svelte';
  import Icon from '../parts/Icon.svelte';
  import Markdown from '../parts/Markdown.svelte';
  import Problem from '../parts/Problem.svelte';
  import { Sending } from '../parts/sending.svelte';
  import Title from '../parts/Title.svelte';
  import { offer } from '../shell/actions.svelte';
  import Deploys from './deploys/OfIncident.svelte';
  import Details from './room/Details.svelte';
  import Entry from './room/Entry.svelte';
  import { rowsOf } from './room/feed';
  import Head from './room/Head.svelte';
  import LatestSitrep from './room/LatestSitrep.svelte';
  import Responders from './room/Responders.svelte';
  import { rosterOf } from './room/roster';
  import Tasks from './room/Tasks.svelte';
  import Unreached from './room/Unreached.svelte';
  import { customersOf } from './room/waiting.svelte';

  const { name }: { name: string } = $props();
  const LINES = 20;
  const id = idOf(untrack(() => name)),
    answer = briefOf(id),
    copying = new Sending();
  const brief = $derived($answer.data);
  const locked = $derived(!!brief?.incident && isLocked(brief.incident));
  // A new member reads the events again, with their texts.
  const timeline = $derived.by(() => {
    void locked;
    return new Timeline(id);
  });
  const rows = $derived(rowsOf($timeline, brief?.alertTimeline ?? []));
  const corrected = $derived(correctedAmong($timeline.events));
  let copied = $state(false);
  const base = consoleBase();
  const url = () => ($base.data ?? location.origin) + location.pathname;
  const copy = async () => (copied = await copying.run(() => navigator.clipboard.writeText(url())));
  offer(() => [{ label: 'Copy link', run: copy }]);
</script>

<Title text="Brief · {id}" />

{#if brief?.incident && isLocked(brief.incident)}
  {#await import('./room/Locked.svelte') then { default: Locked }}<Locked {brief} incident={brief.incident} />{:catch}
    <Problem text="This incident is private." />{/await}
{:else if brief?.incident}
  {const { incident, sitrep, status, health } = $derived({ ...brief, incident: brief.incident })}
  <main>
    <Head {incident} {status} promised={customersOf(brief).updateDueAt} brief>
      <small role="status">{copying.error ? 'Copy the URL from the address bar.' : copied ? 'Copied.' : ''}</small>
      <a class="button" href={roomOf(id)}>Open incident</a>
      <button class="go" onclick={copy}>Copy link</button>
    </Head>
    <div class="page">
      <div class="columns">
        <div class="stack">
          {#if sitrep}<LatestSitrep {sitrep} />{:else}<p class="notice">There is no sitrep yet.</p>{/if}
          {#if brief.outageSummary || brief.placeHolds.length}
            {#await import('./outage/displays') then { OfBrief }}<OfBrief {brief} onchange={answer.reload} />{:catch}
              <p class="notice">The broken services could not be loaded. Reload to see them.</p>
            {/await}
          {/if}
          <Unreached {brief} />
          {#if status}
            <section class="card">
              <header>
                <h2>What customers were told</h2>
                <small class="end">{local(moment(status.postedAt))}</small>
              </header>
              <div class="body"><Markdown text={status.body} /></div>
            </section>
          {/if}
          {#if brief.changes.length}<Deploys {brief} />{/if}
          <section class="card">
            <header>
              <h2>Latest events</h2>
              <small>{zoneName()}</small>
              <a class="see" href={roomOf(id)}>Full timeline<Icon name="right" /></a>
            </header>
            <ol class="body">
              {#each rows.slice(-LINES).reverse() as row (row.seq || row)}<Entry
                  {row}
                  corrected={corrected.has(row.seq)}
                />{/each}
            </ol>
          </section>
        </div>
        <div class="stack">
          <section class="card">
            <header><h2>Responders</h2></header>
            <div class="body"><Responders {incident} roster={rosterOf(brief)} /></div>
          </section>
          {#if health.length}
            <section class="card">
              <header>
                <h2>Health</h2>
                <small class="end">Last hour</small>
              </header>
              <div class="body"><Health readings={health} /></div>
            </section>
          {/if}
          <section class="card">
            <header><h2>Details</h2></header>
            <div class="body"><Details {brief} {incident} /></div>
          </section>
          {#if brief.tasks.length || brief.vendorTickets.length}<Tasks {brief} {incident} events={[]} />{/if}
        </div>
      </div>
    </div>
  </main>
{:else}
  <main class="page">
    <h1>Brief · {id}</h1>
    <Problem text={$answer.error} />
  </main>
{/if}
