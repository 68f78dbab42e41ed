<!-- Names the services that depend on what a maintenance silences, and says what happens if they alert. -->
<script lang="ts">
  import type { Maintenance } from '$proto/maintenance_pb';
  import { count } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import { serviceNames } from './maintenance';

  const NAMED = 20;
  // The response to a dry run.
  const { trial }: { trial?: { dependents: string[]; maintenance?: Maintenance } } = $props();
  const dependents = $derived(trial?.dependents ?? []);
  const one = $derived(dependents.length === 1);
  const owner = $derived(trial?.maintenance?.manager);
  const paged = $derived(
    owner === me.name ? 'you are' : `${owner ? nameOf(owner) : 'whoever is on call for that alert'} is`,
  );
</script>

{#if dependents.length}
  <div class="notice" role="status">
    <Icon name="help" />
    <div class="stack tight grow">
      <p>
        <b>{count(dependents.length, 'other service')} {one ? 'depends' : 'depend'} on what this silences:</b>
        {serviceNames(dependents, NAMED)}.
      </p>
      <p>
        If {one ? 'it alerts' : 'they alert'} while the maintenance silences an alert, <bdi>{paged}</bdi> paged once,
        and
        {one ? 'its' : 'their'} alerts wait. They page if nobody answers within 10 minutes.
      </p>
      <p>Teams that have a chat channel are told once.</p>
    </div>
  </div>
{/if}
