<!-- An open incident's next sitrep and next status update, as two entries of a <dl>. -->
<script lang="ts">
  import type { Incident } from '$proto/incident_pb';
  import type { StatusPost } from '$proto/status_pb';
  import { toldAt } from '../api/incident';
  import { age, countdown, duration, moment, now, wallClock } from '../api/time';

  // promised comes from a brief, which also knows the promise of a merged incident.
  const {
    incident,
    status,
    promised,
  }: { incident: Incident; status?: StatusPost; promised?: StatusPost['nextUpdateAt'] } = $props();
  const told = $derived(toldAt(incident, status));
</script>

{#snippet deadline(label: string, at: number, before: string, otherwise: string)}
  <div class="deadline">
    <dt>{label}</dt>
    <dd class={{ fire: at && at < $now && !incident.drill }}>
      {#if at}
        <span><span class="wide">{before}</span>{wallClock(at)}</span>
        {#if at < $now}<span class={['badge', { solid: !incident.drill }]}>{duration($now - at)} overdue</span>
        {:else}<span class="dim">in {countdown(at - $now)}</span>{/if}
      {:else}<span class="dim">{otherwise}</span>{/if}
    </dd>
  </div>
{/snippet}

{@render deadline('Next sitrep', moment(incident.nextSitrepDueAt), '', 'None due')}
{@render deadline(
  'Next status update',
  moment(promised) || (told && moment(status?.nextUpdateAt)),
  'Promised by ',
  told ? `None promised · posted ${age($now - told)}` : 'None posted yet',
)}

<style>
  dd {
    flex-wrap: wrap;
  }
  .dim {
    font-weight: 400;
  }
</style>
