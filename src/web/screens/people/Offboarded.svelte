<!-- The offboardings that can still be undone. For admins. -->
<script lang="ts">
  import type { Offboarding } from '$proto/account_pb';
  import { all } from '../../api/client';
  import { query } from '../../api/live';
  import { MINUTE, moment, wallClock } from '../../api/time';
  import { changesRoles } from '../../api/words';
  import { nameOf } from '../../shell/who.svelte';
  import { accounts } from './accounts';
  import Restore from './Restore.svelte';

  const found = query(
    () =>
      all(
        (pageToken) => accounts.listOffboardings({ pageToken, pageSize: 1000 }),
        (page) => page.offboardings,
      ),
    changesRoles,
    MINUTE,
  );
  const newestFirst = $derived(($found.data ?? []).toSorted((a, b) => moment(b.offboardedAt) - moment(a.offboardedAt)));
  let chosen = $state.raw<Offboarding>();
</script>

{#if newestFirst.length}
  <section class="card" aria-label="Recently offboarded">
    <header><h2>Recently offboarded</h2></header>
    <ul class="list">
      {#each newestFirst as offboarding (offboarding.user)}
        {const { user, displayName, offboardedAt, restorableUntil, returned } = $derived(offboarding)}
        <li>
          <p class="grow">
            <b><bdi>{displayName || nameOf(user)}</bdi></b>
            {#if returned}<small class="warn">
                Has an account again, but not their shifts or contact methods.
              </small>{/if}
            <small>
              Offboarded {wallClock(moment(offboardedAt))} · Can be undone until {wallClock(moment(restorableUntil))}
            </small>
          </p>
          <span>
            <button
              class="compact"
              aria-label="Undo the offboarding of {displayName || user}"
              onclick={() => (chosen = offboarding)}
            >
              Undo…
            </button>
          </span>
        </li>
      {/each}
    </ul>
  </section>
{/if}
{#if chosen}<Restore offboarding={chosen} onclose={() => (chosen = undefined)} />{/if}

<style>
  small {
    display: block;
  }
</style>
