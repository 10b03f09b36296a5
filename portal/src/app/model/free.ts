import { withoutModule } from './names';

/** The values that these names lead to, through all entries of the lists on the way. */
export function valuesAt(node: unknown, names: string[]): string[] {
  if (Array.isArray(node)) return node.flatMap(entry => valuesAt(entry, names));
  if (!names.length) return [String(node)];
  return Object.entries(node ?? {}).flatMap(([name, member]) => (withoutModule(name) === names[0] ? valuesAt(member, names.slice(1)) : []));
}

/** Counts up from an IPv4 prefix, or from a text that ends in digits, to a value that is not taken. Empty if there is none. */
export function firstFree(first: string, taken: string[]): string {
  if (rangeOf(first)) return freePrefix(first, taken);
  const plain = (text: string) => text.replace(/^0+(?=.)/, '');
  const used = new Set(taken.map(plain));
  let value = first;
  while (used.has(plain(value))) {
    if (!/\d$/.test(value)) return '';
    value = value.replace(/\d+$/, digits => String(BigInt(digits) + 1n).padStart(digits.length, '0'));
  }
  return value;
}

/** It wraps around within its private network, or else within its /8. */
function freePrefix(first: string, taken: string[]): string {
  const { start, size } = rangeOf(first)!;
  const used = taken.flatMap(prefix => rangeOf(prefix) ?? []);
  const space = 2 ** (first.startsWith('192.') ? 16 : first.startsWith('172.') ? 20 : 24);
  for (let offset = 0; offset < space; offset += size) {
    const at = start - (start % space) + ((start + offset) % space);
    if (used.some(other => other.start < at + size && at < other.start + other.size)) continue;
    return first.replace(/^[^/]+/, [24, 16, 8, 0].map(shift => (at >>> shift) & 255).join('.'));
  }
  return '';
}

function rangeOf(prefix: string): { start: number; size: number } | undefined {
  const [, address, length] = prefix.match(/^(\d+(?:\.\d+){3})\/(\d+)$/) ?? [];
  if (!address) return undefined;
  const size = 2 ** (32 - Number(length));
  const number = address.split('.').reduce((sum, byte) => sum * 256 + Number(byte), 0);
  return { start: number - (number % size), size };
}
