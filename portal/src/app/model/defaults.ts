import { withoutModule } from './names';
import { isState, members, Schema } from './schema';

/** Whether the entries of a list are the instances of a service. */
export function isOfInstances(list: Schema): boolean {
  return !!new Map(members(list)).get('service')?.properties?.['adopt'];
}

/** A value with the defaults that surely apply in it, without those of an instance's controls. */
export function withDefaults(value: unknown, schema: Schema): unknown {
  if (Array.isArray(value)) return value.map(item => withDefaults(item, schema));
  if (typeof value !== 'object' || value === null) return value;
  const all: Record<string, unknown> = { ...value };
  for (const [name, member] of members(schema)) {
    const key = Object.keys(all).find(given => withoutModule(given) === withoutModule(name));
    if (name === 'service' && isOfInstances(schema)) continue;
    if (key) all[key] = withDefaults(all[key], member);
    else if (
      !isState(member) &&
      !member['x-yang-when'] &&
      !member['x-yang-choice'] &&
      !member['x-yang-presence'] &&
      !member['x-yang-secret']
    ) {
      const inner = member['x-yang-kind'] === 'container' ? (withDefaults({}, member) as object) : undefined;
      const usual = inner && Object.keys(inner).length ? inner : member.default;
      if (usual !== undefined) all[name] = usual;
    }
  }
  return all;
}
