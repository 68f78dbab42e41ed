<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Lists, adds and removes the members of a private incident. -->
<script lang="ts">
  import type { Incident } from '$proto/incident_pb';
  import { readTargets, type Actions } from '../../api/actions';
  import { incidents } from '../../api/cluster';
  import { query } from '../../api/live';
  import Picker from '../../forms/Picker.svelte';
  import * as sources from '../../forms/sources';
  import Dialog from '../../parts/Dialog.svelte';
  import Person from '../../parts/Person.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { nameOf } from '../../shell/who.svelte';

  interface Props {
    incident: Incident;
    members: string[];
    actions: Actions;
    onclose: () => void;
  }
  const { incident, members, actions, onclose }: Props = $props();
  const withTargets = query(
    () => readTargets('incident', incident.id, 'remove_member'),
    ({ incidentId }) => incidentId === incident.id,
  );
  const removable = $derived($withTargets.data?.targets('remove_member', members, String) ?? []);
  const id = $props.id();
  const removing = new Sending();
  let users = $state.raw<string[]>([]),
    teams = $state.raw<string[]>([]);

  const submit = () => incidents.addIncidentMembers({ incidentId: incident.id, users, teams });
  const remove = (user: string) =>
    removing.run(() => incidents.removeIncidentMember({ incidentId: incident.id, user }));
</script>

<Dialog
  noDraft
  title="Members of {incident.id}"
  verb={users.length + teams.length ? 'Add members' : undefined}
  {submit}
  {onclose}
>
  {#if actions.can('add_members')}
    <div class="field">
      <span><label for="{id}-users">Add people</label></span>
      <Picker id="{id}-users" source={sources.users} values={users} onchange={(chosen) => (users = chosen)} many />
    </div>
    <div class="field">
      <span><label for="{id}-teams">Add teams</label></span>
      <Picker id="{id}-teams" source={sources.teams} values={teams} onchange={(chosen) => (teams = chosen)} many />
      <small>Adds the people who are in the team now. Nobody is paged.</small>
    </div>
  {/if}
  <ul class="stack tight" aria-label="Members">
    {#each members as user (user)}
      <li class="row">
        <span class="grow"><Person {user} /></span>
        {#if user === incident.commander}<span class="badge">Commander</span>
        {:else if removable.includes(user)}
          <button type="button" class="compact plain" aria-label="Remove {nameOf(user)}" onclick={() => remove(user)}>
            Remove
          </button>
        {/if}
      </li>
    {/each}
  </ul>
  <Problem text={removing.error} />
</Dialog>
