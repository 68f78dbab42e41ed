<!-- The integrations of one service. -->
<script lang="ts">
  import { query } from '../../api/live';
  import Table from '../../forms/Table.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { concernsKeys, keyColumns, listKeys, REFRESH_MS } from './integrations';

  const { service, manages }: { service: string; manages: boolean } = $props();
  const keys = query(() => listKeys('', '', service), concernsKeys, REFRESH_MS);
  const prefill = $derived(new URLSearchParams({ service, next: `/services/${service}?view=overview` }));
</script>

<section class="card">
  <header>
    <h2>Integrations</h2>
    {#if manages}<a class="button compact end" href="/integrations/new?{prefill}">
        <Icon name="plus" />Create integration
      </a>{/if}
  </header>
  {#if $keys.data?.items.length}
    <Table
      items={$keys.data.items}
      columns={[
        { label: 'Name', cell: ({ id, name }) => ({ text: name || 'Unnamed', href: `/integrations/${id}` }) },
        ...keyColumns,
      ]}
    />
  {:else}<p class="body dim">
      {$keys.data ? 'No monitoring tool is connected to this service yet.' : $keys.error}
    </p>{/if}
</section>
