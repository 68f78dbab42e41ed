<!-- One row of an incident's timeline. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { PagerAction } from '$proto/alert_pb';
  import type { Sitrep, TimelineLine } from '$proto/incident_pb';
  import type { Event } from '$proto/log_pb';
  import { StatusKind } from '$proto/status_pb';
  import { numberOf } from '../../api/incident';
  import { moment, timeOfDay, wallClock } from '../../api/time';
  import { happenedAt } from '../../api/timeline';
  import Avatar from '../../parts/Avatar.svelte';
  import Icon from '../../parts/Icon.svelte';
  import type { IconName } from '../../parts/icons';
  import { actorOf, lineOf, outageChange } from '../../parts/line';
  import Markdown from '../../parts/Markdown.svelte';
  import { isEvent, postKinds, topicOf, type Row } from './feed';
  import PostMark from './PostMark.svelte';
  import SitrepParts from './SitrepParts.svelte';

  interface View {
    lead: string; // in bold
    icon?: IconName;
    author?: string; // their avatar replaces the icon
    did?: string;
    wrote?: string; // Markdown, as is quote
    quote?: string;
    sitrep?: Sitrep;
    alertId?: string;
  }
  const { row, corrected = false, children }: { row: Row; corrected?: boolean; children?: Snippet } = $props();

  function ofAlert({
    actor,
    actorName,
    alertId,
    alertAction,
    responderRequest,
    note,
    description,
  }: TimelineLine): View {
    const lead = actorName || 'An integration';
    if (alertAction === PagerAction.CHANGE)
      return { lead, icon: 'deploy', did: description.replace('Deploy of', 'deployed') };
    if (note) return { lead: `${lead}:`, author: actorName && actor, icon: 'bell', wrote: note, alertId };
    if (alertAction === PagerAction.SUPPRESSED) return { lead: '', icon: 'mute', did: description, alertId };
    const triggered = alertAction === PagerAction.TRIGGERED;
    if (triggered && !responderRequest) return { lead: '', icon: 'bell', did: description, alertId };
    if (alertAction === PagerAction.RESOLVED && !actorName)
      return { lead: '', icon: 'check', did: description, alertId };
    const did = description.startsWith(lead)
      ? description.slice(lead.length)
      : description.replace(/^(ALT-\d+) (\w+)$/, '$2 $1').replace(/^[A-Z][a-z]/, (start) => start.toLowerCase());
    return { lead, did, icon: triggered ? 'adduser' : alertAction === PagerAction.DECLINED ? 'arrow' : 'check' };
  }

  function ofEvent(event: Event): View {
    const { what } = event,
      { did, wrote, all } = lineOf(event),
      who = actorOf(event);
    if (what.case === 'note' && !did) return { lead: `${who}:`, author: event.actor?.name, wrote };
    if (what.case === 'declared')
      return {
        lead: `${what.value.recordedAfterwards ? 'Recorded afterwards' : 'Declared'} as SEV${what.value.severity}`,
        icon: 'flame',
        did: `· ${who}: ${what.value.title}`,
      };
    if (what.case === 'status')
      return {
        lead: what.value.kind === StatusKind.UPDATE ? 'Status update' : `Status update: ${postKinds[what.value.kind]}`,
        icon: 'globe',
        did: `· ${who}${outageChange(what.value)}`,
        quote: what.value.body,
      };
    if (what.case === 'statusChanged') return { lead: who, icon: 'globe', did, quote: wrote && what.value.body };
    if (what.case === 'sitrep') {
      const { number, version } = what.value;
      return {
        lead: `Sitrep ${number || ''}${version > 1 ? ', corrected' : ''}`,
        icon: 'doc',
        did: `· ${who}`,
        sitrep: what.value,
      };
    }
    if (what.case === 'updateOverdue') return { lead: '', icon: 'clock', did };
    if (what.case === 'placeHold') return { lead: event.description, icon: what.value.endedAt ? 'bell' : 'mute' };
    if (what.case === 'customers') return { lead: '', icon: 'user', did };
    if (what.case === 'tickets') return { lead: did === event.description ? '' : who, icon: 'ticket', did };
    const icons: Record<string, IconName> = {
      role: 'user',
      stateChanged: 'triangle',
      task: 'list',
      vendorTicket: 'ticket',
      outreach: 'voice',
      note: 'bell',
      link: 'out',
    };
    const icon = icons[what.case!] ?? 'circle';
    return all
      ? { lead: wrote!, icon, did: did ? `· ${who}: ${did}` : wrote!.includes(`${who} is now `) ? '' : `· ${who}` }
      : { lead: who, icon, did, wrote };
  }

  const view = $derived(isEvent(row) ? ofEvent(row) : ofAlert(row));
  const topic = $derived(topicOf(row));
  let open = $state(false);
