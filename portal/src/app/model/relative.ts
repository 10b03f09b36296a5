import type { Operation } from './api-types';
import { valueAt } from './fields';
import { withoutModule } from './names';
import { contains, descend, isEntry, keyBelow, parsePath, Path, schemaPath } from './path';

/** Where a way such as `../../target` leads from a leaf. */
export function relative(leaf: Path, way: string): Path {
  return way.split('/').reduce<Path>((place, step) => (step === '..' ? place.slice(0, -1) : descend(place, step)), leaf);
}

/** What the last of these operations that says anything about a leaf gives it; `value` is undefined if it removes it. */
export function valueIn(operations: Operation[], leaf: Path): { value: unknown } | undefined {
  for (const { operation, path, value } of operations.toReversed()) {
    const place = parsePath(path);
    if (operation === 'allocate' || !contains(place, leaf)) continue;
    const isInList = leaf.slice(place.length).some(step => isEntry([step]));
    const found = isInList ? undefined : place.length === leaf.length ? value : valueAt(value, keyBelow(place, leaf));
    if (found !== undefined || (operation !== 'update' && !isInList)) return { value: found };
  }
  return undefined;
}

/** The names of the entries that a list gets when `value` is added at a place. The first entry comes with all that is around it. */
export function namesAdded(list: Path, place: Path, value: unknown): string[] {
  if (isEntry(place)) return schemaPath(place) === schemaPath(list) ? [place.at(-1)!.keys['name']] : [];
  if (!contains(place, list)) return [];
  const member = (node: unknown, name: string): unknown => Object.entries(node ?? {}).find(([key]) => withoutModule(key) === name)?.[1];
  const entries = list.slice(place.length).reduce((node, { name }) => member(node, name), value);
  return ((entries ?? []) as unknown[]).map(entry => String(member(entry, 'name')));
}
