<!-- A form above the screen; on a phone a sheet. Show it with {#if}. It closes when `submit` has succeeded. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Problem from './Problem.svelte';
  import { Sending } from './sending.svelte';

  interface Props {
    title: string;
    verb?: string; // on the button; without it there is only "Close"
    submit?: () => Promise<unknown>;
    onclose: () => void;
    children: Snippet;
  }
  let { title, verb, submit, onclose, children }: Props = $props();
  const id = $props.id();
  const sending = new Sending();
  let dialog: HTMLDialogElement;

  $effect(() => dialog.showModal());

  async function onsubmit(event: Event) {
    event.preventDefault();
    if (submit && (await sending.run(submit))) dialog?.close();
  }
</script>

<dialog bind:this={dialog} {onclose} aria-labelledby={id}>
  <form class="form" {onsubmit}>
    <h2 {id}>{title}</h2>
    {@render children()}
    <Problem text={sending.error} />
    <footer>
      <!-- svelte-ignore a11y_autofocus (a dialog takes the focus anyway) -->
      <button type="button" autofocus={!verb} class={{ plain: verb }} onclick={() => dialog.close()}>{verb && !sending.busy ? 'Cancel' : 'Close'}</button>
      {#if verb}<button class="go" aria-disabled={sending.busy}>{sending.busy ? 'Sending' : verb}</button>{/if}
    </footer>
  </form>
</dialog>
