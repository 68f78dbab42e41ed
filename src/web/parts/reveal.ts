// SPDX-License-Identifier: Apache-2.0

// Scrolls to an error if it is outside the screen, or behind a sticky header or footer. Its scroll margin clears those.
export function reveal(error: Element): void {
  const { top, bottom, left, width } = error.getBoundingClientRect();
  if ([top + 1, bottom - 1].some((y) => !error.contains(document.elementFromPoint(left + width / 2, y))))
    error.scrollIntoView();
}
