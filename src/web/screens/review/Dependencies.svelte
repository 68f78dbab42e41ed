<!-- The dependencies that an incident has revealed. -->
<script lang="ts">
  import { PagerAction } from '$proto/alert_pb';
  import { query } from '../../api/live';
  import { changes } from '../../api/words';
  import Problem from '../../parts/Problem.svelte';
  import Proposals from '../outage/Proposals.svelte';
  import { services } from '../services/stages';

  const { incidentId }: { incidentId: string } = $props();
  const answer = query(
    () => services.getDependencies({ incidentId }),
    (event) =>
      changes('service')(event) || (event.what.case === 'pager' && event.what.value.action === PagerAction.RESOLVED),
  );
</script>

<Problem text={$answer.error} />
<Proposals proposals={$answer.data?.proposals ?? []} />
