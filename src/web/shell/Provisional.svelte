<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Once the quorum is back, tells the user of a provisional session how to get full access. -->
<script lang="ts">
  import { AccessService } from '$proto/access_pb';
  import { client } from '../api/client';
  import { link } from '../api/link';
  import { query } from '../api/live';
  import { keep } from '../api/store';
  import { address } from './router.svelte';

  const session = query(
    () => client(AccessService).whoAmI({}),
    () => false,
  );
  $effect(() => void ($session.data && keep('provisional', $session.data.provisional || undefined)));
</script>

{#if $session.data?.provisional && $link.state === 'live'}
  <p class="notice warn">
    <span>
      <b>The quorum is back.</b> You logged in without it, so you can only read, respond, page and post.
      <a href="/login?next={encodeURIComponent(address.path + address.search)}">Log in again</a> for full access. Your drafts
      are kept.
    </span>
  </p>
{/if}

<style>
  p {
    padding: 0.375rem var(--gutter);
    border-bottom: 1px solid var(--line);
    border-radius: 0;
  }
</style>
