const HOUR = 3_600_000;
/** The server gives a point every 30 seconds. A longer pause is a gap, and is not bridged. */
const GAP = 45_000;
const HEADROOM = 1.1;

export interface Chart {
  /** An SVG path in a square of 100. */
  line: string;
  /** How far from the top the limit is; undefined without one. */
  limit?: number;
  peak: number;
}

/** The hour up to the newest point, from zero to a little above the peak or the limit. */
export function chart(points: readonly { time: string; value: number }[], limit?: number): Chart {
  const values = points.map(({ value }) => value);
  const peak = Math.max(...values);
  const bottom = Math.min(0, ...values);
  const height = (Math.max(peak, limit ?? 0) - bottom) * HEADROOM || 1;
  const y = (value: number): number => Number((100 - (100 * (value - bottom)) / height).toFixed(1));
  const times = points.map(({ time }) => Date.parse(time));
  const end = Math.max(...times);
  const line = times.map((time, i) => {
    const at = `${(100 - (100 * (end - time)) / HOUR).toFixed(1)} ${y(values[i])}`;
    return i && time - times[i - 1] <= GAP ? `L${at}` : `M${at}h0`;
  });
  return { line: line.join(''), limit: limit === undefined ? undefined : y(limit), peak };
}
