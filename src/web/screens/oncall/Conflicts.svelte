<!-- Warns of the conflicts that an unsaved change would cause. -->
<script lang="ts">
  import { ConflictKind } from '$proto/availability_pb';
  import { count } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';
  import { conflictNote, conflictsIn, conflictTitle } from './availability';

  interface Props {
    of?: { conflicts: Uint8Array[]; conflictCount?: number; conflictsIncomplete?: boolean }; // a response or a shift report
    pageable?: boolean; // leave out those who cannot be paged, because the screen already names them
    asksForCover?: boolean; // saving requests cover for shifts during time off
  }
  const { of, pageable = false, asksForCover = false }: Props = $props();
  const SHOWN = 3;
  const all = $derived(conflictsIn(of));
  const conflicts = $derived(all.filter(({ kind }) => !pageable || kind !== ConflictKind.UNREACHABLE));
  const cut = $derived((of?.conflictCount ?? 0) > all.length);
</script>

{#if conflicts.length}
  <div class="notice fire" role="alert">
    <Icon name="warning" />
    <div class="stack tight grow">
      {#each conflicts.slice(0, SHOWN) as conflict, i (i)}
        <p><b>{conflictTitle(conflict, true)}.</b><br />{conflictNote(conflict)}</p>
      {/each}
      {#if conflicts.length > SHOWN}
        <p>And {cut ? 'at least ' : ''}{count(conflicts.length - SHOWN, 'more conflict')}.</p>
      {/if}
      {#if asksForCover && conflicts.some(({ kind, coverRequested }) => kind === ConflictKind.TIME_OFF && !coverRequested)}
        <p>If you save, Watchfire requests cover for the shifts during time off.</p>
      {/if}
    </div>
  </div>
{/if}
{#if of?.conflictsIncomplete}<p class="dim">This change is too large to check for all conflicts.</p>{/if}
