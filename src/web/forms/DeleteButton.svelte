<!-- Asks before deleting, and shows the consequences or what depends on the item. -->
<script lang="ts">
  import type { Consequence } from '$proto/preview_pb';
  import type { Call } from '../api/writes';
  import Dialog from '../parts/Dialog.svelte';
  import Problem from '../parts/Problem.svelte';
  import { Sending } from '../parts/sending.svelte';
  import Consequences from './Consequences.svelte';
  import { dependentsOf } from './dependents';
  import { consequencesOf } from './dryRun';
  import type { Cell } from './resource';

  interface Props {
    kind: string; // as in ConfigChanged: "policy"
    name: string;
    noun?: string;
    title?: string;
    consequence?: string; // what a dry run does not report, such as lost history
    call: Call; // what remove() sends
    remove: () => Promise<unknown>;
  }
  const { kind, name, noun = kind, title = name, consequence = '', call, remove }: Props = $props();
  const loading = new Sending();
  let found = $state.raw<{ blocking: Cell[]; known: Consequence[] | null }>();
  const onclose = () => (found = undefined);

  async function open() {
    const blocking = await dependentsOf(kind, name);
    found = { blocking, known: blocking.length ? [] : await consequencesOf([call]) };
  }
</script>

<button type="button" aria-disabled={loading.busy} onclick={() => loading.run(open)}> Delete </button>
<Problem text={loading.error} />
{#if found?.blocking.length}
  <Dialog title="{title} is in use" {onclose}>
    <p>You can delete this {noun} when nothing depends on it. It is used by:</p>
    <ul class="list boxed">
      {#each found.blocking as { text, note, href }, i (i)}
        <li><a class="link grow" {href}><bdi>{text}</bdi></a><small>{note}</small></li>
      {/each}
    </ul>
  </Dialog>
{:else if found}
  <Dialog title="Delete {title}?" verb="Delete {noun}" danger submit={remove} {onclose}>
    <p>{consequence} This cannot be undone.</p>
    <Consequences known={found.known} />
  </Dialog>
{/if}

<style>
  ul {
    max-height: 45vh;
    overflow: auto;
  }
</style>
