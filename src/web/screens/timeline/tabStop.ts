// SPDX-License-Identifier: Apache-2.0
// Makes a timeline one tab stop. The arrow keys, Home and End move between its shifts and links.
import type { Attachment } from 'svelte/attachments';
import { on } from 'svelte/events';
import { clock } from '../../api/time';

const isNow = ({ dataset }: HTMLElement): boolean => Number(dataset.from) <= clock() && clock() < Number(dataset.until);

// The item in the next row below (1) or above (-1) that is closest to where the current item begins.
function inNextRow(items: HTMLElement[], current: HTMLElement, direction: number): HTMLElement | undefined {
  const here = current.getBoundingClientRect(),
    x = here.left + 1;
  const beyond = items
    .map((item) => {
      const { top, bottom, left, right, height } = item.getBoundingClientRect();
      const gap = direction > 0 ? top - here.bottom : here.top - bottom;
      return { item, gap, height, aside: Math.max(left - x, x - right, 0) };
    })
    .filter(({ gap }) => gap > -1);
  const rowEnds = Math.min(...beyond.map(({ gap, height }) => gap + height));
  return beyond.filter(({ gap }) => gap < rowEnds - 1).sort((a, b) => a.aside - b.aside)[0]?.item;
}

function destination(items: HTMLElement[], current: HTMLElement, key: string): HTMLElement | undefined {
  if (key === 'Home' || key === 'End') return items.at(key === 'Home' ? 0 : -1);
  if (key === 'ArrowUp' || key === 'ArrowDown') return inNextRow(items, current, key === 'ArrowUp' ? -1 : 1);
  return items[items.indexOf(current) + (key === 'ArrowLeft' ? -1 : 1)];
}

export const oneTabStop: Attachment<HTMLElement> = (area) => {
  const items = (): HTMLElement[] => [...area.querySelectorAll<HTMLElement>('button, a')];
  let visited: HTMLElement | undefined;

  // Tab leads to the item that had the focus last, and at first to the running shift.
  function mark(): void {
    const all = items(),
      stop = all.find((item) => item === visited) ?? all.find(isNow) ?? all[0];
    for (const item of all) item.tabIndex = item === stop ? 0 : -1;
  }

  function move(event: KeyboardEvent): void {
    const modified = event.shiftKey || event.altKey || event.ctrlKey || event.metaKey;
    if (modified || !/^(Arrow|Home$|End$)/.test(event.key)) return;
    event.preventDefault();
    destination(items(), event.target as HTMLElement, event.key)?.focus();
  }

  const observer = new MutationObserver(mark);
  observer.observe(area, { childList: true, subtree: true });
  mark();
  const listeners = [
    on(area, 'keydown', move),
    on(area, 'focusin', ({ target }) => {
      visited = target as HTMLElement;
      mark();
    }),
  ];
  return () => {
    observer.disconnect();
    listeners.forEach((remove) => remove());
  };
};
