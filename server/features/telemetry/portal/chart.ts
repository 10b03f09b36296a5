/** How far back a chart can look. */
export const PERIODS = [
  { minutes: 60, name: 'Last hour', ticks: ['1 h ago', '30 min', 'now'] },
  { minutes: 1440, name: 'Last day', ticks: ['24 h ago', '12 h', 'now'] },
  { minutes: 10_080, name: 'Last week', ticks: ['7 days ago', '3.5 days', 'now'] },
];
/** The server gives 120 points. A longer pause is a gap, and is not bridged. */
const GAP = 1.5 / 120;
/** The value axis ends at one of these, times a power of ten. */
const ROUND = [1, 1.2, 1.6, 2, 3, 4, 5, 6, 8, 10];

export interface Chart {
  /** An SVG path in a square of 100. */
  line: string;
  /** What is below the line. */
  area: string;
  /** How far from the top the limit is; undefined without one. */
  limit?: number;
  peak: number;
  /** The values at the top, the middle and the bottom. */
  ticks: number[];
}

/** The minutes up to `end` or the newest point, from zero to a round value that covers the peak and the limit. */
export function chart(points: readonly { time: string; value: number }[], limit?: number, minutes = 60, end = 0): Chart {
  const values = points.map(({ value }) => value);
  const peak = Math.max(...values);
  const bottom = 0 - roundUp(-Math.min(limit ?? 0, ...values));
  const top = roundUp(Math.max(peak, limit ?? 0)) || (bottom ? 0 : 1);
  const height = top - bottom;
  const y = (value: number): number => Number((100 - (100 * (value - bottom)) / height).toFixed(1));
  const times = points.map(({ time }) => Date.parse(time));
  const [newest, span] = [Math.max(end, ...times), minutes * 60_000];
  const x = (i: number) => Math.max(0, 100 - (100 * (newest - times[i])) / span).toFixed(1);
  const goesOn = (i: number) => times[i] - times[i - 1] <= GAP * span;
  const line = values.map((value, i) => (goesOn(i) ? `L${x(i)} ${y(value)}` : `M${x(i)} ${y(value)}h0`));
  const area = values.map((value, i) => (goesOn(i) ? '' : `M${x(i)} 100`) + `L${x(i)} ${y(value)}` + (goesOn(i + 1) ? '' : 'V100z'));
  return {
    line: line.join(''),
    area: area.join(''),
    limit: limit === undefined ? undefined : y(limit),
    peak,
    ticks: [top, bottom + height / 2, bottom],
  };
}

/** 0 for a value that is not positive. */
function roundUp(value: number): number {
  if (value <= 0) return 0;
  const power = 10 ** Math.floor(Math.log10(value));
  return ROUND.map(step => step * power).find(end => end >= value) ?? value;
}
