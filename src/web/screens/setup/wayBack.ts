// SPDX-License-Identifier: Apache-2.0
// Whether the viewer could log in again without anybody's help.
import { LoginMethod, SessionService } from '$proto/session_pb';
import { client } from '../../api/client';
import { myName } from '../../shell/who.svelte';
import { accounts } from '../people/accounts';

export interface Obstacle {
  reason: string;
  singleSignOn: boolean; // is set up, but the viewer has no session from it
}

// Returns undefined if the viewer can log in by email, or has a session from a login that can be repeated.
export async function loginObstacle(): Promise<Obstacle | undefined> {
  const [found, { sessions }] = await Promise.all([
    accounts.listAccounts({ user: await myName() }),
    client(SessionService).listSessions({}),
  ]);
  const { email, emailSuspended } = found.accounts[0],
    { emailLogin, singleSignOn } = found;
  const repeatable = [LoginMethod.TOKEN, LoginMethod.CERTIFICATE, ...(singleSignOn ? [LoginMethod.OIDC] : [])];
  if ((emailLogin && email && !emailSuspended) || sessions.some(({ method }) => repeatable.includes(method))) return;
  const reason = !emailLogin
    ? 'Watchfire cannot email login links: it has no email provider, or login by email is off.'
    : email
      ? 'Your login email address is suspended. Enter it again under Edit profile.'
      : 'You have no login email address. Add one under Edit profile.';
  return { reason, singleSignOn };
}
