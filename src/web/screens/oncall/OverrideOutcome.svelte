<!-- Who would be on call with an unsaved override, and what speaks against it. -->
<script lang="ts">
  import { RiskKind } from '$proto/common_pb';
  import { local } from '../../api/time';
  import Fault from '../../parts/Fault.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { me } from '../../shell/who.svelte';
  import Conflicts from './Conflicts.svelte';
  import Free from './Free.svelte';
  import type { OverrideDraft } from './override.svelte';
  import { lasting, names } from './shifts';

  const { draft, manages }: { draft: OverrideDraft; manages: boolean } = $props();
  const SHOWN = 3;
  const { form, check, turns, candidates } = $derived(draft);
  const named = $derived(check.conflicts.map(({ user }) => user));
  const risks = $derived(
    check.result?.risks.filter(({ kind, user }) => kind !== RiskKind.UNREACHABLE || !named.includes(user)) ?? [],
  );
</script>

{#if manages}<Free users={candidates.free} onchoose={(user) => (form.user = user)} />{/if}
<div role="status">
  {#each turns.slice(0, SHOWN) as { users, from, until } (from)}
    <p>
      {#if users.length}<b>{names(users)}</b>{:else}<Fault><b>Nobody</b></Fault>{/if}
      would be on call from {local(from)}, for {lasting(until - from)}
    </p>
  {/each}
  {#if turns.length > SHOWN}<p>and {turns.length - SHOWN} more shifts</p>{/if}
  {#each risks as risk, i (i)}<p><small class="warn">{risk.description}</small></p>{/each}
  <Problem text={check.error} />
</div>
<Conflicts of={check.result?.shiftReport} asksForCover={form.user !== me.name} />
