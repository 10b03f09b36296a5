import { columns } from './columns';
import { Field, layout } from './fields';
import { label } from './names';
import { keysOf, Schema } from './schema';
import { enumText, shown } from './values';

/** What somebody typed to filter a list. */
export interface Understood {
  /** As the server takes it; nothing for an empty text. */
  filter?: string;
  /** How each part was understood, in words. */
  conditions: string[];
}

type Way = 'missing' | 'set' | '!=' | '>=' | '<=' | '>' | '<' | 'contains' | 'prefix' | '=';

/** How people say it, the longer ones first. */
const WAYS: [string, Way][] = [
  ['is not set', 'missing'],
  ['not set', 'missing'],
  ['missing', 'missing'],
  ['is set', 'set'],
  ['begins with', 'prefix'],
  ['starts with', 'prefix'],
  ['contains', 'contains'],
  ['at least', '>='],
  ['at most', '<='],
  ['more than', '>'],
  ['less than', '<'],
  ['is not', '!='],
  ['not', '!='],
  ['over', '>'],
  ['above', '>'],
  ['under', '<'],
  ['below', '<'],
  ['is', '='],
  ['!=', '!='],
  ['>=', '>='],
  ['<=', '<='],
  ['>', '>'],
  ['<', '<'],
  ['=', '='],
];

const IN_WORDS: Record<Way, string> = {
  missing: 'is not set',
  set: 'is set',
  '!=': 'is not',
  '>=': 'is at least',
  '<=': 'is at most',
  '>': 'is over',
  '<': 'is under',
  contains: 'contains',
  prefix: 'begins with',
  '=': 'is',
};

/** More of them only look at what entries are called by: the server has a bound for the length of a filter. */
const WORDS_EVERYWHERE_MAX = 4;
const COLUMNS_SEARCHED_MAX = 10;

/**
 * Reads a text such as `camera uplink over 100M`. A name of a column begins a condition if something follows that fits its type; every other
 * word must be in one of the columns that people see.
 */
export function understand(text: string, list: Schema, seen: Field[] = columns(list).fields): Understood {
  const reader = new Reader(text);
  const fields = filterable(list);
  const conditions: { filter: string; text: string }[] = [];
  const words: string[] = [];
  while (!reader.isAtEnd()) {
    if (reader.take(['and', ','])) continue;
    const condition = first(fields, field => reader.attempt(() => conditionOf(reader, field)));
    if (condition) conditions.push(condition);
    else words.push(reader.word());
  }
  const shownKeys = new Set(seen.slice(0, COLUMNS_SEARCHED_MAX).map(field => field.key));
  const searched = fields.filter(field => isCalledBy(field) || (words.length <= WORDS_EVERYWHERE_MAX && shownKeys.has(field.key)));
  const filters = [...words.map(word => anywhere(word, searched)), ...conditions.map(condition => condition.filter)].filter(Boolean);
  return {
    filter: filters.join(' and ') || undefined,
    conditions: [...words.map(word => `\u201c${word}\u201d in any column`), ...conditions.map(condition => condition.text)],
  };
}

/** What people may mean while they type: texts that go on from what they have. */
export function suggestions(text: string, list: Schema): string[] {
  const words = text.split(' ');
  const isBeginning = words.at(-1) === '';
  for (let from = 0; from < words.length || isBeginning; from++) {
    const [kept, begun] = [words.slice(0, from).join(' '), words.slice(from).join(' ').toLowerCase()];
    const found = filterable(list)
      .flatMap(examples)
      .filter(example => example.toLowerCase().startsWith(begun) && example.trim().toLowerCase() !== begun.trim());
    if (found.length) return found.slice(0, SUGGESTIONS_MAX).map(example => (kept ? `${kept} ${example}` : example));
    if (from >= words.length) break;
  }
  return [];
}

const SUGGESTIONS_MAX = 6;

function examples(field: Field): string[] {
  const name = nameOf(field);
  if (field.schema.enum) return field.schema.enum.map(value => `${name} ${enumText(value)}`);
  if (field.schema.type === 'boolean') return [`${name} yes`, `${name} no`];
  return isNumber(field.schema) ? [`${name} over `, `${name} under `] : field.isKey ? [] : [`${name} contains `, `${name} is not set`];
}

/** The leaves of an entry that a person can compare with something. */
function filterable(list: Schema): Field[] {
  return layout(list, keysOf(list))
    .parts.flatMap(part => part.fields)
    .filter(({ schema }) => schema['x-yang-kind'] === 'leaf' && schema['x-yang-config'] !== false && schema['x-yang-type'] !== 'binary');
}

function isCalledBy(field: Field): boolean {
  return field.isKey || /^(display-)?name$|^title$/.test(field.key);
}

