<!-- The services at one distance in a graph of dependencies, those with alerts first. -->
<script lang="ts">
  import type { DependencyNode } from '$proto/service_pb';
  import { count, isolate } from '../../api/words';
  import Mark, { type Shape } from '../../parts/Mark.svelte';
  import { shownCounts } from '../alerts/counts';

  interface Props {
    title: string; // empty for the service itself
    nodes: DependencyNode[];
    all: DependencyNode[];
  }
  const { title, nodes, all }: Props = $props();
  const FIRST = 16;
  let expanded = $state(false);

  const nameOf = (node: DependencyNode): string => node.displayName || node.service;

  function stateOf({ counts }: DependencyNode): { rank: number; text: string; tone: string; shape: Shape } {
    const { triggered, acknowledged, waiting, silenced } = shownCounts(counts);
    if (triggered) return { rank: 0, text: `${triggered} triggered`, tone: 'fire', shape: 'diamond' };
    if (acknowledged) return { rank: 1, text: `${acknowledged} acknowledged`, tone: 'warn', shape: 'triangle' };
    if (waiting) return { rank: 2, text: `${waiting} waiting`, tone: 'warn', shape: 'half' };
    if (silenced) return { rank: 3, text: `${silenced} silenced`, tone: 'dim', shape: 'open' };
    return { rank: 4, text: 'No alerts', tone: 'ok', shape: 'tick' };
  }

  // The services that link an indirect dependency or dependent to the one in the middle.
  function through({ service, distance, dependsOn }: DependencyNode): string {
    const links = all.filter((other) =>
      distance > 1
        ? other.distance === distance - 1 && other.dependsOn.includes(service)
        : distance < -1 && other.distance === distance + 1 && dependsOn.includes(other.service),
    );
    return links.length ? `through ${isolate(nameOf(links[0]))}${links.length > 1 ? ` +${links.length - 1}` : ''}` : '';
  }

  const sorted = $derived(
    nodes
      .map((node) => ({ node, ...stateOf(node) }))
      .sort((a, b) => a.rank - b.rank || nameOf(a.node).localeCompare(nameOf(b.node), undefined, { numeric: true })),
  );
  const alerting = $derived(sorted.filter(({ tone }) => tone !== 'ok').length);
</script>

<div class={{ layer: title }}>
  {#if title}
    <h3>
      {title}
      {count(nodes.length, 'service')}{#if alerting}<span class="dim">, {alerting} with alerts</span>{/if}
    </h3>
  {/if}
  <ul aria-label={title || 'This service'}>
    {#each expanded ? sorted : sorted.slice(0, FIRST) as { node, text, tone, shape } (node.service)}
      <li>
        <svelte:element
          this={title ? 'a' : 'div'}
          class={['node', { self: !title, burning: tone === 'fire' }]}
          href={title ? `/services/${node.service}` : undefined}
        >
          <b><bdi>{nameOf(node)}</bdi></b>
          <span class={['status', tone]}><Mark {shape} />{text}</span>
          {#if Math.abs(node.distance) > 1}<small>{through(node)}</small>{/if}
        </svelte:element>
      </li>
    {/each}
  </ul>
  {#if !expanded && sorted.length > FIRST}
    <button class="compact" onclick={() => (expanded = true)}>Show {sorted.length - FIRST} more</button>
  {/if}
</div>

<style>
  .layer {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    justify-items: center;
    gap: var(--s2);
    padding: var(--s2);
    border: 1px solid var(--line-2);
    border-radius: var(--round-2);
    background: var(--canvas);
  }
  h3 {
    font-size: var(--small);
    font-weight: 500;
    text-align: center;
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: var(--s2);
    width: 100%;
  }
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    width: min(11rem, 50% - var(--s1));
  }
  .node {
    display: flex;
    flex-direction: column;
    padding: var(--s2) 0.625rem;
    border: 1px solid var(--line-2);
    border-radius: var(--round);
    background: var(--paper);
    overflow-wrap: anywhere;
  }
  a.node:hover {
    border-color: var(--edge);
  }
  .node b {
    font-weight: 500;
  }
  .status {
    white-space: normal;
  }
  .burning {
    border-color: var(--fire-line);
    background: var(--fire-wash);
  }
  .self {
    border: 2px solid var(--ink);
  }
</style>
