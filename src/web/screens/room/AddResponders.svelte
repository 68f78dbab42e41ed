<!-- Pages people, teams, schedules or services for an incident. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { AlertService } from '$proto/alert_pb';
  import { AvailabilityService, type TimeOff } from '$proto/availability_pb';
  import { RiskKind } from '$proto/common_pb';
  import type { Incident } from '$proto/incident_pb';
  import { ScheduleService, type OnCall } from '$proto/schedule_pb';
  import { readTargets, type Actions } from '../../api/actions';
  import { all, client } from '../../api/client';
  import { isPrivate } from '../../api/incident';
  import { link } from '../../api/link';
  import { clock, MINUTE, moment, utcDate, wallClock, wire } from '../../api/time';
  import { matches } from '../../forms/pages';
  import Picker from '../../forms/Picker.svelte';
  import { schedules, services, teams, type Option, type Source } from '../../forms/sources';
  import Dialog from '../../parts/Dialog.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { optionalReads } from '../../parts/optional.svelte';
  import { me, nameOf, onCallName, people } from '../../shell/who.svelte';
  import TeamPages from '../alerts/TeamPages.svelte';
  import { dateIn, endsWithDay, zoneNote, zoneOf } from '../oncall/absence';
  import { accounts } from '../people/accounts';
  import { responders } from './questions';
  import type { Responder } from './roster';

  const { incident, roster, onclose }: { incident: Incident; roster: Responder[]; onclose: () => void } = $props();
  const id = $props.id();
  let values = $state.raw<string[]>([]),
    everybody = $state(false),
    why = $state(untrack(() => incident.title));

  // The picker also searches the values, so they name their kind by a sign instead of a word.
  const KINDS: Record<string, string> = {
    '@': 'user:',
    '+': 'team:',
    '~': 'schedule:',
    '#': 'service:',
    '!': 'oncall:',
  };
  function targetOf(value: string) {
    const prefix = everybody && value[0] === '+' ? 'all:' : KINDS[value[0]];
    return prefix ? prefix + value.slice(1) : value;
  }
  const known: Record<string, Option> = {};
  const labelOf = (value: string) => known[value]?.displayName ?? value;

  // Paging must work without these.
  const optional = optionalReads();
  let duty: OnCall[] = [],
    away = $state.raw<TimeOff[]>([]);
  const readTimeOff = (pageToken: string) =>
    client(AvailabilityService).listTimeOff({ endsAt: wire(clock() + MINUTE), pageToken, pageSize: 1000 });
  const notes = Promise.all([
    optional(async () => (duty = (await client(ScheduleService).getOnCall({ pageSize: 1000 })).onCall)),
    optional(async () => (away = await all(readTimeOff, (page) => page.timeOff))),
  ]);

  const actions = untrack(() => readTargets('incident', incident.id, 'add_responders'));

  // "until Fri 8 January", which is the last day away. Undefined if the person has no time off now.
  function awayUntil(user: string) {
    const off = away.find((one) => one.user === user);
    if (!off) return undefined;
    const end = moment(off.endsAt);
    return `until ${endsWithDay(off) ? utcDate(Date.parse(dateIn(zoneOf(off), end - 1))) + zoneNote(off) : wallClock(end)}`;
  }

  const zones = $derived(new Map(people().map(({ name, timeZone }) => [name, timeZone])));

  // Undefined if the person has no time zone, or the browser does not know it.
  function localTime(user: string) {
    const timeZone = zones.get(user);
    if (!timeZone) return;
    try {
      const time = new Date(clock()).toLocaleTimeString('en-GB', { timeZone, timeStyle: 'short' });
      return {
        text: `${time} in ${timeZone.split('/').at(-1)!.replaceAll('_', ' ')}`,
        night: time < '07:00' || time >= '22:00',
      };
    } catch {
      return;
    }
  }

  function aboutPerson(user: string, onDuty: boolean) {
    const time = localTime(user),
      status = roster.find((one) => one.user === user)?.status;
    return [
      status,
      awayUntil(user) && `Time off ${awayUntil(user)}`,
      onDuty && 'On call',
      time && `${time.night ? 'Night, ' : ''}${time.text}`,
    ]
      .filter(Boolean)
      .join(' · ');
  }

  const commander = { name: '!ic', displayName: 'Incident commander on call', note: 'Commander rotation' };
  const commanderIn = (allowed: Actions): Option[] => allowed.targets('add_responders', [commander], () => 'oncall:ic');
  let pinned = $state.raw<Option>();
  void actions.then((allowed) => ([pinned] = commanderIn(allowed)));
  async function page(token: string, search = '') {
    if (token) return { items: [], next: '' }; // the rest is found by typing more
    const [allowed, , ...pages] = await Promise.all([
      actions,
      notes,
      teams.page('', search),
      schedules.page('', search),
      services.page('', search),
    ]);
    const onDuty = new Set(duty.flatMap(({ users }) => users));
    const aboutSchedule = (name: string) => {
      const users = duty.find(({ schedule }) => schedule === name)?.users;
      return users ? `Schedule · ${users.map(onCallName).join(', ') || 'Nobody'} on call` : 'Schedule';
    };
    const of = (i: number, sign: string, note: (name: string) => string) =>
      pages[i].items.map(({ name, displayName }) => ({
        name: sign + name,
        displayName: displayName || name,
        note: note(name),
      }));
    const items = [
      ...allowed
        .targets('add_responders', responders(), ([user]) => user)
        .filter(([user, name]) => user !== me.name && matches(`${user} ${name}`, search.replaceAll('"', '')))
        .map(([user, displayName]) => ({ name: `@${user}`, displayName, note: aboutPerson(user, onDuty.has(user)) })),
      ...of(0, '+', () => 'Team'),
      ...of(1, '~', aboutSchedule),
      ...of(2, '#', () => 'Service · whoever it pages first'),
      ...commanderIn(allowed),
    ];
    for (const option of items) known[option.name] = option;
    return { items, next: pages.some(({ next }) => next) ? 'more' : '', searchable: true };
  }
  const source: Source = { plural: 'people, teams, schedules or services', page, label: labelOf };

  // Typed text that matches only one option means that option.
  function resolve(text: string) {
    const found = known[text] ? [] : Object.values(known).filter(({ displayName }) => matches(displayName!, text));
    return found.length === 1 ? found[0].name : text;
  }

  const chosenPeople = $derived(values.filter((value) => value[0] === '@').map((value) => value.slice(1)));
  const chosenTeams = $derived(values.filter((value) => value[0] === '+').map((value) => value.slice(1)));
  const unreachable = $state<Record<string, boolean>>({});
  $effect(() => {
    for (const user of chosenPeople)
      void optional(async () => {
        const response = await accounts.listAccounts({ user, hideAddresses: true });
        unreachable[user] = response.accounts.at(0)?.risk === RiskKind.UNREACHABLE;
      });
  });
  const verb = $derived(
    values.length === 1 && chosenPeople.length ? `Page ${nameOf(chosenPeople[0]).split(' ')[0]}` : 'Page responders',
  );
  const submit = () => client(AlertService).callPeople({ incidentId: incident.id, targets: values.map(targetOf), why });
