<!-- The fields of an override, for a grid. -->
<script lang="ts">
  import Choose from '../../parts/Choose.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import { WHOEVER, type OverrideDraft } from './override.svelte';
  import { responders } from './shifts';

  // Those who do not manage the schedule can only put themselves on call.
  const { draft, manages }: { draft: OverrideDraft; manages: boolean } = $props();
  const form = $derived(draft.form);
</script>

<Choose
  label="On call"
  choices={manages ? [...draft.candidates.choices(), ['', 'Nobody']] : [[me.name, nameOf(me.name)]]}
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
