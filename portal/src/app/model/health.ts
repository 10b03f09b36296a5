import { valueAt } from './fields';
import { HealthRule } from './schema';

export interface Health {
  tone: Exclude<HealthRule['tone'], 'unused'>;
  text: string;
}

export const NOT_KNOWN: Health = { tone: 'neutral', text: 'not known' };

/** How an entry is, by the first rule that fits; nothing if none does. */
export function healthOf(entry: unknown, rules: HealthRule[] = []): Health | undefined {
  const rule = rules.find(({ leaf, value }) => {
    const text = String(valueAt(entry, leaf));
    return text === value || text.replace(/^[a-z][\w.-]*:/, '') === value; // an identity has its module in front
  });
  return rule && { tone: rule.tone === 'unused' ? 'neutral' : rule.tone, text: rule.title };
}

/** How many have one health. */
export interface Share extends Health {
  count: number;
  /** The filter of the page Targets that finds them. */
  filter?: Record<string, string>;
}

interface Counted {
  counts?: { title: string; tone: HealthRule['tone']; count: number }[];
  unknown?: number;
  uncounted?: number;
}

/** A counted list: how many of its entries are good, unless nothing is known of any. What is switched off does not count. */
export function tally({ counts = [], unknown = 0, uncounted = 0 }: Counted): { good?: number; total: number; shares: Share[] } {
  const known = counts.flatMap(({ title, tone, count }) => (tone === 'unused' || !count ? [] : [{ text: title, tone, count }]));
  const shares = unknown ? [...known, { ...NOT_KNOWN, count: unknown }] : known;
  const sum = (some: Share[]) => some.reduce((all, { count }) => all + count, 0);
  const isKnown = known.length > 0 || !(unknown || uncounted);
  return { good: isKnown ? sum(known.filter(({ tone }) => tone === 'good')) : undefined, total: sum(shares), shares };
}
