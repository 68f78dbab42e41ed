<!-- Writes, replaces or deletes the viewer's handoff note. -->
<script lang="ts">
  import type { Handoff } from '$proto/shift_pb';
  import { untrack } from 'svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import { me } from '../../shell/who.svelte';
  import { names } from '../oncall/shifts';
  import { shiftService } from './lanes';

  const { handoff, saved, onclose }: { handoff: Handoff; saved: string; onclose: () => void } = $props();
  let text = $state(untrack(() => saved));
  const late = $derived(handoff.users.length > 0 && !handoff.users.includes(me.name));
  const submit = async () =>
    text.trim() === saved || shiftService.setHandoffNote({ schedule: handoff.schedule, text: text.trim() });
</script>

<Dialog
  title="Handoff note"
  verb={saved && !text.trim() ? 'Delete note' : late ? 'Send note' : 'Save note'}
  {submit}
  {onclose}
>
  <label>
    What should the next person know?
    <textarea rows="6" maxlength="2000" dir="auto" required={!saved} bind:value={text}></textarea>
  </label>
  <small>
    {late
      ? `It is sent to ${names(handoff.users)} at once.`
      : 'It is sent to whoever is on call after you, at the handoff.'}
    Everybody can read it on the schedule's page.
  </small>
</Dialog>
