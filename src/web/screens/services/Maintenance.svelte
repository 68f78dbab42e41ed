<!-- Sets a service's maintenance window. -->
<script lang="ts" module>
  import { clock, fromField, HOUR, toField, wire } from '../../api/time';
  import { services } from './stages';

  const timestamp = (field: string) => (field ? wire(fromField(field)) : undefined);

  // Without times, it ends the maintenance.
  export const setMaintenance = (name: string, starts = '', ends = '') =>
    services.updateService({
      service: { name, maintenanceStartsAt: timestamp(starts), maintenanceEndsAt: timestamp(ends) },
      updateMask: { paths: ['maintenance_starts_at', 'maintenance_ends_at'] },
    });
</script>

<script lang="ts">
  import Dialog from '../../parts/Dialog.svelte';
  import { resourceName } from '../../shell/names.svelte';

  const { name, onclose }: { name: string; onclose: () => void } = $props();
  let starts = $state(''),
    ends = $state(toField(clock() + HOUR));
</script>

<Dialog
  title="Maintenance of {resourceName('service', name)}"
  verb="{starts ? 'Schedule' : 'Start'} maintenance"
  submit={() => setMaintenance(name, starts, ends)}
  {onclose}
>
  <p>New alerts page nobody during maintenance. Alerts that are still open afterwards start paging.</p>
  <div class="fields">
    <label class="field">
      <span>Starts</span><input type="datetime-local" bind:value={starts} /><small>Leave empty to start now.</small>
    </label>
    <label class="field">
      <span>Ends</span><input type="datetime-local" required min={starts || toField(clock())} bind:value={ends} />
    </label>
  </div>
  <p class="dim">
    For a window every week or month,
    <a class="link" href="/silences/new?service={name}">create a recurring silence</a>.
  </p>
</Dialog>
