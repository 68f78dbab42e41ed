<!-- Removes a user and transfers their duties, after a preview. -->
<script lang="ts">
  import { AccessService } from '$proto/access_pb';
  import { untrack } from 'svelte';
  import { client } from '../../api/client';
  import Consequences from '../../forms/Consequences.svelte';
  import Picker from '../../forms/Picker.svelte';
  import { users } from '../../forms/sources';
  import Dialog from '../../parts/Dialog.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import Conflicts from '../oncall/Conflicts.svelte';
  import { withoutUnreachable } from './conflicts';
  import Handover from './Handover.svelte';
  import { Preview } from './preview.svelte';

  const { name, onclose, onremoved }: { name: string; onclose: () => void; onremoved?: () => void } = $props();
  const id = $props.id(),
    access = client(AccessService);
  let owner = $state(untrack(() => (name === me.name ? [] : [me.name]))),
    responder = $state<string[]>([]);
  // With shiftsSuccessor always set, a missing successor is an error instead of a revocation.
  const request = $derived({ name, successor: owner[0], shiftsSuccessor: responder[0] ?? owner[0] ?? name });
  const preview = new Preview(() => (owner.length ? access.revokeRole({ ...request, dryRun: true }) : undefined));

  async function submit() {
    for (let more = true; more;) ({ more } = await access.revokeRole({ ...request }));
    onremoved?.();
  }
</script>

<Dialog title="Offboard {nameOf(name)}" verb="Transfer and offboard" {submit} {onclose}>
  <!-- svelte-ignore a11y_autofocus (a focused picker would open its list over the preview) -->
  <p class="dim" tabindex="-1" autofocus>
    {name === me.name ? 'You lose' : 'This user loses'} access now. The history is kept, and nobody else is logged out. An
    admin can undo this for seven days.
  </p>
  <div class="fields">
    <div class="field">
      <span><label for={id}>Successor</label></span>
      <Picker {id} required source={users} values={owner} onchange={(values) => (owner = values)} />
      <small>Owns their resources and tasks.</small>
    </div>
    <div class="field">
      <span><label for="{id}-shifts">On-call duties go to</label></span>
      <Picker
        id="{id}-shifts"
        placeholder="The successor"
        source={users}
        values={responder}
        onchange={(values) => (responder = values)}
      />
      <small>Shifts, escalation steps and team memberships.</small>
    </div>
  </div>
  <Problem text={preview.error} />
  {#if preview.data}
    <Handover {name} of={preview.data}>
      <Conflicts of={withoutUnreachable(preview.data.shiftReport)} asksForCover />
      <Consequences calls={[[AccessService.method.revokeRole, request]]} />
    </Handover>
    <small>
      The user's own API tokens are revoked. Keys and secrets that they have seen keep working: replace those if needed.
    </small>
  {/if}
</Dialog>

<style>
  p:focus {
    outline: 0;
  }
</style>
