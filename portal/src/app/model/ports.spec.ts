import assert from 'node:assert/strict';
import { it } from 'node:test';
import { isPortList, portCell, portColumns, portHealth } from './ports';
import { Schema } from './schema';

it("finds a device's ports, but not the interfaces of a protocol", () => {
  const ports = ['openconfig-interfaces:interfaces/interface', 'interface', 'configuration/interfaces/interface', 'configure/port'];
  assert.deepEqual([...ports, 'lldp/interfaces/interface'].filter(isPortList), ports);
});

it('shows the configured value of a port, else the reported one', () => {
  const container = (...names: string[]): Schema => ({
    'x-yang-kind': 'container',
    properties: Object.fromEntries(names.map(name => [name, {}])),
  });
  const properties = {
    state: container('oper-status', 'mtu', 'description'),
    config: container('mtu', 'description'),
    ipv4: container('enabled'),
  };
  const port = { config: { mtu: 9000 }, state: { 'oper-status': 'UP', mtu: 1500, description: 'uplink' }, ipv4: { enabled: true } };

  assert.deepEqual(
    portColumns({ items: { properties } }).map(column => portCell(port, column)),
    ['UP', '', 'uplink', '', '', '', '9000', ''],
  );
});

it('tells a port that is switched off from one that is down, also without hints', () => {
  const columns = portColumns({ items: { properties: { 'oper-state': {}, enabled: {}, 'admin-state': {}, disable: {} } } });
  const settings = [{ enabled: true }, { enabled: false }, { 'admin-state': 'disable' }, { disable: [null] }];

  assert.deepEqual(
    settings.map(port => portHealth({ ...port, 'oper-state': 'down' }, columns).tone),
    ['bad', 'neutral', 'neutral', 'neutral'],
  );
});
