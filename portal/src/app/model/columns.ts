import { Field, layout } from './fields';
import { isState, keysOf, Schema } from './schema';

const COLUMNS_MAX = 5;
/** The first column is made of these. */
const TITLES = ['display-name', 'name', 'title'];

export interface Columns {
  keys: string[];
  /** The leaf that entries are called by, where the model has one. */
  title?: string;
  fields: Field[];
}

/** What a table of a list shows: short values that tell entries apart, those first that each entry must have. */
export function columns(list: Schema): Columns {
  const keys = keysOf(list);
  const fields = layout(list, keys)
    .parts.flatMap(part => part.fields)
    .filter(field => !field.isKey && !field.repeats && !TITLES.includes(field.key) && isShort(field));
  const hinted = list['x-hint']?.column?.flatMap(key => fields.find(field => field.key === key) ?? []);
  const [needed, set] = [fields.filter(field => field.required), fields.filter(field => !isState(field.schema))];
  const chosen = new Set([...new Set([...needed, ...set, ...fields])].slice(0, COLUMNS_MAX));
  return {
    keys,
    title: TITLES.find(name => !keys.includes(name) && (list.items ?? list).properties?.[name]?.type === 'string'),
    fields: hinted ?? fields.filter(field => chosen.has(field)),
  };
}

/** What somebody can choose as columns. */
export function possibleColumns(list: Schema): Field[] {
  const { keys, title } = columns(list);
  const fields = layout(list, keys).parts.flatMap(part => part.fields);
  return fields.filter(({ key, isKey, repeats, schema }) => !isKey && !repeats && key !== title && schema['x-yang-kind'] !== 'anydata' && schema['x-yang-type'] !== 'binary');
}

function isShort({ name, schema }: Field): boolean {
  const isWhole = schema['x-yang-kind'] === 'leaf';
  return isWhole && name !== 'description' && schema['x-yang-type'] !== 'binary' && ((schema.maxLength ?? 0) <= 255 || isLabelValue(schema));
}

/** It may hold a long list, but is usually one word. */
export function isLabelValue(schema: Schema): boolean {
  return !!schema['x-yang-path']?.endsWith('/label/value');
}
