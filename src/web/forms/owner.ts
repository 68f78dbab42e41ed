// SPDX-License-Identifier: Apache-2.0
// The owner of a resource that a team can own. One picker edits the fields `manager` and `owner_team`.
import { ServiceService } from '$proto/service_pb';
import { client } from '../api/client';
import { defaultTeam, inTeam, teamsLoaded, teamTitle, type Owned } from '../shell/teams.svelte';
import { nameOf } from '../shell/who.svelte';
import { teams, users, type Source } from './sources';

const TEAM = 'team:'; // precedes a team's name in the picker's values, and the page tokens of the people
const teamIn = (value: string) => (value.startsWith(TEAM) ? value.slice(TEAM.length) : '');

// Pages through the teams, and then through the people.
const owners: Source = {
  plural: 'teams or people',
  label: (value) => (teamIn(value) ? `Team ${teamTitle(teamIn(value))}` : nameOf(value)),
  async page(token, search) {
    if (token.startsWith(TEAM)) {
      const page = await users.page(teamIn(token), search);
      return { ...page, next: page.next && TEAM + page.next };
    }
    const page = await teams.page(token, search);
    return {
      ...page,
      items: page.items.map(({ name, displayName }) => ({
        name: TEAM + name,
        displayName: displayName || name,
        note: 'Team',
      })),
      next: page.next || TEAM,
    };
  },
};

export const teamOwnerField = {
  kind: 'reference',
  key: 'manager',
  label: 'Owner',
  to: owners,
  hint: 'A team or a person. The owner and admins can make changes. Defaults to the creator.',
  get: ({ manager, ownerTeam }: Owned) => [ownerTeam && TEAM + ownerTeam, manager].filter(Boolean),
  set: (item: Owned, value: string) =>
    Object.assign(item, { ownerTeam: teamIn(value), manager: teamIn(value) ? '' : value }),
} as const;

// The owner team for a new resource: that of its service if the creator is in it, or else the creator's team.
export async function proposeTeam(service?: string | null) {
  await teamsLoaded;
  const answer = service
    ? await client(ServiceService)
        .getService({ name: service })
        .catch(() => undefined) // saving reports an unknown service
    : undefined;
  const team = answer?.service?.ownerTeam ?? '';
  return inTeam(team) ? team : defaultTeam();
}
