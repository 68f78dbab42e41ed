<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- The key customers that an incident affects, and who has contacted each. -->
<script lang="ts">
  import { CustomerService, Outreach, type AffectedCustomer } from '$proto/customer_pb';
  import { IncidentState, Severity, type Incident } from '$proto/incident_pb';
  import type { Actions } from '../../api/actions';
  import { client, revisionOf } from '../../api/client';
  import { isOpen } from '../../api/incident';
  import { query } from '../../api/live';
  import { moment, wallClock } from '../../api/time';
  import Avatar from '../../parts/Avatar.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { versions } from '../../parts/questionEdit';
  import { nameOf } from '../../shell/who.svelte';
  import type { Ask } from './command';
  import { contacted, type Summary } from './waiting.svelte';

  interface Props {
    incident: Incident;
    actions: Actions;
    summary: Summary;
    ask: Ask;
  }
  const { incident, actions, summary, ask }: Props = $props();
  const records = $derived(actions.can('record_outreach'));
  const api = client(CustomerService);
  const read = () => api.listAffectedCustomers({ incidentId: incident.id, pageSize: 1000 });
  const list = query(
    read,
    ({ incidentId, what }) =>
      incidentId === incident.id
        ? what.case !== 'note'
        : what.case === 'config' && what.value.thing.case === 'customer',
    15_000,
  );
  const configured = query(
    () => api.listCustomers({ pageSize: 1000 }),
    ({ what }) => what.case === 'config' && what.value.thing.case === 'customer',
  );

  const waits = ({ outreach }: AffectedCustomer) => outreach === Outreach.WAITING;
  const rank = (row: AffectedCustomer) => (waits(row) ? 0 : row.outreach === Outreach.UNAFFECTED ? 2 : 1);
  const rows = $derived(
    [...($list.data?.customers ?? [])].sort((a, b) => rank(a) - rank(b) || a.displayName.localeCompare(b.displayName)),
  );
  const others = $derived(
    ($configured.data?.customers ?? []).filter(({ name }) => !rows.some((row) => row.name === name)),
  );
  const hint = $derived.by(() => {
    if (incident.drill) return 'This is a drill. Account owners are not notified: do not contact any customer.';
    if (!isOpen(incident) || !rows.some((row) => waits(row) && !row.ownerNotifiedAt && !row.ownerUnreachable))
      return '';
    if (incident.severity === Severity.SEV4) return 'Account owners are not notified of a SEV4 incident.';
    return incident.state === IncidentState.INVESTIGATING
      ? 'Account owners are notified when the incident is confirmed or has a status update.'
      : '';
  });

  const VERBS: Record<number, string> = { [Outreach.CALLED]: 'called', [Outreach.EMAILED]: 'emailed' };
  const CHOICES: [Outreach, string][] = [
    [Outreach.CALLED, 'Called'],
    [Outreach.EMAILED, 'Emailed'],
    [Outreach.CONTACTED, 'Contacted in another way'],
    [Outreach.UNAFFECTED, 'Not affected'],
    [Outreach.WAITING, 'Not contacted yet'],
  ];

  const record = (row: AffectedCustomer) =>
    ask(() => ({
      title: `Contact with ${row.displayName}`,
      text: row.customer?.notes,
      verb: 'Record contact',
      fields: [
        {
          label: 'Outcome',
          choices: CHOICES.map(([value, label]) => [`${value}`, label]),
          value: waits(row) ? `${Outreach.CALLED}` : undefined,
        },
        { label: 'Note', optional: true },
      ],
      edits: {
        ...versions(
          row,
          async () => (await read()).customers.find(({ name }) => name === row.name),
          ({ outreach, note }) => [`${outreach}`, note],
        ),
        save: ({ readSeq }, outreach, note) =>
          api.recordOutreach({ incidentId: incident.id, readSeq, customer: row.name, outreach: +outreach, note }),
      },
    }));

  const add = () =>
    ask(() => ({
      title: 'Add a key customer to this incident',
      verb: 'Add customer',
      fields: [
        {
          label: 'Customer',
          choices: others.map(({ name, displayName }) => [name, displayName || name]),
          value: others[0].name,
        },
      ],
      // A customer whom somebody else has added meanwhile keeps what they have recorded.
      edits: {
        stored: { value: [''], revision: revisionOf($list.data ?? {}) },
        async reload(customer) {
          const now = await read();
          return {
            value: [now.customers.some(({ name }) => name === customer) ? customer : ''],
            revision: revisionOf(now),
          };
        },
        save: ({ readSeq }, customer) =>
          api.recordOutreach({ incidentId: incident.id, readSeq, customer, outreach: Outreach.WAITING }),
      },
    }));
