<!-- Beside the schedule editor: the shifts that saving would produce, from a dry run. -->
<script lang="ts">
  import { RiskKind } from '$proto/common_pb';
  import type { Schedule } from '$proto/schedule_pb';
  import type { Form } from '../../forms/form.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { go } from '../../shell/router.svelte';
  import { scheduleTitle } from './availability';
  import Conflicts from './Conflicts.svelte';
  import Impact from './Impact.svelte';
  import Month from './Month.svelte';
  import { Preview } from './preview.svelte';
  import Risks from './Risks.svelte';
  import { schedulePath, schedules, spanOf, thisMonth, turnOf } from './shifts';
  import Timing from './Timing.svelte';
  import { timing } from './timing.svelte';

  let { form }: { form: Form<Schedule> } = $props();
  const RULES = ['time_zone', 'layers', 'temporary', 'follows', 'turns_ahead'],
    UNUSED_NAME = `preview-${Date.now()}`;
  let month = $state(thisMonth()),
    showSaved = $state(false),
    conversions = $state(0);

  function request() {
    void conversions; // a new follower changes the result
    const { name, timeZone, layers, temporary, follows, turnsAhead } = form.message,
      { creating, updateMask } = form.change;
    const paths = updateMask.paths.filter((path) => RULES.includes(path));
    if (!creating && !paths.length) return undefined;
    return {
      schedule: { name: creating ? UNUSED_NAME : name, timeZone, layers, temporary, follows, turnsAhead },
      updateMask: { paths },
      immediately: timing.immediately,
      dryRun: true,
      preview: spanOf(month),
    };
  }

  const saved = new Preview(
    () => (form.creating ? undefined : { schedule: form.base.name, ...spanOf(month) }),
    schedules.getShifts,
  );
  const edited = new Preview(request, async (asked, options) =>
    form.creating ? schedules.createSchedule(asked, options) : schedules.updateSchedule(asked, options),
  );
  const before = $derived(saved.result?.shifts.map(turnOf) ?? []),
    after = $derived(edited.result?.shifts.map(turnOf) ?? before);
  const unread = $derived(!saved.result && (showSaved || !edited.result));
  const risks = $derived((edited.result ?? saved.result)?.risks ?? []);
  const impacts = $derived(edited.result?.shiftReport?.schedules ?? []);
  const isFollower = ({ schedule }: { schedule: string }) => !form.creating && schedule !== form.base.name;

  // If this schedule has become the follower, the layers that were being edited are gone.
  function onfollowed(secondary: string) {
    if (secondary !== form.base.name) return void conversions++;
    form.discard();
    go(schedulePath(secondary));
  }
</script>

<div class="stack schedule-preview">
  {#if edited.error || saved.error}<div class="notice warn" role="status">
      <Icon name="warning" />
      <p>No preview yet: {edited.error || saved.error}</p>
    </div>{/if}
  <Timing {impacts} />
  <Conflicts of={edited.result?.shiftReport} editor asksForCover {onfollowed} />
  <Month bind:month turns={showSaved ? before : after} {before} {unread} note="Live preview · ">
    {#if !form.creating}
      <div class="segments" role="radiogroup" aria-label="Version">
        <label><input type="radio" name="version" value={true} bind:group={showSaved} />Before</label>
        <label><input type="radio" name="version" value={false} bind:group={showSaved} />After</label>
      </div>
    {/if}
  </Month>
  <Risks users={risks.filter(({ kind }) => kind === RiskKind.UNREACHABLE).map(({ user }) => user)} />
  {#if edited.result}<Impact impact={impacts.find((impact) => !isFollower(impact))} />{/if}
  {#each impacts.filter(isFollower) as impact (impact.schedule)}
    <Impact {impact} title="What changes in {scheduleTitle(impact.schedule)}" />
  {/each}
</div>

<style>
  @media (min-width: 75rem) {
    :global(.columns:has(.schedule-preview)) {
      grid-template-columns: 27rem minmax(0, 1fr);
    }
  }
</style>
