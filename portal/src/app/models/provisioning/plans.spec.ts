import assert from 'node:assert/strict';
import { it } from 'node:test';
import { addressPlanOf, materialsOf, racksOf, Site } from './plans';

const TYPES = [
  { name: 'big', manufacturer: 'Example', model: 'R2', 'part-number': 'R2-X', height: 2 },
  { name: 'cell', manufacturer: 'Example', model: 'C5', height: 0 },
];
const ENDS = { a: { device: 'one', interface: 'eth0' }, b: { device: 'two', interface: 'eth0' } };
const SITE: Site = {
  name: 'rome',
  block: '192.168.0.0/24',
  rack: [{ name: 'r1', height: 10 }],
  prefix: [
    { name: 'link', cidr: '192.168.0.128/31' },
    { name: 'mgmt', cidr: '192.168.0.0/29', gateway: '192.168.0.1' },
  ],
  reservation: [{ name: 'vip', prefix: 'mgmt', ip: '192.168.0.6' }],
  device: [
    {
      name: 'one',
      type: 'big',
      role: 'server',
      rack: 'r1',
      position: 1,
      interface: [{ name: 'eth0', address: [{ prefix: 'mgmt', ip: '192.168.0.4' }] }],
    },
    { name: 'two', type: 'big', role: 'server', rack: 'r1', position: 9 },
    { name: 'radio', type: 'cell', role: 'base-station', rack: 'r1' },
  ],
  cable: [
    { name: 'c1', ...ENDS, length: '2.0' },
    { name: 'c2', ...ENDS, length: '2' },
    { name: 'c3', ...ENDS, length: '5.0' },
  ],
};

it('puts devices into their rack from the top down', () => {
  const [rack] = racksOf(SITE, TYPES);
  assert.deepEqual(
    rack.mounted.map(({ name, height }) => `${name} ${height}`),
    ['two 2', 'one 2'],
  );
  assert.deepEqual(
    rack.loose.map(({ name }) => name),
    ['radio'],
  );
});

it('shows what is free in each prefix and in the block', () => {
  const { subnets, freePrefixes } = addressPlanOf(SITE);
  assert.deepEqual(
    subnets.map(({ name, size, free }) => [name, size, free]),
    [
      ['mgmt', 6, 3],
      ['link', 2, 2],
    ],
  );
  assert.deepEqual(
    subnets[0].ranges.map(({ first, size, user }) => `${first} ${user ?? size}`),
    ['192.168.0.1 gateway', '192.168.0.2 2', '192.168.0.4 one eth0', '192.168.0.5 1', '192.168.0.6 vip (reserved)'],
  );
  assert.deepEqual(freePrefixes.slice(0, 5), [
    '192.168.0.8/29',
    '192.168.0.16/28',
    '192.168.0.32/27',
    '192.168.0.64/26',
    '192.168.0.130/31',
  ]);
});

it('shows IPv6 prefixes and reserved ranges', () => {
  const { subnets, freePrefixes } = addressPlanOf({
    name: 'six',
    'ipv6-block': '2001:db8::/62',
    prefix: [{ name: 'lan', cidr: '2001:db8::/64', gateway: 'fe80::1' }],
    reservation: [
      { name: 'vip', prefix: 'lan', ip: '2001:db8::3' },
      { name: 'pool', prefix: 'lan', ip: '2001:db8::1', last: '2001:db8::ff' },
      { name: 'theirs', ip: '2001:db8:0:1::', last: '2001:db8:0:1:ffff:ffff:ffff:ffff' },
    ],
  });
  assert.deepEqual(
    subnets[0].ranges.map(({ last, user }) => `${last} ${user ?? 'free'}`),
    ['2001:db8::2 pool (reserved)', '2001:db8::3 vip (reserved)', '2001:db8::ff pool (reserved)', '2001:db8::ffff:ffff:ffff:ffff free'],
  );
  assert.deepEqual(freePrefixes, ['2001:db8:0:2::/63']);
});

it('counts half units, and a unit with a device on each face once', () => {
  const panel = { type: 'panel', role: 'panel', rack: 'r1', position: '1.5' };
  const device = [
    { ...panel, name: 'a' },
    { ...panel, name: 'b', face: 'rear' },
  ];
  const types = [{ name: 'panel', manufacturer: 'Example', model: 'P', height: '0.5', 'full-depth': false }];
  assert.equal(racksOf({ ...SITE, device }, types)[0].free, 9.5);
});

it('counts what is alike', () => {
  assert.deepEqual(
    materialsOf(SITE, TYPES).map(({ count, item }) => `${count} ${item}`),
    ['1 Rack, 10 U', '1 Example C5', '2 Example R2', '2 Cable, 2 m', '1 Cable, 5 m'],
  );
});
