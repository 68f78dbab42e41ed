<!-- A decorative icon. Put a word beside it, or an aria-label on its button. -->
<script lang="ts">
  import { icons, type IconName } from './icons';

  const { name, class: tone }: { name: IconName; class?: string } = $props();
</script>

<svg
  class={[
    'icon',
    tone,
    { filled: name === 'diamond' || name === 'triangle', dots: name === 'more' || name === 'grip' },
  ]}
  viewBox="0 0 16 16"
  aria-hidden="true"
>
  <path d={icons[name]} />
</svg>
