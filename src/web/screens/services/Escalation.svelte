<!-- The steps of a service's escalation policy. -->
<script lang="ts">
  import { PolicyService, type PolicyStep } from '$proto/policy_pb';
  import type { Service } from '$proto/service_pb';
  import { client } from '../../api/client';
  import { query } from '../../api/live';
  import { duration, MINUTE, span } from '../../api/time';
  import { changes, count } from '../../api/words';
  import { itemPath } from '../../forms/resource';
  import Empty from '../../parts/Empty.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { resourceName } from '../../shell/names.svelte';
  import { mayChange, teamTitle } from '../../shell/teams.svelte';
  import { nameOf } from '../../shell/who.svelte';

  const { service, manages }: { service: Service; manages: boolean } = $props();
  const follow = (name: string) =>
    query(async () => (name ? client(PolicyService).getPolicy({ name }) : undefined), changes('policy'));
  const policyName = $derived(service.policy);
  const answer = $derived(follow(policyName));
  const policy = $derived($answer.data?.policy);

  const targets = (step: PolicyStep) => [
    ...step.schedules.map((name) => `On call in ${resourceName('schedule', name)}`),
    ...step.teams.map((name) => `Team ${teamTitle(name)}`),
    ...step.managersOf.map((name) => `Owner of ${teamTitle(name)}`),
    ...(step.commanders ? ['Incident commander'] : []),
    ...step.users.map(nameOf),
  ];
  const mode = (step: PolicyStep) =>
    step.roundRobin ? 'Round robin' : step.everybody ? 'All must acknowledge' : 'Page all at once';
</script>

<section class="card">
  <header>
    <div class="grow">
      <h2>Escalation policy</h2>
      <small><bdi>{resourceName('policy', policyName) || 'None'}</bdi></small>
    </div>
    {#if policy}<a
        class="button compact"
        href="/policies/{policy.name}/edit?next={itemPath('/services', service.name)}"
      >
        {mayChange(policy) ? 'Edit' : 'View'} policy
      </a>{/if}
  </header>
  {#if !policyName}
    <Empty of={[]} title="This service pages nobody" text="An escalation policy says who is paged, and in which order.">
      {#if manages}<a class="button go" href="/services/{service.name}/edit">Choose a policy</a>{/if}
    </Empty>
  {:else}
    <div class="body">
      <Problem text={$answer.error} />
      <ol class="levels">
        {#each policy?.steps ?? [] as step, i (i)}
          <li>
            <span class="number"><span class="off">Step </span>{i + 1}</span>
            <div class="grow stack">
              <div class="row wrap">
                {#each targets(step) as target, k (k)}<span class="token"><bdi>{target}</bdi></span>{/each}
              </div>
              <small>{mode(step)} · Escalate after {duration(span(step.wait) || 5 * MINUTE)}</small>
            </div>
          </li>
        {/each}
        {#if policy?.steps.length}
          <li>
            <span class="number dim"><Icon name="repeat" /></span>
            <div class="inline grow last">
              {policy.repeats ? `Repeat ${count(policy.repeats, 'time')}, then` : 'Then'} page the service's owner
            </div>
          </li>
        {/if}
      </ol>
    </div>
  {/if}
</section>

<style>
  .row {
    margin-top: 0.3125rem;
  }
  .token {
    padding: 0.3125rem 0.625rem;
  }
  .levels > li {
    position: relative;
    display: flex;
    gap: 0.75rem;
  }
  .levels > li:not(:last-child) {
    padding-bottom: 1.125rem;
  }
  .levels > li:not(:last-child)::before {
    content: '';
    position: absolute;
    inset: 2.375rem auto -0.125rem 0.78rem;
    border-left: 1px solid var(--line-2);
  }
  .levels .number {
    margin-top: 0.4375rem;
  }
  .levels .stack {
    gap: 0.5rem;
  }
  .last {
    min-height: 2.5rem;
  }
</style>
