<!-- A policy's steps, and where an alert stands in them. -->
<script lang="ts">
  import type { Policy, PolicyStep } from '$proto/policy_pb';
  import { countdown, duration, MINUTE, now, span } from '../../api/time';
  import Mark from '../../parts/Mark.svelte';
  import { nameOf } from '../../shell/who.svelte';

  // at: the step that was paged last, from 1 on. nextAt: when the next one is due, or 0.
  let { policy, at = 0, nextAt = 0 }: { policy: Policy; at?: number; nextAt?: number } = $props();

  const targets = (s: PolicyStep) => [
    ...s.schedules.map((name) => `On call in ${name}`), ...s.teams.map((name) => `Team ${name}`),
    ...s.managersOf.map((name) => `Manager of ${name}`), ...(s.commanders ? ['The commander on call'] : []), ...s.users.map(nameOf),
  ];
  const after = (i: number) => policy.steps.slice(0, i).reduce((ms, s) => ms + (span(s.wait) || 5 * MINUTE), 0);
</script>

<ol class="lines">
  {#each policy.steps as step, i (i)}
    <li class={{ dim: at > 0 && i + 1 !== at }} aria-current={i + 1 === at ? 'step' : undefined}>
      <p>
        <span class="number">{#if i + 1 === at}<Mark shape="full" />{:else}{i + 1}{/if}</span>
        {#each targets(step) as target, k (k)}{k > 0 ? ', ' : ''}<bdi>{target}</bdi>{/each}{step.roundRobin ? ', in turn' : step.everybody ? ', all must answer' : ''}
      </p>
      <span class="verbs dim">
        {#if i + 1 === at}Paged last
        {:else if i === at && nextAt}<b class="next">in {countdown(nextAt - $now)}</b>
        {:else if at === 0}{i === 0 ? 'at once' : `after ${duration(after(i))}`}{/if}
      </span>
    </li>
  {:else}
    <li class="dim">The policy has no steps</li>
  {/each}
</ol>

<style>
  p { padding-left: 1.5rem; }
  .number { float: left; margin-left: -1.5rem; color: var(--ink-2); }
  [aria-current] p { font-weight: 600; }
  [aria-current] .number { color: inherit; font-size: .625em; line-height: 2.4; }
  .next { color: var(--ink); }
</style>
