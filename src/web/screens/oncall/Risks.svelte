<!-- Warns about people whom a page would not reach. -->
<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import { me } from '../../shell/who.svelte';
  import { names } from './shifts';

  let { users }: { users: string[] } = $props();
  const SHOWN = 3;
  const all = $derived([...new Set(users)]);
</script>

{#if all.length}
  <div class="notice fire wrap">
    <Icon name="warning" />
    <p>
      <b>
        {all
          .slice(0, SHOWN)
          .map((user) => names([user]))
          .join(', ')}{all.length > SHOWN ? ` and ${all.length - SHOWN} more` : ''} cannot be paged:
      </b> no working contact method for urgent alerts.
    </p>
    {#if all.includes(me.name)}<a class="button compact" href="/me">Add contact method</a>
    {:else if me.admin}<a class="button compact" href="/people">Open People</a>{/if}
  </div>
{/if}

<style>
  p {
    min-width: 12rem;
  }
</style>
