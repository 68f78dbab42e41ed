<!-- The form of an override on a schedule's page, whose calendar previews it. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { draftOverride } from './override.svelte';
  import OverrideFields from './OverrideFields.svelte';
  import OverrideOutcome from './OverrideOutcome.svelte';
  import type { Turn } from './shifts';

  interface Props {
    schedule: string;
    manages: boolean; // others may only take hours themselves
    first: Turn; // what the form begins with
    onpreview: (turns: Turn[]) => void;
    onclose: () => void;
  }
  let { schedule, manages, first, onpreview, onclose }: Props = $props();
  const draft = draftOverride(untrack(() => schedule), untrack(() => first));
  const sending = new Sending();

  $effect(() => {
    onpreview(draft.turns.map((turn) => ({ ...turn, preview: true })));
    return () => onpreview([]);
  });

  async function onsubmit(event: Event) {
    event.preventDefault();
    if (await sending.run(draft.save)) onclose();
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
<form class="form card body" aria-label="Create override" {onsubmit} onkeydown={(key) => key.key === 'Escape' && onclose()}>
  <div class="fields"><OverrideFields {draft} {manages} /></div>
  <footer>
    <div class="outcome stack tight">
      <OverrideOutcome {draft} {manages} />
      <Problem text={sending.error === draft.check.error ? '' : sending.error} />
    </div>
    <button type="button" class="plain" onclick={onclose}>Cancel</button>
    <button class="go" aria-disabled={sending.busy}>{sending.busy ? 'Saving' : 'Save override'}</button>
  </footer>
</form>

<style>
  .fields { display: grid; grid-template-columns: repeat(4, minmax(0, 1fr)); gap: var(--s3) var(--s4); }
  form footer { padding: var(--s3) 0 0; flex-wrap: wrap; align-items: end; margin-top: var(--s4); }
  .outcome { flex: 1; align-self: center; }
  @media (max-width: 79.99rem) {
    .fields { grid-template-columns: repeat(2, minmax(0, 1fr)); }
  }
  @media (max-width: 47.99rem) {
    .fields { grid-template-columns: minmax(0, 1fr); }
    .outcome { flex: 1 0 100%; }
  }
</style>
