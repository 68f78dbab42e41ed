<!-- The cover and swap requests that the viewer can answer, or has sent. -->
<script lang="ts">
  import { ScheduleService } from '$proto/schedule_pb';
  import { client } from '../../api/client';
  import { query } from '../../api/live';
  import { MINUTE } from '../../api/time';
  import { changes } from '../../api/words';
  import { resourceName } from '../../shell/names.svelte';
  import { me, myName } from '../../shell/who.svelte';

  const answer = query(
    async () => {
      const list = await client(ScheduleService).listCoverRequests({ user: await myName() });
      return list.requests.length ? (await import('../oncall/requests')).withActions(list) : [];
    },
    changes('schedule', 'override'),
    MINUTE,
  );
  const requests = $derived($answer.data?.filter(({ declinedBy }) => !declinedBy.includes(me.name)) ?? []);
  // The list stays after its last request is gone, because it shows why an answer to that request was refused.
  let needed = $state(false);
  $effect(() => {
    if (requests.length) needed = true;
  });
</script>

{#if me.responds && needed}
  {#await import('../oncall/Requests.svelte') then { default: Requests }}
    <Requests {requests} titleOf={(name) => resourceName('schedule', name)} />
  {:catch}
    <a class="link" href="/oncall">Review cover requests</a>
  {/await}
{/if}