</script>

{#snippet contact({ customer }: AffectedCustomer)}
  {#if customer && (customer.contactName || customer.contactPhone || customer.contactEmail)}
    <small class="reach">
      {#if customer.contactName}<bdi>{customer.contactName}</bdi>{/if}
      {#if customer.contactPhone}
        <a href="tel:{customer.contactPhone.replace(/[a-z].*|[^\d+]/gi, '')}"><bdi>{customer.contactPhone}</bdi></a>
      {/if}
      {#if customer.contactEmail}<a href="mailto:{customer.contactEmail}"><bdi>{customer.contactEmail}</bdi></a>{/if}
    </small>
  {/if}
{/snippet}

<section class="card" aria-label="Key customers">
  <header>
    <h2>Key customers</h2>
    <small class="end">
      {#if summary.keyCustomers}{contacted(summary)}{/if}
    </small>
    {#if records && others.length}
      <button class="compact" aria-label="Add customer" onclick={add}><Icon name="plus" />Add</button>
    {/if}
  </header>
  <Problem text={$list.error} />
  {#if rows.length}
    <table>
      <thead>
        <tr>
          <th>Customer</th>
          <th>Account owner</th>
          <th>Contact</th>
          {#if records}<th><span class="off">Actions</span></th>{/if}
        </tr>
      </thead>
      <tbody>
        {#each rows as row (row.name)}
          <tr>
            <td class="name"><b><bdi>{row.displayName}</bdi></b>{@render contact(row)}</td>
            <td>
              {#if row.owner}
                <span class="person"><Avatar mini user={row.owner} /><bdi>{nameOf(row.owner)}</bdi></span>
                {#if waits(row) && row.ownerUnreachable}<small class="fire">Not notified: no contact method</small>
                {:else if waits(row) && row.ownerDeliveryFailed}
                  <small class="fire">Not notified: delivery failed</small>
                {:else if waits(row) && row.ownerNotifiedAt}
                  <small>Notified at {wallClock(moment(row.ownerNotifiedAt))}</small>
                {/if}
              {:else}<span class="dim">Nobody</span>{/if}
            </td>
            <td class="full">
              {#if waits(row)}<span class="status warn"><Icon name="circle" />Not contacted</span>
              {:else if row.outreach === Outreach.UNAFFECTED}<span class="status dim">Not affected</span>
              {:else}
                <span class="status ok">
                  <Icon name="check" />
                  <span>
                    <bdi>{nameOf(row.recordedBy)}</bdi>
                    {VERBS[row.outreach] ?? 'got in touch'} at {wallClock(moment(row.recordedAt))}
                  </span>
                </span>
              {/if}
              {#if row.note}<small><bdi>{row.note}</bdi></small>{/if}
            </td>
            {#if records}
              {const verb = $derived(waits(row) ? 'Mark contacted' : 'Edit')}
              <td class="act">
                <button
                  class={['compact', { plain: !waits(row) }]}
                  aria-label="{verb}: {row.displayName}"
                  onclick={() => record(row)}
                >
                  {verb}
                </button>
              </td>
            {/if}
          </tr>
        {/each}
      </tbody>
    </table>
    {#if hint}<footer>{hint}</footer>{/if}
  {:else if $list.data && $configured.data}
    <p class="body dim">
      {#if !others.length}
        Keep a list of <a href="/customers">key customers</a> to see whom an incident affects, and to notify their account
        owners.
      {:else if incident.componentGroups.length}No key customer uses the affected components.
      {:else}No key customer is listed, because the incident names no components.{/if}
    </p>
  {/if}
</section>

<style>
  .reach {
    display: flex;
    flex-wrap: wrap;
    column-gap: var(--s2);
  }
  .status {
    white-space: normal;
  }
  @media (max-width: 47.99rem) {
    td.name {
      padding-right: 8.5rem !important; /* leaves room for the button */
    }
    td.act {
      right: var(--s3);
    }
  }
  small.fire {
    color: var(--fire);
  }
</style>
