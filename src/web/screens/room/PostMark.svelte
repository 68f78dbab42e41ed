<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Marks a post that a server accepted without a quorum. -->
<script lang="ts">
  import type { NoQuorumPost } from '$proto/common_pb';

  const { mark }: { mark?: NoQuorumPost } = $props();
</script>

{#if mark}<span class={['badge', mark.pending ? 'warn' : 'dim']}>No quorum, {mark.region}</span>{/if}
{#if mark?.superseded}<span class="badge warn">Superseded</span>{/if}