</script>

<li class={{ milestone: topic === 'key' || topic === 'updates', corrected }}>
  <time>{timeOfDay(happenedAt(row))}</time>
  {#if view.author}<Avatar mini user={view.author} />{:else}<span class="sign">
      <Icon name={view.icon ?? 'circle'} />
    </span>{/if}
  <div>
    <span class="said">
      <b><bdi>{view.lead}</bdi></b>
      {#if view.did}<bdi class="dim">{view.did}</bdi>{/if}
      {#if view.wrote}<Markdown text={view.wrote} />{/if}
    </span>
    {#if view.alertId}
      <a class="badge dim" href="/alerts/{numberOf(view.alertId)}">
        {view.wrote ? `Note on ${view.alertId}` : 'View alert'}
      </a>
    {/if}
    {#if isEvent(row)}<PostMark mark={row.noQuorum} />{/if}
    {#if isEvent(row) && row.what.case === 'note' && row.what.value.happenedAt}
      <span class="badge dim">Added {wallClock(moment(row.at))}</span>
    {/if}
    {#if corrected}<span class="badge dim">Corrected later</span>{/if}
    {#if view.sitrep}
      <button class="link dim" aria-expanded={open} onclick={() => (open = !open)}>{open ? 'Hide' : 'Show'}</button>
      {#if open}<div class="quote"><SitrepParts sitrep={view.sitrep} /></div>{/if}
    {/if}
    {#if view.quote}<div class="quote"><Markdown text={view.quote} /></div>{/if}
    {@render children?.()}
  </div>
</li>

<style>
  li {
    position: relative;
    display: grid;
    grid-template-columns: 2.5rem 1.375rem minmax(0, 1fr);
    gap: 0.625rem;
    padding: 0.3125rem 0;
  }
  li::before {
    content: '';
    position: absolute;
    inset: 1.75rem auto -0.25rem 3.78rem;
    border-left: 1px solid var(--line-2);
  }
  :global(ol:last-of-type) > li:last-child::before {
    content: none;
  }
  time {
    padding-top: 0.125rem;
    color: var(--ink-2);
    font-size: 0.8125rem;
  }
  b {
    font-weight: 500;
  }
  .sign {
    display: grid;
    place-items: center;
    height: 1.375rem;
    border-radius: 50%;
    background: var(--wash);
    box-shadow: inset 0 0 0 1px var(--line);
    color: var(--ink-2);
  }
  .sign :global(.icon) {
    width: 0.75rem;
    height: 0.75rem;
  }
  .milestone .sign {
    background: var(--you-wash);
    color: var(--you);
  }
  .milestone b {
    font-weight: 600;
  }
  /* A note's first paragraph continues the line of its author. */
  .said :global(:is(.prose, .prose > p:first-child)) {
    display: inline;
    line-height: inherit;
  }
  .said :global(.prose > * + *) {
    margin-top: var(--s1);
  }
  .corrected .said {
    text-decoration: line-through;
  }
  .quote {
    margin-top: var(--s1);
    padding: var(--s2) var(--s3);
    border: 1px solid var(--line);
    border-radius: 0.5rem;
    background: var(--paper);
  }
</style>
