<!-- The shape of a state. A word always stands beside it. -->
<script lang="ts" module>
  const shapes = {
    tick: 'M1 8.6l2-2 3.4 3.4L13 2.6l2 2L6.4 14z',
    half: 'M8 0a8 8 0 100 16A8 8 0 008 0zm0 2v12A6 6 0 018 2z',
    triangle: 'M8 1l8 14H0z',
    diamond: 'M8 0l8 8-8 8-8-8z',
    full: 'M8 0a8 8 0 100 16A8 8 0 008 0z',
    open: 'M8 0a8 8 0 100 16A8 8 0 008 0zm0 2.5a5.5 5.5 0 110 11 5.5 5.5 0 010-11z',
  };
  export type Shape = keyof typeof shapes;
</script>

<script lang="ts">
  let { shape }: { shape: Shape } = $props();
</script>

<svg class="mark" viewBox="0 0 16 16" aria-hidden="true"><path d={shapes[shape]} /></svg>
