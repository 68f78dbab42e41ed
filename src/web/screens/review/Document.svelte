<!-- One version of a post-mortem as it is read. The public version has nothing that customers would not see. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { OutageSummary } from '$proto/alert_pb';
  import type { Incident } from '$proto/incident_pb';
  import type { Postmortem } from '$proto/postmortem_pb';
  import { startOf } from '../../api/incident';
  import { duration, isoDate, local, localDate, moment, timeOfDay, zoneName } from '../../api/time';
  import Markdown from '../../parts/Markdown.svelte';
  import { resourceName } from '../../shell/names.svelte';
  import { nameOf } from '../../shell/who.svelte';
  import Groups from '../outage/Groups.svelte';
  import { apology, publicRemedy, publicTitle, publicWhatHappened, remedy, whatHappened } from './parts';
  import Section from './Section.svelte';
  import type { Texts } from './texts.svelte';

  interface Props {
    postmortem: Postmortem;
    incident: Incident;
    texts: Pick<Texts, 'text'>;
    isPublic: boolean;
    defaultTitle: string;
    outage?: OutageSummary;
    children: Snippet; // ends the internal version
  }
  const { postmortem, incident, texts, isPublic, defaultTitle, outage, children }: Props = $props();
  const began = $derived(startOf(incident));
  const affected = $derived(
    [...new Set([...incident.services, ...incident.symptomServices])]
      .map((id) => resourceName('service', id))
      .join(', ') || incident.componentGroups.join(', '),
  );
  const dayBefore = (i: number) => isoDate(i ? moment(postmortem.timeline[i - 1].at) : began);
</script>

<article class="card">
  {#if isPublic}
    <h2 class="headline"><bdi>{texts.text(publicTitle) || defaultTitle}</bdi></h2>
    {#each [apology, publicWhatHappened, publicRemedy] as part (part.field)}
      <Section {part} text={texts.text(part)} />
    {/each}
  {:else}
    <dl class="stats">
      <div>
        <dt>Severity</dt>
        <dd>SEV{incident.severity}</dd>
      </div>
      <div>
        <dt>Duration</dt>
        <dd>{duration(moment(postmortem.endedAt ?? postmortem.resolvedAt) - began)}</dd>
      </div>
      <div>
        <dt>Began</dt>
        <dd>{local(began)}</dd>
      </div>
      <div>
        <dt>Commander</dt>
        <dd><bdi>{nameOf(incident.commander)}</bdi></dd>
      </div>
      {#if affected}
        <div>
          <dt>Affected</dt>
          <dd><bdi>{affected}</bdi></dd>
        </div>
      {/if}
    </dl>
    {#if !postmortem.separateVersions && postmortem.apology}<Section part={apology} text={postmortem.apology} />{/if}
    <Section part={whatHappened} text={texts.text(whatHappened)} />
    {#if outage}
      <section aria-label="Outage">
        <h2>Services <span class="dim">{outage.endedAt ? 'when the incident ended' : 'now'}</span></h2>
        <Groups summary={outage} />
      </section>
    {/if}
    {#if postmortem.timeline.length}
      <section class="stack tight" aria-label="Timeline">
        <h2>Timeline <span class="dim">{zoneName(began)}</span></h2>
        <ol>
          {#each postmortem.timeline as line, i (line.seq || line)}
            {const at = $derived(moment(line.at))}
            {#if isoDate(at) !== dayBefore(i)}<li><b class="day">{localDate(at)}</b></li>{/if}
            <li>
              <time class="dim">{timeOfDay(at)}</time>
              {#if line.alertAction && !line.note}<bdi>{line.description}</bdi>
              {:else}<Markdown text={line.note || line.description} />{/if}
              {#if line.note}<small><bdi>{line.actorName}</bdi> on {line.alertId}</small>
              {:else if !line.description.startsWith(line.actorName)}<small>by <bdi>{line.actorName}</bdi></small>{/if}
            </li>
          {/each}
        </ol>
      </section>
    {/if}
    <Section part={remedy} text={texts.text(remedy)} />
    {@render children()}
  {/if}
</article>

<style>
  article {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s6);
    padding: 2.5rem 4.5rem 3rem;
    font-size: 1rem;
  }
  article :global(:where(section, .row) > h2) {
    font-size: 1.25em;
    letter-spacing: -0.014em;
  }
  h2 span {
    font-size: var(--small);
    font-weight: 400;
    letter-spacing: 0;
  }
  .headline {
    padding-bottom: var(--s5);
    border-bottom: 1px solid var(--line);
    font-size: 2rem;
    line-height: 1.25;
    letter-spacing: -0.025em;
  }
  .stats {
    padding-bottom: var(--s4);
    border-bottom: 1px solid var(--line);
  }
  li {
    display: grid;
    grid-template-columns: 3.5rem minmax(0, 1fr) fit-content(30%);
    gap: 0 var(--s3);
    align-items: baseline;
    padding-block: var(--s2);
    border-top: 1px solid var(--line);
    font-size: 0.9375rem;
  }
  li small {
    text-align: end;
  }
  .day {
    grid-column: 1 / -1;
  }
  @media (max-width: 47.99rem) {
    article {
      gap: var(--s5);
      padding: 1.25rem 1rem;
    }
    .headline {
      font-size: 1.5rem;
    }
    li {
      grid-template-columns: 2.75rem minmax(0, 1fr);
    }
    li small {
      grid-column: 2;
      text-align: start;
    }
  }
</style>
