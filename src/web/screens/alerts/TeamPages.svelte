<!-- For a dialog that pages teams: who would be paged, and the choice to page all their members. -->
<script lang="ts">
  import { AlertService } from '$proto/alert_pb';
  import { client } from '../../api/client';
  import Icon from '../../parts/Icon.svelte';
  import { Preview } from '../oncall/preview.svelte';

  interface Props {
    teams: string[];
    everybody: boolean;
    drill?: boolean; // the preview does not know who takes part
  }
  let { teams, everybody = $bindable(), drill = false }: Props = $props();
  const preview = new Preview(
    () => (teams.length && !drill ? { teams: [...teams], everybody } : undefined),
    client(AlertService).previewTeamPages,
  );
</script>

{#if teams.length}
  <label class="tick">
    <input type="checkbox" bind:checked={everybody} /> Page every member at once
  </label>
  {#each preview.result?.teamPages ?? [] as { team, users, description } (team)}
    <div class={['notice', { warn: users.length !== 1 }]} role="status">
      <Icon name={users.length ? 'send' : 'mute'} />
      <p>{description}</p>
    </div>
  {/each}
  {#if preview.error}<p class="dim">Cannot show who would be paged, but you can still page. {preview.error}</p>{/if}
{/if}
