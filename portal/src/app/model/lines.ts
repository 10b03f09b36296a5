import { titleOf, withoutModule } from './names';
import { keysOf, members, Schema } from './schema';
import { shown } from './values';

export interface Line {
  /** The way to the value, in words; empty for the value itself. */
  name: string;
  text: string;
}

/** Every value in a JSON value, as people read it. */
export function linesOf(value: unknown, schema: Schema = {}, name = ''): Line[] {
  if (value === undefined) return [];
  if (Array.isArray(value) && value.some(isObject)) {
    return value.flatMap(item => linesOfEntry(item as Record<string, unknown>, schema, name));
  }
  if (isObject(value)) {
    const lines = linesOfMembers(Object.entries(value), schema, name);
    return lines.length ? lines : [{ name, text: 'set' }];
  }
  return [{ name, text: shown(value, schema) || 'set' }];
}

/** An entry is called by its first key; without a schema, by its name or its first value. */
function linesOfEntry(entry: Record<string, unknown>, schema: Schema, list: string): Line[] {
  const first = [...keysOf(schema), 'name'].find(name => name in entry) ?? Object.keys(entry)[0];
  const { [first]: key, ...others } = entry;
  const lines = linesOfMembers(Object.entries(others), schema, `${list} ${key}`);
  return lines.length ? lines : [{ name: list, text: String(key) }];
}

function linesOfMembers(entries: [string, unknown][], schema: Schema = {}, name: string): Line[] {
  const known = new Map(members(schema));
  return entries.flatMap(([key, item]) => {
    const member = known.get(key) ?? known.get(withoutModule(key));
    return linesOf(item, member, [name, titleOf(key, member)].filter(Boolean).join(', '));
  });
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
