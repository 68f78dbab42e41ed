<!-- Open incidents, and resolved ones that the status page still shows as open. -->
<script lang="ts">
  import type { GetOverviewResponse } from '$proto/incident_pb';
  import { isPrivate, roomOf, severityLook, startOf, stateLook, stateOf, visibilityOf } from '../../api/incident';
  import { age, duration, moment, now } from '../../api/time';
  import Deadlines from '../../parts/Deadlines.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Person from '../../parts/Person.svelte';

  const { overview }: { overview: GetOverviewResponse } = $props();
  const ROWS = 5;
  const open = $derived(
    overview.open
      .map((summary) => ({ ...summary, incident: summary.incident! }))
      .sort(({ incident: a }, { incident: b }) => +a.drill - +b.drill || b.state - a.state),
  );
</script>

{#if open.length}
  <section class="card">
    <header>
      <h2>Open incidents</h2>
      <span class="count">{open.length}{overview.moreOpen ? '+' : ''}</span>
      <a class="see" href="/incidents?show=open">View all<Icon name="right" /></a>
    </header>
    <ul class="list">
      {#each open.slice(0, ROWS) as { incident, sitrep, status } (incident.id)}
        <li>
          <div class="grow stack tight">
            <div class="row wrap">
              <h3 class="title two">
                <a href={roomOf(incident.id)} data-row>
                  <span class="dim">{incident.id}</span> <bdi>{incident.title}</bdi>
                </a>
              </h3>
              <span class={['badge', severityLook(incident)]}>SEV{incident.severity}</span>
              <span class={['badge', stateLook(incident)]}>{stateOf(incident)}</span>
              {#if incident.visibility}<span class="badge">{visibilityOf(incident)}</span>{/if}
            </div>
            {#if sitrep && !isPrivate(incident)}
              <div class="sitrep">
                <small>Sitrep, {age($now - moment(sitrep.postedAt))}</small>
                {#await import('../../parts/Markdown.svelte') then { default: Markdown }}
                  <Markdown text={sitrep.whatIsBroken} heading={4} />
                {/await}
              </div>
            {/if}
            <dl class="stats">
              <div>
                <dt>Incident commander</dt>
                <dd><span><Person user={incident.commander} /></span></dd>
              </div>
              <div>
                <dt>Duration</dt>
                <dd>{duration($now - startOf(incident))}</dd>
              </div>
              <Deadlines {incident} {status} />
            </dl>
          </div>
        </li>
      {/each}
    </ul>
  </section>
{/if}
{#each overview.stillPublic as { id, title } (id)}
  <div class="notice warn untold">
    <Icon name="globe" />
    <p class="two">
      <b>{id} is resolved, but still open on the status page:</b> <a href={roomOf(id)} data-row><bdi>{title}</bdi></a>
    </p>
  </div>
{/each}

<style>
  .sitrep :global(.prose) {
    max-height: 3.1em; /* two lines */
    overflow: clip;
  }
</style>
