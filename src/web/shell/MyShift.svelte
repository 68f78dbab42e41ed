<!-- The viewer's current or next shift. -->
<script lang="ts">
  import { myShift } from '../api/shift';
  import { local, moment, now } from '../api/time';

  const shift = $derived($myShift.data);
</script>

{#if shift}
  {const active = $derived(moment(shift.startsAt) <= $now)}
  <a class="card" href="/oncall/{shift.schedule}">
    <b>{active ? 'You are on call' : 'Your next shift'}</b>
    <small class="two"><bdi>{shift.displayName || shift.schedule}</bdi></small>
    {#if !active}<small>{local(moment(shift.startsAt))}</small>{:else if shift.endsAt}<small>
        Until {local(moment(shift.endsAt))}
      </small>{/if}
  </a>
{/if}
