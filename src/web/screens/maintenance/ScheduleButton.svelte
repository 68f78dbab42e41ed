<!-- Opens "Schedule maintenance". At /maintenance/new, the page's primary button opens it at once. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { paths } from '$proto/kind_paths';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { go } from '../../shell/router.svelte';
  import { me } from '../../shell/who.svelte';

  const { primary = false }: { primary?: boolean } = $props();
  const linked = () => location.pathname === `${paths.maintenance}/new`;
  const announce = location.pathname.startsWith(paths.maintenance);
  let open = $state(untrack(() => primary) && linked());

  function onclose() {
    open = false;
    if (linked()) go(paths.maintenance, true);
  }
</script>

{#if me.responds}
  <button class={{ go: primary }} onclick={() => (open = true)}><Icon name="calendar" />Schedule maintenance</button>
  {#if open}
    {#await import('./Schedule.svelte') then { default: Schedule }}<Schedule {announce} {onclose} />
    {:catch}<Problem text="The form could not be loaded. Check your connection and reload." />{/await}
  {/if}
{/if}
