<!-- The top of an incident and of its brief: title, severity, state, commander and both deadlines. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Incident } from '$proto/incident_pb';
  import type { StatusPost } from '$proto/status_pb';
  import {
    endOf,
    isOpen,
    isPrivate,
    roomOf,
    severityLook,
    startOf,
    stateLook,
    stateOf,
    visibilityOf,
  } from '../../api/incident';
  import { duration, local, now } from '../../api/time';
  import Avatar from '../../parts/Avatar.svelte';
  import Deadlines from '../../parts/Deadlines.svelte';
  import Icon from '../../parts/Icon.svelte';
  import type { Action } from '../../shell/actions.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import Menu from './Menu.svelte';

  interface Props {
    incident: Incident;
    status?: StatusPost;
    promised?: StatusPost['nextUpdateAt'];
    brief?: boolean;
    severities?: Action[];
    states?: Action[];
    children: Snippet; // the buttons
  }
  const { incident, status, promised, brief = false, severities = [], states = [], children }: Props = $props();
  const open = $derived(isOpen(incident));
  const acting = $derived(incident.roles.at(0)?.acting);
  const lasted = $derived(duration((endOf(incident) || $now) - startOf(incident)));
</script>

{#snippet choice(label: string, text: string, look: string, actions: Action[])}
  <div class="lead">
    <dt>{label}</dt>
    <dd>
      <Menu label="{label}: {text}" class="badge {look}" {actions}>
        {text}{#if actions.length}<Icon name="down" />{/if}
      </Menu>
    </dd>
  </div>
{/snippet}

<header class={{ drill: incident.drill }}>
  <div>
    <nav class="crumbs" aria-label="Breadcrumb">
      <a href="/incidents">Incidents</a>/
      {#if brief}<a href={roomOf(incident.id)}>{incident.id}</a>/<span>Brief</span>{:else}<span>
          {incident.id}
        </span>{/if}
      {#if incident.visibility}
        <span class="badge warn" data-private={isPrivate(incident) || undefined}>
          <Icon name={isPrivate(incident) ? 'key' : 'mute'} />{visibilityOf(incident)}
        </span>
      {/if}
      <span class="narrow end">{open ? 'Open for' : 'Lasted'} {lasted}</span>
    </nav>
    <h1><bdi>{incident.title}</bdi></h1>
    {#if incident.duplicateOf}
      <p>Merged into <a href="{roomOf(incident.duplicateOf)}{brief ? '/brief' : ''}">{incident.duplicateOf}</a></p>
    {/if}
  </div>
  <div class="actions">{@render children()}</div>
  <dl>
    {@render choice('Severity', `SEV${incident.severity}`, severityLook(incident), severities)}
    {@render choice('State', incident.duplicateOf ? 'Merged' : stateOf(incident), stateLook(incident), states)}
    <div class="lead commander">
      <dt>{acting ? 'Acting commander' : 'Incident commander'}</dt>
      <dd>
        <span class="dim narrow" aria-hidden="true">{acting ? 'Acting commander' : 'Commander'}</span>
        <Avatar mini user={incident.commander} /><bdi>{nameOf(incident.commander)}</bdi>
        {#if incident.commander === me.name}<span class="badge you wide">You</span>{/if}
      </dd>
    </div>
    <div class="wide">
      <dt>Duration</dt>
      <dd>{lasted} <span class="dim since">since {local(startOf(incident))}</span></dd>
    </div>
    {#if open}<Deadlines {incident} {status} {promised} />{:else}
      <div class="deadline">
        <dt>{incident.endedAt ? 'Ended' : 'Resolved'}</dt>
        <dd>{local(endOf(incident))}</dd>
      </div>
    {/if}
  </dl>
</header>

<style>
  header {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: end;
    gap: var(--s4);
    padding: var(--pad) var(--gutter) var(--s4);
    border-bottom: 1px solid var(--line);
    background: var(--paper);
  }
  .drill {
    outline: 2px dashed var(--edge);
    outline-offset: -6px;
  }
  h1 {
    font-size: 1.625rem;
  }
  dl {
    display: flex;
    flex-wrap: wrap;
    grid-column: 1 / -1;
    gap: var(--s3) var(--s6);
  }
  dl :global(dt) {
    color: var(--ink-2);
    font-size: var(--tiny);
  }
  dl :global(dd) {
    display: flex;
    align-items: center;
    gap: 0 0.4375rem;
    min-height: 1.875rem;
    font-weight: 500;
  }
  .dim {
    font-weight: 400;
    white-space: nowrap;
  }
  .lead :global(dd > .badge:not(.you)) {
    min-height: 1.625rem;
    border: 0;
    box-shadow: none;
    font-size: var(--small);
    font-weight: 600;
  }
  @media (min-width: 78rem) {
    .wide + :global(.deadline) {
      margin-left: auto;
      padding-left: var(--s6);
      border-left: 1px solid var(--line);
    }
  }
  /* On a laptop, the facts and two overdue deadlines fit in one line without these words. */
  @media (max-width: 89.99rem) {
    dl {
      column-gap: var(--s5);
    }
    .since,
    dl :global(dd .wide) {
      display: none;
    }
  }
  /* The deadlines stay in view above a long timeline. */
  @media (min-width: 64rem) and (min-height: 44rem) {
    header {
      position: sticky;
      top: 0;
      z-index: 1;
    }
    :global(.paged:has(a) ~ main) > header {
      top: var(--touch);
    }
    :global(html):has(header) {
      scroll-padding-top: 13rem;
    }
  }
  @media (max-width: 47.99rem) {
    /* Its parts belong to the whole screen, so that the facts and deadlines can stay in view alone. */
    header {
      display: contents;
    }
    header > * {
      order: -2;
      padding: var(--s3) var(--gutter) 0;
      background: var(--paper);
    }
    header > dl {
      position: sticky;
      top: 0;
      z-index: 1;
      padding-block: var(--s2);
    }
    :global(.paged:has(a) ~ main) > header > dl {
      top: 3rem;
    }
    .drill > dl {
      outline: 2px dashed var(--edge);
      outline-offset: -3px;
    }
    :global(html):has(header) {
      scroll-padding-top: 7rem;
    }
    h1 {
      font-size: var(--head);
    }
    .actions {
      order: -1;
      gap: 0.375rem;
      padding-block: var(--s1) var(--s4);
      border-bottom: 1px solid var(--line);
    }
    .actions > :global(:is(button, .button)) {
      padding-inline: var(--s2);
      font-size: var(--small);
    }
    .actions > :global(:is(button, .button):not([popovertarget])) {
      flex: auto;
    }
    .actions > :global([popovertarget]) {
      width: var(--touch);
    }
    dl {
      gap: var(--s1) var(--s2);
      font-size: var(--small);
    }
    /* The deadlines have a line of their own. */
    dl::after {
      content: '';
      flex-basis: 100%;
    }
    .lead dt {
      position: absolute;
      clip-path: inset(50%);
    }
    .lead :global(dd > .badge:not(.you)) {
      min-height: 2rem;
    }
    .lead:has(+ .commander) {
      margin-right: auto;
    }
    .commander dd {
      min-height: 2rem;
    }
    dl > :global(.deadline) {
      flex: auto;
      order: 1;
    }
  }
</style>
