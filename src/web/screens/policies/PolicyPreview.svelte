<!-- Beside the policy editor: who an alert would page. -->
<script lang="ts">
  import { PolicyService, type Policy, type StepPreview } from '$proto/policy_pb';
  import { client } from '../../api/client';
  import { fromField, HOUR, MINUTE, span, wire } from '../../api/time';
  import { count } from '../../api/words';
  import type { Form } from '../../forms/form.svelte';
  import Name from '../../parts/Name.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { scheduleTitle } from '../oncall/availability';
  import Conflicts from '../oncall/Conflicts.svelte';
  import { Preview } from '../oncall/preview.svelte';
  import Risks from '../oncall/Risks.svelte';
  import { names } from '../oncall/shifts';

  let { form }: { form: Form<Policy> } = $props();
  const policies = client(PolicyService);
  let time = $state(''),
    conversions = $state(0); // a new follower changes the previews
  const at = $derived(fromField(time) ? wire(fromField(time)) : undefined);
  const policy = $derived(form.message);
  const saved = new Preview(
    () => (form.creating ? undefined : { name: form.base.name, at, conversions }),
    policies.previewPolicy,
  );
  const edited = new Preview(
    () => (policy.steps.length ? { steps: policy.steps, at, conversions } : undefined),
    policies.previewPolicy,
  );
  const after = $derived(edited.result?.steps ?? []);

  const SHOWN = 20;
  const others = ({ length }: unknown[]) => (length > SHOWN ? ` and ${length - SHOWN} more` : '');

  function delay(ms: number): string {
    const parts = { h: ms / HOUR, min: (ms % HOUR) / MINUTE, s: (ms % MINUTE) / 1000 };
    const words = Object.entries(parts).flatMap(([unit, n]) => (n >= 1 ? `${Math.floor(n)}\u00a0${unit}` : []));
    return words.length ? `after ${words.join(' ')}` : 'immediately';
  }

  function outcome({ users, unreachable, after, unplannedSchedules }: StepPreview): string {
    if (unplannedSchedules.length)
      return `Paged ${delay(span(after))}. Who is on call in ${unplannedSchedules.map(scheduleTitle).join(' and ')} is known only 400 days ahead.`;
    return users.length > unreachable.length ? `Paged ${delay(span(after))}` : 'This step reaches nobody';
  }
</script>

<section class="card" aria-label="Who is paged">
  <header>
    <div>
      <h2>Who is paged</h2>
      <small>Live preview of an urgent alert that nobody acknowledges</small>
    </div>
  </header>
  <ol class="list">
    {#each after as step, i (i)}
      <li>
        <span class="number">{step.step}</span>
        <div class="grow">
          <b class={{ warn: !step.users.length && !step.unplannedSchedules.length }}>
            {step.users
              .slice(0, SHOWN)
              .map((user) => names([user]))
              .join(policy.steps[i]?.roundRobin ? ' or ' : ', ') ||
              (step.unplannedSchedules.length ? 'Not known yet' : 'Nobody')}{others(step.users)}
          </b>
          <small>{outcome(step)}</small>
        </div>
      </li>
    {/each}
    <li class="dim">
      {policy.steps.length
        ? `${policy.repeats ? `The steps repeat ${count(policy.repeats, 'time')}. ` : ''}Then the service's owner is paged.`
        : 'A policy without steps pages nobody.'}
    </li>
  </ol>
  <footer>
    <label class="field grow"><span>Preview another time</span><input type="datetime-local" bind:value={time} /></label>
  </footer>
</section>
<Problem text={edited.error || saved.error} />
<Conflicts
  of={edited.result}
  saved={form.change.updateMask.paths.includes('steps') || form.creating ? saved.result : edited.result}
  editor
  onfollowed={() => conversions++}
/>
<Risks users={after.flatMap(({ unreachable }) => unreachable)} />
{#if saved.result && !edited.error && form.change.updateMask.paths.includes('steps')}
  <p class="dim">
    When you save, triggered alerts keep their step, and page whoever is new in it or in an earlier step.
    {#if policy.steps.length < form.base.steps.length}Alerts that are past step {policy.steps.length} restart at step 1.{/if}
  </p>
{/if}
{#if saved.result?.services.length}
  <p class="dim">
    Used by {#each saved.result.services.slice(0, SHOWN) as name, i (name)}{i ? ', ' : ''}<a href="/services/{name}">
        <Name kind="service" id={name} />
      </a>{/each}{#if others(saved.result.services)}, and <a href="/services?q={form.base.name}">more services</a>{/if}.
  </p>
{/if}
