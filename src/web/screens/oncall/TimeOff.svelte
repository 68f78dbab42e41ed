<!-- Finds the viewer's shifts during an absence, and requests cover for all of them. -->
<script lang="ts">
  import { clock, fromField, isoDate, startOfDay, wire } from '../../api/time';
  import { count } from '../../api/words';
  import Dialog from '../../parts/Dialog.svelte';
  import Problem from '../../parts/Problem.svelte';
  import Ask from './Ask.svelte';
  import { Preview } from './preview.svelte';
  import { periodOf, schedules } from './shifts';

  let { titleOf, onclose }: { titleOf: (schedule: string) => string; onclose: () => void } = $props();
  let first = $state(''),
    last = $state(''),
    to = $state(''),
    reason = $state('');
  const absence = $derived(
    fromField(first) && fromField(last)
      ? { startsAt: wire(fromField(first)), endsAt: wire(startOfDay(fromField(last), 1)) }
      : undefined,
  );
  const found = new Preview(
    () => absence,
    (span, options) => schedules.requestTimeOff({ ...span, dryRun: true }, options),
  );
  const requests = $derived(found.result?.requests);
  const verb = $derived(
    !requests ? 'Send requests' : requests.length ? `Send ${count(requests.length, 'request')}` : undefined,
  );
</script>

<Dialog title="Time off" {verb} submit={() => schedules.requestTimeOff({ ...absence, to, reason })} {onclose}>
  <div class="fields">
    <label>First day away <input type="date" required min={isoDate(clock())} bind:value={first} /></label>
    <label>Last day away <input type="date" required min={first} bind:value={last} /></label>
  </div>
  <div role="status">
    {#if requests?.length}
      <ul class="list boxed" aria-label="Shifts that need cover">
        {#each requests as request (request.id)}<li>
            <div><b><bdi>{titleOf(request.schedule)}</bdi></b><small>{periodOf(request)}</small></div>
          </li>{/each}
      </ul>
    {:else if !found.error}
      <p class="dim">
        {requests
          ? 'You have no shifts on these days that still need a cover request.'
          : 'Choose the days to find your shifts in all schedules.'}
      </p>
    {/if}
  </div>
  <Problem text={found.error} />
  {#if requests?.length}<Ask bind:to bind:reason />{/if}
</Dialog>
