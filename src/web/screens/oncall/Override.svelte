<!-- The fields of an override, with who would be on call and what speaks against it. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Actions } from '../../api/actions';
  import { clock } from '../../api/time';
  import Consequences from '../../forms/Consequences.svelte';
  import { me } from '../../shell/who.svelte';
  import { draftOverride } from './override.svelte';
  import OverrideFields from './OverrideFields.svelte';
  import OverrideOutcome from './OverrideOutcome.svelte';
  import type { Turn } from './shifts';

  interface Props {
    schedule: string;
    actions: Actions; // of the schedule, with targets
    first: Turn; // what the form begins with
    onpreview?: (turns: Turn[]) => void;
  }
  let { schedule, actions, first, onpreview }: Props = $props();
  const manages = $derived(actions.can('override_others'));
  const { from, until, users } = untrack(() => first);
  const own = users.includes(me.name);
  const draft = draftOverride(
    untrack(() => schedule),
    { from: Math.max(from, clock()), until, users: own ? [me.name] : users },
    own && untrack(() => manages) ? '' : me.name,
  );
  export const submit = draft.save;

  // For the viewer's own shift, the first person who is free is suggested once.
  let suggests = own;
  $effect(() => {
    const free = manages ? draft.candidates.free?.at(0)?.user : undefined;
    if (!free || !suggests) return;
    suggests = false;
    draft.form.user ||= free;
  });

  $effect(() => {
    onpreview?.(draft.turns.map((turn) => ({ ...turn, preview: true })));
    return () => onpreview?.([]);
  });
</script>

<div class="fields"><OverrideFields {draft} {actions} /></div>
{#if own && !manages}<p class="warn">
    Only the schedule's owners can put others on call. For your own shift, request cover.
  </p>{/if}
<OverrideOutcome {draft} {manages} />
<Consequences calls={[draft.call]} warningsOnly />
