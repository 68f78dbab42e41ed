<!-- Exports a period's access, changes and incidents for an auditor. -->
<script lang="ts">
  import { AccessService } from '$proto/access_pb';
  import { EvidenceFormat, type GetEvidenceResponse } from '$proto/evidence_pb';
  import { client } from '../../api/client';
  import { query } from '../../api/live';
  import { isoDate } from '../../api/time';
  import { download } from '../../api/words';
  import { chosenPeriod, datesOf, dayLabel, type Period } from '../../charts/period';
  import PeriodPicker from '../../charts/PeriodPicker.svelte';
  import PageHead from '../../parts/PageHead.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { offer } from '../../shell/actions.svelte';
  import { boundsOf, downloadCsv, PRESETS, readText } from './audit';

  const access = client(AccessService);
  let founded = $state(0); // the time of the first event
  const lastQuarter = PRESETS.find(({ id }) => id === 'last-quarter')!.period();
  const proposed = $derived(founded < lastQuarter.until ? 'last-quarter' : 'quarter');
  const period = $derived(chosenPeriod(PRESETS, proposed));

  async function readSummary(asked: Period): Promise<GetEvidenceResponse> {
    const response = await access.getEvidence(boundsOf(asked));
    const since = response.rows.find(({ cells }) => cells[0] === 'Event log since')?.cells[1];
    founded = Date.parse(since?.replace(' UTC', 'Z').replace(' ', 'T') ?? '') || 0;
    return response;
  }
  const summary = $derived(query(readSummary.bind(null, period), () => false));

  const readTable = (asked: Period, { endsAt }: GetEvidenceResponse, table: string, format: EvidenceFormat) =>
    readText(async (pageToken) => {
      const page = await access.getEvidence({ ...boundsOf(asked), endsAt, table, format, pageToken });
      return [page.text, page.nextPageToken];
    });

  // Without a table: all of them as one text. The summary is read again, because the period may not be over.
  async function save(asked: Period, table?: string) {
    const { from, to } = datesOf(asked),
      current = await readSummary(asked);
    const name = `evidence-${from}-to-${to}`;
    if (table) return downloadCsv(`${name}-${table}`, await readTable(asked, current, table, EvidenceFormat.CSV));
    let text = '';
    for (const part of current.tables) text += await readTable(asked, current, part.name, EvidenceFormat.TEXT);
    download(`${name}.txt`, 'text/plain', text);
  }

  const exporting = new Sending();
  const start = (table?: string) => void exporting.run(() => save(period, table));
  offer(() => [{ label: 'Download evidence', cli: 'report evidence', run: () => start() }]);
</script>

<main class="page">
  <PageHead title="Audit evidence" text="Who had access, what was changed, and how incidents were handled.">
    <button class="go" aria-disabled={exporting.busy} onclick={() => start()}>Download evidence</button>
  </PageHead>
  <PeriodPicker presets={PRESETS} {period} />
  <Problem text={$summary.error || exporting.error} />
  {#if $summary.data}
    {#if founded > period.from}
      <p class={['notice', { warn: founded >= period.until }]} role="status">
        This cluster was created on {dayLabel(isoDate(founded), true)}, so the evidence has nothing
        {founded >= period.until ? 'for this period' : 'from before that day'}.
      </p>
    {/if}
    <dl class="card" data-technical>
      {#each $summary.data.rows as { cells: [item, value] } (item)}
        <dt>{item}</dt>
        <dd>{value}</dd>
      {/each}
    </dl>
    <ul class="card" aria-label="Tables">
      {#each $summary.data.tables as { name, title, description } (name)}
        <li>
          <div class="grow">
            <b>{name === 'summary' ? 'Summary' : title}</b>
            <p class="dim">{description}</p>
          </div>
          <button
            class="compact"
            aria-label="{title} as CSV"
            aria-disabled={exporting.busy}
            onclick={() => start(name)}
          >
            CSV
          </button>
        </li>
      {/each}
    </ul>
  {:else if !$summary.error}<p class="dim" role="status">Loading…</p>{/if}
</main>

<style>
  dl {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: 0.375rem 1rem;
    padding: var(--pad);
  }
  dt {
    color: var(--ink-2);
  }
  dd {
    overflow-wrap: anywhere;
  }
  li {
    display: flex;
    align-items: center;
    gap: 1rem;
    padding: 0.75rem var(--pad);
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  button {
    flex: none;
  }
  @media (max-width: 47.99rem) {
    dl {
      grid-template-columns: 1fr;
      row-gap: 0;
    }
    dd + dt {
      margin-top: 0.5rem;
    }
  }
</style>
