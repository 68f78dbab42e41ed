<!-- Narrows a screen to the viewer's teams, a setting that all screens share, or to the team in the URL. -->
<script lang="ts">
  import { TeamService } from '$proto/team_pb';
  import { all, client } from '../api/client';
  import { query } from '../api/live';
  import { changes } from '../api/words';
  import { param } from '../shell/router.svelte';
  import { myTeams } from '../shell/teams.svelte';
  import Choose from './Choose.svelte';

  const MINE = '@mine',
    team = param('team');
  const teams = query(
    () =>
      all(
        (pageToken) => client(TeamService).listTeams({ pageToken, pageSize: 1000 }),
        (page) => page.teams,
      ),
    changes('team'),
    0,
    ({ length }) => length,
  );
  const choices = $derived.by(() => {
    const list: [string, string][] = [['', 'All teams']];
    if (myTeams.canFilter) list.push([MINE, 'My teams']);
    for (const { name, displayName } of $teams.data ?? []) list.push([name, displayName || name]);
    if (!list.some(([name]) => name === team.value)) list.push([team.value, team.value]);
    return list;
  });

  function choose(value: string): void {
    if (!value || value === MINE) myTeams.on = !!value;
    team.value = value === MINE ? '' : value;
  }
</script>

{#if choices.length > 1}
  <Choose label="Team" {choices} bare bind:value={() => team.value || (myTeams.on ? MINE : ''), choose} />
{/if}
