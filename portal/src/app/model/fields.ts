import { isRequired, isState, members, Schema } from './schema';

/** A leaf or leaf-list of a node, or of a container in it: one line of a page, one control of a form. */
export interface Field {
  /** Names from the node down, joined by `/`. */
  key: string;
  name: string;
  schema: Schema;
  required: boolean;
  isKey: boolean;
  /** The key that refers to this leaf, and so always has its value: OpenConfig's `name` and `config/name`. */
  repeats?: string;
}

/** The fields that belong together: those of the node itself, then one part for each container in it, however deep. */
export interface Part {
  /** Of the container; empty for the node itself. */
  key: string;
  name: string;
  schema: Schema;
  fields: Field[];
}

/** A list below the node, which has a page of its own. */
export interface SubList {
  key: string;
  name: string;
  schema: Schema;
}

export interface Layout {
  parts: Part[];
  lists: SubList[];
}

/** How a node is laid out, on its page and in its form. */
export function layout(node: Schema, keys: readonly string[] = []): Layout {
  const all: Layout = { parts: [], lists: [] };
  add(node, '', '', keys, all);
  all.parts = all.parts.filter(part => part.fields.length > 0 || part.schema['x-yang-presence']);
  const fields = all.parts.flatMap(part => part.fields);
  for (const key of fields.filter(field => field.isKey)) {
    const inner = key.schema['x-yang-leafref']?.replace(/[\w.-]+:/g, '').match(/^\.\.\/([^.].*)$/)?.[1];
    const referred = fields.find(field => field.key === inner && !field.isKey);
    if (!referred) continue;
    referred.repeats = key.key;
    key.schema = { ...referred.schema, title: key.schema.title };
  }
  return all;
}

/** What to ask for to get all values of a node and none of its lists: a container without a list in it is named as a whole. */
export function fieldsQuery({ parts, lists }: Layout): string {
  const shortest = (key: string) => {
    const names = key.split('/');
    const end = names.findIndex((_, index) => !lists.some(list => list.key.startsWith(`${names.slice(0, index + 1).join('/')}/`)));
    return names.slice(0, end + 1).join('/');
  };
  return [...new Set(parts.flatMap(part => part.fields).map(field => shortest(field.key)))].join(',');
}

function add(node: Schema, prefix: string, name: string, keys: readonly string[], all: Layout): void {
  const part: Part = { key: prefix, name, schema: node, fields: [] };
  all.parts.push(part);
  for (const [member, schema] of members(node)) {
    const key = prefix ? `${prefix}/${member}` : member;
    switch (schema['x-yang-kind']) {
      case 'container':
        add(schema, key, member, [], all);
        break;
      case 'list':
        all.lists.push({ key, name: member, schema });
        break;
      default:
        part.fields.push({ key, name: member, schema, required: isRequired(node, member), isKey: keys.includes(member) });
    }
  }
}

/** The same layout without what the server reports, for forms. Only the form of its parent decides whether a presence container is there. */
export function writable(all: Layout): Layout {
  const parts = all.parts
    .filter(part => !isState(part.schema))
    .map(part => ({ ...part, fields: part.fields.filter(field => !isState(field.schema)) }))
    .map(part => (part.key ? part : { ...part, schema: { ...part.schema, 'x-yang-presence': undefined } }))
    .filter(part => part.fields.length > 0 || part.schema['x-yang-presence']);
  return { parts, lists: all.lists.filter(list => !isState(list.schema)) };
}

/** The same layout, in which the fields with these keys may stay empty. */
export function withOptional({ parts, lists }: Layout, keys: readonly string[]): Layout {
  const relaxed = (field: Field) => (keys.includes(field.key) ? { ...field, required: false } : field);
  return { parts: parts.map(part => ({ ...part, fields: part.fields.map(relaxed) })), lists };
}

/** What stands at a key such as `mbr/uplink` in the JSON of a node. */
export function valueAt(node: unknown, key: string): unknown {
  return key.split('/').reduce<unknown>((value, name) => (value as Record<string, unknown> | undefined)?.[name], node);
}

/** Puts a value at such a key, and makes the objects on the way. */
export function putAt(node: Record<string, unknown>, key: string, value: unknown): void {
  const names = key.split('/');
  const parent = names.slice(0, -1).reduce((above, name) => (above[name] ??= {}) as Record<string, unknown>, node);
  parent[names.at(-1)!] = value;
}
