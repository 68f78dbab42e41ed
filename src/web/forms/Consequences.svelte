<!-- What an unsaved change would cause: in a dialog, or as a card beside an editor. -->
<script lang="ts">
  import type { Consequence } from '$proto/preview_pb';
  import type { Call } from '../api/writes';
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

  // In a long dialog, the list may be hidden behind the buttons. Saving then asks.
  let section = $state<HTMLElement>();
  function shown(): Consequence[] {
    const buttons = section?.closest('dialog')?.querySelector('footer');
    return section && buttons && section.getBoundingClientRect().bottom <= buttons.getBoundingClientRect().top
      ? consequences
      : [];
  }

  $effect(() => {
    if (!card) shownInDialogs.add(shown);
    return () => void shownInDialogs.delete(shown);
  });
</script>

{#if consequences.length}
  <section bind:this={section} class={card ? 'card' : 'field'} aria-label="What this changes" aria-live="polite">
    {#if card}<header><h2>What this changes</h2></header>{:else}<span>What this changes</span>{/if}
    <div class={{ boxed: !card }}><ConsequenceList {consequences} /></div>
  </section>
{:else if result === null}
  <p class="dim" role="status">The effect on paging could not be checked. You can still make this change.</p>
{/if}
