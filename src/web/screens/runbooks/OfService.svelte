<!-- The runbooks of one service, in the order in which they are tried. -->
<script lang="ts">
  import type { Service } from '$proto/service_pb';
  import { all } from '../../api/client';
  import { query } from '../../api/live';
  import { changes } from '../../api/words';
  import { itemPath, titleOf } from '../../forms/resource';
  import Table from '../../forms/Table.svelte';
  import Address from '../../parts/Address.svelte';
  import Empty from '../../parts/Empty.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { runbookColumns, runbooks } from './runbooks';

  const { service, manages }: { service: Service; manages: boolean } = $props();
  const answer = query(
    () =>
      all(
        (pageToken) => runbooks.listRunbooks({ service: service.name, pageToken }),
        (page) => page.runbooks,
      ),
    changes('runbook'),
  );
  const prefill = $derived(new URLSearchParams({ service: service.name }));
</script>

<Problem text={$answer.error} />
<section class="card">
  <header>
    <h2>Runbooks</h2>
    {#if manages}<a class="button compact end" href="/runbooks/new?{prefill}">
        <Icon name="plus" />Create runbook
      </a>{/if}
  </header>
  {#if $answer.data?.length}
    <Table
      items={$answer.data.toSorted((a, b) => b.matchers.length - a.matchers.length || a.position - b.position)}
      columns={[
        { label: 'Title', cell: (runbook) => ({ text: titleOf(runbook), href: itemPath('/runbooks', runbook.name) }) },
        ...runbookColumns,
      ]}
    />
  {:else if $answer.data}
    <Empty
      of={$answer}
      title="No runbooks"
      text="Write down what to do about this service’s alerts. Responders can read it even while your wiki is down."
    />
  {/if}
  <footer>
    <p>
      An alert shows the first runbook that matches. The link in a page {service.runbooksNeedLogin
        ? 'asks for a login first'
        : 'shows it without a login, unless the page went to a shared channel'}.
    </p>
    {#if service.runbookUrl}<p>External runbook: <Address text={service.runbookUrl} /></p>{/if}
  </footer>
</section>
