<!-- A service's lifecycle stage, and the checklists of that stage and the next. -->
<script lang="ts">
  import { Stage } from '$proto/service_pb';
  import { readActions } from '../../api/actions';
  import { query } from '../../api/live';
  import { localDate, moment } from '../../api/time';
  import { count } from '../../api/words';
  import Dialog from '../../parts/Dialog.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { offer } from '../../shell/actions.svelte';
  import { resourceName } from '../../shell/names.svelte';
  import Checklist from './Checklist.svelte';
  import { changesActions } from './paging';
  import { services, stageName, stages } from './stages';
  import StillPaging from './StillPaging.svelte';

  const { name, onclose }: { name: string; onclose: () => void } = $props();
  const answer = query(async () => {
    const [ahead, allowed] = await Promise.all([services.getReadiness({ name }), readActions('service', name, true)]),
      entry = ahead.entry!;
    const own =
      entry.owed && ahead.stage !== entry.stage ? [await services.getReadiness({ name, stage: entry.stage })] : [];
    return { entry, allowed, lists: [...own, ahead].filter(({ points }) => points.length) };
  }, changesActions);
  const stage = $derived($answer.data?.entry.stage ?? Stage.UNSPECIFIED);
  const due = $derived($answer.data?.lists.find((list) => stage && list.open && list.stage <= stage + 1));
  const allowed = $derived($answer.data?.allowed);
  const mayMove = $derived(!!allowed?.can('change_stage'));
  // Stages after production need the dialog.
  const mayAdvance = $derived(!!allowed?.can('advance') && stage > 0 && stage < Stage.PRODUCTION);
  const open = $derived(allowed?.targets('change_stage', stages, (one) => Stage[one].toLowerCase()) ?? []);

  const sending = new Sending();
  let choosing = $state(false),
    target = $state<Stage | ''>('');
  const advance = () => sending.run(() => services.advanceService({ name, stage: stage + 1 }));
  function choose(): void {
    target = open.find((one) => one === (stage ? stage + 1 : Stage.PRODUCTION)) ?? '';
    choosing = true;
  }

  offer(() => [
    mayAdvance && {
      label: `Advance to ${stageName(stage + 1)}`,
      key: 'v',
      cli: `service advance ${name}`,
      run: advance,
    },
    mayMove && { label: 'Change stage', cli: `service advance ${name} STAGE`, run: choose },
  ]);
</script>

<section class="stack first" aria-label="Chosen service">
  <div class="row" tabindex="-1" {@attach (heading) => heading.focus()}>
    <h2 class="title grow"><bdi>{resourceName('service', name)}</bdi></h2>
    <a class="button compact" href="/services/{encodeURIComponent(name)}">Open service</a>
    <button class="square plain" aria-label="Close" onclick={onclose}><Icon name="x" /></button>
  </div>
  <Problem text={$answer.error || sending.error} />
  {#if $answer.data}
    <section class="card">
      <header class="wrap">
        <div class="grow">
          <h2>{stageName(stage)}{stage ? ` since ${localDate(moment($answer.data.entry.since))}` : ''}</h2>
          {#if due}<small>{count(due.open, 'item is', 'items are')} missing for {stageName(due.stage)}.</small>{/if}
        </div>
        <div class="actions">
          {#if mayMove}<button onclick={choose}>Change stage</button>{/if}
          {#if mayAdvance}<button class="go" aria-disabled={sending.busy} onclick={advance}>
              Advance to {stageName(stage + 1)}
            </button>{/if}
        </div>
      </header>
      <ol class="body" aria-label="Stages">
        {#each stages as one (one)}<li
            class={{ passed: one < stage }}
            aria-current={one === stage ? 'step' : undefined}
          >
            {stageName(one)}
          </li>{/each}
      </ol>
    </section>
    {#each $answer.data.lists as list (list.stage)}<Checklist {list} allowed={$answer.data.allowed} />{/each}
  {/if}
</section>

{#if choosing}
  <Dialog
    title="Change the stage of {resourceName('service', name)}"
    verb={target ? `Move to ${stageName(target)}` : 'Change stage'}
    submit={() => services.advanceService({ name, stage: target as Stage })}
    onclose={() => (choosing = false)}
  >
    <label class="field">
      <span>Stage</span>
      <select required bind:value={target}>
        <option value="" disabled>Choose a stage</option>
        {#each stages as one (one)}
          <option value={one} disabled={!open.includes(one)}>
            {stageName(one)}{one === stage ? ' (current)' : open.includes(one) ? '' : ' (checklist not done)'}
          </option>
        {/each}
      </select>
      <small>The stage does not affect paging.{target === Stage.SUNSET ? ' A sunset is announced in chat.' : ''}</small>
    </label>
    {#if target && target >= Stage.DEACTIVATED}<StillPaging service={name} pages={allowed?.status !== 'shadow'} />{/if}
  </Dialog>
{/if}

<style>
  header .grow {
    flex-basis: 14rem;
  }
  ol {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(max(6rem, 30%), 1fr));
    gap: 0.75rem 0.25rem;
    color: var(--ink-2);
    font-size: var(--small);
  }
  li {
    padding-top: 0.25rem;
    border-top: 4px solid var(--line);
  }
  .passed {
    border-color: var(--edge);
  }
  [aria-current] {
    border-color: var(--you);
    color: var(--ink);
    font-weight: 600;
  }
</style>
