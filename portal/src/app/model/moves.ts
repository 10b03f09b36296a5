import { FAILSAFE_SCHEMA, load } from 'js-yaml';

/** An entry of a model's list `move`. */
export type Move = Record<'from-version' | 'from' | 'to', string>;

/** The items of a migration.yaml. A fault is an error that begins with its line. */
export function movesOf(text: string): Move[] {
  const lines = new Map<unknown, number>();
  const items = parse(text, lines);
  if (!Array.isArray(items)) throw new Error("line 1: it must be a list of items with 'from-version', 'from' and 'to'");
  for (const item of items) {
    const line = `line ${lines.get(item) ?? 1}`;
    if (
      Object.keys(item ?? {})
        .sort()
        .join() !== 'from,from-version,to' ||
      Object.values(item).some(value => typeof value !== 'string')
    ) {
      throw new Error(`${line}: an item has a text for 'from-version', 'from' and 'to', and nothing else`);
    }
    if (![item.from, item.to].every(path => path.startsWith('/'))) throw new Error(`${line}: 'from' and 'to' must be paths`);
  }
  return items;
}

/** @param lines gets the line of each value */
function parse(text: string, lines: Map<unknown, number>): unknown {
  const open: number[] = [];
  try {
    return load(text, {
      schema: FAILSAFE_SCHEMA,
      listener: (event, { line, result }) => (event === 'open' ? open.push(line + 1) : lines.set(result, open.pop()!)),
    });
  } catch (error) {
    const { mark, reason } = error as { mark?: { line: number }; reason: string };
    throw new Error(`line ${(mark?.line ?? 0) + 1}: ${reason}`, { cause: error });
  }
}
