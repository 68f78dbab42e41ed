<!-- Shows which column of a pasted table is taken for what, and lets the admin change it. -->
<script lang="ts">
  import type { Use } from './columns';
  import type { Layout, Table } from './pasted';

  const { table, onchange }: { table: Table; onchange: (layout: Layout) => void } = $props();
  const { delimiter, hasHeadings, uses, headings, examples, skipped } = $derived(table);
  const USES: [Use, string][] = [
    ['', 'Not used'],
    ['email', 'Email address'],
    ['full', 'Full name'],
    ['first', 'First name'],
    ['last', 'Last name'],
  ];

  // One column has each use, and a full name takes the place of its parts.
  function choose(column: number, use: Use) {
    const parts: Use[] = ['first', 'last'];
    const replaced: Use[] = [use, ...(use === 'full' ? parts : parts.includes(use) ? ['full' as const] : [])];
    onchange({
      delimiter,
      hasHeadings,
      uses: uses.map((old, i) => (i === column ? use : replaced.includes(old) ? '' : old)),
    });
  }
</script>

<fieldset>
  <legend>Columns</legend>
  <div class="uses">
    {#each uses as use, column (column)}
      <label class={{ dim: !use }}>
        <span class="clip">
          <bdi>{headings[column] || `Column ${column + 1}`}</bdi>
          <small><bdi>{examples[column]}</bdi></small>
        </span>
        <select value={use} onchange={({ currentTarget }) => choose(column, currentTarget.value as Use)}>
          {#each USES as [value, label] (value)}<option {value}>{label}</option>{/each}
        </select>
      </label>
    {/each}
  </div>
  <label class="check">
    <input
      type="checkbox"
      checked={hasHeadings}
      onchange={({ currentTarget }) => onchange({ delimiter, hasHeadings: currentTarget.checked })}
    />The first row has headings
  </label>
  {#if skipped.length}<small>Skipped above the headings: <bdi>{skipped.join('; ')}</bdi></small>{/if}
</fieldset>

<style>
  fieldset {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s2);
    min-width: 0;
  }
  .uses {
    display: grid;
    gap: var(--s1);
    max-height: 13rem;
    overflow-y: auto;
  }
  .uses label {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 10rem;
    align-items: center;
    gap: var(--s3);
  }
  .uses small {
    display: block;
    overflow: hidden;
    text-overflow: ellipsis;
  }
</style>
