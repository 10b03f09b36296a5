import { Operation } from '../api/change-sets';
import { Layout, Part, SubList } from '../model/fields';
import { descend, entryOf, formatPath, Path } from '../model/path';
import { keysOf } from '../model/schema';
import { Draft, isHidden, isMany, jsonOf, objectOf } from './draft';

/** What has to be done to `path` so that it is as in `after` and no longer as in `before`; deletions come first. */
export function operations(layout: Layout, before: Draft, after: Draft, target: string, path: Path): Operation[] {
  const all: Operation[] = [];
  const at = (key: string) => formatPath(descend(path, key));
  const whole = new Set<string>(); // containers that appear or go, with all that is in them
  for (const part of layout.parts) {
    if (isWithin(part.key, whole)) continue;
    if (part.schema['x-yang-presence']) {
      const was = !!before.text[part.key];
      const is = isThere(part, layout, after);
      if (was !== is) whole.add(part.key);
      if (was && !is) all.push({ operation: 'delete', target, path: at(part.key) });
      if (!was && is) all.push({ operation: 'update', target, path: at(part.key), value: objectOf(part.key, layout, after) });
      if (!was || !is) continue;
    }
    for (const field of part.fields.filter(field => !field.isKey)) {
      const value = isHidden(field.key, layout, after) ? undefined : jsonOf(field, after);
      if (isSame(jsonOf(field, before), value)) continue;
      if (value === undefined) all.push({ operation: 'delete', target, path: at(field.key) });
      else all.push({ operation: isMany(field) ? 'replace' : 'update', target, path: at(field.key), value });
    }
  }
  for (const list of layout.lists.filter(list => !isWithin(list.key, whole))) {
    const now = isHidden(list.key, layout, after) ? undefined : after.others[list.key];
    all.push(...ofList(list, before.others[list.key], now, target, descend(path, list.key)));
  }
  return [...all.filter(isDeletion), ...all.filter(one => !isDeletion(one))];
}

function isThere(part: Part, layout: Layout, draft: Draft): boolean {
  return !!draft.text[part.key] && !isHidden(part.key, layout, draft);
}

function isWithin(key: string, containers: Set<string>): boolean {
  return [...containers].some(container => key.startsWith(`${container}/`));
}

function isDeletion({ operation }: Operation): boolean {
  return operation === 'delete';
}

function isSame(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}

/** Each entry that is different is made anew as a whole; the order matters only where the model says so. */
function ofList({ schema }: SubList, before: unknown, after: unknown, target: string, path: Path): Operation[] {
  const byPlace = (entries: unknown) =>
    new Map(((entries ?? []) as Record<string, unknown>[]).map(entry => [formatPath(entryOf(path, keysOf(schema), entry)), entry]));
  const [old, now] = [byPlace(before), byPlace(after)];
  const kept = (places: Iterable<string>) => [...places].filter(place => old.has(place) && now.has(place));
  const appended = [...kept(old.keys()), ...[...now.keys()].filter(place => !old.has(place))];
  if (schema['x-yang-ordered-by'] === 'user' && !isSame(appended, [...now.keys()])) {
    return [{ operation: 'replace', target, path: formatPath(path), value: after }];
  }
  const gone = [...old.keys()].filter(place => !now.has(place)).map(place => ({ operation: 'delete' as const, target, path: place }));
  const others = [...now].filter(([place, entry]) => !isSame(old.get(place), entry));
  return [...gone, ...others.map(([place, value]) => ({ operation: old.has(place) ? ('replace' as const) : ('create' as const), target, path: place, value }))];
}
