<!-- Corrects which user a person at the identity provider has. -->
<script lang="ts">
  import { ScimService } from '$proto/scim_pb';
  import { client } from '../../api/client';
  import Picker from '../../forms/Picker.svelte';
  import { users } from '../../forms/sources';
  import Dialog from '../../parts/Dialog.svelte';
  import { nameOf } from '../../shell/who.svelte';

  const { userName, previous, onclose }: { userName: string; previous?: string; onclose: () => void } = $props();
  const id = $props.id();
  let createUser = $state(false),
    chosen = $state<string[]>([]);
  const submit = () => client(ScimService).linkScimUser({ userName, createUser, user: createUser ? '' : chosen[0] });
</script>

<Dialog title="Who is {userName}?" verb="Link user" noDraft {submit} {onclose}>
  <!-- svelte-ignore a11y_autofocus (a focused picker would open its list over the dialog) -->
  <p tabindex="-1" autofocus>
    The user you choose gets this person's login email address and groups, and is deactivated when they leave.
    {#if previous}<bdi>{nameOf(previous)}</bdi> loses them, but keeps their history and duties. Offboard that user if nobody
      needs it.{/if}
  </p>
  {#if previous}
    <p>
      If this person could log in as <bdi>{nameOf(previous)}</bdi>, the tokens and contact methods from those logins are
      suspended. Afterwards, check the access level and contact methods of that user.
    </p>
  {/if}
  <label class="tick"><input type="checkbox" bind:checked={createUser} />Create a user, for a new colleague</label>
  {#if !createUser}
    <div class="field">
      <span><label for={id}>Existing user</label></span>
      <Picker {id} required source={users} values={chosen} onchange={(values) => (chosen = values)} />
    </div>
  {/if}
</Dialog>
