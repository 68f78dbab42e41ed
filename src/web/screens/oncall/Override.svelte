<!-- The form of an override. The cluster works out each change as a dry run, and the plan shows it. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { CreateOverrideResponse } from '$proto/schedule_pb';
  import { explain } from '../../api/client';
  import { fromField, local, moment, toField, wire } from '../../api/time';
  import Choose from '../../parts/Choose.svelte';
  import Fault from '../../parts/Fault.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import { cut, lasting, responders, schedules, turnOf, type Turn } from './shifts';

  interface Props {
    schedule: string;
    manages: boolean; // others may only take hours themselves
    first: Turn; // what the form begins with
    onpreview: (turns: Turn[]) => void;
    onclose: () => void;
  }
  let { schedule, manages, first, onpreview, onclose }: Props = $props();
  const TYPING_MS = 250; // each dry run is an entry of the log

  const form = $state(untrack(() => ({
    user: me.name, insteadOf: first.users.find((user) => user !== me.name) ?? '', from: toField(first.from), until: toField(first.until),
  })));
  let reason = $state(''), refusal = $state('');
  let outcome = $state.raw<CreateOverrideResponse>();
  const override = $derived({
    schedule, user: form.user, insteadOf: form.insteadOf, startsAt: wire(fromField(form.from)), endsAt: wire(fromField(form.until)),
  });
  const turns = $derived(outcome ? cut(outcome.shifts.map(turnOf), moment(outcome.override?.startsAt), moment(outcome.override?.endsAt)) : []);
  const sending = new Sending();

  $effect(() => {
    const request = { override, dryRun: true }, old = new AbortController();
    const timer = setTimeout(() => schedules.createOverride(request, { signal: old.signal }).then(
      (answer) => ([outcome, refusal] = [answer, '']),
      (error) => old.signal.aborted || ([outcome, refusal] = [undefined, explain(error)])), TYPING_MS);
    return () => {
      clearTimeout(timer);
      old.abort();
    };
  });
  $effect(() => {
    onpreview(turns.map((turn) => ({ ...turn, preview: true })));
    return () => onpreview([]);
  });

  async function onsubmit(event: Event) {
    event.preventDefault();
    if (await sending.run(() => schedules.createOverride({ override: { ...override, reason } }))) onclose();
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
<form class="form card body" aria-label="Create override" {onsubmit} onkeydown={(key) => key.key === 'Escape' && onclose()}>
  <div class="fields">
    <Choose label="On call" choices={manages ? [...responders(), ['', 'Nobody']] : [[me.name, nameOf(me.name)]]} focus bind:value={form.user} />
    <Choose label="Instead of" choices={[['', 'Nobody: in addition'], ...responders()]} bind:value={form.insteadOf} />
    <label>From <input type="datetime-local" required bind:value={form.from} /></label>
    <label>Until <input type="datetime-local" required bind:value={form.until} /></label>
    <label>Reason <input maxlength="200" dir="auto" bind:value={reason} /></label>
  </div>
  <footer>
    <div role="status">
      {#each turns.slice(0, 3) as { users, from, until } (from)}
        <p>
          {#if users.length}<b><bdi>{users.map(nameOf).join(' and ')}</bdi></b>{:else}<Fault><b>Nobody</b></Fault>{/if}
          would be on call from {local(from)}, for {lasting(until - from)}
        </p>
      {/each}
      {#if turns.length > 3}<p>and {turns.length - 3} more shifts</p>{/if}
      {#each outcome?.risks ?? [] as risk, i (i)}<small class="warn">{risk.description}</small>{/each}
      <Problem text={sending.error || refusal} />
    </div>
    <button type="button" class="plain" onclick={onclose}>Cancel</button>
    <button class="go" aria-disabled={sending.busy}>{sending.busy ? 'Saving' : 'Save override'}</button>
  </footer>
</form>

<style>
  .fields { display: grid; grid-template-columns: repeat(5, minmax(0, 1fr)); gap: var(--s3) var(--s4); }
  form footer { padding: var(--s3) 0 0; flex-wrap: wrap; align-items: end; margin-top: var(--s4); }
  [role="status"] { flex: 1; align-self: center; }
  @media (max-width: 79.99rem) {
    .fields { grid-template-columns: repeat(2, minmax(0, 1fr)); }
    label:last-child { grid-column: 1 / -1; }
  }
  @media (max-width: 47.99rem) {
    label:has([type="datetime-local"]) { grid-column: 1 / -1; }
    [role="status"] { flex: 1 0 100%; }
  }
</style>
