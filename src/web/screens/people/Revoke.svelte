<!-- Removes a compromised account and suspends what it created, after a preview. -->
<script lang="ts">
  import { AccessService } from '$proto/access_pb';
  import { client } from '../../api/client';
  import { capitalise } from '../../api/words';
  import Consequences from '../../forms/Consequences.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import Problem from '../../parts/Problem.svelte';
  import Worst from '../../parts/Worst.svelte';
  import { nameOf } from '../../shell/who.svelte';
  import Conflicts from '../oncall/Conflicts.svelte';
  import { withoutUnreachable } from './conflicts';
  import { Preview, withNames } from './preview.svelte';

  const { name, onclose }: { name: string; onclose: () => void } = $props();
  const access = client(AccessService);
  const preview = new Preview(() => access.revokeRole({ name, dryRun: true }));
</script>

<Dialog
  title="Revoke {nameOf(name)}?"
  verb="Revoke account"
  danger
  submit={() => access.revokeRole({ name })}
  {onclose}
>
  <p>
    Use this if an attacker may have had the account. It is removed, everything that it created is suspended, and the
    people it invited are logged out. If the person is just leaving, offboard them instead.
  </p>
  <Problem text={preview.error} />
  {#if preview.data}
    {const { orphans, shiftReport, left, endsOwnSession } = $derived(preview.data)}
    {#if endsOwnSession}
      <Worst
        grave
        text="You will be logged out too, because your login depends on this account. You may need the server’s operator to get back in."
      />
    {/if}
    <Consequences calls={[[AccessService.method.revokeRole, { name }]]} />
    <Conflicts of={withoutUnreachable(shiftReport)} asksForCover />
    {#each left as duty (duty)}<div class="notice warn">
        <p><b>Reassign by hand:</b> {nameOf(name)} {withNames(duty)}</p>
      </div>{/each}
    {#if orphans}
      <div class="field">
        <span>What is suspended</span>
        <ul class="boxed list">
          {#each orphans.grants as grant (grant.id)}<li><bdi>{capitalise(grant.description)}</bdi></li>{/each}
          {#if orphans.more}<li class="dim">and {orphans.more} more</li>{/if}
        </ul>
        <small>
          Suspended providers and contact methods deliver pages, but accept no acknowledgements. Access levels,
          integration keys and silences stay in effect until you delete them, and cluster settings until you replace
          them.
        </small>
      </div>
    {/if}
  {/if}
</Dialog>
