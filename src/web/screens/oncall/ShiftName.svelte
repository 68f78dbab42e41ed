<!-- The longest form of a name that fits its shift: "Dana Novak", "Dana N.", "Dana" or "DN". It is never cut. -->
<script lang="ts" module>
  const ruler = document.createElement('canvas').getContext('2d')!;
  ruler.font = `600 0.75rem ${getComputedStyle(document.body).fontFamily}`;
</script>

<script lang="ts">
  import { isSkipped, me, nameOf, onCallName } from '../../shell/who.svelte';

  const { user, you = false }: { user: string; you?: boolean } = $props();
  const SLACK = 4;
  let width = $state(0);
  const forms = $derived.by(() => {
    const name = nameOf(user),
      words = name.split(/\s+/),
      [first, ...others] = words.map(([letter]) => letter);
    const shorter = others.length
      ? [`${words[0]} ${others.at(-1)}.`, words[0], first + others.at(-1)]
      : [[...name].slice(0, 2).join('')];
    return [you && user === me.name ? `${name} (you)` : onCallName(user), name, ...shorter];
  });
</script>

<b bind:clientWidth={width} class={{ skipped: isSkipped(user) }}>
  <bdi>{forms.find((form) => ruler.measureText(form).width + SLACK <= width)}</bdi>
</b>

<style>
  b {
    display: block;
    min-width: 0;
    overflow: hidden;
    font-size: 0.75rem;
    white-space: nowrap;
  }
  .skipped {
    text-decoration: line-through;
  }
</style>
