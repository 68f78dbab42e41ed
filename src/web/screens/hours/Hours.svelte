<!-- Each person's on-call hours, interruptions and wake-ups in a period, for payroll. -->
<script lang="ts">
  import type { GetOnCallHoursResponse, HoursSchedule } from '$proto/hours_pb';
  import { TeamService } from '$proto/team_pb';
  import { all, client } from '../../api/client';
  import { query } from '../../api/live';
  import { local, MINUTE, moment } from '../../api/time';
  import { changes, count, isolate, list } from '../../api/words';
  import { chosenPeriod, datesOf, dayLabel } from '../../charts/period';
  import PeriodPicker from '../../charts/PeriodPicker.svelte';
  import { WEEKDAYS } from '../../forms/conflicts';
  import Picker from '../../forms/Picker.svelte';
  import Choose from '../../parts/Choose.svelte';
  import Empty from '../../parts/Empty.svelte';
  import Icon from '../../parts/Icon.svelte';
  import PageHead from '../../parts/PageHead.svelte';
  import Problem from '../../parts/Problem.svelte';
  import Segments from '../../parts/Segments.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { offer } from '../../shell/actions.svelte';
  import { resourceName } from '../../shell/names.svelte';
  import { param, setParams } from '../../shell/router.svelte';
  import { neighbour } from '../reports/report';
  import { chosenRules, exportHours, holidaysText, hoursOf, number, PRESETS, readHours, timeIn } from './hours';
  import type { Selection } from './hours';
  import People from './People.svelte';
  import Rules from './Rules.svelte';

  const team = param('team'),
    schedules = param('schedules');
  const period = $derived(chosenPeriod(PRESETS, 'last-month'));
  const selectionOf = ({ from, to }: { from: string; to: string }): Selection => ({
    startDate: from,
    endDate: to,
    teams: list(team.value),
    schedules: list(schedules.value),
    rules: chosenRules(),
  });
  const selection = $derived(selectionOf(datesOf(period)));

  const teams = query(
    () =>
      all(
        (pageToken) => client(TeamService).listTeams({ pageToken, pageSize: 1000 }),
        (page) => page.teams,
      ),
    changes('team'),
    0,
    ({ length }) => length,
  );
  const teamChoices = $derived(
    ($teams.data ?? []).map(({ name, displayName }): [string, string] => [name, displayName || name]),
  );

  let offered = $state.raw<HoursSchedule[]>([]); // stays while the next report loads
  async function read(asked: Selection) {
    const report = await readHours(asked);
    offered = report.schedules;
    return report;
  }
  const answer = $derived(query(read.bind(null, selection), changes('holidayCalendar'), 5 * MINUTE));
  const report = $derived($answer.data);

  // A period that is not over cannot be compared with the one before.
  const earlierSelection = $derived(report && !report.countedUntil && selectionOf(datesOf(neighbour(period, -1))));
  const earlier = $derived(
    query((async (asked?: Selection | false) => asked && readHours(asked)).bind(null, earlierSelection), () => false),
  );

  const titleOf = ({ displayName, deleted }: HoursSchedule) => `${displayName}${deleted ? ' (deleted)' : ''}`;
  const scheduleSource = {
    plural: 'schedules',
    label: (name: string) =>
      offered.filter((one) => one.name === name).map(titleOf)[0] ?? resourceName('schedule', name),
    page: async () => ({ items: offered.map((one) => ({ name: one.name, displayName: titleOf(one) })), next: '' }),
  };

  function trend({ total }: GetOnCallHoursResponse) {
    const before = $earlier.data;
    if (!before || !before.total?.total || !hoursOf(before.total.total)) return 'Urgent pages';
    const more = total!.interruptions - before.total.interruptions;
    const when = `${dayLabel(before.startDate)} to ${dayLabel(before.endDate)}`;
    return more ? `${Math.abs(more)} ${more > 0 ? 'more' : 'fewer'} than ${when}` : `As many as ${when}`;
  }

  function mostWoken({ people, total }: GetOnCallHoursResponse) {
    const most = people.reduce((a, b) => (b.wakeUps > a.wakeUps ? b : a), people[0]);
    if (!most?.wakeUps) return 'Nobody was woken';
    const name = isolate(most.displayName);
    return most.wakeUps === total!.wakeUps ? `Only ${name}` : `${name} had ${most.wakeUps} of them`;
  }

  const exporting = new Sending();
  const save = () => report && exporting.run(() => exportHours(selection));
  let editing = $state(false);

  offer(() => [
    { label: 'Export CSV', cli: 'report hours --csv', run: save },
    { label: 'Edit rules', run: () => (editing = true) },
  ]);
</script>

