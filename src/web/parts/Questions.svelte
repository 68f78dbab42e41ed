<!-- A dialog that is described by a few fields. -->
<script lang="ts" module>
  export interface Field {
    label: string;
    value?: string;
    choices?: [value: string, label: string][];
    type?: 'url' | 'number' | 'date' | 'groups'; // groups: those of the status site, one on each line; it has its own label
    optional?: boolean;
    pattern?: string;
  }
  export interface Questionnaire {
    title: string;
    text?: string;
    verb: string;
    fields: Field[];
    // Shown below the fields, for example to name the recipients. It is loaded on demand.
    extra?: { load: () => Promise<{ default: import('svelte').Component<never> }>; props: (...answers: string[]) => object };
    planned?: (...answers: string[]) => import('./sending.svelte').Planned | undefined; // see <WithoutQuorum>
    submit: (...answers: string[]) => Promise<unknown>;
  }

  // For what cannot be taken back.
  export const typeNumber = (number: string): Field => ({ label: `This cannot be undone. Type ${number} to confirm`, pattern: number });
</script>

<script lang="ts">
  import { untrack } from 'svelte';
  import { lines } from '../api/words';
  import Choose from './Choose.svelte';
  import Dialog from './Dialog.svelte';

  let { ask, onclose }: { ask: Questionnaire; onclose: () => void } = $props();
  const answers = $state(untrack(() => ask.fields.map(({ value, choices }) => value ?? choices?.[0]?.[0] ?? '')));
</script>

<Dialog title={ask.title} verb={ask.verb} planned={ask.planned?.(...answers)} submit={() => ask.submit(...answers.map((answer) => String(answer ?? '').trim()))} {onclose}>
  {#if ask.text}<p>{ask.text}</p>{/if}
  {#each ask.fields as { label, choices, type, optional, pattern }, i (i)}
    {#if type === 'groups'}
      {#await import('./Groups.svelte') then { default: Groups }}
        <Groups chosen={lines(answers[i])} onchange={(groups) => (answers[i] = groups.join('\n'))} />
      {:catch}
        <p class="dim">The components could not be loaded.</p>
      {/await}
    {:else if choices}
      <Choose {label} {choices} required={!optional} bind:value={answers[i]} />
    {:else}
      <label>{label}{optional && !label.endsWith(')') ? ' (optional)' : ''}
        <input bind:value={answers[i]} {type} {pattern} required={!optional} autocomplete="off" dir="auto">
      </label>
    {/if}
  {/each}
  {#if ask.extra}
    {#await ask.extra.load() then loaded}
      {const Extra = loaded.default as unknown as import('svelte').Component}
      <Extra {...ask.extra.props(...answers)} />
    {:catch}
      <p class="dim">The recipients could not be loaded.</p>
    {/await}
  {/if}
</Dialog>
