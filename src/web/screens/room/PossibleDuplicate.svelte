<!-- Servers without a quorum cannot see each other's declarations, so the commander is offered a merge. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Incident } from '$proto/incident_pb';
  import { readTargets } from '../../api/actions';
  import { overview } from '../../api/cluster';
  import { roomOf } from '../../api/incident';
  import { query } from '../../api/live';
  import { MINUTE, moment } from '../../api/time';
  import { draft } from '../../parts/draft.svelte';
  import type { Ask } from './command';

  const { incident, ask }: { incident: Incident; ask: Ask } = $props();
  const distinct = draft(`distinct ${untrack(() => incident.id)}`, { ids: '' });
  const actions = query(
    () => readTargets('incident', incident.id, 'merge'),
    ({ what }) => what.case === 'declared' || what.case === 'stateChanged',
  );
  const mayBeSame = (other: Incident): boolean =>
    !!$actions.data?.get('merge')?.targets.includes(other.id) &&
    !incident.visibility &&
    incident.provisionalIds.length + other.provisionalIds.length > 0 &&
    Math.abs(moment(incident.declaredAt) - moment(other.declaredAt)) < 120 * MINUTE &&
    !distinct.fields.ids.split(' ').includes(other.id);
  const twin = $derived($overview.data?.open.map((open) => open.incident!).find(mayBeSame));
</script>

{#if twin}
  <div class="notice warn">
    <p>
      <b>Is this the same incident as <a href={roomOf(twin.id)}>{twin.id}: <bdi>{twin.title}</bdi></a>?</b>
      One of them was declared without a quorum.
    </p>
    <button class="compact" onclick={() => ask((q) => q.merge(incident, twin.id))}>Merge into {twin.id}</button>
    <button class="compact plain" onclick={() => (distinct.fields.ids += ` ${twin.id}`)}>Keep both</button>
  </div>
{/if}
