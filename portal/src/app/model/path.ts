/** One step of a path: a node, and the keys of the entry where it is a list. */
export interface Step {
  name: string;
  keys: Record<string, string>;
}

/** A place in a target's tree, from the root down. As text it is `/site[site-id=berlin]/slice`, as in the API and on the command line. */
export type Path = readonly Step[];

export function formatPath(path: Path): string {
  return '/' + path.map(formatStep).join('/');
}

function formatStep({ name, keys }: Step): string {
  const escape = (value: string) => value.replace(/[\]\\]/g, '\\$&').replace(/\n/g, '\\n').replace(/\r/g, '\\r');
  return name + Object.entries(keys).map(([key, value]) => `[${key}=${escape(value)}]`).join('');
}

/** Reads what {@link formatPath} and the server write; of a text that is no path, the steps that can be read. */
export function parsePath(text = ''): Path {
  const steps: Step[] = [];
  const step = /\/?([^/[\]]+)((?:\[[^=[\]]+=(?:\\.|[^\]\\])*\])*)/gy;
  for (const [, name, keys] of text.matchAll(step)) {
    const pairs = [...keys.matchAll(/\[([^=]+)=((?:\\.|[^\]\\])*)\]/g)];
    steps.push({ name, keys: Object.fromEntries(pairs.map(([, key, value]) => [key, unescape(value)])) });
  }
  return steps;
}

function unescape(value: string): string {
  return value.replace(/\\(.)/g, (_, character: string) => ({ n: '\n', r: '\r' })[character] ?? character);
}

export function child(path: Path, name: string, keys: Record<string, string> = {}): Path {
  return [...path, { name, keys }];
}

/** What a key such as `mbr/uplink` leads to from a place. */
export function descend(path: Path, key: string): Path {
  return key.split('/').reduce<Path>((place, name) => child(place, name), path);
}

/** The place of an entry of a list, as JSON has it. */
export function entryOf(list: Path, keys: readonly string[], entry: Record<string, unknown>): Path {
  return child(list.slice(0, -1), list.at(-1)!.name, Object.fromEntries(keys.map(key => [key, String(entry[key])])));
}

/** The innermost entry around a place, or the place itself if it is one; the whole target where there is none. */
export function objectAround(path: Path): Path {
  return path.slice(0, path.findLastIndex(step => isEntry([step])) + 1);
}

/** The place of a node in the model, where keys mean nothing: `/site/slice`. */
export function schemaPath(path: Path): string {
  return '/' + path.map(step => step.name).join('/');
}

export function isEntry(path: Path): boolean {
  return Object.keys(path.at(-1)?.keys ?? {}).length > 0;
}

/** Whether `other` is `path` or lies below it. */
export function contains(path: Path, other: Path): boolean {
  return other.length >= path.length && formatPath(other.slice(0, path.length)) === formatPath(path);
}

/** The key such as `mbr/uplink` that leads from a place to one below it. */
export function keyBelow(place: Path, below: Path): string {
  return below.slice(place.length).map(step => step.name).join('/');
}

/** A path without keys, with those of a place as far as both go the same way. */
export function near(path: string, place: Path): Path {
  const steps = parsePath(path);
  const parting = steps.findIndex(({ name }, index) => index === steps.length - 1 || name !== place[index]?.name);
  return [...place.slice(0, parting), ...steps.slice(parting)];
}

/** Of a pattern with `*` for keys: the one list whose entries it stands for, and the key from an entry to the pattern's end. */
export function sourceList(pattern: Path): { list: Path; key: string } | undefined {
  const entry = objectAround(pattern);
  const open = entry.findIndex(step => Object.values(step.keys).includes('*'));
  return open >= 0 && open === entry.length - 1 ? { list: child(entry.slice(0, -1), entry[open].name), key: keyBelow(entry, pattern) } : undefined;
}
