<!-- Silences services for a period, and optionally announces that period on the status page. -->
<script lang="ts">
  import { Code, ConnectError } from '@connectrpc/connect';
  import { tick, untrack } from 'svelte';
  import { paths } from '$proto/kind_paths';
  import { MaintenanceSchema, type Maintenance } from '$proto/maintenance_pb';
  import { passing, reasonOf } from '../../api/client';
  import { clock, HOUR, local, moment, wire } from '../../api/time';
  import Consequences from '../../forms/Consequences.svelte';
  import { consequencesOf, previewTogether } from '../../forms/dryRun';
  import type { AnyField } from '../../forms/fields';
  import Fields from '../../forms/Fields.svelte';
  import { FieldError, Form } from '../../forms/form.svelte';
  import Notices from '../../forms/Notices.svelte';
  import { itemPath, returnPath } from '../../forms/resource';
  import * as sources from '../../forms/sources';
  import Dialog from '../../parts/Dialog.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { resourceName } from '../../shell/names.svelte';
  import { go } from '../../shell/router.svelte';
  import { mayChange } from '../../shell/teams.svelte';
  import { Preview } from '../oncall/preview.svelte';
  import { services } from '../services/stages';
  import { announcementFields, periodFields } from './fields';
  import { announceStep, mayAnnounce, silenceStep, windowStep, type Step } from './steps';

  const {
    service,
    announce = false,
    onclose,
  }: { service?: string; announce?: boolean; onclose: () => void } = $props();
  let chosen = $state.raw<string[]>(untrack(() => (service ? [service] : []))),
    includesOpen = $state(false),
    wantsAnnouncement = $state(untrack(() => announce));
  const announces = $derived(wantsAnnouncement && mayAnnounce());
  // After a failure halfway, only the rest is sent again.
  let silenced = $state.raw<string[]>([]),
    uncertain = $state(false);
  let body = $state<HTMLElement>();

  const period = periodFields(true);
  const form: Form<Maintenance> = new Form({
    schema: MaintenanceSchema,
    draft: `maintenance of ${untrack(() => service ?? '')}`,
    initial: { endsAt: wire(clock() + HOUR) },
    fields: [...period, ...announcementFields],
    save,
  });
  const servicesField: AnyField = {
    kind: 'reference',
    key: 'services',
    label: 'Services to silence',
    hint: 'Their new alerts page nobody. Alerts that are still open afterwards start paging.',
    to: sources.services,
    many: true,
    get: () => chosen,
    set: (_: unknown, names?: string[]) => (chosen = names ?? []),
  };

  const read = (names: string[]) =>
    Promise.all(names.map(async (name) => (await services.getService({ name })).service!));
  const titles = (names: string[]) => names.map((name) => resourceName('service', name)).join(', ');
  const usesSilences = $derived(includesOpen || !!form.value.monthly);
  const remaining = $derived(chosen.filter((name) => !silenced.includes(name)));
  const windows = new Preview(() => (usesSilences ? undefined : remaining), read);
  const replaced = $derived(windows.result?.filter((one) => moment(one.maintenanceEndsAt) > clock()) ?? []);

  const silenceIds: Record<string, string> = Object.create(null); // by service; a retry must not create a second silence
  const silenceId = (name: string) => (silenceIds[name] ??= `maintenance-${crypto.randomUUID().slice(0, 8)}`);
  const silenceSteps = (value: Maintenance): Step[] =>
    remaining.map((name) => (usesSilences ? silenceStep(name, silenceId(name), value) : windowStep(name, value)));

  // Finds the refusals that can be foreseen, so that nothing is half done.
  async function check(steps: Step[]) {
    if (!chosen.length && !announces) throw new FieldError('services', 'Choose a service to silence.');
    const foreign = usesSilences ? undefined : (await read(remaining)).find((one) => !mayChange(one));
    if (foreign)
      throw new FieldError(
        'services',
        `Only the owners of ${titles([foreign.name])} can silence just its new alerts. Include open alerts, or ask an owner.`,
      );
    if (steps.length < 2 || uncertain) return; // an unconfirmed write may exist already
    const refusal = (await consequencesOf(steps.map(({ call }) => call)))?.at(0)?.refusal;
    if (refusal && refusal.reason !== 'NOTHING_TO_CHANGE')
      throw new FieldError(refusal.field.replace(/^calls\[\d+\]\.?/, ''), refusal.message);
  }

  // The announcement comes last, because its emails cannot be taken back.
  async function save(value: Maintenance): Promise<void> {
    const steps = [...silenceSteps(value), ...(announces ? [announceStep(value)] : [])];
    await check(steps);
    previewTogether(() => steps.map(({ call }) => call));
    for (const step of steps) {
      await step.send().catch((error: unknown) => {
        uncertain = passing(error);
        if (reasonOf(error) !== 'NOTHING_TO_CHANGE') throw error;
      });
      if (step.service) silenced = [...silenced, step.service];
    }
  }

  // The page that shows the result.
  function destination(): string {
    if (service) return usesSilences ? `${paths.service}/${service}?view=rules` : location.href;
    if (announces) return paths.maintenance;
    return usesSilences ? paths.silence : itemPath(paths.service, chosen[0] ?? '');
  }

  async function submit() {
    const next = returnPath(destination());
    if (await form.submit()) return go(next, !!service || location.pathname.endsWith('/new'));
    await tick();
    body?.querySelector('[data-error]')?.scrollIntoView({ block: 'center' });
    throw new ConnectError('', Code.Aborted); // the form shows its own errors
  }
