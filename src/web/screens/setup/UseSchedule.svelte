<!-- Makes a schedule the first step of an escalation policy. -->
<script lang="ts">
  import { PolicyService, type Policy } from '$proto/policy_pb';
  import type { Schedule } from '$proto/schedule_pb';
  import { client } from '../../api/client';
  import Name from '../../parts/Name.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';

  const { schedule, policy }: { schedule: Schedule; policy: Policy } = $props();
  const sending = new Sending();

  const add = (): Promise<unknown> =>
    client(PolicyService).updatePolicy({
      policy: {
        name: policy.name,
        revision: policy.revision,
        steps: [{ schedules: [schedule.name] }, ...policy.steps],
      },
      updateMask: { paths: ['steps'] },
    });
</script>

<p>
  Alerts do not reach <b><Name kind="schedule" id={schedule.name} /></b> yet. Add it to the escalation policy
  <b><Name kind="policy" id={policy.name} /></b> to page whoever is on call first. The other steps follow after 5 minutes.
</p>
<Problem text={sending.error} />
<div class="actions">
  <button class="go" aria-disabled={sending.busy} onclick={() => sending.run(add)}>Add to escalation policy</button>
</div>
