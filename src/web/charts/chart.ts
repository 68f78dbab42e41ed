// SPDX-License-Identifier: Apache-2.0
// Types and scales shared by the charts.

export interface Series {
  name: string;
  // One value per label. A missing value leaves a gap.
  values: (number | null | undefined)[];
}

export interface ChartProps {
  title: string;
  // The x axis, evenly spaced. Labels are skipped when they do not fit.
  labels: string[];
  // Longer labels for the tooltip and for screen readers.
  details?: string[];
  series: Series[];
  format?: (value: number) => string;
  // The y axis steps by 1, 2 or 5 times a power of ten of this unit, such as 60 for seconds shown as minutes.
  unit?: number;
  // The values are counts, so the y axis has no fractions.
  integers?: boolean;
  empty?: string;
  // What a click or Enter on a column does. The label completes "Press Enter to".
  action?: { label: string; run: (index: number) => void };
}

// Converts data to pixels. `band` is the width of one label's column.
export interface Scale {
  x: (index: number) => number;
  y: (value: number) => number;
  band: number;
}

const COLORS = 8;
export const color = (series: number) => `var(--series-${series % COLORS})`;

export const isValue = (value: number | null | undefined): value is number => Number.isFinite(value);

export const valuesOf = (series: Series[]) => series.flatMap(({ values }) => values.filter(isValue));

// Returns round numbers that enclose low and high, in about four steps.
export function ticks(low: number, high: number, unit = 1, integers = false) {
  const top = high > low ? high : low + unit;
  const rough = Math.max((top - low) / unit / 4, integers ? 1 : 0);
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = ([1, 2, 5].find((factor) => factor * power >= rough) ?? 10) * power * unit;
  const exact = (value: number) => Number(value.toPrecision(12));
  const first = Math.floor(exact(low / step)),
    last = Math.ceil(exact(top / step));
  return Array.from({ length: last - first + 1 }, (_, i) => exact((first + i) * step));
}
