import { members, Schema } from './schema';

/** Where a node and the containers in it have actions, as keys such as `alarms/alarm-list`; the node itself is the empty key. */
export function placesOfActions(node: Schema, key = ''): string[] {
  const below = members(node)
    .filter(([, member]) => member['x-yang-kind'] === 'container')
    .flatMap(([name, member]) => placesOfActions(member, key ? `${key}/${name}` : name));
  return (node.items ?? node)['x-yang-actions']?.length && !node['x-hint']?.['no-buttons'] ? [key, ...below] : below;
}
