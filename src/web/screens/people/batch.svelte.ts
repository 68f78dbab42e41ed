// SPDX-License-Identifier: Apache-2.0
// Sends invitations one by one. This browser keeps the batch until it is finished, so that a reload can continue it.
import type { Role } from '$proto/common_pb';
import { TeamService } from '$proto/team_pb';
import { client, explain, passing, reasonOf } from '../../api/client';
import { keep, recall } from '../../api/store';
import { DAY, wire } from '../../api/time';
import { me } from '../../shell/who.svelte';
import { accounts } from './accounts';
import type { Invitee } from './invitees';
import type { Layout } from './pasted';

interface Entry extends Invitee {
  sendEmail: boolean;
  requestId: string; // repeating an interrupted request invites nobody twice
  state?: 'sending' | 'invited' | 'refused';
  error?: string;
}

interface Plan {
  entries: Entry[];
  role?: Role; // absent for existing users
  team?: string;
  days: number;
  table?: { headingLine: string; layout: Layout }; // to read the refused rows in the same way again
}

const UNSURE = 'This may not be the former user. Check the box if it is the same person, and invite again.';

export class Batch {
  readonly #key?: string;
  #stopped = false;
  plan = $state<Plan>(); // until it is finished
  running = $state(false);
  teamError = $state('');
  // Links log people in, so they are never stored.
  readonly invited = $state<{ name: string; email: string; url: string }[]>([]);

  constructor(stored: boolean) {
    if (stored) this.plan = recall((this.#key = `invitations ${me.name}`), undefined);
  }

  #store(): void {
    if (this.#key) keep(this.#key, this.plan);
  }

  discard(): void {
    this.plan = undefined;
    this.#store();
  }

  stop(): void {
    this.#stopped = true;
  }

  async #invite(entry: Entry, { role, days }: Plan): Promise<void> {
    const { name, displayName, email, sendEmail, requestId, state, confirmed } = entry,
      expiresIn = wire(days * DAY);
    let url = '';
    if (state !== 'invited') {
      entry.state = 'sending';
      this.#store();
      try {
        ({ url } = await accounts.inviteUser({
          requestId,
          name,
          displayName,
          email,
          role,
          sendEmail,
          expiresIn,
          returning: confirmed,
        }));
      } catch (error) {
        if (reasonOf(error) !== 'SECRET_GONE') throw error; // an earlier attempt has succeeded
      }
    }
    // The first link was lost in the interruption. A new link replaces it.
    if (!url && !sendEmail) ({ url } = await accounts.inviteUser({ name, expiresIn }));
    entry.state = 'invited';
    this.invited.push({ name, email, url });
  }

  async #addToTeam(name: string, entries: Entry[]): Promise<void> {
    const teams = client(TeamService),
      { members, revision } = (await teams.getTeam({ name })).team!;
    const added = entries
      .filter(({ state }) => state === 'invited')
      .map((entry) => entry.name)
      .filter((user) => !members.includes(user));
    if (added.length)
      await teams.updateTeam({
        team: { name, revision, members: [...members, ...added] },
        updateMask: { paths: ['members'] },
      });
  }

  #isListed({ name }: Entry): boolean {
    return this.invited.some((person) => person.name === name);
  }

  // Sends the rest of the plan, and returns the entries that were refused. An outage throws, and keeps the plan.
  async run(plan: Plan): Promise<Entry[]> {
    this.running = true;
    try {
      for (const entry of plan.entries) {
        if (this.#stopped) break;
        if (entry.problem) entry.state = 'refused';
        if (entry.state === 'refused' || (entry.state === 'invited' && this.#isListed(entry))) continue;
        await this.#invite(entry, plan).catch((error) => {
          if (passing(error) || this.#stopped) throw error;
          [entry.state, entry.error] = ['refused', reasonOf(error) === 'FORMER_USER' ? UNSURE : explain(error)];
        });
        this.#store();
      }
      this.teamError = '';
      if (plan.team) await this.#addToTeam(plan.team, plan.entries).catch((error) => (this.teamError = explain(error)));
      // After a stop, the links so far are shown, and must not be replaced.
      this.plan = {
        ...plan,
        entries: plan.entries.filter((entry) => entry.state !== 'refused' && !this.#isListed(entry)),
      };
      if (this.plan.entries.length) this.#store();
      else this.discard();
      return plan.entries.filter(({ state }) => state === 'refused');
    } finally {
      this.running = false;
    }
  }
}