function nameOf(field: Field): string {
  return field.schema.title ?? label(field.key.split('/').join(' '));
}

function isNumber(schema: Schema): boolean {
  return schema.type === 'integer' || /^(u?int64|decimal64)$/.test(schema['x-yang-type'] ?? '');
}

/** The first answer that any of them gives; the others are not asked. */
function first<T, R>(all: T[], ask: (one: T) => R | undefined): R | undefined {
  for (const one of all) {
    const answer = ask(one);
    if (answer !== undefined) return answer;
  }
  return undefined;
}

/** The condition that begins here, if one does: a column, how it is compared, and a value that fits it. */
function conditionOf(reader: Reader, field: Field): { filter: string; text: string } | undefined {
  const names = [nameOf(field), label(field.key.split('/').join(' ')), label(field.name), field.key].map(name => name.toLowerCase());
  if (!reader.take(names)) return undefined;
  const way = WAYS.find(([words]) => reader.take([words]))?.[1];
  const name = nameOf(field);
  if (way === 'missing' || way === 'set') return { filter: way === 'set' ? field.key : `not ${field.key}`, text: `${name} ${IN_WORDS[way]}` };
  const isText = !isNumber(field.schema) && !field.schema.enum && field.schema.type !== 'boolean';
  if (reader.isAtEnd()) return way && { filter: '', text: `${name} ${IN_WORDS[way]} \u2026` }; // more is being typed
  if (!way && isText) return undefined;
  const value = reader.value(field.schema);
  if (value === undefined) return undefined;
  const sign = isText && (way === '=' || !way) ? 'contains' : (way ?? '=');
  return { filter: `${field.key} ${sign} ${quoted(value)}`, text: `${name} ${IN_WORDS[sign]} ${shown(value, field.schema)}` };
}

/** That a word is somewhere in one of these leaves, as people see them. */
function anywhere(word: string, fields: Field[]): string {
  const tests = fields.flatMap(({ key, schema }) => {
    if (schema.enum) return schema.enum.filter(value => enumText(value).toLowerCase().includes(word.toLowerCase())).map(value => `${key} = ${quoted(value)}`);
    return schema.type === 'boolean' || (isNumber(schema) && !/^[\d.-]+$/.test(word)) ? [] : [`${key} contains ${quoted(word)}`];
  });
  return tests.length ? `(${tests.join(' or ')})` : `not ${fields[0].key}`; // a key: no entry is without
}

/** The server's texts end at the next quotation mark of the same kind. */
export function quoted(text: string): string {
  return text.includes('"') ? `'${text.replaceAll("'", '"')}'` : `"${text}"`;
}

const SIZES = { '': 1, k: 1e3, m: 1e6, g: 1e9, t: 1e12 };

/** Goes through a text word by word. */
class Reader {
  private readonly words: string[];
  private at = 0;

  constructor(text: string) {
    const together = text.replace(/(\d) +(?=[kmgt]?bit\/s)/gi, '$1'); // 200 Mbit/s is one word
    this.words = together.match(/"[^"]*"?|[<>!]=|[<>=,]|[^\s"<>=!,]+|!/g) ?? [];
  }

  isAtEnd(): boolean {
    return this.at >= this.words.length;
  }

  word(): string {
    return this.words[this.at++].replaceAll('"', '');
  }

  /** Goes past one of these phrases if it comes next; a colon after it counts as part of it. */
  take(phrases: string[]): boolean {
    for (const phrase of phrases) {
      const length = phrase.split(' ').length;
      const next = this.words.slice(this.at, this.at + length).join(' ').toLowerCase();
      if (next === phrase || next === `${phrase}:`) {
        this.at += length;
        return true;
      }
    }
    return false;
  }

  /** What `read` finds; if it finds nothing, it has not gone on. */
  attempt<T>(read: () => T | undefined): T | undefined {
    const from = this.at;
    const found = read();
    if (found === undefined) this.at = from;
    return found;
  }

  /** The next value, as the server writes those of this type. */
  value(schema: Schema): string | undefined {
    if (schema.enum) return schema.enum.find(value => this.take([enumText(value).toLowerCase(), value.toLowerCase()]));
    if (schema.type === 'boolean') return this.take(['yes', 'true']) ? 'true' : this.take(['no', 'false']) ? 'false' : undefined;
    if (!isNumber(schema)) return this.word();
    const [, number, size = ''] = this.word().match(/^(-?\d+(?:\.\d+)?)([kmgt]?)(bit\/s|bps|b)?$/i) ?? [];
    return number === undefined ? undefined : String(Number(number) * SIZES[size.toLowerCase() as keyof typeof SIZES]);
  }
}
