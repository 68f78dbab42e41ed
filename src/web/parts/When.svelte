<!-- A moment in the reader's zone, and in UTC when pointed at. -->
<script lang="ts">
  import type { Timestamp } from '@bufbuild/protobuf/wkt';
  import { local, moment, utc, utcDate } from '../api/time';

  let { at }: { at?: Timestamp } = $props();
  const ms = $derived(moment(at));
</script>

{#if at}<time datetime={new Date(ms).toISOString()} title="{utcDate(ms)}, {utc(ms)} UTC">{local(ms)}</time>{/if}
