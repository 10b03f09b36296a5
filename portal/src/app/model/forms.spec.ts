import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { Operation } from './api-types';
import { copyOf } from './copy';
import { Field } from './fields';
import { firstFree } from './free';
import { answersOfKeys, entriesOf, hostOf, suggestion } from './guide';
import { listNames } from './names';
import { formatPath, parsePath } from './path';
import { namesAdded, relative, valueIn } from './relative';
import { Guide, Schema } from './schema';

describe('a guide', () => {
  const guide: Guide = {
    title: 'Hang lamps',
    question: [
      { name: 'lamp', path: 'lamp[name={lamp}]/name', several: true },
      { name: 'kind', path: 'lamp[name={lamp}]/kind' },
      { name: 'channel', path: 'lamp[name={lamp}]/channel', 'only-if': 'kind=radio' },
    ],
  };
  const fields = new Map(
    guide.question.map(({ name, path }) => [path!, { schema: name === 'channel' ? { 'x-hint': { 'next-free': {} } } : {} } as Field]),
  );
  const allocated = (answers: Record<string, string>) =>
    entriesOf(guide, [], answers, fields).allocations.map(({ leaf }) => formatPath(leaf));

  it('allocates for each of several names, only what is asked and has no answer', () => {
    assert.deepEqual(allocated({ lamp: 'a, b', kind: 'radio' }), ['/lamp[name=a]/channel', '/lamp[name=b]/channel']);
    assert.deepEqual(allocated({ lamp: 'a', kind: 'radio', channel: '3' }), []);
    assert.deepEqual(allocated({ lamp: 'a', kind: 'wire' }), []);
  });

  it('suggests a name that fits, once all its answers are there', () => {
    assert.equal(suggestion('{a}-{b}', { a: 'x', b: '' }, {}), '');
    assert.equal(suggestion('{a}-{b}', { a: 'x', b: 'Gi0/1' }, { pattern: '^[a-z0-9-]+$' }), 'x-gi0-1');
  });

  it('names each key of a path differently', () => {
    const answers = answersOfKeys('p', ['/small-room/name', '/small-room/floor']);
    assert.deepEqual([answers['p-list-1'], answers['p-list-2'], answers['p-key-2']], ['small_room', 'floor', '/small-room/floor']);
  });

  it('counts a default up to a free value', () => {
    assert.equal(firstFree('010203', []), '010203');
    assert.equal(firstFree('010203', ['010203', '10204']), '010205');
    assert.equal(firstFree('main', ['main']), '');
    assert.equal(firstFree('10.250.0.0/16', ['10.250.3.0/24', '2001:db8::/32']), '10.251.0.0/16');
    assert.equal(firstFree('10.250.0.0/16', ['10.128.0.0/9']), '10.0.0.0/16');
    assert.equal(firstFree('10.250.0.0/16', ['10.0.0.0/8']), '');
  });

  it('knows the host of a registry', () => assert.equal(hostOf('oci://registry.example.org/charts'), 'registry.example.org:443'));
});

describe('a copy', () => {
  const leaf = (...scopes: string[][]): Schema => ({ 'x-yang-kind': 'leaf', 'x-used-once': scopes });
  const plug: Schema = { 'x-yang-kind': 'list', items: { required: ['ip'], properties: { ip: leaf([]) } } };
  const properties = {
    name: leaf(),
    code: leaf(),
    door: leaf(['ancestor::house']),
    slot: leaf(['ancestor::room']),
    range: leaf(['..']),
    plug,
  };
  const room: Schema = { 'x-yang-path': '/house/room', 'x-yang-key': 'name', 'x-yang-unique': ['code'], items: { properties } };

  it('has no value that is used once outside it, and no entry that needs one', () => {
    const { node, leftOut } = copyOf({ name: 'a', code: 1, door: 2, slot: 3, range: 4, plug: [{ ip: 'x' }] }, room);
    assert.deepEqual(node, { slot: 3, range: 4 });
    assert.deepEqual(leftOut, ['Code', 'Door', 'IP']);
  });

  it('has no secret, and nothing that the hint of its own list names', () => {
    const lock: Schema = {
      'x-yang-kind': 'list',
      'x-hint': { 'copy-without': ['code'] },
      items: { properties: { code: leaf(), pin: { 'x-yang-secret': true } } },
    };
    const entry = { code: 1, pin: '(secret)' };
    assert.deepEqual(copyOf(entry, lock), { node: {}, leftOut: ['Code', 'Pin'] });
    assert.deepEqual(copyOf({ lock: [entry] }, { items: { properties: { lock } } }).node, { lock: [{ code: 1 }] });
  });
});

it('finds another leaf in what a form holds', () => {
  const leaf = relative(parsePath('/loop[name=a]/rule[name=b]/path'), '../../target');
  const operation = (kind: Operation['operation'], value: object): Operation => ({
    operation: kind,
    target: 't',
    path: '/loop[name=a]',
    value,
  });
  assert.deepEqual(valueIn([operation('update', { target: 'x' }), operation('update', {})], leaf), { value: 'x' });
  assert.deepEqual(valueIn([operation('replace', {})], leaf), { value: undefined });
  assert.equal(valueIn([operation('update', {})], leaf), undefined);
});

it('finds the first entry of a list in the container that came with it', () => {
  assert.deepEqual(namesAdded(parsePath('/a/b/c'), parsePath('/a'), { 'm:b': { c: [{ name: 'x' }] } }), ['x']);
  assert.deepEqual(namesAdded(parsePath('/a/b/c'), parsePath('/a'), { 'm:other': {} }), []);
});

it('tells lists of one name apart', () => {
  const lists = ['interfaces/interface', 'lldp/interfaces/interface', 'vlans/vlan'].map(key => ({
    key,
    name: key.split('/').at(-1)!,
    schema: {},
  }));
  assert.deepEqual(listNames(lists), ['Interfaces', 'Interfaces (LLDP)', 'VLANs']);
});
