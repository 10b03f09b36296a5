import { withoutModule } from './names';
import { members, Schema } from './schema';

/** Where a node and the containers in it have actions, as keys such as `alarms/alarm-list`; the node itself is the empty key. */
export function placesOfActions(node: Schema, key = ''): string[] {
  const below = members(node)
    .filter(([, member]) => member['x-yang-kind'] === 'container')
    .flatMap(([name, member]) => placesOfActions(member, key ? `${key}/${name}` : name));
  return (node.items ?? node)['x-yang-actions']?.length && !node['x-hint']?.['no-buttons'] ? [key, ...below] : below;
}

/** What a call has come to. That it has returned does not mean that all went well, so only a call without an output is "done". */
export function resultOf(
  { target, name }: { target: string; name: string },
  output: Record<string, unknown>,
): { text: string; isBad?: boolean } {
  const own = target === 'system' ? withoutModule(name) : '';
  if (own === 'reboot') return { text: 'The device has accepted the reboot.' };
  if (own !== 'ping') return { text: Object.keys(output).length ? 'This is the result.' : 'Done.' };
  const [sent, received] = [Number(output['sent'] ?? 0), Number(output['received'] ?? 0)];
  if (!received) return { text: 'No reply came.', isBad: true };
  return received < sent
    ? { text: `Only ${received} of ${sent} requests got a reply.`, isBad: true }
    : { text: 'Every request got a reply.' };
}
