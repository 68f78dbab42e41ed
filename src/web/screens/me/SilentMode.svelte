<!-- How to let pages through a phone's silent mode. -->
<script lang="ts">
  import { query } from '../../api/live';
  import { changes, download } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';
  import { contacts } from './channels';

  const card = query(() => contacts.getContactCard({}), changes('provider'));
</script>

{#if $card.data}
  {const { numbers, vcard, tips } = $derived($card.data)}
  <details class="card fold">
    <summary><b class="grow">Let pages ring in silent mode</b><Icon name="down" /></summary>
    <div class="body stack tight">
      {#if numbers.length}
        <p class="row wrap">
          Pages come from {numbers.join(', ')}.
          <button class="compact" onclick={() => download('watchfire.vcf', 'text/vcard', vcard)}>
            Save contact card
          </button>
        </p>
      {/if}
      {#each tips as { device, instructions } (device)}
        <p><b>{device}:</b> <span class="dim">{instructions}</span></p>
      {/each}
    </div>
  </details>
{/if}
