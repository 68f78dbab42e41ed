<!-- Beside the form that edits a maintenance: the services that depend on those in the form. -->
<script lang="ts">
  import type { Maintenance } from '$proto/maintenance_pb';
  import { clock, HOUR, wire } from '../../api/time';
  import type { Form } from '../../forms/form.svelte';
  import { Preview } from '../oncall/preview.svelte';
  import Dependents from './Dependents.svelte';
  import { maintenances } from './maintenance';

  const { form }: { form: Form<Maintenance> } = $props();
  // A dry run of the update itself is refused until something has changed.
  const name = `trial-${crypto.randomUUID().slice(0, 8)}`;
  const trial = new Preview(
    () => (form.value.services.length ? [...form.value.services] : undefined),
    (services, options) =>
      maintenances.createMaintenance(
        { maintenance: { name, services, endsAt: wire(clock() + HOUR) }, dryRun: true },
        options,
      ),
  );
</script>

<Dependents trial={{ dependents: trial.result?.dependents ?? [], maintenance: form.message }} />
