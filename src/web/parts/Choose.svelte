<!-- A labelled choice of one option: a menu for a short list, and a search for a long list. -->
<script lang="ts">
  import Problem from './Problem.svelte';

  interface Props {
    label: string;
    choices: [value: string, label: string][];
    value: string;
    required?: boolean;
    bare?: boolean; // in a toolbar, without a visible label
    focus?: boolean;
  }
  let { label, choices, value = $bindable(), required = false, bare = false, focus = false }: Props = $props();
  const id = $props.id(),
    MENU_MAX = 100;
  const labels = $derived(new Map(choices));
  const source = {
    plural: 'options',
    label: (name: string) => labels.get(name) ?? name,
    page: async () => ({
      items: choices.filter(([name]) => name).map(([name, displayName]) => ({ name, displayName })),
      next: '',
    }),
  };
  const takeFocus = (control: HTMLElement) => (focus ? control.focus() : undefined);

  function onchange([chosen = '']: string[]) {
    if (!chosen || labels.has(chosen)) value = chosen;
  }
</script>

{#snippet menu()}
  <select aria-label={bare ? label : undefined} {required} bind:value {@attach takeFocus}>
    {#each choices as [name, text] (name)}<option value={name}>{text}</option>{/each}
  </select>
{/snippet}

{#if choices.length > MENU_MAX}
  <div class={bare ? 'bare' : 'field'}>
    <span class={{ off: bare }}><label for={id}>{label}</label></span>
    {#await import('../forms/Picker.svelte') then { default: Picker }}
      <Picker
        {id}
        {source}
        {required}
        {onchange}
        values={value ? [value] : []}
        placeholder={labels.get('') ?? 'Search'}
        {@attach takeFocus}
      />
    {:catch}
      <Problem text="The search could not be loaded. Check your connection and reload." />
    {/await}
  </div>
{:else if bare}{@render menu()}
{:else}<label>{label} {@render menu()}</label>{/if}

<style>
  .bare {
    width: 14rem;
  }
</style>
