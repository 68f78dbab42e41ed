<!-- How badly each component of a status post is affected. -->
<script lang="ts">
  import { hasComponent, LABELS, type Choice } from './states';

  interface Props {
    components: string[];
    stateOf: (component: string) => Choice | undefined; // undefined: a published post has set none
    onchange: (component: string, state: Choice) => void;
    recoverable?: string[]; // these can also be set to Operational
  }
  const { components, stateOf, onchange, recoverable }: Props = $props();
</script>

{#if components.length}
  <div>
    {#each components as component (component)}
      <label class="field">
        <span>State of <bdi>{component}</bdi></span>
        <select bind:value={() => stateOf(component) ?? '', (state) => state && onchange(component, state)}>
          {#if !stateOf(component)}<option value="">As published</option>{/if}
          {#each Object.entries(LABELS) as [value, label] (value)}<option {value}>{label}</option>{/each}
          {#if hasComponent(recoverable, component)}<option value="operational">Operational</option>{/if}
        </select>
      </label>
    {/each}
  </div>
{/if}

<style>
  div {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 13rem), 1fr));
    gap: var(--s2) var(--s4);
    max-height: 30dvh;
    margin: calc(-1 * var(--s1));
    padding: var(--s1);
    overflow: auto;
  }
</style>
