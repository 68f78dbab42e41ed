// SPDX-License-Identifier: Apache-2.0
// Selects a period on a timeline: by dragging, or with Shift and the arrow keys, and then Enter.
import type { Attachment } from 'svelte/attachments';
import { on } from 'svelte/events';
import type { Period } from './board';

const DRAG_PX = 6;
const SHIFT = 'button[data-from]';

const union = (a: Period, b: Period): Period => ({ from: Math.min(a.from, b.from), until: Math.max(a.until, b.until) });

// The period of the shift that contains an element.
export function shiftAround(element: EventTarget | null): Period | undefined {
  const data = (element as Element | null)?.closest<HTMLElement>(SHIFT)?.dataset;
  return data && { from: Number(data.from), until: Number(data.until) };
}

export class Selection {
  period = $state.raw<Period>();
  start?: Period; // where the selection was begun
  #pointer?: PointerEvent; // where a drag began
  #dragged = false;

  // `at` gives the smallest period that can be selected at the pointer.
  constructor(
    private readonly at: (event: PointerEvent) => Period | undefined,
    private readonly onselect: (period: Period, start: Period) => void,
  ) {}

  #cancel = (): void => {
    this.period = this.start = this.#pointer = undefined;
  };

  #finish(): void {
    if (this.period && this.start && this.period.from < this.period.until) this.onselect(this.period, this.start);
    this.#cancel();
  }

  #move = (event: PointerEvent): void => {
    if (!this.#pointer || !this.start) return;
    this.#dragged ||= Math.hypot(event.x - this.#pointer.x, event.y - this.#pointer.y) > DRAG_PX;
    const end = this.#dragged && this.at(event);
    if (end) this.period = union(this.start, end);
  };

  #key(event: KeyboardEvent, area: HTMLElement): void {
    const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (!event.shiftKey && /^(Arrow|Home$|End$)/.test(event.key)) return this.#cancel(); // tabStop.ts moves the focus
    if (event.altKey || event.metaKey || !(step || (this.period && ['Enter', ' '].includes(event.key)))) return;
    event.preventDefault();
    if (!step) return this.#finish();
    const shifts = [...area.querySelectorAll<HTMLElement>(SHIFT)],
      next = shifts[shifts.indexOf(event.target as HTMLElement) + step];
    if (!next) return;
    this.start ??= shiftAround(event.target);
    next.focus();
    this.period = this.start && union(this.start, shiftAround(next)!);
  }

  // For the element around the shifts, which are buttons with data-from and data-until.
  readonly area: Attachment<HTMLElement> = (area) => {
    const listeners = [
      on(area, 'pointerdown', (event) => {
        this.#cancel();
        this.#dragged = false;
        if (event.button === 0) [this.#pointer, this.start] = [event, this.at(event)];
      }),
      on(window, 'pointermove', this.#move),
      on(window, 'pointerup', () => this.#pointer && this.#finish()),
      on(window, 'pointercancel', this.#cancel),
      on(window, 'keydown', ({ key }) => ['Escape', 'Tab'].includes(key) && this.#cancel()),
      // A drag within one shift ends with a click on it.
      on(area, 'click', (event) => this.#dragged && event.detail && event.stopPropagation(), { capture: true }),
      on(area, 'keydown', (event) => this.#key(event, area)),
    ];
    return () => listeners.forEach((remove) => remove());
  };
}
