<!-- A link for each type of provider. Each opens the provider form, which then returns to the contact method. -->
<script lang="ts">
  import { setup } from '../../shell/Reminders.svelte';
  import { loadKinds } from '../providers/providers';

  const { primary }: { primary: boolean } = $props();
  const formFor = (type: string): string => `/providers/new?${new URLSearchParams({ type, next: '/setup?contact=1' })}`;
  const onclick = (): void => void (setup.active = true);
</script>

<div class="actions">
  <a class={['button', { go: primary }]} href={formFor('ntfy')} {onclick}>Use ntfy</a>
  <small>A free push app for iPhone and Android. It needs no account.</small>
</div>
{#await loadKinds() then kinds}
  <div class="stack tight">
    <small>Or use another provider:</small>
    <div class="actions">
      {#each kinds.filter(({ id }) => id !== 'ntfy') as { id, label } (id)}
        <a class="button compact" href={formFor(id)} {onclick}>{label}</a>
      {/each}
    </div>
  </div>
{:catch}
  <p><a href="/providers/new?next=/setup" {onclick}>Use another provider</a></p>
{/await}
