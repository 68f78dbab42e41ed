<!-- Asks whether to save a change whose dry run has warnings. -->
<script lang="ts">
  import type { Consequence } from '$proto/preview_pb';
  import Dialog from '../parts/Dialog.svelte';
  import ConsequenceList from './ConsequenceList.svelte';

  const { consequences, onanswer }: { consequences: Consequence[]; onanswer: (accepted: boolean) => void } = $props();
  let accepted = false;
</script>

<Dialog
  title="Save this change?"
  verb="Save anyway"
  danger
  submit={async () => (accepted = true)}
  onclose={() => onanswer(accepted)}
>
  <div class="boxed"><ConsequenceList {consequences} /></div>
</Dialog>
