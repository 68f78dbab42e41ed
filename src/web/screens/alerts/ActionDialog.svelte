<!-- Confirms an action on one or more alerts, and asks for what the action needs. -->
<script lang="ts">
  import { Code, ConnectError } from '@connectrpc/connect';
  import { untrack } from 'svelte';
  import { AlertState, BulkAction, type Alert } from '$proto/alert_pb';
  import { clock, DAY, fromField, isoDate, toField, wire, zoneName } from '../../api/time';
  import { count, word } from '../../api/words';
  import Picker from '../../forms/Picker.svelte';
  import { schedules, services, source, teams, users } from '../../forms/sources';
  import Dialog from '../../parts/Dialog.svelte';
  import { resourceName } from '../../shell/names.svelte';
  import { alerts, DURATIONS, headlineOf } from './alerts';
  import type { Change } from './bulk';
  import { limited, readFilter, type Filter } from './targets';
  import TeamPages from './TeamPages.svelte';

  interface Props {
    action: BulkAction;
    ids: string[];
    candidates?: Alert[]; // to merge into, the most urgent first
    from: (string | undefined)[]; // the service of each alert, where it is known
    apply: (change: Change) => Promise<unknown>;
    onclose: () => void;
  }
  const { action, ids, candidates = [], from, apply, onclose }: Props = $props();
  const title = $derived(`${word(BulkAction[action])} ${ids.length === 1 ? ids[0] : count(ids.length, 'alert')}`);
  // Two alerts are asked for all, and one of another service if there is one.
  const filter = untrack((): Promise<Filter> => {
    const other = ids[from.findIndex((name) => name !== from[0])];
    const picks = [BulkAction.REASSIGN, BulkAction.MOVE, BulkAction.MERGE].includes(action);
    return readFilter(
      BulkAction[action].toLowerCase(),
      picks ? [...new Set([...ids.slice(0, 2), other ?? ids[0]])] : [],
    );
  });
  const sources = {
    user: limited(users, filter, 'user:'),
    team: limited(teams, filter, 'team:'),
    schedule: limited(schedules, filter, 'schedule:'),
    service: limited(services, filter, 'service:'),
  };
  const destinations = limited(services, filter);
  const noteOf = ({ id, service, state }: Alert): string =>
    [id, resourceName('service', service), state !== AlertState.TRIGGERED && 'Not paging'].filter(Boolean).join(' · ');
  const openAlerts = limited(
    source(
      'open alerts',
      (page) => alerts.listAlerts({ ...page, open: true }),
      (page) => page.alerts.map((alert) => ({ name: alert.id, displayName: headlineOf(alert), note: noteOf(alert) })),
    ),
    filter,
  );

  // 09:00 in the reader's time zone, so many days from today.
  const morning = (days: number) =>
    fromField(`${new Date(Date.parse(isoDate(clock())) + days * DAY).toISOString().slice(0, 10)}T09:00`);

  let noAction = $state(false);
  let snooze = $state<number | 'until'>(DURATIONS['1 hour']),
    until = $state(toField(morning(0) > clock() ? morning(0) : morning(1)));
  let service = $state<string[]>([]);
  let kind = $state<keyof typeof sources>('user'),
    names = $state<string[]>([]),
    everybody = $state(false);
  // Several alerts are merged into the most urgent one that can take the others.
  const leaders = untrack(() => (ids.length > 1 ? candidates.map(({ id }) => ({ name: id })) : []));
  let into = $state(leaders.slice(0, 1).map(({ name }) => name));
  void filter.then((keep) => {
    if (into[0] === leaders.at(0)?.name)
      into = keep(leaders)
        .slice(0, 1)
        .map(({ name }) => name);
  });
  // The picker leaves out the alert's own service, but its name can still be typed.
  const isTyped = (name = ''): boolean =>
    [name, resourceName('service', name)].some((one) => one.toLowerCase() === service[0]?.toLowerCase());
  async function submit() {
    if (action === BulkAction.MOVE && from.every(isTyped))
      throw new ConnectError(
        `${ids.length === 1 ? `${ids[0]} is` : 'These alerts are'} already in that service. Choose another service`,
        Code.InvalidArgument,
      );
    await apply({
      action,
      noAction,
      duration: wire(snooze === 'until' ? fromField(until) - clock() + 999 : snooze),
      targets: names.map((name) => `${kind === 'team' && everybody ? 'all' : kind}:${name}`),
      into: action === BulkAction.MERGE ? into[0] : '',
      service: service[0],
    });
  }
</script>

<Dialog {title} verb={title} {submit} {onclose}>
  {#if action === BulkAction.RESOLVE}
    <p>Paging stops. If the problem is reported again, a new alert is triggered.</p>
    {#each candidates.filter(({ symptoms }) => symptoms) as { id } (id)}
      <p>Symptoms of {id} that are not selected stay open, and page unless they recover.</p>
    {/each}
    <label class="tick">
      <input type="checkbox" bind:checked={noAction} /> No action was needed (counts as noise in reports)
    </label>
  {:else if action === BulkAction.SNOOZE}
    <label>
      Page again in
      <select bind:value={snooze}>
        {#each Object.entries(DURATIONS) as [text, ms] (ms)}<option value={ms}>{text}</option>{/each}
        <option value="until">Choose a time…</option>
      </select>
    </label>
    {#if snooze === 'until'}
      <label>
        Snooze until ({zoneName()})
        <input
          type="datetime-local"
          required
          min={toField(clock() + 60_000)}
          max={toField(clock() + 7 * DAY)}
          bind:value={until}
        />
      </label>
    {/if}
  {:else if action === BulkAction.ESCALATE}
    <p>The next step of the escalation policy is paged now.</p>
  {:else if action === BulkAction.REASSIGN}
    <div class="segments" role="radiogroup" aria-label="Kind of recipient">
      {#each Object.entries(sources) as [value, { plural }] (value)}
        <label>
          <input type="radio" name="kind" {value} bind:group={kind} onchange={() => (names = [])} />{word(
            plural.toUpperCase(),
          )}
        </label>
      {/each}
    </div>
    <div class="field roomy">
      <span>Reassign to</span>
      {#key kind}<Picker
          source={sources[kind]}
          values={names}
          onchange={(chosen) => (names = chosen)}
          many
          required
          aria-label="Reassign to"
        />{/key}
      <small>They are paged now. If nobody acknowledges within 5 minutes, the escalation continues.</small>
      <TeamPages teams={kind === 'team' ? names : []} bind:everybody />
    </div>
  {:else if action === BulkAction.MOVE}
    <div class="field roomy">
      <span>Move to service</span>
      <Picker
        source={destinations}
        values={service}
        onchange={(chosen) => (service = chosen)}
        required
        aria-label="Move to service"
      />
      <small>
        That service’s escalation policy takes over. An urgent alert pages now, even during maintenance or outside
        support hours. The first alert of a group takes its group along.
      </small>
    </div>
  {:else}
    <div class="field roomy">
      <span>Merge into</span>
      <Picker
        source={openAlerts}
        values={into}
        onchange={(chosen) => (into = chosen)}
        required
        aria-label="Merge into"
      />
      <small>
        {ids.length === 1 ? `${ids[0]} stops` : 'The merged alerts stop'} paging, even if the alert that you choose is acknowledged
        or snoozed. Resolving that alert also resolves {ids.length === 1 ? ids[0] : 'them'}.
      </small>
    </div>
  {/if}
</Dialog>

<style>
  .roomy {
    min-height: 14rem;
  } /* for the picker's list */
</style>
