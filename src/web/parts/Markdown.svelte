<!-- Users' Markdown. The server renders it, so that it looks as it does on the status page and in emails. -->
<script lang="ts">
  import { hasMarkup, render } from '../api/markdown';

  // heading is the level of the text's outermost headings.
  let { text, heading = 3 }: { text: string; heading?: number } = $props();

  // The previous result stays until the new one arrives. Without an answer, the text is shown as it was typed.
  function show(element: HTMLElement) {
    const typed = text;
    let current = true;
    const showTyped = () => {
      if (current)
        element.replaceChildren(Object.assign(document.createElement('p'), { className: 'typed', textContent: typed }));
    };
    if (hasMarkup(typed))
      render(typed, heading).then((nodes) => current && element.replaceChildren(...nodes), showTyped);
    else showTyped();
    return () => (current = false);
  }
</script>

<div class="prose" dir="auto" {@attach show}></div>

<style>
  /* On a phone, the console's own tables become lists. These stay tables. */
  .prose :global(:is(table, thead, tbody, tr, th, td)) {
    display: revert;
  }
  .prose :global(tr > *) {
    width: auto;
    padding: 0.375em 0.625em;
  }
</style>
