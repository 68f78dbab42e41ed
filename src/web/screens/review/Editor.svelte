<!-- The fields of one version. A part is saved while it is typed, and when its field is left. -->
<script lang="ts">
  import Problem from '../../parts/Problem.svelte';
  import Conflicts from './Conflicts.svelte';
  import { partsOf, publicRemedy, publicTitle, publicWhatHappened, remedy, whatHappened } from './parts';
  import type { Texts } from './texts.svelte';

  const { texts, isPublic, defaultTitle }: { texts: Texts; isPublic: boolean; defaultTitle: string } = $props();
  const copies = $derived(
    [
      [whatHappened, publicWhatHappened],
      [remedy, publicRemedy],
    ].filter(([from, to]) => isPublic && texts.text(from) && !texts.text(to)),
  );

  // Sets the field's text. The cursor stays at its word when a colleague's change arrives.
  const showing = (text: string) => (field: HTMLTextAreaElement) => {
    const { value, selectionStart, selectionEnd } = field;
    if (value === text) return;
    const moved = (at: number) => (text.startsWith(value.slice(0, at)) ? at : at + text.length - value.length);
    field.value = text;
    if (document.activeElement === field) field.setSelectionRange(moved(selectionStart), moved(selectionEnd));
  };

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
          {#if texts.conflicts(part).length}<span class="end badge fire">Not saved: see the conflict below</span>
          {:else if texts.unsaved(part)}<span class="end dim">Not saved yet</span>{/if}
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
            oninput={({ currentTarget }) => texts.type(part, currentTarget.value)}
            {@attach showing(texts.text(part))}></textarea>
        {/if}
        <Problem text={texts.error(part)} />
        {#if texts.conflicts(part).length}<Conflicts {texts} {part} />{/if}
      </div>
    {/each}
  </div>
  <footer>
    <span class="grow">
      Markdown is supported. Your text is saved as you type, and merged with your colleagues’ changes.
    </span>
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
