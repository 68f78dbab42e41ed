// SPDX-License-Identifier: Apache-2.0

// An attachment for a dialog's footer. A centred dialog grows at both ends, so an error or a late preview would move its
// buttons. While the pointer is on the footer, the dialog only grows upwards.
export function holdStill(footer: HTMLElement): () => void {
  const dialog = footer.closest('dialog')!,
    { style } = dialog;
  const bottom = (): number => dialog.getBoundingClientRect().bottom;
  const release = (): string => (style.marginBottom = style.maxHeight = '');

  function hold(): void {
    if (style.marginBottom) return;
    const before = bottom();
    style.marginBottom = '0';
    const gap = bottom() - before;
    style.marginBottom = `${gap}px`;
    if (gap) style.maxHeight = `calc(100% - ${gap}px - 1rem)`;
  }

  const resized = new ResizeObserver(() => footer.matches(':hover') || release());
  resized.observe(footer.parentElement!);
  footer.onpointermove = footer.onpointerdown = hold;
  addEventListener('resize', release);
  return () => {
    resized.disconnect();
    removeEventListener('resize', release);
  };
}
