<!-- The viewer's shifts, each with buttons to request cover or a swap. -->
<script lang="ts">
  import type { Override, UserShift } from '$proto/schedule_pb';
  import { clock, moment } from '../../api/time';
  import Problem from '../../parts/Problem.svelte';
  import { offer } from '../../shell/actions.svelte';
  import { me } from '../../shell/who.svelte';
  import { lasting, overlaps, periodOf, titleOf } from './shifts';

  let { shifts, requests }: { shifts: UserShift[]; requests: Override[] } = $props();
  let limit = $state(5);
  let covering = $state.raw<UserShift>(),
    swapping = $state.raw<UserShift>();
  const pending = (shift: UserShift) =>
    requests.some((one) => one.insteadOf === me.name && one.schedule === shift.schedule && overlaps(one, shift));

  offer(() => [
    me.responds &&
      shifts.length > 0 && { label: 'Request cover for your next shift', run: () => (covering = shifts[0]) },
  ]);
</script>

{#if shifts.length}
  <section class="card" aria-label="Your shifts">
    <header>
      <h2>Your shifts</h2>
      <a class="see" href="/me">Add to your calendar</a>
    </header>
    <ul class="list">
      {#each shifts.slice(0, limit) as shift (`${shift.schedule} ${moment(shift.startsAt)}`)}
        <li class="wrap">
          <div class="grow">
            <b>{periodOf(shift)}</b>
            {#if pending(shift)}<span class="badge warn">Request pending</span>{/if}
            <small>
              <bdi>{titleOf(shift)}</bdi> · {lasting(moment(shift.endsAt) - Math.max(clock(), moment(shift.startsAt)))}
            </small>
          </div>
          {#if me.responds}
            <div class="row">
              <button class="compact" onclick={() => (covering = shift)}>Request cover</button>
              <button class="compact" onclick={() => (swapping = shift)}>Swap</button>
            </div>
          {/if}
        </li>
      {/each}
    </ul>
    {#if shifts.length > limit}<footer>
        <button class="link" onclick={() => (limit *= 4)}>Show later shifts</button>
      </footer>{/if}
  </section>
{/if}
{#if covering || swapping}
  {#await covering ? import('./Cover.svelte') : import('./Swap.svelte') then { default: Request }}
    <Request shift={(covering ?? swapping)!} onclose={() => (covering = swapping = undefined)} />
  {:catch}
    <Problem text="The dialog could not be loaded. Check your connection and reload." />
  {/await}
{/if}

<style>
  .grow {
    flex-basis: 14rem;
  }
</style>
