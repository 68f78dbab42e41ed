<!-- A list that is empty while "My teams" is on. -->
<script lang="ts">
  import { myTeams } from '../shell/teams.svelte';
  import Empty from './Empty.svelte';

  const { plural }: { plural: string } = $props();
</script>

<Empty title="No {plural} in your teams" text="“My teams” hides the {plural} of other teams.">
  <button onclick={() => (myTeams.on = false)}>Show all teams</button>
</Empty>
