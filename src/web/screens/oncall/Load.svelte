<!-- What each person of a schedule has carried. -->
<script lang="ts">
  import { ReportService } from '$proto/report_pb';
  import { client } from '../../api/client';
  import { query } from '../../api/live';
  import { clock, DAY, fromField, HOUR, isoDate, MINUTE, wire } from '../../api/time';
  import None from '../../parts/None.svelte';
  import Person from '../../parts/Person.svelte';
  import { concernsShifts, cut, schedules, turnOf } from './shifts';

  let { schedule, crew }: { schedule: string; crew: string[] } = $props();
  const COLUMNS = ['Hours', 'Interruptions', 'At night'];

  const firstDay = (): string => isoDate(clock() - 27 * DAY);
  const past = query(
    async () => {
      const from = fromField(firstDay()),
        until = clock();
      const { shifts } = await schedules.getShifts({ schedule, startsAt: wire(from), endsAt: wire(until) });
      return cut(shifts.map(turnOf), from, until);
    },
    concernsShifts,
    5 * MINUTE,
  );
  // Without a quorum there may be no report, and the hours stand alone.
  const report = query(
    () =>
      client(ReportService).getOnCallHours({
        schedules: [schedule],
        startDate: firstDay(),
        endDate: isoDate(clock() + DAY),
      }),
    concernsShifts,
    5 * MINUTE,
  );

  const rows = $derived.by(() => {
    const turns = $past.data ?? [],
      people = $report.data?.people;
    return [...new Set([...crew, ...turns.flatMap((t) => t.users)])]
      .map((user) => ({
        user,
        hours: Math.round(turns.reduce((ms, t) => ms + (t.users.includes(user) ? t.until - t.from : 0), 0) / HOUR),
        figures: people && (people.find((p) => p.user === user) ?? { interruptions: 0, wakeUps: 0 }),
      }))
      .sort((a, b) => (b.figures?.interruptions ?? 0) - (a.figures?.interruptions ?? 0) || b.hours - a.hours);
  });
</script>

<section class="card">
  <header>
    <div>
      <h2>Load, last four weeks</h2>
      <small>During this schedule's shifts</small>
    </div>
  </header>
  {#if rows.length && $past.data}
    <table>
      <thead>
        <tr>
          <th>Person</th>{#each COLUMNS as column (column)}<th class="num">{column}</th>{/each}
        </tr>
      </thead>
      <tbody>
        {#each rows as { user, hours, figures } (user)}
          <tr>
            <td class="name"><Person {user} /></td>
            {#each [hours, figures?.interruptions, figures?.wakeUps] as n, i (i)}<td
                class="num"
                data-label={COLUMNS[i]}
              >
                {n ?? '?'}
              </td>{/each}
          </tr>
        {/each}
      </tbody>
    </table>
  {:else}
    <p class="body dim"><None of={$past}>Nobody has been on call</None></p>
  {/if}
</section>
