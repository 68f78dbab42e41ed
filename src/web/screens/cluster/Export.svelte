<!-- The escalation policies and routes as YAML. -->
<script lang="ts">
  import { PolicySchema, PolicyService } from '$proto/policy_pb';
  import { RouteSchema, RouteService } from '$proto/route_pb';
  import { client } from '../../api/client';
  import { query } from '../../api/live';
  import { changes } from '../../api/words';
  import Copy from '../../parts/Copy.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { offer } from '../../shell/actions.svelte';
  import { section } from './yaml';

  const MAX_ROWS = 500;
  const yaml = query(
    async () => {
      const [policies, routes] = await Promise.all([
        client(PolicyService).listPolicies({ pageSize: MAX_ROWS }),
        client(RouteService).listRoutes({ pageSize: MAX_ROWS }),
      ]);
      if (policies.nextPageToken || routes.nextPageToken) return '';
      return `${section('policies', PolicySchema, policies.policies)}\n${section('routes', RouteSchema, routes.routes)}`;
    },
    changes('policy', 'route'),
  );

  let copier = $state<Copy>();
  offer(() => [
    copier && { label: 'Copy policies and routes as YAML', key: 'y', cli: 'export', run: () => copier?.copy() },
  ]);
</script>

<div class="body stack tight">
  <Problem text={$yaml.error} />
  {#if $yaml.data === ''}
    <p class="dim">
      There are too many to show here. <code data-technical>watchfire export</code> writes all of them as YAML.
    </p>
  {:else if $yaml.data}
    <div><Copy text={$yaml.data} label="Copy as YAML" bind:this={copier} /></div>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <pre tabindex="0" role="group" aria-label="YAML" data-technical><code>{$yaml.data}</code></pre>
  {/if}
</div>

<style>
  pre {
    max-height: 20rem;
    overflow: auto;
  }
</style>
