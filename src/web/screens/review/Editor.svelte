<!-- The fields of one version. A part is saved when its field is left. -->
<script lang="ts">
  import Markdown from '../../parts/Markdown.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { partsOf, publicRemedy, publicTitle, publicWhatHappened, remedy, whatHappened } from './parts';
  import type { Texts } from './texts.svelte';

  const { texts, isPublic, defaultTitle }: { texts: Texts; isPublic: boolean; defaultTitle: string } = $props();
  const copies = $derived(
    [
      [whatHappened, publicWhatHappened],
      [remedy, publicRemedy],
    ].filter(([from, to]) => isPublic && texts.text(from) && !texts.text(to)),
  );

  function copy() {
    const pairs = copies;
    for (const [from, to] of pairs) texts.type(to, texts.text(from));
    void texts.save(...pairs.map(([, to]) => to));
  }
</script>

<section class="card" aria-label="Editor">
  <div class="body stack">
    {#each partsOf(isPublic) as part (part.field)}
      <div class="field">
        <span class="row">
          <label for={part.field}>{part.label}</label>
          {#if texts.unsaved(part)}<span class="end dim">Not saved yet</span>{/if}
        </span>
        {#if part === publicTitle}
          <input
            id={part.field}
            dir="auto"
            autocomplete="off"
            placeholder={defaultTitle}
            onblur={() => texts.save(part)}
            bind:value={() => texts.text(part), (text) => texts.type(part, text)}
          />
        {:else}
          <textarea
            id={part.field}
            class={{ long: part.field !== 'apology' }}
            dir="auto"
            placeholder={part.hint}
            onblur={() => texts.save(part)}
            bind:value={() => texts.text(part), (text) => texts.type(part, text)}></textarea>
        {/if}
        <Problem text={texts.error(part)} />
        {#if texts.conflicts(part)}
          <p class="problem" role="alert">Someone else changed this part while you were editing:</p>
          <Markdown text={texts.stored(part)} heading={2} />
          <div class="actions">
            <button onclick={() => texts.overwrite(part)}>Keep mine</button>
            <button onclick={() => texts.discard(part)}>Keep theirs</button>
          </div>
        {/if}
      </div>
    {/each}
  </div>
  <footer>
    <span class="grow">Markdown is supported. Each part is saved when you leave its field.</span>
    {#if copies.length}<button class="compact" onclick={copy}>Copy the internal text</button>{/if}
  </footer>
</section>

<style>
  textarea {
    min-height: 5rem;
    field-sizing: content;
  }
  .long {
    min-height: 10rem;
  }
  footer .grow {
    flex-basis: 16rem;
  }
</style>
