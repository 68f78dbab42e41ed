<!-- A choice among a few views. `choices` maps each value to its label. -->
<script lang="ts">
  let {
    label,
    choices,
    value = $bindable(),
  }: { label: string; choices: Record<string, string>; value: string } = $props();
  const name = $props.id();
</script>

<div class="segments" role="radiogroup" aria-label={label}>
  {#each Object.entries(choices) as [choice, text] (choice)}
    <label><input type="radio" {name} checked={value === choice} onchange={() => (value = choice)} />{text}</label>
  {/each}
</div>
