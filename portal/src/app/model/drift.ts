import { withoutModule } from './names';
import { contains, isEntry, Path } from './path';

/** A difference: the device has `before` at a place, where the configuration has `after`. */
interface Difference {
  place: Path;
  before?: unknown;
  after?: unknown;
}

/** What a device has at a leaf, if that is not the configured value. Its `value` is undefined where the device has none. */
export function deviceValue(differences: Difference[], leaf: Path): { value: unknown } | undefined {
  const found = differences.find(({ place }) => contains(place, leaf));
  if (!found) return undefined;
  const way = leaf.slice(found.place.length);
  if (found.before === undefined) return { value: undefined };
  if (way.some(step => isEntry([step]))) return undefined;
  const [value, configured] = [found.before, found.after].map(node => way.reduce(member, node));
  return way.length && JSON.stringify(value) === JSON.stringify(configured) ? undefined : { value };
}

function member(node: unknown, { name }: { name: string }): unknown {
  return Object.entries(node ?? {}).find(([key]) => withoutModule(key) === withoutModule(name))?.[1];
}
