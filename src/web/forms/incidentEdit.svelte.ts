// SPDX-License-Identifier: Apache-2.0
// An edit of a part of an incident, such as a task or the next sitrep. It is saved with the revision that it is based on.
// When the server refuses that as stale, the edit takes in the newer version, and is sent again unless the two clash.
import { Code, ConnectError } from '@connectrpc/connect';
import { untrack } from 'svelte';
import { passing, reasonOf } from '../api/client';
import { showsPrivate } from '../api/store';
import { clock } from '../api/time';
import { lines } from '../api/words';
import { keepDraft, recallDraft } from '../parts/storedDrafts';
import { me } from '../shell/who.svelte';
import { Edit, type Conflict } from './edit.svelte';
import { copy, type Values } from './values';

export interface Version<T> {
  value: T;
  revision: bigint;
}

// How a conflict shows a field.
export interface Shown {
  label: string;
  text?: (value: never) => string;
}

export interface Options<T> {
  stored: Version<T>; // what the user saw when the edit began
  proposed?: Partial<T>; // prefilled values, which count as the user's changes
  reload(): Promise<Version<T>>;
  shown(key: string): Shown | undefined; // undefined: changes of this field are not worth a notice
  sets?: string[]; // lists in any order, as arrays or lines; both sides' additions and removals apply
  draft: string; // identifies the draft
  draftMs?: number; // how long the draft is kept; absent: until it is sent
}

// keys are the fields that the user has changed.
type Write = (revision: bigint, keys: string[]) => Promise<unknown>;
type Draft<T> = Partial<T> & { draftBase?: T; draftTime?: number };

const ATTEMPTS = 5; // each refusal means that somebody else has saved the same thing in that instant

const itemsOf = (list: unknown): string[] => (Array.isArray(list) ? list : lines(String(list ?? '')));
const unsaved = (): ConnectError => new ConnectError('Not saved: someone else has made changes.', Code.Aborted);

export class IncidentEdit<T extends object = object> extends Edit<T> {
  saving = $state(false);
  readonly shown: Options<T>['shown'];
  #options: Options<T>;
  #revision: bigint;
  #draftKey: string;
  #drafted?: { text: string; at: number }; // a tab that only shows a draft must not make it a newer one
  #isPrivate = showsPrivate();
  #unconfirmed?: T; // what an attempt sent that may have been saved
  #unseen = false; // the conflicts came while the user was typing, perhaps outside the screen

  constructor(options: Options<T>) {
    super(options.stored.value);
    this.#options = options;
    this.shown = options.shown;
    this.#revision = options.stored.revision;
    this.#draftKey = `draft ${me.name} ${options.draft}`;
    Object.assign(this.value, options.proposed);
    this.#restore();
  }

