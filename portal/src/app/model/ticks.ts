/** The ticked rows of a table with pages: all but some, or only some. */
export interface Ticks {
  isAll: boolean;
  exceptions: readonly string[];
}

export function isTicked({ isAll, exceptions }: Ticks, name: string): boolean {
  return isAll !== exceptions.includes(name);
}

export function toggled({ isAll, exceptions }: Ticks, name: string): Ticks {
  return { isAll, exceptions: exceptions.includes(name) ? exceptions.filter(one => one !== name) : [...exceptions, name] };
}

export function tickCount({ isAll, exceptions }: Ticks, total: number): number {
  return isAll ? Math.max(0, total - exceptions.length) : exceptions.length;
}

/** A selector for all that another one matches, but for some targets. */
export function selectorWithout(selector: string | undefined, names: readonly string[]): string {
  const parts = [selector === '*' ? '' : selector, names.length ? `trimtab/name notin (${names.join(',')})` : ''];
  return parts.filter(Boolean).join(',') || '*';
}
