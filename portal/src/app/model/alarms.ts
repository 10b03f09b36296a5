import type { Alarm, AlarmList } from './api-types';
import { label, withoutModule } from './names';
import { named } from './objects';
import { parsePath } from './path';

export type { Alarm, AlarmList };
type Severity = Alarm['severity'];

/** The worst first. */
export const SEVERITIES: Severity[] = ['critical', 'major', 'minor', 'warning', 'indeterminate'];

/** How many are not closed. */
export function openCount({ counts }: AlarmList): number {
  return SEVERITIES.reduce((sum, severity) => sum + counts[severity], 0);
}

export function isSevere(severity: Severity): boolean {
  return severity === 'critical' || severity === 'major';
}

/** The qualifier `default` is the name of a target's only backend, which nobody has given it. */
export function whatOf({ type, qualifier }: Alarm): string {
  return label(withoutModule(type)) + (qualifier && qualifier !== 'default' ? `: ${qualifier}` : '');
}

/** Its resource as people speak of it, such as "acme / Site berlin". */
export function whereOf({ resource, target }: Alarm): string {
  const path = parsePath(resource.slice(resource.indexOf(':') + 1));
  if (!path.length) return target === 'system' ? 'This server' : target;
  const { above, name, leaf } = named(target, path);
  return (target === 'system' ? '' : above) + name + (leaf ? `, ${leaf}` : '');
}

/** What is known when the first page is drawn. */
export interface Knowledge {
  isConnected: boolean;
  /** Undefined until the first answer; null if the server keeps none. */
  alarms?: AlarmList | null;
  /** How many things wait for the reader; undefined until the first answer. */
  waiting?: number;
  /** Whether the last try to read one of them has failed. */
  hasFailed: boolean;
}

/** The heading of the first page. All is well only if everything was checked a moment ago, and nothing was found. */
export function verdict({ isConnected, alarms, waiting, hasFailed }: Knowledge): { text: string; isWell: boolean } {
  const not = (text: string) => ({ text, isWell: false });
  if (!isConnected) return not('The state is not known');
  const open = alarms ? openCount(alarms) : 0;
  const waits = waiting === 1 ? 'one thing waits for you' : `${waiting} things wait for you`;
  if (open) return not(`${open === 1 ? 'One alarm' : `${open} alarms`}${waiting ? `, and ${waits}` : ''}`);
  if (waiting) return not(waits[0].toUpperCase() + waits.slice(1));
  if (hasFailed || alarms?.fresh === false) return not('Not everything could be checked');
  if (alarms === undefined || waiting === undefined) return not('Checking');
  if (!alarms) return not('Nothing waits for you');
  return alarms.total || alarms.counts['closed'] ? not('No open alarms') : { text: 'All is well', isWell: true };
}
