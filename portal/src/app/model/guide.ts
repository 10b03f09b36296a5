import type { Operation } from './api-types';
import { Field, putAt } from './fields';
import { contains, formatPath, keyBelow, objectAround, parsePath, Path } from './path';
import { Guide } from './schema';
import { fromText } from './values';

export type Answers = Record<string, string>;

/** An entry that a guide makes. */
export interface Made {
  path: Path;
  value: Record<string, unknown>;
  /** The question whose answer is in its keys. Without one the entry is shared: it is made only if it is missing. */
  namedBy?: string;
}

const ANSWER = /\{([a-z][a-z0-9-]*)\}/g;

function namesIn(text: string): string[] {
  return [...text.matchAll(ANSWER)].map(([, name]) => name);
}

function filled(text: string, answers: Answers): string {
  return text.replace(ANSWER, (all, name: string) => answers[name] || all);
}

/** Where a path of a guide leads. Answers become keys after the path is read, so that no answer can change its steps. */
export function placeOf(path: string, parent: Path, answers: Answers = {}): Path {
  const steps = parsePath(path).map(({ name, keys }) => ({
    name,
    keys: Object.fromEntries(Object.entries(keys).map(([key, text]) => [key, filled(text, answers)])),
  }));
  return path.startsWith('/') ? steps : [...parent, ...steps];
}

/** All leaves that a guide can set. */
export function leavesOf(guide: Guide): { path: string; value: string }[] {
  return [...guide.question.flatMap(({ name, path }) => (path ? [{ path, value: `{${name}}` }] : [])), ...(guide.set ?? [])];
}

/**
 * The entries that these answers make, the outer ones first.
 *
 * @param fields what the model says of each leaf, by its path in the guide
 */
export function entriesOf(guide: Guide, parent: Path, answers: Answers, fields: ReadonlyMap<string, Field>): Made[] {
  const made = new Map<string, Made>();
  for (const { path, value } of leavesOf(guide)) {
    if (namesIn(path + value).some(name => !answers[name])) continue;
    const leaf = placeOf(path, parent, answers);
    const entry = objectAround(leaf);
    const one = made.get(formatPath(entry)) ?? { path: entry, value: {}, namedBy: namesIn(path).at(-1) };
    made.set(formatPath(entry), one);
    putAt(one.value, keyBelow(entry, leaf), fromText(filled(value, answers), fields.get(path)!.schema));
  }
  return [...made.values()].sort((a, b) => a.path.length - b.path.length);
}

/** What is around the guide's list exists already, and only gets values. */
export function operationOf({ path, value }: Made, target: string, parent: Path): Operation {
  return { operation: contains(path, parent) ? 'update' : 'create', target, path: formatPath(path), value };
}

/** Host and port of a URL, as an allow-list has them; nothing for any other text. */
export function hostOf(text: string): string | undefined {
  const url = /^https?:\/\//.test(text) && URL.canParse(text) ? new URL(text) : undefined;
  return url && `${url.hostname}:${url.port || (url.protocol === 'https:' ? 443 : 80)}`;
}
