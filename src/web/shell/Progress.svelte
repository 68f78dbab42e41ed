<!-- A line at the top of the window while a read of the screen is slow. It moves nothing else. -->
<script lang="ts">
  import { unsettled } from '../api/reads';
</script>

{#if $unsettled.some(({ state }) => state === 'loading')}<div data-loading></div>{/if}

<style>
  div {
    position: fixed;
    inset: 0 0 auto;
    z-index: 7;
    height: 3px;
    background: var(--you);
    transform-origin: left;
    animation: grow 8s ease-out 0.4s both;
  }
  @keyframes grow {
    from {
      scale: 0 1;
    }
    to {
      scale: 0.9 1;
    }
  }
  @media (prefers-reduced-motion) {
    div {
      animation-timing-function: step-start;
    }
  }
</style>
