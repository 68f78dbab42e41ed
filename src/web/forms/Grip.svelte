<!-- The handle that moves an item of a list, by dragging or with the arrow keys. Each item has `data-sortable`. -->
<script lang="ts">
  import { tick } from 'svelte';
  import Icon from '../parts/Icon.svelte';

  interface Props {
    name: string;
    index: number;
    count: number;
    onmove: (from: number, to: number) => void;
  }
  const { name, index, count, onmove }: Props = $props();
  const hint = $props.id();
  const EDGE = 80, // pixels from the window's edge within which dragging scrolls
    THRESHOLD = 4;
  let button: HTMLButtonElement;
  let said = $state('');
  let cancel: (() => void) | undefined;

  const itemOf = () => button.closest<HTMLElement>('[data-sortable]')!;
  const itemsIn = (list: Element) => [...list.querySelectorAll<HTMLElement>(':scope > [data-sortable]')];

  async function move(to: number) {
    if (to === index || to < 0 || to >= count) return;
    const list = itemOf().parentElement!;
    said = `Moved ${name} to position ${to + 1} of ${count}`;
    onmove(index, to);
    await tick();
    itemsIn(list)[to].querySelector<HTMLElement>('[data-grip]')!.focus();
  }

  function onkeydown(event: KeyboardEvent) {
    const to = { ArrowUp: index - 1, ArrowDown: index + 1, Home: 0, End: count - 1 }[event.key];
    if (event.key === 'Escape' && cancel) cancel();
    else if (to !== undefined && !cancel) void move(to);
    else return;
    event.preventDefault();
  }

  // Positions are relative to the list, so that scrolling does not disturb them.
  function onpointerdown(down: PointerEvent) {
    if (down.button !== 0 || cancel) return;
    const list = itemOf().parentElement!,
      items = itemsIn(list),
      top = () => list.getBoundingClientRect().top;
    const boxes = items
      .map((item) => item.getBoundingClientRect())
      .map(({ y, height }) => ({ y: y - top(), height, middle: y - top() + height / 2 }));
    const own = boxes[index],
      last = boxes[count - 1],
      room = own.height + boxes[1].y - boxes[0].y - boxes[0].height,
      start = down.clientY - top(),
      events = new AbortController();
    let pointer = down.clientY,
      target = index,
      frame = 0;

    function place() {
      const by = Math.min(
        Math.max(pointer - top() - start, boxes[0].y - own.y),
        last.y + last.height - own.y - own.height,
      );
      // An item makes room when the dragged item's leading edge passes its middle.
      const shifts = boxes.map(({ middle }, i) =>
        i < index && own.y + by < middle ? room : i > index && own.y + own.height + by > middle ? -room : 0,
      );
      target = index - shifts.reduce((sum: number, shift) => sum + Math.sign(shift), 0);
      items.forEach((item, i) => (item.style.translate = `0 ${i === index ? by : shifts[i]}px`));
    }
    function scroll() {
      const beyond = Math.min(pointer - EDGE, 0) + Math.max(pointer - innerHeight + EDGE, 0);
      if (Math.abs(pointer - down.clientY) > THRESHOLD) (list.closest('dialog') ?? window).scrollBy(0, beyond / 4);
      place();
      frame = requestAnimationFrame(scroll);
    }
    function stop() {
      cancel = undefined;
      events.abort();
      cancelAnimationFrame(frame);
      for (const item of items) item.style.translate = '';
      items[index].classList.remove('dragged');
    }
    function drop() {
      place();
      stop();
      void move(target);
    }

    cancel = stop;
    items[index].classList.add('dragged');
    button.setPointerCapture(down.pointerId);
    button.addEventListener('pointermove', ({ clientY }) => (pointer = clientY), events);
    button.addEventListener('pointerup', drop, events);
    button.addEventListener('pointercancel', stop, events);
    scroll();
  }

  $effect(() => () => cancel?.());
</script>

<button
  bind:this={button}
  type="button"
  class="square plain"
  aria-label="Reorder {name}"
  aria-describedby={hint}
  title="Drag, or use the arrow keys"
  disabled={count < 2}
  data-grip
  {onkeydown}
  onpointerdown={count > 1 ? onpointerdown : undefined}
>
  <Icon name="grip" />
</button>
<span id={hint} hidden>Position {index + 1} of {count}. Press the up or down arrow key to move it.</span>
<span class="off" aria-live="polite">{said}</span>

<style>
  button:enabled {
    outline-offset: -2px;
    cursor: grab;
    touch-action: none;
  }
  :global([data-sortable].dragged) {
    position: relative;
    z-index: 3;
    box-shadow: var(--float);
    user-select: none;
  }
</style>
