<!-- The viewer's shifts, each with the ways to pass it on. -->
<script lang="ts">
  import type { Override, UserShift } from '$proto/schedule_pb';
  import { clock, moment } from '../../api/time';
  import Problem from '../../parts/Problem.svelte';
  import { offer } from '../../shell/actions.svelte';
  import { me } from '../../shell/who.svelte';
  import { lasting, overlaps, periodOf, titleOf, turnOf, type Way } from './shifts';

  let { shifts, requests }: { shifts: UserShift[]; requests: Override[] } = $props();
  let limit = $state(5);
  let changing = $state.raw<{ shift: UserShift; way: Way }>();
  const pending = (shift: UserShift) =>
    requests.some((one) => one.insteadOf === me.name && one.schedule === shift.schedule && overlaps(one, shift));

  offer(() => [
    me.responds &&
      shifts.length > 0 && {
        label: 'Request cover for your next shift',
        run: () => (changing = { shift: shifts[0], way: 'request_cover' }),
      },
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
              <button class="compact" onclick={() => (changing = { shift, way: 'request_cover' })}>
                Request cover
              </button>
              <button class="compact" onclick={() => (changing = { shift, way: 'swap' })}>Swap</button>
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
{#if changing}
  {#await import('./ChangeShift.svelte') then { default: ChangeShift }}
    <ChangeShift
      among={[changing.shift]}
      way={changing.way}
      shift={turnOf({ ...changing.shift, users: [me.name] })}
      onclose={() => (changing = undefined)}
    />
  {:catch}
    <Problem text="The dialog could not be loaded. Check your connection and reload." />
  {/await}
{/if}

<style>
  .grow {
    flex-basis: 14rem;
  }
</style>
