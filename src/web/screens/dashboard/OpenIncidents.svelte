<!-- Open incidents, and resolved ones that the status page still shows as open. -->
<script lang="ts">
  import type { GetOverviewResponse } from '$proto/incident_pb';
  import { roomOf, stateOf } from '../../api/incident';
  import { age, countdown, duration, moment, now } from '../../api/time';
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
        {const left = $derived(moment(incident.nextSitrepDueAt) - $now)}
        {const posted = $derived(moment(status?.postedAt))}
        <li>
          <div class="grow stack tight">
            <div class="row wrap">
              <h3 class="title two">
                <a href={roomOf(incident.id)} data-row>
                  <span class="dim">{incident.id}</span> <bdi>{incident.title}</bdi>
                </a>
              </h3>
              <span class={['badge', { solid: !incident.drill }]}>SEV{incident.severity}</span>
              <span class={['badge', { fire: !incident.drill }]}>{stateOf(incident)}</span>
            </div>
            {#if sitrep}<p class="dim two">
                <b>Sitrep, {age($now - moment(sitrep.postedAt))}:</b> <bdi>{sitrep.whatIsBroken}</bdi>
              </p>{/if}
            <dl class="stats">
              <div>
                <dt>Incident commander</dt>
                <dd><span><Person user={incident.commander} /></span></dd>
              </div>
              <div>
                <dt>Duration</dt>
                <dd>{duration($now - moment(incident.declaredAt))}</dd>
              </div>
              <div>
                <dt>Next sitrep</dt>
                {#if !incident.nextSitrepDueAt}<dd>None due</dd>{:else if left < 0}<dd class="fire">
                    {duration(-left)} overdue
                  </dd>{:else}<dd>Due in {countdown(left)}</dd>{/if}
              </div>
              <div>
                <dt>Status page</dt>
                <dd>{posted > moment(incident.reopenedAt) ? `Updated ${age($now - posted)}` : 'Not updated'}</dd>
              </div>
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