</script>

<Dialog title="Add responders" {verb} {submit} {onclose}>
  <p class="dim">Watchfire pages them until they accept or decline. One member accepts for a team.</p>
  {#if isPrivate(incident) && $link.state === 'no quorum'}<p class="notice warn">
      The page says only “Private incident”. Until the quorum is back, nobody can read your message, and new responders
      cannot read the incident. Phone them too.
    </p>{:else if isPrivate(incident)}<p class="notice">
      They become members. The page says only “Private incident”, and your message goes into the timeline.
    </p>{/if}
  {#if incident.drill}<p class="notice">This is a drill, so only the people who take part in it are paged.</p>{/if}
  <div class="field">
    <span><label for={id}>People, teams, schedules or services</label></span>
    <Picker
      {id}
      {source}
      {pinned}
      {values}
      onchange={(chosen) => (values = [...new Set(chosen.map(resolve))])}
      placeholder="Search by name"
      many
      required
    />
  </div>
  <label>Message <input required dir="auto" bind:value={why} /></label>
  <TeamPages teams={chosenTeams} drill={incident.drill} bind:everybody />
  {#each chosenPeople as user (user)}
    {const time = $derived(localTime(user))}
    {const until = $derived(awayUntil(user))}
    <div class={['notice', { warn: unreachable[user] || (until ?? time?.night) }]}>
      <Icon name={unreachable[user] ? 'mute' : until ? 'calendar' : time?.night ? 'clock' : 'send'} />
      <p>
        <b><bdi>{nameOf(user)}</bdi></b>
        {#if unreachable[user]}cannot be paged: they have no working contact method for urgent alerts.
        {:else if until}has time off {until}, and is paged anyway.
        {:else if time?.night}may be asleep: it is {time.text}.
        {:else}is paged by their rules for urgent alerts.{/if}
      </p>
    </div>
  {/each}
</Dialog>

<style>
  /* A phone's dialog is at the bottom of the screen, where a floating list would not fit. */
  @media (max-width: 47.99rem) {
    .field :global(.tokens > .popup) {
      position: static;
      flex-basis: 100%;
      box-shadow: none;
    }
  }
</style>
