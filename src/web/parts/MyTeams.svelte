<!-- The "My teams" switch. One setting applies to all screens that show it. -->
<script lang="ts">
  import { myTeams, teamTitle } from '../shell/teams.svelte';
  import Icon from './Icon.svelte';
</script>

{#if myTeams.canFilter}
  <button
    role="switch"
    aria-checked={myTeams.on}
    title={myTeams.list.map(({ name }) => teamTitle(name)).join(', ')}
    onclick={() => (myTeams.on = !myTeams.on)}
  >
    <Icon name={myTeams.on ? 'check' : 'filter'} />My teams
  </button>
{/if}

<style>
  [aria-checked='true'] {
    border-color: var(--you);
    background: var(--you-wash);
    color: var(--you);
  }
</style>
