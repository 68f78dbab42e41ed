<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Scales any image down to a PNG that fits the status page's limit. -->
<script lang="ts">
  import type { InputProps } from '../../forms/fields';
  import Problem from '../../parts/Problem.svelte';

  const { value, onchange, control }: InputProps<string> = $props();
  const HEIGHT = 120,
    MAX_ASPECT = 6,
    MAX_URL_LENGTH = 43_000; // 32 KiB in base64
  let error = $state('');

  async function decode(file: File) {
    const reader = new FileReader(),
      image = new Image();
    await new Promise((done) => Object.assign(reader, { onloadend: done }).readAsDataURL(file));
    image.src = reader.result as string;
    await image.decode();
    return image;
  }

  function shrink(image: HTMLImageElement) {
    const canvas = document.createElement('canvas'),
      width = image.width || HEIGHT,
      height = image.height || HEIGHT;
    for (let scale = HEIGHT / Math.max(height, width / MAX_ASPECT); ; scale *= 0.8) {
      Object.assign(canvas, { width: Math.ceil(width * scale), height: Math.ceil(height * scale) });
      Object.assign(canvas.getContext('2d')!, { imageSmoothingQuality: 'high' }).drawImage(
        image,
        0,
        0,
        canvas.width,
        canvas.height,
      );
      const url = canvas.toDataURL();
      if (url.length <= MAX_URL_LENGTH) return url;
    }
  }

  async function choose(input: HTMLInputElement) {
    const file = input.files?.[0];
    try {
      if (file) onchange(shrink(await decode(file)));
      error = '';
    } catch {
      error = 'This file could not be read as an image. Choose a PNG, JPEG, WebP or SVG file.';
    }
  }
</script>

{#if value}<div class="actions">
    <img src={value} alt="Current logo" /><button type="button" class="compact" onclick={() => onchange('')}>
      Remove logo
    </button>
  </div>{/if}
{#key !value}<input
    {...control}
    type="file"
    accept="image/*"
    onchange={({ currentTarget }) => choose(currentTarget)}
  />{/key}
<Problem text={error} />

<style>
  img {
    height: 2.5rem;
    max-width: 60%;
    object-fit: contain;
  }
  input {
    padding: 0;
    border: 0;
    background: none;
    box-shadow: none;
    color: var(--ink-2);
  }
  input::file-selector-button {
    min-height: var(--touch);
    margin-right: var(--s3);
    padding: 0 var(--s3);
    border: 1px solid var(--line-2);
    border-radius: var(--round);
    background: var(--paper);
    color: var(--ink);
    font: inherit;
  }
</style>