  #comparable(key: string, of: T): string {
    const value = (of as Values)[key];
    return this.#options.sets?.includes(key) ? [...itemsOf(value)].sort().join('\n') : String(value ?? '').trim();
  }

  protected edited(from = this.base, to = this.value): string[] {
    return Object.keys({ ...from, ...to }).filter((key) => this.#comparable(key, from) !== this.#comparable(key, to));
  }

  protected combine(key: string, theirs: unknown): unknown {
    if (!this.#options.sets?.includes(key)) return undefined;
    const [before, mine] = [this.base, this.value].map((version) => itemsOf((version as Values)[key]));
    const kept = itemsOf(theirs).filter((item) => mine.includes(item) || !before.includes(item));
    const all = [...kept, ...mine.filter((item) => !before.includes(item) && !kept.includes(item))];
    return Array.isArray(theirs) ? all : all.join('\n');
  }

  // Returns the changes that are news to the user. Their own unconfirmed write is not.
  #merge({ value: latest, revision }: Version<T>): Conflict[] {
    const sent = this.#unconfirmed;
    for (const key of sent ? this.edited(this.base, sent) : [])
      if (!this.edited(latest, sent).includes(key)) this.base = { ...this.base, [key]: (latest as Values)[key] };
    const unequal = this.edited(latest);
    this.#revision = revision;
    return this.rebase(latest).filter(({ key }) => unequal.includes(key) && this.shown(key));
  }

  // Takes in a version that has arrived while the form is open.
  follow(version: Version<T>): void {
    if (version.revision < this.#revision) return;
    const news = this.#merge(version);
    if (!news.length) return;
    const older = this.conflicts?.filter(({ key }) => !news.some((one) => one.key === key)) ?? [];
    this.conflicts = [...older, ...news];
    this.#unseen = true;
  }

  // Bases the user's changes on something else of their choice, without a notice.
  switchTo(version: Version<T>): void {
    this.#merge(version);
  }

  // Changes what is stored. Throws if the user has to look at a conflict first.
  update(write: Write): Promise<void> {
    return this.#save(write, false);
  }

  // Publishes a successor of what is stored. Nothing that the user has not seen is published.
  post(write: Write): Promise<void> {
    return this.#save(write, true);
  }

  async #save(write: Write, posts: boolean): Promise<void> {
    const unseen = this.#unseen && this.conflicts?.some(({ clashes }) => clashes);
    this.#unseen = false;
    if (unseen) throw unsaved();
    this.conflicts = undefined;
    this.saving = true;
    try {
      // Going back to the old value is a change too, if the unconfirmed write was saved.
      if (!posts && this.#unconfirmed && this.edited(this.#unconfirmed).length) await this.#catchUp(posts);
      for (let attempt = 1; !(await this.#send(write, posts, attempt === ATTEMPTS)); attempt++)
        await this.#catchUp(posts);
    } finally {
      this.saving = false;
    }
  }

  // False if the write was refused only because it is based on an older version.
  async #send(write: Write, posts: boolean, isLast: boolean): Promise<boolean> {
    const keys = this.edited(),
      sent = copy(this.value);
    try {
      if (posts || keys.length) await write(this.#revision, keys);
      return true;
    } catch (error) {
      const reason = reasonOf(error);
      if (reason === 'NOTHING_TO_CHANGE') return true;
      if (!isLast && (reason === 'STALE_REVISION' || (reason === 'REQUEST_ID_REUSED' && !posts))) return false;
      if (passing(error)) this.#unconfirmed = sent;
      throw error;
    }
  }

  async #catchUp(posts: boolean): Promise<void> {
    const news = this.#merge(await this.#options.reload());
    if (!news.some(({ clashes }) => clashes || posts)) return;
    this.conflicts = news;
    throw unsaved();
  }

  get #fresh(): T {
    return { ...this.base, ...this.#options.proposed };
  }

  get touched(): boolean {
    return this.edited(this.#fresh).length > 0;
  }

  #restore(): void {
    const { draftBase = this.base, draftTime = clock(), ...value } = recallDraft<Draft<T>>(this.#draftKey, {});
    if (!Object.keys(value).length || clock() - draftTime > (this.#options.draftMs ?? Infinity)) return;
    this.base = draftBase;
    Object.assign(this.value, value);
    const news = this.#merge(this.#options.stored);
    this.conflicts = news.length ? news : undefined;
    this.restored = true;
    this.#drafted = { text: JSON.stringify(this.value), at: draftTime };
    this.merges++;
  }

  storeDraft(wanted: boolean): void {
    const text = JSON.stringify(this.value);
    if (this.#drafted?.text !== text) this.#drafted = { text, at: clock() };
    const draft = wanted ? { ...this.value, draftBase: this.base, draftTime: this.#drafted.at } : undefined;
    keepDraft(this.#draftKey, draft, this.#isPrivate || showsPrivate());
  }

  discard(): void {
    for (const key in this.value) delete this.value[key];
    Object.assign(this.value, copy(this.#fresh));
    this.conflicts = undefined;
    this.storeDraft(false);
  }
}

// For a form beside the live incident: its edit follows `stored`, and its draft is kept. Call it while a component initialises.
export function keepCurrent<T extends object>(edit: IncidentEdit<T>, stored: () => Version<T> | undefined): void {
  $effect(() => {
    const version = stored();
    if (version && !edit.saving) untrack(() => edit.follow(version));
  });
  $effect(() => edit.storeDraft(edit.touched));
}
