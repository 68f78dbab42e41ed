<!-- Asks before deleting, and names what depends on the item. -->
<script lang="ts">
  import Dialog from '../parts/Dialog.svelte';
  import Problem from '../parts/Problem.svelte';
  import { Sending } from '../parts/sending.svelte';
  import { dependentsOf, type Dependents } from './dependents';
  import type { Cell } from './resource';

  interface Props {
    kind: string; // as in ConfigChanged: "policy"
    name: string;
    noun?: string;
    title?: string;
    consequence?: string;
    remove: () => Promise<unknown>;
  }
  const { kind, name, noun = kind, title = name, consequence = '', remove }: Props = $props();
  const loading = new Sending();
  let found = $state.raw<Dependents>();
  const onclose = () => (found = undefined);
</script>

{#snippet list(items: Cell[])}
  <ul class="list boxed">
    {#each items as { text, note, href }, i (i)}<li>
        <a class="link grow" {href}><bdi>{text}</bdi></a><small>{note}</small>
      </li>{/each}
  </ul>
{/snippet}

<button
  type="button"
  aria-disabled={loading.busy}
  onclick={() => loading.run(async () => (found = await dependentsOf(kind, name)))}
>
  Delete
</button>
<Problem text={loading.error} />
{#if found?.blocking.length}
  <Dialog title="{title} is in use" {onclose}>
    <p>You can delete this {noun} when nothing depends on it. It is used by:</p>
    {@render list(found.blocking)}
  </Dialog>
{:else if found}
  <Dialog title="Delete {title}?" verb="Delete {noun}" danger submit={remove} {onclose}>
    <p>{consequence} This cannot be undone.</p>
    {#if found.deleted.length}<p>Deleted with the {noun}:</p>
      {@render list(found.deleted)}{/if}
  </Dialog>
{/if}

<style>
  ul {
    max-height: 45vh;
    overflow: auto;
  }
</style>
