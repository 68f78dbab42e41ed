<!-- A stage's checklist for one service, open items first. -->
<script lang="ts">
  import type { GetReadinessResponse, ReadinessPoint } from '$proto/service_pb';
  import type { Actions } from '../../api/actions';
  import Picker from '../../forms/Picker.svelte';
  import { users } from '../../forms/sources';
  import Address from '../../parts/Address.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import { services, stageName } from './stages';

  const { list, allowed }: { list: GetReadinessResponse; allowed: Actions } = $props();
  const editable = $derived(allowed.targets('set_check', list.points, ({ point }) => point));
  let editing = $state.raw<ReadinessPoint>();
  let owner = $state(''),
    evidence = $state('');

  function edit(point: ReadinessPoint) {
    [editing, owner, evidence] = [point, point.owner || me.name, point.evidence];
  }
  async function submit() {
    const was = editing!,
      text = evidence.trim();
    if (owner !== was.owner || text !== was.evidence)
      await services.setCheck({ name: list.entry!.service, point: was.point, owner, evidence: text, reopen: !text });
  }
</script>

<section class="card">
  <header>
    <h2>{stageName(list.stage)} checklist</h2>
    <small class="end">{list.points.length - list.open} of {list.points.length} done</small>
  </header>
  <ul class="list top">
    {#each list.points.toSorted((a, b) => +!!a.evidence - +!!b.evidence) as p (p.point)}
      <li>
        <span class={p.waived ? 'warn' : p.evidence ? 'ok' : 'dim'}>
          <Icon name={p.evidence ? 'check' : 'circle'} /><span class="off">{p.evidence ? 'Done:' : 'Open:'}</span>
        </span>
        <p class="grow">
          <b><bdi>{p.text}</bdi></b>
          {#if p.waived}<small>
              <span class="warn">Waived: {p.missing}.</span> <bdi>{nameOf(p.owner)}</bdi>: <Address text={p.evidence} />
            </small>
          {:else if p.computed}<small>Checked automatically: <Address text={p.evidence || p.missing} /></small>
          {:else if p.owner}<small>
              <bdi>{nameOf(p.owner)}</bdi>{#if p.evidence}: <Address text={p.evidence} />{/if}
            </small>{/if}
        </p>
        {#if p.computed && !p.waived}
          {#if allowed.can('edit') && !p.evidence && p.point !== 'board'}
            {const service = $derived(list.entry!.service)}
            <span>
              <a
                class="button compact"
                href={p.point === 'docs' ? `/runbooks/new?service=${service}` : `/services/${service}?view=overview`}
              >
                {p.point === 'docs' ? 'Create runbook' : 'Set up paging'}
              </a>
            </span>
          {/if}
        {:else if editable.includes(p)}
          <span>
            <button class="compact" data-row onclick={() => edit(p)}>
              {p.evidence ? 'Edit' : 'Add evidence'}<span class="off">: {p.text}</span>
            </button>
          </span>
        {/if}
      </li>
    {/each}
  </ul>
</section>

{#if editing}
  <Dialog title={editing.text} verb="Save item" {submit} onclose={() => (editing = undefined)}>
    <label class="field">
      <span>Evidence</span><input maxlength="400" dir="auto" bind:value={evidence} /><small>
        A link or a sentence. Without evidence, the item stays open.
      </small>
    </label>
    <div class="field">
      <span>Owner</span><Picker
        aria-label="Owner"
        source={users}
        values={owner ? [owner] : []}
        onchange={([name = '']) => (owner = name)}
      />
    </div>
  </Dialog>
{/if}
