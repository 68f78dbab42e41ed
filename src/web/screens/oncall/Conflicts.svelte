<!-- Warns of the conflicts that an unsaved change would cause. -->
<script lang="ts">
  import { ConflictKind, type Conflict } from '$proto/availability_pb';
  import { count } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';
  import Worst from '../../parts/Worst.svelte';
  import { conflictNote, conflictsIn, conflictTitle, foldUnreachable } from './availability';
  import FollowOffer from './FollowOffer.svelte';

  interface Props {
    of?: { conflicts: Uint8Array[]; conflictCount?: number; conflictsIncomplete?: boolean }; // a response or a shift report
    asksForCover?: boolean; // saving requests cover for shifts during time off
    // Beside an editor, which names those who cannot be paged itself.
    editor?: boolean;
    saved?: { conflicts: Uint8Array[] }; // the conflicts that exist without the change
    onfollowed?: (secondary: string) => void; // offers to convert a pair of rotations, and is called afterwards
  }
  const { of, asksForCover = false, editor = false, saved, onfollowed }: Props = $props();
  const all = $derived(conflictsIn(of));
  // Time off comes first, because the other kinds repeat with the rotation.
  const conflicts = $derived(
    foldUnreachable(all)
      .filter(({ kind }) => !editor || kind !== ConflictKind.UNREACHABLE)
      .sort((a, b) => a.kind - b.kind),
  );
  const unlisted = $derived((of?.conflictCount ?? 0) - all.length);
  const subject = ({ kind, user, schedule, otherSchedule }: Conflict) => [kind, user, schedule, otherSchedule].join();
  const existing = $derived(conflictsIn(saved).map(subject));
  const isNew = (conflict: Conflict) => !existing.includes(subject(conflict));
  const uncovered = $derived(conflicts.some((one) => one.kind === ConflictKind.TIME_OFF && !one.coverRequested));
  const worst = $derived(conflicts.find(isNew));
  let limit = $state(3);
</script>

{#if editor}<Worst text={worst && `${conflictTitle(worst, true)}.`} />{/if}
{#if conflicts.length}
  <div class="notice fire" role="alert">
    <Icon name="warning" />
    <div class="stack tight grow">
      {#each conflicts.slice(0, limit) as conflict, i (i)}
        <p><b>{conflictTitle(conflict, isNew(conflict))}.</b><br />{conflictNote(conflict)}</p>
      {/each}
      {#if conflicts.length > limit}
        <button type="button" class="compact" onclick={() => (limit = Infinity)}>Show more conflicts</button>
      {:else if unlisted > 0}
        <p>And {count(unlisted, 'more conflict')}.</p>
      {/if}
      {#if onfollowed}<FollowOffer conflicts={all} {onfollowed} />{/if}
      {#if asksForCover && uncovered}<p>If you save, Watchfire requests cover for the shifts during time off.</p>{/if}
    </div>
  </div>
{/if}
{#if of?.conflictsIncomplete}<p class="dim">This change is too large to check for all conflicts.</p>{/if}

<style>
  .notice {
    flex-wrap: nowrap;
    align-items: start;
  }
  .notice > :global(svg) {
    margin-top: 0.125rem;
  }
  .notice p {
    flex: none;
  }
  .notice button {
    align-self: start;
    justify-self: start;
    margin-left: 0;
  }
</style>
