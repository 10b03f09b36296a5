import type { Edit, Preview } from './api-types';
import { linesOf } from './lines';
import { pluralOf, titleOf } from './names';
import { naturalOrder } from './natural-order';
import { Named } from './objects';
import { Schema } from './schema';

/** A long difference, as somebody reads it: filtered, and in groups. */

export type EditKind = 'added' | 'changed' | 'deleted';

export interface Row extends Named {
  edit: Edit;
  /** Of the object. */
  objectSchema?: Schema;
}

export interface RowGroup {
  /** Where its objects are, and what they are. */
  name: string;
  rows: Row[];
  summary: string;
}

export const EDIT_KINDS: EditKind[] = ['added', 'changed', 'deleted'];
/** What becomes of the object: one that gets or loses a value is changed. */
export function kindOf({ leaf, edit: { before, after } }: Row): EditKind {
  return leaf ? 'changed' : before === undefined ? 'added' : after === undefined ? 'deleted' : 'changed';
}

/** All that a row shows, in lower case. */
export function textOf({ above, name, leaf, edit, schema }: Row): string {
  const lines = [edit.before, edit.after].flatMap(value => linesOf(value, schema));
  return [above + name, leaf, ...lines.map(line => `${line.name} ${line.text}`)].join('\n').toLowerCase();
}

/** The rows of each list together, by name. */
export function groupsOf(rows: Row[]): RowGroup[] {
  const groups = Map.groupBy(
    rows,
    ({ above, object, objectSchema }) => above + (object.length ? listName(object.at(-1)!, objectSchema) : 'Settings'),
  );
  return [...groups].map(([name, members]) => {
    const kinds = Map.groupBy(members, kindOf);
    const summary = EDIT_KINDS.filter(kind => kinds.has(kind)).map(kind => `${kinds.get(kind)!.length} ${kind}`);
    return { name, rows: members.sort((a, b) => naturalOrder(a.name, b.name)), summary: summary.join(', ') };
  });
}

function listName({ name, keys }: Named['object'][number], schema?: Schema): string {
  return Object.keys(keys).length ? pluralOf(name, schema) : titleOf(name);
}

/** What backends would refuse. They go by the committed allow-lists, so a refusal of what these edits allow does not count. */
export function refusalsOf(previews: Preview[], edits: Edit[]): Preview[] {
  const isAllowed = ({ target, text }: Preview) => {
    const value = text.match(/(\S+) is not allowed: .*adapter-access/)?.[1];
    const lists = edits.filter(edit => edit.path.startsWith(`/system/targets/target[name=${target}]/adapter-access`));
    return lists.some(({ after }) => value && JSON.stringify(after)?.includes(`"${value}"`));
  };
  return previews.filter(preview => preview.outcome === 'refused' && !isAllowed(preview));
}
