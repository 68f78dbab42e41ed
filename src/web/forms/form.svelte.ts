// SPDX-License-Identifier: Apache-2.0
// The state of one form: its value, its draft in this browser, the server's errors, and concurrent edits.
import type { DescMessage, Message, MessageInitShape } from '@bufbuild/protobuf';
import type { GenMessage } from '@bufbuild/protobuf/codegenv2';
import { ConnectError } from '@connectrpc/connect';
import { untrack } from 'svelte';
import { ErrorDetailSchema } from '$proto/common_pb';
import { explain, passing, reasonOf } from '../api/client';
import { submitter } from '../parts/sending.svelte';
import { keepDraft, recallDraft } from '../parts/storedDrafts';
import { myName } from '../shell/who.svelte';
import { Edit } from './edit.svelte';
import { clearHidden, prefill, prefillParameters, type AnyField, type Field } from './fields';
import { copy, deserialise, differences, getAt, SecretValue, serialise, setAt, toMessage } from './values';

export interface Change {
  creating: boolean;
  updateMask: { paths: string[] }; // only the fields that the user changed
  secrets: Record<string, string>; // the top-level secret fields that the user filled in
}

export interface FormOptions<M extends Message> {
  schema: GenMessage<M>;
  draft: string; // identifies the draft, such as "schedule/primary"
  saved?: M; // absent when creating
  initial?: MessageInitShape<GenMessage<M>>; // defaults when creating
  fields?: Field<M>[]; // needed for URL parameters, and to clear hidden fields
  save(value: M, change: Change): Promise<M | void>; // returns the saved message if the form stays open
  reload?(): Promise<M | undefined>; // fetches the latest version after a conflict
}

// Thrown by a save function to show a message at a field.
export class FieldError extends Error {
  constructor(
    readonly field: string,
    message: string,
  ) {
    super(message);
  }
}

// Create it while a component initialises.
export class Form<M extends Message = Message> extends Edit<M> {
  creating: boolean;
  busy = $state(false);
  error = $state(''); // belongs to no visible field
  errors = $state<Record<string, string>>({}); // by path
  preparing?: Promise<unknown>; // a lookup that may still change the value; saving waits for it
  // Inputs that still hold text of their own move it into the value here. They throw to stop the saving.
  // eslint-disable-next-line svelte/prefer-svelte-reactivity -- only consulted when saving
  readonly beforeSave = new Set<() => Promise<void>>();
  readonly fields: AnyField[];
  // eslint-disable-next-line svelte/prefer-svelte-reactivity -- only consulted when a message is shown
  readonly mounted = new Set<{ path: string; field: AnyField }>();
  #schema: DescMessage;
  #server: Pick<FormOptions<Message>, 'save' | 'reload'>;
  #draftKey = $state('');
  #asRestored?: string; // a tab that only shows a draft does not store it again
  #refused = $state.raw<M>(); // the value that the errors are about
  #submit = submitter();

