<!-- A policy's steps, and where an alert stands in them. -->
<script lang="ts">
  import type { Policy, PolicyStep } from '$proto/policy_pb';
  import { countdown, duration, MINUTE, now, span } from '../../api/time';
  import { resourceName } from '../../shell/names.svelte';
  import { nameOf } from '../../shell/who.svelte';

  // at: the step that was paged last, from 1 on. nextAt: when the next one is due, or 0.
  const { policy, at = 0, nextAt = 0 }: { policy: Policy; at?: number; nextAt?: number } = $props();

  const targets = (s: PolicyStep) => [
    ...s.schedules.map((name) => `On call in ${resourceName('schedule', name)}`), ...s.teams.map((name) => `Team ${resourceName('team', name)}`),
    ...s.managersOf.map((name) => `Owner of team ${resourceName('team', name)}`), ...(s.commanders ? ['The commander on call'] : []), ...s.users.map(nameOf),
  ];
  const after = (i: number) => policy.steps.slice(0, i).reduce((ms, s) => ms + (span(s.wait) || 5 * MINUTE), 0);
</script>

<ol class="stack tight">
  {#each policy.steps as step, i (i)}
    <li class={{ dim: at > 0 && i + 1 !== at }} aria-current={i + 1 === at ? 'step' : undefined}>
      <span class={['number', { now: i + 1 === at }]}>{i + 1}</span>
      <p class="grow">
        {#each targets(step) as target, k (k)}{k > 0 ? ', ' : ''}<bdi>{target}</bdi>{/each}{step.roundRobin ? ', round robin' : step.everybody ? ', all must acknowledge' : ''}
      </p>
      <span class="dim num">
        {#if i + 1 === at}Current step
        {:else if i === at && nextAt}<b class="next">in {countdown(nextAt - $now)}</b>
        {:else if at === 0}{i === 0 ? 'immediately' : `after ${duration(after(i))}`}{/if}
      </span>
    </li>
  {:else}
    <li class="dim">The policy has no steps</li>
  {/each}
</ol>

<style>
  li { display: flex; align-items: center; gap: .5rem; font-size: var(--small); }
  .next { color: var(--ink); }
</style>
