<!-- The search box and filters above the alert list. -->
<script lang="ts">
  import Picker from '../../forms/Picker.svelte';
  import { services, users } from '../../forms/sources';
  import Icon from '../../parts/Icon.svelte';
  import { offer } from '../../shell/actions.svelte';
  import { param } from '../../shell/router.svelte';
  import { SEVERITIES } from './alerts';

  const text = param('q'),
    severity = param('severity');
  const filters = [
    { title: 'Service', chosen: param('service'), source: services },
    { title: 'Assigned to', chosen: param('assignee'), source: users },
    { title: 'Incident', chosen: param('incident') },
    { title: 'Merged into', chosen: param('merged') },
    { title: 'Waiting for', chosen: param('behind') },
  ];
  const active = $derived(filters.filter(({ chosen }) => chosen.value).length + (severity.value ? 1 : 0));
  let expanded = $state(!!(param('merged').value || param('behind').value));
  let input: HTMLInputElement;
  offer(() => [{ label: 'Search alerts', key: '/', cli: 'alert list --search', run: () => input.focus() }]);
</script>

<div class="toolbar" role="search">
  <label class="search">
    <Icon name="search" /><input
      type="search"
      placeholder="Search alerts"
      title="Words, -word to exclude a word, or a label such as pod=web-7"
      aria-label="Search alerts"
      bind:this={input}
      bind:value={text.value}
    /><kbd>/</kbd>
  </label>
  <button class="narrow" aria-expanded={expanded} onclick={() => (expanded = !expanded)}>
    <Icon name="filter" />Filters{#if active}<span class="count">{active}</span>{/if}
  </button>
  <div class={['filters', { wide: !expanded }]}>
    {#each filters as { title, chosen, source } (title)}
      {#if chosen.value}
        <button class="set" title="Remove this filter" onclick={() => (chosen.value = '')}>
          <span>{title}: <bdi>{source?.label?.(chosen.value) ?? chosen.value}</bdi></span><Icon name="x" />
        </button>
      {:else if source}
        <div class="picker">
          <Picker
            {source}
            values={[]}
            onchange={([name]) => (chosen.value = name)}
            placeholder={title}
            aria-label={title}
          /><Icon name="down" />
        </div>
      {/if}
    {/each}
    <select aria-label="Severity" class={{ chosen: severity.value }} bind:value={severity.value}>
      <option value="">{severity.value ? 'Any severity' : 'Severity'}</option>
      {#each SEVERITIES as name (name)}<option value={name.toLowerCase()}>{name}</option>{/each}
    </select>
  </div>
</div>

<style>
  .filters {
    flex-wrap: wrap;
  }
  .set {
    max-width: 16rem;
  }
  .set span {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .picker {
    position: relative;
    width: 7.75rem;
  }
  .picker > :global(.icon) {
    position: absolute;
    top: calc(50% - 0.5rem);
    right: 0.375rem;
    color: var(--ink-2);
    pointer-events: none;
  }
  .picker :global(input) {
    width: 100%;
    min-width: 0;
  }
  select {
    color: var(--ink-2);
  }
  .chosen {
    border-color: var(--you);
    background-color: var(--you-wash);
    color: var(--you);
  }
  @media (min-width: 48rem) {
    .picker :global(.popup) {
      width: 14rem;
    }
  }
  @media (max-width: 47.99rem) {
    .filters,
    .filters > * {
      width: 100%;
      max-width: none;
    }
  }
</style>
