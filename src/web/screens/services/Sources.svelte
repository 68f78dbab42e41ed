<!-- The integrations, or the monitors, of one service. -->
<script lang="ts">
  import { query } from '../../api/live';
  import AddButton from '../../forms/AddButton.svelte';
  import {
    columns,
    concerns,
    familyPage,
    loadMembers,
    REFRESH_MS,
    type Family,
    type Loaded,
    type Member,
    type Row,
  } from '../../forms/family';
  import { PageCache } from '../../forms/pages';
  import Table from '../../forms/Table.svelte';
  import None from '../../parts/None.svelte';

  const { family, service, mayAdd = true }: { family: Family; service: string; mayAdd?: boolean } = $props();
  let members: Loaded[] = [];

  // The search also finds other services with a similar ID.
  async function read() {
    members = await loadMembers(family);
    return new PageCache<Row>((token) => familyPage(members, token, service)).find(
      (row) => row.service === service,
      Infinity,
    );
  }
  const found = query(
    read,
    (event) => concerns(members, event),
    REFRESH_MS,
    ({ searched }) => searched,
  );

  // Only a monitoring tool's page has a button that leads back. The other forms would skip their setup instructions.
  const prefill = ({ path }: Member) =>
    `?service=${service}${path === '/integrations' ? `&next=${encodeURIComponent(`/services/${service}?view=overview`)}` : ''}`;
</script>

<section class="card">
  <header>
    <h2>{family.title}</h2>
    {#if mayAdd}<AddButton {family} class="compact end" query={prefill} />{/if}
  </header>
  {#if $found.data?.items.length}<Table items={$found.data.items} {columns} />
  {:else}<p class="body dim">
      <None of={$found}>This service has no {family.title.toLowerCase()} yet.</None>
    </p>{/if}
</section>
