<!-- What an unsaved change would cause: as a card beside an editor, or in a dialog, whose footer gets the worst. -->
<script lang="ts">
  import type { Consequence } from '$proto/preview_pb';
  import type { Call } from '../api/writes';
  import { dialogWarnings } from '../parts/warningList.svelte';
  import Worst from '../parts/Worst.svelte';
  import { Preview } from '../screens/oncall/preview.svelte';
  import ConsequenceList from './ConsequenceList.svelte';
  import { consequencesOf, isWarning, shownInDialogs } from './dryRun';

  interface Props {
    calls?: Call[]; // their dry run is repeated when they change
    known?: Consequence[] | null; // instead of calls: the result of consequencesOf()
    card?: boolean; // it may be out of view, so saving still asks
    warningsOnly?: boolean;
  }
  const { calls, known, card = false, warningsOnly = false }: Props = $props();
  const live = new Preview<Call[], Consequence[] | null>(() => calls, consequencesOf);
  const result = $derived(calls ? live.result : known);
  // A half-filled form is refused all the time. Saving reports that.
  const consequences = $derived(result?.filter((one) => (warningsOnly ? isWarning(one) : !one.refusal)) ?? []);

  const inDialog = !!dialogWarnings();
  const worst = $derived(
    inDialog ? (consequences.find(({ unpageable }) => unpageable) ?? consequences.find(isWarning)) : undefined,
  );
  const others = $derived(consequences.filter((one) => one !== worst));

  // In a long dialog, the list may be hidden behind the buttons. Saving then asks.
  let section = $state<HTMLElement>();
  function shown(): Consequence[] {
    const buttons = section?.closest('dialog')?.querySelector('footer');
    return section && buttons && section.getBoundingClientRect().bottom <= buttons.getBoundingClientRect().top
      ? consequences
      : consequences.filter((one) => one === worst);
  }

  $effect(() => {
    if (!card) shownInDialogs.add(shown);
    return () => void shownInDialogs.delete(shown);
  });
</script>

<Worst text={worst?.description} grave={worst?.unpageable} />
{#if others.length}
  <section bind:this={section} class={card ? 'card' : 'field'} aria-label="What this changes" aria-live="polite">
    {#if card}<header><h2>What this changes</h2></header>{:else}<span>
        What this {worst ? 'also ' : ''}changes
      </span>{/if}
    <div class={{ boxed: !card }}><ConsequenceList consequences={others} /></div>
  </section>
{:else if result === null}
  <p class="dim" role="status">The effect on paging could not be checked. You can still make this change.</p>
{/if}
