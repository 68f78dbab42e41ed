<!-- Removes a user and transfers their duties, after a preview. -->
<script lang="ts">
  import { AccessService } from '$proto/access_pb';
  import { untrack } from 'svelte';
  import { nouns } from '$proto/kind_nouns';
  import type { ResourceKind } from '$proto/kind_paths';
  import { client } from '../../api/client';
  import { count } from '../../api/words';
  import Consequences from '../../forms/Consequences.svelte';
  import Picker from '../../forms/Picker.svelte';
  import { kindPaths } from '../../forms/resource';
  import { users } from '../../forms/sources';
  import Dialog from '../../parts/Dialog.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { resourceName, type Kind } from '../../shell/names.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import Conflicts from '../oncall/Conflicts.svelte';
  import { Preview, withNames } from './preview.svelte';

  const { name, onclose, onremoved }: { name: string; onclose: () => void; onremoved?: () => void } = $props();
  const id = $props.id(),
    access = client(AccessService);
  let owner = $state(untrack(() => (name === me.name ? [] : [me.name]))),
    responder = $state<string[]>([]);
  // With shiftsSuccessor always set, a missing successor is an error instead of a revocation.
  const request = $derived({ name, successor: owner[0], shiftsSuccessor: responder[0] ?? owner[0] ?? name });
  const preview = new Preview(() => (owner.length ? access.revokeRole({ ...request, dryRun: true }) : undefined));

  // For the kinds of transfer that are not named after a kind of resource.
  const KINDS: Record<string, Kind[]> = {
    'provider secret': ['provider'],
    'removed subscription': ['stakeholder'],
    'removed membership': ['team'],
    'removed ownership': ['service', 'schedule', ...(Object.keys(nouns) as Kind[])],
  };
  const NAMELESS = ['override', 'token', 'calendar feed'];

  function nameIn(transfer: string, item: string) {
    if (transfer === 'integration key') return resourceName('integration', `key-${item}`);
    const kinds = KINDS[transfer] ?? (transfer in kindPaths ? [transfer as Kind] : []);
    return kinds.map((kind) => resourceName(kind, item)).find((shown) => shown !== item) ?? item;
  }

  async function submit() {
    for (let more = true; more;) ({ more } = await access.revokeRole({ ...request }));
    onremoved?.();
  }
</script>

<Dialog title="Offboard {nameOf(name)}" verb="Transfer and offboard" {submit} {onclose}>
  <!-- svelte-ignore a11y_autofocus (a focused picker would open its list over the preview) -->
  <p class="dim" tabindex="-1" autofocus>
    {name === me.name ? 'You lose' : 'This user loses'} access now. The history is kept, and nobody else is logged out.
  </p>
  <div class="fields">
    <div class="field">
      <span><label for={id}>Successor</label></span>
      <Picker {id} required source={users} values={owner} onchange={(values) => (owner = values)} />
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
    </div>
  </div>
  <Problem text={preview.error} />
  {#if preview.data}
    {const { transfers, shiftReport, left } = $derived(preview.data)}
    <div class="field">
      <span>What is transferred</span>
      <ul class="boxed list">
        {#each transfers as { kind, count: total, names } (kind)}
          <li>
            <p>
              <b>
                {kind === 'policy'
                  ? count(total, 'escalation policy', 'escalation policies')
                  : count(total, nouns[kind as ResourceKind] ?? kind)}
              </b>
              {#if !NAMELESS.includes(kind)}<small>
                  {names.map((item) => nameIn(kind, item)).join(', ')}{total > names.length
                    ? ` and ${total - names.length} more`
                    : ''}
                </small>{/if}
            </p>
          </li>
        {:else}
          <li class="dim">This user has no shifts or resources.</li>
        {/each}
      </ul>
      <small>
        The user's own API tokens are revoked. Keys and secrets that they have seen keep working: replace those if
        needed.
      </small>
    </div>
    <Consequences calls={[[AccessService.method.revokeRole, request]]} />
    <Conflicts of={shiftReport} asksForCover />
    {#each left as duty (duty)}<div class="notice warn">
        <p><b>Reassign by hand:</b> {nameOf(name)} {withNames(duty)}</p>
      </div>{/each}
  {/if}
</Dialog>

<style>
  p:focus {
    outline: 0;
  }
</style>
