<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- A button's label that changes without resizing the button. It takes the room of the texts in `fits`. -->
<script lang="ts">
  const { text, fits }: { text: string; fits: [string, string?] } = $props();
</script>

<span data-first={fits[0]} data-second={fits[1]}><span>{text}</span></span>

<style>
  [data-first] {
    display: grid;
    place-items: center;
  }
  span > span,
  [data-first]::before,
  [data-first]::after {
    grid-area: 1 / 1;
  }
  [data-first]::before {
    content: attr(data-first);
    visibility: hidden;
  }
  [data-first]::after {
    content: attr(data-second);
    visibility: hidden;
  }
</style>
