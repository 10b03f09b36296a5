import { valueAt } from './fields';
import { formatPath, parsePath, Path } from './path';
import { PicturePart } from './schema';

/** An entry or a container that a picture shows. */
export interface Thing {
  part: PicturePart;
  /** From the node of the picture. */
  path: Path;
  value: Record<string, unknown>;
}

/** All cables, or other links, between two boxes. Its ends are their paths. */
export interface Line {
  from: string;
  to: string;
  count: number;
}

/** The path that a hint such as `room[name={room}]` gives for a thing. */
export function filled(pattern: string, { value }: Thing): string {
  const fill = (text: string) => text.replace(/\{([^}]+)\}/g, (_, leaf: string) => String(valueAt(value, leaf) ?? ''));
  const keys = (all: Record<string, string>) => Object.fromEntries(Object.entries(all).map(([key, text]) => [key, fill(text)]));
  return formatPath(parsePath(pattern).map(step => ({ name: fill(step.name), keys: keys(step.keys) })));
}

export function isBox({ part }: Thing): boolean {
  return part.shape !== 'line' && part.shape !== 'frame';
}

/** The lines between those boxes that are there. */
export function linesOf(things: Thing[]): Line[] {
  const boxes = new Set(things.filter(isBox).map(({ path }) => formatPath(path)));
  const lines = new Map<string, Line>();
  for (const [from, to] of things.flatMap(endsOf).filter(([from, to]) => from !== to && boxes.has(from) && boxes.has(to))) {
    const line = lines.get(`${from}\n${to}`) ?? lines.get(`${to}\n${from}`) ?? { from, to, count: 0 };
    lines.set(`${line.from}\n${line.to}`, { ...line, count: line.count + 1 });
  }
  return [...lines.values()];
}

function endsOf(thing: Thing): string[][] {
  const { from = [], to = [], unless, shape } = thing.part;
  const [sources, ends] = [from, to].map(patterns => patterns.map(pattern => filled(pattern, thing)));
  if (shape === 'line') return sources.flatMap(source => ends.map(end => [source, end]));
  const own = formatPath(thing.path);
  const isReached = !unless || valueAt(thing.value, unless) === undefined;
  return [...(isReached ? sources : []).map(source => [source, own]), ...ends.map(end => [own, end])];
}
