<!-- Says why test pages could not be sent. -->
<script lang="ts">
  import { capitalise } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { me } from '../../shell/who.svelte';
  import type { TestPages } from './testPages.svelte';

  const { of }: { of: TestPages } = $props();
</script>

<Problem text={of.sending.error} />
{#if of.failures.length}
  <div class="notice fire" role="alert">
    <Icon name="warning" />
    <div class="stack tight grow">
      <p>
        <b>{of.underWay ? 'Not every test page was sent.' : 'The test page has failed.'}</b>
        Check the address{me.admin ? ' and the provider' : ', or ask an admin to check the provider'}.
      </p>
      {#each of.failures as failure, i (i)}<small><bdi>{capitalise(failure)}</bdi></small>{/each}
    </div>
  </div>
{/if}
