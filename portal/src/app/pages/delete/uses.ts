import { Operation } from '../../api/change-sets';
import { Field, layout } from '../../model/fields';
import { formatPath, objectAround, Path } from '../../model/path';
import { keysOf, Schema } from '../../model/schema';
import { fromText, toText } from '../../model/values';

/** What becomes of a value that refers to something that is deleted. */
export type Repair = 'unset' | 'change' | 'delete';

/** A value that refers to something that is deleted. */
export interface Use {
  path: Path;
  value: string;
  /** What has the value: the innermost entry around it. */
  object: Path;
  field: Field;
  /** The first one is the mildest that may leave a valid object. */
  repairs: Repair[];
  /** All values, where the leaf has several. */
  all?: unknown[];
}

/** @param schema of the object */
export function useOf(path: Path, value: string, schema: Schema): Use {
  const object = objectAround(path);
  const key = path.slice(object.length).map(step => step.name).join('/');
  const field = layout(schema, keysOf(schema)).parts.flatMap(part => part.fields).find(candidate => candidate.key === key)!;
  const isLost = object.length === 0;
  const repairs: Repair[] = field.isKey ? ['delete'] : field.required ? ['change', 'delete'] : ['unset', 'change', 'delete'];
  return { path, value, object, field, repairs: repairs.filter(repair => repair !== 'delete' || !isLost) };
}

export interface Choice {
  repair: Repair;
  /** What it refers to instead. */
  value: string;
}

/** Everything that has to be done so that nothing refers to what is deleted. */
export function repairs(target: string, deleted: Path[], uses: [Use, Choice][]): Operation[] {
  const values = new Map<string, Operation>();
  for (const [{ path, value, field, all }, choice] of uses) {
    if (choice.repair === 'delete') continue;
    const at = formatPath(path);
    if (all) {
      const items = (values.get(at)?.value as unknown[] | undefined) ?? all;
      const next = items.flatMap(item => (toText(item) !== value ? [item] : choice.repair === 'change' ? [fromText(choice.value, field.schema.items ?? {})] : []));
      values.set(at, { operation: 'replace', target, path: at, value: next });
    } else if (choice.repair === 'change') {
      values.set(at, { operation: 'update', target, path: at, value: fromText(choice.value, field.schema) });
    } else {
      values.set(at, { operation: 'delete', target, path: at });
    }
  }
  const objects = [...deleted, ...uses.filter(([, choice]) => choice.repair === 'delete').map(([use]) => use.object)];
  const gone = new Set(objects.map(formatPath));
  const outermost = new Set(objects.filter(object => !isInside(object.slice(0, -1), gone)).map(formatPath));
  return [...values.values(), ...[...outermost].map(path => ({ operation: 'delete' as const, target, path }))];
}

/** Whether a place is one of some objects, or lies in one. */
export function isInside(place: Path, objects: ReadonlySet<string>): boolean {
  return place.some((_, index) => objects.has(formatPath(place.slice(0, index + 1))));
}
