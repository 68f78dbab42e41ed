<!-- A QR code. It is black on white in dark mode too, because not all cameras read inverted codes. -->
<script lang="ts">
  import { encode } from 'uqr';

  const { text, label }: { text: string; label: string } = $props();
  const { size, data } = $derived(encode(text, { ecc: 'M', border: 4 }));
  const path = $derived(data.flatMap((row, y) => row.map((dark, x) => (dark ? `M${x} ${y}h1v1h-1z` : ''))).join(''));
</script>

<svg viewBox="0 0 {size} {size}" role="img" aria-label={label} shape-rendering="crispEdges">
  <rect width={size} height={size} fill="#fff" /><path d={path} fill="#000" />
</svg>

<style>
  svg {
    display: block;
    width: 15rem;
    margin-inline: auto;
    border-radius: 0.5rem;
  }
</style>
