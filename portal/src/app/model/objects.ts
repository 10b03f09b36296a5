import { titleOf } from './names';
import { objectAround, Path } from './path';
import { Schema } from './schema';

/** A place as people speak of it: a value of an object, which is the innermost entry around it, else the outermost node. */
export interface Named {
  /** What is around the object. */
  above: string;
  name: string;
  /** What of the object it is; empty for the object itself. */
  leaf: string;
  object: Path;
  /** Of the place itself, where the model is known. */
  schema?: Schema;
}

/** What people call a target: the settings of the server are no thing among others. */
export function nameOf(target: string): string {
  return target === 'system' ? 'Server settings' : target;
}

/** @param schema of the entry around the place, or of the whole target, for the names that hints give */
export function named(target: string, path: Path, schema?: Schema): Named {
  const entry = objectAround(path);
  const titles: string[] = [];
  let node = schema;
  for (const { name } of path.slice(entry.length)) {
    node = (node?.items ?? node)?.properties?.[name];
    titles.push(titleOf(name, node));
  }
  const outermost = target === 'system' ? 2 : 1; // all that the server's model has is in one container
  if (!entry.length) {
    const object = path.slice(0, outermost);
    return { above: `${nameOf(target)} / `, name: titles[object.length - 1] ?? 'Settings', leaf: titles.slice(object.length).join(', '), object, schema: node };
  }
  const names = entry.map((step, index) => `${titleOf(step.name, index === entry.length - 1 ? schema : undefined)} ${Object.values(step.keys).join(', ')}`.trim());
  return {
    above: [nameOf(target), ...names.slice(outermost === 2 ? outermost : 0, -1)].join(' / ') + ' / ',
    name: names.at(-1)!,
    leaf: titles.join(', '),
    object: entry,
    schema: node,
  };
}

/** What has a reference. An entry whose only key is the reference is a mere membership, so the object around it is named. */
export function referrer(target: string, reference: Path): Named {
  const entry = objectAround(reference);
  const around = objectAround(entry.slice(0, -1));
  const isMembership = around.length > 0 && Object.keys(entry.at(-1)!.keys).join() === reference.at(-1)!.name;
  return named(target, isMembership ? around : reference);
}
