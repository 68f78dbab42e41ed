<!-- The fields of an override, for a grid. -->
<script lang="ts">
  import type { Actions } from '../../api/actions';
  import Choose from '../../parts/Choose.svelte';
  import { WHOEVER, type OverrideDraft } from './override.svelte';
  import { responders } from './shifts';

  const { draft, actions }: { draft: OverrideDraft; actions: Actions } = $props();
  const form = $derived(draft.form);
  const nobody: [string, string][] = $derived(actions.can('override_others') ? [['', 'Nobody']] : []);
</script>

<Choose
  label="On call"
  choices={[...draft.candidates.choices(actions, 'override'), ...nobody]}
  bind:value={form.user}
/>
<Choose
  label="Instead of"
  choices={[[WHOEVER, 'Whoever is on call'], ...responders(), ['', 'Nobody (add an extra person)']]}
  bind:value={form.insteadOf}
/>
<label>From <input type="datetime-local" required bind:value={form.from} /></label>
<label>Until <input type="datetime-local" required bind:value={form.until} /></label>
<div><label>Reason (optional) <input maxlength="200" dir="auto" bind:value={form.reason} /></label></div>

<style>
  div {
    grid-column: 1 / -1;
  }
</style>
