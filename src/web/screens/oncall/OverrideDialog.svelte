<!-- Creates an override for a shift, a gap or a conflict. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { clock, DAY } from '../../api/time';
  import Dialog from '../../parts/Dialog.svelte';
  import { resourceName } from '../../shell/names.svelte';
  import { mayChange } from '../../shell/teams.svelte';
  import { me } from '../../shell/who.svelte';
  import { draftOverride } from './override.svelte';
  import OverrideFields from './OverrideFields.svelte';
  import OverrideOutcome from './OverrideOutcome.svelte';
  import { schedules } from './shifts';

  interface Props {
    schedule: string;
    from?: number;
    until?: number;
    user?: string; // who has the shift now
    onclose: () => void;
  }
  const { schedule, from = 0, until, user = '', onclose }: Props = $props();
  const [name, replaced, start, end] = untrack(() => [schedule, user, Math.max(from, clock()), until] as const);
  const draft = draftOverride(
    name,
    { from: start, until: end ?? start + DAY, users: replaced ? [replaced] : [] },
    replaced === me.name ? '' : me.name,
  );
  let manages = $state(me.admin);
  // For the viewer's own shift, the first person who is free is suggested once.
  let suggests = replaced === me.name;
  $effect(() => {
    const free = manages ? draft.candidates.free?.at(0) : undefined;
    if (!free || !suggests) return;
    suggests = false;
    draft.form.user ||= free;
  });
  // If this fails, the form offers what everybody may do.
  if (!me.admin)
    schedules.getSchedule({ name }).then(
      (response) => (manages = mayChange(response.schedule)),
      () => {},
    );
</script>

<Dialog title="Create override in {resourceName('schedule', name)}" verb="Save override" submit={draft.save} {onclose}>
  <div class="fields"><OverrideFields {draft} {manages} /></div>
  {#if !manages && replaced === me.name}
    <p class="warn">Only the schedule's owners can put others on call. For your own shift, request cover.</p>
  {/if}
  <OverrideOutcome {draft} {manages} />
</Dialog>