</script>

<Dialog title="Schedule maintenance" verb="Schedule maintenance" noDraft {submit} {onclose}>
  <div class="stack" bind:this={body}>
    {#if silenced.length && !form.busy}
      <div class="notice fire" role="alert" data-error>
        <Icon name="warning" />
        <p>
          <b>Only a part was saved.</b> Alerts of <bdi>{titles(silenced)}</bdi> are silenced for this period, even if
          you cancel.
          {#if remaining.length}Alerts of <bdi>{titles(remaining)}</bdi> {uncertain ? 'may still' : 'still'} page.{/if}
          {#if announces}The announcement {uncertain && !remaining.length
              ? 'is not confirmed'
              : 'was not published'}.{/if}
          Try again to save the rest.
        </p>
      </div>
    {/if}
    <Notices {form} />
    <Fields {form} fields={[servicesField]} />
    <fieldset class="stack" role="none" disabled={silenced.length > 0}>
      {#if chosen.length}
        <label class="check">
          <input
            type="checkbox"
            disabled={!!form.value.monthly}
            bind:checked={() => usesSilences, (on) => (includesOpen = on)}
          />Include alerts that are already open
        </label>
      {/if}
      <Fields {form} fields={period as AnyField[]} />
    </fieldset>
    {#each replaced as { name, maintenanceEndsAt } (name)}
      <div class="notice warn">
        <Icon name="warning" />
        <p>
          This replaces the maintenance of <bdi>{titles([name])}</bdi> that ends {local(moment(maintenanceEndsAt))}.
        </p>
      </div>
    {/each}
    {#if mayAnnounce()}
      <label class="check announce">
        <input type="checkbox" bind:checked={wantsAnnouncement} />Announce on the status page
      </label>
      {#if announces}<Fields {form} fields={announcementFields as AnyField[]} />{/if}
    {/if}
    {#if remaining.length}<Consequences calls={silenceSteps(form.message).map(({ call }) => call)} warningsOnly />
    {:else if announces && !chosen.length}<small>No service is chosen, so all alerts keep paging.</small>{/if}
  </div>
</Dialog>

<style>
  .announce {
    padding-top: var(--s4);
    border-top: 1px solid var(--line);
    font-weight: 500;
  }
</style>
