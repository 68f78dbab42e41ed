<!-- Changes to access and configuration, and denied requests. -->
<script lang="ts">
  import { SvelteMap } from 'svelte/reactivity';
  import { AccessService, type AuditEntry } from '$proto/access_pb';
  import { all, client } from '../api/client';
  import { local, moment } from '../api/time';
  import { capitalise } from '../api/words';
  import { chosenPeriod, datesOf } from '../charts/period';
  import PeriodPicker from '../charts/PeriodPicker.svelte';
  import List from '../forms/List.svelte';
  import { matches } from '../forms/pages';
  import type { Column } from '../forms/resource';
  import { searchTextOf } from '../forms/Table.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import Problem from '../parts/Problem.svelte';
  import Segments from '../parts/Segments.svelte';
  import { Sending } from '../parts/sending.svelte';
  import { offer } from '../shell/actions.svelte';
  import { pendingNames } from '../shell/names.svelte';
  import { param } from '../shell/router.svelte';
  import { actorOf, ALL_TIME, boundsOf, downloadCsv, PRESETS, readText, sentenceOf } from './audit/audit';
  import { onlyEntries } from './audit/search';
  import Values from './audit/Values.svelte';

  const REFRESH_MS = 15_000; // a denied request causes no event
  const show = param('show', 'all');
  const opened = param('event');
  const presets = [ALL_TIME, ...PRESETS];
  const period = $derived(chosenPeriod(presets, ALL_TIME.id));
  const filter = $derived({
    refusalsOnly: show.value === 'denied',
    ...(period.preset !== ALL_TIME.id && boundsOf(period)),
  });
  const filterKey = $derived([filter.refusalsOnly, period.from, period.until].join());
  const withValues = new SvelteMap<string, AuditEntry>(); // by event

  // The values of a new or deleted resource are only in the dialog.
  function summaryOf({ changes, reason }: AuditEntry) {
    const edits = changes.filter(({ field, description }) => !description.startsWith(`${field}: `));
    const text = capitalise(edits.map(({ description }) => description).join('; '));
    return [text, reason && `Reason: ${reason}`].filter(Boolean).join('. ');
  }

  function linkTo({ seq }: AuditEntry) {
    const params = [...new URLSearchParams(location.search)].filter(([name]) => name !== 'event');
    return `/settings/audit?${new URLSearchParams([...params, ['event', `${seq}`]])}`;
  }

  // The IDs of tokens and sessions are left out, but the search finds them.
  function eventCell(entry: AuditEntry) {
    const { description, target, changes } = entry;
    return {
      text: sentenceOf(entry),
      note: summaryOf(entry),
      href: changes.length ? linkTo(entry) : undefined,
      keywords: `${description} ${target}`,
    };
  }

  const columns: Column<AuditEntry>[] = [
    { label: 'Event', cell: eventCell },
    {
      label: 'Result',
      cell: ({ code, count }) =>
        code
          ? { text: count > 1 ? `Denied ${count} times` : 'Denied', tone: 'warn' }
          : { text: 'Allowed', tone: 'dim' },
    },
    { label: 'Actor', cell: actorOf },
    { label: 'Time', cell: ({ at }) => local(moment(at)) },
  ];

  async function page(pageToken: string) {
    const response = await client(AccessService).listAuditEntries({ ...filter, pageToken, pageSize: 200 });
    for (const entry of response.entries) if (entry.changes.length) withValues.set(`${entry.seq}`, entry);
    return { items: response.entries, next: response.nextPageToken };
  }

  async function search(asked: typeof filter, text: string): Promise<AuditEntry[]> {
    const entries = await all(
      (pageToken) => client(AccessService).listAuditEntries({ ...asked, pageToken, pageSize: 1000 }),
      (response) => response.entries,
    );
    const found = () => entries.filter((entry) => matches(searchTextOf(columns, entry), text));
    found(); // asks for the names of former users
    await pendingNames();
    return found();
  }

  async function exportCsv() {
    const asked = filter,
      text = param('q').value.trim(),
      { from, to } = datesOf(period);
    const csv = await readText(async (pageToken) => {
      const response = await client(AccessService).listAuditEntries({ ...asked, csv: true, pageToken, pageSize: 1000 });
      return [response.csv, response.nextPageToken];
    });
    const name = `audit-log-${asked.startsAt ? `${from}-to-` : ''}${to}${text || asked.refusalsOnly ? '-filtered' : ''}`;
    downloadCsv(name, text ? onlyEntries(csv, await search(asked, text)) : csv);
  }

  const exporting = new Sending();
  const save = () => void exporting.run(exportCsv);
  offer(() => [{ label: 'Export CSV', cli: 'audit --csv', run: save }]);
</script>

<main class="page">
  <PageHead title="Audit log" text="Select a change to see its values before and after.">
    <Segments label="Show" choices={{ all: 'All', denied: 'Denied' }} bind:value={show.value} />
    <button aria-disabled={exporting.busy} onclick={save}>Export CSV</button>
  </PageHead>
  <PeriodPicker {presets} {period} />
  <Problem text={exporting.error} />
  {#key filterKey}
    <List
      plural="entries"
      {page}
      {columns}
      everyMs={REFRESH_MS}
      concerns={({ what }) => ['access', 'config', 'cluster'].includes(what.case!)}
    >
      {#snippet empty()}<p>The audit log records changes to access and configuration, and denied requests.</p>{/snippet}
    </List>
  {/key}
  {#if withValues.has(opened.value)}
    <Values entry={withValues.get(opened.value)!} onclose={() => (opened.value = '')} />
  {/if}
</main>
