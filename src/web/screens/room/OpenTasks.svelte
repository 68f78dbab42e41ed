<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- The tasks that stay open when an incident is resolved, and the offer to give them a due date. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Incident, Task } from '$proto/incident_pb';
  import { TrackerService } from '$proto/tracker_pb';
  import { client } from '../../api/client';
  import { incidents } from '../../api/cluster';
  import { isPrivate } from '../../api/incident';
  import { query } from '../../api/live';
  import { count } from '../../api/words';
  import Problem from '../../parts/Problem.svelte';
  import { nameOf } from '../../shell/who.svelte';

  const { incident, onchange }: { incident: Incident; onchange: (numbers: number[]) => void } = $props();
  let checked = $state(untrack(() => !incident.drill));

  // The first answer is kept, so that a task that is added while the dialog is open gets no due date unseen.
  let first: Task[] | undefined;
  const list = query(
    async () => (first ??= (await incidents.getBrief({ incidentId: incident.id })).tasks),
    () => false,
  );
  const opensTickets = query(
    async () =>
      !incident.drill &&
      !incident.visibility &&
      (await client(TrackerService).listTrackers({})).trackers.some(({ disabled }) => !disabled),
    () => false,
  );
  const tasks = $derived($list.data ?? []);
  const undated = $derived(isPrivate(incident) ? [] : tasks.filter(({ actionNumber }) => !actionNumber));
  $effect(() => onchange(checked ? undated.map(({ number }) => number) : []));
</script>

<div class="stack tight">
  <b>
    {count(incident.openTasks, 'task')}
    {incident.openTasks === 1 ? 'stays open as a follow-up' : 'stay open as follow-ups'}
  </b>
  <Problem text={$list.error} />
  <ul>
    {#each tasks as { number, title, owner } (number)}
      <li>
        <bdi>{title}</bdi>
        {#if owner}<bdi class="dim">· {nameOf(owner)}</bdi>{/if}
      </li>
    {/each}
  </ul>
  {#if undated.length}
    <label class="tick"><input type="checkbox" bind:checked /> Set a due date in 14 days</label>
    {#if checked && $opensTickets.data}
      <small>Each gets a ticket in its team’s or the shared issue tracker, if there is one.</small>
    {/if}
  {/if}
</div>

<style>
  ul {
    max-height: 10rem;
    padding-left: var(--s5);
    overflow-y: auto;
    overflow-wrap: anywhere;
    list-style: disc;
  }
</style>
