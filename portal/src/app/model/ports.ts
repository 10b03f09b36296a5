import { Field, layout, valueAt } from './fields';
import { Health, healthOf } from './health';
import { withoutModule } from './names';
import { HealthRule, isState, keysOf, Schema } from './schema';
import { shown } from './values';

/** The leaves of a port's row, by the names that common device models give them. */
const COLUMNS = [
  /^oper-stat(us|e)$/,
  /^(enabled|admin-state|disable|shutdown)$/,
  /^description$/,
  /^(interface|port)-mode$/,
  /^access-vlan$/,
  /^(trunk-)?vlans$/,
  /^mtu$/,
  /^(port-)?speed$/,
];

/** Whether a list holds the ports of a device. The key leads to it from the root. */
export function isPortList(key: string): boolean {
  return /^(configur(ation|e)\/)?(interfaces(-state)?\/|ports\/)?(interface|port)$/.test(key.split('/').map(withoutModule).join('/'));
}

/** Whether a node describes the management protocol and not the device. The key leads to it from the root. */
export function isProtocolState(key: string): boolean {
  return ['netconf-state', 'netconf', 'modules-state', 'yang-library'].includes(withoutModule(key.split('/')[0]));
}

/** The candidates for each column, such as `config/mtu` and `state/mtu`. The first column is the link's state. */
export function portColumns(list: Schema): Field[][] {
  const fields = layout(list, keysOf(list)).parts.flatMap(part => part.fields);
  const nameOf = ({ key }: Field) =>
    key
      .split('/')
      .map(withoutModule)
      .join('/')
      .replace(/^(ethernet\/)?(switched-vlan\/)?(config|state)\//, '');
  return COLUMNS.map(name => fields.filter(field => name.test(nameOf(field))).sort((a, b) => a.key.localeCompare(b.key)));
}

/** The first value that a port has in a column, as text. */
export function portCell(port: unknown, column: Field[]): string {
  return column.map(({ key, schema }) => shown(valueAt(port, key), schema)).find(Boolean) ?? '';
}

/** The value that a port reports in a column where another one is configured, as text; otherwise empty. */
export function reportedInstead(port: unknown, column: Field[]): string {
  const reported = portCell(
    port,
    column.filter(({ schema }) => isState(schema)),
  );
  return reported === portCell(port, column) ? '' : reported;
}

/** The state of a port's link: by the model's hints, or else by the usual words in the first two columns. */
export function portHealth(port: unknown, [link, admin]: Field[][], rules?: HealthRule[]): Health {
  const state = portCell(port, link).toLowerCase();
  const isOff = admin.some(({ name, key }) => {
    const value = valueAt(port, key);
    return /disable|shutdown/.test(name) ? !!value : value === false || /^(disabled?|down)$/i.test(String(value));
  });
  const usual: Health = { tone: state === 'up' ? 'good' : state.endsWith('down') ? 'bad' : 'neutral', text: state || 'not reported' };
  return healthOf(port, rules) ?? (isOff && state !== 'up' ? { tone: 'neutral', text: 'switched off' } : usual);
}
