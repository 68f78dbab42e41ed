<!-- One retention setting, with the dialog that changes it. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { me } from '../../shell/who.svelte';

  interface Props {
    title: string;
    effect: string;
    days: number; // 0: off
    suggested: number;
    danger?: boolean;
    save: (days: number) => Promise<unknown>;
    children?: Snippet;
  }
  const { title, effect, days, suggested, danger, save, children }: Props = $props();
  const sending = new Sending();
  let draft = $state<{ days: number }>();
</script>

<section class="card" aria-label={title}>
  <header>
    <h2>{title}</h2>
    <span class={['badge', { ok: days }]}>{days ? `After ${days} days` : 'Off'}</span>
  </header>
  <div class="body stack tight">
    <p>{effect}</p>
    {@render children?.()}
    <Problem text={sending.error} />
    {#if me.admin}
      <div class="row">
        <button onclick={() => (draft = { days: days || suggested })}>{days ? 'Change' : 'Turn on'}</button>
        {#if days}<button onclick={() => sending.run(() => save(0))}>Turn off</button>{/if}
      </div>
    {/if}
  </div>
</section>

{#if draft}
  <Dialog {title} verb="Save" {danger} submit={() => save(draft!.days)} onclose={() => (draft = undefined)}>
    <label class="field">
      <span>Days after an alert is resolved</span><input
        type="number"
        required
        min="8"
        max="3650"
        bind:value={draft.days}
      />
    </label>
    <p>This also applies to existing alerts. {effect}</p>
  </Dialog>
{/if}

<style>
  section {
    max-width: 44rem;
  }
</style>
