import { columns } from './columns';
import { Field, layout, putAt } from './fields';
import { Health, healthOf } from './health';
import { formatPath, Path, schemaPath } from './path';
import { isPortList, portCell, portColumns, portHealth } from './ports';
import { isState, keysOf, Schema } from './schema';

/** The rules of OpenConfig's and the IETF's access lists, and the leaves that tell them apart. */
const RULE_LIST = /^(acl-entry|ace)$/;
const RULE_COLUMNS = [
  /^description$/,
  /^forwarding(-action)?$/,
  /^source-(address|ipv.-network)$/,
  /^destination-(address|ipv.-network)$/,
  /^protocol$/,
  /^destination-port$/,
];

/** One entry of a list, with the values that its grid needs. */
export interface GridRow {
  target: string;
  path: Path;
  entry: Record<string, unknown>;
}

export interface GridColumns {
  /** The candidates for each column. The first that has a value counts. */
  values: Field[][];
  /** Whether a person or a hint has named them. */
  areChosen: boolean;
  isOfPorts: boolean;
  health?: (entry: unknown) => Health | undefined;
  /** Every leaf that the columns and the health are made from. */
  leaves: Field[];
}

/**
 * The columns of a list's grid: the chosen ones, or else those of its hint, or else the usual ones of ports or of any list.
 *
 * @param more leaves that are shown as well
 */
export function gridColumns(path: Path, list: Schema, chosen: string[] = [], more: string[] = []): GridColumns {
  const fields = layout(list, keysOf(list)).parts.flatMap(part => part.fields);
  // A leaf in an inner list has no field. It is only shown.
  const fieldAt = (key: string): Field =>
    fields.find(field => field.key === key) ?? { key, name: key, schema: { 'x-yang-config': false }, required: false, isKey: false };
  const isOfPorts = isPortList(schemaPath(path).slice(1));
  const ports = isOfPorts ? portColumns(list) : [[], []];
  const named = chosen.length ? chosen : list['x-hint']?.column;
  const usual = () => {
    if (isOfPorts) return ports.slice(1);
    if (RULE_LIST.test(path.at(-1)?.name ?? ''))
      return RULE_COLUMNS.map(name => fields.filter(field => name.test(field.name) && !isState(field.schema)));
    const { title, fields: short } = columns(list);
    return [...(title ? [fieldAt(title)] : []), ...short].map(field => [field]);
  };
  const first = named?.map(key => [fieldAt(key)]) ?? usual();
  const isShown = (key: string) => first.flat().some(field => field.key === key);
  const values = [...first, ...more.filter(key => !isShown(key)).map(key => [fieldAt(key)])]
    .map(column => column.filter(field => !field.isKey && !field.schema['x-yang-secret']))
    .filter(column => column.length);
  const rules = list['x-hint']?.health;
  const health = isOfPorts ? (entry: unknown) => portHealth(entry, ports, rules) : (entry: unknown) => healthOf(entry, rules);
  const leaves = [...values.flat(), ...ports[0], ...ports[1], ...(rules ?? []).map(({ leaf }) => fieldAt(leaf))];
  return {
    values,
    areChosen: chosen.length > 0,
    isOfPorts,
    health: rules || ports[0].length ? health : undefined,
    leaves: [...new Map(leaves.map(field => [field.key, field])).values()],
  };
}

/** An entry from the texts that a question over many targets has found. */
export function entryFrom(texts: Record<string, string>, leaves: Field[]): Record<string, unknown> {
  const entry = {};
  for (const { key, schema } of leaves.filter(({ key }) => key in texts)) {
    const text = texts[key];
    putAt(
      entry,
      key,
      schema['x-yang-kind'] === 'leaf-list' ? text.split(', ').map(one => typed(one, schema.items ?? {})) : typed(text, schema),
    );
  }
  return entry;
}

function typed(text: string, { type }: Schema): unknown {
  return type === 'boolean' ? text === 'true' : type === 'integer' ? Number(text) : text;
}

/** Whether a list has its order from a number, as OpenConfig's ACLs have. */
export function hasSequenceNumbers(list: Schema): boolean {
  return keysOf(list).join() === 'sequence-id';
}

/** A number half way between that of a row and the next lower one of its list; nothing if there is no room. */
export function numberBefore(row: GridRow, all: GridRow[]): number | undefined {
  const numberOf = ({ path }: GridRow) => Number(path.at(-1)!.keys['sequence-id']);
  const listOf = ({ target, path }: GridRow) => target + formatPath(path.slice(0, -1));
  const lower = all.filter(other => listOf(other) === listOf(row) && numberOf(other) < numberOf(row)).map(numberOf);
  const previous = Math.max(0, ...lower);
  return numberOf(row) - previous > 1 ? Math.floor((previous + numberOf(row)) / 2) : undefined;
}

/** The keys on the way to an entry; the name of a node that has none. */
export function nameOfRow({ path }: GridRow): string {
  return path.flatMap(({ keys }) => Object.values(keys)).join(' / ') || (path.at(-1)?.name ?? '/');
}

/** Whether a row has each of some words, in its name, its state or a column. */
export function hasWords(row: GridRow, { values, health }: GridColumns, words: string): boolean {
  const text = [nameOfRow(row), health?.(row.entry)?.text, ...values.map(column => portCell(row.entry, column))].join(' ').toLowerCase();
  return words
    .toLowerCase()
    .split(/\s+/)
    .every(word => text.includes(word));
}