  constructor(options: FormOptions<M>) {
    const { schema, saved, initial } = options;
    const start = saved ?? toMessage(schema, copy(initial ?? {}));
    const parameters = prefillParameters(saved ? '' : location.search);
    const fields = (options.fields ?? []) as AnyField[];
    prefill(fields, start, parameters);
    super(toMessage(schema, copy(start)) as M);
    this.#schema = schema;
    this.#server = options;
    this.fields = fields;
    this.creating = $state(!saved);
    void myName().then((user) => this.#restore(`form ${user} ${options.draft} ${parameters}`));
    $effect(() => this.#store());
    $effect(() => {
      const refused = this.#refused,
        value = refused && copy(this.value);
      if (value) untrack(() => this.#dropCorrected(refused, value));
    });
  }

  #complete(value: object) {
    return toMessage(this.#schema, copy(value)) as M;
  }

  // The value as it would be saved, for example for a preview.
  get message() {
    const message = this.#complete(this.value);
    clearHidden(this.fields, message, this.creating ? undefined : this.base);
    if ('revision' in this.base) setAt(message, 'revision', this.base.revision);
    return this.#complete(message);
  }

  get change(): Change {
    const paths = differences(this.#schema, this.base, this.message)
      .flatMap((member) => (member.kind === 'oneof' ? member.fields : [member]))
      .map(({ name }) => name);
    const secrets = Object.entries(this.value).filter(([, item]) => item instanceof SecretValue);
    return {
      creating: this.creating,
      updateMask: { paths },
      secrets: Object.fromEntries(copy(secrets)) as Change['secrets'],
    };
  }

  get dirty() {
    return this.edited().length > 0 || Object.values(this.value).some((item) => item instanceof SecretValue);
  }

  protected edited(from = this.base, to = this.#complete(this.value)) {
    return differences(this.#schema, from, to).map(({ localName }) => localName);
  }

  get #draft() {
    return this.edited().length ? serialise({ base: this.base, value: this.value }) : undefined;
  }

  #store() {
    const draft = this.#draft;
    if (!this.#draftKey || (draft && draft === this.#asRestored)) return;
    this.#asRestored = undefined;
    keepDraft(this.#draftKey, draft);
  }

  #restore(key: string) {
    const draft = deserialise(recallDraft(key, 'null')) as { base: M; value: M } | null,
      latest = this.base;
    this.#draftKey = key;
    if (!draft || this.dirty) return;
    this.base = this.#complete(draft.base);
    this.value = this.#complete(draft.value);
    const conflicts = this.rebase(latest);
    this.restored = this.dirty;
    this.#asRestored = this.#draft;
    if (this.restored && conflicts.length && !this.creating) this.conflicts = conflicts;
  }

  // Records that the first of several calls has succeeded, so that a retry does not repeat it.
  partlySaved(saved: M) {
    this.rebase(saved);
    this.creating = false;
  }

  discard() {
    this.value = copy(this.base);
    this.#clearMessages();
    this.restored = false;
    this.#store();
  }

  #clearMessages() {
    this.error = '';
    this.errors = {};
    this.#refused = undefined;
    this.conflicts = undefined;
  }

  // An end that is too early can also be corrected at the start, so all times count as one field.
  #dropCorrected(refused: M, value: M) {
    const changed = (path: string) => serialise(getAt(refused, path)) !== serialise(getAt(value, path));
    const times = [...this.mounted].filter(({ field }) => field.kind === 'time').map(({ path }) => path);
    if (changed('')) this.error = '';
    for (const path in this.errors) if ((times.includes(path) ? times : [path]).some(changed)) this.errors[path] = '';
  }

  // Returns true if the value is saved.
  async submit() {
    if (this.busy) return false;
    this.busy = true;
    this.#clearMessages();
    try {
      for (const finish of this.beforeSave) await finish();
      await this.preparing;
      const { message, change } = this;
      // The server reads an empty mask as "all fields that are set".
      const needed = change.creating || change.updateMask.paths.length || Object.keys(change.secrets).length;
      const saved = needed ? await this.#submit(() => this.#server.save(message, change)) : undefined;
      // Not the message that was sent: the base is stored in drafts, and must not contain secrets.
      if (saved || !this.creating) this.base = this.#complete(saved ?? (deserialise(serialise(this.value)) as M));
      if (saved) this.creating = false;
      this.discard();
      return true;
    } catch (error) {
      if (reasonOf(error) === 'NOTHING_TO_CHANGE') {
        this.discard();
        return true;
      }
      if (!(await this.showConflict(error))) this.showError(error);
      return false;
    } finally {
      this.busy = false;
    }
  }

  // If the error reports a concurrent edit, merges and shows that edit, and returns true.
  async showConflict(error: unknown) {
    const latest = reasonOf(error) === 'STALE_REVISION' && (await this.#server.reload?.().catch(() => undefined));
    if (latest) this.conflicts = this.rebase(latest as M);
    return !!latest;
  }

  // Shows each violation at its field, and the rest above the form.
  showError(error: unknown) {
    const violations =
      error instanceof FieldError
        ? [error]
        : (ConnectError.from(error).findDetails(ErrorDetailSchema)[0]?.violations ?? []);
    const errors: Record<string, string> = {},
      rest = violations.length ? [] : [explain(error)];
    for (const { field, message } of violations) {
      const place = this.#locate(field);
      if (place) errors[place.path] ??= reword(message, field, place.field.label);
      else rest.push(message);
    }
    this.errors = errors;
    this.error = rest.join('; ');
    // No edit corrects a lost connection.
    this.#refused = violations.length || !passing(error) ? copy(this.value) : undefined;
  }

  // Finds the innermost field for a path like "policy.steps[1].wait_for". The first part may name the message itself.
  #locate(serverPath: string) {
    const parts = serverPath.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase()).match(/[^.[\]]+/g) ?? [];
    for (let end = parts.length; end > 0; end--) {
      const paths = [parts.slice(0, end).join('.'), parts.slice(1, end).join('.')];
      const place = [...this.mounted].find(({ path }) => paths.includes(path));
      if (place) return place;
    }
  }
}

// Replaces the API's field name at the start of a message with the field's label.
function reword(message: string, serverPath: string, label: string) {
  const [, name = '', colon, rest] = /^([\w.[\]]+)(:?) ([^]*)/.exec(message) ?? [];
  const named = `.${serverPath}`.endsWith(`.${name}`) || serverPath.split(/[.[]/).indexOf(name) > 0;
  const text = named ? (colon ? rest : `${label} ${rest}`) : message;
  return text.charAt(0).toUpperCase() + text.slice(1);
}
