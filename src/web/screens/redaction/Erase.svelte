<!-- Erases the personal data of a removed user. -->
<script lang="ts">
  import { RedactionService } from '$proto/redaction_pb';
  import { UserService } from '$proto/user_pb';
  import { client } from '../../api/client';
  import Picker from '../../forms/Picker.svelte';
  import { searchedSource, type Source } from '../../forms/sources';
  import Dialog from '../../parts/Dialog.svelte';
  import { nameOf } from '../../shell/who.svelte';
  import Preview from './Preview.svelte';

  const { onclose }: { onclose: () => void } = $props();
  const id = $props.id();
  const formerUsers: Source = {
    ...searchedSource(
      'former users',
      (page) => client(UserService).listUsers({ ...page, removed: true }),
      (list) => list.users,
    ),
    label: nameOf,
  };
  let chosen = $state<string[]>([]),
    also = $state(''),
    previewing = $state(false);
  let accepted = false; // the open dialog closes because it was submitted
  const erase = $derived({
    name: chosen.at(0) ?? '',
    also: also
      .split('\n')
      .map((line) => line.trim())
      .filter(Boolean),
  });

  async function submit() {
    if (previewing) await client(RedactionService).eraseUser(erase);
    accepted = true;
  }

  // Cancelling the preview returns to the form.
  function closed() {
    if (accepted === previewing) onclose();
    else previewing = !previewing;
    accepted = false;
  }
</script>

{#if previewing}
  <Preview title="Erase {nameOf(erase.name)}" verb="Erase permanently" request={{ erase }} {submit} onclose={closed}>
    Earlier backups and sent messages keep the data.
  </Preview>
{:else}
  <Dialog noDraft title="Erase a former user" verb="Preview" {submit} onclose={closed}>
    <p>
      This removes the display names, email addresses, phone numbers and chat IDs of an offboarded user from the
      history. The user name stays, and so does what the user did and wrote. Former display names and unverified
      addresses are replaced only in the user's own records.
    </p>
    <div class="field">
      <span><label for={id}>Former user</label></span>
      <Picker {id} required source={formerUsers} values={chosen} onchange={(values) => (chosen = values)} />
    </div>
    <label class="field">
      <span>Other spellings and addresses (optional, one per line)</span><textarea rows="2" bind:value={also}
      ></textarea>
    </label>
  </Dialog>
{/if}
