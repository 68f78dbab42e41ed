// SPDX-License-Identifier: Apache-2.0
// What the server says about an object: its status, and what this user can do with it (docs/spec/actions.md).
import { ActionService, type ObjectAction, type ObjectActions } from '$proto/action_pb';
import { client } from './client';

export type ObjectKind = 'alert' | 'incident' | 'maintenance' | 'override' | 'schedule' | 'service' | 'server';

const BATCH = 200; // the API's limit

// If the server has not answered, every action is offered: a refusal is better than a page that nobody can acknowledge.
export class Actions {
  constructor(private answer?: ObjectActions) {}

  get known(): boolean {
    return !!this.answer;
  }

  // Empty if the server has not answered.
  get status(): string {
    return this.answer?.status ?? '';
  }

  get(name: string): ObjectAction | undefined {
    return this.answer?.actions.find((action) => action.name === name);
  }

  can(name: string): boolean {
    return !this.answer || this.get(name)?.refusalReason === '';
  }

  // Keeps the candidates that the action accepts. They must have been read with targets.
  targets<T>(name: string, candidates: T[], idOf: (candidate: T) => string): T[] {
    const valid = new Set(this.get(name)?.targets);
    return this.answer && !this.get(name)?.moreTargets
      ? candidates.filter((candidate) => valid.has(idOf(candidate)))
      : candidates;
  }
}

async function read(objects: string[], withTargets: boolean, actions: string[] = []): Promise<ObjectActions[]> {
  try {
    return (await client(ActionService).getAllowedActions({ objects, withTargets, actions })).objects;
  } catch {
    return []; // see Actions
  }
}

// Await it together with the object's own read, so that the buttons appear with the object. It never fails.
export const readActions = async (kind: ObjectKind, id: string, withTargets = false): Promise<Actions> =>
  new Actions((await read([`${kind}/${id}`], withTargets))[0]);

// Only one action, with its targets.
export const readTargets = async (kind: ObjectKind, id: string, action: string): Promise<Actions> =>
  new Actions((await read([`${kind}/${id}`], true, [action]))[0]);

// The same as readActions() for the rows of a list. `only` names the actions that the rows offer.
export async function readAllActions(
  kind: ObjectKind,
  ids: string[],
  only?: string[],
): Promise<(id: string) => Actions> {
  const objects = ids.map((id) => `${kind}/${id}`),
    batches = [];
  while (objects.length) batches.push(read(objects.splice(0, BATCH), false, only));
  const answers = new Map((await Promise.all(batches)).flat().map((answer) => [answer.object, answer]));
  return (id) => new Actions(answers.get(`${kind}/${id}`));
}
