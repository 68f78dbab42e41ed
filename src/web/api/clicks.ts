// SPDX-License-Identifier: Apache-2.0
// Ignores the second click of a double click if the first one sent something, or if the pointer is now on something
// else: a confirmation that has opened, or the row behind a dialog that has closed. Other controls take quick clicks.

// Browsers count a mouse's clicks, but not all of them count taps.
const TAP_MS = 500,
  TAP_PX = 16;

interface Press {
  control: Element;
  label: string | null;
  sent?: boolean;
}
let first: Press | undefined,
  previous: MouseEvent | undefined,
  touching = false,
  ignoringPress = false; // between its mousedown and its click

// Tells the guard that the latest click has sent something.
export function noteSending(): void {
  if (first) first.sent = true;
}

// A label passes its click on to its input.
function pressOf({ target }: Event): Press {
  const hit = (target as Element).closest('button, a, summary, label, input, select') ?? (target as Element);
  const control = (hit instanceof HTMLLabelElement && hit.control) || hit;
  return { control, label: control.matches('button') ? control.textContent : null };
}

function repeats({ detail, timeStamp, x, y }: MouseEvent): boolean {
  if (!touching || !previous) return detail > 1;
  const elapsed = timeStamp - previous.timeStamp;
  return elapsed > 0 && elapsed < TAP_MS && Math.hypot(x - previous.x, y - previous.y) < TAP_PX;
}

function ignore(event: Event): void {
  event.preventDefault();
  event.stopImmediatePropagation();
}

// A mousedown is ignored too, because it would move the focus or open a menu.
function onMouse(event: MouseEvent): void {
  if (!event.detail) return; // from the keyboard, or from a script
  const press = pressOf(event),
    again = repeats(event);
  const sentAgain = first?.sent && press.control.matches('button, a');
  const ignored = again && !!first && (sentAgain || press.control !== first.control || press.label !== first.label);
  if (ignored) ignore(event);
  ignoringPress = ignored && event.type === 'mousedown';
  if (event.type !== 'click') return;
  previous = event;
  if (!again) first = press;
}

// An Enter key that is held would open a dialog and then answer it.
function onKey(event: KeyboardEvent): void {
  ignoringPress = false;
  if (event.repeat && event.key === 'Enter' && !(event.target instanceof HTMLTextAreaElement)) ignore(event);
}

export function guardClicks(): void {
  addEventListener('pointerdown', ({ pointerType }) => (touching = pointerType !== 'mouse'), true);
  addEventListener('mousedown', onMouse, true);
  addEventListener('click', onMouse, true);
  addEventListener('keydown', onKey, true);
  addEventListener('cancel', (event) => ignoringPress && ignore(event), true); // a click beside the search closes it
  addEventListener('submit', noteSending, true);
}
