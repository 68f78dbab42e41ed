<!-- Schedules maintenance: it silences services for a period, announces that period on the status page, or both. -->
<script lang="ts">
  import { Code, ConnectError } from '@connectrpc/connect';
  import { tick, untrack } from 'svelte';
  import { paths } from '$proto/kind_paths';
  import { MaintenanceSchema, MaintenanceService, type Maintenance } from '$proto/maintenance_pb';
  import { readActions, type Actions } from '../../api/actions';
  import { passing } from '../../api/client';
  import { clock, HOUR, wire } from '../../api/time';
  import Consequences from '../../forms/Consequences.svelte';
  import type { AnyField } from '../../forms/fields';
  import Fields from '../../forms/Fields.svelte';
  import { FieldError, Form } from '../../forms/form.svelte';
  import { freeId } from '../../forms/ids';
  import Notices from '../../forms/Notices.svelte';
  import { returnPath } from '../../forms/resource';
  import Dialog from '../../parts/Dialog.svelte';
  import { resourceName } from '../../shell/names.svelte';
  import { go } from '../../shell/router.svelte';
  import { Preview } from '../oncall/preview.svelte';
  import { services } from '../services/stages';
  import Dependents from './Dependents.svelte';
  import { announcementFields, repetitionFields, serviceFields, timeFields, titleField } from './fields';
  import { maintenances, routedText } from './maintenance';
  import Overlaps from './Overlaps.svelte';

  interface Props {
    service?: string;
    announce?: boolean;
    again?: Maintenance; // finished work, whose services and texts are proposed
    onclose: () => void;
  }
  const { service, announce = false, again, onclose }: Props = $props();
  let allowed = $state.raw<Actions>();
  void readActions('maintenance', '', true).then((answer) => (allowed = answer));
  const mayAnnounce = $derived(!!allowed?.can('announce'));
  let wantsAnnouncement = $state(untrack(() => announce || !!again?.body));
  const announces = $derived(wantsAnnouncement && mayAnnounce);
  let body = $state<HTMLElement>();

  const announcement = announcementFields(true),
    silenced = serviceFields(() => allowed!, 'schedule'),
    times = timeFields();
  function proposal(): Partial<Maintenance> {
    if (!again) return { services: service ? [service] : [] };
    const { displayName, services, includeOpenAlerts, body, groups } = again;
    return { displayName, services, includeOpenAlerts, body, groups };
  }
  const form: Form<Maintenance> = new Form({
    schema: MaintenanceSchema,
    draft: `maintenance of ${untrack(() => service ?? again?.name ?? '')}`,
    initial: { ...untrack(proposal), endsAt: wire(clock() + HOUR) } as Maintenance,
    fields: [titleField, ...silenced, ...times, ...repetitionFields, ...announcement],
    save,
  });

  const planned = (value: Maintenance): Maintenance => (announces ? value : { ...value, body: '', groups: [] });
  function defaultTitle([first, ...rest]: string[]): string {
    const others = rest.length ? ` and ${rest.length} more` : '';
    return `Maintenance of ${[...resourceName('service', first)].slice(0, 22).join('')}${others}`;
  }

  // The overlaps depend neither on the ID nor on the texts, which may not be typed yet.
  const trialName = `trial-${crypto.randomUUID().slice(0, 8)}`;
  const trial = $derived.by(() => {
    const value = planned(form.message);
    if (!value.services.length && !announces) return;
    return { ...value, name: trialName, displayName: value.displayName || 'Maintenance', body: announces ? '…' : '' };
  });
  const overlapping = new Preview(
    () => trial,
    (maintenance, options) => maintenances.createMaintenance({ maintenance, dryRun: true }, options),
  );
  const routes = new Preview(
    () => (trial?.services.length ? { services: trial.services, at: trial.startsAt, listRouted: true } : undefined),
    services.getServiceActivity,
  );
  const routed = $derived(routedText(routes.result?.activities ?? [], form.value.services));

  let name = ''; // kept after an unconfirmed attempt, so that trying again cannot schedule it twice
  async function save(value: Maintenance): Promise<void> {
    if (!value.services.length && !announces) throw new FieldError('services', 'Choose a service to silence.');
    const displayName = value.displayName || defaultTitle(value.services);
    name ||= (await freeId(['maintenance'], displayName)).id;
    await maintenances
      .createMaintenance({ maintenance: { ...planned(value), name, displayName } })
      .catch((error: unknown) => {
        if (!passing(error)) name = '';
        throw error;
      });
  }

  async function submit(): Promise<void> {
    const next = returnPath(service ? location.href : paths.maintenance);
    if (await form.submit()) return go(next, !!service || location.pathname.endsWith('/new'));
    await tick();
    body?.querySelector('[data-error]')?.scrollIntoView({ block: 'center' });
    throw new ConnectError('', Code.Aborted); // the form shows its own errors
  }
</script>

{#if allowed}
  <Dialog title="Schedule maintenance" verb="Schedule maintenance" noDraft {submit} {onclose}>
    <div class="stack" bind:this={body}>
      <Notices {form} />
      <Fields {form} fields={[{ ...titleField, required: announces }, ...silenced] as AnyField[]} />
      {#if routed}<p class="notice warn">{routed}</p>{/if}
      <Dependents trial={overlapping.result} />
      <Fields {form} fields={times as AnyField[]} />
      <Overlaps
        windows={overlapping.result?.overlaps}
        heading="This overlaps other planned work, which stays as it is:"
      />
      <Fields {form} fields={repetitionFields as AnyField[]} />
      {#if mayAnnounce}
        <label class="check announce">
          <input type="checkbox" bind:checked={wantsAnnouncement} />Announce on the status page
        </label>
        {#if announces}<Fields {form} fields={announcement as AnyField[]} />{/if}
      {/if}
      {#if trial?.services.length}
        <Consequences calls={[[MaintenanceService.method.createMaintenance, { maintenance: trial }]]} warningsOnly />
      {:else if announces}<small>No service is chosen, so all alerts keep paging.</small>{/if}
    </div>
  </Dialog>
{/if}

<style>
  .announce {
    padding-top: var(--s4);
    border-top: 1px solid var(--line);
    font-weight: 500;
  }
</style>
