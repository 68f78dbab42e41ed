<!-- Who has a shift, where and when. -->
<script lang="ts">
  import Avatar from '../../parts/Avatar.svelte';
  import Name from '../../parts/Name.svelte';
  import { names, period, type Turn } from './shifts';

  const { schedule, shift }: { schedule: string; shift: Turn } = $props();
</script>

<div class="person">
  {#if shift.users.length}<Avatar user={shift.users[0]} />{/if}
  <p>
    <b>{names(shift.users)}</b> in <Name kind="schedule" id={schedule} />
    <small>{period(shift.from, shift.until)}</small>
    {#if shift.mark}<small>{shift.mark}{shift.insteadOf ? `, instead of ${names([shift.insteadOf])}` : ''}</small>{/if}
  </p>
</div>
