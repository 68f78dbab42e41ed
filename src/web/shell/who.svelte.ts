// SPDX-License-Identifier: Apache-2.0
// Who is at this screen, and what people are called.
import { Role, type Actor } from '$proto/common_pb';
import { DepartureState, type User } from '$proto/user_pb';
import { callerName, overview, users } from '../api/cluster';
import { setZone } from '../api/time';
import { resourceName } from './names.svelte';

let caller = $state.raw<Actor>();
let commandRole = $state(Role.RESPONDER);
let everybody = $state.raw(new Map<string, User>());

overview.subscribe(({ data }) => {
  if (data) ({ caller, commandRole } = data);
});

// For a read that needs the name: waits until the cluster has said it.
export const myName = () => callerName;
users.subscribe(({ data }) => {
  if (!data) return;
  everybody = data;
  void callerName.then((name) => setZone(data.get(name)?.timeZone ?? ''));
});

const atLeast = (role: Role) => !!caller && caller.role >= role && caller.role <= Role.ADMIN;

// The cluster decides who may. These only hide buttons that it would refuse.
export const me = {
  get name() { return caller?.name ?? ''; },
  get responds() { return atLeast(Role.RESPONDER); },
  get commands() { return atLeast(commandRole); },
  get audits(): boolean { return me.admin || !!everybody.get(me.name)?.auditor; },
  get admin() { return atLeast(Role.ADMIN); },
};

// Also knows former users, and integration keys that acted on an alert.
export const nameOf = (user: string) =>
  everybody.get(user)?.displayName || (everybody.size && !everybody.has(user) ? resourceName('user', user) : user);
// A deactivated user stays in their shifts until the offboarding, but pages skip them. A held user is still paged.
export const isSkipped = (user: string): boolean => everybody.get(user)?.deactivation?.state === DepartureState.DEACTIVATED;
// The name of somebody who is on call.
export const onCallName = (user: string): string => nameOf(user) + (isSkipped(user) ? ' (deactivated)' : '');
// A person's colour class, p1 to p8. It depends only on their ID, so it stays when others join or leave.
export const colourOf = (user: string) => `p${([...user].reduce((sum, c) => (sum * 31 + c.charCodeAt(0)) % 9973, 0) % 8) + 1}`;
export const people = () => [...everybody.values()];