<main class="page">
  <PageHead title="On-call hours" text="Who was on call, and how often they were interrupted.">
    <button aria-disabled={!report || exporting.busy} onclick={save}>Export CSV</button>
  </PageHead>
  <PeriodPicker presets={PRESETS} {period}>
    {#snippet choice(choose)}
      <div class="presets">
        <Segments
          label="Period"
          choices={Object.fromEntries(PRESETS.map(({ id, label }) => [id, label]))}
          bind:value={() => period.preset, choose}
        />
      </div>
    {/snippet}
    <Choose
      label="Team"
      choices={[['', 'All teams'], ...teamChoices]}
      bare
      bind:value={() => team.value, (name) => setParams({ team: name, schedules: '' })}
    />
    <div class="schedules">
      <Picker
        aria-label="Schedules"
        placeholder={schedules.value ? '' : 'All schedules'}
        source={scheduleSource}
        many
        values={list(schedules.value)}
        onchange={(names) => (schedules.value = names.join())}
      />
    </div>
  </PeriodPicker>
  <Problem text={$answer.error || exporting.error} />
  {#if report}
    {const total = $derived(report.total!)}
    {const rules = $derived(report.rules!)}
    {const counted = $derived(report.schedules.filter((one) => one.counted))}
    {const withoutTeam = $derived(counted.filter((one) => !one.team && !one.deleted))}
    {const hours = $derived(hoursOf(total.total))}
    {const unsocial = $derived(hours - hoursOf(total.weekday))}
    {#if report.upgradedAt}
      <div class="notice">
        <Icon name="warning" />
        <p>
          <b>This period begins before the upgrade on {local(moment(report.upgradedAt))}.</b> Until then, Watchfire kept 400
          days of shifts, and none of deleted schedules. Earlier interruptions are counted from escalation steps.
        </p>
      </div>
    {/if}
    <dl class="card figures">
      {@render figure(
        report.countedUntil ? 'On call so far' : 'On call',
        `${number(hours)} h`,
        `${count(report.people.length, 'person', 'people')}, ${count(counted.length, 'schedule')}`,
      )}
      {@render figure(
        'Nights, weekends and holidays',
        `${number(unsocial)} h`,
        `${hours ? Math.round((100 * unsocial) / hours) : 0}% of all hours`,
      )}
      {@render figure('Interruptions', number(total.interruptions), trend(report))}
      {@render figure('Wake-ups', number(total.wakeUps), mostWoken(report))}
    </dl>
    <section class="card" aria-label="Hours by person">
      {#if report.people.length}<People people={report.people} {total} {selection} />
      {:else}<Empty
          of={$answer}
          title="Nobody was on call in this period"
          text="Choose other days, or remove a filter."
        />{/if}
      <footer>
        <div class="rules">
          <p>
            Each hour counts once, in {rules.timeZone ? timeIn(rules.timeZone) : 'the person’s time zone'}: holiday
            first, then weekend ({rules.weekend.map((day) => WEEKDAYS[day - 1]).join(', ')}), then night ({rules.nightStarts}
            to {rules.nightEnds}).
            <a class="link" href="/holidays">Holidays</a>: {holidaysText(report) || 'none'}.
          </p>
          <p>
            Pages within 15 minutes of each other are one interruption. A wake-up is an interruption at night.
            {#if team.value || schedules.value}Only pages during these shifts count.{/if}
          </p>
          {#if withoutTeam.length}
            <p>
              No team owns
              <a class="link" href="/oncall/{withoutTeam[0].name}">
                <bdi>{withoutTeam[0].displayName}</bdi>
              </a>{withoutTeam.length > 1 ? ` and ${count(withoutTeam.length - 1, 'more schedule')}` : ''}, so no
              holidays apply there.
            </p>
          {/if}
        </div>
        <button class="link" onclick={() => (editing = true)}>Edit rules</button>
      </footer>
    </section>
  {:else if $answer.error}
    <div><button onclick={() => (editing = true)}>Edit rules</button></div>
  {:else}<p class="dim" role="status">Loading…</p>{/if}
  {#if editing}<Rules rules={report?.rules} onclose={() => (editing = false)} />{/if}
</main>

{#snippet figure(label: string, value: string, note: string)}
  <div>
    <dt>{label}</dt>
    <dd><b>{value}</b> <small>{note}</small></dd>
  </div>
{/snippet}

<style>
  .schedules {
    flex: 1 1 16rem;
  }
  .figures {
    display: grid;
    grid-template-columns: repeat(4, 1fr);
  }
  .figures > div {
    padding: 0.875rem var(--pad);
  }
  .figures > div + div {
    border-left: 1px solid var(--line);
  }
  dt {
    color: var(--ink-2);
    font-size: var(--small);
  }
  dd b {
    display: block;
    font-size: var(--head);
  }
  .rules {
    flex: 1 1 20rem;
  }
  @media (max-width: 47.99rem) {
    .presets {
      width: 100%;
      overflow-x: auto;
    }
    .schedules {
      flex-basis: 10rem;
    }
    .figures {
      grid-template-columns: 1fr 1fr;
    }
    .figures > div:nth-child(3) {
      border-left: 0;
    }
    .figures > div:nth-child(n + 3) {
      border-top: 1px solid var(--line);
    }
  }
</style>
