import { layout } from './fields';
import { pluralOf, titleOf, withoutModule } from './names';
import { child, contains, formatPath, parsePath, Path } from './path';
import { isPortList } from './ports';
import { HintIcon, isState, members, Schema } from './schema';

const MAX = 14;

export interface MainList {
  name: string;
  path: Path;
  isList: boolean;
  icon?: HintIcon;
}

export interface MainLists {
  top: MainList[];
  /** Lists in the entries of one of those at the top. */
  inner?: { list: MainList; lists: MainList[] };
}

/** What a target consists of, for the menu: as hints say, else its top nodes; of a container that only holds a list, the list. */
export function mainLists(root: Schema): MainLists {
  if (root['x-menu']?.length) return hinted(root['x-menu']);
  const top = members(root)
    .filter(([, schema]) => !isState(schema) && ['list', 'container'].includes(schema['x-yang-kind'] ?? ''))
    .slice(0, MAX)
    .map(([name, schema]) => entry(name, schema, []));
  const isTwice = (list: MainList) => top.some(other => other !== list && other.name === list.name);
  return { top: top.map(list => (isTwice(list) ? { ...list, name: `${list.name} (${distinction(list.path)})` } : list)) };
}

/** The rules of OpenConfig's and the IETF's access lists, below the list that has them. */
const RULES = new Map([
  ['acl/acl-sets/acl-set', 'acl-entries/acl-entry'],
  ['acls/acl', 'aces/ace'],
]);

/** The lists whose entries people change at many targets at once: the ports, the rules, and then the other main lists. */
export function changedLists(root: Schema): { name: string; path: string }[] {
  const rules = layout(root).lists.flatMap(({ key }) => {
    const inner = RULES.get(key.split('/').map(withoutModule).join('/'));
    return inner ? { name: 'ACL rules', path: `/${key}/${inner}` } : [];
  });
  const main = mainLists(root).top.flatMap(({ name, path, isList }) => (isList ? { name, path: formatPath(path) } : []));
  const ports = main.filter(({ path }) => isPortList(path.slice(1)));
  return [...ports, ...rules, ...main.filter(list => !ports.includes(list))];
}

/** What tells lists of one name apart: the module of the top node where that is named, else the node. */
function distinction([{ name }]: Path): string {
  return name.split(':')[0];
}

function hinted(menu: NonNullable<Schema['x-menu']>): MainLists {
  const all = menu.map(hint => {
    const path = parsePath(hint.path);
    return { name: pluralOf(path.at(-1)!.name, { title: hint.title, 'x-hint': hint }), path, isList: hint.isList, icon: hint.icon };
  });
  const isInside = (list: MainList, other: MainList) => list !== other && contains(other.path, list.path);
  const around = all.find(other => all.some(list => isInside(list, other)));
  const lists = around ? all.filter(list => isInside(list, around)) : [];
  return { top: all.filter(list => !lists.includes(list)), inner: around && { list: around, lists } };
}

function entry(name: string, schema: Schema, above: Path): MainList {
  const path = child(above, name);
  if (schema['x-yang-kind'] === 'list') return { name: pluralOf(name, schema), path, isList: true };
  const inner = members(schema).filter(([, member]) => !isState(member));
  if (inner.length === 1 && inner[0][1]['x-yang-kind'] === 'list') return entry(inner[0][0], inner[0][1], path);
  return { name: titleOf(name, schema), path, isList: false };
}
