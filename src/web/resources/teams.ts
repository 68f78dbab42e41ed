// SPDX-License-Identifier: Apache-2.0
import { TeamSchema, TeamService, type Team } from '$proto/team_pb';
import { count } from '../api/words';
import { nameFields, ownerField } from '../forms/common';
import { crud } from '../forms/resource';
import { screen } from '../forms/screen';
import { users } from '../forms/sources';
import Detail from '../screens/teams/Team.svelte';
import { membersOf } from '../shell/teams.svelte';
import { nameOf } from '../shell/who.svelte';

const NAMES_SHOWN = 8;

function membersCell(team: Team) {
  const names = membersOf(team).map(nameOf),
    others = names.length - NAMES_SHOWN;
  const note = names.slice(0, NAMES_SHOWN).join(', ') + (others > 0 ? ` and ${others} more` : '');
  return { text: count(names.length, 'person', 'people'), note, keywords: names.join(' ') };
}

export default screen<Team>({
  schema: TeamSchema,
  title: 'Teams',
  about: 'A team owns services, schedules and other resources, and can be paged as a group.',
  api: crud(TeamService, 'createTeam', 'updateTeam', 'deleteTeam', 'getTeam', 'listTeams'),
  columns: [
    { label: 'Members', cell: membersCell },
    { label: 'Chat channel', cell: (team) => team.chatChannel },
    { label: 'Owner', cell: (team) => nameOf(team.manager) },
  ],
  fields: [
    ...nameFields('Platform'),
    {
      kind: 'reference',
      key: 'members',
      label: 'Members',
      to: users,
      many: true,
      hint: 'They can change what the team owns. Members from single sign-on or SCIM are not listed here.',
    },
    {
      kind: 'text',
      key: 'chatChannel',
      label: 'Chat channel',
      placeholder: '#platform',
      hint: "Receives the alerts of the team's services. In Microsoft Teams, write Team/Channel.",
    },
    {
      kind: 'toggle',
      key: 'restricted',
      label: 'Restrict resolving and silencing',
      hint: "Only members, admins, people who were paged and the incident commander can resolve or silence alerts of the team's services. Other people's silences skip these services. Everyone can still see the alerts.",
    },
    { ...ownerField, hint: 'The owner and admins can change the team. Defaults to the creator.' },
  ],
  detail: Detail,
});
