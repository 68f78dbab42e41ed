<!-- Adds a note about something that happened earlier. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { incidents } from '../../api/cluster';
  import { clock, fromField, toField, wire, zoneName } from '../../api/time';
  import Dialog from '../../parts/Dialog.svelte';

  interface Props {
    incidentId: string;
    typed?: string; // the note's first text
    around?: number; // the time that the field starts with
    onadded?: () => void;
    onclose: () => void;
  }
  const { incidentId, typed = '', around = clock(), onadded, onclose }: Props = $props();
  let text = $state(untrack(() => typed)),
    time = $state(untrack(() => toField(around)));

  async function submit() {
    await incidents.addNote({ incidentId, text: text.trim(), happenedAt: wire(fromField(time)) });
    onadded?.();
  }
</script>

<Dialog title="Add a note for an earlier time" verb="Add note" {submit} {onclose}>
  <label>Note <textarea required dir="auto" bind:value={text}></textarea></label>
  <label>When it happened ({zoneName(around)}) <input type="datetime-local" required bind:value={time} /></label>
  <p class="dim">The timeline and the post-mortem show the note at this time.</p>
</Dialog>
