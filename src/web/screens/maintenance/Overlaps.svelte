<!-- Names the other maintenance and silences that overlap a window. They are not changed with it. -->
<script lang="ts">
  import type { MaintenanceWindow } from '$proto/common_pb';
  import Icon from '../../parts/Icon.svelte';
  import { serviceNames, spanText, windowPath } from './maintenance';

  const { windows = [], heading }: { windows?: MaintenanceWindow[]; heading: string } = $props();
</script>

{#if windows.length}
  <div class="notice warn" role="status">
    <Icon name="warning" />
    <div class="stack tight grow">
      <p><b>{heading}</b></p>
      {#each windows as window (windowPath(window))}
        <p>
          <a class="link" href={windowPath(window)}>
            <bdi>{window.displayName || (window.silence ? 'Silence' : 'Maintenance')}</bdi>
          </a>, {spanText(window)}:
          {#if window.services.length}
            silences {window.partial ? 'some alerts of ' : ''}{serviceNames(window.services)}{window.announced
              ? ', and is on the status page'
              : ''}.
          {:else}only on the status page.{/if}
        </p>
      {/each}
    </div>
  </div>
{/if}
