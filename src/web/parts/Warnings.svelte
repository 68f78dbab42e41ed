<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- The texts of <Worst>, in a footer above its buttons. -->
<script lang="ts">
  import Icon from './Icon.svelte';
  import type { WarningList } from './warningList.svelte';

  const { list }: { list: WarningList } = $props();
</script>

{#each list.all as warning (warning)}
  <p role="status">
    <Icon name="warning" class={warning.grave ? 'fire' : 'warn'} />
    <span><span class="off">Warning:</span> {warning.text}</span>
  </p>
{/each}

<style>
  p {
    position: relative;
    display: flex;
    flex-basis: 100%;
    gap: var(--s2);
    color: var(--ink);
    font-size: var(--small);
    font-weight: 500;
    overflow-wrap: anywhere;
  }
  p > :global(.icon) {
    margin-top: 0.125rem;
  }
</style>
