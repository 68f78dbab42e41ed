<!-- A form above the screen; on a phone a sheet. Show it with {#if}. It closes when `submit` has succeeded. -->
<script lang="ts">
  import { tick, type Snippet } from 'svelte';
  import { passing } from '../api/client';
  import { dialogDraft } from './dialogDraft';
  import { holdStill } from './footer';
  import Problem from './Problem.svelte';
  import ReadFailure from './ReadFailure.svelte';
  import { Sending, type Planned } from './sending.svelte';
  import Steady from './Steady.svelte';
  import { collectWarnings } from './warningList.svelte';
  import Warnings from './Warnings.svelte';
  import WithoutQuorum from './WithoutQuorum.svelte';

  interface Props {
    title: string;
    verb?: string; // on the button; without it there is only "Close"
    dismiss?: string; // on the other button, where "Cancel" could be taken for the action
    danger?: boolean; // the action is destructive
    noDraft?: boolean; // its text must not be stored; `danger` implies this
    planned?: Planned; // it sends a post that one server can accept
    edit?: { restored: boolean; storeDraft(wanted: boolean): void }; // an IncidentEdit, which keeps its own draft
    submit?: () => Promise<unknown>;
    onclose: () => void;
    children: Snippet;
  }
  let { title, verb, dismiss = 'Cancel', danger, noDraft, planned, edit, submit, onclose, children }: Props = $props();
  const id = $props.id();
  const sending = new Sending(),
    warnings = collectWarnings();
  let dialog: HTMLDialogElement;
  let pressed = $state(''); // the main button keeps the room of this label, also if its verb changes

  let draft: ReturnType<typeof dialogDraft>,
    keepsDraft = $state(false),
    drafted = $state(false);

  $effect(() => {
    dialog.showModal();
    void tick().then(() => {
      if (dialog && submit && !danger && !noDraft) draft = edit ?? dialogDraft(dialog, title);
      keepsDraft = !!draft;
      drafted = !!draft?.restored;
    });
  });

  const keepDraft = (wanted: boolean) => draft?.storeDraft((drafted = wanted));
  const updateDraft = () => drafted && keepDraft(true);

  function discard() {
    keepDraft(false);
    dialog?.close();
  }

  // The draft is stored first, because the tab may be reloaded before the answer.
  function onsubmit(event: Event) {
    event.preventDefault();
    if (!sending.busy) pressed = sending.confirmation(verb ?? '');
    if (submit)
      void sending.run(async () => {
        draft?.storeDraft(true);
        try {
          await submit();
        } catch (error) {
          keepDraft(passing(error));
          throw error;
        }
        discard();
      });
  }
</script>

<dialog bind:this={dialog} {onclose} aria-labelledby={id}>
  <form {onsubmit} oninput={updateDraft} onchange={updateDraft}>
    <header><h2 class="title" {id}>{title}</h2></header>
    <div class="body form">
      <ReadFailure />
      {@render children()}
      <WithoutQuorum {sending} {planned} />
    </div>
    <footer {@attach holdStill}>
      <Warnings list={warnings} />
      <Problem text={sending.error} />
      {#if drafted && !sending.busy}
        <p class="draft dim">
          Your text is kept in this browser. <button type="button" class="link" onclick={discard}>Discard</button>
        </p>
      {/if}
      <!-- svelte-ignore a11y_autofocus (a dialog takes the focus anyway) -->
      <button type="button" autofocus={!verb} onclick={() => dialog.close()}>
        {#if verb}
          <Steady
            text={sending.busy ? 'Close' : drafted ? 'Keep as draft' : dismiss}
            fits={[dismiss, keepsDraft ? 'Keep as draft' : 'Close']}
          />
        {:else}Close{/if}
      </button>
      {#if verb}
        <button class={['go', { danger }]} aria-disabled={sending.busy}>
          <Steady text={sending.label(verb)} fits={[pressed || sending.confirmation(verb), 'Sending']} />
        </button>
      {/if}
    </footer>
  </form>
</dialog>

<style>
  .draft {
    flex-basis: 100%;
    font-size: var(--small);
  }
  /* The link's larger target must not cover the buttons below it. */
  footer > button {
    position: relative;
  }
</style>
