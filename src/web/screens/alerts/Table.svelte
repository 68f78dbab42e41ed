<!-- Alerts as a table, optionally with checkboxes. -->
<script lang="ts">
  import { SvelteMap } from 'svelte/reactivity';
  import { AlertState } from '$proto/alert_pb';
  import { firstUnnotified, notNotifiedText, shownId } from '../../api/alert';
  import { numberOf } from '../../api/incident';
  import { duration, moment, now } from '../../api/time';
  import { count } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';
  import { resourceName } from '../../shell/names.svelte';
  import { me } from '../../shell/who.svelte';
  import Acknowledge, { type Rows } from './Acknowledge.svelte';
  import { assigneeOf, burns, nextEvent, summaryOf, waitsForMe } from './alerts';
  import Folded from './Folded.svelte';
  import { openingParams, subjectOf, type Row } from './folding';
  import Severity from './Severity.svelte';
  import Status from './Status.svelte';
  import { canAcknowledge } from './statuses.svelte';
  import { SteadyRows } from './steady.svelte';

  interface Props {
    rows: Row[];
    selection?: {
      selected: Set<string>;
      total: number;
      selectAll: () => unknown;
      change: (how: 'add' | 'delete', rows: Row[]) => Promise<unknown>;
    };
    acknowledging?: Rows; // for a button in each triggered row, on a phone
    folded?: Record<string, number>; // by id, how many merged alerts the list leaves out
    current?: string;
    href?: (number: string) => string;
    listHref?: (params: Record<string, string>) => string; // opens a row's similar alerts
  }
  const {
    rows: latest,
    selection,
    acknowledging,
    folded = {},
    current,
    href = (number) => `/alerts/${number}`,
    listHref = (params) => `/alerts?${new URLSearchParams(params)}`,
  }: Props = $props();
  const steady = new SteadyRows(() => latest);
  const { rows } = $derived(steady);
  const everything = $derived(
    !!selection &&
      selection.selected.size >= selection.total &&
      rows.every(({ alert }) => selection.selected.has(alert.id)),
  );
  let lastClicked = '';

  // How many similar alerts each row had when it was ticked. Those that have come since are not selected.
  const ticked = new SvelteMap<string, number>();
  $effect(() => {
    for (const { alert, identical } of rows)
      if (!selection?.selected.has(alert.id)) ticked.delete(alert.id);
      else if (everything || !ticked.has(alert.id)) ticked.set(alert.id, identical);
  });
  const hasGrown = ({ alert, identical }: Row): boolean => identical > (ticked.get(alert.id) ?? identical);

  // Shift extends the change back to the previous click.
  async function toggle(box: HTMLInputElement, index: number, extend: boolean) {
    const { selected, change } = selection!;
    const { id } = rows[index].alert;
    const previous = extend ? rows.findIndex(({ alert }) => alert.id === lastClicked) : -1;
    const from = previous < 0 ? index : previous;
    lastClicked = id;
    const changed = rows.slice(Math.min(from, index), Math.max(from, index) + 1);
    await change(box.checked ? 'add' : 'delete', changed);
    for (const { alert } of changed) ticked.delete(alert.id);
    box.checked = selected.has(id); // reading a row's alerts can fail
  }
</script>

<table class="alerts">
  <thead>
    <tr>
      {#if selection}
        <th class="pick">
          <label>
            <span class="off">Select all</span><input
              type="checkbox"
              checked={everything}
              indeterminate={!everything && selection.selected.size > 0}
              onchange={() => (everything ? selection.selected.clear() : selection.selectAll())}
            />
          </label>
        </th>
      {/if}
      <th class="status-column">Status</th><th>Alert</th><th>Severity</th><th>Assigned to</th><th class="age">Age</th>
    </tr>
  </thead>
  <tbody>
    {#each rows as row, i (row.alert.id)}
      {const { alert, identical } = $derived(row)}
      {const number = $derived(`${numberOf(alert.id)}`)}
      {const assignee = $derived(assigneeOf(alert))}
      {const unsent = $derived(notNotifiedText(firstUnnotified(alert, me.name)))}
      <tr
        class={{ triggered: alert.state === AlertState.TRIGGERED }}
        aria-current={(!identical && number === current) || undefined}
      >
        {#if selection}
          <td class="pick">
            <label>
              <input
                type="checkbox"
                aria-label="Select {identical ? `${identical + 1} alerts like ` : ''}{alert.id}"
                checked={selection.selected.has(alert.id) && !hasGrown(row)}
                indeterminate={hasGrown(row)}
                onclick={({ currentTarget, shiftKey }) => toggle(currentTarget, i, shiftKey)}
              />
            </label>
          </td>
        {/if}
        <td><Status {alert} /></td>
        <td class="name">
          <a href={identical ? listHref(openingParams(alert)) : href(number)} data-row>
            <b class="two"><bdi>{summaryOf(alert)}</bdi></b>
          </a>
          {#if alert.subject}<small data-technical><bdi>{subjectOf(row)}</bdi></small>{/if}
          <small>
            {[
              shownId(alert),
              resourceName('service', alert.service),
              alert.incidentId,
              !identical && alert.count > 1n && `${alert.count} events`,
            ]
              .filter(Boolean)
              .join(' · ')}
          </small>
          <Folded {row} />
          {#if folded[alert.id]}
            <a class="badge you merged" href="/alerts?merged={alert.id}">
              {count(folded[alert.id], 'merged alert')}<Icon name="right" />
            </a>
          {/if}
          {#if alert.silence}<span class="badge dim"><Icon name="mute" />Matches a silence</span>{/if}
          {#if unsent}<small class="warn unsent">{unsent}</small>{/if}
        </td>
        <td><Severity {alert} /></td>
        <td class="who wide">
          <b class={['clip', { fire: !assignee && burns(alert) }]}>{assignee || 'Nobody'}</b><small>
            {nextEvent(alert, $now)}
          </small>
        </td>
        <td class="age">
          <span class="narrow clip">{assignee || 'Nobody'} ·</span>
          {duration(Math.max($now - moment(alert.triggeredAt), 0))}
        </td>
        {#if acknowledging && (alert.state === AlertState.TRIGGERED || waitsForMe(alert)) && (steady.touched.has(alert.id) || canAcknowledge(alert))}
          <Acknowledge {row} {steady} only="narrow" rows={acknowledging} />
        {/if}
      </tr>
    {/each}
  </tbody>
</table>

<style>
  /* The window must not follow a row that moves down when it is acknowledged. */
  tbody {
    overflow-anchor: none;
  }
  .status-column {
    width: 8rem;
  }
  .merged {
    position: relative;
    z-index: 1;
  }
  .unsent {
    display: block;
    white-space: normal;
  }
  .clip {
    display: inline-block;
    max-width: 10rem;
    overflow: hidden;
    text-overflow: ellipsis;
    vertical-align: bottom;
  }
  .pick {
    width: 1%;
    text-align: right;
  }
  tbody tr:has(.pick :checked) {
    background: var(--you-wash);
  }
  @media (max-width: 47.99rem) {
    tr:has(.pick) {
      padding-left: 3rem;
    }
    td.pick {
      position: absolute;
      inset: 0 auto 0 0;
      z-index: 1;
      width: 3rem;
    }
    .pick label {
      display: block;
      height: 100%;
      padding-top: 0.6875rem;
      text-align: center;
    }
    .pick input {
      width: 1.25rem;
      height: 1.25rem;
    }
  }
</style>
