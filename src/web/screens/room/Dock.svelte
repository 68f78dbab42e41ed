<!-- The form for a sitrep or a status update, in place of the next step. -->
<script lang="ts">
  import type { Incident } from '$proto/incident_pb';
  import { isPrivate, type Brief } from '../../api/incident';
  import Post from './Post.svelte';
  import { entryOf } from './postEdit';
  import Sitrep from './Sitrep.svelte';

  interface Props {
    brief: Brief;
    incident: Incident;
    writing: 'sitrep' | 'post';
    close: () => void;
    hadPosts: boolean; // including status posts that were withdrawn
  }
  const { brief, incident, writing, close, hadPosts }: Props = $props();
  let dock = $state<HTMLElement>();

  function onkeydown(event: KeyboardEvent) {
    const field = event.target as HTMLTextAreaElement;
    if (!dock?.contains(field) || field.closest('dialog') || event.isComposing) return;
    if (event.key === 'Escape') close();
    if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
      event.preventDefault();
      field.form?.requestSubmit();
    }
  }
</script>

<svelte:document {onkeydown} />

{#key writing}
  <section class="card" aria-label="Write" bind:this={dock} {@attach (card) => card.querySelector('textarea')?.focus()}>
    {#if writing === 'sitrep'}<Sitrep {brief} {incident} {close} />
    {:else}<Post
        {brief}
        incident={isPrivate(incident) ? { ...incident, componentGroups: [] } : incident}
        last={brief.status}
        entry={entryOf(brief)}
        {hadPosts}
        {close}
      />{/if}
  </section>
{/key}

<style>
  section {
    border-color: var(--you);
  }
  section > :global(form) {
    padding: var(--s4) var(--pad);
  }
  section > :global(form > footer > label) {
    margin-right: auto;
  }
  @media (max-width: 47.99rem) {
    section > :global(form > footer > :last-child) {
      flex: 1 0 100%;
    }
    section > :global(form > footer > .plain) {
      padding-inline: var(--s1);
      font-size: var(--small);
    }
  }
</style>
