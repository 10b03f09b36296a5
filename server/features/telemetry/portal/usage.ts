import type { components } from '@api';

export type Usage = components['schemas']['Usage'];

/** The words for how much of a period was measured. */
export const MEASURED = { fully: 'fully measured', partly: 'partly measured', 'not-measured': 'not measured' };

/** Both directions together; undefined if they are not measured. */
export function total({ uplink, downlink }: { uplink?: number; downlink?: number }): number | undefined {
  return uplink === undefined || downlink === undefined ? undefined : uplink + downlink;
}

function cells(row: { uplink?: number; downlink?: number }): string[] {
  return [row.uplink, row.downlink, total(row)].map(bytes => bytes?.toString() ?? '');
}

const HEADINGS = ['uplink bytes', 'downlink bytes', 'total bytes', 'measured', 'time zone'];

/** The table of an export. What is not measured has empty cells, and says so. */
export function rowsOf(usage: Usage, by: 'device' | 'day'): string[][] {
  const zone = usage['time-zone'] ?? '';
  return by === 'day'
    ? [['date', ...HEADINGS], ...usage.days.map(day => [day.date, ...cells(day), MEASURED[day.measured], zone])]
    : [
        ['device', 'month', ...HEADINGS, 'SIM card'],
        ...usage.devices.map(one => [one.device, usage.month ?? '', ...cells(one), MEASURED[usage.measured], zone, one.card]),
      ];
}
