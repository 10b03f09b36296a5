import { layout, writable } from './fields';
import { descend, objectAround, Path, schemaPath } from './path';
import { placesIn } from './mending';
import { keysOf, Schema } from './schema';

/** A list whose entries have entries of another list as members. */
export interface Membership {
  /** The list of the groups. */
  groups: Path;
  schema: Schema;
  /** In a group: the leaf-list or list of its members. */
  members: string;
  /** Of that list; a leaf-list has none. */
  key?: string;
}

/** Each list is a request. */
const LISTS_MAX = 20;

/**
 * The groups that entries of a list can be added to: lists beside it that have a leaf-list of references to it, or a list whose only key is one.
 *
 * @param schemaAt gives the schema of a path without keys
 */
export async function membershipsOf(list: Path, schemaAt: (path: string) => Promise<Schema>): Promise<Membership[]> {
  const parent = objectAround(list);
  const listsIn = (schema: Schema) =>
    writable(layout(schema, keysOf(schema)))
      .lists.filter(one => keysOf(one.schema).length === 1)
      .slice(0, LISTS_MAX);
  const refers = (leaf: Path, { items, 'x-yang-leafref': own }: Schema = {}) => {
    const path = own ?? items?.['x-yang-leafref'];
    const referred = path && placesIn(path, leaf).at(-1);
    return !!referred && schemaPath(referred.slice(0, -1)) === schemaPath(list);
  };
  const found = listsIn(await schemaAt(schemaPath(parent))).map(async ({ key }): Promise<Membership[]> => {
    const groups = descend(parent, key);
    const schema = await schemaAt(schemaPath(groups));
    const fields = writable(layout(schema, keysOf(schema))).parts.flatMap(part => part.fields);
    const leafLists = fields.filter(
      field => field.schema['x-yang-kind'] === 'leaf-list' && refers(descend(groups, field.key), field.schema),
    );
    const lists = listsIn(schema).map(async inner => {
      const [path, [name]] = [descend(groups, inner.key), keysOf(inner.schema)];
      const leaf = (await schemaAt(schemaPath(path))).items?.properties?.[name];
      return refers(descend(path, name), leaf) ? [{ groups, schema, members: inner.key, key: name }] : [];
    });
    return [...leafLists.map(field => ({ groups, schema, members: field.key })), ...(await Promise.all(lists)).flat()];
  });
  return (await Promise.all(found)).flat();
}
