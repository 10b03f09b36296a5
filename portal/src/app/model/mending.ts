import type { Violation } from './api-types';
import { child, Path } from './path';

/** Which places of a configuration a broken rule is about. */

const TOKEN = /'[^']*'|"[^"]*"|\d+(?:\.\d+)?|\.\.|[A-Za-z_][\w.-]*(?::[A-Za-z_][\w.-]*)?|\S/g;
const OPERATORS = new Set(['and', 'or', 'div', 'mod']);

/**
 * The places that an XPath expression reads, as far as its text tells. A list keeps no keys unless a predicate compares them with those of the
 * context, so callers check each place against the model.
 */
export function placesIn(expression: string, context: Path): Path[] {
  return scan(expression.match(TOKEN) ?? [], context, context);
}

function scan(tokens: string[], base: Path, context: Path): Path[] {
  const found: Path[] = [];
  let at: Path | undefined;
  for (let index = 0; index < tokens.length; index++) {
    const token = tokens[index];
    if (token === 'current' && tokens[index + 1] === '(') {
      at = context;
      index += 2;
    } else if (token === '/') {
      at ??= [];
    } else if (token === '.' || token === '..') {
      at = (at ?? base).slice(0, token === '..' ? -1 : undefined);
    } else if (/^[A-Za-z_]/.test(token) && tokens[index + 1] !== '(' && !OPERATORS.has(token)) {
      at = child(at ?? base, localName(token));
    } else if (token === '[' && at?.length) {
      const predicate = tokens.slice(index + 1, closing(tokens, index));
      const keyed = withKey(at, predicate, context);
      if (!keyed) found.push(...scan(predicate, at, context));
      at = keyed ?? at;
      index += predicate.length + 1;
    } else if (at) {
      found.push(at);
      at = undefined;
    }
  }
  return at ? [...found, at] : found;
}

function closing(tokens: string[], opening: number): number {
  let depth = 0;
  const index = tokens.findIndex((token, at) => at >= opening && (depth += Number(token === '[') - Number(token === ']')) === 0);
  return index < 0 ? tokens.length : index;
}

/** The entry that `[key = current()/own-key]` chooses. */
function withKey(list: Path, predicate: string[], context: Path): Path | undefined {
  const [, key, own] = predicate.join('').match(/^([\w.:-]+)=current\(\)\/([\w.:-]+)$/) ?? [];
  const value = own && context.at(-1)?.keys[localName(own)];
  const { name, keys } = list.at(-1)!;
  return value ? child(list.slice(0, -1), name, { ...keys, [localName(key)]: value }) : undefined;
}

function localName(name: string): string {
  return name.slice(name.indexOf(':') + 1);
}

/** Of a broken `unique`: the leaves from the entry down, and the path of the other entry where the server names it. */
export function sameAs({ rule, message }: Violation): { keys: string[]; other?: string } | undefined {
  const [, names, other] = (rule === 'unique' && message.match(/^has the same (.+?) as (?:(\/.*)|.*)$/s)) || [];
  return names ? { keys: (names.match(/[\w.:/-]+/g) ?? []).filter(name => name !== 'and'), other } : undefined;
}
