<!-- A stage's checklist for one service, open points first. -->
<script lang="ts">
  import { ActorKind, Role } from '$proto/common_pb';
  import type { GetReadinessResponse, ReadinessPoint } from '$proto/service_pb';
  import Address from '../../parts/Address.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import Mark from '../../parts/Mark.svelte';
  import Person from '../../parts/Person.svelte';
  import { me, nameOf, people } from '../../shell/who.svelte';
  import { services, stageName } from './stages';

  let { list, manages }: { list: GetReadinessResponse; manages: boolean } = $props();
  let editing = $state.raw<ReadinessPoint>();
  let owner = $state(''), evidence = $state('');

  export function edit(point: ReadinessPoint) {
    [editing, owner, evidence] = [point, point.owner || me.name, point.evidence];
  }
  async function submit() {
    const was = editing!, text = evidence.trim();
    if (owner !== was.owner || text !== was.evidence)
      await services.setCheck({ name: list.entry!.service, point: was.point, owner, evidence: text, reopen: !text });
  }
</script>

<section>
  <h2>Checklist of {stageName(list.stage)} <small>{list.points.length - list.open} of {list.points.length} done</small></h2>
  <ul class="lines">
    {#each list.points.toSorted((a, b) => +!!a.evidence - +!!b.evidence) as p (p.point)}
      <li>
        <p>
          <span class={['is', { dim: !p.evidence }]}><Mark shape={p.evidence ? 'tick' : 'open'} /><span class="off">{p.evidence ? 'Done:' : 'Open:'}</span></span>
          {#if p.evidence}<bdi>{p.text}</bdi>{:else}<b><bdi>{p.text}</bdi></b>{/if}
          {#if p.owner}<small class="under">{#if p.evidence}<bdi>{nameOf(p.owner)}</bdi>: <Address text={p.evidence} />{:else}<Person user={p.owner} />{/if}</small>{/if}
        </p>
        {#if manages || (me.responds && p.owner === me.name)}
          <span class="verbs"><button class="link" data-row onclick={() => edit(p)}>{p.evidence ? 'Change' : 'Fill in'}<span class="off"> {p.point}</span></button></span>
        {/if}
      </li>
    {/each}
  </ul>
</section>

{#if editing}
  <Dialog title={editing.text} verb="Save the point" {submit} onclose={() => (editing = undefined)}>
    <label>Evidence: a link or a sentence. Without it the point is open. <input maxlength="400" dir="auto" bind:value={evidence} /></label>
    <label>Owner
      <select bind:value={owner}>
        {#each people().filter((u) => u.kind === ActorKind.USER && u.role >= Role.RESPONDER) as { name } (name)}<option value={name}>{nameOf(name)}</option>{/each}
      </select>
    </label>
  </Dialog>
{/if}

<style>
  p { padding-left: 1.75rem; }
  .is { float: left; margin-left: -1.75rem; }
</style>
