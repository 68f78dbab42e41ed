<!-- Erases the personal data of a removed user. -->
<script lang="ts">
  import { RedactionService } from '$proto/redaction_pb';
  import { client } from '../../api/client';
  import Dialog from '../../parts/Dialog.svelte';

  const { onclose }: { onclose: () => void } = $props();
  let name = $state(''),
    also = $state('');
  const submit = () =>
    client(RedactionService).eraseUser({
      name: name.trim(),
      also: also
        .split('\n')
        .map((line) => line.trim())
        .filter(Boolean),
    });
</script>

<Dialog title="Erase a former user" verb="Erase permanently" danger {submit} {onclose}>
  <p>
    This removes the display names, email addresses, phone numbers and chat IDs of an offboarded user from the history.
    The user name stays, and so does what the user did and wrote.
  </p>
  <label class="field">
    <span>User name</span><input required autocomplete="off" autocapitalize="off" bind:value={name} />
  </label>
  <label class="field">
    <span>Other spellings and addresses (optional, one per line)</span><textarea rows="2" bind:value={also}></textarea>
  </label>
  <div class="notice warn"><p><b>This cannot be undone.</b> Earlier backups and sent messages keep the data.</p></div>
</Dialog>
