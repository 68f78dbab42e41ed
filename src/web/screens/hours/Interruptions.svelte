<!-- The times at which one person was interrupted, or only woken. -->
<script lang="ts">
  import type { Duration } from '@bufbuild/protobuf/wkt';
  import type { Interruption, PersonHours } from '$proto/hours_pb';
  import { numberOf } from '../../api/incident';
  import { query } from '../../api/live';
  import { duration, HOUR, span } from '../../api/time';
  import { count } from '../../api/words';
  import { dayLabel } from '../../charts/period';
  import Icon from '../../parts/Icon.svelte';
  import Name from '../../parts/Name.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { channelName } from '../me/channels';
  import { REPORT_MS } from '../reports/report';
  import { reports, timeIn, type Selection } from './hours';

  interface Props {
    person: PersonHours;
    selection: Selection;
    wakeUps: boolean;
    onall: () => void;
  }
  const { person, selection, wakeUps, onall }: Props = $props();
  const ROWS = 200;
  const user = $derived(person.user);
  let pages = $state(1);

  async function read(request: Selection & { user: string; wakeUps: boolean }, wanted: number) {
    const rows: Interruption[] = [];
    let pageToken = '';
    do {
      const page = await reports.listInterruptions({ ...request, pageToken, pageSize: ROWS }, { timeoutMs: REPORT_MS });
      rows.push(...page.interruptions);
      pageToken = page.nextPageToken;
    } while (pageToken && rows.length < wanted * ROWS);
    return { rows, more: !!pageToken };
  }
  const answer = $derived(query(read.bind(null, { ...selection, user, wakeUps }, pages), () => false));

  // A night belongs to the day on which it begins.
  const nightOf = ({ localTime }: Interruption) =>
    Math.floor((Date.parse(`${localTime.replace(' ', 'T')}Z`) - 12 * HOUR) / (24 * HOUR));
  const nights = $derived(
    wakeUps && $answer.data && !$answer.data.more && new Set($answer.data.rows.map(nightOf)).size,
  );
  const times = (n: number) => ['once', 'twice'][n - 1] ?? `${n} times`;
  const when = (localTime: string) =>
    `${dayLabel(localTime.slice(0, 10), true).replace(/ \d{4}$/, '')}, ${localTime.slice(11)}`;
  const took = (time?: Duration) => (time ? duration(span(time)) : '–');
</script>

<div class="row wrap">
  <h2>
    <bdi>{person.displayName}</bdi>
    {wakeUps ? `was woken ${times(person.wakeUps)}` : `was interrupted ${times(person.interruptions)}`}
    {nights && person.wakeUps > 1 ? `on ${count(nights, 'night')}` : ''}
  </h2>
  {#if wakeUps && person.interruptions > person.wakeUps}
    <button class="compact plain end" onclick={onall}>
      All {person.interruptions} interruptions<Icon name="right" />
    </button>
  {/if}
</div>
<Problem text={$answer.error} />
{#if $answer.data}
  {const zones = $derived(new Set($answer.data.rows.map((row) => timeIn(row.timeZone))))}
  <div class="card">
    <table>
      <thead>
        <tr>
          <th>Paged{zones.size === 1 ? ` (${[...zones][0]})` : ''}</th>
          <th>Alert</th><th>Service</th><th>Reached by</th>
          <th class="num">Acknowledged in</th><th class="num">Resolved in</th><th class="outcome">Outcome</th>
        </tr>
      </thead>
      <tbody>
        {#each $answer.data.rows as row, i (i)}
          <tr>
            <td>
              {when(row.localTime)}{zones.size > 1 ? ` (${timeIn(row.timeZone)})` : ''}
              {#if row.wakeUp && !wakeUps}<span class="badge">Wake-up</span>{/if}
            </td>
            <td class="name">
              {#if row.summary}<a href="/alerts/{numberOf(row.alertId)}"><b><bdi>{row.summary}</bdi></b></a>
              {:else}<span class="dim">Deleted by data retention</span>{/if}
              {#if row.alerts > 1}<span class="dim">and {row.alerts - 1} more</span>{/if}
            </td>
            <td><Name kind="service" id={row.service} /></td>
            <td>{row.channel ? channelName(row.channel) : ''}</td>
            <td class="num" data-label="Acknowledged in">{took(row.acknowledgedIn)}</td>
            <td class="num" data-label="Resolved in">{took(row.resolvedIn)}</td>
            <td class="outcome">
              {#if row.noAction}<span class="badge warn">No action needed</span>
              {:else}<bdi class="two">{row.note}</bdi>{/if}
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
    {#if $answer.data.more}<footer><button class="compact" onclick={() => pages++}>Show more</button></footer>{/if}
  </div>
{:else if !$answer.error}<p class="dim" role="status">Loading…</p>{/if}

<style>
  h2 {
    font-size: var(--text);
  }
  .card {
    margin-top: 0.5rem;
    font-size: var(--small);
  }
  thead th {
    background: none;
  }
  @media (min-width: 48rem) {
    .outcome {
      max-width: 16rem;
      padding-left: 2rem;
    }
  }
</style>
