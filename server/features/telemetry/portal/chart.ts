/** How far back a chart can look. */
export const PERIODS = [
  { minutes: 60, name: 'Last hour', start: 'an hour ago' },
  { minutes: 1440, name: 'Last day', start: 'a day ago' },
  { minutes: 10_080, name: 'Last week', start: 'a week ago' },
];
/** The server gives 120 points. A longer pause is a gap, and is not bridged. */
const GAP = 1.5 / 120;
const HEADROOM = 1.1;

export interface Chart {
  /** An SVG path in a square of 100. */
  line: string;
  /** What is below the line. */
  area: string;
  /** How far from the top the limit is; undefined without one. */
  limit?: number;
  peak: number;
}

/** The minutes up to `end` or the newest point, from zero to a little above the peak or the limit. */
export function chart(points: readonly { time: string; value: number }[], limit?: number, minutes = 60, end = 0): Chart {
  const values = points.map(({ value }) => value);
  const peak = Math.max(...values);
  const bottom = Math.min(0, ...values);
  const height = (Math.max(peak, limit ?? 0) - bottom) * HEADROOM || 1;
  const y = (value: number): number => Number((100 - (100 * (value - bottom)) / height).toFixed(1));
  const times = points.map(({ time }) => Date.parse(time));
  const [newest, span] = [Math.max(end, ...times), minutes * 60_000];
  const x = (i: number) => Math.max(0, 100 - (100 * (newest - times[i])) / span).toFixed(1);
  const goesOn = (i: number) => times[i] - times[i - 1] <= GAP * span;
  const line = values.map((value, i) => (goesOn(i) ? `L${x(i)} ${y(value)}` : `M${x(i)} ${y(value)}h0`));
  const area = values.map((value, i) => (goesOn(i) ? '' : `M${x(i)} 100`) + `L${x(i)} ${y(value)}` + (goesOn(i + 1) ? '' : 'V100z'));
  return { line: line.join(''), area: area.join(''), limit: limit === undefined ? undefined : y(limit), peak };
}
