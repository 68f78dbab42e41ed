<!-- The heading of a probe or heartbeat, with its buttons. -->
<script lang="ts">
  import type { Heartbeat } from '$proto/heartbeat_pb';
  import type { Probe } from '$proto/probe_pb';
  import PageHead from '../../parts/PageHead.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { mayManage } from './status';

  interface Props {
    name: string;
    item?: Probe | Heartbeat;
    path: string;
    error?: string;
    setPaused: (paused: boolean) => Promise<unknown>;
  }
  const { name, item, path, error, setPaused }: Props = $props();
  const sending = new Sending();
</script>

<PageHead title={item?.displayName || name} parent={['Monitors', '/monitors']}>
  {#if item && mayManage(item)}
    <button type="button" onclick={() => sending.run(() => setPaused(!item.paused))}>
      {item.paused ? 'Resume' : 'Pause'}
    </button>
    <a class="button" href="{path}/{name}/edit">Edit</a>
  {/if}
</PageHead>
<Problem text={sending.error || error} />
