<!-- A labelled choice of one option: a menu for a short list, and a search for a long list. -->
<script lang="ts">
  import Combobox from './Combobox.svelte';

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
    MENU_MAX = 8; // so many are read at a glance
  const takeFocus = (control: HTMLElement) => (focus ? control.focus() : undefined);
</script>

{#snippet menu()}
  <select aria-label={bare ? label : undefined} {required} bind:value {@attach takeFocus}>
    {#each choices as [name, text] (name)}<option value={name}>{text}</option>{/each}
  </select>
{/snippet}

{#if choices.length > MENU_MAX}
  <div class={bare ? 'bare' : 'field'}>
    <span class={{ off: bare }}><label for={id}>{label}</label></span>
    <Combobox {id} {choices} {required} bind:value {@attach takeFocus} />
    <!-- For a dialog's draft. -->
    <input hidden bind:value />
  </div>
{:else if bare}{@render menu()}
{:else}<label>{label} {@render menu()}</label>{/if}

<style>
  .bare {
    width: 14rem;
  }
</style>
