import type { Operation } from './api-types';
import { Field, putAt } from './fields';
import { contains, formatPath, isEntry, keyBelow, objectAround, parsePath, Path } from './path';
import { Guide, Question, Schema } from './schema';
import { check, fromText } from './values';

export type Answers = Record<string, string>;

/** An entry that a guide makes, or a container outside all lists that it gives values. */
export interface Made {
  path: Path;
  value: Record<string, unknown>;
  /** The question whose answer is in its keys. Without one the entry is shared: it is made only if it is missing. */
  namedBy?: string;
}

/** A leaf that gets the next free value, since its question has no answer. */
export interface Allocation {
  question: string;
  leaf: Path;
  entry: Made;
  length?: number;
}

/** Most names in one answer. */
export const NAMES_MAX = 64;

const ANSWER = /\{([a-z][a-z0-9-]*)\}/g;
const PORTS: Record<string, number> = { http: 80, https: 443, oci: 443, mongodb: 27017 };
const WEB_URL = { pattern: 'https?://.+', message: 'Write a URL that begins with http:// or https://.' };

export function namesIn(text: string): string[] {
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

/** The entry around a leaf, or its container if it is in no list. */
export function holderOf(leaf: Path): Path {
  return objectAround(leaf).length ? objectAround(leaf) : leaf.slice(0, -1);
}

/** All leaves that a guide can set. */
export function leavesOf(guide: Guide): { path: string; value: string; question?: Question }[] {
  const asked = guide.question.flatMap(question => (question.path ? [{ path: question.path, value: `{${question.name}}`, question }] : []));
  return [...asked, ...(guide.set ?? [])];
}

export function isAsked(question: Question, answers: Answers): boolean {
  const [name, value] = question['only-if']?.split('=') ?? [];
  return !name || (value === undefined ? !!answers[name] : (answers[name] ?? '') === value);
}

export function dependsOnAdapter(guide: Guide): boolean {
  return guide.question.some(question => question['only-for'] ?? question['for-adapter']);
}

/** The guide for a target with these adapters. Where none is known it stays as it is, and fits all. */
export function fitted(guide: Guide, adapters: string[]): Guide {
  if (!adapters.length) return guide;
  const question = guide.question
    .filter(one => !one['only-for'] || adapters.includes(one['only-for']))
    .map(one => ({ ...one, ...one['for-adapter']?.find(({ adapter }) => adapters.includes(adapter)) }));
  return { ...guide, question };
}

/** What to say to an answer that has not the form that its question wants. */
export function mismatch({ host, match = host ? WEB_URL : undefined }: Question, answer: string): string | undefined {
  if (!answer || !match) return undefined;
  return new RegExp(`^(?:${match.pattern})$`).test(answer) && (!host || urlsIn(answer).every(hostOf)) ? undefined : match.message;
}

/** The names in the answer to a question that takes several. */
export function namesOf(answer = ''): string[] {
  return answer.split(/[\s,]+/).filter(Boolean);
}

/** What a default with answers in it comes to; as a name of small letters and dashes where the leaf does not take it as it is. */
export function suggestion(template: string, answers: Answers, schema: Schema): string {
  if (namesIn(template).some(name => !answers[name])) return '';
  const text = filled(template, answers);
  const words = text.toLowerCase().match(/[a-z0-9]+/g) ?? [];
  return check(text, schema) ? words.join('-') : text;
}

/** The further answers that a path gives: for each key above its leaf, the name of the list and the path of the key. */
export function answersOfKeys(name: string, keys: string[]): Answers {
  const lists = keys.map(key => key.split('/').at(-2));
  return Object.fromEntries(
    keys.flatMap((key, index) => [
      [`${name}-key-${index + 1}`, key],
      [`${name}-list-${index + 1}`, (lists.indexOf(lists[index]) === index ? lists[index]! : key.split('/').at(-1)!).replace(/\W/g, '_')],
    ]),
  );
}

/**
 * The entries that these answers make, the outer ones first, and the leaves in them that wait for the next free value.
 *
 * @param fields what the model says of each leaf, by its path in the guide
 */
export function entriesOf(
  guide: Guide,
  parent: Path,
  all: Answers,
  fields: ReadonlyMap<string, Field>,
): { entries: Made[]; allocations: Allocation[] } {
  const made = new Map<string, Made>();
  const allocations: Allocation[] = [];
  for (const { path, value, question } of leavesOf(guide)) {
    if (question && !isAsked(question, all)) continue;
    if (!question && guide.question.some(one => one.path === path && all[one.name])) continue;
    const { schema } = fields.get(path)!;
    const free = question && !all[question.name] ? schema['x-hint']?.['next-free'] : undefined;
    const used = namesIn(free ? path : path + value);
    for (const answers of used.every(name => all[name]) ? variants(guide, used, all) : []) {
      const leaf = placeOf(path, parent, answers);
      const place = holderOf(leaf);
      const entry = made.get(formatPath(place)) ?? { path: place, value: {}, namedBy: namesIn(path).at(-1) };
      made.set(formatPath(place), entry);
      if (free) allocations.push({ question: question!.name, leaf, entry, length: free.length });
      else putAt(entry.value, keyBelow(place, leaf), jsonOf(filled(value, answers), schema));
    }
  }
  return { entries: [...made.values()].sort((a, b) => a.path.length - b.path.length), allocations };
}

/** The answers once for each name in those of them that take several. */
function variants(guide: Guide, used: string[], answers: Answers): Answers[] {
  return guide.question
    .filter(({ name, several }) => several && used.includes(name))
    .reduce((all, { name }) => all.flatMap(one => namesOf(answers[name]).map(text => ({ ...one, [name]: text }))), [answers]);
}

function jsonOf(text: string, schema: Schema): unknown {
  if (schema['x-yang-presence']) return {};
  return schema['x-yang-kind'] === 'leaf-list' ? [fromText(text, schema.items!)] : fromText(text, schema);
}

/** What is around the guide's list exists already, and only gets values. */
export function operationOf({ path, value }: Made, target: string, parent: Path): Operation {
  return { operation: contains(path, parent) || !isEntry(path) ? 'update' : 'create', target, path: formatPath(path), value };
}

/** Asks for the next free value of a leaf. */
export function allocating(target: string, leaf: Path, length?: number): Operation {
  return { operation: 'allocate', target, path: formatPath(leaf), ...(length ? { value: { length } } : {}) };
}

/** A URL for each host of a MongoDB connection string. Any other text stays as it is. */
export function urlsIn(text = ''): string[] {
  const [, hosts] = text.match(/^mongodb:\/\/([^/@]+)\//) ?? [];
  return hosts ? hosts.split(',').map(host => `mongodb://${host}`) : [text];
}

/** Host and port of a URL, as an allow-list has them; nothing for any other text. */
export function hostOf(text: string): string | undefined {
  const [, scheme = '', rest] = text.match(/^([a-z]+):\/\/(.*)/) ?? [];
  if (!Object.hasOwn(PORTS, scheme) || urlsIn(text).length > 1 || !URL.canParse(`http://${rest}`)) return undefined;
  // Each of the two drops its own default port.
  const [plain, secure] = [new URL(`http://${rest}`), new URL(`https://${rest}`)];
  return `${plain.hostname}:${plain.port || secure.port || PORTS[scheme]}`;
}
