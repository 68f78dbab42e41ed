<!-- "Create monitor" or "Create integration": asks for the type, and opens its form. -->
<script lang="ts">
  import Dialog from '../parts/Dialog.svelte';
  import Icon from '../parts/Icon.svelte';
  import { me } from '../shell/who.svelte';
  import type { Family, Member } from './family';

  interface Props {
    family: Family;
    class?: string;
    query?: (member: Member) => string; // prefills the form: "?service=web"
  }
  const { family, class: look, query }: Props = $props();
  let open = $state(false);
</script>

{#if me.responds}<button class={look} onclick={() => (open = true)}>
    <Icon name="plus" />Create {family.noun}
  </button>{/if}
{#if open}
  <Dialog title="Create {family.noun}" onclose={() => (open = false)}>
    <div class="choices">
      {#each family.members.filter(({ adminsOnly }) => me.admin || !adminsOnly) as member (member.path)}
        <a href="{member.path}/new{query?.(member) ?? ''}">
          <span class="tile"><Icon name={member.icon} /></span>
          <span class="grow"><b>{member.label}</b> <small>{member.hint}</small></span>
          <Icon name="right" />
        </a>
      {/each}
    </div>
  </Dialog>
{/if}

<style>
  a {
    display: flex;
    align-items: center;
    gap: var(--s3);
    padding: 0.875rem;
    outline-offset: -2px;
  }
  a:hover {
    background: var(--wash);
    text-decoration: none;
  }
  small {
    display: block;
  }
  .tile {
    background: var(--you-wash);
    color: var(--you);
  }
</style>
