<!-- The patterns, each with a small picture. -->
<script lang="ts">
  import { PATTERNS, type Pattern } from './patterns';

  let { value = $bindable() }: { value: Pattern } = $props();
  const name = $props.id();
  const COLOURS: Record<string, string> = { a: 'p7', b: 'p2', c: 'p1' };
</script>

<div role="radiogroup" aria-label="Pattern">
  {#each Object.entries(PATTERNS) as [pattern, { label, picture }] (pattern)}
    <label class="card">
      <input type="radio" {name} value={pattern} bind:group={value} />
      <svg viewBox="0 0 36 24" aria-hidden="true">
        {#each picture as row, y (y)}
          {#each [...row.matchAll(/(\w)\1*/g)] as bar (bar.index)}
            <rect
              class={COLOURS[bar[1]]}
              x={6 * bar.index}
              y={13 + 8 * y - 4 * picture.length}
              width={6 * bar[0].length - 1}
              height="6"
              rx="1.5"
            />
          {/each}
        {/each}
      </svg>
      {label}
    </label>
  {/each}
</div>

<style>
  div {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(10rem, 1fr));
    gap: 0.5rem;
  }
  label {
    position: relative;
    display: flex;
    align-items: center;
    gap: 0.625rem;
    min-height: 3rem;
    padding: 0.25rem 0.75rem;
    font-size: var(--small);
    font-weight: 500;
    line-height: 1.25;
  }
  label:hover {
    border-color: var(--edge);
  }
  label:has(:checked) {
    border-color: var(--you);
    background: var(--you-wash);
    box-shadow: 0 0 0 1px var(--you);
    color: var(--you);
  }
  label:has(:focus-visible) {
    outline: 2px solid var(--you);
    outline-offset: 3px;
  }
  input {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    opacity: 0;
    cursor: pointer;
  }
  svg {
    flex: none;
    width: 2.25rem;
  }
  rect {
    fill: var(--solid);
  }
</style>
