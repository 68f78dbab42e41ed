<!-- Who would be on call with an unsaved override, and what speaks against it. -->
<script lang="ts">
  import { RiskKind } from '$proto/common_pb';
  import { local, moment } from '../../api/time';
  import Fault from '../../parts/Fault.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { me } from '../../shell/who.svelte';
  import Conflicts from './Conflicts.svelte';
  import Free from './Free.svelte';
  import type { OverrideDraft } from './override.svelte';
  import { lasting, names, type Turn } from './shifts';

  const { draft, manages }: { draft: OverrideDraft; manages: boolean } = $props();
  const SHOWN = 3;
  const { form, check, turns, candidates } = $derived(draft);
  const named = $derived(check.conflicts.map(({ user }) => user));
  // Everybody who loses hours is named, also if the override reaches past a handoff.
  function replacedIn({ from, until, users }: Turn): string[] {
    const changes = check.result?.shiftReport?.schedules.at(0)?.changes ?? [];
    const within = changes.filter(({ startsAt, endsAt }) => moment(startsAt) < until && from < moment(endsAt));
    return [...new Set(within.flatMap(({ before }) => before))].filter((user) => !users.includes(user));
  }
  const risks = $derived(
    check.result?.risks.filter(({ kind, user }) => kind !== RiskKind.UNREACHABLE || !named.includes(user)) ?? [],
  );
</script>

{#if manages}<Free users={candidates.free} onchoose={(user) => (form.user = user)} />{/if}
<div role="status">
  {#each turns.slice(0, SHOWN) as turn (turn.from)}
    {const { users, from, until } = $derived(turn)}
    {const replaced = $derived(replacedIn(turn))}
    <p>
      {#if users.length}<b>{names(users)}</b>{:else}<Fault><b>Nobody</b></Fault>{/if}
      would be on call from {local(from)}, for {lasting(until - from)}{replaced.length
        ? `, instead of ${names(replaced)}`
        : ''}
    </p>
  {/each}
  {#if turns.length > SHOWN}<p>and {turns.length - SHOWN} more shifts</p>{/if}
  {#each risks as risk, i (i)}<p><small class="warn">{risk.description}</small></p>{/each}
  <Problem text={check.error} />
</div>
<Conflicts of={check.result?.shiftReport} asksForCover={form.user !== me.name} />
