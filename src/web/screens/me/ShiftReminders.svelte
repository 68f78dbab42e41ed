<!-- When a user is reminded of their shifts. Each change is saved at once. -->
<script lang="ts">
  import { UserService, type User } from '$proto/user_pb';
  import { client } from '../../api/client';
  import { DAY, HOUR, MINUTE, span, wire } from '../../api/time';
  import { count } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';

  const { user }: { user: User } = $props();
  const MAX = 5,
    UNITS = { day: DAY, hour: HOUR, minute: MINUTE };
  const sending = new Sending();
  let saved = $derived(user),
    amount = $state(1),
    unit = $state(DAY);
  const times = $derived(saved.shiftReminders.map(span).sort((a, b) => b - a));

  function words(ms: number) {
    const [name, size] = Object.entries(UNITS).find(([, one]) => ms % one === 0)!;
    return `${count(ms / size, name)} before`;
  }

  const save = (wanted: number[]) =>
    sending.run(async () => {
      const { name, revision } = saved;
      const answer = await client(UserService).updateUser({
        user: { name, revision, shiftReminders: wanted.map(wire) },
        updateMask: { paths: ['shift_reminders'] },
      });
      saved = answer.user!;
    });

  function onsubmit(event: Event) {
    event.preventDefault();
    if (!times.includes(amount * unit)) void save([...times, amount * unit]);
  }
</script>

<section class="card" aria-label="Shift reminders">
  <header><h2>Shift reminders</h2></header>
  <div class="body stack tight">
    <small>Sent before each shift, to the first contact method that takes updates. Never a phone call.</small>
    <ul class="actions">
      {#each times as ms (ms)}
        <li class="token">
          {words(ms)}
          <button
            class="square plain"
            aria-label="Remove the reminder {words(ms)}"
            onclick={() => save(times.filter((other) => other !== ms))}
          >
            <Icon name="x" />
          </button>
        </li>
      {:else}<li>No reminders</li>{/each}
    </ul>
    {#if times.length < MAX}
      <form class="inline" {onsubmit}>
        <input
          type="number"
          aria-label="Time before the shift"
          required
          min="1"
          max={(7 * DAY) / unit}
          bind:value={amount}
        />
        <select aria-label="Unit of that time" bind:value={unit}>
          {#each Object.entries(UNITS) as [name, size] (name)}<option value={size}>{name}s before</option>{/each}
        </select>
        <button class="compact" aria-disabled={sending.busy}>Add reminder</button>
      </form>
    {/if}
    <Problem text={sending.error} />
  </div>
</section>
