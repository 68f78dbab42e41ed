<!-- A dialog that is described by a few fields. -->
<script lang="ts" module>
  import type { Version } from '../forms/incidentEdit.svelte';

  export interface Field {
    label: string;
    value?: string;
    choices?: [value: string, label: string][];
    offers?: (choice: string, ...answers: string[]) => boolean; // narrows `choices` by the other answers
    // groups: those of the status site. Like services, it has one name on each line, and its own label.
    type?: 'url' | 'number' | 'date' | 'datetime-local' | 'groups' | 'services' | 'hidden';
    path?: string; // for the update mask of an edit
    optional?: boolean;
    pattern?: string;
  }
  // For a dialog that changes something stored. A version has one answer for each field, and a field's `value` is
  // only a proposal.
  export interface Edits {
    stored: Version<string[]>;
    reload: (...answers: string[]) => Promise<Version<string[]>>;
    save: (change: { readSeq: bigint; updateMask: { paths: string[] } }, ...answers: string[]) => Promise<unknown>;
  }
  export type Questionnaire = {
    title: string;
    text?: string;
    verb: string;
    fields: Field[];
    // Shown below the fields, for example to name the recipients. It is loaded on demand.
    extra?: {
      load: () => Promise<{ default: import('svelte').Component<never> }>;
      props: (...answers: string[]) => object;
    };
    planned?: (...answers: string[]) => import('./sending.svelte').Planned | undefined; // see <WithoutQuorum>
  } & ({ submit: (...answers: string[]) => Promise<unknown>; edits?: never } | { edits: Edits });

  // For what cannot be taken back.
  export const typeNumber = (number: string): Field => ({
    label: `This cannot be undone. Type ${number} to confirm`,
    pattern: number,
  });
</script>

<script lang="ts">
  import { untrack } from 'svelte';
  import { lines } from '../api/words';
  import IncidentConflicts from '../forms/IncidentConflicts.svelte';
  import Choose from './Choose.svelte';
  import Dialog from './Dialog.svelte';
  import { editOf } from './questionEdit';

  let { ask, onclose }: { ask: Questionnaire; onclose: () => void } = $props();
  const edit = untrack(() => ask.edits && editOf(ask, ask.edits, () => given));
  const fresh = $state(untrack(() => ask.fields.map(({ value, choices }) => value ?? choices?.[0]?.[0] ?? '')));
  const answers: Record<number, string> = untrack(() => edit?.value ?? fresh);
  const given: string[] = $derived(ask.fields.map((_, i) => String(answers[i] ?? '').trim()));

  const offered = $derived(
    ask.fields.map(({ choices, offers }) => choices?.filter(([value]) => offers?.(value, ...given) ?? true)),
  );

  // An answer that is no longer offered has to be given again.
  $effect(() => {
    for (const [i, { offers }] of ask.fields.entries())
      if (offers && answers[i] && !offered[i]?.some(([value]) => value === answers[i])) answers[i] = '';
  });

  function submit() {
    const { edits, fields } = ask;
    if (!ask.edits) return ask.submit(...given);
    const mask = (keys: string[]) => ({ paths: keys.flatMap((key) => fields[+key].path ?? []) });
    return edit!.update((readSeq, keys) => edits!.save({ readSeq, updateMask: mask(keys) }, ...given));
  }
</script>

<Dialog
  title={ask.title}
  verb={ask.verb}
  planned={ask.planned?.(...given)}
  noDraft={ask.fields[0]?.type === 'hidden'}
  {edit}
  {submit}
  {onclose}
>
  {#if edit}<IncidentConflicts {edit} />{/if}
  {#if ask.text}<p>{ask.text}</p>{/if}
  {#each ask.fields as { label, choices, type, optional, pattern }, i (i)}
    {#if type === 'groups'}
      {#await import('./Groups.svelte') then { default: Groups }}
        {#key edit?.merges}<Groups
            chosen={lines(answers[i])}
            onchange={(groups) => (answers[i] = groups.join('\n'))}
          />{/key}
      {:catch}
        <p class="dim">The components could not be loaded.</p>
      {/await}
    {:else if type === 'services'}
      {#await import('../forms/ServicesField.svelte') then { default: ServicesField }}
        {#key edit?.merges}<ServicesField
            initial={lines(answers[i])}
            onchange={(names) => (answers[i] = names.join('\n'))}
          />{/key}
      {:catch}
        <p class="dim">The services could not be loaded.</p>
      {/await}
    {:else if choices && type !== 'hidden'}
      <Choose {label} choices={offered[i] ?? []} required={!optional} bind:value={answers[i]} />
    {:else if type !== 'hidden'}
      <label>
        {label}{optional && !label.endsWith(')') ? ' (optional)' : ''}
        <input bind:value={answers[i]} {type} {pattern} required={!optional} autocomplete="off" dir="auto" />
      </label>
    {/if}
  {/each}
  {#if ask.extra}
    {#await ask.extra.load() then loaded}
      {const Extra = loaded.default as unknown as import('svelte').Component}
      <Extra {...ask.extra.props(...given)} />
    {:catch}
      <p class="dim">The recipients could not be loaded.</p>
    {/await}
  {/if}
</Dialog>
