<!-- How badly each component of a status post is affected. -->
<script lang="ts" module>
  const labels = { degraded: 'Degraded performance', partialOutage: 'Partial outage', majorOutage: 'Major outage' };
  type State = keyof typeof labels;
  export type States = Record<State, string[]>;
  const all = Object.keys(labels) as State[];
</script>

<script lang="ts">
  interface Props {
    components: string[];
    states?: States;
    // The incident has an earlier post, whose states still apply.
    continued?: boolean;
    // Gets undefined if no state is chosen.
    onchange: (states?: States) => void;
  }
  const { components, states, continued = false, onchange }: Props = $props();

  const stateOf = (component: string) => all.find((one) => states?.[one].includes(component)) ?? '';

  function report(choice: (component: string) => string) {
    const chosen = (one: State) => components.filter((component) => choice(component) === one);
    onchange(
      components.some(choice)
        ? { degraded: chosen('degraded'), partialOutage: chosen('partialOutage'), majorOutage: chosen('majorOutage') }
        : undefined,
    );
  }

  // A state would add its component to the post again.
  $effect(() => {
    if (all.some((one) => states?.[one].some((component) => !components.includes(component)))) report(stateOf);
  });
</script>

{#if components.length}
  <div>
    {#each components as component (component)}
      <label class="field">
        <span>State of <bdi>{component}</bdi></span>
        <select
          value={stateOf(component)}
          onchange={({ currentTarget }) => report((one) => (one === component ? currentTarget.value : stateOf(one)))}
        >
          <option value="">{continued ? 'Unchanged' : 'Follows the incident'}</option>
          {#each all as value (value)}<option {value}>{labels[value]}</option>{/each}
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
