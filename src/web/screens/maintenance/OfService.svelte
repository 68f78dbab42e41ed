<!-- The banners of a service: its running and booked maintenance, and the silences that cover it. -->
<script lang="ts">
  import { HoldKind } from '$proto/alert_pb';
  import type { MaintenanceWindow } from '$proto/common_pb';
  import { paths } from '$proto/kind_paths';
  import { MaintenanceState } from '$proto/maintenance_pb';
  import type { Service } from '$proto/service_pb';
  import { readAllActions, type Actions } from '../../api/actions';
  import { query } from '../../api/live';
  import { local, MINUTE, moment } from '../../api/time';
  import { changes, changesRoles } from '../../api/words';
  import { itemPath } from '../../forms/resource';
  import Dialog from '../../parts/Dialog.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Name from '../../parts/Name.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { services } from '../services/stages';
  import Adjust from './Adjust.svelte';
  import { reloadAt } from './boundaries.svelte';
  import Buttons from './Buttons.svelte';
  import { routedText, serviceNames, spanText, windowPath, type Adjustment } from './maintenance';

  const { service, allowed }: { service: Service; allowed: Actions } = $props();
  const BOOKED_SHOWN = 3;
  async function read() {
    const request = { services: [service.name], listWindows: true, listRouted: true };
    const { activities } = await services.getServiceActivity(request);
    const names = activities[0]?.windows.flatMap(({ running, maintenance }) => (running && maintenance) || []) ?? [];
    return { activities, allowedIn: await readAllActions('maintenance', names, ['extend', 'end']) };
  }
  const answer = query(
    read,
    (event) => changes('maintenance', 'silence', 'service', 'route', 'team')(event) || changesRoles(event),
    MINUTE,
  );
  const { hold, windows = [] } = $derived($answer.data?.activities.at(0) ?? { hold: undefined, windows: undefined });
  const running = $derived(windows.filter((window) => window.running));
  const booked = $derived(windows.filter((window) => !window.running && !window.partial));
  reloadAt(answer, () => [...windows, hold]);

  const routed = $derived(routedText($answer.data?.activities ?? []));
  // A silence need not name the service to cover it.
  const unlisted = $derived(hold?.kind === HoldKind.SILENCE && !running.some(({ silence }) => silence === hold.name));
  const othersOf = (window: MaintenanceWindow): string[] => window.services.filter((name) => name !== service.name);
  const allowedIn = ({ maintenance }: MaintenanceWindow): Actions => $answer.data!.allowedIn(maintenance);
  // "End now" does the same, if this is the only service.
  const offersResume = (window: MaintenanceWindow): boolean =>
    allowed.can('resume') && (othersOf(window).length > 0 || !allowedIn(window).can('end'));

  let resuming = $state(false);
  const resume = () =>
    services.updateService({
      service: { name: service.name },
      updateMask: { paths: ['maintenance_starts_at', 'maintenance_ends_at'] },
      keepBookedMaintenance: true,
    });

  let adjusting = $state.raw<Adjustment>();
  const onask = (adjustment: Adjustment): Adjustment => (adjusting = adjustment);
</script>

{#snippet title(window: MaintenanceWindow)}
  <a class="link" href={windowPath(window)}>
    <bdi>{window.displayName || `View ${window.silence ? 'silence' : 'maintenance'}`}</bdi>
  </a>
{/snippet}

<Problem text={$answer.error} />
{#if unlisted && hold}
  <div class="notice warn">
    <Icon name="mute" />
    <p>
      <b>Silenced{hold.endsAt ? ` until ${local(moment(hold.endsAt))}` : ''}.</b> Critical alerts page nobody. {routed}
      <a class="link" href={itemPath(paths.silence, hold.name)}><Name kind="silence" id={hold.name} /></a>
    </p>
  </div>
{/if}
{#each running as window (windowPath(window))}
  <section class="notice warn" aria-label={window.displayName || (window.silence ? 'Silence' : 'Maintenance')}>
    <Icon name="mute" />
    <div class="stack tight grow">
      <p>
        <b>
          {window.maintenance ? 'In maintenance' : window.partial ? 'Some alerts are silenced' : 'Silenced'}
          {spanText({ endsAt: window.endsAt })}.
        </b>
        {#if hold && !window.partial}
          {window.includesOpenAlerts ? 'New and open' : 'New'} alerts page nobody during that time. {routed}
        {/if}
        {#if othersOf(window).length}It also covers {serviceNames(othersOf(window))}.{/if}
        {@render title(window)}
      </p>
      {#if window.maintenance}
        <Buttons
          {onask}
          name={window.maintenance}
          allowed={allowedIn(window)}
          state={MaintenanceState.IN_PROGRESS}
          brief
        >
          {#if offersResume(window)}
            <button class="compact" onclick={() => (resuming = true)}>Resume this service</button>
          {/if}
        </Buttons>
      {/if}
    </div>
  </section>
{/each}
{#if booked.length}
  <section class="notice" aria-label="Scheduled">
    <Icon name="calendar" />
    <div class="stack tight grow">
      {#each booked.slice(0, BOOKED_SHOWN) as window (windowPath(window))}
        <p>
          <b>{window.silence ? 'A silence' : 'Maintenance'} is scheduled</b> for {spanText(window)}: {@render title(
            window,
          )}
        </p>
      {/each}
      {#if booked.length > BOOKED_SHOWN}<p>
          <a class="link" href={paths.maintenance}>And {booked.length - BOOKED_SHOWN} more</a>
        </p>{/if}
    </div>
  </section>
{/if}

{#if adjusting}<Adjust {...adjusting} onclose={() => (adjusting = undefined)} />{/if}
{#if resuming}
  <Dialog
    title="Resume paging for {service.displayName || service.name}?"
    verb="Resume paging"
    submit={resume}
    onclose={() => (resuming = false)}
  >
    <p>
      The service leaves all maintenance that is running, and its alerts that are still open start paging. Other
      services, and maintenance that is scheduled for later, stay as they are.
    </p>
    {#if unlisted || running.some(({ silence }) => silence)}<p>Its silences stay too.</p>{/if}
  </Dialog>
{/if}
